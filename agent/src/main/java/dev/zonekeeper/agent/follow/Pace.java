package dev.zonekeeper.agent.follow;

import dev.zonekeeper.agent.commit.Rests;
import java.time.Duration;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;

/**
 * How named is made to pull what is in the change log when nobody waits for it: not at once, as
 * each pull costs it the same, whatever it brings, and the later, the more zones wait, so that they
 * have some hundred pulls a second together; and never many zones at a time.
 */
final class Pace {
  private static final int ZONES_AT_A_TIME = 32;
  private static final Duration LOOK = Duration.ofMillis(20);

  private final Semaphore places = new Semaphore(ZONES_AT_A_TIME);
  private final Rests rests =
      new Rests(Duration.ofMillis(10), Duration.ofMillis(120), Duration.ofMillis(400));

  private volatile long changedAt = System.nanoTime();

  /** A change of some zone has come. */
  void changed() {
    changedAt = System.nanoTime();
  }

  /** For how long no change of any zone has come. */
  Duration quiet() {
    return Duration.ofNanos(System.nanoTime() - changedAt);
  }

  /** A zone begins to wait; returns for how long. */
  Duration begin() {
    return rests.begin();
  }

  /** A zone has waited. */
  void end() {
    rests.end();
  }

  /** Waits a moment for a place; true when there is one. */
  boolean entersSoon() throws InterruptedException {
    return places.tryAcquire(LOOK.toMillis(), TimeUnit.MILLISECONDS);
  }

  /** A place is free again. */
  void leave() {
    places.release();
  }
}
