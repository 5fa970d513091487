package dev.zonekeeper.agent.named;

import dev.zonekeeper.dns.Peek;
import dev.zonekeeper.dns.net.Exchanger;
import dev.zonekeeper.dns.net.NotSentException;
import dev.zonekeeper.dns.net.OutcomeUnknownException;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import org.xbill.DNS.Name;

/**
 * Updates that named was sent and has not answered, whether anybody still waits for them or not. It
 * may apply them even after it has become a secondary: to the zone that it had, and so to the
 * journal of the one that it has. Thread-safe.
 */
public final class Unanswered {
  private volatile AtomicInteger ofThisNamed = new AtomicInteger();
  private final AtomicLong answered = new AtomicLong();
  private final Set<Name> givenUp = ConcurrentHashMap.newKeySet();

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
      } catch (OutcomeUnknownException e) {
        if (Peek.of(update) instanceof Peek.Readable seen) {
          givenUp.add(seen.name());
        }
        throw e;
      }
    };
  }

  /** Whether there is one. */
  public boolean any() {
    return ofThisNamed.get() > 0;
  }

  /** A zone of which one was given up, if there is any; each is told once. */
  public Optional<Name> nextGivenUp() {
    return givenUp.stream().findAny().filter(givenUp::remove);
  }

  /** How many were answered so far. */
  long answered() {
    return answered.get();
  }

  /** That named has ended. */
  void forget() {
    ofThisNamed = new AtomicInteger();
    givenUp.clear();
  }
}
