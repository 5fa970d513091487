package dev.zonekeeper.dns.net;

import java.time.Duration;

/**
 * Tells which connections may have waited to be accepted while this process stood still: a stranger
 * can put so many before one that it is read long after that. For the thread that accepts them.
 * Times are those of {@link System#nanoTime}.
 */
final class Backlog {
  /** So many the system keeps, and one more. */
  static final int LENGTH = 4096;

  private static final long ASLEEP = Duration.ofSeconds(5).toNanos();
  private static final int LOOK_EVERY_MILLIS = 1_000;

  /** Java says that none has come, too, if the thread has had no processor before it looked. */
  private static final int EMPTY_IN_A_ROW = 5;

  private int empty;
  private long looked;
  private int mayBeOld;

  Backlog(long now) {
    this.looked = now;
  }

  /** How long to wait for a connection before it is {@link #wasEmpty}. */
  int patienceMillis() {
    return mayBeOld > 0 ? 1 : LOOK_EVERY_MILLIS;
  }

  /** None has come in that time, which may have been before it stood still. */
  void wasEmpty(long now) {
    if (++empty >= EMPTY_IN_A_ROW) {
      mayBeOld = 0;
    }
    look(now);
  }

  /** One has been accepted. */
  boolean mayHaveWaited(long now) {
    look(now);
    empty = 0;
    boolean may = mayBeOld > 0;
    mayBeOld -= may ? 1 : 0;
    return may;
  }

  private void look(long now) {
    if (now - looked > ASLEEP) {
      mayBeOld = LENGTH + 2;
      empty = 0;
    }
    looked = now;
  }
}
