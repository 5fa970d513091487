package dev.zonekeeper.agent.gateway;

import java.util.HashMap;
import java.util.Map;

/**
 * So many places are each one's own, however many the others have. Nobody waits for them.
 *
 * @param <K> whose a message is
 */
final class Allowances<K> {
  private final Map<K, Integer> taken = new HashMap<>();
  private final int ofEach;
  private final int mostOwners;

  Allowances(int ofEach) {
    this(ofEach, Integer.MAX_VALUE);
  }

  /** For so many at a time; more get none. */
  Allowances(int ofEach, int mostOwners) {
    this.ofEach = ofEach;
    this.mostOwners = mostOwners;
  }

  /** One of them, if there was any left; closed when the work is done. */
  final class Own implements AutoCloseable {
    private final K whose;
    private boolean isHeld;

    private Own(K whose, boolean isHeld) {
      this.whose = whose;
      this.isHeld = isHeld;
    }

    boolean isHeld() {
      synchronized (taken) {
        return isHeld;
      }
    }

    /** Makes room for the next, before this is closed. */
    void leave() {
      synchronized (taken) {
        if (isHeld) {
          isHeld = false;
          taken.computeIfPresent(whose, (_, had) -> had == 1 ? null : had - 1);
        }
      }
    }

    @Override
    public void close() {
      leave();
    }
  }

  /** Those that have one of these places, and others. */
  Crowd beside(Crowd others) {
    return new Crowd() {
      @Override
      public int inFlight() {
        synchronized (taken) {
          return others.inFlight() + taken.values().stream().mapToInt(Integer::intValue).sum();
        }
      }

      @Override
      public int waiting() {
        return others.waiting();
      }
    };
  }

  Own take(K whose) {
    synchronized (taken) {
      int had = taken.getOrDefault(whose, 0);
      boolean isLeft = had < ofEach && (had > 0 || taken.size() < mostOwners);
      if (isLeft) {
        taken.merge(whose, 1, Integer::sum);
      }
      return new Own(whose, isLeft);
    }
  }
}
