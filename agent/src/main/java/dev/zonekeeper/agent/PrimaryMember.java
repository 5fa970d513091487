package dev.zonekeeper.agent;

import dev.zonekeeper.agent.commit.CommitDesk;
import dev.zonekeeper.agent.commit.TermEvents;
import dev.zonekeeper.agent.elect.ElectionLoop;
import dev.zonekeeper.agent.elect.LeaseKeeper;
import dev.zonekeeper.agent.gateway.NotCommittedException;
import dev.zonekeeper.agent.local.LocalNamed;
import dev.zonekeeper.agent.named.BadConfiguration;
import dev.zonekeeper.agent.named.ZoneRole;
import dev.zonekeeper.agent.peer.Facts;
import dev.zonekeeper.agent.peer.Peers.Purpose;
import dev.zonekeeper.cluster.catalog.Catalog;
import dev.zonekeeper.cluster.config.ClusterFile;
import dev.zonekeeper.core.Action;
import dev.zonekeeper.core.Event;
import dev.zonekeeper.core.Lease;
import dev.zonekeeper.core.MemberId;
import dev.zonekeeper.core.Role;
import dev.zonekeeper.core.Standing;
import dev.zonekeeper.dns.CommitRequest;
import dev.zonekeeper.dns.net.LoopbackUdp;
import java.io.IOException;
import java.nio.channels.ClosedByInterruptException;
import java.time.Duration;
import java.util.Collection;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.xbill.DNS.Name;
import org.xbill.DNS.SOARecord;

/**
 * The hands of the election at a member of the primary set: carries out its actions on named, the
 * committers, the lease and the other members, and reports what came of them.
 */
final class PrimaryMember
    implements Consumer<Action>, TermEvents, NamedKeeper.Listener, Wishes.Leader {
  private static final Logger LOG = LoggerFactory.getLogger(PrimaryMember.class);

  private static final Duration UPKEEP_EVERY = Duration.ofMillis(100);

  private static final Duration DEMOTE_AGAIN = Duration.ofMillis(500);
  private static final Duration LEAVE_LOOK = Duration.ofMillis(20);
  private static final Duration PULL_LIMIT = Duration.ofSeconds(5);

  private final MemberParts parts;
  private final ElectionLoop election;
  private final LeaseKeeper lease;
  private final CommitDesk desk;
  private final Follow follow;
  private final NamedKeeper named;
  private final MemberZones zones;
  private final Wishes wishes;
  private final LoopbackUdp updates;
  private final OwnCondition condition;
  private final OtherMembers others;
  private final DataCheck dataCheck;
  private final Stocktaking stocktaking;
  private final ExecutorService roleChanges =
      Executors.newSingleThreadExecutor(Thread.ofVirtual().name("role").factory());
  private final CountDownLatch stopped = new CountDownLatch(1);
  private final Chore looking = new Chore(roleChanges, this::look);
  private final Chore refreshing = new Chore(roleChanges, this::refreshNow);

  /**
   * Zones that this member could not serve when it was to lead, and that no leader has had since.
   */
  private final Set<Name> leftToOthers = ConcurrentHashMap.newKeySet();

  private volatile boolean leaving;

  PrimaryMember(
      MemberParts parts,
      ElectionLoop election,
      LeaseKeeper lease,
      CommitDesk desk,
      Follow follow,
      NamedKeeper named,
      LoopbackUdp updates)
      throws IOException {
    this.parts = parts;
    this.election = election;
    this.lease = lease;
    this.desk = desk;
    this.follow = follow;
    this.named = named;
    this.updates = updates;
    this.zones = new MemberZones(parts, named, follow, Optional.of(desk));
    this.wishes = new Wishes(parts, named, zones, desk, this);
    this.condition = new OwnCondition(parts, named, election::post);
    this.others = new OtherMembers(parts, election, this::facts, desk::responding);
    this.dataCheck = new DataCheck(parts, election, follow, named, zones, others);
    this.stocktaking = new Stocktaking(parts, election, named, zones, condition, this::startAnew);
  }

  /**
   * Ends this member's part: hands over if it leads; else the leader is told, so that no commit
   * waits for a member that is gone. Returns when that is done, or the time is over.
   */
  void leave(Duration atMost) throws InterruptedException {
    leaving = true;
    long deadline = System.nanoTime() + atMost.toNanos();
    election.post(new Event.ShutdownRequested());
    stopped.await(atMost.toNanos(), TimeUnit.NANOSECONDS);
    while (System.nanoTime() - deadline < 0 && isWaitedFor()) {
      others.tellLeader();
      Thread.sleep(LEAVE_LOOK);
      lease.read();
    }
  }

  private boolean isWaitedFor() {
    Standing s = election.standing();
    return s.lastSeenLease()
        .filter(l -> l.inSync().size() > s.requiredInSync())
        .filter(l -> l.isInSync(s.self()))
        .filter(l -> l.holder().isPresent() && !l.isHeldBy(parts.name()))
        .isPresent();
  }

  @Override
  public void accept(Action action) {
    switch (action) {
      case Action.ReadLease a -> lease.read();
      case Action.WriteLease a -> lease.write(a.expectedVersion(), a.next());
      case Action.Remember a -> remember(a);
      case Action.Promote a -> {
        wishes.forgetLastTerm();
        named.leadSoon();
        roleChanges.execute(() -> promote(a.epoch()));
      }
      case Action.TakeWrites a -> {
        desk.open(a.epoch());
        wishes.haveChanged();
        parts.roleFile().write("leader");
      }
      case Action.WaitFor a -> desk.waitFor(a.members(), a.required());
      case Action.Drain a -> Thread.ofVirtual().name("drain").start(() -> drain(a.epoch()));
      case Action.Demote a -> {
        desk.close(a.why());
        updates.hangUp(a.why()); // a named that hangs would keep their clients waiting
        parts.roleFile().write("standby");
        named.followSoon();
        roleChanges.execute(this::demote);
      }
      case Action.AskOpinions a -> others.askOpinions();
      case Action.AskClaims a -> askClaims();
      case Action.TellLeader a -> Thread.ofVirtual().name("tell-leader").start(others::tellLeader);
      case Action.EndTransfers a -> parts.peers().hangUpAllBut(parts.name(), Purpose.PULL);
      case Action.Stop a -> stopped.countDown();
      case Action.Say a -> LOG.info("{}", a.sentence());
    }
  }

  private void remember(Action.Remember action) {
    try {
      parts.home().remember(action.memory());
      condition.diskFails(false);
      election.post(new Event.Remembered(action.memory()));
    } catch (ClosedByInterruptException e) {
      Thread.currentThread().interrupt(); // this member ends
    } catch (IOException e) {
      LOG.error("the data folder cannot be written: {}", e.getMessage());
      condition.diskFails(true);
      condition.report();
    }
  }

  private void promote(long epoch) {
    try {
      long begun = System.nanoTime();
      try (var _ = parts.server().standstills().changeOfRole()) { // a writing holds up the pull
        if (!follow.follower().lead(PULL_LIMIT, named::isHealthy)) {
          throw new IOException("named does not have all that this member has confirmed");
        }
      }
      Set<Name> damaged = follow.follower().damaged();
      LOG.info(
          "named has all that this member has confirmed{}, {} ms later",
          damaged.isEmpty() ? "" : " but for " + damaged,
          (System.nanoTime() - begun) / 1_000_000);
      leadWithout(zones.lead(election.standing().inSyncUntilNow(), damaged));
      dataCheck.isOver();
      election.post(new Event.Promoted(epoch));
      named.prepareOtherRole();
    } catch (IOException | BadConfiguration | RuntimeException e) {
      LOG.error("this member cannot lead: {}", e.toString());
      election.post(new Event.PromotionFailed(epoch, String.valueOf(e.getMessage())));
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  /**
   * Another member may be able to serve what this one cannot. When its turn comes again, none is,
   * and one zone does not keep the others from being served.
   */
  private void leadWithout(Map<Name, MemberZones.Lacking> lacking) throws IOException {
    leftToOthers.retainAll(lacking.keySet());
    if (leftToOthers.addAll(lacking.keySet())) {
      throw new IOException("it cannot serve " + lacking);
    }
    lacking.forEach((zone, lack) -> LOG.error("it leads without {}: {}", zone, lack.why()));
  }

  private void demote() {
    try {
      named.endLateUpdates();
      while (!becameSecondary()) {
        Thread.sleep(DEMOTE_AGAIN);
      }
      named.endLateUpdates(); // one may have been on its way
      follow.forget();
      zones.forget();
      look();
      election.post(new Event.Demoted());
      named.prepareOtherRole();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  /** On a full disk this fails until there is room again; nobody reaches named meanwhile. */
  private boolean becameSecondary() throws InterruptedException {
    try {
      parts.files().renew();
      named.become(ZoneRole.SECONDARY);
      return true;
    } catch (IOException | BadConfiguration | RuntimeException e) {
      LOG.error("named did not become a secondary: {}", e.getMessage());
      return false;
    }
  }

  private void drain(long epoch) {
    try {
      Duration limit = named.isHealthy() ? parts.timing().syncTimeout() : Duration.ofMillis(100);
      if (!desk.drain(limit)) {
        LOG.warn("handing over with updates under way that are not committed; they are refused");
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
    election.post(new Event.Drained(epoch));
  }

  /** The cluster file has changed. */
  void configure(ClusterFile wanted) {
    election.post(new Event.SettingsChanged(parts.settings(wanted)));
    refresh();
    wishes.haveChanged();
  }

  /** Something has changed that named must be told: the cluster file, or a key. */
  void refresh() {
    refreshing.isDue();
  }

  private void refreshNow() {
    change(zones::refresh);
  }

  /** Serves later what could not be served, until it is interrupted. */
  void makeUp() throws InterruptedException {
    while (true) {
      Thread.sleep(MemberZones.TRY_AGAIN);
      roleChanges.execute(() -> {
        if (election.standing().ownEpoch().isEmpty()) {
          zones.makeUp();
          wishes.has(zones.shown());
        } else {
          zones.makeUpLeading();
        }
      });
    }
  }

  /** The leader has answered. It may only be about to lead. */
  void heard(Facts leader) {
    if (leader.takesWrites()) {
      dataCheck.isLed(leader.number("epoch"));
    }
  }

  /** Whether this member led without the zone when it led last: its copy may be an old one. */
  boolean lacks(Name zone) {
    return zones.lacking().containsKey(zone);
  }

  /** The leader has another catalog of zones, or names no ids: then it has none. */
  void catalogAsked(CommitRequest request) {
    leftToOthers.remove(request.zone());
    if (named.needs(request.zone())) {
      roleChanges.execute(() -> change(named::applyAgain));
    }
    if (zones.isNews(request)) {
      looking.isDue();
    } else if (request.zoneId().isEmpty() && !zones.hasCatalog()) {
      roleChanges.execute(() -> change(zones::serveWishes));
    }
  }

  private void change(MemberZones.Change change) {
    zones.attempt(change);
    wishes.has(zones.shown());
  }

  private void look() {
    if (election.standing().ownEpoch().isEmpty()) {
      change(zones::look);
    }
  }

  /** Serves what this member had when it ended, and looks whether all of it is there. */
  void begin() throws IOException, BadConfiguration, InterruptedException {
    boolean wasInSync = parts.home().wasInSync();
    boolean knowsItsZones = zones.begin();
    Set<Name> old = zones.withoutJournal();
    wishes.has(zones.shown());
    if (!wasInSync) {
      areMissedNoMore(old);
      condition.isWhole();
    } else if (!knowsItsZones) {
      startAnew("its catalog of zones is gone");
      condition.isWhole();
    } else if (parts.home().hasLostChangeLog()) {
      startAnew("what it has confirmed last is gone");
      condition.isWhole();
    } else if (!old.isEmpty()) {
      if (startAnew("journals are gone, or cut short: " + old)) {
        areMissedNoMore(old);
      }
      condition.isWhole();
    } else {
      Set<Name> gone = zones.gone(); // named moves what it cannot load out of the way
      Thread.ofVirtual().name("check-data").start(() -> checkData(gone));
    }
  }

  private void checkData(Set<Name> gone) {
    try {
      Optional<String> missing = dataCheck.missing(gone);
      if (missing.isEmpty() || startAnew(missing.get())) {
        follow.changesAreMissedNoMore();
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
    condition.isWhole();
  }

  // What the wishes need of the leader.

  @Override
  public boolean leads() {
    return election.standing().role() instanceof Role.Leading;
  }

  @Override
  public Set<MemberId> inSync() {
    return election.standing().lastSeenLease().map(Lease::inSync).orElse(Set.of());
  }

  /** In turn with changes of role, which decide what serving means. */
  @Override
  public Set<Name> serve(Catalog next)
      throws NotCommittedException, IOException, BadConfiguration, InterruptedException {
    Future<Set<Name>> served =
        roleChanges.submit(() -> {
          if (!leads()) {
            throw new NotCommittedException("this member does not lead any more");
          }
          Set<Name> missing = zones.serve(next);
          wishes.has(next);
          return missing;
        });
    try {
      return served.get();
    } catch (ExecutionException e) {
      switch (e.getCause()) {
        case NotCommittedException cause -> throw cause;
        case BadConfiguration cause -> throw cause;
        case IOException cause -> throw cause;
        default -> throw new IllegalStateException(e.getCause());
      }
    }
  }

  /** The zones that this member leads without; none while it does not lead. */
  Map<Name, MemberZones.Lacking> lacking() {
    return leads() ? zones.lacking() : Map.of();
  }

  Optional<Long> ownEpoch() {
    return election.standing().ownEpoch();
  }

  Wishes wishes() {
    return wishes;
  }

  Stocktaking stocktaking() {
    return stocktaking;
  }

  OtherMembers others() {
    return others;
  }

  // What the parts report.

  @Override
  public void health(boolean healthy) {
    condition.report();
  }

  @Override
  public void cannotOpenAJournal() {
    if (election.standing().role() instanceof Role.Leading) {
      condition.cannotLead();
    }
  }

  @Override
  public void restarted() {
    Optional<Long> own = election.standing().ownEpoch();
    if (own.isPresent()) {
      election.post(new Event.EpochWanted(own.get() + 1));
    } else {
      follow.forget();
    }
  }

  @Override
  public void dataLost() {
    if (startAnew(
        () ->
            parts
                .home()
                .newIncarnationWithoutNamed(
                    "named ended within a full transfer, or its files lack something"))) {
      areMissedNoMore(named.zones());
    }
  }

  @Override
  public boolean hasOldFiles() {
    return stocktaking.hasOldFiles();
  }

  /** The new incarnation claims nothing of what was in these zones' journals. */
  private void areMissedNoMore(Collection<Name> without) {
    for (Name zone : without) {
      try {
        parts.files().noteJournal(zone, true);
      } catch (IOException e) {
        LOG.debug("zone {}: its journal stays noted", zone, e);
      }
    }
  }

  /** named has older data than it had; true when nobody counts on this member any more. */
  boolean startsAnew() {
    return startAnew("named lacks zone data that it had, or that was confirmed");
  }

  /** Makes a new incarnation. */
  @FunctionalInterface
  private interface NewIncarnation {
    MemberId begin() throws IOException;
  }

  private boolean startAnew(String reason) {
    return startAnew(() -> parts.home().newIncarnation(reason));
  }

  private boolean startAnew(NewIncarnation anew) {
    follow.forget(); // before the mark is gone: the new incarnation never held what named served
    boolean done = false;
    try {
      MemberId id = anew.begin();
      election.post(new Event.Reincarnated(id));
      done = true;
    } catch (IOException e) {
      LOG.error("the data folder cannot be written: {}", e.getMessage());
      condition.diskFails(true);
      election.post(new Event.Reincarnated(parts.home().id())); // as which it speaks already
    }
    condition.report();
    return done;
  }

  /**
   * A full transfer is about to take a zone's data away: the election must know before, so that it
   * does not take over with what is left.
   *
   * @throws IOException this member does not follow now; the transfer must not begin
   */
  void beforeFullTransfer() throws IOException {
    condition.report();
    try {
      election.awaitTaken();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
    if (!(election.standing().role() instanceof Role.Following)) {
      throw new IOException("this member is " + election.standing().role().inWords() + " now");
    }
  }

  /** Tells the election how this member is, if that has changed. */
  void reportCondition() {
    condition.report();
  }

  @Override
  public void lagging(MemberId member) {
    election.post(new Event.Lagging(member));
  }

  @Override
  public void responding(MemberId member) {
    election.post(new Event.Responding(member));
  }

  @Override
  public void caughtUp(MemberId member) {
    election.post(new Event.CaughtUp(member));
  }

  @Override
  public void covered(MemberId member) {
    election.postIf(() -> desk.isCovered(member), new Event.Covered(member));
  }

  @Override
  public void higherEpoch(long epoch) {
    election.post(new Event.HigherEpoch(epoch));
  }

  @Override
  public void catalogIsRefused() {
    condition.cannotLead();
  }

  @Override
  public void zoneIsRefused() {
    wishes.haveChanged();
  }

  @Override
  public void epochWanted(long atLeast) {
    election.post(new Event.EpochWanted(atLeast));
  }

  /**
   * Keeps the committers' idea of who lives up to date, and looks at admissions, until interrupted.
   */
  void upkeep() throws InterruptedException {
    while (!Thread.interrupted()) {
      Thread.sleep(UPKEEP_EVERY);
      condition.report();
      // A named that loads zones may be silent, and has its time. One that has ended has none.
      if (election.standing().role() instanceof Role.Promoting(long epoch) && named.isDown()) {
        election.post(new Event.PromotionFailed(epoch, "it has ended"));
      }
      if (election.standing().role() instanceof Role.Leading) {
        if (!condition.hasRoom()) {
          desk.forgetRefusals();
        }
        Set<MemberId> alive = others.primaries();
        Optional<Lease> now = election.standing().lastSeenLease();
        desk.feed(alive, others.secondaries(), now.map(Lease::inSync).orElse(alive));
      }
    }
  }

  /** Looks at the disk until interrupted. */
  void watchDisk() throws InterruptedException {
    condition.watchDisk();
  }

  /** What this member says of itself in heartbeats. */
  Facts facts() {
    Standing standing = election.standing();
    boolean leadsWell =
        standing.ownEpoch().isPresent()
            && !standing.isStuck(MemberParts.now())
            && !others.reach().reachesNobody()
            && (named.isHealthy() || standing.role() instanceof Role.Promoting);
    boolean hears = standing.ownEpoch().isPresent() || !election.suspectsLeader();
    Facts facts =
        Facts.of(
                standing.claim(),
                standing.keptEdition(),
                standing.role().inWords(),
                leadsWell,
                hears)
            .with(Stocktaking.INVENTORY, Long.toString(stocktaking.number()))
            .with(ClientKeys.HELD, Integer.toString(parts.clientKeys().held()));
    if (dataCheck.findsDamage()) {
      facts = facts.with(DataCheck.DAMAGED, "yes");
    }
    return leaving ? facts.with("leaving", "yes") : facts;
  }

  private void askClaims() {
    Thread.ofVirtual().name("progress").start(() -> condition.progress(progress()));
    others.askClaims();
  }

  private Optional<Long> progress() {
    long sum = 0;
    LocalNamed local = parts.local();
    try {
      if (!follow.follower().pulledAll(PULL_LIMIT)) {
        return Optional.empty();
      }
      for (Name zone : named.zones()) {
        sum += local.soa(zone).map(SOARecord::getSerial).orElse(0L);
      }
      return Optional.of(sum);
    } catch (IOException e) {
      LOG.debug("named does not tell its serials", e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
    return Optional.empty();
  }
}
