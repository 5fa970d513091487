package dev.zonekeeper.agent.gateway;

import java.time.Duration;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Lets a bounded number of messages through at a time, in the order they came; a bounded number
 * waits, and whatever comes past that is turned away at once. A message may count as several.
 */
final class Admission implements Crowd {

  /** For the client of one that is turned away. */
  static final String TOO_MANY = "too many messages are waiting";

  /** Longer than any message is handled. */
  static final Duration AS_LONG_AS_IT_TAKES = Duration.ofDays(1);

  /** The right to be at work; closed when the work is done. */
  final class Slot implements AutoCloseable {
    private final int places;
    private boolean left;

    private Slot(int places) {
      this.places = places;
    }

    /** Makes room for the next, before this is closed. */
    synchronized void leave() {
      if (!left) {
        left = true;
        slots.release(places);
      }
    }

    @Override
    public void close() {
      leave();
    }
  }

  /** As many wait as may, or one has waited for too long. */
  static final class QueueFullException extends Exception {
    QueueFullException() {
      this(TOO_MANY);
    }

    QueueFullException(String why) {
      super(why);
    }
  }

  private final int inFlight;
  private final int maxWaiting;
  private final long maxWaitingBytes;
  private final Semaphore slots;
  private final AtomicInteger waiting = new AtomicInteger();
  private final AtomicLong waitingBytes = new AtomicLong();

  /**
   * @param inFlight how many are let through at a time
   * @param maxWaiting how many may wait
   * @param maxWaitingBytes how many bytes those may have
   */
  Admission(int inFlight, int maxWaiting, long maxWaitingBytes) {
    this.inFlight = inFlight;
    this.maxWaiting = maxWaiting;
    this.maxWaitingBytes = maxWaitingBytes;
    this.slots = new Semaphore(inFlight, true);
  }

  /** Waits for a slot. */
  Slot enter(int bytes) throws QueueFullException, InterruptedException {
    return enter(1, bytes, AS_LONG_AS_IT_TAKES);
  }

  /**
   * Waits for a slot that takes the places of several; not for one that takes none.
   *
   * @param atMost how long to wait
   */
  Slot enter(int places, int bytes, Duration atMost)
      throws QueueFullException, InterruptedException {
    if (places == 0 || (waiting.get() == 0 && slots.tryAcquire(places))) {
      return new Slot(places);
    }
    try {
      int ahead = waiting.getAndIncrement();
      if (waitingBytes.addAndGet(bytes) > maxWaitingBytes || ahead >= maxWaiting) {
        throw new QueueFullException();
      }
      if (!slots.tryAcquire(places, atMost.toNanos(), TimeUnit.NANOSECONDS)) {
        throw new QueueFullException();
      }
    } finally {
      waiting.decrementAndGet();
      waitingBytes.addAndGet(-bytes);
    }
    return new Slot(places);
  }

  @Override
  public int inFlight() {
    return inFlight - slots.availablePermits();
  }

  @Override
  public int waiting() {
    return waiting.get();
  }
}
