package dev.zonekeeper.agent.gateway;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.stream.Stream;
import org.xbill.DNS.Name;

/**
 * What {@code named} is answering and will be through with by itself: queries of clients, and
 * transfers to members. Each holds the version of its zone with which it began. Thread-safe.
 */
public final class Reads {
  /** Each commit is read by a transfer. One that is over by then has kept hardly anything. */
  static final Duration SHORT = Duration.ofMillis(50);

  /** One that has lasted so long is not waited for. */
  static final Duration LONG = Duration.ofSeconds(5);

  /** To be closed when named's answer has come, or is given up. */
  public final class Read implements AutoCloseable {
    private final Set<Name> zones;
    private final Duration unnoticed;
    private final long begun = nanoTime.getAsLong();
    private final CountDownLatch over = new CountDownLatch(1);

    private Read(Set<Name> zones, Duration unnoticed) {
      this.zones = zones;
      this.unnoticed = unnoticed;
    }

    private long nanosUntil(Duration age) {
      return begun + age.toNanos() - nanoTime.getAsLong();
    }

    @Override
    public void close() {
      zones.forEach(zone -> underWay.computeIfPresent(zone, (_, all) -> without(this, all)));
      over.countDown();
    }
  }

  private final LongSupplier nanoTime;
  private final Map<Name, List<Read>> underWay = new ConcurrentHashMap<>();

  Reads(LongSupplier nanoTime) {
    this.nanoTime = nanoTime;
  }

  /** A client's query, which may look into these zones, is about to be sent. */
  Read query(Set<Name> zones) {
    return begin(new Read(zones, Duration.ZERO));
  }

  /** A transfer to this member, or to another, is about to be asked for. */
  public Read transfer(Name zone) {
    return begin(new Read(Set.of(zone), SHORT));
  }

  private Read begin(Read read) {
    for (Name zone : read.zones) {
      underWay.merge(
          zone,
          List.of(read),
          (some, more) -> Stream.concat(some.stream(), more.stream()).toList());
    }
    return read;
  }

  private static List<Read> without(Read read, List<Read> all) {
    List<Read> others = all.stream().filter(other -> other != read).toList();
    return others.isEmpty() ? null : others;
  }

  boolean areOf(Name zone) {
    return of(zone).stream().anyMatch(read -> read.nanosUntil(read.unnoticed) <= 0);
  }

  /** Blocks until those of that zone that named has now are over; false if one lasts too long. */
  public boolean await(Name zone) throws InterruptedException {
    for (Read read : of(zone)) {
      if (!read.over.await(read.nanosUntil(LONG), TimeUnit.NANOSECONDS)) {
        return false;
      }
    }
    return true;
  }

  private List<Read> of(Name zone) {
    return underWay.getOrDefault(zone, List.of());
  }
}
