package dev.zonekeeper.agent.gateway;

import dev.zonekeeper.agent.gateway.LeaderRoute.Origin;
import dev.zonekeeper.dns.ExtendedError;
import dev.zonekeeper.dns.NameKey;
import dev.zonekeeper.dns.Peek;
import dev.zonekeeper.dns.Request;
import dev.zonekeeper.dns.net.DnsPool;
import dev.zonekeeper.dns.net.NotSentException;
import dev.zonekeeper.dns.net.OutcomeUnknownException;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** The way of an UPDATE: to the leader's named, and back once its effect is committed. */
final class UpdatePath {

  private final LeaderRoute route;
  private final UpdateRelay relay;
  private final Commits commits;
  private final Updates updates;
  private final GatewaySettings settings;
  private final GatewayCounters counters;

  /** A key has more places than it can take in one zone, so has a zone, and all have more yet. */
  private final Shares<Writer> ofWriters;

  private final Shares<Optional<NameKey>> ofKeys;
  private final Shares<NameKey> places;

  /** Several keys together can take all places, and keep them for as long as their zones stand. */
  private final Allowances<Writer> inAnyCase;

  /** Metrics do not keep alive what they watch. */
  private final Crowd crowd;

  /** By the name of the key alone: of what is not signed with it few get this far. */
  record Writer(NameKey zone, Optional<NameKey> key) {
    Writer(Peek.Readable update) {
      this(new NameKey(update.name()), update.tsigKey().map(NameKey::new));
    }
  }

  UpdatePath(
      LeaderRoute route,
      UpdateRelay relay,
      Commits commits,
      Updates updates,
      GatewaySettings settings,
      GatewayCounters counters) {
    this.route = route;
    this.relay = relay;
    this.commits = commits;
    this.updates = updates;
    this.settings = settings;
    this.counters = counters;
    int most = settings.updatesInFlight();
    int waiting = settings.queue();
    long bytes = settings.queueBytes();
    this.ofWriters = settings.ofEach(most);
    this.ofKeys = settings.ofEach(settings.updatesOfAKey());
    this.places = new Shares<>(most * 7 / 6, most * 4 / 3, waiting, waiting, bytes);
    this.inAnyCase = new Allowances<>(most / 6);
    Crowd here = Crowd.inTwoSteps(ofWriters, Crowd.inTwoSteps(ofKeys, inAnyCase.beside(places)));
    this.crowd = Crowd.inTwoSteps(relay.crowd(), here);
    counters.watch(crowd, GatewayCounters.Kind.UPDATE);
  }

  /**
   * Takes an update to the leader and returns what its client is to be told.
   *
   * @param asked told which leader gets it; the last one has given the answer
   * @param judged told when this member's named has judged it
   */
  Answer take(
      Request request,
      Peek.Readable update,
      Origin origin,
      Consumer<Leadership.View> asked,
      Runnable judged)
      throws InterruptedException {
    Writer writer = new Writer(update);
    Supplier<Duration> hold = route.holdFromNow(origin);
    return route.take(
        origin,
        new LeaderRoute.Attempt() {
          @Override
          public Answer here(Leadership.Here view) throws NotSentException, InterruptedException {
            asked.accept(view);
            return apply(request, writer, view, judged);
          }

          @Override
          public Answer there(Leadership.There view, DnsPool leader)
              throws NotSentException, InterruptedException {
            asked.accept(view);
            return relay.take(request.message(), writer, hold, view.member(), leader);
          }
        });
  }

  private Answer apply(Request request, Writer writer, Leadership.Here view, Runnable judged)
      throws NotSentException, InterruptedException {
    NameKey zone = writer.zone();
    int octets = request.message().length;
    Updates.Progress watch = counters.stations().start();
    try {
      commits.awaitMembers(zone.name());
      try (var ofWriter = ofWriters.enter(writer, 1, octets, settings.namedTimeout());
          var ofKey = ofKeys.enter(writer.key(), 1, octets, settings.namedTimeout());
          var own = inAnyCase.take(writer);
          var place = places.enter(zone, own.isHeld() ? 0 : 1, octets, settings.namedTimeout())) {
        Updates.Progress progress =
            new Updates.Progress() {
              @Override
              public void passed(Updates.Station station, long nanoTime) {
                if (station == Updates.Station.NAMED) {
                  judged.run();
                  place.leave();
                  own.leave();
                  ofKey.leave();
                  ofWriter.leave();
                }
                watch.passed(station, nanoTime);
              }

              @Override
              public boolean isOvertaken() {
                return route.isOvertaken(view);
              }
            };
        return new Answer.Relayed(updates.commit(request, settings.namedTimeout(), progress));
      }
    } catch (Admission.QueueFullException e) {
      counters
          .limits()
          .reached(AtLimit.Limit.UPDATES, () -> "zone " + ofWriters.greediest(writer).zone());
      return Answer.notTaken(e.getMessage());
    } catch (NotCommittedException e) {
      if (route.changedSince(view)) {
        throw new NotSentException(e.getMessage(), e);
      }
      return Answer.notTaken(e.getMessage());
    } catch (OutcomeUnknownException e) {
      return Answer.unknown(ExtendedError.OTHER, e.getMessage());
    }
  }
}
