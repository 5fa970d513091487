package dev.zonekeeper.campaign.check;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.LongStream;

/** Times without an acknowledged update that are longer than any fault can excuse. */
public final class Stalls {
  /** A fault is kept up for a minute at most; the rest is for coming back. */
  private static final Duration LONGEST = Duration.ofMinutes(2);

  private Stalls() {}

  /**
   * Finds them, whether they belong to a fault or to none.
   *
   * @param acknowledgedAt sorted, {@link System#nanoTime()}
   * @param originNanos when clients began
   * @param endNanos when they ended
   */
  public static List<Anomaly> of(long[] acknowledgedAt, long originNanos, long endNanos) {
    List<Anomaly> stalls = new ArrayList<>();
    long last = originNanos;
    for (long next :
        LongStream.concat(LongStream.of(acknowledgedAt), LongStream.of(endNanos)).toArray()) {
      if (next - last > LONGEST.toNanos()) {
        stalls.add(
            new Anomaly(
                "second " + Duration.ofNanos(last - originNanos).toSeconds(),
                "nothing was acknowledged for %d s from then on"
                    .formatted(Duration.ofNanos(next - last).toSeconds()),
                List.of()));
      }
      last = next;
    }
    return stalls;
  }
}
