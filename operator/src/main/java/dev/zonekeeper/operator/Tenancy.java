package dev.zonekeeper.operator;

import dev.zonekeeper.cluster.config.ClusterFile;
import dev.zonekeeper.operator.Clusters.Place;
import dev.zonekeeper.operator.resource.ClusterBind9Provider;
import dev.zonekeeper.operator.resource.ClusterBind9Provider.Tenant;
import dev.zonekeeper.operator.resource.Conditions;
import dev.zonekeeper.operator.resource.DnsZone;
import io.javaoperatorsdk.operator.processing.event.source.IndexerResourceCache;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.xbill.DNS.Name;

/** Who may have which zone of a cluster that several share. */
final class Tenancy {
  /** Reason of a zone that is below another's. */
  private static final String TAKEN = "ZoneTaken";

  private static final String BY_NAME = "name";

  private Tenancy() {}

  /** Has a controller's cache find zones by their names in DNS. */
  static void index(IndexerResourceCache<DnsZone> zones) {
    zones.addIndexer(
        BY_NAME,
        zone -> {
          try {
            return List.of(ZoneClaims.name(zone).toString());
          } catch (IllegalArgumentException noName) {
            return List.of();
          }
        });
  }

  /** The resources that ask for this name, or for one above it. */
  private static List<DnsZone> around(Name name, Resources resources) {
    return IntStream.range(0, name.labels())
        .mapToObj(labels -> new Name(name, labels).toString())
        .flatMap(above -> resources.by(BY_NAME, above, DnsZone.class))
        .toList();
  }

  /** The resources of its namespace that ask for the same name, itself among them. */
  static Stream<DnsZone> namesakes(DnsZone zone, Resources resources) {
    Name name;
    try {
      name = ZoneClaims.name(zone);
    } catch (IllegalArgumentException noName) {
      return Stream.empty();
    }
    return resources
        .by(BY_NAME, name.toString(), DnsZone.class)
        .filter(
            other -> other.getMetadata().getNamespace().equals(zone.getMetadata().getNamespace()));
  }

  /**
   * Whether it names the cluster on which a namesake has the zone, let in or not; or the same
   * provider, while that is away.
   */
  static boolean means(DnsZone zone, DnsZone namesake, Place place, Resources resources) {
    String provider = zone.getSpec().clusterProviderRef();
    return provider == null
        ? place.equals(new Place(zone.getMetadata().getNamespace(), zone.getSpec().clusterRef()))
        : resources
            .find(ClusterBind9Provider.class, null, provider)
            .map(ClusterBind9Provider::getSpec)
            .map(one -> place.equals(new Place(one.namespace(), one.clusterRef())))
            .orElse(provider.equals(namesake.getSpec().clusterProviderRef()));
  }

  /** Of a resource that waits for its zone, as under a new name, the namesake that has it. */
  static Optional<DnsZone> waitsFor(DnsZone zone, Resources resources) {
    return Clusters.placeWas(zone).isPresent()
        ? Optional.empty()
        : namesakes(zone, resources).filter(has -> waits(zone, has, resources)).findFirst();
  }

  /** The namesakes that wait for the zone which this resource has. */
  static Stream<DnsZone> waitingFor(DnsZone zone, Resources resources) {
    return namesakes(zone, resources).filter(other -> waits(other, zone, resources));
  }

  private static boolean waits(DnsZone zone, DnsZone has, Resources resources) {
    return Clusters.placeWas(zone).isEmpty()
        && !has.getMetadata().getUid().equals(zone.getMetadata().getUid())
        && Clusters.placeWas(has).filter(place -> means(zone, has, place, resources)).isPresent();
  }

  /** The resources that have been let in there with the zone. */
  static Stream<DnsZone> having(Name zone, Place place, Resources resources) {
    return resources
        .by(BY_NAME, zone.canonicalize().toString(), DnsZone.class)
        .filter(one -> isAt(one, place));
  }

  /**
   * Whether the provider lets the namespace have the zone. What it names for one is not among the
   * zones that nobody has.
   *
   * @param hasIt whether it was let in with that zone before
   */
  static boolean allows(
      ClusterBind9Provider.Spec provider, String namespace, Name zone, boolean hasIt) {
    return namespace.equals(provider.namespace())
        || tenants(provider, namespace)
            .anyMatch(tenant ->
                tenant.zones() == null
                    ? hasIt || provider.tenants().stream().noneMatch(other -> names(other, zone))
                    : names(tenant, zone));
  }

  /** Whether another namespace has been let in there with the zone, and this one has not. */
  static boolean isAnothers(String namespace, Name zone, Place place, Resources resources) {
    List<String> having =
        having(zone, place, resources).map(one -> one.getMetadata().getNamespace()).toList();
    return !having.isEmpty() && !having.contains(namespace);
  }

  /** As {@link #isGiven}, and no other namespace is given it by as long a name. */
  static boolean isGivenAlone(DnsZone zone, Name name, Resources resources) {
    return zone.getSpec().clusterProviderRef() == null
        || resources
            .find(ClusterBind9Provider.class, null, zone.getSpec().clusterProviderRef())
            .filter(provider ->
                givenTo(provider.getSpec(), name).equals(Set.of(zone.getMetadata().getNamespace())))
            .isPresent();
  }

  /** The namespaces of the longest name that the provider has for a zone. */
  static Set<String> givenTo(ClusterBind9Provider.Spec provider, Name zone) {
    TreeMap<Integer, Set<String>> byLabels = new TreeMap<>(Map.of(0, Set.of()));
    for (Tenant tenant : Objects.requireNonNullElse(provider.tenants(), List.<Tenant>of())) {
      for (String top : Objects.requireNonNullElse(tenant.zones(), List.<String>of())) {
        if (isIn(zone, top)) {
          byLabels
              .computeIfAbsent(ClusterFile.domain(top).labels(), _ -> new HashSet<>())
              .addAll(tenant.namespaces());
        }
      }
    }
    return byLabels.lastEntry().getValue();
  }

  private static boolean names(Tenant tenant, Name zone) {
    return tenant.zones() != null && tenant.zones().stream().anyMatch(top -> isIn(zone, top));
  }

  private static Stream<Tenant> tenants(ClusterBind9Provider.Spec provider, String namespace) {
    List<Tenant> all = provider.tenants() == null ? List.of() : provider.tenants();
    return all.stream()
        .filter(
            tenant -> tenant.namespaces().contains(namespace) || tenant.namespaces().contains("*"));
  }

  private static boolean isIn(Name zone, String top) {
    try {
      return zone.subdomain(Name.fromString(top, Name.root));
    } catch (org.xbill.DNS.TextParseException noName) {
      return false;
    }
  }

  /**
   * Whether the cluster is in the zone's own namespace, or the provider names the zone, or one
   * above it, for the namespace.
   */
  static boolean isGiven(DnsZone zone, Name name, Resources resources) {
    return zone.getSpec().clusterProviderRef() == null
        || given(zone, resources).anyMatch(top -> isIn(name, top));
  }

  /** The same for a zone within another one: it is not enough to be given what is above both. */
  private static boolean isGivenWithin(DnsZone zone, Name name, Name other, Resources resources) {
    return zone.getSpec().clusterProviderRef() == null
        || given(zone, resources)
            .anyMatch(top -> isIn(name, top) && ClusterFile.domain(top).subdomain(other));
  }

  /** What the provider names for the namespace. */
  private static Stream<String> given(DnsZone zone, Resources resources) {
    return resources
        .all(ClusterBind9Provider.class)
        .filter(one -> one.getMetadata().getName().equals(zone.getSpec().clusterProviderRef()))
        .flatMap(one -> tenants(one.getSpec(), zone.getMetadata().getNamespace()))
        .filter(tenant -> tenant.zones() != null)
        .flatMap(tenant -> tenant.zones().stream());
  }

  /**
   * Who has a zone there keeps it, whoever may ask for it now and has waited for longer; then the
   * one that asked first.
   */
  private static Comparator<DnsZone> firstAt(Place place) {
    return Comparator.<DnsZone, Boolean>comparing(zone -> !isAt(zone, place))
        .thenComparing(zone -> zone.getMetadata().getCreationTimestamp())
        .thenComparing(zone -> zone.getMetadata().getUid());
  }

  /**
   * Sees to it that nobody else has the zone: the first resource of a name has it, until that is
   * gone altogether. Nor may one namespace take names out of another's zone by a zone below it,
   * unless the provider says so.
   */
  static void checkFirst(
      DnsZone zone, Name name, Place place, Clusters clusters, Resources resources)
      throws NotReady {
    Comparator<DnsZone> first = firstAt(place);
    for (DnsZone other : around(name, resources)) {
      if (first.compare(other, zone) >= 0) {
        continue;
      }
      Optional<Name> otherName = nameAt(other, place, clusters);
      if (otherName.isEmpty()) {
        continue;
      }
      boolean isOurs = other.getMetadata().getNamespace().equals(zone.getMetadata().getNamespace());
      if (otherName.get().equals(name)) {
        throw new NotReady(
            "DuplicateZone",
            isOurs
                ? "DNSZone %s has it already".formatted(other.getMetadata().getName())
                : "another namespace has it already");
      }
      if (!isOurs
          && isAt(other, place)
          && !isAt(zone, place)
          && name.subdomain(otherName.get())
          && !isGivenWithin(zone, name, otherName.get(), resources)) {
        throw new NotReady(
            TAKEN,
            "it lies within %s, which another namespace has; its provider can allow it (tenants: zones)"
                .formatted(otherName.get().toString(true)));
      }
    }
  }

  private static boolean isTaken(DnsZone zone) {
    return Conditions.find(zone.getStatus(), Conditions.READY)
        .filter(ready -> ready.getReason().equals(TAKEN))
        .isPresent();
  }

  /** Whether it has been let in there. */
  private static boolean isAt(DnsZone zone, Place place) {
    return Clusters.placeWas(zone).filter(place::equals).isPresent();
  }

  /**
   * The name of a zone that is on the cluster, or asks for it and may; empty if it does not. One
   * that is there stays there when its namespace is no tenant any more; one that cannot have the
   * name keeps nobody out.
   */
  private static Optional<Name> nameAt(DnsZone zone, Place place, Clusters clusters) {
    try {
      Name name = ZoneClaims.name(zone);
      return isAt(zone, place) || (!isTaken(zone) && clusters.placeOf(zone, name).equals(place))
          ? Optional.of(name)
          : Optional.empty();
    } catch (IllegalArgumentException | NotReady nowhere) {
      return Optional.empty();
    }
  }
}
