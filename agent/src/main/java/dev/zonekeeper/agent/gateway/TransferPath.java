package dev.zonekeeper.agent.gateway;

import dev.zonekeeper.agent.gateway.LeaderRoute.Origin;
import dev.zonekeeper.dns.Peek;
import dev.zonekeeper.dns.Replies;
import dev.zonekeeper.dns.TransferProgress;
import dev.zonekeeper.dns.net.DnsPool;
import dev.zonekeeper.dns.net.Exchange;
import dev.zonekeeper.dns.net.NotSentException;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import org.xbill.DNS.Name;

/**
 * The way of an AXFR or IXFR query: its answer passes message by message, untouched, and its first
 * byte goes out when the serial it leads to is committed.
 */
final class TransferPath {

  /** Slow clients may keep these waiting for long, and each takes the place of a message. */
  private static final int MOST_WAITING = 1_000;

  /** The part of them that may be of one key. */
  private static final int PART_OF_ONE = 10;

  /** A key has a place of its own for each so many that it may take of those that all share. */
  private static final int SHARED_FOR_AN_OWN = 25;

  /** For so long a client may have others wait for its place while it does not read. */
  static final Duration PATIENCE = Duration.ofSeconds(1);

  private final LeaderRoute route;
  private final Commits commits;
  private final ServedZones zones;
  private final DnsPool named;
  private final OldVersions oldVersions;
  private final References references;
  private final Replies replies;
  private final GatewaySettings settings;
  private final GatewayCounters counters;
  private final LongSupplier nanoTime;
  private final TransferTurns turns;

  /** By the key that signs the query: who reads slowly, or not at all, is in nobody else's way. */
  private final Shares<Optional<Name>> places;

  /** Several keys together can take all of those, and all room to wait for them. */
  private final Allowances<Optional<Name>> inAnyCase;

  /** Metrics do not keep alive what they watch. */
  private final Crowd crowd;

  /** For the other members' named: secondaries must get their zones whatever clients do. */
  private final Shares<Optional<Name>> placesOfMembers;

  TransferPath(
      LeaderRoute route,
      Commits commits,
      ServedZones zones,
      DnsPool named,
      OldVersions oldVersions,
      References references,
      Replies replies,
      GatewaySettings settings,
      GatewayCounters counters,
      LongSupplier nanoTime) {
    this.route = route;
    this.commits = commits;
    this.zones = zones;
    this.named = named;
    this.oldVersions = oldVersions;
    this.references = references;
    this.replies = replies;
    this.settings = settings;
    this.counters = counters;
    this.nanoTime = nanoTime;
    this.turns = new TransferTurns(nanoTime);
    int waiting = Math.min(settings.queue(), MOST_WAITING);
    this.places =
        new Shares<>(
            settings.transfersInFlight(),
            Math.ceilDiv(waiting, PART_OF_ONE),
            waiting,
            settings.queueBytes());
    this.placesOfMembers =
        new Shares<>(settings.transfersInFlight(), waiting, waiting, settings.queueBytes());
    this.inAnyCase =
        new Allowances<>(
            settings.transfersInFlight() / SHARED_FOR_AN_OWN, settings.transfersInFlight());
    this.crowd = inAnyCase.beside(places);
    counters.watch(crowd, GatewayCounters.Kind.TRANSFER);
  }

  /**
   * Takes a transfer query to the leader and sends the client the answer.
   *
   * @param key the client's, if it has signed with one of ours
   */
  Answer take(
      byte[] message, Peek.Readable query, Optional<Name> key, Exchange exchange, Origin origin)
      throws InterruptedException {
    Shares<Optional<Name>> room = origin == Origin.MEMBER ? placesOfMembers : places;
    return route.take(
        origin,
        new LeaderRoute.Attempt() {
          @Override
          public Answer here(Leadership.Here view) throws NotSentException, InterruptedException {
            try (var place = enter(room, key, message.length)) {
              Relay relay =
                  new Relay(
                      message,
                      exchange,
                      serial -> commits.awaitCommitted(query.name(), serial),
                      place.mustEnd());
              if (origin == Origin.MEMBER) {
                try (var _ = references.reads().transfer(query.name())) {
                  return relay(named, relay);
                }
              }
              BooleanSupplier isLoadedAnew = references.isLoadedAnewFromNowOn(query.name());
              relay.isOfAnOldCopy = () -> isLoadedAnew.getAsBoolean() || route.changedSince(view);
              try (var turn = turns.take(key);
                  var _ = oldVersions.hold(query.name(), key, relay)) {
                relay.turn = Optional.of(turn);
                return relayToClient(query, relay);
              }
            } catch (Admission.QueueFullException e) {
              return turnedAway(e);
            } catch (NotCommittedException e) {
              if (route.changedSince(view)) {
                throw new NotSentException(e.getMessage(), e);
              }
              return Answer.notTaken(e.getMessage());
            }
          }

          @Override
          public Answer there(Leadership.There view, DnsPool leader)
              throws NotSentException, InterruptedException {
            counters.forwarded();
            // Each takes a connection at the leader's peer port, which heartbeats need, too.
            try (var place = enter(room, key, message.length)) {
              return relay(leader, new Relay(message, exchange, serial -> {}, place.mustEnd()));
            } catch (Admission.QueueFullException e) {
              return turnedAway(e);
            } catch (NotCommittedException e) {
              throw new IllegalStateException("the leader's gateway waits for commits", e);
            }
          }

          private Answer turnedAway(Admission.QueueFullException why) {
            counters
                .limits()
                .reached(AtLimit.Limit.TRANSFERS, () -> Gateway.nameOf(room.greediest(key)));
            return Answer.notTaken(why.getMessage());
          }
        });
  }

  private record Place(BooleanSupplier mustEnd, Runnable leave) implements AutoCloseable {
    @Override
    public void close() {
      leave.run();
    }
  }

  /** Takes one of the key's own places, or waits for one of the room's. */
  private Place enter(Shares<Optional<Name>> room, Optional<Name> key, int octets)
      throws Admission.QueueFullException, InterruptedException {
    var own = inAnyCase.take(key);
    if (own.isHeld()) {
      return new Place(() -> false, own::close);
    }
    var shared = room.enter(key, octets);
    return new Place(() -> mustEnd(shared, key), shared::close);
  }

  /** Whether a transfer whose client reads slowly has to make room for others. */
  private boolean mustEnd(Shares<Optional<Name>>.Place place, Optional<Name> key) {
    boolean must = place.isInTheWay();
    if (must) {
      counters.limits().reached(AtLimit.Limit.SLOW_TRANSFERS, () -> Gateway.nameOf(key));
    }
    return must;
  }

  /**
   * It begins and ends as a query does. In between nobody can wait for it: its client may be slow.
   */
  private Answer relayToClient(Peek.Readable query, Relay relay)
      throws NotSentException, NotCommittedException, InterruptedException {
    Reads.Request asQuery = references.reads().query(zones.askedBy(query));
    relay.onLong =
        () -> {
          references.transferBegins(query.name());
          asQuery.close();
        };
    try {
      return relay(named, relay);
    } finally {
      asQuery.close();
      if (relay.isLong) {
        references.transferEnds(query.name(), relay.progress.complete());
      }
    }
  }

  private Answer relay(DnsPool from, Relay relay)
      throws NotSentException, NotCommittedException, InterruptedException {
    IOException lost = null;
    try {
      from.stream(relay.message, settings.transferIdle(), relay);
    } catch (IOException e) {
      lost = e;
    }
    switch (relay.stopped) {
      case null -> {}
      case NotCommittedException e -> throw e;
      case InterruptedException e -> throw e;
      case IOException e -> lost = e;
      default -> throw new IllegalStateException(relay.stopped);
    }
    if (lost == null) {
      return relay.answer;
    }
    if (relay.begun) {
      // The client cannot be told that the rest is missing, except so.
      relay.exchange.abort();
      return new Answer.Sent();
    }
    throw new NotSentException(lost.getMessage(), lost);
  }

  /** Waits until a serial may be seen. */
  private interface Gate {
    void await(long serial) throws NotCommittedException, InterruptedException;
  }

  /** What passes the messages of one transfer on. */
  private final class Relay implements Predicate<byte[]>, OldVersions.Transfer {
    private final byte[] message;
    private final Exchange exchange;
    private final Gate gate;
    private final BooleanSupplier mustEnd;
    private final TransferProgress progress;

    /** Of a client's transfer from this member's named. */
    private Optional<TransferTurns.Turn> turn = Optional.empty();

    /** Run when named has granted it, and has more to send than the first message. */
    private Runnable onLong = () -> {};

    private BooleanSupplier isOfAnOldCopy = () -> false;
    private boolean isLong;
    private boolean begun;
    private long waited;
    private OptionalLong waitsSince = OptionalLong.empty();
    private Answer answer = new Answer.Sent();
    private Exception stopped;

    /**
     * @param mustEnd asked when its client has been slow
     */
    Relay(byte[] message, Exchange exchange, Gate gate, BooleanSupplier mustEnd) {
      this.message = message;
      this.exchange = exchange;
      this.gate = gate;
      this.mustEnd = mustEnd;
      this.progress = new TransferProgress(message);
    }

    @Override
    public boolean test(byte[] part) {
      try {
        turn.ifPresent(TransferTurns.Turn::waits);
        boolean more = begun ? pass(part) : begin(part);
        if (more && turn.isPresent()) {
          awaitTurn(turn.get());
        }
        return more;
      } catch (IOException | NotCommittedException | InterruptedException e) {
        turn.ifPresent(TransferTurns.Turn::cutOff);
        stopped = e;
        return false;
      }
    }

    /** named keeps its version of the zone meanwhile, as when the client is slow. */
    private void awaitTurn(TransferTurns.Turn its) throws InterruptedException {
      waits(true);
      its.goesOn();
      waits(false);
    }

    private boolean begin(byte[] part)
        throws IOException, NotCommittedException, InterruptedException {
      Optional<PeerSignal> signal = PeerSignal.of(part);
      if (signal.isPresent()) {
        answer = signal.get().orRetry();
        return false;
      }
      boolean more = progress.take(part);
      if (more) {
        isLong = true;
        onLong.run();
      }
      if (progress.serial().isPresent()) {
        gate.await(progress.serial().getAsLong());
      }
      if (!more || !exchange.tcp()) {
        answer = new Answer.Relayed(more ? replies.truncated(message, part) : part);
        return false; // its place is free before the client has read that
      }
      begun = true;
      exchange.part(part);
      return true;
    }

    private boolean pass(byte[] part) throws IOException {
      boolean more = progress.take(part);
      waits(true);
      exchange.part(part);
      waits(false);
      if (more && waited().compareTo(PATIENCE) >= 0 && mustEnd.getAsBoolean()) {
        throw new IOException("its client reads slowly, and others wait");
      }
      return more;
    }

    private synchronized void waits(boolean does) {
      waited = waited().toNanos();
      waitsSince = does ? OptionalLong.of(nanoTime.getAsLong()) : OptionalLong.empty();
    }

    @Override
    public synchronized Duration waited() {
      long now = waitsSince.isPresent() ? nanoTime.getAsLong() - waitsSince.getAsLong() : 0;
      return Duration.ofNanos(waited + now);
    }

    @Override
    public boolean isOfAnOldCopy() {
      return isOfAnOldCopy.getAsBoolean();
    }

    @Override
    public void end() {
      exchange.abort();
    }
  }
}
