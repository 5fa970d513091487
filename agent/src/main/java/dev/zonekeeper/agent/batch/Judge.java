package dev.zonekeeper.agent.batch;

import dev.zonekeeper.dns.ClientUpdate;
import dev.zonekeeper.dns.JoinedUpdate;
import dev.zonekeeper.dns.net.Exchanger;
import dev.zonekeeper.dns.net.NotSentException;
import dev.zonekeeper.dns.net.OutcomeUnknownException;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.Consumer;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Has {@code named} judge the updates of a {@link Company}, and knows what each is to be told. */
final class Judge {
  private static final Logger LOG = LoggerFactory.getLogger(Judge.class);

  /**
   * What named has said.
   *
   * @param isApplied whether it is NOERROR
   * @param answers that to each update; run by the client's own thread, as a signature takes time
   */
  record Verdict(boolean isApplied, Function<ClientUpdate, byte[]> answers) {

    static Verdict of(byte[] answer) {
      return new Verdict(JoinedUpdate.isApplied(answer), _ -> answer);
    }
  }

  /** As {@link Exchanger}, for the messages of a batch. */
  interface Way {
    byte[] exchange(Batch of, byte[] message, Duration timeout)
        throws NotSentException, OutcomeUnknownException, InterruptedException;
  }

  private final Way way;
  private final NamedZones zones;
  private final Safeguards safeguards;
  private final Refusals refusals;
  private final Rewrites rewrites;
  private final Clock clock;
  private final Consumer<List<ClientUpdate>> onJudged;

  /**
   * @param onJudged told of what named has taken, or refused, as one
   */
  Judge(
      Way way,
      NamedZones zones,
      Safeguards safeguards,
      Refusals refusals,
      Rewrites rewrites,
      Clock clock,
      Consumer<List<ClientUpdate>> onJudged) {
    this.way = way;
    this.zones = zones;
    this.safeguards = safeguards;
    this.refusals = refusals;
    this.rewrites = rewrites;
    this.clock = clock;
    this.onJudged = onJudged;
  }

  /**
   * To be asked when no other update of the zone is at named.
   *
   * @return empty: nothing has happened, and they have to come again in smaller company
   */
  Optional<Verdict> of(List<ClientUpdate> updates, Batch batch, Duration timeout)
      throws NotSentException, OutcomeUnknownException, InterruptedException {
    Exchanger named =
        safeguards.wayOf(updates, (message, atMost) -> way.exchange(batch, message, atMost));
    try (var _ = rewrites.meter(updates.getFirst())) {
      return updates.size() == 1
          ? Optional.of(Verdict.of(alone(updates.getFirst(), named, timeout)))
          : together(updates, named, timeout);
    } catch (OutcomeUnknownException e) {
      updates.forEach(safeguards::isApplied);
      throw e;
    }
  }

  /** The message as it is, but for a serial of the zone; named's answer as it is. */
  private byte[] alone(ClientUpdate update, Exchanger named, Duration timeout)
      throws NotSentException, OutcomeUnknownException, InterruptedException {
    Optional<byte[]> refusal = safeguards.refusal(update);
    if (refusal.isPresent()) {
      refusals.refused(update);
      return refusal.get();
    }
    byte[] answer =
        update.setsSoa()
            ? new SoaUpdates(named, zones, clock).exchange(update, timeout)
            : named.exchange(update.message(), timeout);
    if (JoinedUpdate.isApplied(answer)) {
      safeguards.isApplied(update);
      refusals.taken(update);
    } else {
      refusals.refused(update);
    }
    judged(List.of(update));
    return answer;
  }

  private Optional<Verdict> together(List<ClientUpdate> updates, Exchanger named, Duration timeout)
      throws NotSentException, OutcomeUnknownException, InterruptedException {
    if (!safeguards.mayGoTogether(updates)) {
      return Optional.empty();
    }
    int id = ThreadLocalRandom.current().nextInt(0x10000);
    JoinedUpdate joined = JoinedUpdate.of(id, updates, clock);
    return switch (joined.outcome(named.exchange(joined.message(), timeout))) {
      case APPLIED -> {
        safeguards.areApplied(updates);
        updates.forEach(refusals::taken);
        judged(updates);
        yield Optional.of(new Verdict(true, ClientUpdate::applied));
      }
      case REFUSED -> {
        safeguards.comeAgain(updates);
        yield Optional.empty();
      }
      case UNKNOWN -> throw new OutcomeUnknownException("an answer to " + id + " is not named's");
    };
  }

  private void judged(List<ClientUpdate> updates) {
    if (LOG.isDebugEnabled()) {
      LOG.debug(
          "zone {}: named has judged as one the updates with the IDs {}",
          updates.getFirst().zone(),
          updates.stream().map(ClientUpdate::id).toList());
    }
    onJudged.accept(updates);
  }
}
