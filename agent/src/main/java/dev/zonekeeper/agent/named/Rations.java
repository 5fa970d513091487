package dev.zonekeeper.agent.named;

import java.util.HashMap;
import java.util.Map;
import java.util.function.LongSupplier;
import org.xbill.DNS.Name;

/**
 * The names that updates may still make in a zone that waits to be {@linkplain DeletedNames loaded
 * anew}, in equal parts for the keys that have asked. Thread-safe.
 */
final class Rations {
  static final int AT_ONCE = 2_500;
  static final int EACH_SECOND = 100;

  private final LongSupplier nanoTime;
  private final long since;
  private final Map<Name, Long> taken = new HashMap<>();

  /** From now on, by a clock like {@link System#nanoTime}. */
  Rations(LongSupplier nanoTime) {
    this.nanoTime = nanoTime;
    this.since = nanoTime.getAsLong();
  }

  /** Whether the key's part has so many more; they are gone from it then. */
  synchronized boolean take(Name key, int names) {
    long then = taken.computeIfAbsent(key, _ -> 0L) + names;
    double all = AT_ONCE + EACH_SECOND * (nanoTime.getAsLong() - since) / 1e9;
    if (then > all / taken.size()) {
      return false;
    }
    taken.put(key, then);
    return true;
  }
}
