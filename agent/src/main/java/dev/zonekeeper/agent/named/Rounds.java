package dev.zonekeeper.agent.named;

import java.time.Duration;
import java.util.Set;
import java.util.function.Supplier;
import org.xbill.DNS.Name;

/**
 * Looks at the files of all zones again and again. With thousands that must not be all that the
 * machine does, so the rest grows with their number. Not with the time that a look took: most of
 * that may have been a wait for the disk, or for a processor.
 */
final class Rounds {
  /** A hundred times what a look at a zone's files takes. */
  private static final Duration OF_A_ZONE = Duration.ofMillis(2);

  private static final Duration LONGEST_REST = Duration.ofSeconds(30);

  private Rounds() {}

  /** Goes on until interrupted. */
  static void make(Supplier<Set<Name>> zones, Runnable look, Duration leastRest)
      throws InterruptedException {
    while (!Thread.interrupted()) {
      look.run();
      Thread.sleep(restAfter(zones.get().size(), leastRest));
    }
  }

  static Duration restAfter(int zones, Duration least) {
    return Duration.ofNanos(
        Math.clamp(zones * OF_A_ZONE.toNanos(), least.toNanos(), LONGEST_REST.toNanos()));
  }
}
