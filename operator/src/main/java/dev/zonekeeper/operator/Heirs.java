package dev.zonekeeper.operator;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.zonekeeper.cluster.config.ConfigException;
import dev.zonekeeper.operator.Clusters.Place;
import dev.zonekeeper.operator.cluster.ClusterWishes;
import dev.zonekeeper.operator.cluster.ClusterWishes.Wanted;
import dev.zonekeeper.operator.resource.Bind9Cluster;
import dev.zonekeeper.operator.resource.ClusterBind9Provider;
import dev.zonekeeper.operator.resource.DnsZone;
import dev.zonekeeper.operator.resource.DnsZoneSpec;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import java.io.IOException;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.xbill.DNS.Name;

/** Passes a zone from one resource to the next: one that is renamed, or comes from a backup. */
final class Heirs {
  private static final Logger LOG = LoggerFactory.getLogger(Heirs.class);
  private static final Duration SOON = Duration.ofSeconds(2);
  private static final ObjectMapper JSON = new ObjectMapper();

  private final Resources resources;
  private final KubernetesClient client;
  private final Predicate<Place> isThere;
  private final boolean isAllSeen;

  /**
   * @param isThere see {@link Clusters#isThere}
   * @param isAllSeen whether the resources of all namespaces are looked at
   */
  Heirs(Resources resources, KubernetesClient client, Predicate<Place> isThere, boolean isAllSeen) {
    this.resources = resources;
    this.client = client;
    this.isThere = isThere;
    this.isAllSeen = isAllSeen;
  }

  /**
   * Whether another resource goes on with the zone of one that is deleted; its heir is given it.
   *
   * @param isMade whether the zone was made for a resource, and has its id
   */
  boolean isLeftToAnother(DnsZone zone, Place place, boolean isMade) {
    if (isShared(zone, place, isMade)) {
      return true;
    }
    Optional<DnsZone> heir = heirOf(zone, place);
    heir.ifPresent(one -> leave(zone, one, place, isMade));
    return heir.isPresent();
  }

  /** Whether the zone that was made for a resource would be left to another; changes nothing. */
  boolean hasAny(DnsZone zone, Place place) {
    return isShared(zone, place, true) || heirOf(zone, place).isPresent();
  }

  /** Whether one that stays has the same zone: an heir, or the one of which this is a copy. */
  private boolean isShared(DnsZone zone, Place place, boolean isMade) {
    return Tenancy.having(ZoneClaims.name(zone), place, resources)
        .filter(other -> !other.getMetadata().getUid().equals(zone.getMetadata().getUid()))
        .anyMatch(other ->
            !other.isMarkedForDeletion()
                && (!isMade || ZoneIds.of(other).equals(ZoneIds.of(zone))));
  }

  /**
   * The resource of the same namespace that waits for the zone: to GitOps a new name is a new
   * resource, and the deletion of the old one. Whether it would be let in by itself does not count.
   * Not one that asks for other content.
   */
  private Optional<DnsZone> heirOf(DnsZone zone, Place place) {
    return Tenancy.namesakes(zone, resources)
        .filter(other -> !other.isMarkedForDeletion() && Clusters.placeWas(other).isEmpty())
        .filter(other -> Tenancy.means(other, zone, place, resources) || namesNoCluster(other))
        .filter(other -> !ZoneIds.wantsAnotherThan(ZoneIds.of(zone), other))
        .filter(other ->
            other.getSpec().importFrom() == null
                || other.getSpec().importFrom().equals(zone.getSpec().importFrom()))
        .min(
            Comparator.comparing((DnsZone other) -> !ZoneIds.goesOn(other))
                .thenComparing(other -> other.getMetadata().getCreationTimestamp())
                .thenComparing(other -> other.getMetadata().getUid()));
  }

  /** As by a misspelt name, or before its provider has come: it may mean any. */
  private boolean namesNoCluster(DnsZone zone) {
    DnsZoneSpec spec = zone.getSpec();
    if (spec.clusterProviderRef() == null) {
      return isNone(new Place(zone.getMetadata().getNamespace(), spec.clusterRef()));
    }
    return resources
        .find(ClusterBind9Provider.class, null, spec.clusterProviderRef())
        .map(provider -> new Place(provider.getSpec().namespace(), provider.getSpec().clusterRef()))
        .map(this::isNone)
        .orElse(true);
  }

  private boolean isNone(Place place) {
    return resources.find(Bind9Cluster.class, place.namespace(), place.name()).isEmpty()
        && !isThere.test(place);
  }

  /** The heir gets the status: so it has been let in, and what was declared is its own. */
  private void leave(DnsZone zone, DnsZone heir, Place place, boolean isMade) {
    LOG.info("{} is left to DNSZone {}", zone.getSpec().zoneName(), heir.getMetadata().getName());
    ObjectNode status =
        zone.getStatus() == null ? JSON.createObjectNode() : JSON.valueToTree(zone.getStatus());
    status.put("cluster", place.path()).remove(List.of("conditions", "observedGeneration"));
    PatchContext merge = PatchContext.of(PatchType.JSON_MERGE);
    if (isMade) {
      status.put("zoneId", ZoneIds.of(zone));
      String forBackups =
          "{\"metadata\":{\"annotations\":{\"%s\":\"%s\"}}}"
              .formatted(ZoneIds.ANNOTATION, ZoneIds.of(zone));
      var _ = client.resource(heir).patch(merge, forBackups);
    }
    var _ =
        client
            .resource(heir)
            .subresource("status")
            .patch(merge, "{\"status\":%s}".formatted(status));
  }

  /**
   * Has a zone that was made for a resource which is gone, because somebody took its finalizer off,
   * or which came back from a backup as another one.
   */
  void inherit(DnsZone zone, Name name, ClusterWishes cluster)
      throws NotReady, IOException, ConfigException {
    Optional<String> left = cluster.idOf(name).filter(this::isLeftBehind);
    if (left.isEmpty()) {
      return;
    }
    boolean isItsAlone = Tenancy.isGivenAlone(zone, name, resources);
    if (isItsAlone && ZoneIds.annotation(zone).isEmpty() && Clusters.placeWas(zone).isPresent()) {
      LOG.info("{} was there for its resource: the list, or the resource, is from a backup", name);
      cluster.ownZoneInstead(
          new Wanted(
              name,
              left.get(),
              zone.getMetadata().getNamespace(),
              Clusters.notify(zone.getSpec())));
      return;
    }
    if (!isAllSeen) {
      return;
    }
    if (!isItsAlone) {
      throw new NotReady(
          "LeftBehind",
          "the zone of a resource that is gone is served under this name; the provider can give it to this namespace alone (tenants: zones)");
    }
    // Of this one only: the annotation may come back from a backup, too.
    String anew = ZoneIds.insteadOf(left.get());
    if (ZoneIds.annotation(zone).equals(Optional.of(anew))) {
      LOG.info("{} was made for a resource that is gone; it is taken away", name);
      cluster.withoutZones(Map.of(name, left.get()));
      return;
    }
    throw new NotReady(
        "LeftBehind",
        "the zone of a resource that is gone is served under this name: the annotation %s: %s takes that away and begins anew, and %s: %s goes on with it"
            .formatted(ZoneIds.ANNOTATION, anew, ZoneIds.ANNOTATION, left.get()),
        SOON);
  }

  private boolean isLeftBehind(String id) {
    return resources.all(DnsZone.class).map(ZoneIds::of).noneMatch(id::equals);
  }
}
