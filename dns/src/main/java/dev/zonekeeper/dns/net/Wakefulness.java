package dev.zonekeeper.dns.net;

import java.time.Duration;
import java.util.function.LongSupplier;

/**
 * Notices that this process stood still for a while. What waits in its sockets then is as old, and
 * may be a copy of what a client has sent elsewhere since: applied now it would undo what has come
 * after that. To be asked every second at least, or that counts as a standstill. Thread-safe.
 */
final class Wakefulness {

  /** Leaders remember answers for twice as long. */
  private static final long ASLEEP = Duration.ofSeconds(5).toNanos();

  /** By then the systems of clients have sent what found no room here. */
  private static final long WAKING = Duration.ofSeconds(1).toNanos();

  /** It is asked for each message, and takes no lock for most. */
  private static final long A_MOMENT = Duration.ofMillis(10).toNanos();

  private final LongSupplier nanoTime;
  private volatile long seen;
  private volatile long woke;
  private volatile int standstills;

  /**
   * @param nanoTime a clock that never goes back, in nanoseconds, like {@link System#nanoTime}
   */
  Wakefulness(LongSupplier nanoTime) {
    this.nanoTime = nanoTime;
    this.seen = nanoTime.getAsLong();
    this.woke = seen - WAKING;
  }

  /** How many there have been so far. */
  int standstills() {
    look();
    return standstills;
  }

  /** Whether one has ended less than a second ago. */
  boolean hasJustWoken() {
    return look() - woke < WAKING;
  }

  private long look() {
    long now = nanoTime.getAsLong();
    if (now - seen > A_MOMENT) {
      synchronized (this) {
        if (now - seen > ASLEEP) {
          woke = now;
          standstills++;
        }
        seen += Math.max(0, now - seen);
      }
    }
    return now;
  }
}
