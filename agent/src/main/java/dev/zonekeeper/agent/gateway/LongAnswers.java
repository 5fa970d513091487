package dev.zonekeeper.agent.gateway;

import dev.zonekeeper.dns.Peek;
import dev.zonekeeper.dns.Replies;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongSupplier;
import org.xbill.DNS.Name;
import org.xbill.DNS.Type;

/**
 * Which zones have given a long answer lately. To compress the names in one can take {@code named}
 * a thousand times as long as to give a short one, on a thread that does updates, too. Thread-safe.
 */
final class LongAnswers {
  /** Octets. One of that length takes some milliseconds at worst. */
  static final int LONG = 2_048;

  static final Duration LATELY = Duration.ofMinutes(10);

  private final ServedZones zones;
  private final LongSupplier nanoTime;
  private final Map<Name, Long> lastGiven = new ConcurrentHashMap<>();

  LongAnswers(ServedZones zones, LongSupplier nanoTime) {
    this.zones = zones;
    this.nanoTime = nanoTime;
  }

  /** named has answered so, over TCP. One that is truncated may be empty, after all the work. */
  void note(Peek.Readable query, byte[] answer) {
    if (answer.length > LONG || Replies.isTruncated(answer)) {
      zones.of(query.name()).ifPresent(zone -> lastGiven.put(zone, nanoTime.getAsLong()));
    }
  }

  /** Whether it may get one. Not the question for the zone's SOA record, which secondaries ask. */
  boolean areLikely(Peek.Readable query) {
    return !lastGiven.isEmpty()
        && zones
            .of(query.name())
            .filter(zone -> query.type() != Type.SOA || !zone.equals(query.name()))
            .map(zone -> lastGiven.computeIfPresent(zone, (_, at) -> isLately(at) ? at : null))
            .isPresent();
  }

  private boolean isLately(long at) {
    return nanoTime.getAsLong() - at < LATELY.toNanos();
  }
}
