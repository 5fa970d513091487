package dev.zonekeeper.agent.commit;

import dev.zonekeeper.agent.gateway.NotCommittedException;
import java.time.Duration;
import java.util.Collection;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Raises the zones that no client writes to into an epoch, for no member is let in before it holds
 * all of them. A few at a time, so that clients' updates have the way free; those that cannot be
 * raised now again and again.
 */
final class Raiser {
  private static final Logger LOG = LoggerFactory.getLogger(Raiser.class);

  private static final int AT_A_TIME = 4;
  private static final Duration AGAIN = Duration.ofMillis(500);

  private final Duration waitLimit;
  private final Predicate<ZoneCommitter> isPresent;
  private final Consumer<ZoneCommitter> onRefusal;
  private final Map<ZoneCommitter, Integer> refusals = new ConcurrentHashMap<>();

  /**
   * Makes it.
   *
   * @param waitLimit for one try
   * @param isPresent whether a zone has been neither removed nor made anew
   * @param onRefusal told each time that named refuses a zone's serial
   */
  Raiser(
      Duration waitLimit, Predicate<ZoneCommitter> isPresent, Consumer<ZoneCommitter> onRefusal) {
    this.waitLimit = waitLimit;
    this.isPresent = isPresent;
    this.onRefusal = onRefusal;
  }

  /** Begins with these, in their order, and goes on in the background while the epoch lasts. */
  void raise(Collection<ZoneCommitter> zones, BooleanSupplier epochLasts) {
    Queue<ZoneCommitter> left = new ConcurrentLinkedQueue<>(zones);
    for (int i = 0; i < Math.min(AT_A_TIME, zones.size()); i++) {
      Thread.ofVirtual().name("raise").start(() -> raiseAll(left, epochLasts));
    }
  }

  /** How often named has refused to raise the zone. */
  int refusalsOf(ZoneCommitter zone) {
    return refusals.getOrDefault(zone, 0);
  }

  /** Those that named has refused once at least. */
  Set<ZoneCommitter> refused() {
    return Set.copyOf(refusals.keySet());
  }

  void forgetRefusals() {
    refusals.clear();
  }

  private void raiseAll(Queue<ZoneCommitter> left, BooleanSupplier epochLasts) {
    try {
      ZoneCommitter zone = left.poll();
      while (zone != null && epochLasts.getAsBoolean()) {
        if (isPresent.test(zone) && !raised(zone)) {
          left.add(zone);
          Thread.sleep(AGAIN);
        }
        zone = left.poll();
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  private boolean raised(ZoneCommitter zone) throws InterruptedException {
    try {
      zone.raise(System.nanoTime() + waitLimit.toNanos());
      zone.changedByItself();
      return true;
    } catch (NotCommittedException e) {
      LOG.info("zone {} is not raised yet: {}", zone.zone(), e.getMessage());
      if (e.getCause() instanceof SerialRefusedException) {
        refusals.merge(zone, 1, Integer::sum);
        onRefusal.accept(zone);
      }
      return false;
    }
  }
}
