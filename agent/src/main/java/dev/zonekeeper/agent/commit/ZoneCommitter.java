package dev.zonekeeper.agent.commit;

import dev.zonekeeper.agent.gateway.NotCommittedException;
import dev.zonekeeper.cluster.catalog.ZoneSpec;
import dev.zonekeeper.core.MemberId;
import dev.zonekeeper.core.ZoneCommit;
import dev.zonekeeper.core.ZoneSerial;
import dev.zonekeeper.core.ZoneSerials;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.locks.ReentrantLock;
import org.xbill.DNS.Name;

/**
 * The head of one zone under confirmation, in the leader's terms.
 *
 * <p>The {@link Intake} lets updates go to named, a {@link ZoneReader} reads what they have
 * changed, and every {@link MemberFeed} sends the latest that is known. What arrives meanwhile
 * rides on the next read. Whoever waits is released by the {@link CommitLine}.
 */
final class ZoneCommitter implements ZoneReader.Readers, Intake.Head {
  private static final Duration LOOK_AGAIN = Duration.ofMillis(50);

  private static final int MOST_QUERIES = 1_000;

  private final Name zone;
  private final String id;
  private final ZoneSerials serials;
  private final CommitDesk desk;
  private final ZoneTerm term = new ZoneTerm();
  private final ReentrantLock lock = term.lock();
  private final CommitLine line;
  private final ZoneReader reader;
  private final Waiters waiters = new Waiters(lock);
  private final UpdatesUnderWay updates = new UpdatesUnderWay();
  private final Intake intake;
  private final Feeds feeds;

  private Optional<ZoneSerial> announced = Optional.empty();
  private volatile boolean isBeingMade;
  private volatile Optional<ZoneSerial> goesBy = Optional.empty();
  private boolean hadHead;

  /** Makes the committer of a zone; it does nothing before {@link #open}. */
  ZoneCommitter(ZoneSpec spec, CommitDesk desk) {
    this.zone = spec.zone();
    this.id = spec.id();
    this.serials = spec.serials();
    this.desk = desk;
    this.line = new CommitLine(serials, desk.room());
    this.reader = new ZoneReader(spec, term, line, updates, desk, this);
    this.intake = new Intake(zone, term, this, reader, updates, desk.settings().waitLimit());
    this.feeds = new Feeds(target -> new MemberFeed(target, this, lock, desk), this::isNeeded);
  }

  Name zone() {
    return zone;
  }

  String id() {
    return id;
  }

  /** Whether it commits this very zone, and not another of that name. */
  boolean isOf(ZoneSpec spec) {
    return id.equals(spec.id()) && serials.equals(spec.serials());
  }

  /** Whether nobody may ever change the zone. One that is being made may be static only for now. */
  boolean isStatic() {
    return serials instanceof ZoneSerials.Fixed && !isBeingMade;
  }

  /** See {@link ZoneReader#namesEmptied}. */
  long namesEmptied() {
    return reader.namesEmptied();
  }

  /** Whether the zone is still being made. */
  void making(boolean stillMaking) {
    isBeingMade = stillMaking;
  }

  /** Whether commits can do without a member that does not confirm this zone. */
  @Override
  public boolean isBeingMade() {
    return isBeingMade;
  }

  /**
   * Whether it is being made, and no member was told of it yet. That takes a commit of the catalog,
   * which may need a member that is to come in: so none has to hold it for that.
   */
  boolean isNothingYet() {
    return term.read(() -> isBeingMade && !hadHead && line.head().isEmpty());
  }

  /** The serial of a catalog that does not have the zone any more; empty while it stays. */
  Optional<ZoneSerial> goesBy() {
    return goesBy;
  }

  void goesBy(ZoneSerial catalog) {
    goesBy = Optional.of(catalog);
  }

  /** A term begins, or goes on in a higher epoch. */
  void open(long newEpoch, Set<MemberId> waitsFor, int required) {
    term.locked(() -> {
      hadHead |= line.head().isPresent();
      line.begin(newEpoch, waitsFor, required);
      term.begin();
      goesBy = Optional.empty();
      intake.open();
      feeds.forgetAll();
      waiters.makeAllRiders();
      reader.beginAnew();
      term.changed();
    });
  }

  /** The term is over; whoever waits gets the reason. */
  void close(String why) {
    term.locked(() -> {
      term.end(why);
      goesBy = Optional.empty();
      waiters.failAll(why);
      line.forgetChanges();
      feeds.forgetAll();
      term.changed();
    });
  }

  /** Closes it, unless it has a serial of this epoch or the term is over. */
  boolean closeIfNotRaised() {
    return term.read(() -> {
      boolean closes = !term.isOver() && line.head().isEmpty();
      if (closes) {
        close("zone " + zone + " is not served now");
      }
      return closes;
    });
  }

  void waitFor(Set<MemberId> members, int required) {
    term.locked(() -> {
      if (!term.isOver()) {
        line.waitFor(members, required);
        release();
        term.changed(); // for updates that are held
      }
    });
  }

  /** Makes sure that these members are sent what they lack, and no others. */
  void feed(Set<MemberFeed.Target> targets) {
    term.locked(() -> {
      feeds.to(targets);
    });
  }

  /** Those of whom it has told that they lag, and not that they respond. */
  Set<MemberId> saidToLag() {
    return term.read(feeds::saidToLag);
  }

  Intake intake() {
    return intake;
  }

  /** Blocks until the zone's serial is of this epoch; does nothing when it is. */
  void raise(long deadline) throws NotCommittedException, InterruptedException {
    reader.raise(deadline);
  }

  /**
   * Blocks until each member that commits wait for has that serial, or a later one, or does not
   * confirm: it leaves the in-sync set when another comes in, at the latest.
   */
  void awaitHeldByWhoAnswers(ZoneSerial serial, long deadline)
      throws NotCommittedException, InterruptedException {
    lock.lock();
    try {
      while (!isHeldByWhoAnswers(serial)) {
        term.failIfOver();
        if (deadline - System.nanoTime() <= 0) {
          throw new NotCommittedException("zone " + zone + ": it could not be read in time");
        }
        if (!isRead(serial)) {
          reader.want();
        }
        term.await(LOOK_AGAIN);
      }
    } finally {
      lock.unlock();
    }
  }

  private boolean isHeldByWhoAnswers(ZoneSerial serial) {
    ZoneCommit now = line.commit();
    return isRead(serial)
        && now.waitsFor().stream()
            .allMatch(member -> now.hasConfirmed(member, serial) || feeds.lags(member));
  }

  private boolean isRead(ZoneSerial serial) {
    return line.commit().head().filter(head -> head.isAtLeast(serial)).isPresent();
  }

  /** Blocks until the zone is of that epoch, and all that named has of it is committed. */
  void awaitHeld(long epoch, long deadline) throws NotCommittedException, InterruptedException {
    while (true) {
      raise(deadline);
      lock.lock();
      try {
        term.failIfOver();
        if (line.epoch() != epoch) {
          throw new NotCommittedException("another epoch has begun");
        }
        if (reader.isRaised() && isSettled()) {
          return;
        }
        reader.want();
        await(deadline, "not all members hold it in time");
      } finally {
        lock.unlock();
      }
    }
  }

  /**
   * Blocks, for the answer to a query, until all that named has applied by now is committed. Where
   * nothing can be committed now, only what is committed already is shown.
   *
   * @param asked the names that the answer is about
   */
  void settleForRead(Set<Name> asked) throws NotCommittedException, InterruptedException {
    lock.lock();
    try {
      if (!term.isOver() && !enoughRespond() && !intake.showsNothingNew()) {
        if (line.commit().committed().isPresent() && !intake.mayShow(asked)) {
          return;
        }
        throw new NotCommittedException(
            "too few members are in sync to commit what zone " + zone + " holds");
      }
      if (!intake.showsNothingNew() && waiters.size() - updates.unanswered() >= MOST_QUERIES) {
        throw new NotCommittedException("too many wait for the members of zone " + zone);
      }
      settle(0);
    } finally {
      lock.unlock();
    }
  }

  @Override
  public long settle(long update) throws NotCommittedException, InterruptedException {
    term.failIfOver();
    if (intake.showsNothingNew() && line.commit().ledAfter(update)) {
      return System.nanoTime();
    }
    reader.want();
    return await(Optional.empty(), update);
  }

  void awaitCommitted(long serial) throws NotCommittedException, InterruptedException {
    lock.lock();
    try {
      term.failIfOver();
      ZoneSerial asked = new ZoneSerial(serial);
      boolean ofThisEpoch = line.isOfThisEpoch(asked);
      ZoneCommit now = line.commit();
      if (ofThisEpoch ? now.isCommitted(asked) : now.isSettled()) {
        return;
      }
      reader.want();
      await(ofThisEpoch ? Optional.of(asked) : Optional.empty(), 0);
    } finally {
      lock.unlock();
    }
  }

  /** Blocks until a serial of this epoch is committed, and with it all that the term began with. */
  void awaitFirstCommit() throws NotCommittedException, InterruptedException {
    long deadline = System.nanoTime() + desk.settings().waitLimit().toNanos();
    while (committed().isEmpty()) {
      raise(deadline);
      Optional<ZoneSerial> head = head();
      if (head.isPresent()) {
        awaitCommitted(head.get().value());
      }
    }
  }

  /** named says that the zone has changed without an update. A zone to be raised is read then. */
  void changedByItself() {
    term.locked(() -> {
      if (!term.isOver() && line.head().isPresent()) {
        reader.want();
      }
    });
  }

  /**
   * Blocks until no update is under way, all is committed, and all who wait for that know, or the
   * time is over.
   */
  boolean drained(long deadline) throws InterruptedException {
    lock.lock();
    try {
      while (!term.isOver() && (!updates.areAllAnswered() || !waiters.isEmpty())) {
        long left = deadline - System.nanoTime();
        if (left <= 0) {
          return false;
        }
        term.await(Duration.ofNanos(left));
      }
      return true;
    } finally {
      lock.unlock();
    }
  }

  Optional<ZoneSerial> committed() {
    return term.read(() -> line.commit().committed());
  }

  /** The last serial read from named; empty while the zone is not of this epoch. */
  Optional<ZoneSerial> head() {
    return term.read(() -> term.isOver() ? Optional.empty() : line.commit().head());
  }

  /** Whether a member that answers has confirmed the serial, or a later one. */
  boolean hasConfirmed(MemberId member, ZoneSerial serial) {
    return term.read(
        () -> !term.isOver() && line.commit().hasConfirmed(member, serial) && !feeds.lags(member));
  }

  // What the feeds ask and tell, with the lock held.

  /**
   * What a member should hold now: all, or what is committed. Empty if there is nothing to ask it.
   *
   * @param holds what it has, as far as is known or under way
   * @param said what it has by its own word
   * @param heard how many updates had been taken when it was asked last
   * @param isMissed whether it has to be asked in any case: it did not answer before, and nobody
   *     knows otherwise that it is back
   */
  Optional<CommitLine.Outgoing> outgoing(
      boolean committedOnly,
      Optional<ZoneSerial> holds,
      Optional<ZoneSerial> said,
      long heard,
      boolean isMissed) {
    boolean isToBeAsked = isMissed || (!committedOnly && waiters.lastUpdate() > heard);
    return term.isOver()
        ? Optional.empty()
        : line.outgoing(committedOnly, holds, said, isToBeAsked, updates.taken());
  }

  /** Whether commits wait for the member. */
  boolean isNeeded(MemberId member) {
    return !term.isOver() && line.commit().waitsFor().contains(member);
  }

  /** A member has confirmed a request, with what it holds. */
  void confirmed(CommitLine.Outgoing request, MemberId member, ZoneSerial serial) {
    if (!term.isOver() && line.epoch() == request.epoch()) {
      line.confirmed(request, member, serial);
      release();
      term.changed();
    }
  }

  /** A feed has room again. */
  void feedMoved() {
    term.changed();
  }

  // What is done with what was read.

  @Override
  public boolean haveRoom() {
    return !feeds.allNeededAreFull();
  }

  @Override
  public boolean isAwaited() {
    return !waiters.isEmpty();
  }

  @Override
  public List<Waiters.Waiter> riders() {
    return waiters.riders();
  }

  @Override
  public void changed() {
    feeds.pokeAll();
    term.changed();
  }

  @Override
  public void hasRead(List<Waiters.Waiter> riders) {
    term.changed(); // all may be settled now, though nothing was new
    line.commit().head().ifPresent(now -> riders.forEach(w -> w.rideTo(now)));
    release();
    feeds.pokeAll(); // for those whose update has changed nothing
  }

  // All below: with the lock held.

  @Override
  public boolean isSettled() {
    return updates.areAllRead() && line.commit().isSettled();
  }

  @Override
  public boolean enoughRespond() {
    ZoneCommit now = line.commit();
    return now.waitsFor().size() + 1 >= now.required() && !feeds.anyNeededLags();
  }

  private void release() {
    ZoneCommit now = line.commit();
    if (now.committed().isEmpty()) {
      return;
    }
    if (waiters.release(now)) {
      term.changed();
    }
    if (isSettled() && now.head().filter(feeds::allHold).isPresent()) {
      line.forgetChanges();
    }
    if (!now.committed().equals(announced)) {
      announced = now.committed();
      feeds.pokeAll();
      desk.committed(zone, announced.get());
    }
  }

  /** Blocks until it is committed; returns when its serial became known. */
  private long await(Optional<ZoneSerial> serial, long update)
      throws NotCommittedException, InterruptedException {
    boolean isFirst = waiters.isEmpty();
    Waiters.Waiter waiter = waiters.add(serial, update);
    if (isFirst) {
      feeds.pokeAll(); // what was not urgent is now
    }
    if (!waiter.await(desk.settings().waitLimit().toNanos())) {
      term.changed();
      throw new NotCommittedException(waiter.failure().orElseGet(this::whoIsMissing));
    }
    return waiter.readAt();
  }

  private String whoIsMissing() {
    ZoneCommit now = line.commit();
    return "not enough members confirmed it in time: "
        + (now.waitsFor().size() + 1 < now.required()
            ? "too few are in sync"
            : "waiting for " + now.waitsFor());
  }

  private void await(long deadline, String otherwise)
      throws NotCommittedException, InterruptedException {
    term.awaitUntil(deadline, "zone " + zone + ": " + otherwise);
  }
}
