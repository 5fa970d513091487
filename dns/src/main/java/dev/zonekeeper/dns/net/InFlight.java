package dev.zonekeeper.dns.net;

import java.util.HashMap;
import java.util.Map;

/**
 * So many messages, or bytes, as may be there at a time. One {@link Network} may have three times
 * as many as it leaves free. Thread-safe.
 */
final class InFlight {
  private static final int TIMES_THE_FREE = 3;

  private final int most;
  private final Map<Network, Integer> taken = new HashMap<>();
  private int all;

  InFlight(int most) {
    this.most = most;
  }

  /** False, and nothing is taken, if that is more than its share. */
  boolean take(Network by, int more) {
    if (more == 0) {
      return true;
    }
    synchronized (this) {
      int own = taken.getOrDefault(by, 0) + more;
      if (own > (long) TIMES_THE_FREE * (most - all - more)) {
        return false;
      }
      taken.put(by, own);
      all += more;
      return true;
    }
  }

  void giveBack(Network by, int fewer) {
    if (fewer > 0) {
      synchronized (this) {
        taken.computeIfPresent(by, (_, own) -> own == fewer ? null : own - fewer);
        all -= fewer;
      }
    }
  }

  synchronized int all() {
    return all;
  }
}
