package dev.zonekeeper.agent.gateway;

import dev.zonekeeper.agent.gateway.Admission.QueueFullException;
import dev.zonekeeper.agent.gateway.QueryPath.Asker;
import dev.zonekeeper.agent.gateway.QueryPath.AskerOfZone;
import dev.zonekeeper.dns.Peek;
import dev.zonekeeper.dns.Replies;
import dev.zonekeeper.dns.net.Exchanger;
import dev.zonekeeper.dns.net.NotSentException;
import dev.zonekeeper.dns.net.OutcomeUnknownException;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import org.xbill.DNS.Name;
import org.xbill.DNS.Section;
import org.xbill.DNS.Type;

/**
 * Takes queries to {@code named}, few at a time. Zones whose answers have lately been long or
 * {@linkplain SlowAnswers slow} have a lane of their own. Thread-safe.
 */
final class QueryLanes {
  /** Of one asker at a time; a third more of all. */
  static final int FEW = 3;

  /** Octets. An answer of that length takes some milliseconds at worst to compress. */
  static final int LONG = 2_048;

  /**
   * {@code nsupdate} asks for SOA to find its zone: no long answer to others is to hold that up.
   */
  private record Kind(Name zone, boolean isForSoa) {}

  private final Exchanger named;
  private final References references;
  private final BooleanSupplier isMemoryTight;
  private final ServedZones zones;
  private final Commits commits;
  private final Duration timeout;
  private final LongSupplier nanoTime;
  private final SlowAnswers<Optional<Kind>> slow;

  /** For the SOA record of a zone, which secondaries ask for and which is never costly. */
  private final Shares<Asker> wide;

  private final Shares<Asker> usual;

  /** Before {@link #costly}: one's queries about a zone wait among themselves. */
  private final Shares<AskerOfZone> costlyOfAskers;

  private final Shares<Name> costly;

  QueryLanes(
      Exchanger named,
      References references,
      BooleanSupplier isMemoryTight,
      ServedZones zones,
      Commits commits,
      GatewaySettings settings,
      LongSupplier nanoTime) {
    this.named = named;
    this.references = references;
    this.isMemoryTight = isMemoryTight;
    this.zones = zones;
    this.commits = commits;
    this.timeout = settings.namedTimeout();
    this.nanoTime = nanoTime;
    this.slow = new SlowAnswers<>(QueryLanes::isPlain, nanoTime);
    int waiting = settings.queue();
    long bytes = settings.queueBytes();
    this.wide = new Shares<>(settings.queriesInFlight(), waiting, waiting, bytes);
    this.usual = new Shares<>(FEW, waiting, waiting, bytes);
    this.costlyOfAskers = new Shares<>(1, Integer.MAX_VALUE, waiting, waiting, bytes);
    this.costly = new Shares<>(2, 2, waiting, waiting, bytes);
  }

  Crowd crowd() {
    return wide.and(usual).and(Crowd.inTwoSteps(costlyOfAskers, costly));
  }

  /**
   * Waits for a place, and returns named's answer.
   *
   * @throws NotCommittedException clients do not see the zone
   */
  byte[] ask(byte[] message, Peek.Readable query, Asker asker)
      throws QueueFullException,
          NotCommittedException,
          NotSentException,
          OutcomeUnknownException,
          InterruptedException {
    Optional<Name> zone = zones.of(query.name());
    if (query.type() == Type.SOA && zone.filter(query.name()::equals).isPresent()) {
      try (var _ = wide.enter(asker, message.length)) {
        // While named does not have it, the name is one of the zone above, and may cost anything.
        commits.failUnlessServed(query.name());
        return references.asking(Set.of(query.name()), named).exchange(message, timeout);
      }
    }
    Optional<Kind> kind = zone.map(it -> new Kind(it, query.type() == Type.SOA));
    Runnable leave = enter(kind, asker, message.length);
    long sentAt = nanoTime.getAsLong();
    Optional<byte[]> answer = Optional.empty();
    try {
      // named has a zone before it is judged, and for a moment after it is refused for its costs.
      Set<Name> asked = zones.askedBy(query);
      for (Name one : asked) {
        commits.failUnlessServed(one);
      }
      if (asked.stream().anyMatch(references::hasMuchGlue) && isMemoryTight.getAsBoolean()) {
        throw new QueueFullException("the zone's referrals take too much memory; ask a secondary");
      }
      answer = Optional.of(references.asking(asked, named).exchange(message, timeout));
      // One that is truncated may be empty, after all the work.
      if (answer.get().length > LONG || Replies.isTruncated(answer.get())) {
        slow.remember(kind, SlowAnswers.LATELY);
      }
      return answer.get();
    } finally {
      slow.done(kind, sentAt, answer, leave);
    }
  }

  /** Returns what gives the place back. */
  private Runnable enter(Optional<Kind> kind, Asker asker, int octets)
      throws QueueFullException, InterruptedException {
    if (!isCostly(kind)) {
      Shares<Asker>.Place place = usual.enter(asker, octets);
      if (!isCostly(kind)) {
        return place::close;
      }
      place.close(); // it may have waited behind the first of them, and thousands with it
    }
    Name zone = kind.orElseThrow().zone();
    var its = costlyOfAskers.enter(new AskerOfZone(asker, Optional.of(zone)), 1, octets, timeout);
    try {
      Shares<Name>.Place place = costly.enter(zone, 1, octets, timeout);
      return () -> {
        place.close();
        its.close();
      };
    } catch (QueueFullException | InterruptedException e) {
      its.close();
      throw e;
    }
  }

  private static boolean isPlain(byte[] answer) {
    int records = Replies.records(answer, Section.ANSWER, Section.AUTHORITY, Section.ADDITIONAL);
    return records <= SlowAnswers.PLAIN && !Replies.isTruncated(answer);
  }

  private boolean isCostly(Optional<Kind> kind) {
    return kind.isPresent() && slow.isCostly(kind);
  }
}
