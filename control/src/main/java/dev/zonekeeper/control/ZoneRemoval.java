package dev.zonekeeper.control;

import dev.zonekeeper.cluster.config.ClusterFile;
import dev.zonekeeper.cluster.config.ConfigException;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.xbill.DNS.Name;

/** Takes a zone out of a cluster; members keep its data aside. */
public final class ZoneRemoval {
  private static final Duration GONE = Duration.ofSeconds(60);

  private final Place place;
  private final Waiting waiting;

  /** Tells {@code progress} what it waits for. */
  public ZoneRemoval(Place place, Progress progress, InstantSource clock) {
    this.place = place;
    this.waiting = new Waiting(progress, clock);
  }

  /**
   * Removes the zone and returns when no member that is up serves it any more.
   *
   * @throws OperationFailed refused: there is no such zone; or not done in time, but later
   */
  public void remove(Name zone) throws IOException, OperationFailed {
    StatusReader reader = new StatusReader(place);
    Optional<ClusterFile.Zone> named = place.cluster().zone(zone);
    if (named.isEmpty() && stillServing(reader.read(), zone.toString(true)).isEmpty()) {
      throw OperationFailed.refused(
          "no zone " + zone.toString(true) + "; there are " + names(place.cluster()));
    }
    FileChange change = new FileChange(waiting, place);
    change.awaitLeader();
    if (named.isPresent()) {
      change.make(cluster -> {
        if (!cluster.zone(zone).equals(named)) {
          throw new ConfigException(
              "zone %s was removed or replaced meanwhile; see: zone list"
                  .formatted(zone.toString(true)));
        }
        return meant(without(cluster, zone));
      });
    }
    if (named.isEmpty() || reader.read().keeps(zone)) {
      // The leader takes out only what its file once had, and a kept zone when it is named again.
      ClusterFile.Zone again = new ClusterFile.Zone(zone, Optional.empty(), List.of());
      change.make(cluster -> with(meant(cluster), again));
      change.make(cluster -> isReplaced(again, cluster) ? cluster : meant(without(cluster, zone)));
    }
    waiting.until(
        () ->
            place.cluster().zone(zone).isPresent() // another one has been added since
                ? Optional.empty()
                : stillServing(reader.read(), zone.toString(true)),
        GONE);
    Optional<Path> seed = named.flatMap(ClusterFile.Zone::seed);
    if (seed.isPresent()) {
      place.discardSeed(seed.get());
    }
  }

  private static boolean isReplaced(ClusterFile.Zone zone, ClusterFile cluster) {
    return cluster.zone(zone.name()).filter(now -> !now.id().equals(zone.id())).isPresent();
  }

  private static ClusterFile meant(ClusterFile cluster) throws ConfigException {
    if (cluster.zones().isEmpty() && cluster.keys().isEmpty()) {
      throw new ConfigException(
          "members take a cluster file with neither zones nor keys for a mistake; first: key add spare --transfer");
    }
    return cluster;
  }

  private static Optional<String> stillServing(ClusterStatus status, String zone) {
    return status.members().stream()
        .filter(member -> member.serials().containsKey(zone))
        .findFirst()
        .map(member -> member.name() + " still serves " + zone);
  }

  private static String names(ClusterFile cluster) {
    return String.join(
        ", ", cluster.zones().stream().map(zone -> zone.name().toString(true)).toList());
  }

  private static ClusterFile with(ClusterFile cluster, ClusterFile.Zone zone) {
    return cluster.withZones(Stream.concat(cluster.zones().stream(), Stream.of(zone)).toList());
  }

  /** The cluster without the zone, and without what keys may do there. */
  static ClusterFile without(ClusterFile cluster, Name zone) {
    List<ClusterFile.Zone> left =
        cluster.zones().stream().filter(z -> !z.name().equals(zone)).toList();
    Set<Name> names = left.stream().map(ClusterFile.Zone::name).collect(Collectors.toSet());
    return cluster
        .withKeys(cluster.keys().stream().map(key -> key.within(names)).toList())
        .withZones(left);
  }
}
