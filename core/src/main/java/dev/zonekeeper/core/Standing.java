package dev.zonekeeper.core;

import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * All that one member of the primary set knows and is.
 *
 * <p>To everybody outside a value that never changes: {@link Election#step} works on a copy and
 * hands out that. The maps and sets in it are replaced, never changed.
 */
public final class Standing {

  /**
   * The lease as seen.
   *
   * @param since when exactly this state of it was seen first
   * @param termSince when this holder and epoch were seen first
   */
  record View(Lease lease, String version, Duration since, Duration termSince) {}

  /** What a compare-and-swap is for. */
  enum Purpose {
    TAKE_OVER,
    KEEP,
    RELEASE
  }

  /** The compare-and-swap under way; {@code unknown} once its outcome could not be learnt. */
  record Pending(Purpose purpose, Optional<String> expectedVersion, Lease next, boolean unknown) {}

  /** What a member said of itself, and when. */
  record Said(Duration at, Claim claim) {}

  /** A follower's last heartbeat, at the leader. */
  record Heard(Duration at, MemberId id, boolean ready, Lease.Edition kept) {}

  /** What a follower may answer to a commit request. */
  public enum MayConfirm {
    YES,
    /** The epoch is over: the sender does not lead any more. */
    STALE_EPOCH,
    /**
     * This member is about to lead, or just stops to; or its disk does not hold yet that it has
     * heard of the epoch; or it has not seen where the lease of that epoch comes from.
     */
    NOT_NOW
  }

  static final Duration NEVER = Duration.ofDays(-36500);

  MemberId self;
  Settings settings;
  Role role = new Role.Following();
  String why = "it has just started and has not read the lease yet";
  boolean shuttingDown;

  /** Whether the lease was read since the start. */
  boolean leaseRead;

  /** When the store was last known to answer. */
  Duration leaseReadAt = NEVER;

  /** Whether the store did not answer the last time. */
  boolean storeAway;

  Optional<View> lease = Optional.empty();

  /**
   * What the store showed last, if that was older than the newest lease known, and may be replaced;
   * or one that this member does not follow.
   */
  Optional<Event.SeenLease> outdated = Optional.empty();

  /** The newest lease seen or heard of, in a former life or in this one. */
  Optional<Lease> remembered;

  /**
   * The lease since which there were mere renewals, none of them unseen: it is enough that this one
   * is on the disk.
   */
  Optional<Lease> unchanged;

  /** The highest epoch this member has heard of, in a former life or in this one. */
  long knownEpoch;

  /** The newest edition of the lease that others have told of, be it from the same epoch. */
  Lease.Edition heardOf = Lease.Edition.NONE;

  /** What of these two is on the disk. */
  Memory kept;

  Event.LocalState local = new Event.LocalState(false, false, false, Optional.empty());

  // Signs of the leader's life, at a follower.
  Duration leaderHeardAt;
  boolean leaderUnreachable;
  Duration askedAt = NEVER;

  /** Since when it has been asking the others again and again. */
  Duration asksSince = NEVER;

  /** When a leader was heard last; unlike {@link #leaderHeardAt} it is never put off. */
  Duration ledAt = NEVER;

  /** When each of the others said last what it knows. */
  Map<String, Duration> answeredAt = Map.of();

  /** Who said that it does not hear the leader, and when. */
  Map<String, Duration> silentTo = Map.of();

  /** What the others said of themselves while there is no lease, by name. */
  Map<String, Said> claims = Map.of();

  /** The last inventory that each member has told of, as the incarnation that was heard last. */
  Map<MemberId, Long> inventories = Map.of();

  Optional<Pending> pending = Optional.empty();

  /** Whether the answer to the last compare-and-swap is still to come. */
  boolean awaitsAnswer;

  /** Members that a compare-and-swap with unknown outcome may have made in-sync. */
  Set<MemberId> doubtful = Set.of();

  /** How often in a row this member was elected and could not lead. */
  int failedPromotions;

  /** Until when it leaves the lead to others because of that. */
  Duration restsUntil = NEVER;

  // What the leader keeps for its term.

  /** That data was lost was found in this term. */
  boolean hasLostData;

  /**
   * Whom the lease named in sync before this term. While no write was taken they still hold all
   * that was acknowledged. Empty after that.
   */
  Set<MemberId> inSyncBefore = Set.of();

  /** Why it took the lease. */
  String elected = "";

  Map<String, Heard> followers = Map.of();

  /** In-sync members that do not confirm. */
  Set<MemberId> lagging = Set.of();

  /** Members that commits wait for already, not yet in the lease; true: covered. */
  Map<MemberId, Boolean> joining = Map.of();

  /** Members that the lease names no more, though not all that it names have kept that. */
  Set<MemberId> leaving = Set.of();

  /** The edition of this term's lease that named somebody no more, or began the term. */
  Lease.Edition removedIn = Lease.Edition.NONE;

  /** When that lease was known to be written. */
  Duration removedAt = NEVER;

  /** What the committers were told last. */
  Optional<Action.WaitFor> waitsFor = Optional.empty();

  /** The last epoch in which writes were to be taken. */
  long takesWritesIn;

  /** The epoch that the serials need. */
  long wantedEpoch;

  Duration renewedAt = NEVER;

  private Standing(Settings settings, MemberId self, Memory kept, Duration started) {
    this.settings = settings;
    this.self = self;
    this.kept = kept;
    this.remembered = kept.lease();
    this.unchanged = kept.lease();
    this.knownEpoch = kept.epoch();
    this.leaderHeardAt = started;
  }

  /**
   * A member that has just started.
   *
   * @param kept what it has on its disk of an earlier life
   */
  public static Standing starting(Settings settings, MemberId self, Memory kept, Moment now) {
    return new Standing(settings, self, kept, now.elapsed());
  }

  Standing copy() {
    Standing c = new Standing(settings, self, kept, leaderHeardAt);
    c.remembered = remembered;
    c.unchanged = unchanged;
    c.role = role;
    c.why = why;
    c.shuttingDown = shuttingDown;
    c.leaseRead = leaseRead;
    c.leaseReadAt = leaseReadAt;
    c.storeAway = storeAway;
    c.lease = lease;
    c.outdated = outdated;
    c.knownEpoch = knownEpoch;
    c.heardOf = heardOf;
    c.local = local;
    c.leaderUnreachable = leaderUnreachable;
    c.askedAt = askedAt;
    c.asksSince = asksSince;
    c.ledAt = ledAt;
    c.answeredAt = answeredAt;
    c.silentTo = silentTo;
    c.claims = claims;
    c.inventories = inventories;
    c.pending = pending;
    c.awaitsAnswer = awaitsAnswer;
    c.doubtful = doubtful;
    c.failedPromotions = failedPromotions;
    c.restsUntil = restsUntil;
    c.hasLostData = hasLostData;
    c.inSyncBefore = inSyncBefore;
    c.elected = elected;
    c.followers = followers;
    c.lagging = lagging;
    c.joining = joining;
    c.leaving = leaving;
    c.removedIn = removedIn;
    c.removedAt = removedAt;
    c.waitsFor = waitsFor;
    c.takesWritesIn = takesWritesIn;
    c.wantedEpoch = wantedEpoch;
    c.renewedAt = renewedAt;
    return c;
  }

  public MemberId self() {
    return self;
  }

  public Settings settings() {
    return settings;
  }

  public Role role() {
    return role;
  }

  /** One sentence for the operator: why this member is what it is. */
  public String why() {
    return why;
  }

  /** The highest epoch this member has heard of. */
  public long knownEpoch() {
    return knownEpoch;
  }

  /** The highest epoch of which it is on the disk that this member has heard of it. */
  public long keptEpoch() {
    return kept.epoch();
  }

  /** The same, as far as the leases go that were found to come from the one that it knew before. */
  public long learntEpoch() {
    long seen = remembered.map(Lease::epoch).orElse(knownEpoch);
    return Math.min(kept.epoch(), seen);
  }

  /** Which edition of the lease is on the disk. */
  public Lease.Edition keptEdition() {
    return kept.lease().map(Lease::edition).orElse(Lease.Edition.NONE);
  }

  /** The leader as this member knows it. */
  public Optional<String> leaderName() {
    return newestLease().flatMap(Lease::holder);
  }

  /**
   * The newest lease that this member has seen, or has heard of from its holder: it may be the only
   * one that does not reach the store. Empty when there is none.
   */
  public Optional<Lease> newestLease() {
    return lease.isPresent() || storeAway ? remembered : Optional.empty();
  }

  /** Whether the lease store has answered since the start, be it that there is no lease. */
  public boolean hasReadLease() {
    return leaseRead;
  }

  /** Whether the lease store did not answer the last time. */
  public boolean isStoreAway() {
    return storeAway;
  }

  /** The lease as last seen; empty when there is none, or none was read yet. */
  public Optional<Lease> lastSeenLease() {
    return lease.map(View::lease);
  }

  /** The epoch this member leads, taking writes or not; empty when it does not lead. */
  public Optional<Long> ownEpoch() {
    return switch (role) {
      case Role.Promoting r -> Optional.of(r.epoch());
      case Role.Leading r -> Optional.of(r.epoch());
      case Role.Draining r -> Optional.of(r.epoch());
      case Role.Releasing r -> Optional.of(r.epoch());
      case Role.Following r -> Optional.empty();
      case Role.Contending r -> Optional.empty();
      case Role.Demoting r -> Optional.empty();
      case Role.Stopped r -> Optional.empty();
    };
  }

  /** Whether this member has reason to believe that the leader is gone. */
  public boolean suspectsLeader(Moment now) {
    return leaderUnreachable || now.isAtOrAfter(quietSince().plus(settings.silenceLimit()));
  }

  /** When the leader was heard last, or its term began. */
  Duration quietSince() {
    return lease
        .map(View::termSince)
        .filter(began -> began.compareTo(leaderHeardAt) > 0)
        .orElse(leaderHeardAt);
  }

  /**
   * Whether this member may confirm to the leader of that epoch, and pull from it. Not before the
   * epoch is on the disk: after a restart it would listen to the leader before, and could be told
   * to throw away what it has confirmed.
   */
  MayConfirm mayConfirm(long epoch) {
    if (epoch < knownEpoch) {
      return MayConfirm.STALE_EPOCH;
    }
    return epoch <= learntEpoch() && role instanceof Role.Following
        ? MayConfirm.YES
        : MayConfirm.NOT_NOW;
  }

  /**
   * The same for what that member asks. One that went on from an older lease may have come to an
   * epoch that this member knows as another's.
   */
  public MayConfirm mayConfirm(String leader, long epoch) {
    MayConfirm answer = mayConfirm(epoch);
    boolean isAnothers =
        remembered.filter(own -> own.epoch() == epoch && own.isOfAnotherThan(leader)).isPresent();
    return answer == MayConfirm.YES && (isAnothers || whyItStaysOut().isPresent())
        ? MayConfirm.NOT_NOW
        : answer;
  }

  /** Why it does not follow the lease in the store. */
  Optional<String> whyItStaysOut() {
    return outdated.flatMap(there -> whyNotToFollow(there.lease()));
  }

  /**
   * Whether this is not the newest state of the lease: it was read late, or somebody has put it
   * back.
   */
  boolean isOutdated(Lease state) {
    return state.epoch() < knownEpoch
        || state.edition().isOlderThan(heardOf)
        || remembered.filter(state::isOlderThan).isPresent();
  }

  /** Which cluster this member is of. */
  Founders founders() {
    return remembered.map(Lease::founders).orElse(Founders.UNKNOWN);
  }

  /** Why this member's data must not be replaced by that of this lease, whatever its epoch. */
  Optional<String> whyNotToFollow(Lease state) {
    if (state.founders().areForeignTo(self.incarnation(), founders())) {
      return Optional.of(
          "its disk is of another cluster than the lease, so it takes no part; see"
              + " docs/operations/disk-of-another-cluster.md");
    }
    return remembered
        .flatMap(own -> whyItMayLackUpdates(state, own))
        .or(() ->
            remembered
                .filter(state::sharesEpochsWith)
                .map(_ ->
                    "it went another way than the cluster, in epochs that others may have led, too, so its serials say nothing. It takes no part until its disk is emptied; see docs/operations/lease-deleted.md"));
  }

  private static Optional<String> whyItMayLackUpdates(Lease state, Lease own) {
    return state
        .bypassing(own)
        .map(term ->
            "%s went on from an older lease, of epoch %d, and may lack what was acknowledged in epoch %d, when %s were in sync. So it keeps its data and takes no part; see docs/operations/lease-deleted.md"
                .formatted(
                    term.leader().name(), term.from().epoch(), own.epoch(), own.inSyncNames()));
  }

  /** The primary set: that of the newest lease, or while there was none that of the file. */
  PrimarySet primarySet() {
    return lease
        .map(View::lease)
        .or(() -> remembered)
        .map(newest -> PrimarySet.of(newest, settings))
        .orElseGet(() -> new PrimarySet(settings.wantedPrimaries()));
  }

  /** The names of the primary set. */
  public Set<String> primaries() {
    return primarySet().names();
  }

  /** How many in-sync members a commit needs, the leader included. */
  public int requiredInSync() {
    return primarySet().required(settings.minInSync());
  }

  /** Whether writes would stop if this member left the in-sync set, by the lease as last seen. */
  public boolean isNeededInSync() {
    return lastSeenLease()
        .filter(seen -> seen.isInSync(self) && seen.inSync().size() <= requiredInSync())
        .isPresent();
  }

  /** Whether this member leads, and one that is in sync does not confirm. */
  public boolean waitsInVain() {
    return ownEpoch().isPresent() && !lagging.isEmpty();
  }

  /**
   * Whether this leader cannot go on: a member does not confirm, and the lease, which would have to
   * say so, could not be written for as long as it lasts. Another member may reach the store.
   */
  public boolean isStuck(Moment now) {
    return !lagging.isEmpty() && now.isAtOrAfter(renewedAt.plus(settings.leaseDuration()));
  }

  /**
   * While this member is about to lead: all that may have what was acknowledged before. The lease
   * need not name them all any more.
   */
  public Set<MemberId> inSyncUntilNow() {
    return InSync.with(inSync(), inSyncBefore);
  }

  /** Whom the lease names in sync. */
  Set<MemberId> inSync() {
    return lease.map(view -> view.lease().inSync()).orElse(Set.of());
  }

  /** What is to be on the disk. */
  Memory memory() {
    return new Memory(unchanged, knownEpoch);
  }

  /** What this member says of itself when there is no lease. */
  public Claim claim() {
    return new Claim(
        self,
        local.fresh(),
        local.healthy(),
        local.ready(),
        ownEpoch().isPresent(),
        role instanceof Role.Contending || awaitsAnswer,
        remembered,
        knownEpoch,
        settings.wantedPrimaries(),
        local.progress());
  }
}
