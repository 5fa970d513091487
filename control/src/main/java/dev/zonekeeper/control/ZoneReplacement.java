package dev.zonekeeper.control;

import dev.zonekeeper.cluster.config.ClusterFile;
import dev.zonekeeper.cluster.config.ConfigException;
import dev.zonekeeper.core.ZoneSerial;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import org.xbill.DNS.Name;

/** Brings the next version of a zone that is signed elsewhere. */
public final class ZoneReplacement {
  private static final Duration SERVED = Duration.ofSeconds(60);

  private final Place place;
  private final Waiting waiting;

  /** Tells {@code progress} what it waits for. */
  public ZoneReplacement(Place place, Progress progress, InstantSource clock) {
    this.place = place;
    this.waiting = new Waiting(progress, clock);
  }

  /**
   * Replaces the zone and returns when all members that are up serve it.
   *
   * @param file the zone as it was signed again
   * @return its serial
   * @throws OperationFailed refused: the zone stays as it was; or not served everywhere in time
   */
  public ZoneSerial replace(Name zone, Path file) throws IOException, OperationFailed {
    String text = zone.toString(true);
    ClusterFile.Zone before =
        place
            .cluster()
            .zone(zone)
            .orElseThrow(() -> OperationFailed.refused("no zone " + text + " to replace"));
    ZoneSerial has = serialOf(before, text);
    FileChange change = FileChange.replacingZone(waiting, place);
    change.awaitLeader();
    StatusReader reader = new StatusReader(place);
    // Its seed may have been exchanged since it began.
    if (!reader.read().isSignedElsewhere(text)) {
      throw OperationFailed.refused(
          "the leader does not have %s as a zone that is signed elsewhere, whatever its seed is; see: %s"
              .formatted(text, place.statusCommand()));
    }
    String id = Ids.next();
    Path checked = Files.createTempFile("zonekeeper-", ".zone");
    ZoneSerial next;
    Path seed;
    try {
      Zones.adopt(zone, file, checked);
      next = laterSerial(file, checked, has);
      seed = place.keepSeed(zone, id, checked);
    } finally {
      Files.deleteIfExists(checked);
    }
    ClusterFile.Zone after =
        new ClusterFile.Zone(
            Optional.of(id), zone, Optional.of(seed), before.notifyTargets(), before.owner());
    change.make(
        cluster -> {
          if (!cluster.zones().contains(before)) {
            throw new ConfigException("zone " + text + " was changed meanwhile; see: zone list");
          }
          return exchanged(cluster, before, after);
        },
        cluster -> exchanged(cluster, after, before),
        List.of(text),
        seed);
    place.discardSeed(before.seed().orElseThrow());
    waiting.until(() -> behind(reader.read(), text, next), SERVED);
    return next;
  }

  private static ZoneSerial laterSerial(Path file, Path checked, ZoneSerial has)
      throws IOException, OperationFailed {
    ZoneSerial next =
        SignedZone.serial(checked)
            .orElseThrow(() -> OperationFailed.refused(file + ": its SOA record is not signed"));
    if (!next.isAfter(has)) {
      throw OperationFailed.refused(
          "%s: serial %s does not come after %s, which the cluster has; sign it with a later one"
              .formatted(file, next, has));
    }
    return next;
  }

  /** The serial of a zone that is signed elsewhere: that of its file, for it never changes. */
  private static ZoneSerial serialOf(ClusterFile.Zone zone, String text)
      throws IOException, OperationFailed {
    Optional<Path> seed = zone.seed().filter(Files::isReadable);
    Optional<ZoneSerial> serial =
        seed.isPresent() ? SignedZone.serial(seed.get()) : Optional.empty();
    return serial.orElseThrow(() ->
        OperationFailed.refused(
            "zone " + text + " is not signed elsewhere: it is changed by updates (nsupdate)"));
  }

  private static ClusterFile exchanged(
      ClusterFile cluster, ClusterFile.Zone before, ClusterFile.Zone after) {
    return cluster.withZones(
        cluster.zones().stream().map(zone -> zone.equals(before) ? after : zone).toList());
  }

  private static Optional<String> behind(ClusterStatus status, String zone, ZoneSerial serial) {
    return status.members().stream()
        .filter(member -> member.answers())
        .filter(member -> !Long.valueOf(serial.value()).equals(member.serials().get(zone)))
        .findFirst()
        .map(member -> member.name() + " does not serve serial " + serial + " of " + zone + " yet");
  }
}
