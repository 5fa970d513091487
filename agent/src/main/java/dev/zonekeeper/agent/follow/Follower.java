package dev.zonekeeper.agent.follow;

import dev.zonekeeper.agent.changes.ChangeLog;
import dev.zonekeeper.agent.commit.Room;
import dev.zonekeeper.agent.elect.LeaderView;
import dev.zonekeeper.cluster.catalog.ZoneSpec;
import dev.zonekeeper.core.ZoneSerial;
import dev.zonekeeper.dns.CommitRequest;
import dev.zonekeeper.dns.Confirmation;
import dev.zonekeeper.dns.Copies;
import dev.zonekeeper.dns.Delta;
import dev.zonekeeper.dns.Sender;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.xbill.DNS.Name;
import org.xbill.DNS.SOARecord;

/**
 * Answers commit requests: makes the local named hold what the leader holds, and says so when it is
 * durable. What it may confirm is the election's word, asked before and after.
 */
public final class Follower {
  private static final Duration LAST_PULL = Duration.ofSeconds(1);

  /** named is told of a change three times in it. */
  private static final Duration ONE_TRY = Duration.ofSeconds(1);

  private final LeaderView leader;
  private final LocalZones named;
  private final Resync resync;
  private final Supplier<Sender> self;
  private final Duration patience;
  private final Optional<ChangeLog> log;
  private final Predicate<Name> onLoss;
  private final Pace pace = new Pace();
  private final Room room = Room.ofHeap();
  private final LongAdder confirmed = new LongAdder();
  private final LongAdder nanosToConfirm = new LongAdder();
  private final Map<Name, FollowedZone> zones = new ConcurrentHashMap<>();

  /** What is in the log of zones that this member does not have yet, or has as gone. */
  private final Map<Name, List<ChangeLog.Entry>> found = new HashMap<>();

  /** The zones, with their ids, for which that is kept after it has begun. */
  private final Map<Name, String> going = new HashMap<>();

  /** Those whose serials say nothing of their content: see {@link Provenance}. */
  private final Set<Name> doubted = ConcurrentHashMap.newKeySet();

  private Map<Name, String> inCatalog = Map.of();
  private boolean begun;
  private volatile Set<Name> beingMade = Set.of();

  /** What named did not pull when this member was to lead last. */
  private volatile Set<Name> notPulled = Set.of();

  /**
   * Makes the follower.
   *
   * @param patience how long a commit request may wait for named; less than the sync time-out
   * @param log empty at a member that confirms only what its named has
   * @param onLoss told when named of a zone no longer has what the log follows on, or does not get
   *     what is in the log; true when nobody counts on this member's data any more
   */
  public Follower(
      LeaderView leader,
      LocalZones named,
      Resync resync,
      Supplier<Sender> self,
      Duration patience,
      Optional<ChangeLog> log,
      Predicate<Name> onLoss) {
    this.leader = leader;
    this.named = named;
    this.resync = resync;
    this.self = self;
    this.patience = patience;
    this.log = log;
    this.onLoss = onLoss;
    log.map(ChangeLog::found)
        .orElse(List.of())
        .forEach(e -> found.computeIfAbsent(e.delta().zone(), z -> new ArrayList<>()).add(e));
  }

  /**
   * The zones that the local named has. One whose id has changed is another zone. None is gone
   * before {@link #hasBegun}: a start that fails must not take along what was confirmed. Nor must a
   * catalog that turns out not to be committed: named gets what is in the log of a zone that goes,
   * and what it does not take in a moment stays there while the catalog has the zone.
   *
   * @param present the id of each
   */
  public synchronized void zones(Map<Name, String> present) throws InterruptedException {
    long deadline = System.nanoTime() + LAST_PULL.toNanos();
    boolean isAnyGone = false;
    boolean isGivenUp = false;
    for (FollowedZone zone : List.copyOf(zones.values())) {
      if (begun && !zone.id().equals(present.get(zone.name()))) {
        zone.lead(); // it confirms nothing more
        if (!zone.pulledAll(deadline) && !keepsLogOf(zone) && !isGivenUp) {
          // The catalog may not be committed: nobody must count on what is thrown away here.
          isGivenUp = onLoss.test(zone.name());
        }
        zones.remove(zone.name()).drop();
        doubted.remove(zone.name());
        isAnyGone = true;
      }
    }
    if (isAnyGone) {
      log.ifPresent(ChangeLog::endSegment);
    }
    present.forEach((zone, id) -> zones.computeIfAbsent(zone, name -> begin(name, id)));
  }

  private boolean keepsLogOf(FollowedZone zone) throws InterruptedException {
    Optional<List<ChangeLog.Entry>> left =
        zone.id().equals(inCatalog.get(zone.name())) ? zone.handOverBacklog() : Optional.empty();
    if (left.isPresent()) {
      found.put(zone.name(), left.get());
      going.put(zone.name(), zone.id());
    }
    return left.isPresent();
  }

  /**
   * Zones that no client has seen yet. named gets each when the leader tells of it: left to itself
   * it would fetch thousands at once, and changes of all other zones would wait behind them.
   */
  public void beingMade(Set<Name> names) {
    beingMade = Copies.of(names);
  }

  /**
   * All zones that this member had when it began are there: what else was in the log is over.
   *
   * @param gone but for these, with their ids, which its catalog has as gone. That may never be
   *     committed, and the next leader serve them
   */
  public synchronized void hasBegun(Map<Name, String> gone) {
    begun = true;
    going.putAll(gone);
    dropFound();
  }

  /**
   * To be told before {@link #zones}.
   *
   * @param known the id of each zone in the catalog, be it gone or not
   */
  public synchronized void catalogHas(Map<Name, String> known) {
    inCatalog = known;
    if (going.entrySet().retainAll(known.entrySet())) {
      dropFound();
    }
  }

  private void dropFound() {
    for (Name zone : List.copyOf(found.keySet())) {
      if (!going.containsKey(zone)) {
        found.remove(zone).forEach(log.orElseThrow()::remove);
      }
    }
  }

  /** What is in the log of the catalog would not be seen: named is asked which zones there are. */
  private FollowedZone begin(Name zone, String id) {
    List<ChangeLog.Entry> entries = Optional.ofNullable(found.remove(zone)).orElse(List.of());
    Backlog backlog =
        zone.equals(ZoneSpec.CATALOG)
            ? new Backlog(Optional.empty(), List.of())
            : new Backlog(log, entries);
    return new FollowedZone(zone, id, named, resync, backlog, pace, room, onLoss);
  }

  /** Answers a commit request; blocks while named catches up. */
  public Confirmation confirm(CommitRequest request) throws InterruptedException {
    leader.learn(request.epoch(), patience);
    Optional<Confirmation> refusal = refusal(request);
    if (refusal.isPresent()) {
      return refusal.get();
    }
    FollowedZone zone = zones.get(request.zone());
    if (zone == null || !(request.zoneId().isEmpty() || request.zoneId().equals(zone.id()))) {
      return notYet(request, "zone " + request.zone() + " is not configured here yet");
    }
    if (doubted.contains(request.zone())) {
      return notYet(request, "it has to be transferred anew");
    }
    long asked = System.nanoTime();
    Optional<ZoneSerial> held = zone.hold(request, patience);
    nanosToConfirm.add(System.nanoTime() - asked);
    confirmed.increment();
    if (held.isEmpty()) {
      return notYet(
          request,
          zone.holdsNow(),
          resync.isUnderWay(request.zone())
              ? "a full transfer is under way"
              : "named has not pulled it yet");
    }
    return refusal(request)
        .orElseGet(() ->
            new Confirmation(
                request.zone(),
                held.get().value(),
                request.epoch(),
                self.get(),
                Confirmation.Verdict.DURABLE,
                ""));
  }

  private Optional<Confirmation> refusal(CommitRequest request) {
    return switch (leader.mayConfirm(request.from().member(), request.epoch())) {
      case YES -> Optional.empty();
      case NOT_NOW -> Optional.of(notYet(request, "this member does not follow now"));
      case STALE_EPOCH ->
          Optional.of(
              new Confirmation(
                  request.zone(),
                  request.serial(),
                  leader.knownEpoch(),
                  self.get(),
                  Confirmation.Verdict.STALE_EPOCH,
                  "a newer epoch is known here"));
    };
  }

  private Confirmation notYet(CommitRequest request, String why) {
    return notYet(request, Optional.empty(), why);
  }

  /** Tells what this member has instead, if that is known. */
  private Confirmation notYet(CommitRequest request, Optional<ZoneSerial> has, String why) {
    return new Confirmation(
        request.zone(),
        has.map(ZoneSerial::value).orElse(request.serial()),
        request.epoch(),
        self.get(),
        Confirmation.Verdict.NOT_YET,
        why);
  }

  /** Nothing is confirmed of the zones that are here now, until they are trusted. */
  synchronized void doubtAll() {
    doubted.addAll(zones.keySet());
  }

  Set<Name> doubted() {
    return new TreeSet<>(doubted);
  }

  /** named has the zone anew, perhaps with a lower serial than was known of it. */
  synchronized void trust(Name zone) {
    Optional.ofNullable(zones.get(zone)).ifPresent(FollowedZone::forget);
    doubted.remove(zone);
  }

  /** named has ended a transfer of the zone. */
  public void transferEnded(Name zone) {
    FollowedZone followed = zones.get(zone);
    if (followed != null) {
      followed.transferEnded();
    }
  }

  /** The zone's full transfer is safe on the disk. */
  public void resyncEnded(Name zone) {
    FollowedZone followed = zones.get(zone);
    if (followed != null) {
      followed.resyncEnded();
    }
  }

  /** named was started anew, or somebody else leads: nothing that was known holds any more. */
  public void forget() {
    zones.values().forEach(FollowedZone::forget);
  }

  /**
   * This member leads: it confirms nothing until all is forgotten. Blocks until named has all that
   * it has confirmed, but for zones that are {@link #damaged}. Those that are {@link #refused} get
   * one short try: their files may have been mended since.
   *
   * @param namedAnswers if not, it is not waited for: another member can lead sooner
   * @return whether it came to that in time, or but for the same {@link #damaged} zones as the last
   *     time: one must not keep all from being served. False, too, if some of it is lost
   */
  public boolean lead(Duration atMost, BooleanSupplier namedAnswers) throws InterruptedException {
    zones.values().forEach(FollowedZone::lead);
    boolean _ =
        pulled(FollowedZone::isRefused, System.nanoTime() + ONE_TRY.toNanos(), namedAnswers);
    long deadline = System.nanoTime() + atMost.toNanos();
    boolean hasAll = pulled(zone -> !zone.isRefused(), deadline, namedAnswers);
    if (!hasAll && deadline - System.nanoTime() > 0) {
      return false; // which says nothing of any zone
    }
    Set<Name> before = notPulled;
    notPulled = hasAll ? Set.of() : damaged();
    return (notPulled.isEmpty() || notPulled.equals(before))
        && !notPulled.contains(ZoneSpec.CATALOG)
        && zones.values().stream().noneMatch(FollowedZone::hasLost);
  }

  /** The zones of which named has not all that this member has confirmed. */
  public Set<Name> damaged() {
    return zonesThat(FollowedZone::isUnpulled);
  }

  /** The zones of which named is given confirmed changes again and again, and takes none. */
  public Set<Name> refused() {
    return zonesThat(FollowedZone::isRefused);
  }

  private Set<Name> zonesThat(Predicate<FollowedZone> are) {
    return zones.values().stream().filter(are).map(FollowedZone::name).collect(Collectors.toSet());
  }

  /** named shall have all that this member has confirmed: soon somebody may lead anew. */
  public void hurry() {
    zones.values().forEach(FollowedZone::hurry);
  }

  /**
   * Blocks until named has all that this member has confirmed until now.
   *
   * @return whether it came to that in time
   */
  public boolean pulledAll(Duration atMost) throws InterruptedException {
    return pulled(_ -> true, System.nanoTime() + atMost.toNanos(), () -> true);
  }

  private boolean pulled(Predicate<FollowedZone> which, long deadline, BooleanSupplier namedAnswers)
      throws InterruptedException {
    hurry();
    for (FollowedZone zone : zones.values()) {
      if (which.test(zone) && !zone.pulledAll(deadline, namedAnswers)) {
        return false;
      }
    }
    return true;
  }

  /**
   * Whether this member has held of each zone what a leader asked for, at some time since it began.
   */
  public boolean hasHeldAll() {
    return zones.values().stream().allMatch(FollowedZone::hasHeld);
  }

  /** Of how many zones that clients see it has held that. */
  public int zonesHeld() {
    return (int)
        zones.values().stream()
            .filter(zone -> !zone.name().equals(ZoneSpec.CATALOG))
            .filter(FollowedZone::hasHeld)
            .count();
  }

  /** How many commit requests for zones that are here have been answered. */
  public long confirmed() {
    return confirmed.sum();
  }

  /** For how many nanoseconds these have waited for the disk, or for named, together. */
  public long nanosToConfirm() {
    return nanosToConfirm.sum();
  }

  /** How long the zone that is behind the longest has been behind. */
  public Duration lag() {
    return zones.values().stream()
        .map(FollowedZone::lag)
        .max(Duration::compareTo)
        .orElse(Duration.ZERO);
  }

  /** Whether a leader has said what the zone shall be. */
  boolean hasGoal(Name zone) {
    FollowedZone followed = zones.get(zone);
    return followed != null && followed.hasGoal();
  }

  /**
   * named is about to get something of the zone from the leader itself.
   *
   * @return to be told up to which serial it got it, or nothing if it did not
   */
  Consumer<OptionalLong> relayBegins(Name zone) {
    FollowedZone followed = zones.get(zone);
    if (followed == null) {
      return to -> {};
    }
    followed.relayBegins();
    return to ->
        followed.relayEnds(
            to.isPresent() ? Optional.of(new ZoneSerial(to.getAsLong())) : Optional.empty());
  }

  /**
   * Whether named is to wait for what the leader will say of the zone. To a member in sync it may
   * have nothing to say for a long time, and named may ask because it has lost the zone.
   */
  boolean waitsForLeader(Name zone) {
    FollowedZone followed = zones.get(zone);
    return beingMade.contains(zone)
        || (followed != null && !leader.isInSync() && followed.waitsForLeader());
  }

  /** Whether this is a standby that is not in sync: writes may have to wait until it is. */
  boolean catchesUp() {
    return log.isPresent() && !leader.isInSync();
  }

  /** Whether this is a standby in sync: it may have to take over at any moment. */
  boolean mayTakeOver() {
    return log.isPresent() && leader.isInSync();
  }

  /** Whether named is to wait a moment for what the leader says, rather than get each update. */
  boolean hasAskedLeader(Name zone) {
    FollowedZone followed = zones.get(zone);
    return followed != null && followed.hasAskedLeader();
  }

  Optional<SOARecord> goalSoa(Name zone) {
    return Optional.ofNullable(zones.get(zone)).flatMap(FollowedZone::goalSoa);
  }

  List<Delta> changesFrom(Name zone, long serial) {
    FollowedZone followed = zones.get(zone);
    return followed == null ? List.of() : followed.changesFrom(serial);
  }
}
