package dev.zonekeeper.agent.follow;

import dev.zonekeeper.agent.changes.ChangeLog;
import dev.zonekeeper.agent.commit.DeltaLog;
import dev.zonekeeper.agent.commit.Room;
import dev.zonekeeper.cluster.catalog.ZoneSpec;
import dev.zonekeeper.core.ZoneSerial;
import dev.zonekeeper.dns.CommitRequest;
import dev.zonekeeper.dns.Delta;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.xbill.DNS.Name;
import org.xbill.DNS.SOARecord;

/**
 * One zone at a follower: what the leader wants it to hold, what is in the change log, and what the
 * local named holds.
 *
 * <p>A change that follows on what this member holds goes to the change log, is durable then, and
 * named pulls it a moment later. All else is held when named has it: a thread pulls while a commit
 * request waits; the leader asks again.
 */
final class FollowedZone implements Puller.Zone {
  private static final Logger LOG = LoggerFactory.getLogger(FollowedZone.class);
  private static final Duration ASK_AGAIN = Duration.ofMillis(250);

  private static final int STEP_OCTETS = 60_000;
  private static final Duration WORD_COUNTS = Duration.ofMinutes(1);

  /** A named that is so far behind the change log is waited for. */
  private static final Duration BEHIND_LIMIT = Duration.ofSeconds(1);

  /** So long the leader may take to say how named gets on from where it is. */
  private static final Duration LEADER_LIMIT = Duration.ofMillis(300);

  private final Name zone;
  private final String id;
  private final LocalZones named;
  private final Resync resync;
  private final Backlog backlog;
  private final Predicate<Name> onLoss;
  private final ReentrantLock lock = new ReentrantLock();
  private final Condition changed = lock.newCondition();

  private final DeltaLog deltas;
  private final Puller puller;

  private Optional<ZoneSerial> served = Optional.empty();
  private Optional<Goal> goal = Optional.empty();

  /** The goal is nobody's but the log's: over when named has all that is in it, or more. */
  private boolean goalIsBacklog;

  private long behindSince;
  private int requests;

  /** When a leader said last what there shall be. */
  private long toldAt = System.nanoTime();

  /** Transfers to named that are under way, of what is not in the log, and where the last leads. */
  private int relays;

  private Optional<ZoneSerial> relayed = Optional.empty();
  private boolean hasLost;

  /** The leader has yet to be told where named is, since it began or since the last relay. */
  private boolean asksFirst = true;

  /** When it was told first, and will answer in a moment. */
  private Optional<Long> askedAt = Optional.empty();

  private int forgotten;
  private boolean leads;
  private boolean hasHeld;

  /**
   * Makes it; nothing is pulled before somebody asks for it.
   *
   * @param id which zone of that name
   * @param onLoss told when named no longer has what the backlog follows on; true when nobody
   *     counts on this member's data any more
   */
  FollowedZone(
      Name zone,
      String id,
      LocalZones named,
      Resync resync,
      Backlog backlog,
      Pace pace,
      Room room,
      Predicate<Name> onLoss) {
    this.zone = zone;
    this.id = id;
    this.named = named;
    this.resync = resync;
    this.backlog = backlog;
    this.deltas = new DeltaLog(room);
    this.onLoss = onLoss;
    this.puller = new Puller(zone, this, named, resync, backlog, pace, lock, changed);
    wantBacklog();
  }

  Name name() {
    return zone;
  }

  String id() {
    return id;
  }

  /**
   * Blocks until this member holds the serial durably.
   *
   * @return the serial it holds then, the asked one or a later one of the same epoch; empty if it
   *     did not come to that in time, or all is forgotten meanwhile
   */
  Optional<ZoneSerial> hold(CommitRequest request, Duration atMost) throws InterruptedException {
    ZoneSerial serial = new ZoneSerial(request.serial());
    long epoch = request.epoch();
    long deadline = System.nanoTime() + atMost.toNanos();
    lock.lock();
    requests++;
    try {
      int before = forgotten;
      while (backlog.isOfAnother(epoch) && mayWait(deadline, before)) {
        puller.await(deadline);
      }
      if (backlog.isOfAnother(epoch) || before != forgotten || leads) {
        return Optional.empty();
      }
      want(serial, epoch, request.changes());
      while (!holds(serial) && mayWait(deadline, before)) {
        if (isWritten(serial, epoch)) {
          changed.awaitNanos(deadline - System.nanoTime());
        } else if (!logged(serial, epoch)) {
          if (asksLeader(epoch)) {
            return Optional.empty();
          }
          puller.await(deadline);
        }
      }
      if (before != forgotten || !holds(serial)) {
        return Optional.empty();
      }
      hasHeld = true;
      asksFirst = false;
      return held();
    } finally {
      requests--;
      lock.unlock();
    }
  }

  private boolean mayWait(long deadline, int before) {
    return before == forgotten && deadline - System.nanoTime() > 0;
  }

  /**
   * Whether the leader has yet to be told where this member is: it may know all that has changed
   * since, in one step. named would get each update of that time by itself, and wait twice for the
   * disk with each.
   */
  private boolean asksLeader(long epoch) {
    if (!asksFirst || !backlog.isEmpty() || !mayLog(epoch)) {
      return false;
    }
    askedAt = askedAt.or(() -> Optional.of(System.nanoTime()));
    asksFirst = leaderIsToAnswer();
    return asksFirst;
  }

  private boolean leaderIsToAnswer() {
    return askedAt.filter(at -> System.nanoTime() - at < LEADER_LIMIT.toNanos()).isPresent();
  }

  /** Whether the leader was told where named is, and named is to wait for what it says. */
  boolean hasAskedLeader() {
    lock.lock();
    try {
      return asksFirst && backlog.isEmpty() && leaderIsToAnswer();
    } finally {
      lock.unlock();
    }
  }

  @Override
  public boolean isToAskLeader() {
    lock.lock();
    try {
      return asksFirst
          && requests > 0
          && backlog.isEmpty()
          && mayLog(goal.map(Goal::epoch).orElse(0L));
    } finally {
      lock.unlock();
    }
  }

  /** Whether named has something of the zone, and the leader will say how to go on from there. */
  boolean waitsForLeader() {
    lock.lock();
    try {
      return asksFirst && backlog.isKept() && named.hasData(zone);
    } finally {
      lock.unlock();
    }
  }

  /** What this member holds now, if that is known. */
  Optional<ZoneSerial> holdsNow() {
    lock.lock();
    try {
      return held();
    } finally {
      lock.unlock();
    }
  }

  /** The serial that this member holds durably. */
  private Optional<ZoneSerial> held() {
    return served.map(s -> backlog.durable().orElse(s));
  }

  private boolean holds(ZoneSerial serial) {
    return held().filter(h -> h.isAtLeast(serial) && h.isOfEpochOf(serial)).isPresent()
        && !resync.isUnderWay(zone);
  }

  /** Whether it is in the log already, and another thread waits for the disk. */
  private boolean isWritten(ZoneSerial serial, long epoch) {
    return mayLog(epoch) && backlog.tail().filter(t -> t.isAtLeast(serial)).isPresent();
  }

  /** Only if it is known what the change follows on: not while named gets something else. */
  private boolean mayLog(long epoch) {
    return served.isPresent()
        && relays == 0
        && relayed.filter(to -> !served.get().isAtLeast(to)).isEmpty()
        && backlog.takes(epoch)
        && backlog.age().compareTo(BEHIND_LIMIT) < 0
        && !resync.isUnderWay(zone);
  }

  /** Writes to the log what leads to the serial; false if that is not possible. */
  private boolean logged(ZoneSerial serial, long epoch) throws InterruptedException {
    if (!mayLog(epoch)) {
      return false;
    }
    ZoneSerial from = backlog.tail().orElseGet(served::get);
    List<Delta> changes = deltas.between(from.value(), serial.value());
    Optional<ChangeLog.Entry> last =
        changes.isEmpty() ? Optional.empty() : backlog.write(epoch, changes);
    if (last.isEmpty()) {
      return false;
    }
    boolean durable = false;
    lock.unlock();
    try {
      durable = backlog.force(last.get());
    } finally {
      lock.lock();
    }
    backlog.forced(last.get(), durable);
    changed.signalAll();
    puller.pullLater();
    return durable;
  }

  private void want(ZoneSerial serial, long epoch, List<Delta> changes) {
    toldAt = System.nanoTime();
    long before = goal.map(Goal::epoch).orElse(0L);
    if (epoch > before) {
      deltas.clear();
    }
    if (epoch > before || (epoch == before && serial.isAfter(goal.get().serial()))) {
      if (!lags()) {
        behindSince = System.nanoTime();
      }
      Optional<SOARecord> soa =
          changes.isEmpty() ? Optional.empty() : Optional.of(changes.getLast().to());
      goal = Optional.of(new Goal(serial, soa, epoch));
      goalIsBacklog = false;
    }
    if (epoch >= before) {
      changes.forEach(deltas::add); // also those of a request which a later one has overtaken
    }
  }

  /** named is about to get from the leader itself what is not known here. */
  void relayBegins() {
    lock.lock();
    try {
      relays++;
    } finally {
      lock.unlock();
    }
  }

  /**
   * It has got it, or will not. It takes each update by itself, and while that lasts there are new
   * ones: the leader must be asked again, or named would never get as far as the others.
   *
   * @param to the serial that it leads to, if that is known
   */
  void relayEnds(Optional<ZoneSerial> to) {
    lock.lock();
    try {
      relays--;
      relayed = to.or(() -> relayed);
      if (to.isPresent()) {
        askLeader();
      }
      changed.signalAll();
    } finally {
      lock.unlock();
    }
  }

  /** named has ended a transfer, so its serial is worth a look. */
  void transferEnded() {
    lock.lock();
    try {
      puller.transferEnded();
    } finally {
      lock.unlock();
    }
  }

  /** The resync of the zone has ended. */
  void resyncEnded() {
    lock.lock();
    try {
      changed.signalAll();
    } finally {
      lock.unlock();
    }
  }

  /** Another leader, or named has ended or was started anew: what was known may be wrong. */
  void forget() {
    lock.lock();
    try {
      leads = false;
      startOver();
      if (!backlog.isEmpty()) {
        puller.pull();
      }
    } finally {
      lock.unlock();
    }
  }

  /** This member leads: nothing is confirmed any more, and named shall have all that was. */
  void lead() {
    lock.lock();
    try {
      leads = true;
      hasLost = false;
      startOver();
      puller.hurry();
    } finally {
      lock.unlock();
    }
  }

  private void startOver() {
    served = Optional.empty();
    askLeader();
    relayed = Optional.empty();
    deltas.clear();
    wantBacklog();
    forgotten++;
    changed.signalAll();
  }

  private void askLeader() {
    asksFirst = true;
    askedAt = Optional.empty();
  }

  private void wantBacklog() {
    goal = backlog.goal();
    goalIsBacklog = true;
    behindSince = System.nanoTime();
  }

  /** named shall have all that is in the log, now. */
  void hurry() {
    lock.lock();
    try {
      puller.hurry();
    } finally {
      lock.unlock();
    }
  }

  /** See {@link Backlog#handOver}. */
  Optional<List<ChangeLog.Entry>> handOverBacklog() throws InterruptedException {
    lock.lock();
    try {
      return backlog.handOver();
    } finally {
      lock.unlock();
    }
  }

  /** What the log has is of no use: the zone is no more, or the data that it follows on. */
  void drop() {
    lock.lock();
    try {
      backlog.clear();
      startOver();
    } finally {
      lock.unlock();
    }
  }

  /**
   * Blocks until named has all that is in the log, or it is clear that it cannot: of a damaged zone
   * it has nothing that the log could follow on.
   *
   * @return whether it came to that in time
   */
  boolean pulledAll(long deadline) throws InterruptedException {
    return pulledAll(deadline, () -> true);
  }

  /** The same, but no longer than named answers: that is asked from time to time. */
  boolean pulledAll(long deadline, BooleanSupplier namedAnswers) throws InterruptedException {
    lock.lock();
    try {
      while (isUnpulled() && named.hasData(zone)) {
        long now = System.nanoTime();
        if (deadline - now <= 0 || !namedAnswers.getAsBoolean()) {
          break;
        }
        puller.await(now + Math.min(deadline - now, ASK_AGAIN.toNanos()));
      }
      return !isUnpulled() || !named.hasData(zone);
    } finally {
      lock.unlock();
    }
  }

  /** Whether named lacks something that is in the log. */
  boolean isUnpulled() {
    lock.lock();
    try {
      return !backlog.isEmpty();
    } finally {
      lock.unlock();
    }
  }

  /** See {@link Backlog#isRefused}. */
  boolean isRefused() {
    lock.lock();
    try {
      return backlog.isRefused();
    } finally {
      lock.unlock();
    }
  }

  /** Whether it was found, since this member began to lead, that named's data is not all there. */
  boolean hasLost() {
    lock.lock();
    try {
      return hasLost;
    } finally {
      lock.unlock();
    }
  }

  /** Whether it has held what a leader asked for, at some time since this member began. */
  boolean hasHeld() {
    lock.lock();
    try {
      return hasHeld;
    } finally {
      lock.unlock();
    }
  }

  /** Whether a leader has said what there shall be. */
  boolean hasGoal() {
    lock.lock();
    try {
      return goal.isPresent();
    } finally {
      lock.unlock();
    }
  }

  /**
   * The SOA record that named shall see at its primary, if it is known here. A member that only
   * answers queries does not go by the leader's word for long: its named would never notice that
   * there is no leader any more, and its zones never expire.
   */
  Optional<SOARecord> goalSoa() {
    lock.lock();
    try {
      boolean counts =
          backlog.isKept() || requests > 0 || System.nanoTime() - toldAt < WORD_COUNTS.toNanos();
      return counts ? goal.flatMap(Goal::soa) : Optional.empty();
    } finally {
      lock.unlock();
    }
  }

  /**
   * What leads from a serial to the goal, step by step, for named to take; empty if it is not known
   * here.
   */
  List<Delta> changesFrom(long serial) {
    lock.lock();
    try {
      List<Delta> logged = backlog.offerFrom(serial);
      long end = logged.isEmpty() ? serial : logged.getLast().to().getSerial();
      List<Delta> more = goal.map(g -> deltas.between(end, g.serial().value())).orElse(List.of());
      if (!more.isEmpty()) {
        // named takes one step after the other: the log must not go on from where it is meanwhile.
        relayed = Optional.of(new ZoneSerial(more.getLast().to().getSerial()));
      }
      List<Delta> steps = Stream.concat(logged.stream(), more.stream()).toList();
      // named waits twice for the disk with each step. But one that may lead shall know them all:
      // members that come back to it may be at any.
      return backlog.isKept() || zone.equals(ZoneSpec.CATALOG)
          ? steps
          : Delta.condense(steps, STEP_OCTETS);
    } finally {
      lock.unlock();
    }
  }

  @Override
  public Optional<Goal> goal() {
    return goal;
  }

  @Override
  public Optional<ZoneSerial> served() {
    return served;
  }

  @Override
  public boolean isAskedFor() {
    return requests > 0;
  }

  /**
   * Asks named for its serial; true when that is the target or later. What was asked before all was
   * forgotten may be the answer of a named that has died since, and with it the data.
   */
  @Override
  public boolean look(Goal wanted) throws InterruptedException {
    Optional<ZoneSerial> now;
    Optional<ZoneSerial> gone = Optional.empty();
    int before = timesForgotten();
    try {
      now = named.soa(zone).map(soa -> new ZoneSerial(soa.getSerial()));
    } catch (IOException e) {
      LOG.debug("zone {}: named does not tell its serial", zone, e);
      return false;
    }
    lock.lock();
    try {
      if (before != forgotten) {
        return false;
      }
      if (now.isPresent() && !backlog.leadsFrom(now.get()) && !resync.isUnderWay(zone)) {
        gone = now;
      } else if (!now.equals(served)) {
        served = now;
        now.ifPresent(backlog::pulled);
        if (goalIsBacklog && backlog.isEmpty()) {
          goal = Optional.empty();
        } else if (backlog.isEmpty() && served.filter(this::meetsGoal).isPresent()) {
          deltas.clear(); // there may be many zones
        }
        changed.signalAll();
      }
      return served.filter(wanted::isMetBy).isPresent();
    } finally {
      lock.unlock();
      gone.ifPresent(this::loseAt);
    }
  }

  private boolean meetsGoal(ZoneSerial serial) {
    return goal.filter(g -> g.isMetBy(serial)).isPresent();
  }

  private void loseAt(ZoneSerial serial) {
    LOG.error("zone {}: named is at serial {}, older than what it had before", zone, serial);
    lock.lock();
    try {
      hasLost = true;
    } finally {
      lock.unlock();
    }
    if (onLoss.test(zone)) {
      drop();
    }
  }

  private int timesForgotten() {
    lock.lock();
    try {
      return forgotten;
    } finally {
      lock.unlock();
    }
  }

  /** How long this member has not held all that it was asked to hold; zero when it does now. */
  Duration lag() {
    lock.lock();
    try {
      return lags() ? Duration.ofNanos(System.nanoTime() - behindSince) : Duration.ZERO;
    } finally {
      lock.unlock();
    }
  }

  private boolean lags() {
    return goal.filter(g -> !holds(g.serial())).isPresent();
  }
}
