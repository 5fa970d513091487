package dev.zonekeeper.agent.named;

import java.time.Duration;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * Finds out whether named misses a probe because it does what it was told. Its leader then stays:
 * the next would have the same to do, and a takeover before it. For one thread.
 */
public final class Busy {
  /** For so long it may work for clients and answer nothing at all. */
  static final Duration LIMIT = Duration.ofSeconds(15);

  private final BooleanSupplier isReconfiguring;
  private final Unanswered updates;
  private final BooleanSupplier isAsked;
  private final Supplier<Duration> processorTime;
  private final LongSupplier nanoTime;
  private long answers;
  private long heardAt;

  /**
   * Makes it.
   *
   * @param isReconfiguring whether named reads its configuration: thousands of keys take seconds
   * @param isAsked whether queries or transfers are at named
   * @param processorTime what named has used since its start
   * @param nanoTime a clock that never goes back, in nanoseconds, like {@link System#nanoTime}
   */
  public Busy(
      BooleanSupplier isReconfiguring,
      Unanswered updates,
      BooleanSupplier isAsked,
      Supplier<Duration> processorTime,
      LongSupplier nanoTime) {
    this.isReconfiguring = isReconfiguring;
    this.updates = updates;
    this.isAsked = isAsked;
    this.processorTime = processorTime;
    this.nanoTime = nanoTime;
    this.heardAt = nanoTime.getAsLong();
  }

  /** Makes a probe; a silence for a good reason becomes {@link NamedHealth.AtWork}. */
  public NamedHealth.Health look(Supplier<NamedHealth.Health> probe) {
    boolean reads = isReconfiguring.getAsBoolean();
    boolean hasWork = updates.any() || isAsked.getAsBoolean();
    Duration before = reads || hasWork ? processorTime.get() : Duration.ZERO;
    NamedHealth.Health health = probe.get();
    long answered = updates.answered();
    if (health instanceof NamedHealth.Alive || answered != answers) {
      answers = answered;
      heardAt = nanoTime.getAsLong();
    }
    if (health instanceof NamedHealth.Alive) {
      return health;
    }
    Duration work = processorTime.get().minus(before);
    boolean isPatient = nanoTime.getAsLong() - heardAt < LIMIT.toNanos();
    boolean isBusy =
        (reads && work.isPositive()) || (hasWork && isPatient && work.compareTo(Hang.WORK) > 0);
    return isBusy ? new NamedHealth.AtWork() : health;
  }
}
