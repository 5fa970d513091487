package dev.zonekeeper.agent.named;

import dev.zonekeeper.dns.net.NotSentException;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.BooleanSupplier;
import org.xbill.DNS.Name;

/**
 * Keeps from a zone what must not happen while named writes its file on request. Thread-safe.
 *
 * <ul>
 *   <li>A change: BIND 9.18 would write the zone once more at once, and ignore {@code
 *       masterfile-style} then. In the style that it takes it overlooks writes that fail, and a
 *       file with a hole replaces the good one. The zone would stand still for that second writing,
 *       too, and others with it.
 *   <li>A change of role: named would load the old file, and then find the journal shortened to the
 *       new one.
 * </ul>
 */
public final class Standstills {
  /** How long a writing and a change of role wait for others. After that they go all the same. */
  private static final Duration PATIENCE = Duration.ofSeconds(10);

  /** To be closed once. */
  public interface Turn extends AutoCloseable {
    @Override
    void close();
  }

  private final ReentrantLock lock = new ReentrantLock();
  private final Condition ended = lock.newCondition();
  private final Map<Name, Integer> changes = new HashMap<>();
  private final Map<Name, Integer> writings = new HashMap<>();

  /** Changes that no writing waits for. */
  private final Map<Name, Integer> atNamed = new HashMap<>();

  /** They are of all zones, and counted under the root. */
  private final Map<Name, Integer> roles = new HashMap<>();

  private final Duration patience;

  Standstills(Duration patience) {
    this.patience = patience;
  }

  /** Makes it; nothing is under way. */
  public Standstills() {
    this(PATIENCE);
  }

  /**
   * Blocks until a change may go to named. To be closed when named is done with it.
   *
   * @throws NotSentException the zone's file is still being written after that time
   */
  public Turn change(Name zone, Duration atMost) throws NotSentException, InterruptedException {
    lock.lock();
    try {
      if (!await(() -> !writings.containsKey(zone), atMost)) {
        throw new NotSentException("named is writing the file of zone " + zone);
      }
      return begin(changes, zone);
    } finally {
      lock.unlock();
    }
  }

  /**
   * For who has a {@link #change}, or cannot wait for one: to be closed when named has answered,
   * however late, or is not expected to any more. Only the {@linkplain Reloads loading of the zone
   * anew} waits for that, and who takes its journal away.
   */
  public Turn atNamed(Name zone) {
    lock.lock();
    try {
      return begin(atNamed, zone);
    } finally {
      lock.unlock();
    }
  }

  /** Whether within that time no change of the zone is under way, or {@link #atNamed}. */
  public boolean awaitNoChange(Name zone, Duration atMost) throws InterruptedException {
    lock.lock();
    try {
      return await(() -> !changes.containsKey(zone) && !atNamed.containsKey(zone), atMost);
    } finally {
      lock.unlock();
    }
  }

  /** Lets no more changes go until this is closed, and waits for those that are under way. */
  public Turn writing(Name zone) throws InterruptedException {
    lock.lock();
    try {
      await(roles::isEmpty, patience);
      return after(begin(writings, zone), () -> !changes.containsKey(zone));
    } finally {
      lock.unlock();
    }
  }

  /** Whether the zone stands still now for a {@link #writing}. */
  public boolean isUnderWay(Name zone) {
    lock.lock();
    try {
      return writings.containsKey(zone);
    } finally {
      lock.unlock();
    }
  }

  /** Lets no more writings begin until this is closed, and waits for those that are under way. */
  public Turn changeOfRole() throws InterruptedException {
    lock.lock();
    try {
      return after(begin(roles, Name.root), writings::isEmpty);
    } finally {
      lock.unlock();
    }
  }

  private Turn after(Turn turn, BooleanSupplier othersAreDone) throws InterruptedException {
    try {
      await(othersAreDone, patience);
      return turn;
    } catch (InterruptedException e) {
      turn.close();
      throw e;
    }
  }

  private boolean await(BooleanSupplier condition, Duration atMost) throws InterruptedException {
    long left = atMost.toNanos();
    while (!condition.getAsBoolean() && left > 0) {
      left = ended.awaitNanos(left);
    }
    return condition.getAsBoolean();
  }

  private Turn begin(Map<Name, Integer> turns, Name zone) {
    turns.merge(zone, 1, Integer::sum);
    return () -> {
      lock.lock();
      try {
        turns.compute(zone, (_, number) -> number == 1 ? null : number - 1);
        ended.signalAll();
      } finally {
        lock.unlock();
      }
    };
  }
}
