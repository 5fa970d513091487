package dev.zonekeeper.agent;

import dev.zonekeeper.agent.home.MemberHome;
import dev.zonekeeper.agent.named.BadConfiguration;
import dev.zonekeeper.agent.named.Busy;
import dev.zonekeeper.agent.named.ExitReason;
import dev.zonekeeper.agent.named.Growth;
import dev.zonekeeper.agent.named.Hang;
import dev.zonekeeper.agent.named.LoadErrors;
import dev.zonekeeper.agent.named.NameServer;
import dev.zonekeeper.agent.named.NamedFailure;
import dev.zonekeeper.agent.named.NamedHealth;
import dev.zonekeeper.agent.named.NamedLog;
import dev.zonekeeper.agent.named.Refused;
import dev.zonekeeper.agent.named.Serving;
import dev.zonekeeper.agent.named.SlowZones;
import dev.zonekeeper.agent.named.StandbyNames;
import dev.zonekeeper.agent.named.ZoneFiles;
import dev.zonekeeper.agent.named.ZoneRole;
import dev.zonekeeper.cluster.catalog.ZoneSpec;
import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.BooleanSupplier;
import java.util.function.DoubleSupplier;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.xbill.DNS.Name;

/**
 * Keeps this member's named running, in the role and with the zones it shall have. A named that
 * died is started again, with longer and longer pauses; one that does not answer, or does not
 * follow, is killed first. If it was at work all the while, the next may do without a zone: {@link
 * SlowZones}.
 */
final class NamedKeeper implements StandbyNames.Keeper {
  private static final Logger LOG = LoggerFactory.getLogger(NamedKeeper.class);
  private static final Duration PROBE_EVERY = Duration.ofMillis(250);
  private static final Duration PROBE_LIMIT = Duration.ofSeconds(1);
  private static final Duration LEADER_GRACE = Duration.ofSeconds(1);
  private static final Duration FOLLOWER_GRACE = Duration.ofSeconds(5);
  private static final Duration AT_WORK_LIMIT = Duration.ofMinutes(2);
  private static final Duration FIRST_PAUSE = Duration.ofMillis(100);
  private static final Duration LONGEST_PAUSE = Duration.ofSeconds(5);
  private static final Duration ZONES_LIMIT = Duration.ofSeconds(30);

  /** Processor time. Of a named that is given up after less, nobody asks which zone it was at. */
  private static final Duration LONG_WORK = Duration.ofSeconds(2);

  /** Each try to load the zones gets so many times the time of the last, up to a limit. */
  private static final int LONGER = 4;

  private static final int MOST_PATIENCE = 64;

  private static final Duration VERDICT_LOOK = Duration.ofMillis(200);

  /** To wait where that spares a second copy of large zones: they take much longer to load. */
  private static final Duration ROOM_LIMIT = Duration.ofSeconds(5);

  private static final Duration ROOM_LOOK = Duration.ofMillis(20);
  private static final int PROBES_TO_A_LOOK_AT_MEMORY = 8;

  /** What others want to know of it. */
  interface Listener {
    /** named answers, or does not any more. */
    void health(boolean healthy);

    /** named runs again after it had ended, with the same configuration. */
    void restarted();

    /** named ended while a full transfer was not safe on the disk, or its files lack something. */
    void dataLost();

    /** named cannot open a journal. It is not killed: its memory may be all that has the zone. */
    default void cannotOpenAJournal() {}

    /** Whether zone files are known to be older than they were. */
    default boolean hasOldFiles() {
      return false;
    }
  }

  private final NameServer server;
  private final ZoneFiles files;
  private final MemberHome home;
  private final NamedHealth probe;
  private final SlowZones slow;
  private final DoubleSupplier memoryLeft;
  private final Listener listener;
  private final ReentrantLock turn = new ReentrantLock();
  private volatile ZoneRole role = ZoneRole.SECONDARY;
  private final LoadErrors errors = new LoadErrors();
  private volatile ZonePlan plan;
  private volatile Set<Name> answered;

  /** A change has failed: named may have it all the same, or begin with it at its next start. */
  private volatile boolean isInDoubt;

  /** See {@link Serving#respelled}; of the configuration of a secondary alone. */
  private volatile Set<Name> respelled = Set.of();

  private volatile boolean healthy;
  private volatile boolean stopping;

  private volatile boolean doZonesFitTwice = true;

  /** The last named was given up, and may have been loading a zone. */
  private volatile boolean wasAtWork;

  /** How many times their usual time the zones get: all together may be slow, and no single one. */
  private volatile int patience = 1;

  /** This member is to follow: it waits for no zone any more that a primary would need. */
  private volatile boolean followsSoon;

  /** This member has the lease: all wait for its named, also while that is still a secondary. */
  private volatile boolean leads;

  /**
   * Starts nothing yet.
   *
   * @param memoryLeft see {@link Growth#memoryLeft}
   */
  NamedKeeper(
      NameServer server,
      ZoneFiles files,
      MemberHome home,
      NamedHealth probe,
      DoubleSupplier memoryLeft,
      ZonePlan first,
      Listener listener) {
    this.server = server;
    this.files = files;
    this.home = home;
    this.probe = probe;
    this.memoryLeft = memoryLeft;
    this.slow = new SlowZones(server.tools(), files, SlowZones.ALLOWANCE);
    this.plan = first;
    this.answered = first.names();
    this.listener = listener;
  }

  /** Starts named as a follower's. */
  void start() throws IOException, BadConfiguration, NamedFailure, InterruptedException {
    server.onExit(this::exited);
    server.allowForLoading(() -> timeToLoad(answered));
    server.log().onLine(errors::accept);
    server.log().onLine(this::look);
    files.quarantineDamaged();
    server.apply(role, serving(role, plan));
    server.start();
    healthy = true;
    listener.health(true);
    prepareOtherRole();
  }

  /**
   * Watches named until interrupted.
   *
   * @param fetchesNothing whether it is told of changes in vain
   * @param isAsked whether queries or transfers are at it
   */
  void watch(BooleanSupplier fetchesNothing, BooleanSupplier isAsked) throws InterruptedException {
    ClockWatch clock = new ClockWatch(server.rndc()::reconfig);
    Busy busy =
        new Busy(
            server::isReconfiguring,
            server.unanswered(),
            isAsked,
            this::processorTime,
            System::nanoTime);
    for (long probes = 0; !Thread.interrupted(); probes++) {
      Thread.sleep(PROBE_EVERY);
      if (isDown() || stopping) {
        continue;
      }
      if (probes % PROBES_TO_A_LOOK_AT_MEMORY == 0) {
        lookAtMemory();
      }
      clock.look(System.currentTimeMillis(), System.nanoTime());
      if (role == ZoneRole.SECONDARY && fetchesNothing.getAsBoolean()) {
        LOG.warn("killing named, which is told of changes and asks for none");
        server.kill();
        continue;
      }
      server
          .unanswered()
          .nextGivenUp()
          .ifPresent(zone -> Thread.startVirtualThread(() -> killIfStuck(zone, ZONES_LIMIT)));
      OptionalLong asked = server.pid();
      switch (busy.look(() -> probe.probe(anyZone(), PROBE_LIMIT))) {
        case NamedHealth.Alive _ -> setHealthy(true);
        case NamedHealth.AtWork _ -> LOG.info("named is too busy to answer within a second");
        case NamedHealth.Silent _ when !server.pid().equals(asked) -> {} // not of its successor
        case NamedHealth.Silent silent -> {
          LOG.warn("named does not answer: {}", silent.why());
          setHealthy(false);
          killLater();
        }
      }
    }
  }

  /**
   * One thread of named does all updates of a zone, and the others answer the probes if it hangs.
   * That a client's update got no answer does not prove it: so it is asked with one of our own.
   */
  void killIfStuck(Name zone, Duration within) {
    var asked = server.pid();
    if (server.ignoresUpdates(zone, within)
        && server.pid().equals(asked)
        && role == ZoneRole.PRIMARY
        && !turn.isLocked() // it loads zones, and has its time for that
        && !stopping) {
      LOG.warn("killing named, which answers no update of zone {}", zone);
      server.kill();
    }
  }

  /** A follower's named helps itself, by a full transfer. */
  private void look(NamedLog.Line line) {
    if (role == ZoneRole.PRIMARY && line.tellsOfAJournalApart()) {
      LOG.warn("killing named, whose journal may have an update that its zone has not");
      server.kill();
    } else if (line.tellsOfAJournalNotOpened()) {
      listener.cannotOpenAJournal();
    }
  }

  /** To be called before named follows, and again when it does. */
  void endLateUpdates() {
    if (server.isRunning() && server.unanswered().any()) {
      LOG.warn("killing named, which may yet apply updates that it has not answered");
      server.kill();
    }
  }

  boolean isHealthy() {
    return healthy;
  }

  /** Whether named has ended, and no other has taken its place yet. */
  boolean isDown() {
    return !server.isRunning() || server.isStarting();
  }

  /** What named is to serve now. */
  ZonePlan plan() {
    return plan;
  }

  /** Whether named has that plan for certain, and need not be told. */
  boolean serves(ZonePlan that) {
    return !isInDoubt && plan.equals(that);
  }

  /** The names of the zones, that of the catalog among them. */
  Set<Name> zones() {
    return plan.names();
  }

  /** The zones that named may answer for: while they change, those before and after. */
  Set<Name> answered() {
    return answered;
  }

  /** This member has taken the lease; {@link #become} follows. */
  void leadSoon() {
    leads = true;
  }

  /** Ends the wait for zones that a primary would need; {@link #become} follows. */
  void followSoon() {
    leads = false;
    followsSoon = true;
  }

  /** Why named does not serve a zone that it should; empty if it could load it. */
  Optional<String> error(Name zone) {
    if (slow.has(zone, plan.ids().getOrDefault(zone, ""))) {
      return Optional.of("named needs too long to load it");
    }
    return errors.of(zone).or(() -> Optional.ofNullable(server.refused().zones().get(zone)));
  }

  /** The zones with a rule that this named refuses and does without, and why. */
  Map<Name, String> refusedRules() {
    return server.refused().rules();
  }

  /**
   * Turns all zones, and returns when they answer in the new role.
   *
   * @return the zones that named cannot load
   */
  Set<Name> become(ZoneRole newRole) throws IOException, BadConfiguration, InterruptedException {
    requireLead(newRole);
    Duration before = processorTime();
    turn.lock();
    try (var _ = server.standstills().changeOfRole()) {
      ZoneRole oldRole = role;
      role = newRole;
      followsSoon &= newRole == ZoneRole.PRIMARY;
      long begun = System.nanoTime();
      if (oldRole != newRole) {
        makeRoomToLoad(oldRole);
      }
      errors.forget(plan.names());
      files.quarantineDamaged();
      server.apply(newRole, serving(newRole, plan));
      long told = System.nanoTime();
      Set<Name> missing = newRole == ZoneRole.PRIMARY ? awaitZones(plan.names()) : Set.of();
      LOG.info(
          "named is {} for {} zone(s) now: told within {} ms, ready {} ms later",
          newRole.inWords(),
          plan.names().size(),
          (told - begun) / 1_000_000,
          (System.nanoTime() - told) / 1_000_000);
      return missing;
    } catch (IOException e) {
      if (newRole == ZoneRole.PRIMARY && !followsSoon && hasWorkedLongSince(before)) {
        LOG.warn("killing named, which is still loading");
        wasAtWork = true;
        server.kill();
      }
      throw e;
    } finally {
      turn.unlock();
    }
  }

  /**
   * For another role named loads all zones while it still has them. Where they do not fit twice, it
   * lets go of them first.
   */
  private void makeRoomToLoad(ZoneRole as) throws InterruptedException {
    double needed = Growth.memoryTaken(server);
    if (memoryLeft.getAsDouble() >= needed) {
      return;
    }
    LOG.info("named drops its zones before it loads them again: they do not fit twice");
    try {
      server.apply(as, plan.serving().withZones(List.of()));
    } catch (IOException | BadConfiguration e) {
      LOG.warn("named keeps its zones: {}", e.getMessage());
      return;
    }
    awaitForRoom(() -> memoryLeft.getAsDouble() >= needed);
  }

  /** Goes on without, if it takes too long. */
  private static void awaitForRoom(BooleanSupplier condition) throws InterruptedException {
    long deadline = System.nanoTime() + ROOM_LIMIT.toNanos();
    while (!condition.getAsBoolean() && System.nanoTime() - deadline < 0) {
      Thread.sleep(ROOM_LOOK);
    }
  }

  private void lookAtMemory() {
    double left = memoryLeft.getAsDouble();
    double taken = Growth.memoryTaken(server);
    if (taken > 0) { // else it has just ended
      doZonesFitTwice = left >= taken;
    }
  }

  /** named was given time for the zones, and still loads them. */
  private static final class NotLoadedInTime extends IOException {
    private static final long serialVersionUID = 1;
    private final transient Set<Name> zones;

    NotLoadedInTime(Set<Name> zones) {
      super("named does not take updates for " + zones);
      this.zones = zones;
    }
  }

  /** Returns when named serves the zones that are still there, or has said that it cannot. */
  Set<Name> awaitZones(Set<Name> zones) throws IOException, InterruptedException {
    long began = System.nanoTime();
    Set<Name> missing = zones;
    while (!missing.isEmpty()) {
      missing = new HashSet<>(server.zonesReady(role, missing, VERDICT_LOOK));
      missing.retainAll(plan.names());
      if (missing.stream().allMatch(zone -> error(zone).isPresent())) {
        return missing;
      }
      requireLead(role);
      long took = System.nanoTime() - began;
      if (took >= ZONES_LIMIT.toNanos() && took >= ZONES_LIMIT.plus(timeToLoad(zones)).toNanos()) {
        throw new NotLoadedInTime(missing);
      }
    }
    return missing;
  }

  private void requireLead(ZoneRole as) throws IOException {
    if (followsSoon && as == ZoneRole.PRIMARY) {
      throw new IOException("this member does not lead any more");
    }
  }

  private Serving serving(ZoneRole as, ZonePlan of) {
    return slow.leaveOut(of.serving()).respelling(as == ZoneRole.SECONDARY ? respelled : Set.of());
  }

  @Override
  public Set<Name> followed() {
    return plan.names().stream().filter(this::follows).collect(Collectors.toSet());
  }

  /** Not the catalog: who takes over must be able to read it at any moment. */
  private boolean follows(Name zone) {
    return role == ZoneRole.SECONDARY
        && !zone.equals(ZoneSpec.CATALOG)
        && server.has(zone)
        && !home.markers().isSet(zone);
  }

  /** It does not wait for its turn: a change of role that has it waits for the zone. */
  @Override
  public boolean loadAnew(Name zone) throws IOException, InterruptedException {
    if (!turn.tryLock()) {
      return false;
    }
    Set<Name> before = respelled;
    try {
      if (!follows(zone)) {
        return false;
      }
      Set<Name> next = new HashSet<>(before);
      next.retainAll(plan.names());
      if (!next.remove(zone)) {
        next.add(zone);
      }
      respelled = next;
      server.apply(role, serving(role, plan));
      return true;
    } catch (BadConfiguration e) {
      respelled = before;
      throw new IOException(e.getMessage(), e);
    } finally {
      turn.unlock();
    }
  }

  /**
   * Another member leads with the zone, so this one needs it, however long that takes.
   *
   * @return whether named was doing without it; {@link #applyAgain} gives it back
   */
  boolean needs(Name zone) {
    return slow.forget(zone);
  }

  /** Has named do without the zones that are slow now, and no others. */
  void applyAgain() throws IOException, BadConfiguration, InterruptedException {
    turn.lock();
    try {
      server.apply(role, serving(role, plan));
    } finally {
      turn.unlock();
    }
  }

  /**
   * Has named serve something else than until now.
   *
   * @return the zones that a primary cannot load, or not in time
   * @throws BadConfiguration named refuses it, and goes on as it was
   */
  Set<Name> serve(ZonePlan next) throws IOException, BadConfiguration, InterruptedException {
    try (var _ = server.pauses().allowed()) {
      return serveInTurn(next);
    }
  }

  private Set<Name> serveInTurn(ZonePlan next)
      throws IOException, BadConfiguration, InterruptedException {
    turn.lock();
    try {
      ZonePlan before = plan;
      Map<Name, String> others = new HashMap<>(next.ids());
      before.ids().forEach(others::remove);
      Set<Name> added = others.keySet();
      errors.forget(added);
      files.ids(next.ids());
      Set<Name> either = new HashSet<>(before.names());
      either.addAll(next.names());
      answered = either;
      try {
        isInDoubt = true;
        server.apply(role, serving(role, next));
        plan = next;
        isInDoubt = false;
        files.areServed();
      } finally {
        files.ids(plan.ids());
        answered = plan.names();
      }
      return role == ZoneRole.PRIMARY ? awaitZones(added) : Set.of();
    } catch (NotLoadedInTime e) {
      if (healthy) {
        return e.zones;
      }
      throw e;
    } finally {
      turn.unlock();
    }
  }

  /**
   * Asks whether named would serve this, in either role.
   *
   * @return what it would do without
   * @throws BadConfiguration it refuses all of it
   */
  Refused refused(ZonePlan candidate) throws IOException, BadConfiguration, InterruptedException {
    Refused asSecondary = server.prepare(ZoneRole.SECONDARY, candidate.serving()); // has no rules
    return server.prepare(ZoneRole.PRIMARY, candidate.serving()).andZonesOf(asSecondary);
  }

  /** Has the other role's configuration checked, so that a change of role need not wait for it. */
  void prepareOtherRole() throws InterruptedException {
    ZoneRole other = role == ZoneRole.PRIMARY ? ZoneRole.SECONDARY : ZoneRole.PRIMARY;
    try {
      Map<Name, String> refused = server.prepare(other, serving(other, plan)).all();
      if (!refused.isEmpty()) {
        LOG.warn("as {} named would do without what it refuses: {}", other.inWords(), refused);
      }
    } catch (IOException | BadConfiguration e) {
      LOG.error("named would not work as {}: {}", other, e.getMessage());
    }
  }

  void stop(Duration atMost) throws InterruptedException {
    stopping = true;
    server.stop(atMost);
  }

  private void setHealthy(boolean now) {
    if (healthy != now) {
      healthy = now;
      listener.health(now);
    }
  }

  /**
   * A leader has the time to hand over before its named is killed. A follower's may only be busy
   * with transfers, and nobody waits for it: commits go on without a member that lags.
   */
  private void killLater() throws InterruptedException {
    OptionalLong silent = server.pid();
    Duration before = processorTime();
    Duration limit = AT_WORK_LIMIT.plus(timeToLoad(answered));
    BooleanSupplier isThere = () -> !isDown() && server.pid().equals(silent);
    if (Hang.isOne(() -> isSilentAfterItsGrace(isThere), this::processorTime, limit)
        && isThere.getAsBoolean()) { // the time of its successor says nothing
      LOG.warn("killing named, which does not answer");
      wasAtWork = hasWorkedLongSince(before);
      server.kill();
    }
  }

  private Duration timeToLoad(Set<Name> zones) {
    return files.loadTimes().of(zones).multipliedBy(patience);
  }

  private boolean isSilentAfterItsGrace(BooleanSupplier isThere) throws InterruptedException {
    return Hang.outlasts(this::grace, isThere)
        && probe.probe(anyZone(), PROBE_LIMIT) instanceof NamedHealth.Silent
        && !stopping;
  }

  private Duration grace() {
    return leads || role == ZoneRole.PRIMARY ? LEADER_GRACE : FOLLOWER_GRACE;
  }

  private boolean hasWorkedLongSince(Duration before) {
    return processorTime().minus(before).compareTo(LONG_WORK) > 0;
  }

  private Duration processorTime() {
    return server.pid().stream()
        .mapToObj(ProcessHandle::of)
        .flatMap(process -> process.flatMap(one -> one.info().totalCpuDuration()).stream())
        .findFirst()
        .orElse(Duration.ZERO);
  }

  private void exited(ExitReason reason) {
    if (stopping) {
      return;
    }
    LOG.error("{}", reason.sentence());
    setHealthy(false);
    if (!home.markers().losable().isEmpty()
        || plan.names().stream().anyMatch(files::hasLostJournal)
        || listener.hasOldFiles()) {
      listener.dataLost();
    }
    try {
      startAgain();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  private void startAgain() throws InterruptedException {
    if (!doZonesFitTwice) {
      // A leader hands over now. A named that is loading for that role cannot be made to let go.
      awaitForRoom(() -> stopping || (role == ZoneRole.SECONDARY && !turn.isLocked()));
    }
    Duration pause = FIRST_PAUSE;
    while (!stopping) {
      Thread.sleep(pause);
      if (wasAtWork) {
        wasAtWork = false;
        doWithoutASlowZone();
      }
      long begun = System.nanoTime();
      try {
        files.quarantineDamaged();
        server.start();
        setHealthy(true);
        listener.restarted();
        return;
      } catch (NamedFailure | IOException e) {
        LOG.error("named does not start: {}", e.getMessage());
        wasAtWork = System.nanoTime() - begun > SlowZones.ALLOWANCE.toNanos();
        pause = pause.multipliedBy(2);
        pause = pause.compareTo(LONGEST_PAUSE) < 0 ? pause : LONGEST_PAUSE;
      }
    }
  }

  private void doWithoutASlowZone() throws InterruptedException {
    try {
      Optional<Name> zone = slow.find(plan.zones());
      if (zone.isPresent()) {
        LOG.error("zone {}: named does without it, for it needs too long to load it", zone.get());
        applyAgain();
      } else {
        patience = Math.min(patience * LONGER, MOST_PATIENCE);
        LOG.warn("no single zone is slow to load: named gets {} times as long for all", patience);
      }
    } catch (IOException | BadConfiguration e) {
      LOG.error("named cannot be spared a zone that is slow to load: {}", e.getMessage());
    }
  }

  private Name anyZone() {
    return plan.serving().zones().reversed().stream()
        .map(ZoneSpec::zone)
        .filter(server::has)
        .findFirst()
        .orElse(ZoneSpec.CATALOG);
  }
}
