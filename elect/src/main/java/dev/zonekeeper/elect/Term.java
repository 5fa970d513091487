package dev.zonekeeper.elect;

import dev.zonekeeper.cluster.lease.LeaseStore.Applied;
import dev.zonekeeper.cluster.lease.LeaseStore.Conflict;
import dev.zonekeeper.cluster.lease.LeaseStore.Versioned;
import dev.zonekeeper.core.Lease;
import dev.zonekeeper.elect.Hands.Ended;
import dev.zonekeeper.elect.Hands.NotYet;
import dev.zonekeeper.elect.Hands.Running;
import dev.zonekeeper.elect.Turn.Done;
import dev.zonekeeper.elect.Turn.Pause;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;

/**
 * One replica's term as the leader. It renews the lease while the program runs, and gives it back
 * when the program is gone. The program never runs for longer than others respect the lease,
 * counted from when the last renewal was <em>sent</em>; {@link Hands} sees to that, also when this
 * process stands still.
 */
final class Term {
  private static final Duration GIVE_BACK_AGAIN = Duration.ofMillis(200);

  /** More than a script may take that says who leads. */
  private static final Duration TO_BEGIN = Duration.ofSeconds(15);

  private final Surroundings around;
  private final Timing timing;
  private final Log log;
  private final long number;
  private final Duration began;

  /** The lease as this replica wrote it last, by the version that it has now. */
  private Versioned lease;

  /** When the last renewal was sent that succeeded. */
  private volatile Duration renewed;

  private Duration tried;

  /** When {@link Hands} were told of the last renewal. */
  private Duration told;

  /** Somebody else has the lease. */
  private volatile boolean lost;

  /** Why the program is being ended; empty while it is not. */
  private volatile Optional<String> ending = Optional.empty();

  private boolean announced;
  private boolean didNotBegin;

  /** The program was ended for want of a renewal, though the answer to one may have come since. */
  private boolean ranOut;

  private int triesToGiveBack = 2;
  private volatile boolean over;

  /** What somebody did to the lease, once it was looked into. */
  private Optional<Versioned> lookedInto = Optional.empty();

  /**
   * Begins it: the program is started.
   *
   * @param lease as this replica has taken it
   * @param sent when it sent that
   */
  Term(Surroundings around, Versioned lease, Duration sent) {
    this.around = around;
    this.timing = around.timing();
    this.log = around.log();
    this.number = lease.lease().epoch();
    this.began = around.uptime().now();
    this.lookedInto = Optional.of(lease);
    renewed(lease, sent);
  }

  private void renewed(Versioned now, Duration sent) {
    lease = now;
    renewed = sent;
    tried = sent;
    told = around.uptime().now();
    around.hands().lead(number, sent.plus(timing.end()), sent.plus(timing.kill()));
  }

  /** The program is gone, and the lease given back, lost, or left to run out. */
  boolean isOver() {
    return over;
  }

  Candidate.Standing standing() {
    boolean leads = mayLead() && around.hands().state() instanceof Running;
    return new Candidate.Standing(leads, ending.orElse("it leads, term " + number));
  }

  private boolean mayLead() {
    return isValid() && ending.isEmpty() && !over;
  }

  private boolean isValid() {
    return !lost && around.uptime().now().compareTo(renewed.plus(timing.end())) < 0;
  }

  /** Does what is due. */
  Turn turn() {
    Hands hands = around.hands();
    if (hands.state() instanceof Ended ended) {
      return end(ended);
    }
    if (ending.isEmpty()) {
      reasonToEnd()
          .ifPresent(reason -> end(reason, didNotBegin ? Duration.ZERO : around.stopWithin()));
    }
    if (!announced && mayLead() && hands.state() instanceof Running) {
      announced = true;
      around.announcer().leads(number, this::mayLead);
    }
    if (!isValid()) {
      return new Pause(timing.retry());
    }
    Duration due = tried.plus(timing.retry()).minus(around.uptime().now());
    return due.isPositive() && !isTakenAway() ? new Pause(due) : renew();
  }

  private Optional<String> reasonToEnd() {
    if (around.hands().endAsked()) {
      return Optional.of("it was told to end");
    }
    if (!isValid()) {
      return Optional.of("it could not renew the lease for " + Timing.seconds(timing.end()));
    }
    if (around.hands().state() instanceof NotYet
        && around.uptime().now().minus(began).compareTo(TO_BEGIN) > 0) {
      didNotBegin = true;
      return Optional.of("it has not begun within " + Timing.seconds(TO_BEGIN));
    }
    return around.nomination().objection();
  }

  /** A look costs nothing, and a renewal tells whether it is so. */
  private boolean isTakenAway() {
    try {
      Optional<Versioned> now = around.store().read();
      boolean news =
          now.filter(l -> l.lease().isHeldBy(around.identity())).isEmpty()
              && !now.equals(lookedInto);
      lookedInto = now;
      return news;
    } catch (IOException e) {
      return false;
    }
  }

  private Turn renew() {
    Duration sent = around.uptime().now();
    boolean heard = around.hands().answer();
    if (!heard && sent.minus(told).compareTo(timing.retry().dividedBy(2)) < 0) {
      return Turn.AGAIN_SOON; // after a slow renewal the next is due at once
    }
    tried = sent;
    if (!heard) {
      if (ending.isEmpty()) { // else it is busy with that
        log.fails("the lease is not renewed: what runs the program does not answer");
      }
      return Turn.AGAIN_SOON;
    }
    Lease next = lease.lease().next(around.clock().instant());
    try {
      switch (around.store().compareAndSet(Optional.of(lease.version()), next)) {
        case Applied applied -> {
          log.works();
          renewed(new Versioned(next, applied.now().version()), sent);
        }
        case Conflict other -> resolve(other.now());
      }
    } catch (IOException e) {
      log.fails("the lease cannot be renewed: " + Log.why(e));
    }
    return Turn.AGAIN_SOON;
  }

  /** Its name in a later term is what somebody has written over another's. */
  private boolean isOfThisTerm(Lease found) {
    return found.isHeldBy(around.identity()) && found.epoch() <= number;
  }

  /** The lease is not as this replica left it. */
  private void resolve(Optional<Versioned> now) throws IOException {
    Optional<Lease> found = now.map(Versioned::lease);
    boolean mine = found.filter(this::isOfThisTerm).isPresent();
    boolean nobodys = found.flatMap(Lease::holder).isEmpty();
    boolean later = found.filter(l -> l.epoch() > number).isPresent();
    if (mine) {
      // A renewal came through whose answer did not, or somebody has edited the rest.
      lease = new Versioned(lease.lease(), now.get().version());
      tried = renewed;
    } else if (nobodys && !later && isValid()) {
      restore(now);
    } else {
      lost = true;
      end(found.flatMap(Lease::holder).orElse("another one") + " has led since", Duration.ZERO);
    }
  }

  /**
   * Somebody has deleted the lease, or its holder. Others respect it for a while, so that who leads
   * can put it right.
   */
  private void restore(Optional<Versioned> now) throws IOException {
    Duration sent = around.uptime().now();
    Lease next = lease.lease().next(around.clock().instant());
    switch (around.store().compareAndSet(now.map(Versioned::version), next)) {
      case Applied restored -> {
        log.say("somebody took the lease away: it is put right");
        renewed(new Versioned(next, restored.now().version()), sent);
      }
      case Conflict other -> tried = renewed; // at once again, with what is there now
    }
  }

  private void end(String reason, Duration within) {
    log.say("leads no more: " + reason);
    ending = Optional.of(reason);
    around.hands().end(within);
    announceTheEnd(reason);
  }

  private void announceTheEnd(String reason) {
    if (isUnrenewed() && !lost) {
      around.announcer().knowsOfNoLeader();
    }
    around.announcer().follows(reason);
  }

  private boolean isUnrenewed() {
    return ranOut || !isValid();
  }

  private Turn end(Ended ended) {
    if (ending.isEmpty()) {
      ranOut = !ended.byItself();
      String reason = ended.byItself() ? "its program has ended" : "its program was ended in time";
      log.say("leads no more: %s, with exit code %d".formatted(reason, ended.code()));
      ending = Optional.of(reason);
      announceTheEnd(reason);
    }
    boolean leaves = didNotBegin || ended.byItself() || around.hands().endAsked();
    // Who could not renew it takes it again if it can: a Service still leads here.
    over = lost || (!leaves && isUnrenewed()) || isGivenBack();
    if (!over) {
      return new Pause(GIVE_BACK_AGAIN);
    }
    if (didNotBegin) {
      return new Done(1);
    }
    return leaves ? new Done(ended.code()) : Turn.AGAIN_SOON;
  }

  /** Tries to; true, too, after the last attempt. */
  private boolean isGivenBack() {
    triesToGiveBack--;
    Lease free =
        lease
            .lease()
            .withHolder(Optional.empty())
            .withDuration(Candidate.GIVEN_BACK)
            .next(around.clock().instant());
    try {
      if (around.store().compareAndSet(Optional.of(lease.version()), free) instanceof Conflict other
          && other.now().map(Versioned::lease).filter(this::isOfThisTerm).isPresent()) {
        lease = new Versioned(lease.lease(), other.now().get().version());
        return triesToGiveBack == 0;
      }
      return true;
    } catch (IOException e) {
      if (triesToGiveBack == 0) {
        log.say("the lease could not be given back, and runs out: " + Log.why(e));
      }
      return triesToGiveBack == 0;
    }
  }
}
