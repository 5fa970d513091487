package dev.zonekeeper.agent.follow;

import dev.zonekeeper.agent.named.Standstills;
import dev.zonekeeper.core.ZoneSerial;
import dev.zonekeeper.dns.ClusterKeys;
import dev.zonekeeper.dns.Delta;
import dev.zonekeeper.dns.TransferAnswer;
import dev.zonekeeper.dns.TransferProgress;
import dev.zonekeeper.dns.TransferReader;
import dev.zonekeeper.dns.TsigKey;
import dev.zonekeeper.dns.net.DnsPool;
import dev.zonekeeper.dns.net.Exchange;
import dev.zonekeeper.dns.net.Handler;
import dev.zonekeeper.dns.net.NotSentException;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.xbill.DNS.Flags;
import org.xbill.DNS.Message;
import org.xbill.DNS.Name;
import org.xbill.DNS.Opcode;
import org.xbill.DNS.Rcode;
import org.xbill.DNS.Record;
import org.xbill.DNS.SOARecord;
import org.xbill.DNS.Section;
import org.xbill.DNS.Type;

/**
 * What the local named takes for its primary. What the last commit request brought is answered from
 * here; all else is relayed, bytes untouched, to whoever leads. A full transfer goes through under
 * a resync mark.
 */
public final class Upstream implements Handler {
  private static final Logger LOG = LoggerFactory.getLogger(Upstream.class);
  private static final Duration ANSWER_LIMIT = Duration.ofSeconds(1);
  private static final Duration TRANSFER_LIMIT = Duration.ofSeconds(30);

  /** For so long a named that has got changes counts as at work on them, also for {@link Heed}. */
  private static final Duration APPLY_LIMIT = Duration.ofMinutes(2);

  private static final Duration FIRST_LOOK = Duration.ofMillis(5);
  private static final Duration LONGEST_LOOK = Duration.ofMillis(250);

  /** Bytes of a transfer that named is done with in no time: some hundred changes. */
  private static final int SHORT = 64 * 1024;

  private static final Duration PATIENCE_IN_SYNC = Duration.ofSeconds(2);

  /** named takes so many changes, one by one, within a second. */
  private static final int FEW_CHANGES = 1_000;

  /** For so many octets of records named needs as long as for one more change. */
  private static final int OCTETS_OF_A_CHANGE = 1_024;

  /** The way to the leader's zones. */
  @FunctionalInterface
  public interface ToLeader {
    /**
     * Connections to the leader's peer port on which transfers may be asked for.
     *
     * @throws IOException nobody leads, or it is this member, or it is not known
     */
    DnsPool pool() throws IOException;
  }

  /**
   * What named asks.
   *
   * @param key that it is signed with, and its answer
   */
  @SuppressWarnings("ArrayRecordComponent") // never compared
  private record Query(Message message, byte[] bytes, TsigKey key) {
    Name zone() {
      return message.getQuestion().getName();
    }
  }

  private final Follower follower;
  private final LocalZones named;
  private final Resync resync;
  private final Standstills standstills;
  private final ToLeader leader;
  private final Supplier<ClusterKeys> keys;

  /**
   * One at a time asks for a zone that no commit request has named yet. When named starts it asks
   * for all its zones at once; the leader will tell of each when its turn comes.
   */
  private final Semaphore untold = new Semaphore(1);

  /** Transfers of more than {@link #SHORT} that named has not applied yet. */
  private final Set<Relay> longTransfers = ConcurrentHashMap.newKeySet();

  /**
   * Makes the handler for the upstream port.
   *
   * @param keys those of the cluster; named signs its queries with one of them, and gets answers
   *     that are signed with the same
   */
  public Upstream(
      Follower follower,
      LocalZones named,
      Resync resync,
      Standstills standstills,
      ToLeader leader,
      Supplier<ClusterKeys> keys) {
    this.follower = follower;
    this.named = named;
    this.resync = resync;
    this.standstills = standstills;
    this.leader = leader;
    this.keys = keys;
  }

  /**
   * Whether the writing of a zone's file, due for so long, has to wait: named is given a long
   * transfer, or still applies it. A standby in sync would have to replay what is not written, and
   * clients can keep it busy with large changes for good; so for those it waits a moment only.
   */
  public boolean holdsUpWriting(Duration due) {
    boolean isOverdue = due.compareTo(PATIENCE_IN_SYNC) >= 0 && follower.mayTakeOver();
    return longTransfers.stream().anyMatch(relay -> !isOverdue || relay.full.isPresent());
  }

  @Override
  public void handle(byte[] bytes, Exchange exchange) throws Exception {
    Message message = new Message(bytes);
    Record question = message.getQuestion();
    Optional<TsigKey> key =
        Optional.ofNullable(message.getTSIG()).flatMap(tsig -> keys.get().find(tsig.getName()));
    if (question == null
        || message.getHeader().getOpcode() != Opcode.QUERY
        || key.isEmpty()
        || key.get().tsig().verify(message, bytes, null) != Rcode.NOERROR) {
      LOG.debug("not from this member's named: {}", exchange.client());
      // Or its key has just gone: it would wait for 30 s, and begin no other transfer of the zone.
      exchange.abort();
      return;
    }
    // It makes a connection for each transfer. Thousands of ports that are taken for a minute each
    // cost the system more than all else here, and there are not that many more.
    exchange.leavesNothing();
    Query query = new Query(message, bytes, key.get());
    switch (question.getType()) {
      case Type.SOA -> soa(query, exchange);
      case Type.IXFR -> ixfrInTurn(query, exchange);
      case Type.AXFR -> relayTransfer(query, exchange, follower.relayBegins(query.zone()));
      default -> LOG.debug("named asks its primary for {}", question);
    }
  }

  private void soa(Query query, Exchange exchange) throws IOException, InterruptedException {
    Name zone = query.zone();
    Optional<SOARecord> known = follower.goalSoa(zone);
    if (follower.hasAskedLeader(zone)) {
      exchange.answer(failure(query));
    } else if (known.isPresent()) {
      answer(query, List.of(known.get()), exchange);
    } else if (follower.hasGoal(zone)) {
      relaySoa(query, exchange);
    } else if (!follower.waitsForLeader(zone) && untold.tryAcquire()) {
      try {
        relaySoa(query, exchange);
      } finally {
        untold.release();
      }
    } else {
      exchange.answer(failure(query));
    }
  }

  private void relaySoa(Query query, Exchange exchange) throws IOException, InterruptedException {
    try {
      exchange.answer(leader.pool().exchange(query.bytes, ANSWER_LIMIT));
    } catch (IOException e) {
      // named would wait for an answer for seconds, and heed no NOTIFY meanwhile.
      LOG.debug("no leader to ask for {}", query.message.getQuestion(), e);
      exchange.answer(failure(query));
    }
  }

  private void ixfrInTurn(Query query, Exchange exchange) throws IOException, InterruptedException {
    try (var _ = standstills.change(query.zone(), TRANSFER_LIMIT)) {
      OptionalLong serial = ixfr(query, exchange);
      if (exchange.tcp() && serial.isPresent()) {
        awaitApplied(query.zone(), serial.getAsLong(), exchange);
      }
    } catch (NotSentException e) {
      exchange.abort();
      throw e;
    }
  }

  /** BIND 9.18 closes the connection when it has applied a transfer; 9.20 does 5 s later. */
  private void awaitApplied(Name zone, long serial, Exchange exchange) throws InterruptedException {
    ZoneSerial wanted = new ZoneSerial(serial);
    long deadline = System.nanoTime() + APPLY_LIMIT.toNanos();
    while (exchange.awaitEnd(LONGEST_LOOK) == Exchange.End.NOT_YET
        && deadline - System.nanoTime() > 0) {
      try {
        if (named
            .soa(zone)
            .filter(soa -> wanted.isAfter(new ZoneSerial(soa.getSerial())))
            .isEmpty()) {
          return;
        }
      } catch (IOException e) {
        LOG.debug("zone {}: named does not tell its serial", zone, e);
      }
    }
  }

  /** Returns the serial to which it leads, if that is known. */
  private OptionalLong ixfr(Query query, Exchange exchange)
      throws IOException, InterruptedException {
    Name zone = query.zone();
    // From here on nothing is logged that follows on what named has only until it gets this.
    Consumer<OptionalLong> end = follower.relayBegins(zone);
    List<Delta> changes = List.of();
    for (Record record : query.message.getSection(Section.AUTHORITY)) {
      if (record instanceof SOARecord soa) {
        changes = follower.changesFrom(zone, soa.getSerial());
      }
    }
    if (changes.isEmpty() && !(follower.catchesUp() && isFasterWhole(query))) {
      return relayTransfer(query, exchange, end);
    }
    end.accept(OptionalLong.empty());
    if (changes.isEmpty()) {
      LOG.info("zone {}: too many changes were missed; transferring it anew", zone);
      exchange.answer(error(query, Rcode.NOTIMP)); // named asks for an AXFR then
      return OptionalLong.empty();
    }
    answer(query, Delta.inTransferOrder(changes), exchange);
    return OptionalLong.of(changes.getLast().to().getSerial());
  }

  /**
   * Weighs the leader's answer to an IXFR query against the zone. named waits twice for the disk
   * with each change, and a journal may have 60,000, or each of the zone's records a thousand
   * times.
   */
  private boolean isFasterWhole(Query query) {
    long most = FEW_CHANGES + named.fileSize(query.zone()) / OCTETS_OF_A_CHANGE;
    TransferProgress progress = new TransferProgress(query.bytes);
    try {
      leader.pool().stream(
          query.bytes,
          TRANSFER_LIMIT,
          bytes -> {
            try {
              return progress.take(bytes)
                  && progress.kind() != TransferReader.Kind.FULL
                  && work(progress) <= most;
            } catch (IOException _) {
              return false; // the relay will say why
            }
          });
    } catch (IOException e) {
      LOG.debug("zone {}: it is not known how many changes were missed", query.zone(), e);
    }
    return work(progress) > most;
  }

  /** As how many changes it counts. */
  private static long work(TransferProgress transfer) {
    return transfer.changes() + transfer.octets() / OCTETS_OF_A_CHANGE;
  }

  private static byte[] failure(Query query) {
    return error(query, Rcode.SERVFAIL);
  }

  private static byte[] error(Query query, int rcode) {
    Message answer = new Message(query.message.getHeader().getID());
    answer.getHeader().setFlag(Flags.QR);
    answer.getHeader().setRcode(rcode);
    answer.addRecord(query.message.getQuestion(), Section.QUESTION);
    query.key.tsig().apply(answer, query.message.getTSIG());
    return answer.toWire();
  }

  private static void answer(Query query, List<Record> records, Exchange exchange)
      throws IOException {
    for (byte[] message : TransferAnswer.of(query.message, query.key, records)) {
      exchange.part(message);
    }
  }

  private OptionalLong relayTransfer(Query query, Exchange exchange, Consumer<OptionalLong> end)
      throws IOException, InterruptedException {
    Relay relay = new Relay(query.zone(), query.bytes, exchange);
    try {
      if (!exchange.tcp()) {
        throw new IOException("a transfer of " + query.zone() + " was asked for over UDP");
      }
      leader.pool().stream(query.bytes, TRANSFER_LIMIT, relay::pass);
      return relay.progress.serial();
    } finally {
      end.accept(relay.progress.serial());
      relay.ended();
    }
  }

  /** One transfer on its way through. */
  private final class Relay {
    private final Name zone;
    private final Exchange exchange;
    private final TransferProgress progress;
    private volatile Optional<Resync.Transfer> full = Optional.empty();
    private boolean complete;

    /** Whether named will serve another serial than now when it has taken the transfer over. */
    private boolean showsInSerial = true;

    Relay(Name zone, byte[] query, Exchange exchange) {
      this.zone = zone;
      this.exchange = exchange;
      this.progress = new TransferProgress(query);
    }

    boolean pass(byte[] bytes) {
      try {
        boolean more = progress.take(bytes);
        if (full.isEmpty() && isFull(more)) {
          full = Optional.of(resync.begin(zone));
          showsInSerial = servesAnother();
        }
        complete = progress.complete();
        if (progress.octets() > SHORT) {
          longTransfers.add(this);
        }
        exchange.part(bytes);
        return more;
      } catch (IOException e) {
        LOG.info("the transfer of {} broke off: {}", zone, e.getMessage());
        return false;
      }
    }

    /** A first message with the SOA record alone, and more to come, may be that of a full one. */
    private boolean isFull(boolean more) {
      return switch (progress.kind()) {
        case FULL -> true;
        case UNDECIDED -> more;
        case UP_TO_DATE, INCREMENTAL -> false;
      };
    }

    private boolean servesAnother() throws IOException {
      try {
        return !isServed();
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
        throw new IOException("interrupted", e);
      } catch (IOException e) {
        LOG.debug("zone {}: named does not tell its serial", zone, e);
        return false;
      }
    }

    private boolean isServed() throws IOException, InterruptedException {
      Optional<Long> now = named.soa(zone).map(SOARecord::getSerial);
      return now.isPresent() && progress.serial().equals(OptionalLong.of(now.get()));
    }

    void ended() throws InterruptedException {
      try {
        if (!complete) {
          exchange.abort();
        }
        full.ifPresent(Resync.Transfer::passed);
        boolean takesTime = full.isPresent() || longTransfers.contains(this);
        boolean over = !complete || (takesTime && awaitTakenOver());
        if (full.isPresent() && over) {
          if (complete) {
            full.get().wasWhole();
          }
          full.get().ended();
        }
      } finally {
        longTransfers.remove(this);
      }
    }

    /**
     * named applies the last of a transfer some time after it has the last byte. Then it serves the
     * new serial. It closes the connection when it has applied it, or has given up; 9.20 does so 5
     * s later, in which a member that a commit needs would confirm nothing.
     *
     * @return false: this member ends, and it is not known
     */
    private boolean awaitTakenOver() throws InterruptedException {
      Duration pause = FIRST_LOOK;
      while (true) {
        switch (exchange.awaitEnd(pause)) {
          case BY_CLIENT -> {
            return true;
          }
          case BY_SERVER -> {
            return false;
          }
          case NOT_YET -> {
            if (showsInSerial && isServedNow()) {
              return true;
            }
          }
        }
        pause = pause.multipliedBy(2);
        pause = pause.compareTo(LONGEST_LOOK) < 0 ? pause : LONGEST_LOOK;
      }
    }

    private boolean isServedNow() throws InterruptedException {
      try {
        return isServed();
      } catch (IOException e) {
        LOG.debug("zone {}: named does not tell its serial", zone, e);
        return false;
      }
    }
  }
}
