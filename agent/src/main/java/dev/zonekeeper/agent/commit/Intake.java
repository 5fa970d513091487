package dev.zonekeeper.agent.commit;

import dev.zonekeeper.agent.gateway.Commits;
import dev.zonekeeper.agent.gateway.NotCommittedException;
import java.time.Duration;
import java.util.Collection;
import java.util.Set;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Supplier;
import org.xbill.DNS.Name;

/**
 * Lets updates of one zone go to the leader's named, while they can be committed, and knows which
 * of them named may have applied that are not committed yet.
 */
final class Intake {

  /**
   * With all others that wait for one zone they are fewer than the messages that the server
   * handles: it has room for other zones.
   */
  private static final int MOST_HELD = 2_000;

  /** So many messages are at named, or wait to be committed: those that go alone can be many. */
  private static final int MOST_UNDER_WAY = 1_500;

  /** What named has, on its way to the members. Asked with the zone's lock held. */
  interface Head {

    /** Whether there are members enough for a commit, and all that it needs confirm. */
    boolean enoughRespond();

    /** Whether all updates have been read from named, and are committed. */
    boolean isSettled();

    /**
     * Blocks until all that named has applied by now is committed, and until it is sure that this
     * member still led when an update came.
     *
     * @param update the update's number; 0 for none
     * @return when it was known what to wait for, by {@link System#nanoTime}
     */
    long settle(long update) throws NotCommittedException, InterruptedException;
  }

  private final Name zone;
  private final ZoneTerm term;
  private final ReentrantLock lock;
  private final Head head;
  private final ZoneReader reader;
  private final UpdatesUnderWay updates;
  private final Duration waitLimit;
  private final Touched touched;
  private boolean draining;
  private int held;
  private long doubtEnds = System.nanoTime();

  /**
   * @param waitLimit how long an update waits until it may go
   */
  Intake(
      Name zone,
      ZoneTerm term,
      Head head,
      ZoneReader reader,
      UpdatesUnderWay updates,
      Duration waitLimit) {
    this.zone = zone;
    this.term = term;
    this.lock = term.lock();
    this.head = head;
    this.reader = reader;
    this.updates = updates;
    this.waitLimit = waitLimit;
    this.touched = new Touched(zone);
  }

  /** See {@link Commits#awaitMembers}. */
  void awaitMembers() throws NotCommittedException, InterruptedException {
    lock.lock();
    try {
      if (mustBeHeld() && held >= MOST_HELD) {
        throw new NotCommittedException("too many wait for the members of zone " + zone);
      }
      held++;
      try {
        long deadline = deadline();
        while (mustBeHeld()) {
          await(deadline, "too few members are in sync, or they do not confirm in time");
        }
      } finally {
        held--;
      }
    } finally {
      lock.unlock();
    }
  }

  /** See {@link Commits#applying}; for the cluster's own updates, too. */
  Commits.Applying applying(Collection<Name> names)
      throws NotCommittedException, InterruptedException {
    return take(names, updates::take);
  }

  /**
   * Blocks until the members have confirmed that this one still leads. The zone stays settled,
   * however many ask.
   *
   * @return as {@link Commits.Applying#settle}
   */
  long confirmTerm() throws NotCommittedException, InterruptedException {
    try (Commits.Applying question = take(Set.of(), updates::takeQuestion)) {
      return question.settle();
    }
  }

  private Commits.Applying take(Collection<Name> names, Supplier<UpdatesUnderWay.One> one)
      throws NotCommittedException, InterruptedException {
    long deadline = deadline();
    while (true) {
      reader.raise(deadline);
      lock.lock();
      try {
        if (draining) {
          throw new NotCommittedException("this member is handing over");
        }
        while (!term.isOver() && !head.enoughRespond()) {
          await(deadline, "too few members are in sync to commit an update");
        }
        term.failIfOver();
        if (reader.isRaised()) {
          touched.add(names);
          return new Handle(one.get(), names, term.ended());
        }
      } finally {
        lock.unlock();
      }
    }
  }

  /** Updates that have not reached named are turned away from now on. */
  void takeNoMore() {
    term.locked(() -> draining = true);
  }

  private long deadline() {
    return System.nanoTime() + waitLimit.toNanos();
  }

  // All below: with the lock held.

  /** A term begins, or goes on in a higher epoch. */
  void open() {
    draining = false;
    if (updates.areAllAnswered()) {
      touched.clear();
    }
  }

  /** Whether named surely has nothing that is not committed. */
  boolean showsNothingNew() {
    return head.isSettled() && System.nanoTime() - doubtEnds >= 0;
  }

  /** Whether an answer about one of these names may show what is not committed. */
  boolean mayShow(Set<Name> asked) {
    return touched.concerns(asked);
  }

  private boolean mustBeHeld() {
    return !term.isOver() && (!head.enoughRespond() || updates.unanswered() >= MOST_UNDER_WAY);
  }

  private void await(long deadline, String otherwise)
      throws NotCommittedException, InterruptedException {
    term.awaitUntil(deadline, "zone " + zone + ": " + otherwise);
  }

  /** An update that was taken in a term. */
  private final class Handle implements Commits.Applying {
    private final UpdatesUnderWay.One update;
    private final Collection<Name> names;
    private final long takenIn;
    private boolean isAnswered;

    private Handle(UpdatesUnderWay.One update, Collection<Name> names, long takenIn) {
      this.update = update;
      this.names = names;
      this.takenIn = takenIn;
    }

    @Override
    public long settle() throws NotCommittedException, InterruptedException {
      lock.lock();
      try {
        isAnswered = true;
        update.leaveNamed();
        if (takenIn != term.ended()) {
          throw new NotCommittedException("this member did not lead all the time");
        }
        long readAt = head.settle(update.number());
        touched.remove(names);
        return readAt;
      } finally {
        lock.unlock();
      }
    }

    @Override
    public void withdraw() {
      term.locked(() -> {
        isAnswered = true;
        touched.remove(names);
      });
    }

    @Override
    public void close() {
      term.locked(() -> {
        update.answer();
        if (!isAnswered) {
          doubtEnds = System.nanoTime() + Commits.DOUBT.toNanos();
        }
        if (updates.areAllAnswered() && showsNothingNew()) {
          touched.clear(); // the names of updates that failed are in it yet
        }
        if (draining || updates.unanswered() == MOST_UNDER_WAY - 1) {
          term.changed();
        }
      });
    }
  }
}
