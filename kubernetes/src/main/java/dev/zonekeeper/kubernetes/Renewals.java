package dev.zonekeeper.kubernetes;

import java.time.Duration;
import java.util.Optional;

/** For how long a cluster has had a leader, as told by looks at its lease. */
final class Renewals {
  /** Between two changes that were seen: after that it may have had none. */
  private static final Duration LONGEST_GAP = Duration.ofSeconds(15);

  private Optional<String> last = Optional.empty();
  private Optional<Long> firstAt = Optional.empty();
  private Duration between = Duration.ZERO;

  /**
   * Takes note of a look.
   *
   * @param version of the lease, or whatever stands for none
   * @param nanos when, {@link System#nanoTime()}
   * @return the time between the first look that found it changed and the last one that did, of
   *     those since the last gap
   */
  synchronized Duration after(String version, long nanos) {
    if (last.isPresent() && !last.get().equals(version)) {
      firstAt =
          firstAt
              .filter(first -> nanos - first <= between.plus(LONGEST_GAP).toNanos())
              .or(() -> Optional.of(nanos));
      between = Duration.ofNanos(nanos - firstAt.orElseThrow());
    }
    last = Optional.of(version);
    return between;
  }
}
