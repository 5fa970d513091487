package dev.zonekeeper.agent.named;

import dev.zonekeeper.dns.net.Exchanger;
import dev.zonekeeper.dns.net.NotSentException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Updates that named was sent and has not answered, whether anybody still waits for them or not. It
 * may apply them even after it has become a secondary: to the zone that it had, and so to the
 * journal of the one that it has. Thread-safe.
 */
public final class Unanswered {
  private volatile AtomicInteger ofThisNamed = new AtomicInteger();
  private final AtomicLong answered = new AtomicLong();

  Unanswered() {}

  /** The same way to named, on which they are counted. */
  public Exchanger counting(Exchanger way) {
    return (update, timeout) -> {
      AtomicInteger count = ofThisNamed;
      count.incrementAndGet();
      try {
        byte[] answer = way.exchange(update, timeout);
        count.decrementAndGet();
        answered.incrementAndGet();
        return answer;
      } catch (NotSentException e) {
        count.decrementAndGet();
        throw e;
      }
    };
  }

  /** Whether there is one. */
  public boolean any() {
    return ofThisNamed.get() > 0;
  }

  /** How many were answered so far. */
  long answered() {
    return answered.get();
  }

  /** That named has ended. */
  void forget() {
    ofThisNamed = new AtomicInteger();
  }
}
