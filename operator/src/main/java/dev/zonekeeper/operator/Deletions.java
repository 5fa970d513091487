package dev.zonekeeper.operator;

import dev.zonekeeper.operator.resource.DnsZone;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Zones whose resources are deleted one right after the other go together: members tell an accident
 * by how many go at once.
 */
final class Deletions {
  private static final Duration PAUSE = Duration.ofSeconds(3);
  private static final Duration LONGEST = Duration.ofSeconds(30);

  /** So long a resource is remembered; it has gone long before. */
  private static final Duration MEMORY = Duration.ofMinutes(10);

  private final InstantSource clock;
  private final Map<String, Instant> seen = new HashMap<>();

  Deletions(InstantSource clock) {
    this.clock = clock;
  }

  /**
   * Returns when they may go.
   *
   * @param going those of one cluster that are being deleted
   * @throws NotReady more may follow
   */
  synchronized void checkAreAll(List<DnsZone> going) throws NotReady {
    Instant now = clock.instant();
    seen.values().removeIf(then -> then.plus(MEMORY).isBefore(now));
    List<Instant> times =
        going.stream()
            .map(zone -> seen.computeIfAbsent(zone.getMetadata().getUid(), _ -> now))
            .sorted()
            .toList();
    Duration left = Duration.between(now, times.getLast().plus(PAUSE));
    if (left.isPositive() && times.getFirst().plus(LONGEST).isAfter(now)) {
      throw new NotReady(Shares.WAITING, "more zones may be deleted with it", left);
    }
  }
}
