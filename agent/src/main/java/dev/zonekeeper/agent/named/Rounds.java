package dev.zonekeeper.agent.named;

import java.time.Duration;

/** Looks again and again. A look at thousands of zones must not be all that the machine does. */
final class Rounds {
  private static final int REST = 100;

  /** A look may have been long only because named, or the disk, stood for a while. */
  private static final Duration LONGEST_REST = Duration.ofSeconds(30);

  private Rounds() {}

  /** Goes on until interrupted. */
  static void make(Runnable look, Duration leastRest) throws InterruptedException {
    while (!Thread.interrupted()) {
      long begun = System.nanoTime();
      look.run();
      Thread.sleep(restAfter(Duration.ofNanos(System.nanoTime() - begun), leastRest));
    }
  }

  static Duration restAfter(Duration look, Duration least) {
    return Duration.ofNanos(
        Math.clamp(look.toNanos() * REST, least.toNanos(), LONGEST_REST.toNanos()));
  }
}
