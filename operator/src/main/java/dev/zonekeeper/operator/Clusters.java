package dev.zonekeeper.operator;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.zonekeeper.cluster.config.ClusterFile;
import dev.zonekeeper.cluster.config.ConfigException;
import dev.zonekeeper.dns.TsigKey;
import dev.zonekeeper.dns.net.Addresses;
import dev.zonekeeper.kubernetes.Api;
import dev.zonekeeper.operator.cluster.ClusterWishes;
import dev.zonekeeper.operator.cluster.ClusterWishes.Owner;
import dev.zonekeeper.operator.cluster.ClusterWishes.Wanted;
import dev.zonekeeper.operator.resource.Bind9Cluster;
import dev.zonekeeper.operator.resource.Bind9ClusterSpec;
import dev.zonekeeper.operator.resource.Bind9Instance;
import dev.zonekeeper.operator.resource.ClusterBind9Provider;
import dev.zonekeeper.operator.resource.DnsZone;
import dev.zonekeeper.operator.resource.DnsZoneSpec;
import dev.zonekeeper.operator.resource.DnsZoneStatus;
import dev.zonekeeper.operator.resource.UpdateKey;
import dev.zonekeeper.operator.server.NameServer;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.xbill.DNS.Name;

/** Finds the cluster that a zone is on, and its server. */
final class Clusters {
  private static final Logger LOG = LoggerFactory.getLogger(Clusters.class);
  private static final int DNS_PORT = 53;
  private static final Duration SOON = Duration.ofSeconds(2);

  private static final ObjectMapper JSON = new ObjectMapper();

  private final Resources resources;
  private final KubernetesClient client;
  private final Api api;
  private final Followers followers;
  private final LeftOver leftOver;
  private final Deletions deletions;
  private final KeySecrets keys;
  private final Runnable beforeUpdate;
  private final Heirs heirs;
  private final Map<Place, ClusterWishes> wishes = new ConcurrentHashMap<>();

  /**
   * Of which resource these are, or of which Service of a release of the chart: a cluster that is
   * made anew under an old name begins anew.
   */
  private final Map<Place, String> wishesOf = new ConcurrentHashMap<>();

  /** Where a cluster is. */
  record Place(String namespace, String name) {
    /** As it is in a status. */
    String path() {
      return namespace + "/" + name;
    }

    @Override
    public String toString() {
      return "cluster " + name + " of namespace " + namespace;
    }
  }

  /**
   * Knows none yet.
   *
   * @param isAllSeen whether the resources of all namespaces are looked at
   */
  Clusters(
      Resources resources,
      KubernetesClient client,
      Api api,
      Followers followers,
      LeftOver leftOver,
      Deletions deletions,
      Tenure tenure,
      boolean isAllSeen) {
    this.beforeUpdate = tenure::check;
    this.followers = followers;
    this.leftOver = leftOver;
    this.deletions = deletions;
    this.keys = new KeySecrets(client);
    this.heirs = new Heirs(resources, client, this::isThere, isAllSeen);
    this.resources = resources;
    this.client = client;
    this.api = api;
  }

  /**
   * The cluster that a zone asks for.
   *
   * @throws NotReady its namespace may not have the zone there
   */
  Place placeOf(DnsZone zone, Name name) throws NotReady {
    String namespace = zone.getMetadata().getNamespace();
    DnsZoneSpec spec = zone.getSpec();
    if (spec.clusterProviderRef() == null) {
      return new Place(namespace, spec.clusterRef());
    }
    ClusterBind9Provider provider =
        resources
            .all(ClusterBind9Provider.class)
            .filter(one -> one.getMetadata().getName().equals(spec.clusterProviderRef()))
            .findFirst()
            .orElseThrow(() ->
                new NotReady(
                    "ClusterNotFound",
                    "there is no ClusterBind9Provider " + spec.clusterProviderRef()));
    Place place = new Place(provider.getSpec().namespace(), provider.getSpec().clusterRef());
    boolean hasIt =
        placeWas(Tenancy.waitsFor(zone, resources).orElse(zone)).equals(Optional.of(place));
    if (!Tenancy.allows(provider.getSpec(), namespace, name, hasIt)) {
      throw new NotReady(
          "NotAllowed",
          "ClusterBind9Provider %s does not let namespace %s have zone %s (tenants)"
              .formatted(spec.clusterProviderRef(), namespace, name.toString(true)));
    }
    return place;
  }

  /** Whether a zone asks for this cluster, and may. */
  boolean asksFor(DnsZone zone, Place place) {
    try {
      return placeOf(zone, ZoneClaims.name(zone)).equals(place);
    } catch (NotReady | IllegalArgumentException elsewhere) {
      return false;
    }
  }

  /**
   * Where a zone is changed.
   *
   * @param address as it is written, of a server that somebody else runs
   * @param isMade whether the zone was made for the resource that asks, and goes with it
   * @param isOld whether it has the content of a resource before, and this one sees it first
   */
  record Target(
      NameServer server, Place place, Optional<String> address, boolean isMade, boolean isOld) {}

  /**
   * Sees to it that the zone is asked for where it is to be, and says where to change it.
   *
   * @throws NotReady there is no such cluster, it cannot take the zone, or somebody else has it
   */
  Target targetOf(DnsZone zone, Name name) throws NotReady, IOException {
    Place place = placeOf(zone, name);
    checkStays(zone, place);
    boolean isGiven = Tenancy.isGiven(zone, name, resources);
    Tenancy.checkFirst(zone, name, place, this, resources);
    Optional<Bind9ClusterSpec.External> external = external(place);
    if (external.isPresent()) {
      if (!isGiven) {
        throw new NotReady(
            "NotAllowed",
            "somebody else runs the server and has its zones; the provider must give this one by name (tenants: zones)");
      }
      return new Target(
          outside(place.namespace, external.get().address(), external.get().keySecret()),
          place,
          Optional.of(external.get().address()),
          false,
          false);
    }
    try {
      return targetOf(zone, name, place, isGiven);
    } catch (ConfigException no) {
      throw new NotReady("NotTaken", no.getMessage());
    }
  }

  /** On another cluster it would begin empty, and clients would go on writing into the first. */
  private static void checkStays(DnsZone zone, Place place) throws NotReady {
    Optional<Place> was = placeWas(zone).filter(there -> !there.equals(place));
    if (was.isPresent()) {
      throw new NotReady(
          "OnAnotherCluster",
          "it is on %s and stays there; it or its provider names %s. Change that back, or make the zone anew (importFrom: server brings its content)"
              .formatted(was.get(), place));
    }
  }

  private Target targetOf(DnsZone zone, Name name, Place place, boolean isGiven)
      throws NotReady, IOException, ConfigException {
    ClusterWishes cluster = wishes(place);
    String id = ZoneIds.of(zone);
    String namespace = zone.getMetadata().getNamespace();
    Owner owner = cluster.owner(name, id);
    boolean wasKept = false;
    switch (owner) {
      case THIS -> {}
      case ANOTHER -> {
        heirs.inherit(zone, name, cluster);
        throw new NotReady("DuplicateZone", "another resource has it, or had it just now", SOON);
      }
      case NOBODY -> {
        NameServer server = NameServer.service(updates(place), Optional.empty());
        if (!Tenancy.isGivenAlone(zone, name, resources)) {
          if (cluster.idsAbove(name).stream().anyMatch(above -> !isLetIn(above, place))) {
            throw new NotReady(
                "ZoneTaken",
                "it lies within the zone of a resource that is gone, or in a namespace that this operator does not look after",
                SOON);
          }
          LeftOver.checkNoneAbove(name, cluster.zones(), server);
        }
        if (leftOver.stays(zone, name, server, isGiven)) {
          cluster.ownZone(new Wanted(name, id, namespace, notify(zone.getSpec())));
          owner = Owner.CLUSTER;
          wasKept = true;
        }
      }
      case CLUSTER -> {
        if (!isGiven) {
          throw new NotReady("ZoneTaken", "the cluster has this zone for itself");
        }
      }
    }
    if (!isGiven
        && owner != Owner.THIS
        && cluster.ownZones().stream().anyMatch(own -> name.subdomain(own))) {
      throw new NotReady("ZoneTaken", "it lies within a zone that the cluster has for itself");
    }
    Wanted plain = new Wanted(name, id, namespace, notify(zone.getSpec()));
    // What is said of a zone of the cluster's own is said once, and pods come and go.
    if (owner == Owner.CLUSTER) {
      cluster.zone(plain);
    } else {
      try {
        cluster.zone(new Wanted(name, id, namespace, told(zone, place)));
      } catch (ConfigException noRoom) {
        cluster.zone(plain); // who is not told asks by itself
      }
    }
    if (owner == Owner.NOBODY && cluster.owner(name, id) != Owner.THIS) {
      throw new NotReady("DuplicateZone", "another resource was faster", SOON);
    }
    return new Target(
        new NameServer(updates(place), Optional.of(cluster.key()), beforeUpdate, true),
        place,
        Optional.empty(),
        owner != Owner.CLUSTER,
        wasKept || (owner == Owner.THIS && ZoneIds.goesOn(zone) && placeWas(zone).isEmpty()));
  }

  private boolean isLetIn(String id, Place place) {
    return resources
        .all(DnsZone.class)
        .anyMatch(zone -> ZoneIds.of(zone).equals(id) && placeWas(zone).equals(Optional.of(place)));
  }

  /** What is known of a server that somebody else runs; empty: it is a cluster of ours. */
  Optional<Bind9ClusterSpec.External> external(Place place) {
    return resources
        .find(Bind9Cluster.class, place.namespace, place.name)
        .map(Bind9Cluster::getSpec)
        .map(Bind9ClusterSpec::external);
  }

  /** The cluster that a zone was on, whoever may have it there now; empty: on none. */
  static Optional<Place> placeWas(DnsZone zone) {
    return Optional.ofNullable(zone.getStatus())
        .map(DnsZoneStatus::cluster)
        .map(text -> text.split("/", 2))
        .map(parts -> new Place(parts[0], parts[1]));
  }

  /**
   * Takes the zone back if it was made for this resource.
   *
   * @return where else to take records out of it; empty: nothing is left to be done
   */
  Optional<NameServer> withoutZone(DnsZone zone, Name name) throws NotReady, IOException {
    Optional<Place> was = placeWas(zone).or(() -> askedFor(zone, name));
    if (was.isEmpty()) {
      return Optional.empty();
    }
    Place place = was.get();
    Optional<Bind9ClusterSpec.External> external = external(place);
    if (external.isPresent()) {
      return heirs.isLeftToAnother(zone, place, false)
          ? Optional.empty()
          : Optional.of(
              outside(place.namespace, external.get().address(), external.get().keySecret()));
    }
    if (!isThere(place)) {
      String server = zone.getStatus() == null ? null : zone.getStatus().server();
      if (server != null) {
        throw new NotReady(
            "ClusterNotFound",
            "cluster %s is gone, and with it the key for %s".formatted(place.name, server));
      }
      if (placeWas(zone).isPresent()
          && resources.find(Bind9Cluster.class, place.namespace, place.name).isPresent()) {
        boolean _ = heirs.isLeftToAnother(zone, place, true); // members still serve it
      }
      return Optional.empty();
    }
    try {
      ClusterWishes cluster = wishes(place);
      Owner owner = cluster.owner(name, ZoneIds.of(zone));
      if (owner == Owner.CLUSTER) {
        return heirs.isLeftToAnother(zone, place, false)
            ? Optional.empty()
            : Optional.of(
                new NameServer(updates(place), Optional.of(cluster.key()), beforeUpdate, true));
      }
      Map<Name, String> ids = new HashMap<>();
      if (owner == Owner.THIS) {
        if (heirs.isLeftToAnother(zone, place, true)) {
          return Optional.empty();
        }
        List<DnsZone> others = goingFrom(place, cluster);
        deletions.checkAreAll(Stream.concat(Stream.of(zone), others.stream()).toList());
        others.forEach(other -> ids.put(ZoneClaims.name(other), ZoneIds.of(other)));
      }
      ids.put(name, ZoneIds.of(zone));
      cluster.withoutZones(ids);
      return Optional.empty();
    } catch (ConfigException no) {
      throw new IOException(no.getMessage(), no);
    }
  }

  /** Those that are being deleted, still have their zones there, and leave them to nobody. */
  private List<DnsZone> goingFrom(Place place, ClusterWishes cluster)
      throws IOException, ConfigException {
    Map<Name, String> there = cluster.ids();
    return resources
        .all(DnsZone.class)
        .filter(zone -> zone.isMarkedForDeletion() && placeWas(zone).equals(Optional.of(place)))
        .filter(zone ->
            zone.hasFinalizer(ZonekeeperOperator.FINALIZER)
                && ZoneIds.of(zone).equals(there.get(ZoneClaims.name(zone))))
        .filter(zone -> !heirs.hasAny(zone, place))
        .toList();
  }

  /** Where it may be without its status saying so yet: not if a copy would mean another's. */
  private Optional<Place> askedFor(DnsZone zone, Name name) {
    if (ZoneIds.goesOn(zone)) {
      return Optional.empty();
    }
    try {
      return Optional.of(placeOf(zone, name)).filter(place -> !isExternal(place));
    } catch (NotReady nowhere) {
      return Optional.empty();
    }
  }

  /** The cluster does not know the zone, or the key: somebody may have taken them away. */
  void doubt(Place place) throws NotReady {
    if (external(place).isEmpty()) {
      wishes(place).forgetKey();
    }
  }

  /**
   * Whether there is anything that a zone or a key could be taken out of, or will be: members go by
   * a list that was deleted, and put it there again.
   */
  boolean isThere(Place place) {
    return configMap(place, "-added").isPresent() || configMap(place, "").isPresent();
  }

  /**
   * Whether a resource has the zone where its status says, and may still have it.
   *
   * @throws IOException that cannot be said now
   */
  boolean has(DnsZone zone, Name name, Place place) throws NotReady, IOException {
    try {
      return switch (wishes(place).owner(name, ZoneIds.of(zone))) {
        // A copy in another namespace may have the same id.
        case THIS ->
            wishes(place).namespaceOf(name).stream()
                .allMatch(zone.getMetadata().getNamespace()::equals);
        case CLUSTER -> Tenancy.isGiven(zone, name, resources);
        case ANOTHER, NOBODY -> false;
      };
    } catch (ConfigException no) {
      throw new IOException(no.getMessage(), no);
    }
  }

  /**
   * Whether the zone of this resource is served where its status says, be it that it may be there
   * no more.
   */
  boolean serves(DnsZone zone, Name name, Place place) throws NotReady, IOException {
    try {
      Owner owner = wishes(place).owner(name, ZoneIds.of(zone));
      return owner == Owner.THIS || owner == Owner.CLUSTER;
    } catch (ConfigException no) {
      throw new IOException(no.getMessage(), no);
    }
  }

  /** What the cluster is asked for by resources. */
  ClusterWishes wishes(Place place) throws NotReady {
    resources
        .find(Bind9Cluster.class, place.namespace, place.name)
        .map(HasMetadata.class::cast)
        .or(() -> Optional.ofNullable(forUpdates(place)))
        .map(cluster -> cluster.getMetadata().getUid())
        .filter(uid -> !uid.equals(Objects.requireNonNullElse(wishesOf.put(place, uid), uid)))
        .ifPresent(_ -> {
          wishes.remove(place);
          ringAllAt(place); // it has none of their keys
        });
    if (!wishes.containsKey(place) && configMap(place, "-added").isEmpty()) {
      throw new NotReady("ClusterNotFound", "there is no " + place, SOON);
    }
    return wishes.computeIfAbsent(
        place,
        at ->
            new ClusterWishes(
                api,
                at.namespace,
                at.name,
                () -> zonesOfFile(at),
                () -> declaredAt(at),
                () -> ringAllAt(at)));
  }

  /** Has the list of a cluster that resources use looked at: no watch tells of its changes. */
  void look(Place place) {
    try {
      if (wishes.containsKey(place)) {
        wishes(place).look();
      }
    } catch (NotReady | IOException | ConfigException unknown) {
      LOG.debug("the list of {} cannot be read", place, unknown);
    }
  }

  private void ringAllAt(Place place) {
    resources
        .all(DnsZone.class)
        .filter(zone -> placeWas(zone).equals(Optional.of(place)))
        .forEach(resources::ring);
    resources
        .all(UpdateKey.class)
        .filter(key -> key.getStatus() != null && place.path().equals(key.getStatus().cluster()))
        .forEach(resources::ring);
    resources.all(Bind9Instance.class).forEach(resources::ring);
    resources.all(ClusterBind9Provider.class).forEach(resources::ring);
  }

  /** The zones that were made there for resources. */
  private List<Wanted> declaredAt(Place place) {
    List<Wanted> all = new ArrayList<>();
    for (DnsZone zone : resources.all(DnsZone.class).toList()) {
      if (placeWas(zone).filter(place::equals).isPresent()) {
        try {
          all.add(
              new Wanted(
                  ZoneClaims.name(zone),
                  ZoneIds.of(zone),
                  zone.getMetadata().getNamespace(),
                  told(zone, place)));
        } catch (NotReady | IllegalArgumentException neverServed) {
          LOG.debug("no zone by this resource", neverServed);
        }
      }
    }
    return all;
  }

  private Optional<ConfigMap> configMap(Place place, String suffix) {
    return Optional.ofNullable(
        client.configMaps().inNamespace(place.namespace).withName(place.name + suffix).get());
  }

  private List<Name> zonesOfFile(Place place) {
    List<Name> names = new ArrayList<>();
    String file =
        configMap(place, "")
            .map(ConfigMap::getData)
            .map(data -> data.get("cluster.json"))
            .orElse("{}");
    try {
      for (JsonNode zone : JSON.readTree(file).path("zones")) {
        names.add(ClusterFile.domain(zone.path("name").asText()));
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return names;
  }

  /** Whether somebody else runs it. */
  boolean isExternal(Place place) {
    return external(place).isPresent();
  }

  /**
   * Whether anything may answer there. What looks like a release of the chart in a resource's own
   * namespace may have been made by who has made the resource.
   */
  boolean isOfStranger(HasMetadata asker, Place place) {
    return isExternal(place)
        || (asker.getMetadata().getNamespace().equals(place.namespace)
            && resources.find(Bind9Cluster.class, place.namespace, place.name).isEmpty());
  }

  /** Null: there is none. */
  private Service forUpdates(Place place) {
    return client.services().inNamespace(place.namespace).withName(place.name + "-rw").get();
  }

  /** Where the cluster's Service for updates is. */
  InetSocketAddress updates(Place place) throws NotReady {
    Service service = forUpdates(place);
    String address = service == null ? null : service.getSpec().getClusterIP();
    if (address == null || address.isEmpty() || address.equals("None")) {
      throw new NotReady("ClusterNotFound", place + " has no Service for updates", SOON);
    }
    return new InetSocketAddress(InetAddress.ofLiteral(service.getSpec().getClusterIP()), DNS_PORT);
  }

  /**
   * Where the cluster gives its zones out: at the Service for updates, and at each primary. BIND
   * keeps away for ten minutes from an address that has not taken two connections, and a member
   * that has just died is behind that of the Service for a while.
   */
  List<InetSocketAddress> primaries(Place place) throws NotReady {
    Stream<InetSocketAddress> pods =
        client
            .pods()
            .inNamespace(place.namespace)
            .withLabels(
                Map.of("zonekeeper.dev/cluster", place.name, "zonekeeper.dev/kind", "primary"))
            .list()
            .getItems()
            .stream()
            .sorted(Comparator.comparing(pod -> pod.getMetadata().getName()))
            .flatMap(pod -> Pods.address(pod).stream());
    return Stream.concat(Stream.of(updates(place)), pods).toList();
  }

  /**
   * A server that somebody else runs.
   *
   * @param keySecret null: it is asked without a key
   */
  NameServer outside(String namespace, String address, DnsZoneSpec.Key keySecret) throws NotReady {
    Optional<TsigKey> key =
        keySecret == null ? Optional.empty() : Optional.of(keys.of(namespace, keySecret));
    return new NameServer(resolved(address), key, beforeUpdate, false);
  }

  /** An address or a name, with or without a port. */
  private static InetSocketAddress resolved(String text) throws NotReady {
    try {
      boolean hasPort = text.startsWith("[") ? text.contains("]:") : text.matches("[^:]+:\\d+");
      int colon = hasPort ? text.lastIndexOf(':') : text.length();
      int port = hasPort ? Integer.parseInt(text.substring(colon + 1)) : DNS_PORT;
      return new InetSocketAddress(
          oneOf(InetAddress.getAllByName(text.substring(0, colon).replaceAll("[\\[\\]]", ""))),
          port);
    } catch (UnknownHostException | IllegalArgumentException wrong) {
      throw new NotReady("ServerUnreachable", "\"%s\" cannot be resolved".formatted(text), SOON);
    }
  }

  /** A name with several addresses is told in another order each time: always the same of them. */
  private static InetAddress oneOf(InetAddress... all) {
    return Arrays.stream(all)
        .filter(address -> address.getClass() == all[0].getClass()) // as this machine prefers it
        .min(Comparator.comparing(InetAddress::getHostAddress))
        .orElseThrow();
  }

  /** Who hears of each change of the zone: whom it names, and the pods of instances. */
  private List<InetSocketAddress> told(DnsZone zone, Place place) throws NotReady {
    return Stream.concat(notify(zone.getSpec()).stream(), followers.of(zone, place).stream())
        .distinct()
        .toList();
  }

  /** Whom a zone names to be notified. */
  static List<InetSocketAddress> notify(DnsZoneSpec zone) throws NotReady {
    try {
      return zone.alsoNotify() == null
          ? List.of()
          : zone.alsoNotify().stream().map(Clusters::anywhere).toList();
    } catch (IllegalArgumentException wrong) {
      throw new NotReady("Invalid", "alsoNotify: " + wrong.getMessage());
    }
  }

  /** A pod that lacks the interface could not read the list that all zones are in. */
  private static InetSocketAddress anywhere(String address) {
    if (address.contains("%")) {
      throw new IllegalArgumentException(
          "expected an address without an interface, found \"%s\"".formatted(address));
    }
    return Addresses.parse(address);
  }
}
