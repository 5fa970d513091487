package dev.zonekeeper.agent.gateway;

import dev.zonekeeper.dns.ExtendedError;
import dev.zonekeeper.dns.net.DnsPool;
import dev.zonekeeper.dns.net.NotSentException;
import dev.zonekeeper.dns.net.OutcomeUnknownException;
import java.time.Duration;
import java.util.Optional;

/** Passes updates on to the leader. */
final class UpdateRelay {
  private final Duration timeout;
  private final GatewayCounters counters;

  UpdateRelay(GatewaySettings settings, GatewayCounters counters) {
    this.timeout = settings.forwardTimeout();
    this.counters = counters;
  }

  /**
   * Returns what the client is to be told.
   *
   * @throws NotSentException nothing has happened: try again
   */
  Answer forward(byte[] message, DnsPool leader) throws NotSentException, InterruptedException {
    counters.forwarded();
    byte[] answer;
    try {
      answer = leader.relay(message, timeout);
    } catch (OutcomeUnknownException e) {
      return Answer.unknown(
          ExtendedError.NETWORK_ERROR,
          "the leader did not answer; the update may have been applied");
    }
    Optional<PeerSignal> signal = PeerSignal.of(answer);
    return signal.isPresent() ? signal.get().orRetry() : new Answer.Relayed(answer);
  }
}
