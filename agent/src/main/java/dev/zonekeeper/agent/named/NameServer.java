package dev.zonekeeper.agent.named;

import dev.zonekeeper.cluster.catalog.ZoneSpec;
import dev.zonekeeper.cluster.config.AtomicFile;
import dev.zonekeeper.core.ZoneSerial;
import dev.zonekeeper.dns.Copies;
import dev.zonekeeper.dns.TsigKey;
import dev.zonekeeper.dns.net.Addresses;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Clock;
import java.time.Duration;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.xbill.DNS.Name;

/**
 * One member's named: a child process in the foreground that this class configures, starts, asks
 * and ends. It does not restart it; who owns it decides that when {@link #onExit} says it ended.
 *
 * <p>The usual order: {@link #apply}, {@link #start}, {@link #zonesReady}; later {@link #prepare}
 * for the other role, and {@link #apply} when the role changes.
 */
public final class NameServer implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(NameServer.class);
  private static final Duration START_LIMIT = Duration.ofSeconds(30);
  private static final Duration LEFT_OVER_LIMIT = Duration.ofSeconds(5);
  private static final Duration RNDC_LIMIT = Duration.ofSeconds(30);

  /** Times what loading may take. An agent that gives up at its start ends, and learns nothing. */
  private static final int RECONFIG_PATIENCE = 16;

  private static final Duration PER_PAIR_OF_KEYS = Duration.ofNanos(200);
  private static final Duration SHORT_COMMAND_LIMIT = Duration.ofSeconds(2);
  private static final Duration KILL_LIMIT = Duration.ofSeconds(5);
  private static final Duration FIRST_PAUSE = Duration.ofMillis(1);
  private static final Duration LAST_PAUSE = Duration.ofMillis(32);

  private final NamedSettings settings;
  private final NamedTools tools;
  private final TsigKey key;
  private final ConfigStore configuration;
  private final StartCheck startCheck;
  private final Readiness readiness;
  private final Rndc rndc;
  private final NamedLog log = new NamedLog();
  private final Standstills standstills = new Standstills();
  private final Pauses pauses = new Pauses();
  private final Unanswered unanswered = new Unanswered();
  private final List<Consumer<ExitReason>> exitListeners = new CopyOnWriteArrayList<>();
  private final List<Consumer<String>> failureListeners = new CopyOnWriteArrayList<>();

  /** One at a time: start, stop, apply, prepare. */
  private final ReentrantLock turn = new ReentrantLock();

  private volatile Optional<NamedProcess> current = Optional.empty();
  private volatile boolean isStarting;
  private volatile boolean isReconfiguring;
  private volatile Supplier<Duration> timeToLoad = () -> Duration.ZERO;
  private volatile int keys;

  /** The digest of the configuration that named is known to run with. */
  private Optional<String> active = Optional.empty();

  private volatile Optional<ConfigStore.Checked> installed = Optional.empty();

  private volatile ConfiguredZones configured = ConfiguredZones.of(Set.of());

  /** Zones that take no updates whatever the role. */
  private volatile Set<Name> staticZones = Set.of();

  /** Whether the named that runs logs queries: it reads that when it starts, and never again. */
  private boolean logsQueries;

  private NameServer(NamedSettings settings, NamedTools tools, TsigKey key, Clock clock) {
    this.settings = settings;
    this.tools = tools;
    this.key = key;
    this.configuration = new ConfigStore(settings, key, new Checkconf(tools.checkconf()));
    InetSocketAddress control = new InetSocketAddress(Addresses.LOOPBACK, settings.rndcPort());
    this.rndc = new Rndc(control, key, clock, RNDC_LIMIT);
    this.readiness = new Readiness(address(), key);
    this.startCheck = new StartCheck(settings, readiness, rndc.within(SHORT_COMMAND_LIMIT));
  }

  /**
   * Makes the member's folders and {@link #key} where they are missing. Nothing is started.
   *
   * @param random makes the key
   * @throws NamedFailure BIND is not installed; the message says what to install
   * @throws IOException the folders cannot be written
   */
  public static NameServer of(NamedSettings settings, Clock clock, SecureRandom random)
      throws NamedFailure, IOException {
    NamedTools tools = NamedTools.of(settings.named());
    Files.createDirectories(settings.workDir().resolve("dyn"));
    Files.createDirectories(settings.runDir());
    return new NameServer(settings, tools, key(settings, random), clock);
  }

  private static TsigKey key(NamedSettings settings, SecureRandom random) throws IOException {
    Path file = settings.rndcKeyFile();
    TsigKey key = keptKey(file).orElseGet(() -> TsigKey.generate(NamedConf.AGENT_KEY, random));
    key.write(file);
    String conf =
        """
        include "%s";
        options { default-key "%s"; default-server 127.0.0.1; default-port %d; };
        """
            .formatted(file, NamedConf.AGENT_KEY, settings.rndcPort());
    AtomicFile.write(settings.rndcConf(), conf.getBytes(StandardCharsets.UTF_8), "rw-------");
    return key;
  }

  private static Optional<TsigKey> keptKey(Path file) {
    try {
      return TsigKey.read(file).stream()
          .filter(key -> key.name().toString(true).equals(NamedConf.AGENT_KEY))
          .findFirst();
    } catch (IOException goneOrDamaged) {
      return Optional.empty(); // nobody else knows it, so another does as well
    }
  }

  /**
   * What this member's agent signs with when it commands, asks and changes its own named. Nobody
   * else has it, so it stays the same whatever becomes of the keys of the cluster and of clients.
   */
  public TsigKey key() {
    return key;
  }

  /** Where named answers the agent. */
  public InetSocketAddress address() {
    return new InetSocketAddress(Addresses.LOOPBACK, settings.namedPort());
  }

  /**
   * Checks the configuration ahead of time, so that {@link #apply} of exactly the same need not.
   *
   * @return what named would do without
   * @throws BadConfiguration named-checkconf refuses it; nothing has changed
   * @throws IOException also when it has many mistakes, and named is to be started or changed
   *     meanwhile
   */
  public Refused prepare(ZoneRole role, Serving what)
      throws BadConfiguration, IOException, InterruptedException {
    turn.lockInterruptibly();
    try {
      return configuration.check(role, what, turn::hasQueuedThreads).refused();
    } finally {
      turn.unlock();
    }
  }

  /**
   * Makes this the configuration: checked, put in place atomically, and, if named runs and does not
   * have it already, read by named. When this returns named has the zones in their new role but may
   * still be loading them: wait with {@link #zonesReady}. What it refuses of single zones is left
   * out: {@link #refused}.
   *
   * @throws BadConfiguration named-checkconf or named refuses it; the old one stays in force
   * @throws IOException the files cannot be written, or named did not answer; in the second case
   *     the new configuration stays in place for the next start, and applying it again is right
   */
  public void apply(ZoneRole role, Serving what)
      throws BadConfiguration, IOException, InterruptedException {
    turn.lockInterruptibly();
    ConfiguredZones afterwards = configured;
    try {
      configured = configured.or(names(what)); // first, so that no question is still on its way
      ConfigStore.Checked wanted = configuration.check(role, what, () -> false);
      staticZones =
          what.zones().stream()
              .filter(ZoneSpec::isStatic)
              .map(ZoneSpec::zone)
              .collect(Collectors.toSet());
      boolean running = isRunning();
      if (running && active.equals(Optional.of(wanted.digest()))) {
        return;
      }
      keys = what.keys().size();
      configured = configured.or(zonesOf(wanted));
      configuration.keepOld();
      configuration.install(wanted);
      installed = Optional.of(wanted);
      active = Optional.empty();
      wanted
          .refused()
          .options()
          .forEach((option, why) ->
              LOG.error("option {}: named does without it, for it refuses it: {}", option, why));
      wanted
          .refused()
          .all()
          .forEach((zone, why) ->
              LOG.error("zone {}: named does without what it refuses of it: {}", zone, why));
      if (running) {
        reconfigure(wanted);
      }
      afterwards = ConfiguredZones.of(zonesOf(wanted));
      configuration.dropUnusedKeys(wanted);
    } catch (RndcException e) {
      afterwards = configured; // it may have either
      throw e;
    } finally {
      configured = afterwards;
      turn.unlock();
    }
  }

  private static Set<Name> names(Serving what) {
    return what.zones().stream().map(ZoneSpec::zone).collect(Collectors.toSet());
  }

  private static Set<Name> zonesOf(ConfigStore.Checked configuration) {
    Set<Name> zones = new HashSet<>(names(configuration.what()));
    zones.removeAll(configuration.refused().zones().keySet());
    return zones;
  }

  /**
   * Whether named has the zone in its configuration, and is not about to lose it. It must be asked
   * about no other: the zone above would answer, and a referral there can take it minutes (BIND
   * 9.20 passes all deleted names for each name server).
   */
  public boolean has(Name zone) {
    return configured.surely().contains(zone);
  }

  /**
   * The same, but false only if it is certain that named has not.
   *
   * @throws IOException it is still being given the zone, or relieved of it, after that time
   */
  public boolean has(Name zone, Duration within) throws IOException, InterruptedException {
    long deadline = System.nanoTime() + within.toNanos();
    ConfiguredZones now = configured;
    for (Duration pause = FIRST_PAUSE; now.isInDoubt(zone); pause = longer(pause)) {
      if (System.nanoTime() - deadline >= 0) {
        throw new IOException("named has not said yet whether it has zone " + zone);
      }
      Thread.sleep(pause);
      now = configured;
    }
    return now.surely().contains(zone);
  }

  private static Duration longer(Duration pause) {
    return pause.multipliedBy(2).compareTo(LAST_PAUSE) < 0 ? pause.multipliedBy(2) : LAST_PAUSE;
  }

  private void reconfigure(ConfigStore.Checked wanted) throws BadConfiguration, IOException {
    isReconfiguring = true;
    try {
      rndc.reconfig(() -> timeToGetReady().multipliedBy(RECONFIG_PATIENCE));
      if (wanted.logsQueries() != logsQueries) {
        rndc.logQueries(wanted.logsQueries());
        logsQueries = wanted.logsQueries();
      }
      active = Optional.of(wanted.digest());
    } catch (RndcException e) {
      if (e.refused()) {
        configuration.restoreOld();
        installed = Optional.empty();
        throw new BadConfiguration(
            e.getMessage(), current.map(NamedProcess::lastWords).orElse(List.of()));
      }
      throw e;
    } finally {
      isReconfiguring = false;
    }
  }

  /**
   * named may answer nothing while it loads zones: a start and a new configuration get that long,
   * or longer. It is asked for only when theirs is over.
   */
  public void allowForLoading(Supplier<Duration> time) {
    timeToLoad = time;
  }

  /** Its time for keys grows with the square of their number: 20,000 can take half a minute. */
  private Duration timeToGetReady() {
    return timeToLoad.get().plus(PER_PAIR_OF_KEYS.multipliedBy((long) keys * keys));
  }

  /** {@link #start(Duration)} within 30 s. */
  public void start() throws NamedFailure, InterruptedException {
    start(START_LIMIT);
  }

  /**
   * Ends a left-over named of this data folder, starts named, and returns when it answers on all
   * its ports (zones may still be loading: {@link #zonesReady}).
   *
   * @throws NamedFailure it ended, or could not have one of its ports, or did not answer in time;
   *     with its own last words. It is not running then.
   */
  public void start(Duration within) throws NamedFailure, InterruptedException {
    turn.lockInterruptibly();
    try {
      isStarting = true;
      awaitKilled();
      if (current.filter(NamedProcess::alive).filter(NamedProcess::isAsked).isPresent()) {
        throw new NamedFailure("the named that was killed has not ended yet");
      }
      if (isRunning()) {
        throw new IllegalStateException("named is running already, pid " + pid().getAsLong());
      }
      if (!Files.exists(settings.namedConf())) {
        throw new IllegalStateException("apply a configuration before named is started");
      }
      LeftOver.end(settings.namedConf(), LEFT_OVER_LIMIT);
      ZoneFiles.deleteUnfinished(settings.workDir());
      if (settings.sharesPorts()) {
        PortCheck.requireFree(settings);
      }
      unanswered.forget();
      NamedProcess process = launch();
      awaitStart(process, within);
      var _ =
          process
              .exit()
              .thenAccept(reason -> exitListeners.forEach(listener -> listener.accept(reason)));
      active = installed.map(ConfigStore.Checked::digest);
      configured = installed.map(NameServer::zonesOf).map(ConfiguredZones::of).orElse(configured);
      logsQueries = installed.filter(ConfigStore.Checked::logsQueries).isPresent();
      LOG.info("named runs, pid {}", process.pid());
    } finally {
      isStarting = false;
      turn.unlock();
    }
  }

  private void awaitStart(NamedProcess process, Duration within)
      throws NamedFailure, InterruptedException {
    try {
      startCheck.await(process, within, this::timeToGetReady);
    } catch (NamedFailure failure) {
      if (!process.alive()) {
        failureListeners.forEach(listener -> listener.accept(failure.getMessage()));
      }
      throw failure;
    }
  }

  private void awaitKilled() throws InterruptedException {
    Optional<NamedProcess> dying = current.filter(NamedProcess::isAsked);
    if (dying.isPresent()) {
      dying.get().awaitExit(KILL_LIMIT);
    }
  }

  private NamedProcess launch() throws NamedFailure {
    try {
      if (installed.isPresent()) {
        configuration.mend(installed.get());
      }
      NamedProcess process = NamedProcess.launch(settings, log);
      current = Optional.of(process);
      return process;
    } catch (IOException e) {
      throw new NamedFailure("cannot start %s: %s".formatted(settings.named(), e.getMessage()), e);
    }
  }

  /**
   * Ends named so that it writes what it has not yet written: {@code rndc stop}, when that does not
   * help TERM, at the end KILL. Returns when it is gone. Does nothing if it does not run.
   *
   * @param atMost how long until KILL
   */
  public void stop(Duration atMost) throws InterruptedException {
    turn.lockInterruptibly();
    try {
      Optional<NamedProcess> running = current.filter(NamedProcess::alive);
      if (running.isEmpty()) {
        return;
      }
      NamedProcess process = running.get();
      process.expectExit();
      long deadline = System.nanoTime() + atMost.toNanos();
      askToStop(process);
      if (!process.awaitExit(atMost.multipliedBy(3).dividedBy(4))) {
        LOG.warn("named (pid {}) does not stop; sending TERM", process.pid());
        process.terminate();
        if (!process.awaitExit(Duration.ofNanos(deadline - System.nanoTime()))) {
          LOG.warn("named (pid {}) did not stop within {}; killing it", process.pid(), atMost);
          process.kill();
          process.awaitExit(KILL_LIMIT);
        }
      }
    } finally {
      turn.unlock();
    }
  }

  private void askToStop(NamedProcess process) {
    try {
      rndc.within(SHORT_COMMAND_LIMIT).stop();
    } catch (RndcException e) {
      LOG.warn("{}; sending TERM", e.getMessage());
      process.terminate();
    }
  }

  /** Ends named at once, without a chance to write anything. */
  public void kill() {
    current.ifPresent(process -> {
      process.expectExit();
      process.kill();
    });
  }

  /**
   * Kills a named that was not {@linkplain #stop stopped}, and tells no listener: its files are as
   * after a crash. Returns when it is gone.
   */
  @Override
  public void close() {
    exitListeners.clear();
    kill();
    try {
      awaitKilled();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  /** What this named does without, in the role and with the zones that it has. */
  public Refused refused() {
    return installed.map(ConfigStore.Checked::refused).orElse(Refused.NOTHING);
  }

  /** Whether it is being started: nobody need look whether it answers. */
  public boolean isStarting() {
    return isStarting;
  }

  /** Whether it reads a configuration; it answers nothing meanwhile. */
  public boolean isReconfiguring() {
    return isReconfiguring;
  }

  public boolean isRunning() {
    return current.filter(NamedProcess::alive).isPresent();
  }

  /** The process, while it runs. */
  public OptionalLong pid() {
    return current
        .filter(NamedProcess::alive)
        .map(process -> OptionalLong.of(process.pid()))
        .orElse(OptionalLong.empty());
  }

  /**
   * Called at once, once for every end of a named that had been started, also for one that was
   * asked for; on a thread of its own. Not called for one whose {@link #start} fails.
   */
  public void onExit(Consumer<ExitReason> listener) {
    exitListeners.add(listener);
  }

  /**
   * Called with the reason when a named whose {@link #start} fails has ended, before another can
   * begin. It may have had its ports, and messages in them.
   */
  public void onFailedStart(Consumer<String> listener) {
    failureListeners.add(listener);
  }

  /** Whether named takes an empty update of the zone, which it does after all that it has read. */
  boolean takesUpdates(Name zone, Duration within) throws IOException {
    return readiness.takesUpdates(zone, within);
  }

  /** Whether named leaves an empty update of the zone without any answer for so long. */
  public boolean ignoresUpdates(Name zone, Duration within) {
    return readiness.ignoresUpdates(zone, within);
  }

  /**
   * Waits until named is ready for the zones: it serves each, and as a primary it takes updates. To
   * be called after {@link #apply} for this role has returned: from then on all zones have the new
   * role, those that are not ready are still being loaded, and a zone that is served is loaded.
   *
   * @return the zones it is not ready for when the time is over; empty: all are ready
   */
  public Set<Name> zonesReady(ZoneRole role, Collection<Name> zones, Duration within)
      throws InterruptedException {
    long deadline = System.nanoTime() + within.toNanos();
    Set<Name> waiting = Copies.of(zones);
    Duration pause = FIRST_PAUSE;
    while (!waiting.isEmpty()) {
      Duration left = Duration.ofNanos(deadline - System.nanoTime());
      if (left.isNegative()) {
        break;
      }
      try {
        waiting = notReady(role, waiting, left);
      } catch (IOException e) {
        LOG.debug("named cannot be asked for its zones", e);
      }
      if (!waiting.isEmpty()) {
        Thread.sleep(pause);
        pause = longer(pause);
      }
    }
    return waiting;
  }

  private Set<Name> notReady(ZoneRole role, Set<Name> zones, Duration within) throws IOException {
    Set<Name> waiting = new HashSet<>(zones);
    waiting.removeAll(serials(zones, within).keySet());
    Optional<Name> one =
        zones.stream()
            .filter(zone -> !waiting.contains(zone) && !staticZones.contains(zone))
            .findFirst();
    if (role == ZoneRole.PRIMARY && one.isPresent() && !readiness.takesUpdates(one.get(), within)) {
      return zones;
    }
    return waiting;
  }

  /**
   * The serials that named has at the moment.
   *
   * @return without those of zones that it does not serve, or does not tell in time
   */
  public Map<Name, ZoneSerial> serials(Collection<Name> zones, Duration within) throws IOException {
    return readiness.serials(zones, this::has, within);
  }

  /** The programs that belong to this named. */
  public NamedTools tools() {
    return tools;
  }

  /** What changes of zones, and {@link Rndc#sync}, have to wait for. */
  public Standstills standstills() {
    return standstills;
  }

  /** For who gives it a command for which it pauses all its threads. */
  public Pauses pauses() {
    return pauses;
  }

  /** Where whoever sends this named updates has them counted. */
  public Unanswered unanswered() {
    return unanswered;
  }

  /** Commands to this named. */
  public Rndc rndc() {
    return rndc;
  }

  /** What this named says. */
  public NamedLog log() {
    return log;
  }
}
