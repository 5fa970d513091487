package dev.zonekeeper.agent.named;

import java.time.Duration;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/**
 * Tells a named that hangs from one that is silent because it works. That one is left to it for a
 * while: the next would begin with the same journal.
 */
public final class Hang {
  /** So much processor time within one look, and a named is at work. */
  static final Duration WORK = Duration.ofMillis(100);

  private static final Duration STEP = Duration.ofMillis(50);

  /** Takes a second or more. */
  @FunctionalInterface
  public interface Look {
    /** Whether named does not answer at its end. */
    boolean isSilent() throws InterruptedException;
  }

  private Hang() {}

  /**
   * Leaves a silent named alone for a while.
   *
   * @param grace for how long; it may change meanwhile
   * @return whether it is still there; false as soon as it has ended, for the next needs a watch
   */
  public static boolean outlasts(Supplier<Duration> grace, BooleanSupplier isThere)
      throws InterruptedException {
    long begun = System.nanoTime();
    while (isThere.getAsBoolean() && System.nanoTime() - begun < grace.get().toNanos()) {
      Thread.sleep(STEP);
    }
    return isThere.getAsBoolean();
  }

  /**
   * Looks until named answers, or it is to be killed.
   *
   * @param processorTime what named has used since its start
   * @param limit for how long it may work without a word
   */
  public static boolean isOne(Look look, Supplier<Duration> processorTime, Duration limit)
      throws InterruptedException {
    long deadline = System.nanoTime() + limit.toNanos();
    Duration before;
    do {
      before = processorTime.get();
      if (!look.isSilent()) {
        return false;
      }
    } while (processorTime.get().minus(before).compareTo(WORK) > 0
        && deadline - System.nanoTime() > 0);
    return true;
  }
}
