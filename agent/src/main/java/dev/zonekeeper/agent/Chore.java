package dev.zonekeeper.agent;

import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * Work that does all that is due when it begins. It stands in line once, however often it is asked
 * for: a takeover in the same line must not wait for hundreds.
 */
final class Chore {
  private final Executor line;
  private final Runnable work;
  private final AtomicBoolean waits = new AtomicBoolean();

  Chore(Executor line, Runnable work) {
    this.line = line;
    this.work = work;
  }

  /** The work begins, or begins again, after this. */
  void isDue() {
    if (waits.compareAndSet(false, true)) {
      line.execute(() -> {
        waits.set(false);
        work.run();
      });
    }
  }
}
