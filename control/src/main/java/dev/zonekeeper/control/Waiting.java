package dev.zonekeeper.control;

import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;

/** Waits for a condition with a deadline and says, whenever that changes, what is still missing. */
public final class Waiting {
  private static final Duration INTERVAL = Duration.ofMillis(100);
  private static final Duration PATIENCE = Duration.ofSeconds(2);

  private final Progress progress;
  private final InstantSource clock;

  /** Tells {@code progress} what it waits for. */
  public Waiting(Progress progress, InstantSource clock) {
    this.progress = progress;
    this.clock = clock;
  }

  /**
   * What is still missing, in a sentence; empty when the condition holds. A look that fails for a
   * moment is something missing as well.
   */
  @FunctionalInterface
  public interface Condition {
    Optional<String> missing() throws IOException, OperationFailed;
  }

  /**
   * Returns when nothing is missing any more.
   *
   * @throws OperationFailed the time is over; the message says what is missing
   */
  public void until(Condition condition, Duration atMost) throws OperationFailed {
    until(condition, Optional::empty, atMost);
  }

  /**
   * The same for work that goes in steps.
   *
   * @param step where the work is, after each look
   * @param atMost begins anew with each step; not with one that is done again
   */
  void until(Condition condition, Supplier<Optional<String>> step, Duration atMost)
      throws OperationFailed {
    Set<String> steps = new HashSet<>();
    Instant start = clock.instant();
    Instant deadline = start.plus(atMost);
    Instant next = start.plus(PATIENCE);
    String said = "";
    while (true) {
      Instant looked = clock.instant();
      Optional<String> missing = look(condition);
      Instant now = clock.instant();
      if (missing.isEmpty()) {
        return;
      }
      if (step.get().filter(steps::add).isPresent()) {
        deadline = now.plus(atMost);
      }
      if (now.isAfter(deadline)) {
        Duration waited = Duration.between(start, deadline);
        throw OperationFailed.notDone(
            "gave up after " + waited.toSeconds() + " s: " + missing.get());
      }
      if (now.isAfter(next) && !missing.get().equals(said)) {
        said = missing.get();
        next = now.plus(PATIENCE);
        progress.waitsFor(said);
      }
      pause(interval(Duration.between(looked, now)));
    }
  }

  /** A look that is much work, at thousands of zones, must not be all that the machine does. */
  private static Duration interval(Duration look) {
    Duration twice = look.multipliedBy(2);
    return twice.compareTo(INTERVAL) > 0 ? twice : INTERVAL;
  }

  private static Optional<String> look(Condition condition) throws OperationFailed {
    try {
      return condition.missing();
    } catch (IOException unreadable) {
      return Optional.of(String.valueOf(unreadable.getMessage()));
    }
  }

  /** Sleeps; an interrupt ends the command. */
  public static void pause(Duration time) throws OperationFailed {
    try {
      Thread.sleep(time);
    } catch (InterruptedException stopped) {
      Thread.currentThread().interrupt();
      throw OperationFailed.notDone("interrupted");
    }
  }
}
