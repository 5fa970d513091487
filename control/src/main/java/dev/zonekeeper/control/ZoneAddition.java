package dev.zonekeeper.control;

import dev.zonekeeper.cluster.config.ClusterFile;
import dev.zonekeeper.cluster.config.ConfigException;
import dev.zonekeeper.cluster.status.MemberStatus;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import org.xbill.DNS.Name;

/** Adds a zone to a cluster, empty or from a zone file. */
public final class ZoneAddition {
  private static final Duration SERVED = Duration.ofSeconds(60);

  private final Place place;
  private final Waiting waiting;

  /**
   * What came of it.
   *
   * @param writer the key that may change the zone; empty when the cluster has none
   * @param isSignedElsewhere whether it is served as it is, and nobody may change it
   * @param above the closest zone of the cluster that it lies below: nobody is shown any more what
   *     that one has at the new zone's names
   */
  public record Added(
      Optional<ClusterFile.Key> writer, boolean isSignedElsewhere, Optional<Name> above) {}

  /** Tells {@code progress} what it waits for. */
  public ZoneAddition(Place place, Progress progress, InstantSource clock) {
    this.place = place;
    this.waiting = new Waiting(progress, clock);
  }

  /**
   * Adds the zone and returns when all members that are up serve it.
   *
   * @param file a zone file to adopt; empty for a zone with nothing in it
   * @param notify foreign secondaries that are notified of every change
   * @param key the name of the key that may change all of the zone; empty for the first that may
   *     change all of a zone already
   * @throws OperationFailed refused: there is no such zone then; or not served everywhere in time
   */
  public Added add(
      Name zone, Optional<Path> file, List<InetSocketAddress> notify, Optional<String> key)
      throws IOException, OperationFailed {
    checkNew(place.cluster(), zone);
    if (notify.size() > ClusterFile.Zone.MOST_NOTIFIED) {
      throw OperationFailed.refused(
          "at most %d secondaries of a zone are notified; let these notify the others"
              .formatted(ClusterFile.Zone.MOST_NOTIFIED));
    }
    StatusReader reader = new StatusReader(place);
    checkNotServed(reader.read(), zone.toString(true));
    Optional<ClusterFile.Key> writer = writer(place.cluster(), key);
    Optional<Name> above =
        place.cluster().zones().stream()
            .map(ClusterFile.Zone::name)
            .filter(zone::subdomain)
            .max(Comparator.comparingInt(Name::labels));
    String id = Ids.next();
    Seed seed = seed(zone, id, file);
    FileChange.addingZone(waiting, place)
        .make(
            cluster -> {
              checkNewInFile(cluster, zone);
              ClusterFile.Zone wish =
                  new ClusterFile.Zone(Optional.of(id), zone, Optional.of(seed.kept()), notify);
              return with(cluster, wish, writer);
            },
            cluster -> isOf(cluster, zone, id) ? ZoneRemoval.without(cluster, zone) : cluster,
            List.of(zone.toString(true)),
            seed.kept());
    waiting.until(() -> reader.read().missing(zone.toString(true)), SERVED);
    return new Added(writer, seed.isSigned(), above);
  }

  private record Seed(Path kept, boolean isSigned) {}

  /** Keeps what the zone starts from, once that is found to be good. */
  private Seed seed(Name zone, String id, Optional<Path> file) throws IOException, OperationFailed {
    Path checked = Files.createTempFile("zonekeeper-", ".zone");
    try {
      Optional<Path> given = file.isPresent() ? file : place.emptyZone();
      if (given.isEmpty()) {
        Files.writeString(checked, Zones.seed(zone));
      } else {
        Zones.adopt(zone, given.get(), checked);
      }
      boolean isSigned = SignedZone.serial(checked).isPresent();
      return new Seed(place.keepSeed(zone, id, checked), isSigned);
    } finally {
      Files.deleteIfExists(checked);
    }
  }

  private static boolean isOf(ClusterFile cluster, Name zone, String id) {
    return cluster.zone(zone).flatMap(ClusterFile.Zone::id).filter(id::equals).isPresent();
  }

  private static Optional<ClusterFile.Key> writer(ClusterFile cluster, Optional<String> key)
      throws OperationFailed {
    if (key.isEmpty()) {
      return writer(cluster.keys().stream().filter(one -> !one.transfersAll()).toList());
    }
    ClusterFile.Key known = Keys.known(cluster, key.get());
    if (known.transfersAll()) {
      throw OperationFailed.refused(
          "--key: %s may transfer all zones; with one to change it would transfer that one alone"
              .formatted(key.get()));
    }
    return Optional.of(known);
  }

  /** A key that may change little elsewhere must not get all of a new zone unasked. */
  private static Optional<ClusterFile.Key> writer(List<ClusterFile.Key> keys)
      throws OperationFailed {
    Optional<ClusterFile.Key> able =
        keys.stream()
            .filter(key -> key.grants().stream().anyMatch(g -> g.rule().equals(Keys.ALL)))
            .findFirst()
            .or(() -> keys.stream().filter(key -> key.grants().isEmpty()).findFirst());
    if (able.isEmpty() && !keys.isEmpty()) {
      throw OperationFailed.refused("say with --key which key may change all of the zone");
    }
    return able;
  }

  private static void checkNew(ClusterFile cluster, Name zone) throws OperationFailed {
    if (cluster.zone(zone).isPresent()) {
      throw OperationFailed.refused("zone " + zone.toString(true) + " is there already");
    }
  }

  /** Where nobody leads, any member may be the next. */
  private static boolean isServed(ClusterStatus status, String zone) {
    List<MemberStatus> asked =
        status.leader().map(one -> List.of(status.member(one))).orElse(status.members());
    return asked.stream().anyMatch(member -> member.serials().containsKey(zone));
  }

  /** The new one would take its place, and all its records with it. */
  private static void checkNotServed(ClusterStatus status, String zone) throws OperationFailed {
    if (isServed(status, zone)) {
      throw OperationFailed.refused(
          "zone %s is still served, though the cluster file lacks it; name it there again, or first: zone remove %s"
              .formatted(zone, zone));
    }
  }

  /** As {@link #checkNew}, while nobody else can change the file. */
  private static void checkNewInFile(ClusterFile cluster, Name zone) throws ConfigException {
    if (cluster.zone(zone).isPresent()) {
      throw new ConfigException("zone " + zone.toString(true) + " is there already");
    }
  }

  private static ClusterFile with(
      ClusterFile cluster, ClusterFile.Zone zone, Optional<ClusterFile.Key> writer) {
    List<ClusterFile.Zone> zones = new ArrayList<>(cluster.zones());
    zones.add(zone);
    ClusterFile.Grant grant = new ClusterFile.Grant(zone.name(), Keys.ALL);
    List<ClusterFile.Key> keys =
        cluster.keys().stream()
            .map(k ->
                writer.isPresent() && k.name().equals(writer.get().name())
                    ? Keys.with(k, grant)
                    : k)
            .toList();
    return cluster.withZones(zones).withKeys(keys);
  }
}
