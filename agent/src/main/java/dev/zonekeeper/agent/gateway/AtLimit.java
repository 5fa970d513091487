package dev.zonekeeper.agent.gateway;

import dev.zonekeeper.cluster.status.HeldBack;
import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.SequencedMap;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Tells who is held back so that the others are not: a metric counts how often, by limit; another
 * one and the status name the last few at each limit, and so does the log once in a while.
 * Thread-safe.
 */
public final class AtLimit {

  /** What one zone or key may not have more of. */
  public enum Limit {
    MESSAGES("has the most messages under way, and more are turned away"),
    UPDATES("has the most updates under way, and more are turned away"),
    LARGE_UPDATES("has the most records in large updates under way, and more are turned away"),
    OCTETS("has the most octets of messages under way, and more are turned away"),
    READING("sends messages that take too long to read, and more such are turned away"),
    GROWTH("takes much of the memory or the disk, and may take no more"),
    REWRITES("changes a large zone faster than its file may be written, and has to wait"),
    CHANGES(
        "an update was refused that would take too much of named's time or memory, or leave a zone that it cannot load"),
    TRANSFERS("has the most zone transfers, and more are turned away"),
    SLOW_TRANSFERS("a zone transfer that was read slowly was ended, for others waited"),
    OLD_VERSIONS(
        "a transfer of a zone that changed much was ended, for it took named's memory or time");

    private final String words;

    Limit(String words) {
      this.words = words;
    }

    private String word() {
      return name().toLowerCase(Locale.ROOT);
    }
  }

  private static final Logger LOG = LoggerFactory.getLogger(AtLimit.class);
  private static final Duration SAID_AGAIN_AFTER = Duration.ofSeconds(10);

  private static final Duration NAMED_FOR = Duration.ofMinutes(1);

  /** To find out who has the most takes a look at all, and a flood asks with each message. */
  private static final Duration ASKED_AGAIN_AFTER = Duration.ofMillis(100);

  /** At each limit. Clients choose the names, and each is a series of a metric. */
  static final int MOST_NAMED = 5;

  private final class Reached {
    private final Counter counter;
    private final SequencedMap<String, Named> named = new LinkedHashMap<>();
    private long unsaid;
    private long saidAt = nanoTime.getAsLong() - SAID_AGAIN_AFTER.toNanos();
    private long askedAt = saidAt;

    Reached(Counter counter) {
      this.counter = counter;
    }
  }

  private final class Named {
    private final Gauge gauge;
    private volatile long at;

    Named(Limit limit, String who) {
      this.gauge =
          Gauge.builder("zonekeeper_held_back", () -> isRecent() ? 1 : 0)
              .description("1 if this zone or key was held back in the last minute")
              .tag("limit", limit.word())
              .tag("who", who)
              .register(registry);
    }

    boolean isRecent() {
      return nanoTime.getAsLong() - at < NAMED_FOR.toNanos();
    }
  }

  private final MeterRegistry registry;
  private final LongSupplier nanoTime;
  private final Map<Limit, Reached> limits = new EnumMap<>(Limit.class);

  /**
   * Makes it.
   *
   * @param nanoTime a clock that never goes back, in nanoseconds, like {@link System#nanoTime}
   */
  AtLimit(MeterRegistry registry, LongSupplier nanoTime) {
    this.registry = registry;
    this.nanoTime = nanoTime;
    for (Limit limit : Limit.values()) {
      limits.put(
          limit,
          new Reached(
              Counter.builder("zonekeeper_limits_reached")
                  .description("How often a zone or a key was held back")
                  .tag("limit", limit.word())
                  .register(registry)));
    }
  }

  /**
   * Somebody is held back.
   *
   * @param who such as "zone example.com."; not asked each time
   */
  public synchronized void reached(Limit limit, Supplier<String> who) {
    Reached reached = limits.get(limit);
    reached.counter.increment();
    reached.unsaid++;
    long now = nanoTime.getAsLong();
    if (now - reached.askedAt < ASKED_AGAIN_AFTER.toNanos()) {
      return;
    }
    reached.askedAt = now;
    String name = who.get();
    name(limit, name, now);
    if (now - reached.saidAt >= SAID_AGAIN_AFTER.toNanos()) {
      LOG.warn("{}: {} ({} since this was said last)", name, limit.words, reached.unsaid);
      reached.saidAt = now;
      reached.unsaid = 0;
    }
  }

  private void name(Limit limit, String who, long now) {
    SequencedMap<String, Named> last = limits.get(limit).named;
    Named named = last.computeIfAbsent(who, _ -> new Named(limit, who));
    named.at = now;
    last.putLast(who, named);
    if (last.size() > MOST_NAMED) {
      registry.remove(last.pollFirstEntry().getValue().gauge);
    }
  }

  /** Who was held back in the last minute: the last few at each limit. */
  public synchronized List<HeldBack> heldBack() {
    List<HeldBack> all = new ArrayList<>();
    limits.forEach((limit, reached) ->
        reached.named.forEach((who, named) -> {
          if (named.isRecent()) {
            all.add(new HeldBack(who, limit.word(), limit.words));
          }
        }));
    return all;
  }
}
