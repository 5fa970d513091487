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
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;

/** The way of an UPDATE: to the leader's named, and back once its effect is committed. */
final class UpdatePath {
  static final Answer OUTDATED =
      Answer.notTaken(
          "it was answered before, and what it is about has changed since, or may have; to do it"
              + " once more, sign it anew");

  static final Answer MAY_BE_OLD =
      Answer.notTaken(
          "this member stood still, and the update may have waited for long; sign it anew");

  private static final Answer NO_ROOM = Answer.notTaken("too many large updates are under way");

  /** So many kept answers of a key and a zone are confirmed at a time. */
  private static final int REPEATS = 8;

  /** Each that waits has a seat of its key, which has some thousands. */
  private static final int WAITING_REPEATS = 250;

  /** No member's name. */
  private static final String THIS_MEMBER = "";

  private final LeaderRoute route;
  private final UpdateRelay relay;
  private final Commits commits;
  private final Updates updates;
  private final GatewaySettings settings;
  private final GatewayCounters counters;

  /** A key has more places than it can take in one zone, so has a zone, and all have more yet. */
  private final Turns<To<Writer>, To<Optional<NameKey>>> turns;

  /** Anybody who has seen an update can send thousands of copies, and they cost named nothing. */
  private final Turns<Writer, Optional<NameKey>> repeats;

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

  /**
   * An update that has its seat at this member.
   *
   * @param mayBeOld whether the member has stood still since it came
   */
  record Arrival(
      Request request,
      Peek.Readable update,
      WaitingRoom.Seat seat,
      Origin origin,
      BooleanSupplier mayBeOld) {}

  /** What a leader that stands still has not answered takes no turn at the next. */
  private record To<K>(String leader, K whose) {}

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
    this.turns = new Turns<>(most, settings.updatesOfAKey(), waiting);
    this.repeats = new Turns<>(REPEATS, 4 * REPEATS, WAITING_REPEATS);
    this.places = new Shares<>(most * 7 / 6, most * 4 / 3, waiting, waiting, bytes);
    this.inAnyCase = new Allowances<>(most / 6);
    this.crowd = Crowd.inTwoSteps(turns, inAnyCase.beside(places));
    counters.watch(crowd, GatewayCounters.Kind.UPDATE);
  }

  /**
   * Takes an update to the leader and returns what its client is to be told, perhaps {@linkplain
   * Answer.Later later}.
   *
   * <p>Once it is read it waits only here, where its hold runs and its copies know of it: passed on
   * late, it might undo what its client has sent since.
   *
   * @param asks told which leader is to get it, and says whether that may; the last one has given
   *     the answer
   * @param judged told when this member's named has judged it
   */
  Answer take(Arrival arrival, Predicate<Leadership.View> asks, Runnable judged)
      throws InterruptedException {
    Request request = arrival.request();
    Writer writer = new Writer(arrival.update());
    Supplier<Duration> hold = route.holdFromNow(arrival.origin());
    return route.take(
        arrival.origin(),
        new LeaderRoute.Attempt() {
          @Override
          public Answer here(Leadership.Here view) throws NotSentException, InterruptedException {
            if (!asks.test(view)) {
              return OUTDATED;
            }
            return arrival.seat().findsRoomForNames(settings.namedTimeout())
                ? apply(request, writer, view, judged)
                : NO_ROOM;
          }

          @Override
          public Answer there(Leadership.There view, DnsPool leader)
              throws NotSentException, InterruptedException {
            if (!asks.test(view)) {
              return OUTDATED;
            }
            Turns.Work forward =
                _ ->
                    arrival.mayBeOld().getAsBoolean()
                        ? MAY_BE_OLD
                        : relay.forward(request.message(), leader);
            return inTurn(new To<>(view.member(), writer), hold.get(), forward);
          }

          @Override
          public boolean mayGoOnLater() {
            return true;
          }
        });
  }

  /**
   * Gives a kept answer once more, when the members have confirmed that this one still leads: one
   * that was deposed in its sleep knows nothing of what has changed since.
   *
   * @param surplus the answer if too many wait for that
   */
  Answer repeat(Answer kept, Peek.Readable update, Leadership.Here view, Answer surplus)
      throws NotSentException, InterruptedException {
    Turns.Work confirm =
        _ -> {
          try (var nothing = commits.applying(update.name(), List.of())) {
            nothing.settle();
            return route.changedSince(view) ? OUTDATED : kept;
          } catch (NotCommittedException e) {
            return OUTDATED;
          }
        };
    Writer writer = new Writer(update);
    return repeats.take(writer, writer.key(), settings.namedTimeout(), confirm, () -> surplus);
  }

  private Answer apply(Request request, Writer writer, Leadership.Here view, Runnable judged)
      throws NotSentException, InterruptedException {
    Updates.Progress watch = counters.stations().start();
    try {
      commits.awaitMembers(writer.zone().name());
    } catch (NotCommittedException e) {
      return notCommitted(e, view);
    }
    return inTurn(
        new To<>(THIS_MEMBER, writer),
        settings.namedTimeout(),
        leave -> commit(request, writer, view, watch, judged, leave));
  }

  /**
   * A standby passes on no more than the leader has turns for: the others would only wait there,
   * with those of all other members.
   *
   * @param patience how long it may wait from now
   */
  private Answer inTurn(To<Writer> way, Duration patience, Turns.Work work)
      throws NotSentException, InterruptedException {
    var ofKey = new To<>(way.leader(), way.whose().key());
    return turns.take(way, ofKey, patience, work, () -> tooMany(way));
  }

  private Answer commit(
      Request request,
      Writer writer,
      Leadership.Here view,
      Updates.Progress watch,
      Runnable judged,
      Runnable leaveTurn)
      throws NotSentException, InterruptedException {
    int octets = request.message().length;
    Duration patience = settings.namedTimeout();
    try (var own = inAnyCase.take(writer);
        var place = places.enter(writer.zone(), own.isHeld() ? 0 : 1, octets, patience)) {
      Updates.Progress progress =
          new Updates.Progress() {
            @Override
            public void passed(Updates.Station station, long nanoTime) {
              if (station == Updates.Station.NAMED) {
                judged.run();
                place.leave();
                own.leave();
                leaveTurn.run();
              }
              watch.passed(station, nanoTime);
            }

            @Override
            public boolean isOvertaken() {
              return route.isOvertaken(view);
            }
          };
      return new Answer.Relayed(updates.commit(request, patience, progress));
    } catch (Admission.QueueFullException e) {
      return tooMany(new To<>(THIS_MEMBER, writer));
    } catch (NotCommittedException e) {
      return notCommitted(e, view);
    } catch (OutcomeUnknownException e) {
      return Answer.unknown(ExtendedError.OTHER, e.getMessage());
    }
  }

  private Answer tooMany(To<Writer> way) {
    counters
        .limits()
        .reached(AtLimit.Limit.UPDATES, () -> "zone " + turns.greediest(way).whose().zone());
    return Answer.notTaken(Admission.TOO_MANY);
  }

  private Answer notCommitted(NotCommittedException e, Leadership.Here view)
      throws NotSentException {
    if (route.changedSince(view)) {
      throw new NotSentException(e.getMessage(), e);
    }
    return Answer.notTaken(e.getMessage());
  }
}
