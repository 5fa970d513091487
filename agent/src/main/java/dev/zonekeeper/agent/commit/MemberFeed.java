package dev.zonekeeper.agent.commit;

import dev.zonekeeper.core.MemberId;
import dev.zonekeeper.core.ZoneSerial;
import dev.zonekeeper.dns.CommitRequest;
import dev.zonekeeper.dns.Confirmation;
import dev.zonekeeper.dns.Delta;
import java.io.IOException;
import java.net.ConnectException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.locks.ReentrantLock;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps one member up to date with one zone: sends it the latest serial, with what has changed, as
 * soon as there is one it lacks, and again until it confirms. All state is guarded by the zone's
 * lock.
 */
final class MemberFeed {
  private static final Logger LOG = LoggerFactory.getLogger(MemberFeed.class);
  private static final Duration FIRST_PAUSE = Duration.ofMillis(20);
  private static final Duration LONGEST_PAUSE = Duration.ofMillis(500);

  /** A member does not run if nobody listens at its port so many times, and it confirms nothing. */
  private static final int REFUSALS = 3;

  /** Changes of the case of letters stay a step each, and spare the member's named nothing. */
  static final int MOST_STEPS = 1_000;

  /**
   * Who is fed. A member that has lost its data is another one, of which nothing is known.
   *
   * @param committedOnly a secondary: it gets to know only what is committed
   */
  record Target(MemberId id, boolean committedOnly) {
    String member() {
      return id.name();
    }
  }

  private final Target target;
  private final ZoneCommitter zone;
  private final ReentrantLock lock;
  private final CommitDesk desk;
  private final Places places;
  private final Rests rests;

  private Optional<ZoneSerial> holds = Optional.empty();
  private Optional<ZoneSerial> sent = Optional.empty();

  /** What it said itself that it has: it may have pulled more than it was asked for. */
  private Optional<ZoneSerial> said = Optional.empty();

  /** From there named was asked for the changes already. */
  private volatile Optional<ZoneSerial> triedFrom = Optional.empty();

  /** How many updates had been taken when it was asked last, and asked what it confirmed last. */
  private long asked;

  private long heard;
  private int inFlight;
  private boolean pausing;

  /** It is getting all that it has missed. */
  private volatile boolean isComingBack;

  private Duration pause = FIRST_PAUSE;
  private Optional<Long> unconfirmedSince = Optional.empty();
  private int refusals;
  private boolean lagging;

  /** The election takes it for lagging, be it from an earlier term. */
  private boolean isSaidToLag;

  private boolean hasPlace;
  private boolean waitsForPlace;
  private boolean retired;

  MemberFeed(Target target, ZoneCommitter zone, ReentrantLock lock, CommitDesk desk) {
    this.target = target;
    this.zone = zone;
    this.lock = lock;
    this.desk = desk;
    this.places = desk.placesAt(target.member());
    this.rests = desk.restsAt(target.member());
  }

  Target target() {
    return target;
  }

  /** Whether it has as many requests under way as it may have. */
  boolean isFull() {
    return inFlight >= desk.settings().requestsInFlight() || pausing || isComingBack;
  }

  /** Whether it has confirmed that serial, or a later one. */
  boolean holds(ZoneSerial serial) {
    return holds.filter(h -> h.isAtLeast(serial)).isPresent();
  }

  /** Sends nothing any more. */
  void retire() {
    retired = true;
  }

  boolean isLagging() {
    return lagging;
  }

  boolean isSaidToLag() {
    return isSaidToLag;
  }

  /** A new term: what a serial means has to be learnt anew. */
  void forget() {
    holds = Optional.empty();
    sent = Optional.empty();
    said = Optional.empty();
    asked = 0;
    heard = 0;
    unconfirmedSince = Optional.empty();
    refusals = 0;
    lagging = false;
  }

  /** Sends what the member lacks, if there is anything and it is not busy. */
  void poke() {
    if (retired || isFull()) {
      return;
    }
    Optional<CommitLine.Outgoing> out =
        zone.outgoing(
            target.committedOnly(),
            sent.isPresent() ? sent : holds,
            said,
            asked,
            lagging && inFlight == 0);
    if (out.isPresent() && mayGo()) {
      inFlight++;
      sent = Optional.of(out.get().serial());
      asked = out.get().taken();
      if (unconfirmedSince.isEmpty()) {
        unconfirmedSince = Optional.of(System.nanoTime());
      }
      Thread.ofVirtual().name("feed-" + target.member()).start(() -> send(out.get()));
    }
  }

  /**
   * The first news of a term takes a place, unless somebody waits for this zone's commit. Without
   * one it is sent when there is.
   */
  private boolean mayGo() {
    if (holds.isPresent() || hasPlace || zone.isAwaited()) {
      return true;
    }
    if (!waitsForPlace) {
      hasPlace = places.enter(this::placeIsFree);
      waitsForPlace = !hasPlace;
    }
    return hasPlace;
  }

  private void placeIsFree() {
    Thread.ofVirtual()
        .name("feed-" + target.member())
        .start(() -> {
          boolean given;
          lock.lock();
          try {
            waitsForPlace = false;
            hasPlace = true;
            poke();
            given = givesPlaceBack();
          } finally {
            lock.unlock();
          }
          if (given) {
            places.leave();
          }
        });
  }

  private boolean givesPlaceBack() {
    boolean given = hasPlace && inFlight == 0;
    hasPlace &= !given;
    return given;
  }

  private void send(CommitLine.Outgoing out) {
    boolean comesBack = comesBack(out);
    Outcome outcome;
    try {
      Confirmation answer = comesBack ? askForMissed(out) : ask(out, out.changes());
      ZoneSerial has = new ZoneSerial(answer.serial());
      boolean isKnown =
          answer.verdict() == Confirmation.Verdict.DURABLE || !has.equals(out.serial());
      outcome =
          new Outcome(isKnown ? Optional.of(has) : Optional.empty(), judge(out, answer), false);
    } catch (IOException e) {
      outcome = Outcome.failed(e.getMessage(), e.getCause() instanceof ConnectException);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      outcome = Outcome.failed("interrupted", false);
    } catch (RuntimeException e) {
      LOG.error("{} cannot be told of {}", target.member(), zone.zone(), e);
      outcome = Outcome.failed(e.toString(), false);
    }
    finished(out, outcome, comesBack);
  }

  private boolean comesBack(CommitLine.Outgoing out) {
    return out.between().isPresent() && !out.between().equals(triedFrom);
  }

  private Confirmation ask(CommitLine.Outgoing out, List<Delta> changes)
      throws IOException, InterruptedException {
    long serial = changes.isEmpty() ? out.serial().value() : changes.getLast().to().getSerial();
    CommitRequest request =
        new CommitRequest(zone.zone(), zone.id(), serial, out.epoch(), desk.sender(), changes);
    return desk.link().confirm(target.member(), request, desk.requestTimeout());
  }

  /**
   * A member that comes back gets all since where it is, in a few large steps, and nothing else
   * meanwhile: its named would pull each update of that time by itself, wait twice for the disk
   * with each, and never get as far as the others. That is left to it only where they are too many,
   * or other zones take all the room.
   */
  private Confirmation askForMissed(CommitLine.Outgoing out)
      throws IOException, InterruptedException {
    triedFrom = out.between();
    isComingBack = true;
    Optional<Confirmation> last = askInSteps(out);
    return last.isPresent() ? last.get() : ask(out, out.changes());
  }

  /** The last answer; empty if the steps are not known, too many, or without room. */
  private Optional<Confirmation> askInSteps(CommitLine.Outgoing out)
      throws IOException, InterruptedException {
    List<Delta> missed = desk.source().between(zone.zone(), out.between().get(), out.serial());
    long size = missed.stream().mapToLong(DeltaLog::size).sum();
    if (missed.isEmpty() || missed.size() > MOST_STEPS || !desk.roomForMissed().take(size)) {
      return Optional.empty();
    }
    try {
      Confirmation answer = null;
      for (Delta step : missed) {
        answer = ask(out, List.of(step));
        if (answer.verdict() != Confirmation.Verdict.DURABLE) {
          break;
        }
      }
      return Optional.of(answer);
    } finally {
      desk.roomForMissed().give(size);
    }
  }

  /**
   * What came of a request.
   *
   * @param holds what the member has, if it said so
   * @param failure why it is no confirmation
   * @param refused whether nobody listens at the member's port
   */
  private record Outcome(Optional<ZoneSerial> holds, Optional<String> failure, boolean refused) {
    static Outcome failed(String why, boolean refused) {
      return new Outcome(Optional.empty(), Optional.of(String.valueOf(why)), refused);
    }
  }

  /** Why the answer is no confirmation; empty if it is one. */
  private Optional<String> judge(CommitLine.Outgoing out, Confirmation answer) {
    if (!idOf(answer).equals(target.id())) {
      return Optional.of("it is " + idOf(answer) + " now");
    }
    return switch (answer.verdict()) {
      case DURABLE ->
          new ZoneSerial(answer.serial()).isAtLeast(out.serial())
              ? Optional.empty()
              : Optional.of("it confirmed the older serial " + answer.serial());
      case STALE_EPOCH -> {
        if (answer.epoch() > out.epoch()) {
          desk.events().higherEpoch(answer.epoch());
        }
        yield Optional.of("it is in epoch " + answer.epoch());
      }
      case NOT_YET -> Optional.of(answer.why());
    };
  }

  private void finished(CommitLine.Outgoing out, Outcome outcome, boolean cameBack) {
    Optional<MemberId> nowLagging = Optional.empty();
    Optional<MemberId> nowResponding = Optional.empty();
    boolean placeGiven;
    lock.lock();
    try {
      inFlight--;
      isComingBack &= !cameBack;
      boolean isLast = outcome.failure().isPresent() && inFlight == 0;
      outcome.holds().ifPresent(has -> hear(has, isLast));
      if (outcome.refused()) {
        refusals++;
      }
      if (outcome.failure().isEmpty()) {
        refusals = 0;
        if (holds.isEmpty() || out.serial().isAfter(holds.get())) {
          holds = Optional.of(out.serial());
        }
        heard = Math.max(heard, out.taken());
        pause = FIRST_PAUSE;
        if (target.committedOnly()) {
          rest();
        }
        unconfirmedSince = sent.equals(holds) ? Optional.empty() : Optional.of(System.nanoTime());
        if (isSaidToLag) {
          lagging = false;
          isSaidToLag = false;
          nowResponding = Optional.of(target.id()).filter(zone::isNeeded);
        }
        zone.confirmed(out, target.id(), outcome.holds().orElseThrow());
      } else {
        sent = holds;
        asked = heard;
        boolean late =
            unconfirmedSince.isPresent()
                && System.nanoTime() - unconfirmedSince.get()
                    >= desk.settings().syncTimeout().toNanos();
        if (zone.goesBy().isPresent()) {
          // It may have dropped the zone before that was known here, and never confirms it again.
          nowResponding = Optional.of(target.id()).filter(_ -> isSaidToLag);
          isSaidToLag = false;
        } else if ((late || refusals >= REFUSALS)
            && zone.isNeeded(target.id())
            && !zone.isBeingMade()) {
          lagging = true;
          isSaidToLag = true;
          nowLagging = Optional.of(target.id());
        }
        pauseThenPoke(nextPause(), outcome.failure().get());
      }
      placeGiven = givesPlaceBack();
      poke();
      zone.feedMoved();
    } finally {
      lock.unlock();
    }
    if (placeGiven) {
      places.leave();
    }
    nowLagging.ifPresent(desk.events()::lagging);
    nowResponding.ifPresent(desk::responding);
  }

  /**
   * It has this by its own word. Answers overtake each other: an older one is no news, and what
   * changed since it might not follow on what is in the member's log.
   *
   * @param isLast nothing else is under way that could have overtaken it
   */
  private void hear(ZoneSerial has, boolean isLast) {
    if (isLast || said.filter(before -> before.isAtLeast(has)).isEmpty()) {
      said = Optional.of(has);
    }
  }

  private Duration nextPause() {
    Duration length = pause;
    boolean needed = zone.isNeeded(target.id());
    pause = min(pause.multipliedBy(2), needed ? FIRST_PAUSE.multipliedBy(3) : LONGEST_PAUSE);
    return length;
  }

  /** It was told of a commit just now. */
  private void rest() {
    if (!pausing) {
      pauseThenPoke(rests.begin(), rests::end);
    }
  }

  private void pauseThenPoke(Duration length, String why) {
    LOG.debug("{} gets no more of {} for now: {}", target.member(), zone.zone(), why);
    if (!pausing) {
      pauseThenPoke(length, () -> {});
    }
  }

  private void pauseThenPoke(Duration length, Runnable after) {
    pausing = true;
    Thread.ofVirtual()
        .name("pause-" + target.member())
        .start(() -> {
          try {
            Thread.sleep(length);
          } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
          }
          after.run();
          lock.lock();
          try {
            pausing = false;
            poke();
          } finally {
            lock.unlock();
          }
        });
  }

  private static Duration min(Duration a, Duration b) {
    return a.compareTo(b) < 0 ? a : b;
  }

  private static MemberId idOf(Confirmation answer) {
    return new MemberId(answer.from().member(), answer.from().incarnation());
  }
}
