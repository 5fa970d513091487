package dev.zonekeeper.agent.gateway;

import dev.zonekeeper.dns.net.DnsPool;
import dev.zonekeeper.dns.net.NotSentException;
import java.time.Duration;
import java.util.Optional;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * The way of a message to whoever leads: handled here, forwarded, or held until there is a leader.
 * As long as it is certain that nothing has happened, it is tried again, for a bounded time.
 */
final class LeaderRoute {
  private static final String NO_LEADER = "no leader: ";
  private static final String HELD_BACK = "held back at the leader: ";

  /** What to do with a message once it is known where the leader is. */
  interface Attempt {

    /**
     * This member leads.
     *
     * @throws NotSentException nothing has happened: try again
     */
    Answer here(Leadership.Here view) throws NotSentException, InterruptedException;

    /**
     * Another member leads.
     *
     * @throws NotSentException nothing has happened: try again
     */
    Answer there(Leadership.There view, DnsPool leader)
        throws NotSentException, InterruptedException;

    /** Whether its answer may be {@link Answer.Later} while nobody leads. */
    default boolean mayGoOnLater() {
      return false;
    }
  }

  /** Where a message came in. */
  enum Origin {
    /** From a client: it may be forwarded. */
    CLIENT,
    /** From another member's gateway: it is never forwarded again. */
    PEER,
    /** From another member's named, which follows this one: nor is that. */
    MEMBER
  }

  private static final Duration FIRST_PAUSE = Duration.ofMillis(10);
  private static final Duration LONGEST_PAUSE = Duration.ofMillis(100);

  /** A member that forwards holds the message itself; here it is only bridged over a change. */
  private static final int PEER_HOLD_FRACTION = 4;

  private final Leadership leadership;
  private final ViewChanges changes;
  private final Forwarding forwarding;
  private final Duration writeHold;
  private final GatewayCounters counters;
  private final LongSupplier nanoTime;

  LeaderRoute(
      Leadership leadership,
      Forwarding forwarding,
      Duration writeHold,
      GatewayCounters counters,
      LongSupplier nanoTime) {
    this.leadership = leadership;
    this.changes = new ViewChanges(leadership, writeHold);
    this.forwarding = forwarding;
    this.writeHold = writeHold;
    this.counters = counters;
    this.nanoTime = nanoTime;
  }

  /**
   * Takes a message that has just arrived to the leader. The hold counts from now, however long an
   * attempt takes: an update that is sent on after its client has given up may undo the next one.
   */
  Answer take(Origin origin, Attempt attempt) throws InterruptedException {
    return new Way(origin, attempt).from(leadership.now(), Optional.empty());
  }

  /** That of one message. */
  private final class Way {
    private final Origin origin;
    private final Attempt attempt;
    private final Supplier<Duration> hold;
    private Duration pause = FIRST_PAUSE;
    private boolean held;

    Way(Origin origin, Attempt attempt) {
      this.origin = origin;
      this.attempt = attempt;
      this.hold = holdFromNow(origin);
    }

    /** Goes on with the attempt that was begun in that view, or begins one. */
    Answer from(Leadership.View view, Optional<Answer.Step> begun) throws InterruptedException {
      while (true) {
        String why;
        Duration wait = pause;
        try {
          if (begun.isPresent()) {
            return onThisWay(view, begun.get().take());
          }
          switch (view) {
            case Leadership.Here here -> {
              return onThisWay(view, attempt.here(here));
            }
            case Leadership.There there -> {
              if (origin != Origin.CLIENT) {
                return Answer.notLeader("this member does not lead, " + there.member() + " does");
              }
              return onThisWay(view, attempt.there(there, forwarding.to(there.member())));
            }
            case Leadership.Nobody nobody -> {
              why = nobody.why();
              wait = writeHold;
            }
          }
        } catch (NotSentException e) {
          why = e.getMessage();
          pause = min(pause.multipliedBy(2), LONGEST_PAUSE);
        }
        Duration left = hold.get();
        if (!left.isPositive()) {
          return Answer.notLeader(inFull(why, view));
        }
        if (!held) {
          held = true;
          counters.held();
        }
        if (view instanceof Leadership.Nobody nobody && attempt.mayGoOnLater()) {
          return new Answer.Later(changes.from(view, left), () -> after(nobody));
        }
        leadership.awaitOther(view, min(wait, left));
        view = leadership.now();
        begun = Optional.empty();
      }
    }

    private Answer after(Leadership.Nobody nobody) throws InterruptedException {
      return hold.get().isPositive()
          ? from(leadership.now(), Optional.empty())
          : Answer.notLeader(inFull(nobody.why(), nobody));
    }

    /** What fails later is tried again, too. */
    private Answer onThisWay(Leadership.View view, Answer answer) {
      return answer instanceof Answer.Later later
          ? new Answer.Later(later.event(), () -> from(view, Optional.of(later.next())))
          : answer;
    }
  }

  /** Tells what is left of the hold of a message that has just arrived; at last less than none. */
  Supplier<Duration> holdFromNow(Origin origin) {
    Duration hold = origin == Origin.CLIENT ? writeHold : writeHold.dividedBy(PEER_HOLD_FRACTION);
    long deadline = nanoTime.getAsLong() + hold.toNanos();
    return () -> Duration.ofNanos(deadline - nanoTime.getAsLong());
  }

  private static String inFull(String why, Leadership.View view) {
    if (why.startsWith(NO_LEADER) || why.startsWith(HELD_BACK)) {
      return why; // a peer's
    }
    return (view instanceof Leadership.Here ? HELD_BACK : NO_LEADER) + why;
  }

  /** Whether this member leads no more in the epoch in which a message was begun. */
  boolean changedSince(Leadership.Here view) {
    return !leadership.now().equals(view);
  }

  /** Whether another may have led since. The next epoch has one leader, so not if that is here. */
  boolean isOvertaken(Leadership.Here view) {
    return !(leadership.now() instanceof Leadership.Here now) || now.epoch() > view.epoch() + 1;
  }

  private static Duration min(Duration one, Duration other) {
    return one.compareTo(other) <= 0 ? one : other;
  }
}
