package dev.zonekeeper.agent.gateway;

import dev.zonekeeper.dns.net.Exchanger;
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
 * What {@code named} is answering and will be through with by itself: queries, and transfers to
 * members. Each holds the version of its zone with which it began. Thread-safe.
 *
 * <p>A thread that has sent an answer may do other work first, and let go of the version seconds
 * later. So a query lasts until all is done that {@code named} had when its answer came.
 */
public final class Reads {
  /** Each commit is read by a transfer. One that is over by then has kept hardly anything. */
  static final Duration SHORT = Duration.ofMillis(50);

  /** What has lasted so long is not waited for. */
  static final Duration LONG = Duration.ofSeconds(5);

  /** To be closed when named's answer has come, or is given up; again if more has come. */
  public final class Request implements AutoCloseable {
    private final Set<Name> zones;
    private final boolean isTransfer;
    private final long begun = nanoTime.getAsLong();
    private final CountDownLatch over = new CountDownLatch(1);

    private Request(Set<Name> zones, boolean isTransfer) {
      this.zones = zones;
      this.isTransfer = isTransfer;
    }

    private long nanosUntil(Duration age) {
      return begun + age.toNanos() - nanoTime.getAsLong();
    }

    @Override
    public void close() {
      for (Name zone : zones) {
        if (!isTransfer) {
          lastAnswered.put(zone, nanoTime.getAsLong());
        }
        underWay.computeIfPresent(zone, (_, all) -> without(this, all));
      }
      work.remove(this);
      over.countDown();
    }
  }

  private final LongSupplier nanoTime;
  private final Map<Name, List<Request>> underWay = new ConcurrentHashMap<>();
  private final Map<Name, Long> lastAnswered = new ConcurrentHashMap<>();

  /** What may keep a thread, in whatever zone. A transfer does so only for a message at a time. */
  private final Set<Request> work = ConcurrentHashMap.newKeySet();

  Reads(LongSupplier nanoTime) {
    this.nanoTime = nanoTime;
  }

  /** A query, which may look into these zones, is about to be sent. */
  public Request query(Set<Name> zones) {
    Request query = begin(new Request(zones, false));
    work.add(query);
    return query;
  }

  /** A transfer to this member, or to another, is about to be asked for. */
  public Request transfer(Name zone) {
    return begin(new Request(Set.of(zone), true));
  }

  /**
   * The same way to named, for updates: they keep a thread, and hold no version beyond their end.
   */
  public Exchanger working(Exchanger named) {
    return (message, timeout) -> {
      try (var _ = query(Set.of())) {
        return named.exchange(message, timeout);
      }
    };
  }

  private Request begin(Request read) {
    for (Name zone : read.zones) {
      underWay.merge(
          zone,
          List.of(read),
          (some, more) -> Stream.concat(some.stream(), more.stream()).toList());
    }
    return read;
  }

  private static List<Request> without(Request read, List<Request> all) {
    List<Request> others = all.stream().filter(other -> other != read).toList();
    return others.isEmpty() ? null : others;
  }

  boolean areOf(Name zone) {
    return of(zone).stream().anyMatch(read -> !read.isTransfer || read.nanosUntil(SHORT) <= 0)
        || !workBeforeLastAnswer(zone).isEmpty();
  }

  /** Blocks until those of that zone that named has now are over; false if one lasts too long. */
  public boolean await(Name zone) throws InterruptedException {
    return await(of(zone)) && await(workBeforeLastAnswer(zone));
  }

  private static boolean await(List<Request> all) throws InterruptedException {
    for (Request one : all) {
      if (!one.over.await(one.nanosUntil(LONG), TimeUnit.NANOSECONDS)) {
        return false;
      }
    }
    return true;
  }

  private List<Request> of(Name zone) {
    return underWay.getOrDefault(zone, List.of());
  }

  private List<Request> workBeforeLastAnswer(Name zone) {
    Long answered = lastAnswered.get(zone);
    if (answered == null) {
      return List.of();
    }
    List<Request> earlier = work.stream().filter(one -> one.begun - answered <= 0).toList();
    if (earlier.isEmpty()) {
      lastAnswered.remove(zone, answered);
    }
    return earlier;
  }
}
