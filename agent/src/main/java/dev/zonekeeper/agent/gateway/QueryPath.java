package dev.zonekeeper.agent.gateway;

import dev.zonekeeper.agent.gateway.LeaderRoute.Origin;
import dev.zonekeeper.dns.AliasedAnswer;
import dev.zonekeeper.dns.ExtendedError;
import dev.zonekeeper.dns.Peek;
import dev.zonekeeper.dns.TransferProgress;
import dev.zonekeeper.dns.net.DnsPool;
import dev.zonekeeper.dns.net.Exchange;
import dev.zonekeeper.dns.net.NotSentException;
import dev.zonekeeper.dns.net.OutcomeUnknownException;
import dev.zonekeeper.dns.net.ServerLimits;
import java.net.InetAddress;
import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.Semaphore;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import org.xbill.DNS.Name;
import org.xbill.DNS.Type;

/**
 * The way of a query with one message for an answer: to the leader's named, and back once nothing
 * in the answer can be taken back by a failover.
 */
final class QueryPath {

  private static final int MOST_UNANSWERED = 2;

  private static final int MOST_OWNERS = 100;

  /** An answer with no more is not long: their number bounds what those take. */
  private static final int FEW_OCTETS = 512;

  /** It was sent, and nobody has answered: it may be sent again. */
  private static final class UnansweredException extends NotSentException {
    private static final long serialVersionUID = 1;

    UnansweredException(OutcomeUnknownException cause) {
      super(cause.getMessage(), cause);
    }
  }

  /** A key of ours, or else an address. */
  record Asker(Optional<Name> key, Optional<InetAddress> address) {
    static Asker of(Optional<Name> key, Exchange exchange) {
      return new Asker(key, Optional.of(exchange.client().address()).filter(_ -> key.isEmpty()));
    }
  }

  record AskerOfZone(Asker asker, Optional<Name> zone) {}

  /** A key of ours, or else a zone: addresses are to be had without end. */
  private record Owner(Optional<Name> key, Optional<Name> zone) {
    static Owner of(Asker asker, Optional<Name> zone) {
      return new Owner(asker.key(), zone.filter(_ -> asker.key().isEmpty()));
    }
  }

  private interface Try {
    Answer run() throws NotSentException, InterruptedException;
  }

  private final LeaderRoute route;
  private final Commits commits;
  private final ServedZones zones;
  private final GatewaySettings settings;
  private final GatewayCounters counters;
  private final QueryLanes lanes;

  /** Metrics do not keep alive what they watch. */
  private final Crowd crowd;

  /**
   * Before {@link #forwarded}: one's queries wait among themselves, whatever zones they are about.
   */
  private final Shares<AskerOfZone> ofAskersOfZones;

  private final Shares<Asker> ofAskers;

  /**
   * By zone. Each may get 64 KiB, and the leader closes a connection on which too much is unread,
   * with the queries of everybody else.
   */
  private final Shares<Optional<Name>> forwarded;

  /** Queries about a few costly zones wait at the leader, and fill {@link #forwarded}. */
  private final Allowances<Owner> inAnyCase = new Allowances<>(1, MOST_OWNERS);

  /** For long answers that wait for a commit; a short question may have one of 64 KiB. */
  private final Semaphore octets = new Semaphore(ServerLimits.DEFAULT.inFlightBytes() / 4);

  QueryPath(
      LeaderRoute route,
      Commits commits,
      ServedZones zones,
      DnsPool named,
      References references,
      BooleanSupplier isMemoryTight,
      GatewaySettings settings,
      GatewayCounters counters,
      LongSupplier nanoTime) {
    this.route = route;
    this.commits = commits;
    this.zones = zones;
    this.settings = settings;
    this.counters = counters;
    int most = settings.queriesInFlight();
    int waiting = settings.queue();
    long bytes = settings.queueBytes();
    int any = Integer.MAX_VALUE; // only the last step has a line that all stand in
    this.lanes =
        new QueryLanes(named, references, isMemoryTight, zones, commits, settings, nanoTime);
    this.ofAskersOfZones = new Shares<>(most, any, waiting, waiting, bytes);
    this.ofAskers = new Shares<>(most * 7 / 6, any, waiting, waiting, bytes);
    this.forwarded = new Shares<>(most, waiting, waiting, bytes);
    this.crowd = lanes.crowd();
    counters.watch(crowd, GatewayCounters.Kind.QUERY);
  }

  /** Takes a query to the leader and returns what its client is to be told. */
  Answer take(byte[] message, Peek.Readable query, Asker asker, Origin origin)
      throws InterruptedException {
    return route.take(
        origin,
        new LeaderRoute.Attempt() {
          private int unanswered;

          @Override
          public Answer here(Leadership.Here view) throws NotSentException, InterruptedException {
            return again(() -> ask(message, query, asker, view));
          }

          @Override
          public Answer there(Leadership.There view, DnsPool leader)
              throws NotSentException, InterruptedException {
            return again(() -> forward(message, query, asker, leader));
          }

          // A query that ends each named that gets it must not be taken from one to the next.
          private Answer again(Try one) throws NotSentException, InterruptedException {
            try {
              return one.run();
            } catch (UnansweredException e) {
              unanswered++;
              if (unanswered >= MOST_UNANSWERED) {
                return Answer.unknown(ExtendedError.NETWORK_ERROR, e.getMessage());
              }
              throw e;
            }
          }
        });
  }

  private Answer ask(byte[] message, Peek.Readable query, Asker asker, Leadership.Here view)
      throws NotSentException, InterruptedException {
    byte[] answer;
    try {
      answer = lanes.ask(message, query, asker);
    } catch (NotCommittedException e) {
      return notShown(e, view);
    } catch (Admission.QueueFullException e) {
      return Answer.notTaken(e.getMessage());
    } catch (OutcomeUnknownException e) {
      return unanswered(query, e);
    }
    int taken = answer.length > FEW_OCTETS ? answer.length : 0;
    if (!octets.tryAcquire(taken)) {
      return Answer.notTaken("too many long answers wait for a commit");
    }
    try {
      awaitCommitted(query, answer);
    } catch (NotCommittedException e) {
      return notShown(e, view);
    } finally {
      octets.release(taken);
    }
    return new Answer.Relayed(answer);
  }

  private Answer notShown(NotCommittedException why, Leadership.Here view) throws NotSentException {
    if (route.changedSince(view)) {
      throw new NotSentException(why.getMessage(), why);
    }
    return Answer.notTaken(why.getMessage());
  }

  /** An alias may lead into another zone of ours, or to the SOA record of its own. */
  private void awaitCommitted(Peek.Readable query, byte[] answer)
      throws NotCommittedException, InterruptedException {
    Set<Name> owners = AliasedAnswer.owners(answer);
    OptionalLong serial =
        query.type() == Type.SOA && owners.isEmpty()
            ? TransferProgress.soaSerial(answer)
            : OptionalLong.empty();
    if (serial.isPresent()) {
      commits.awaitCommitted(query.name(), serial.getAsLong());
      return;
    }
    Set<Name> asked = new LinkedHashSet<>(owners);
    asked.add(query.name());
    asked.addAll(AliasedAnswer.servers(answer));
    Set<Name> shown = new LinkedHashSet<>(zones.askedBy(query));
    owners.forEach(owner -> zones.of(owner).ifPresent(shown::add));
    Set<Name> about = AliasedAnswer.hasSerial(answer) ? Set.of() : asked;
    for (Name zone : shown) {
      commits.settleForRead(zone, about);
    }
  }

  private Answer forward(byte[] message, Peek.Readable query, Asker asker, DnsPool leader)
      throws NotSentException, InterruptedException {
    counters.forwarded();
    byte[] answer;
    Optional<Name> zone = zones.of(query.name());
    Duration atMost = settings.namedTimeout();
    try (var _ = ofAskersOfZones.enter(new AskerOfZone(asker, zone), 1, message.length, atMost);
        var _ = ofAskers.enter(asker, 1, message.length, atMost);
        var own = inAnyCase.take(Owner.of(asker, zone));
        var _ = own.isHeld() ? null : forwarded.enter(zone, 1, message.length, atMost)) {
      answer = leader.relay(message, settings.forwardTimeout());
    } catch (Admission.QueueFullException e) {
      return Answer.notTaken(e.getMessage());
    } catch (OutcomeUnknownException e) {
      return unanswered(query, e);
    }
    Optional<PeerSignal> signal = PeerSignal.of(answer);
    return signal.isPresent() ? signal.get().orRetry() : new Answer.Relayed(answer);
  }

  /** A query changes nothing and may be sent again, unless it is a step of a key negotiation. */
  private static Answer unanswered(Peek.Readable query, OutcomeUnknownException e)
      throws NotSentException {
    if (query.type() == Type.TKEY) {
      return Answer.unknown(ExtendedError.NETWORK_ERROR, "no answer to the TKEY query");
    }
    throw new UnansweredException(e);
  }
}
