package dev.zonekeeper.agent.gateway;

import dev.zonekeeper.agent.gateway.GatewayCounters.Kind;
import dev.zonekeeper.agent.gateway.LeaderRoute.Origin;
import dev.zonekeeper.agent.log.FailureLog;
import dev.zonekeeper.cluster.catalog.ZoneSpec;
import dev.zonekeeper.dns.AddedRecords;
import dev.zonekeeper.dns.ExtendedError;
import dev.zonekeeper.dns.Lookups;
import dev.zonekeeper.dns.Peek;
import dev.zonekeeper.dns.PointerChains;
import dev.zonekeeper.dns.Replies;
import dev.zonekeeper.dns.Request;
import dev.zonekeeper.dns.SoaUpdate;
import dev.zonekeeper.dns.UpdatedNames;
import dev.zonekeeper.dns.net.DnsHeader;
import dev.zonekeeper.dns.net.DnsPool;
import dev.zonekeeper.dns.net.Exchange;
import dev.zonekeeper.dns.net.NotSentException;
import java.io.IOException;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.xbill.DNS.Name;
import org.xbill.DNS.Opcode;
import org.xbill.DNS.Rcode;
import org.xbill.DNS.Type;

/**
 * The only door to the named of a primary member. Every message of a client comes through here, at
 * whichever member: it is taken to the leader's named, its bytes untouched but perhaps for the ID,
 * and what named answers goes back untouched as soon as no failover can take it back.
 *
 * <ul>
 *   <li>UPDATE: {@link UpdatePath}; one that was answered is not applied again ({@link
 *       Retransmissions}); one for a static zone is REFUSED.
 *   <li>AXFR and IXFR: {@link TransferPath}. Other queries: {@link QueryPath}.
 *   <li>NOTIFY, and all that is signed with SIG(0): REFUSED. Other opcodes: NOTIMP. What is not a
 *       message: FORMERR. Answers, and what has not even a header: dropped.
 * </ul>
 *
 * <p>Where the gateway itself answers SERVFAIL, an Extended DNS Error (RFC 8914) says why, if the
 * client understands EDNS.
 */
public final class Gateway {

  private static final int MAX_REMEMBERED = 50_000;
  private static final long MAX_REMEMBERED_BYTES = 16L << 20;

  private static final long[] NONE = {};

  /** What is not fragmented on its way; named's max-udp-size has the same default. */
  private static final int MAX_UDP_ANSWER = 1232;

  /** named must not get it as it is, with the client's serial; and we cannot sign another. */
  private static final ExtendedError SOA_NEEDS_A_KEY =
      new ExtendedError(
          ExtendedError.PROHIBITED, "an update of the SOA record needs a key of the cluster");

  /**
   * Not left to named: that lets anybody delete what is not there, and then deletes what the leader
   * has written since it looked.
   */
  private static final String CATALOG_IS_OURS = "only the cluster changes its catalog";

  /**
   * named grants by name alone: who can add a KEY record under the name of a key would have its
   * rights. And only named can verify it, so no limit of a key would hold.
   */
  private static final String NO_SIG0 = "SIG(0) is not taken here: sign with a TSIG key";

  /** It cannot get another serial then. */
  private static final String SOA_UNREADABLE =
      "the message gives the zone an SOA record, and cannot be read, or not with another serial";

  /**
   * A client gets no answer then, and waits for that to its first. A member would keep its seat.
   */
  private static final Answer SURPLUS =
      Answer.unknown(ExtendedError.OTHER, "too many copies wait; the update may have been applied");

  private static final Logger LOG = LoggerFactory.getLogger(Gateway.class);

  private static final String NOT_TRANSFERABLE =
      "it has a record of more than %d octets, which other servers could not be sent"
          .formatted(AddedRecords.MOST_DATA);

  private static final String FULL =
      "the zone, or its owner, takes too much of the cluster's memory or disk: for now records can only be deleted";

  private final Leadership leadership;
  private final Commits commits;
  private final UpdatePath updates;
  private final QueryPath queries;
  private final TransferPath transfers;
  private final Retransmissions retransmissions;
  private final Replies replies;
  private final Predicate<Name> isFull;
  private final OldVersions oldVersions;
  private final GatewayCounters counters;
  private final LongSupplier nanoTime;
  private final FailureLog failures;
  private final WaitingRoom waitingRoom;
  private final ReadingBudgets budgets;

  /**
   * @param forUpdates the way through this member's named, on connections that no crowd of queries
   *     has
   * @param forQueries connections to the same named, for queries and transfers
   * @param references is told of the queries and transfers
   * @param zones the zones of the cluster, as they are when it is asked
   * @param isFull whether a zone may take no more records now
   * @param isMemoryTight whether named is near to having so much memory that zones are full
   * @param nanoTime a clock that never goes back, in nanoseconds, like {@link System#nanoTime}
   */
  public Gateway(
      Leadership leadership,
      Commits commits,
      Forwarding forwarding,
      Updates forUpdates,
      DnsPool forQueries,
      References references,
      Replies replies,
      Supplier<Set<Name>> zones,
      Predicate<Name> isFull,
      BooleanSupplier isMemoryTight,
      GatewaySettings settings,
      GatewayCounters counters,
      LongSupplier nanoTime) {
    var route = new LeaderRoute(leadership, forwarding, settings.writeHold(), counters, nanoTime);
    var toAsk =
        new LeaderRoute(leadership, forwarding::toAsk, settings.writeHold(), counters, nanoTime);
    this.leadership = leadership;
    this.commits = commits;
    var relay = new UpdateRelay(settings, counters);
    this.updates = new UpdatePath(route, relay, commits, forUpdates, settings, counters);
    this.queries =
        new QueryPath(
            toAsk,
            commits,
            new ServedZones(zones),
            forQueries,
            references,
            isMemoryTight,
            settings,
            counters,
            nanoTime);
    this.oldVersions =
        new OldVersions(isMemoryTight, commits::namesEmptied, counters.limits(), nanoTime);
    this.transfers =
        new TransferPath(
            toAsk,
            commits,
            new ServedZones(zones),
            forQueries,
            oldVersions,
            references,
            replies,
            settings,
            counters,
            nanoTime);
    this.retransmissions =
        new Retransmissions(settings.remember(), MAX_REMEMBERED, MAX_REMEMBERED_BYTES, nanoTime);
    this.replies = replies;
    this.isFull = isFull;
    this.counters = counters;
    this.waitingRoom = new WaitingRoom(counters.limits());
    this.budgets = new ReadingBudgets(replies, counters.limits(), nanoTime);
    this.nanoTime = nanoTime;
    this.failures = new FailureLog(LOG::info, nanoTime);
  }

  /** Handles a message of a client. Blocks until it is answered, or waits for its turn. */
  public void handle(byte[] message, Exchange exchange) throws IOException, InterruptedException {
    handle(message, exchange, Origin.CLIENT);
  }

  /**
   * Handles a message of a client that the gateway of another member forwarded. The same, except
   * that it is not forwarded again: if this member does not lead, or nothing has been done with the
   * message, the other gateway is told so in a way ({@link PeerSignal}) that lets it try again.
   */
  public void handleFromPeer(byte[] message, Exchange exchange)
      throws IOException, InterruptedException {
    handle(message, exchange, Origin.PEER);
  }

  /**
   * Handles a query for zone data of another member's named. As {@link #handleFromPeer}, but there
   * are places for these that clients cannot take.
   */
  public void handleFromNamed(byte[] query, Exchange exchange)
      throws IOException, InterruptedException {
    handle(query, exchange, Origin.MEMBER);
  }

  private void handle(byte[] message, Exchange exchange, Origin origin)
      throws IOException, InterruptedException {
    Request request = new Request(message);
    Optional<ReadingBudgets.Pass> pass = budgets.admit(request);
    if (pass.isEmpty()) {
      exchange.answer(DnsHeader.servfail(message));
      return;
    }
    try (var _ = pass.get()) {
      read(request, exchange, origin);
    }
  }

  private void read(Request request, Exchange exchange, Origin origin)
      throws IOException, InterruptedException {
    byte[] message = request.message();
    switch (Peek.of(message)) {
      case Peek.Unreadable() -> counters.message(Kind.UNREADABLE);
      case Peek.Malformed malformed when malformed.response() -> counters.message(Kind.RESPONSE);
      case Peek.Readable readable when readable.response() -> counters.message(Kind.RESPONSE);
      case Peek.Malformed malformed when !serves(malformed.opcode()) ->
          notImplemented(message, exchange);
      case Peek.Malformed _ ->
          malformed(message, exchange, "the message does not parse, or has a TTL above 2147483647");
      case Peek.Readable _ when PointerChains.areTooLong(message) ->
          malformed(message, exchange, "more than 127 compression pointers lead to each other");
      case Peek.Readable _ when request.hasSig0() -> {
        counters.message(Kind.OTHER);
        refuse(message, exchange, Rcode.REFUSED, ExtendedError.NOT_SUPPORTED, NO_SIG0);
      }
      case Peek.Readable readable -> handle(request, readable, exchange, origin);
    }
  }

  private void malformed(byte[] message, Exchange exchange, String why) throws IOException {
    counters.message(Kind.MALFORMED);
    refuse(message, exchange, Rcode.FORMERR, ExtendedError.OTHER, why);
  }

  private void handle(Request request, Peek.Readable readable, Exchange exchange, Origin origin)
      throws IOException, InterruptedException {
    byte[] message = request.message();
    if (!exchange.tcp() && replies.signerOf(request).isPresent()) {
      exchange.hasKey();
    }
    switch (readable.opcode()) {
      case Opcode.UPDATE -> {
        counters.message(Kind.UPDATE);
        update(request, readable, exchange, origin);
      }
      case Opcode.QUERY -> query(request, readable, exchange, origin);
      case Opcode.NOTIFY -> {
        counters.message(Kind.OTHER);
        refuse(
            message,
            exchange,
            Rcode.REFUSED,
            ExtendedError.PROHIBITED,
            "NOTIFY is not taken here: this is a primary server");
      }
      default -> notImplemented(message, exchange);
    }
  }

  private void update(Request request, Peek.Readable update, Exchange exchange, Origin origin)
      throws IOException, InterruptedException {
    byte[] message = request.message();
    if (update.name().equals(ZoneSpec.CATALOG)) {
      refuse(message, exchange, Rcode.REFUSED, ExtendedError.PROHIBITED, CATALOG_IS_OURS);
      return;
    }
    if (update.touchesSoa()) {
      Optional<byte[]> refusal = replies.toStranger(message, SOA_NEEDS_A_KEY);
      if (refusal.isPresent()) {
        exchange.answer(refusal.get());
        return;
      }
      if (!SoaUpdate.isPossible(message)) {
        refuse(message, exchange, Rcode.FORMERR, ExtendedError.OTHER, SOA_UNREADABLE);
        return;
      }
      Optional<String> objection = SoaUpdate.objection(message, update.name());
      if (objection.isPresent()) {
        refuse(message, exchange, Rcode.REFUSED, ExtendedError.PROHIBITED, objection.get());
        return;
      }
    }
    if (commits.isStatic(update.name())) {
      refuse(
          message,
          exchange,
          Rcode.REFUSED,
          ExtendedError.PROHIBITED,
          "zone %s is signed elsewhere; to change it, sign it again and use: zonekeeper zone replace"
              .formatted(update.name().toString(true)));
      return;
    }
    int largest = AddedRecords.largest(message);
    if (largest > AddedRecords.MOST_DATA) {
      refuse(message, exchange, Rcode.REFUSED, ExtendedError.PROHIBITED, NOT_TRANSFERABLE);
      return;
    }
    Optional<String> objection =
        AddedRecords.tooManyLabels(message)
            .or(() -> AddedRecords.tooLongAList(message))
            .or(() -> AddedRecords.obsolete(message))
            .or(() -> AddedRecords.notForEveryBind(message))
            .or(() -> Lookups.tooManyOfDeepNames(message));
    if (objection.isPresent()) {
      refuse(message, exchange, Rcode.REFUSED, ExtendedError.PROHIBITED, objection.get());
      return;
    }
    if (largest >= 0
        && leadership.now() instanceof Leadership.Here // others have disks of their own
        && isFull.test(update.name())) {
      counters.limits().reached(AtLimit.Limit.GROWTH, () -> "zone " + update.name());
      oldVersions.makeRoom();
      refuse(message, exchange, Rcode.REFUSED, ExtendedError.PROHIBITED, FULL);
      return;
    }
    long arrived = nanoTime.getAsLong();
    var seat = waitingRoom.seat(message, () -> replies.signerOf(request));
    Answer answer;
    try (var ending = new Ending(made -> took(made, arrived), seat::close)) {
      seat.takeForUpdate(exchange.client().address());
      var arrival = new UpdatePath.Arrival(request, update, seat, origin, exchange::mayBeOld);
      answer = ending.of(exchange.mayBeOld() ? UpdatePath.MAY_BE_OLD : onlyOnce(arrival));
    } catch (WaitingRoom.NoRoomException e) {
      answer = Answer.notTaken(e.getMessage());
      took(answer, arrived);
    }
    send(message, update, answer, exchange, origin);
  }

  private void took(Answer answer, long arrived) {
    if (!(answer instanceof Answer.Sent)) {
      counters.updateTook(nanoTime.getAsLong() - arrived);
    }
  }

  /** Who has signed with a key, if with any, in words. */
  static String nameOf(Optional<Name> key) {
    return key.map(name -> "key " + name).orElse("who has none of the keys");
  }

  /** If the first of several retransmissions is not answered, none of them is. */
  private Answer onlyOnce(UpdatePath.Arrival arrival)
      throws NotSentException, InterruptedException {
    Request request = arrival.request();
    Peek.Readable update = arrival.update();
    Origin origin = arrival.origin();
    byte[] message = request.message();
    if (update.tsigKey().isEmpty()) { // it changes nothing, and is judged anew each time
      return updates.take(arrival, _ -> true, () -> {});
    }
    var key = Retransmissions.Key.of(message);
    Leadership.View leader = leadership.now();
    long[] names = UpdatedNames.digests(message);
    String zone = zoneId(update, leader);
    return switch (retransmissions.arrived(
        key, zone, update.tsigKey().get(), names, leader, origin != Origin.CLIENT)) {
      case Retransmissions.First first -> {
        try (var ending =
            new Ending(answer -> remember(first, request, update, answer), first::abandon)) {
          Predicate<Leadership.View> asks = asked -> first.asks(asked, zoneId(update, asked));
          yield ending.of(updates.take(arrival, asks, first::judged));
        }
      }
      case Retransmissions.Again again -> {
        counters.retransmission();
        Answer surplus = origin == Origin.CLIENT ? new Answer.Sent() : SURPLUS;
        Answer answer = again.answer().orElse(surplus);
        if (!(answer instanceof Answer.Relayed made)) {
          yield answer;
        }
        yield again.isKept() && leader instanceof Leadership.Here here
            ? updates.repeat(made.to(message), update, here, surplus)
            : made.to(message);
      }
      case Retransmissions.Outdated() -> {
        counters.retransmission();
        yield UpdatePath.OUTDATED;
      }
    };
  }

  private void remember(
      Retransmissions.First first, Request request, Peek.Readable update, Answer answer) {
    if (mayHaveChanged(answer)) {
      first.answered(answer, UpdatedNames.digestsOfChanged(request.message()));
      oldVersions.changed(update.name(), request.message());
    } else if (replies.signerOf(request).isPresent()) {
      first.answered(answer, NONE);
      if (answer instanceof Answer.Relayed) {
        oldVersions.refused(update.name(), request.message());
      }
    } else {
      first.told(answer);
    }
  }

  /** Only the leader knows it. */
  private String zoneId(Peek.Readable update, Leadership.View leader) {
    return leader instanceof Leadership.Here ? commits.idOf(update.name()) : "";
  }

  private static boolean mayHaveChanged(Answer answer) {
    return switch (answer) {
      case Answer.Relayed relayed -> relayed.isNoError();
      case Answer.Failed failed -> failed.effect() == Answer.Effect.UNKNOWN;
      case Answer.Sent _, Answer.Later _ -> false;
    };
  }

  private void query(Request request, Peek.Readable query, Exchange exchange, Origin origin)
      throws IOException, InterruptedException {
    byte[] message = request.message();
    boolean transfer = query.type() == Type.AXFR || query.type() == Type.IXFR;
    counters.message(transfer ? Kind.TRANSFER : Kind.QUERY);
    if (query.type() == Type.AXFR && !exchange.tcp()) {
      refuse(
          message, exchange, Rcode.FORMERR, ExtendedError.OTHER, "AXFR needs TCP (RFC 5936 4.2)");
      return;
    }
    Answer answer;
    try (var seat = waitingRoom.seat(message, () -> replies.signerOf(request))) {
      if (origin == Origin.MEMBER) {
        seat.takeOctets();
      } else {
        seat.takeForQuery(exchange.client().address());
      }
      Optional<Name> key = replies.signerOf(request);
      answer =
          transfer
              ? transfers.take(message, query, key, exchange, origin)
              : queries.take(message, query, QueryPath.Asker.of(key, exchange), origin);
    } catch (WaitingRoom.NoRoomException e) {
      answer = Answer.notTaken(e.getMessage());
    }
    send(message, query, answer, exchange, origin);
  }

  private void send(
      byte[] message, Peek.Readable request, Answer answer, Exchange exchange, Origin origin)
      throws IOException {
    switch (answer) {
      case Answer.Sent() -> {}
      case Answer.Later later ->
          exchange.goOnAfter(
              later.event(), () -> send(message, request, later.next().take(), exchange, origin));
      case Answer.Relayed relayed -> {
        boolean fits =
            exchange.tcp()
                || relayed.bytes().length <= Math.min(request.udpLimit(), MAX_UDP_ANSWER);
        if (!fits) {
          counters.truncated();
        }
        exchange.answer(fits ? relayed.bytes() : replies.truncated(message, relayed.bytes()));
      }
      case Answer.Failed failed -> {
        counters.failure(failed.effect());
        if (origin == Origin.CLIENT) {
          failures.failed(failed.why().text());
        }
        Optional<PeerSignal> signal =
            origin == Origin.CLIENT ? Optional.empty() : PeerSignal.of(failed);
        exchange.answer(
            signal.isPresent()
                ? signal.get().answerTo(message)
                : replies.error(message, Rcode.SERVFAIL, failed.why()));
      }
    }
  }

  private static boolean serves(int opcode) {
    return opcode == Opcode.QUERY || opcode == Opcode.UPDATE || opcode == Opcode.NOTIFY;
  }

  private void notImplemented(byte[] message, Exchange exchange) throws IOException {
    counters.message(Kind.OTHER);
    refuse(
        message, exchange, Rcode.NOTIMP, ExtendedError.NOT_SUPPORTED, "this opcode is not served");
  }

  private void refuse(byte[] message, Exchange exchange, int rcode, int infoCode, String why)
      throws IOException {
    exchange.answer(replies.error(message, rcode, new ExtendedError(infoCode, why)));
  }
}
