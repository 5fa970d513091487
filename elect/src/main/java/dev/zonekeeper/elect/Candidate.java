package dev.zonekeeper.elect;

import dev.zonekeeper.cluster.lease.LeaseStore.Applied;
import dev.zonekeeper.cluster.lease.LeaseStore.CasResult;
import dev.zonekeeper.cluster.lease.LeaseStore.Conflict;
import dev.zonekeeper.cluster.lease.LeaseStore.Versioned;
import dev.zonekeeper.core.Lease;
import dev.zonekeeper.elect.Turn.Done;
import dev.zonekeeper.elect.Turn.Pause;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Optional;
import java.util.Set;

/**
 * One replica's part in the election. It watches the lease, takes it when that is free, and has a
 * {@link Term} then.
 *
 * <p>A lease is respected for its duration after it was seen to change last, by this replica's own
 * clock. It makes no difference whether it disappears or loses its holder in between: that is
 * somebody's hand, and the leader may not know yet. It is free at once only if its holder has given
 * it back: then it has no holder, a duration of a second, and the term that was seen last.
 *
 * <p>One thread calls {@link #turn}; {@link #standing} and {@link #takesPart} may be called by any.
 */
public final class Candidate {
  /** What a lease that was given back is respected for: client-go writes the same. */
  static final Duration GIVEN_BACK = Duration.ofSeconds(1);

  /** An older one that arrives counts as somebody else's. */
  private static final int ATTEMPTS_KEPT = 16;

  /** The term that somebody has written, if an election can have come so far; else 0. */
  public static long term(long written) {
    return written < Long.MAX_VALUE / 2 ? written : 0;
  }

  /**
   * What this replica is, for others to read.
   *
   * @param leads its program runs, and it may go on
   * @param why in one sentence
   */
  public record Standing(boolean leads, String why) {}

  /** What was seen of the lease last, when that was new, and for how long it is respected. */
  private record Seen(Versioned lease, Duration at, Duration respected) {}

  private final Surroundings around;
  private final Timing timing;
  private final Log log;
  private volatile Optional<Seen> seen = Optional.empty();
  private long highestTerm;

  /** The times, to the millisecond, that it wrote when it last tried to begin a term. */
  private final Deque<Instant> attempts = new ArrayDeque<>();

  /** The last term that another one was seen to have. */
  private long othersTerm;

  /** The last term that it has had. */
  private long ledTerm;

  /** The lease was its own by an attempt without an answer, and the next one got none either. */
  private boolean getsNoAnswers;

  private boolean couldNotRead;

  /** Until when the holder may come back after an outage: once for each state of the lease. */
  private Optional<Duration> headStartEnds = Optional.empty();

  private volatile Optional<Term> term = Optional.empty();
  private volatile String why = "it has not seen the lease yet";

  /** A replica that has not looked at the lease yet. */
  public Candidate(Surroundings around) {
    this.around = around;
    this.timing = around.timing();
    this.log = around.log();
  }

  /** A lease that nobody has had yet. */
  static Lease free(Instant now) {
    return new Lease(Optional.empty(), 1, 1, now, GIVEN_BACK, Set.of(), Optional.empty());
  }

  /** Whether it says that its holder has given it back; one that is merely vacant does not. */
  public static boolean isGivenBack(Lease lease) {
    return lease.holder().isEmpty() && lease.duration().compareTo(GIVEN_BACK) <= 0;
  }

  /** What this replica is at the moment. */
  public Standing standing() {
    return term.map(Term::standing).orElseGet(() -> new Standing(false, why));
  }

  /** Whether it has seen the lease, and all else that says who may lead. */
  boolean takesPart() {
    return seen.isPresent() && around.nomination().isSetUp();
  }

  /** Does what is due. */
  public Turn turn() {
    if (term.isEmpty()) {
      return follow();
    }
    Turn turn = term.get().turn();
    if (term.get().isOver()) {
      term = Optional.empty();
      why = "";
    }
    return turn;
  }

  private Turn follow() {
    if (around.hands().endAsked()) {
      giveBackWhatWasTakenUnknown();
      return new Done(0);
    }
    Optional<Versioned> now;
    try {
      now = around.store().read();
    } catch (IOException e) {
      couldNotRead = true;
      return cannot("the lease cannot be read: " + Log.why(e));
    }
    if (now.isEmpty()) {
      return vacate(Optional.empty());
    }
    see(now.get());
    if (term(highestTerm) != highestTerm) {
      highestTerm = now.get().lease().epoch(); // somebody has written the last number there is
    }
    if (now.get().lease().holder().isEmpty() && now.get().lease().epoch() < highestTerm) {
      return vacate(now);
    }
    Optional<String> objection =
        around
            .nomination()
            .objection()
            .or(() ->
                Optional.of("what runs the program does not answer")
                    .filter(silent -> !around.hands().answer()));
    Duration left = freeAt(seen.get()).minus(around.uptime().now());
    if (objection.isPresent()) {
      if (!left.isPositive()) {
        around.announcer().nobodyLeads(highestTerm, around.nomination()::excludes);
      }
      standBy(objection.get());
      return new Pause(timing.retry());
    }
    if (left.isPositive()) {
      standBy(whyItWaits(now.get().lease()));
      return new Pause(left);
    }
    Optional<String> late = around.nomination().objectionAfterAsking();
    if (late.isPresent()) {
      standBy(late.get());
      return new Pause(timing.retry());
    }
    return take(now.get());
  }

  /**
   * After an outage the holder may take the lease first. A Service still leads to that one, and
   * Kubernetes' controllers need up to a minute before they change it.
   */
  private Duration freeAt(Seen last) {
    if (couldNotRead && headStartEnds.isEmpty() && last.respected().isPositive()) {
      headStartEnds = Optional.of(around.uptime().now().plus(timing.headStart()));
    }
    couldNotRead = false;
    Duration runsOut = last.at().plus(last.respected());
    return headStartEnds.filter(end -> end.compareTo(runsOut) > 0).orElse(runsOut);
  }

  private String whyItWaits(Lease lease) {
    if (getsNoAnswers && lease.isHeldBy(around.identity())) {
      return "it gets no answer when it takes the lease, and lets others try first";
    }
    return lease
            .holder()
            .map(holder -> holder + " leads")
            .orElse("nobody has the lease, and who lost it may not know that yet")
        + patience(seen.get().respected());
  }

  /** Somebody may have written any number there, and then nobody takes over for that long. */
  private String patience(Duration lease) {
    return lease.compareTo(timing.lease()) <= 0
        ? ""
        : ", and may be silent for " + Timing.seconds(lease) + " by what the lease says";
  }

  /** The lease may be its own by an attempt whose answer was lost. */
  private void giveBackWhatWasTakenUnknown() {
    try {
      Optional<Versioned> now = around.store().read().filter(l -> isOwn(l.lease()));
      if (now.isPresent()) {
        Lease free = now.get().lease().withHolder(Optional.empty()).withDuration(GIVEN_BACK);
        CasResult _ = around.store().compareAndSet(Optional.of(now.get().version()), free);
      }
    } catch (IOException e) {
      log.say("the lease may be its own, and runs out: " + Log.why(e));
    }
  }

  /**
   * There is no lease, or one that was made by somebody who did not know the last term. If it was
   * deleted a leader may not know yet: so it is made anew without a holder, and counts like any
   * other for as long as it says.
   */
  private Turn vacate(Optional<Versioned> now) {
    Lease vacant =
        lease(Optional.empty(), Math.max(1, highestTerm))
            .withDuration(atLeastAsBefore(timing.lease()));
    try {
      if (around.store().compareAndSet(now.map(Versioned::version), vacant) instanceof Applied) {
        log.works();
      }
      return Turn.AGAIN_SOON;
    } catch (IOException e) {
      return cannot("there is no lease, and it cannot be made: " + Log.why(e));
    }
  }

  private Lease lease(Optional<String> holder, long number) {
    return new Lease(
        holder, number, 1, around.clock().instant(), timing.lease(), Set.of(), Optional.empty());
  }

  /**
   * Takes note of a change, and of when it was seen. A holder that is alive writes a new time: that
   * somebody has changed a label of the lease is no sign of its life.
   */
  private void see(Versioned now) {
    if (seen.isEmpty()) {
      around.announcer().knowsOfNoLeader();
    } else if (isRenewedByAnother(seen.get().lease().lease(), now.lease())) {
      around.announcer().anotherLeads();
    }
    if (now.lease().holder().isPresent() && !now.lease().isHeldBy(around.identity())) {
      othersTerm = Math.max(othersTerm, now.lease().epoch());
    }
    if (now.lease().holder().isPresent()
        && seen.filter(s -> s.lease().lease().equals(now.lease())).isPresent()) {
      seen = seen.map(s -> new Seen(now, s.at(), s.respected()));
    } else if (seen.isEmpty() || !seen.get().lease().version().equals(now.version())) {
      Duration respected = respected(now.lease());
      boolean edited =
          seen.filter(s -> s.lease().lease().renewedAt().equals(now.lease().renewedAt()))
              .isPresent();
      if ((edited || now.lease().holder().isEmpty()) && respected.isPositive()) {
        respected = atLeastAsBefore(respected);
      }
      seen = Optional.of(new Seen(now, around.uptime().now(), respected));
      headStartEnds = Optional.empty();
      highestTerm = Math.max(highestTerm, now.lease().epoch());
    }
  }

  private boolean isRenewedByAnother(Lease before, Lease now) {
    return now.holder().filter(before::isHeldBy).isPresent()
        && !now.isHeldBy(around.identity())
        && now.epoch() == before.epoch()
        && !now.renewedAt().equals(before.renewedAt());
  }

  /** For how long this state of the lease is respected from now on. */
  private Duration respected(Lease lease) {
    boolean nobodyElses = (isOwn(lease) && !getsNoAnswers) || isGivenBack(lease);
    if (nobodyElses && lease.epoch() >= highestTerm) {
      return Duration.ZERO;
    }
    // Somebody may have edited it: what a leader goes by is what the replicas were started with.
    boolean asWritten = lease.duration().compareTo(timing.lease()) > 0 || isTakenAgain(lease);
    Duration whole = asWritten ? lease.duration() : timing.lease();
    // To others each of its attempts is a sign of life. They need the time to wait that out first.
    return getsNoAnswers ? whole.plus(timing.headStart()) : whole;
  }

  /**
   * From one term to the next for the same time: that is a replica's word, and no edit. One that
   * gets no answers tries again soon after that time, however long others would wait.
   */
  private boolean isTakenAgain(Lease lease) {
    return seen.map(s -> s.lease().lease())
        .filter(before -> before.holder().isPresent() && before.epoch() < lease.epoch())
        .filter(before -> before.duration().equals(lease.duration()))
        .isPresent();
  }

  /**
   * By an attempt whose answer may have been lost, and not because somebody wrote its name there.
   */
  private boolean isOwn(Lease lease) {
    return lease.isHeldBy(around.identity())
        && lease.epoch() > othersTerm
        && (lease.epoch() == ledTerm
            || attempts.contains(lease.renewedAt().truncatedTo(ChronoUnit.MILLIS)));
  }

  /** Who lost the lease goes by what it wrote there, not by what was put in its place. */
  private Duration atLeastAsBefore(Duration now) {
    return seen.map(Seen::respected).filter(before -> before.compareTo(now) > 0).orElse(now);
  }

  private void standBy(String reason) {
    if (!reason.equals(why)) {
      log.say("stands by: " + reason);
      explain(reason);
    }
  }

  private Turn cannot(String reason) {
    log.fails(reason);
    if (!reason.equals(why)) {
      explain(reason);
    }
    return new Pause(timing.retry());
  }

  private void explain(String reason) {
    why = reason;
    around.announcer().follows(reason);
  }

  private Turn take(Versioned now) {
    Duration sent = around.uptime().now();
    boolean wasItsOwnUnknown = isOwn(now.lease()) && now.lease().epoch() > ledTerm;
    Lease mine = lease(Optional.of(around.identity()), highestTerm + 1);
    attempts.addLast(mine.renewedAt().truncatedTo(ChronoUnit.MILLIS));
    if (attempts.size() > ATTEMPTS_KEPT) {
      attempts.removeFirst();
    }
    try {
      switch (around.store().compareAndSet(Optional.of(now.version()), mine)) {
        case Applied taken -> {
          log.works();
          log.say("leads, term " + mine.epoch() + "; " + before(sent));
          highestTerm = mine.epoch();
          ledTerm = mine.epoch();
          getsNoAnswers = false;
          term = Optional.of(new Term(around, new Versioned(mine, taken.now().version()), sent));
        }
        case Conflict faster -> {
          getsNoAnswers |= wasItsOwnUnknown; // a proxy may send each write twice
          faster.now().ifPresent(this::see);
        }
      }
      return Turn.AGAIN_SOON;
    } catch (IOException e) {
      getsNoAnswers |= wasItsOwnUnknown;
      return cannot("the lease is free and cannot be taken: " + Log.why(e));
    }
  }

  /** Since when nobody led, and why. */
  private String before(Duration now) {
    Lease lease = seen.get().lease().lease();
    String time = Timing.seconds(now.minus(seen.get().at()));
    return lease
        .holder()
        .filter(holder -> !holder.equals(around.identity()))
        .map(holder -> "nothing was heard of %s for %s".formatted(holder, time))
        .orElse("nobody had the lease for " + time);
  }
}
