package dev.zonekeeper.agent.gateway;

import dev.zonekeeper.agent.gateway.UpdatePath.Writer;
import dev.zonekeeper.dns.ExtendedError;
import dev.zonekeeper.dns.NameKey;
import dev.zonekeeper.dns.net.DnsPool;
import dev.zonekeeper.dns.net.NotSentException;
import dev.zonekeeper.dns.net.OutcomeUnknownException;
import java.time.Duration;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/**
 * Passes updates on to the leader: of a key no more at once than that has places for. The others
 * would only wait there, with those of all other members, and a leader with so many threads is late
 * with its heartbeats.
 */
final class UpdateRelay {
  static final Answer MAY_BE_OLD =
      Answer.notTaken(
          "this member stood still, and the update may have waited for long; sign it anew");

  /** What a leader that stands still has not answered takes no place at the next. */
  private record To<K>(String leader, K whose) {}

  private final Shares<To<Writer>> ofWriters;
  private final Shares<To<Optional<NameKey>>> ofKeys;
  private final BooleanSupplier hasJustWoken;
  private final Duration timeout;
  private final GatewayCounters counters;

  UpdateRelay(BooleanSupplier hasJustWoken, GatewaySettings settings, GatewayCounters counters) {
    this.hasJustWoken = hasJustWoken;
    this.timeout = settings.forwardTimeout();
    this.counters = counters;
    this.ofWriters = settings.ofEach(settings.updatesInFlight());
    this.ofKeys = settings.ofEach(settings.updatesOfAKey());
  }

  Crowd crowd() {
    return Crowd.inTwoSteps(ofWriters, ofKeys);
  }

  /**
   * Returns what the client is to be told.
   *
   * @param hold how much longer the update may wait for a place
   * @throws NotSentException nothing has happened: try again
   */
  Answer take(
      byte[] message, Writer writer, Supplier<Duration> hold, String leader, DnsPool connections)
      throws NotSentException, InterruptedException {
    var way = new To<>(leader, writer);
    try (var _ = ofWriters.enter(way, 1, message.length, hold.get());
        var _ = ofKeys.enter(new To<>(leader, writer.key()), 1, message.length, hold.get())) {
      return hasJustWoken.getAsBoolean() ? MAY_BE_OLD : forward(message, writer, connections);
    } catch (Admission.QueueFullException e) {
      counters
          .limits()
          .reached(AtLimit.Limit.UPDATES, () -> "zone " + ofWriters.greediest(way).whose().zone());
      return Answer.notTaken(e.getMessage());
    }
  }

  private Answer forward(byte[] message, Writer writer, DnsPool leader)
      throws NotSentException, InterruptedException {
    counters.forwarded();
    byte[] answer;
    try {
      // SIG(0) covers the ID; TSIG has a copy of it.
      answer =
          writer.key().isPresent()
              ? leader.relay(message, timeout)
              : leader.exchange(message, timeout);
    } catch (OutcomeUnknownException e) {
      return Answer.unknown(
          ExtendedError.NETWORK_ERROR,
          "the leader did not answer; the update may have been applied");
    }
    Optional<PeerSignal> signal = PeerSignal.of(answer);
    return signal.isPresent() ? signal.get().orRetry() : new Answer.Relayed(answer);
  }
}
