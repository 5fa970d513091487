package dev.zonekeeper.agent.named;

import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.LongSupplier;
import org.xbill.DNS.Name;

/**
 * The names that updates may still make in a zone that waits to be {@linkplain DeletedNames loaded
 * anew}. The n-th key to ask begins with an n-th of {@link #AT_ONCE}; what comes with the time goes
 * in equal parts to those that keep asking. Nothing that a key has got is taken back. Thread-safe.
 */
final class Rations {
  static final int AT_ONCE = 2_500;
  static final int EACH_SECOND = 100;

  /** For so long after its last update a key counts as asking. */
  static final Duration ASKS = Duration.ofSeconds(3);

  private static final class Part {
    private double left;
    private long askedAt;

    Part(double left) {
      this.left = left;
    }
  }

  private final LongSupplier nanoTime;
  private final Map<Name, Part> parts = new HashMap<>();
  private long dealtAt;

  /** From now on, by a clock like {@link System#nanoTime}. */
  Rations(LongSupplier nanoTime) {
    this.nanoTime = nanoTime;
    this.dealtAt = nanoTime.getAsLong();
  }

  /** Whether the key's part has so many more; they are gone from it then. */
  synchronized boolean take(Name key, int names) {
    double first = (double) AT_ONCE / (parts.size() + 1);
    Part part = parts.computeIfAbsent(key, _ -> new Part(first));
    part.askedAt = nanoTime.getAsLong();
    dealUntil(part.askedAt);
    if (names > part.left) {
      return false;
    }
    part.left -= names;
    return true;
  }

  private void dealUntil(long now) {
    List<Part> asking =
        parts.values().stream().filter(part -> now - part.askedAt < ASKS.toNanos()).toList();
    double each = EACH_SECOND * (now - dealtAt) / 1e9 / asking.size();
    asking.forEach(part -> part.left += each);
    dealtAt = now;
  }
}
