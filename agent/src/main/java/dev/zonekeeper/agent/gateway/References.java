package dev.zonekeeper.agent.gateway;

import dev.zonekeeper.dns.AliasedAnswer;
import dev.zonekeeper.dns.NameKey;
import dev.zonekeeper.dns.Replies;
import dev.zonekeeper.dns.net.Exchanger;
import dev.zonekeeper.dns.net.OutcomeUnknownException;
import java.io.IOException;
import java.time.Duration;
import java.util.BitSet;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import org.xbill.DNS.Name;

/**
 * Knows to which names something may refer inside {@code named}, which frees no version of their
 * RRsets meanwhile: a transfer or a query does to all of its zone while it lasts, and a referral to
 * its delegation and its name servers until the zone has changed. Thread-safe.
 */
public final class References {
  /** named does not let go at once. It takes some milliseconds as a rule. */
  static final Duration LINGERS = Duration.ofSeconds(1);

  /** For so long named may still get to a question that it has not answered in time. */
  static final Duration LATE = Duration.ofMinutes(1);

  /** Names share bits: anybody may ask for any number of referrals. */
  private static final int BITS = 16_384;

  /** Name servers in the referrals of a zone. named keeps some 700 bytes of glue for each. */
  static final int MANY_SERVERS = 200;

  /** The serial that named has of a zone now; empty if it does not serve it. */
  @FunctionalInterface
  public interface Serial {
    Optional<Long> read() throws IOException, InterruptedException;
  }

  /** What is known since the last referral. */
  private sealed interface Age {}

  /**
   * @param at at the latest: that may be to come
   */
  private record Given(long at) implements Age {}

  private record OfSerial(long serial) implements Age {}

  private record Outdated(long at) implements Age {}

  /**
   * @param names never changed
   */
  private record Glue(BitSet names, Referrals referrals, Age age) {}

  /**
   * Different ones, as long as they are few.
   *
   * @param servers how many name servers they have together, about
   */
  private record Referrals(Set<Integer> digests, int servers) {
    static final Referrals NONE = new Referrals(Set.of(), 0);

    Referrals and(Set<Name> names) {
      int digest = names.stream().mapToInt(name -> new NameKey(name).hashCode()).sum();
      if (names.isEmpty() || servers > MANY_SERVERS || digests.contains(digest)) {
        return this;
      }
      Set<Integer> more = new HashSet<>(digests);
      more.add(digest);
      return new Referrals(more, servers + Math.max(1, names.size() - 1));
    }
  }

  /** Anybody's update may cause one, and each may be a question to named. */
  private final Semaphore looks = new Semaphore(2);

  private final LongSupplier nanoTime;
  private final Reads reads;
  private final Map<Name, Glue> glue = new ConcurrentHashMap<>();
  private final Map<Name, Integer> transfers = new ConcurrentHashMap<>();
  private final Map<Name, Long> brokenOffAt = new ConcurrentHashMap<>();
  private final Map<Name, Long> timesLoadedAnew = new ConcurrentHashMap<>();

  /**
   * Makes it.
   *
   * @param nanoTime like {@link System#nanoTime}
   */
  public References(LongSupplier nanoTime) {
    this.nanoTime = nanoTime;
    this.reads = new Reads(nanoTime);
  }

  /** Those that named will be through with by itself. */
  public Reads reads() {
    return reads;
  }

  /** The same way to named, for a query that may look into these zones. */
  Exchanger asking(Set<Name> zones, Exchanger named) {
    return (message, timeout) -> {
      try (var _ = reads.query(zones)) {
        try {
          byte[] answer = named.exchange(message, timeout);
          zones.forEach(zone -> answered(zone, answer));
          return answer;
        } catch (OutcomeUnknownException e) {
          zones.forEach(this::mayYetRefer); // before the read is over
          throw e;
        }
      }
    };
  }

  /** Whether named has a query or a transfer of that zone now. */
  public boolean isBeingRead(Name zone) {
    return transfers.containsKey(zone) || reads.areOf(zone);
  }

  /** named has given this answer from that zone. A truncated one may be empty, also over TCP. */
  public void answered(Name zone, byte[] answer) {
    if (Replies.isTruncated(answer)) {
      given(zone, all(), AliasedAnswer.ofReferral(answer), Duration.ZERO);
      return;
    }
    Set<Name> names = AliasedAnswer.ofReferral(answer);
    if (!names.isEmpty()) {
      BitSet bits = new BitSet();
      names.forEach(name -> bits.set(bitOf(name)));
      given(zone, bits, names, Duration.ZERO);
    }
  }

  /** An answer from that zone has not come in time: it may be made after the next changes. */
  public void mayYetRefer(Name zone) {
    given(zone, all(), Set.of(), LATE);
  }

  /** Whether named keeps the glue of many referrals of that zone, until it changes. */
  boolean hasMuchGlue(Name zone) {
    Glue known = glue.get(zone);
    return known != null && known.referrals.servers > MANY_SERVERS;
  }

  private static BitSet all() {
    BitSet all = new BitSet();
    all.set(0, BITS);
    return all;
  }

  private void given(Name zone, BitSet names, Set<Name> referral, Duration within) {
    glue.compute(
        zone,
        (_, before) -> {
          long at = nanoTime.getAsLong() + within.toNanos();
          if (before == null) {
            return new Glue(names, Referrals.NONE.and(referral), new Given(at));
          }
          names.or(before.names);
          boolean isLater = before.age instanceof Given(long other) && other - at > 0;
          return new Glue(
              names, before.referrals.and(referral), isLater ? before.age : new Given(at));
        });
  }

  private static int bitOf(Name name) {
    return Math.floorMod(new NameKey(name).hashCode(), BITS);
  }

  /** named has loaded that zone anew: transfers that have begun refer to the old copy. */
  public void isLoadedAnew(Name zone) {
    timesLoadedAnew.merge(zone, 1L, Long::sum);
  }

  /** Tells, whenever it is asked, whether that has come to pass since this call. */
  public BooleanSupplier isLoadedAnewFromNowOn(Name zone) {
    long before = timesLoadedAnew.getOrDefault(zone, 0L);
    return () -> timesLoadedAnew.getOrDefault(zone, 0L) != before;
  }

  void transferBegins(Name zone) {
    transfers.merge(zone, 1, Integer::sum);
  }

  /**
   * @param isComplete else named has yet to notice
   */
  void transferEnds(Name zone, boolean isComplete) {
    if (!isComplete) {
      brokenOffAt.values().removeIf(this::isLongAgo);
      brokenOffAt.put(zone, nanoTime.getAsLong());
    }
    transfers.computeIfPresent(zone, (_, open) -> open == 1 ? null : open - 1);
  }

  /**
   * Those names of a zone, and some more, apart from {@link Reads}; empty if there is none. It
   * takes three such questions to see that glue is gone.
   */
  public Optional<Predicate<Name>> names(Name zone, Serial serial)
      throws IOException, InterruptedException {
    if (transfers.containsKey(zone) || wasBrokenOffJustNow(zone)) {
      return Optional.of(_ -> true);
    }
    if (glue.containsKey(zone) && looks.tryAcquire()) {
      try {
        lookAtGlue(zone, serial);
      } finally {
        looks.release();
      }
    }
    return Optional.ofNullable(glue.get(zone)).map(its -> name -> its.names.get(bitOf(name)));
  }

  private boolean wasBrokenOffJustNow(Name zone) {
    Long at = brokenOffAt.get(zone);
    return at != null && !isLongAgo(at);
  }

  private void lookAtGlue(Name zone, Serial serial) throws IOException, InterruptedException {
    Glue known = glue.get(zone);
    if (known == null) {
      return;
    }
    Consumer<Age> becomes =
        age -> glue.replace(zone, known, new Glue(known.names, known.referrals, age));
    switch (known.age) {
      case Given(long at) -> {
        if (nanoTime.getAsLong() - at >= 0) {
          serial.read().map(OfSerial::new).ifPresent(becomes);
        }
      }
      case OfSerial(long then) -> {
        if (serial.read().filter(now -> now != then).isPresent()) {
          becomes.accept(new Outdated(nanoTime.getAsLong()));
        }
      }
      case Outdated(long at) -> {
        if (isLongAgo(at)) {
          glue.remove(zone, known);
        }
      }
    }
  }

  private boolean isLongAgo(long at) {
    return nanoTime.getAsLong() - at >= LINGERS.toNanos();
  }
}
