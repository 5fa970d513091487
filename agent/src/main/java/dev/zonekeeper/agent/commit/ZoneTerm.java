package dev.zonekeeper.agent.commit;

import dev.zonekeeper.agent.gateway.NotCommittedException;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Supplier;

/**
 * Whether this member leads, as one zone knows it. Its lock guards all that the leader knows of
 * that zone, and who waits for anything of it wakes when something has changed.
 */
final class ZoneTerm {
  private final ReentrantLock lock = new ReentrantLock();
  private final Condition changed = lock.newCondition();
  private Optional<String> over = Optional.of("this member does not lead");
  private long ended;

  ReentrantLock lock() {
    return lock;
  }

  /** Does something with the lock held. */
  void locked(Runnable work) {
    lock.lock();
    try {
      work.run();
    } finally {
      lock.unlock();
    }
  }

  /** Reads something with the lock held. */
  <T> T read(Supplier<T> what) {
    lock.lock();
    try {
      return what.get();
    } finally {
      lock.unlock();
    }
  }

  // All below: with the lock held.

  /** A term begins, or goes on in a higher epoch. */
  void begin() {
    over = Optional.empty();
  }

  void end(String why) {
    over = Optional.of(why);
    ended++;
  }

  boolean isOver() {
    return over.isPresent();
  }

  /** How many have ended: the same number is the same term. */
  long ended() {
    return ended;
  }

  void failIfOver() throws NotCommittedException {
    if (over.isPresent()) {
      throw new NotCommittedException(over.get());
    }
  }

  /** Wakes all who wait. */
  void changed() {
    changed.signalAll();
  }

  /** Blocks until something has changed, or the time is over. */
  @SuppressWarnings("WaitNotInLoop") // the callers loop
  void await(Duration atMost) throws InterruptedException {
    changed.awaitNanos(atMost.toNanos());
  }

  /**
   * The same.
   *
   * @param deadline by {@link System#nanoTime}
   * @throws NotCommittedException it had passed already
   */
  void awaitUntil(long deadline, String otherwise)
      throws NotCommittedException, InterruptedException {
    long left = deadline - System.nanoTime();
    if (left <= 0) {
      throw new NotCommittedException(otherwise);
    }
    await(Duration.ofNanos(left));
  }
}
