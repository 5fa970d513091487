package dev.zonekeeper.agent.named;

import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReadWriteLock;
import java.util.concurrent.locks.ReentrantLock;
import java.util.concurrent.locks.ReentrantReadWriteLock;

/**
 * Keeps the commands for which named pauses all its threads, such as {@code sync} and {@code
 * reconfig}, apart from the {@linkplain Reloads loading of a zone anew}. The pause would last until
 * the zone is loaded (BIND 9.20), and nothing be answered meanwhile.
 *
 * <p>First come, first served, but commands wait for one zone, not for all that are due: a change
 * of role may be behind them. A turn is closed by the thread that has got it, which may take more.
 */
public final class Pauses {
  private final ReadWriteLock lock = new ReentrantReadWriteLock(true);

  /** Zones wait here, so that one at most is ahead of a command. */
  private final Lock next = new ReentrantLock(true);

  Pauses() {}

  /** Blocks until such commands may be given; others may give theirs, too. */
  public Standstills.Turn allowed() throws InterruptedException {
    lock.readLock().lockInterruptibly();
    return lock.readLock()::unlock;
  }

  /**
   * The same for a time.
   *
   * @throws IOException they may not after that
   */
  Standstills.Turn allowed(Duration within) throws IOException, InterruptedException {
    if (!lock.readLock().tryLock(within.toNanos(), TimeUnit.NANOSECONDS)) {
      throw new IOException("named is loading a zone anew");
    }
    return lock.readLock()::unlock;
  }

  /** Blocks until no other thread gives such commands; none does until this is closed. */
  Standstills.Turn ofNoOther() throws InterruptedException {
    next.lockInterruptibly();
    try {
      lock.writeLock().lockInterruptibly();
    } catch (InterruptedException e) {
      next.unlock();
      throw e;
    }
    return () -> {
      lock.writeLock().unlock();
      next.unlock();
    };
  }
}
