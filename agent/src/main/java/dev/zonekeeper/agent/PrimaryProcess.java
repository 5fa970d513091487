package dev.zonekeeper.agent;

import dev.zonekeeper.agent.batch.Batches;
import dev.zonekeeper.agent.batch.Rewrites;
import dev.zonekeeper.agent.changes.ChangeLog;
import dev.zonekeeper.agent.commit.CommitDesk;
import dev.zonekeeper.agent.commit.CommitSettings;
import dev.zonekeeper.agent.elect.ElectionLoop;
import dev.zonekeeper.agent.elect.Errands;
import dev.zonekeeper.agent.elect.LeaseKeeper;
import dev.zonekeeper.agent.elect.SharedAccess;
import dev.zonekeeper.agent.follow.Follower;
import dev.zonekeeper.agent.gateway.AtLimit;
import dev.zonekeeper.agent.gateway.Gateway;
import dev.zonekeeper.agent.gateway.GatewayCounters;
import dev.zonekeeper.agent.gateway.GatewaySettings;
import dev.zonekeeper.agent.gateway.Leadership;
import dev.zonekeeper.agent.http.StatusServer;
import dev.zonekeeper.agent.named.BadConfiguration;
import dev.zonekeeper.agent.named.DeletedNames;
import dev.zonekeeper.agent.named.Growth;
import dev.zonekeeper.agent.named.NamedFailure;
import dev.zonekeeper.agent.named.NamedHealth;
import dev.zonekeeper.agent.named.StandbyNames;
import dev.zonekeeper.agent.peer.Facts;
import dev.zonekeeper.agent.peer.OldLeaders;
import dev.zonekeeper.agent.peer.PeerServer;
import dev.zonekeeper.cluster.catalog.Catalog;
import dev.zonekeeper.cluster.config.ClusterFile;
import dev.zonekeeper.cluster.config.MemberSettings;
import dev.zonekeeper.cluster.config.Timing;
import dev.zonekeeper.cluster.status.MemberStatus;
import dev.zonekeeper.core.Event;
import dev.zonekeeper.core.Lease;
import dev.zonekeeper.core.Role;
import dev.zonekeeper.core.Standing;
import dev.zonekeeper.dns.CommitRequest;
import dev.zonekeeper.dns.Confirmation;
import dev.zonekeeper.dns.ExtendedError;
import dev.zonekeeper.dns.Peek;
import dev.zonekeeper.dns.Replies;
import dev.zonekeeper.dns.Sender;
import dev.zonekeeper.dns.net.Addresses;
import dev.zonekeeper.dns.net.DnsPool;
import dev.zonekeeper.dns.net.DnsServer;
import dev.zonekeeper.dns.net.Exchange;
import dev.zonekeeper.dns.net.LoopbackUdp;
import dev.zonekeeper.dns.net.ServerLimits;
import io.micrometer.core.instrument.FunctionTimer;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.binder.jvm.JvmMemoryMetrics;
import io.micrometer.prometheusmetrics.PrometheusConfig;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.security.SecureRandom;
import java.time.Clock;
import java.time.Duration;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.xbill.DNS.Message;
import org.xbill.DNS.Name;
import org.xbill.DNS.Opcode;
import org.xbill.DNS.Rcode;

/** A member of the primary set at work: all its parts wired, started, and stopped in order. */
final class PrimaryProcess implements MemberProcess, PeerServer.Services {
  private static final Logger LOG = LoggerFactory.getLogger(PrimaryProcess.class);
  private static final int UPDATE_SOCKETS = 4;
  private static final Duration TICK = Duration.ofMillis(100);
  private static final Duration LEASE_LOOK = Duration.ofMillis(250);
  private static final Duration SHOW_EVERY = Duration.ofMillis(500);
  private static final Duration LEAVE_LIMIT = Duration.ofSeconds(5);
  private static final Duration ANSWER_LIMIT = Duration.ofSeconds(2);
  private static final Duration PULL_LIMIT = Duration.ofSeconds(1);
  private static final Duration NAMED_STOP_LIMIT = Duration.ofSeconds(9);

  private static final ExtendedError WITHOUT_IT =
      new ExtendedError(ExtendedError.NOT_READY, "the leader does without this zone");

  private final MemberParts parts;
  private final Threads threads = new Threads();
  private final KeepsUp keepsUp = new KeepsUp();
  private final PrometheusMeterRegistry metrics =
      new PrometheusMeterRegistry(PrometheusConfig.DEFAULT);
  private final GatewayCounters counters = new GatewayCounters(metrics);
  private final ElectionLoop election;
  private final SharedAccess store;
  private final LeaseKeeper lease;
  private final ForeignNotifier foreign;
  private final CommitDesk desk;
  private final Follow follow;
  private final NamedKeeper named;
  private final PrimaryMember member;
  private final BetterLeader betterLeader;

  /** What another member said last as leader. */
  private volatile Facts ofLeader = new Facts(Map.of());

  private final DnsPool forQueries;
  private final Growth growth;
  private final DeletedNames deletedNames;
  private final Replies replies;
  private final Gateway gateway;
  private final DnsServer peerServer;
  private final DnsServer notifyServer;
  private final DnsServer clientServer;
  private final StatusServer http;
  private volatile long commitAskedAt = System.nanoTime();
  private volatile boolean ending;

  PrimaryProcess(MemberParts parts)
      throws IOException, BadConfiguration, NamedFailure, InterruptedException {
    this.parts = parts;
    ClusterFile cluster = parts.cluster().current();
    this.election =
        new ElectionLoop(
            Standing.starting(
                parts.settings(cluster),
                parts.home().id(),
                parts.home().memory(),
                MemberParts.now()),
            MemberParts::now,
            TICK);
    election.post(new Event.HigherEpoch(parts.epochOfFormerPrimaries()));
    Late<PrimaryMember> hands = new Late<>();
    this.store =
        new SharedAccess(
            parts.leaseStore(),
            () -> hands.get().orElseThrow().others().all(),
            (to, errand) -> hands.get().orElseThrow().others().send(to, errand));
    this.lease = new LeaseKeeper(store, election::post, LEASE_LOOK);
    this.foreign = new ForeignNotifier(parts.cluster()::current);
    this.named =
        new NamedKeeper(
            parts.server(),
            parts.files(),
            parts.home(),
            new NamedHealth(parts.server().address(), new SecureRandom()),
            () -> Growth.memoryLeft(parts.server()),
            parts.plan(Catalog.EMPTY, cluster),
            new NamedKeeper.Listener() {
              @Override
              public void health(boolean healthy) {
                hands.get().ifPresent(h -> h.health(healthy));
              }

              @Override
              public void restarted() {
                hands.get().ifPresent(PrimaryMember::restarted);
              }

              @Override
              public void dataLost() {
                hands.get().ifPresent(PrimaryMember::dataLost);
              }

              @Override
              public void cannotOpenAJournal() {
                hands.get().ifPresent(PrimaryMember::cannotOpenAJournal);
              }

              @Override
              public boolean hasOldFiles() {
                return hands.get().filter(PrimaryMember::hasOldFiles).isPresent();
              }
            });
    this.desk =
        new CommitDesk(
            new CommitSettings(
                parts.timing().syncTimeout(), parts.timing().syncTimeout().plusSeconds(1), 2),
            parts.local(),
            parts.peers(),
            parts::sender,
            new LateTermEvents(hands),
            (zone, serial) -> foreign.committed(zone));
    this.follow =
        new Follow(
            election,
            parts.peers(),
            parts::sender,
            parts.home(),
            parts.local(),
            parts.server(),
            parts.settings().upstreamPort(),
            parts::clusterKeys,
            parts.timing().syncTimeout().multipliedBy(2).dividedBy(5),
            () -> {
              if (hands.get().isPresent()) {
                hands.get().get().beforeFullTransfer();
              }
            },
            zone -> hands.get().ifPresent(PrimaryMember::reportCondition),
            Optional.of(
                ChangeLog.open(
                    parts.settings().data().resolve("changes"),
                    parts.settings().data().resolve("journals"))),
            zone -> hands.get().filter(PrimaryMember::startsAnew).isPresent());
    LoopbackUdp updates =
        new LoopbackUdp(parts.server().address(), UPDATE_SOCKETS, toNamed(DnsPool.Limits.UPDATES));
    parts.server().onExit(reason -> updates.hangUp(reason.sentence()));
    parts.server().onFailedStart(updates::hangUp);
    this.member = new PrimaryMember(parts, election, lease, desk, follow, named, updates);
    hands.set(member);
    parts.roleFile().write("standby");
    follow.zones(named.plan().ids());
    desk.zones(named.plan().zones(), Set.of(), Set.of());
    ClientKeys clientKeys = parts.clientKeys();
    this.replies = new Replies(clientKeys::ring);
    this.growth =
        Growth.of(
            parts.server(),
            parts.files(),
            parts.settings().data(),
            parts.diskLimit(),
            named::zones,
            () -> parts.cluster().current().zones());
    this.forQueries = toNamed(DnsPool.Limits.NAMED);
    this.deletedNames = deletedNames();
    this.gateway =
        new Gateway(
            election,
            desk,
            parts.peers(),
            new Batches(
                parts
                    .local()
                    .references()
                    .reads()
                    .working(deletedNames.counting(parts.server().unanswered().counting(updates))),
                toNamed(DnsPool.Limits.NAMED),
                parts.local(),
                desk,
                new Rewrites(
                    parts.files()::fileSize,
                    parts.files()::journalSize,
                    who -> counters.limits().reached(AtLimit.Limit.REWRITES, () -> who),
                    System::nanoTime),
                parts.server().standstills(),
                ZonePlan.rightsOf(named::plan),
                clientKeys::ring,
                Clock.systemUTC(),
                batch -> counters.together(batch.size()),
                zone -> counters.limits().reached(AtLimit.Limit.CHANGES, () -> "zone " + zone)),
            forQueries,
            parts.local().references(),
            replies,
            named::answered,
            growth::isFull,
            growth::isMemoryTight,
            gatewaySettings(parts.timing()),
            counters,
            System::nanoTime);
    this.betterLeader = new BetterLeader(parts, member, named, store);
    parts.files().renew();
    named.start();
    member.begin();
    member.reportCondition();
    this.peerServer =
        DnsServer.start(
            parts.settings().everywhere(MemberSettings::peer),
            EnumSet.of(DnsServer.Transport.TCP),
            ServerLimits.PEERS,
            new PeerServer(parts.codec(), member::facts, this));
    this.notifyServer =
        DnsServer.start(
            new InetSocketAddress(Addresses.LOOPBACK, parts.settings().notifyPort()),
            EnumSet.allOf(DnsServer.Transport.class),
            ServerLimits.DEFAULT,
            this::notified);
    this.clientServer =
        DnsServer.start(
            parts.settings().everywhere(MemberSettings::dns),
            EnumSet.allOf(DnsServer.Transport.class),
            ServerLimits.DEFAULT,
            gateway::handle);
    counters.watch(clientServer, "gateway");
    counters.watch(peerServer, "peer");
    meters();
    this.http = StatusServer.start(parts.settings().everywhere(MemberSettings::http), sources());
    startThreads();
  }

  /** The turn of an update may come only when a member that does not confirm has been given up. */
  private static GatewaySettings gatewaySettings(Timing timing) {
    GatewaySettings usual = GatewaySettings.DEFAULT.withWriteHold(timing.writeHold());
    Duration more = timing.syncTimeout().minus(Timing.DEFAULT.syncTimeout());
    return more.isPositive()
        ? usual.withTimeouts(usual.namedTimeout().plus(more), usual.forwardTimeout().plus(more))
        : usual;
  }

  private DeletedNames deletedNames() {
    return new DeletedNames(
        parts.server(),
        parts.files(),
        new DeletedNames.Zones() {
          @Override
          public String lifeOf(Name zone) {
            String id = desk.idOf(zone);
            return id.isEmpty() || !(election.now() instanceof Leadership.Here term)
                ? ""
                : term + id;
          }

          @Override
          public long namesEmptied(Name zone) {
            return desk.namesEmptied(zone);
          }

          @Override
          public boolean mayChange(Name key, Name zone) {
            return ZonePlan.rightsOf(named::plan).has(key, zone);
          }
        });
  }

  private StandbyNames standbyNames() {
    int least = StandbyNames.LEAST_SPARE;
    SecureRandom random = new SecureRandom();
    return new StandbyNames(
        parts.server(),
        parts.files(),
        named,
        () -> random.nextLong(least, 2L * least),
        () -> election.standing().isNeededInSync());
  }

  private DnsPool toNamed(DnsPool.Limits limits) {
    return new DnsPool(parts.server().address(), limits, Optional.empty());
  }

  private void startThreads() {
    // Not anew: of its last decision only a part may have been carried out.
    threads.startOnce("election", () -> election.run(member));
    threads.start("lease-watch", lease::watch);
    threads.start(
        "named-watch",
        () ->
            named.watch(follow::isUnheeded, () -> forQueries.isInUse() || parts.local().isInUse()));
    threads.start("journal-upkeep", parts.journalUpkeep(named::zones, follow::holdsUpWriting)::run);
    threads.start("deleted-names", () -> deletedNames.run(named::zones));
    threads.start("standby-names", standbyNames()::run);
    threads.start("heap-reserve", HeapReserve::keepFree);
    threads.start("quarantine", () -> parts.files().quarantine().run(parts.diskLimit()));
    threads.start("growth-watch", growth::watch);
    threads.start("upkeep", member::upkeep);
    threads.start("better-leader", betterLeader::run);
    threads.start("disk-watch", member::watchDisk);
    threads.start("stocktaking", member.stocktaking()::run);
    threads.start("reach", member.others().reach()::watch);
    threads.start("wishes", member.wishes()::run);
    threads.start("cluster-watch", () -> parts.cluster().run(member::configure));
    threads.start("cluster-keys-watch", () -> parts.followClusterKeys(member::refresh));
    threads.start(
        "heartbeats",
        new Heartbeats(
                parts.peers(),
                this::otherLeader,
                member::facts,
                parts.timing().heartbeat(),
                new Heartbeats.Listener() {
                  @Override
                  public void heard(Facts leader) {
                    ofLeader = leader;
                    member.heard(leader);
                    election.post(new Event.LeaderHeard(leader.number("epoch")));
                    leader.ownLease().ifPresent(l -> election.post(new Event.LeaseHeard(l)));
                  }

                  @Override
                  public void leadsNoMore() {
                    if (election.standing().isStoreAway()) {
                      member.others().askOpinions(); // the lease would tell
                    }
                  }

                  @Override
                  public void unreachable() {
                    follow.follower().hurry();
                    election.post(new Event.LeaderUnreachable());
                  }
                })
            ::run);
    threads.start("leader-watch", this::watchLeaders);
    threads.start("notify", foreign::run);
    threads.start("zones-again", member::makeUp);
    threads.start("show", this::show);
  }

  private void show() throws InterruptedException {
    while (!Thread.interrupted()) {
      var view = election.now();
      Standing now = election.standing();
      keepsUp.look(now, MemberParts.now());
      boolean leads = now.role() instanceof Role.Leading;
      parts.show(
          new Surroundings.Showing(
              leads ? "leader" : "standby",
              now.lastSeenLease().filter(l -> l.isInSync(now.self())).isPresent(),
              now.knownEpoch(),
              now.why(),
              leads ? member.wishes().status().refused() : Map.of()));
      election.awaitOther(view, SHOW_EVERY);
    }
  }

  private Optional<String> otherLeader() {
    return election.standing().leaderName().filter(name -> !name.equals(parts.name()));
  }

  private void watchLeaders() throws InterruptedException {
    OldLeaders old = new OldLeaders(parts.peers(), parts.timing().writeHold().dividedBy(2));
    var view = election.now();
    if (otherLeader().isPresent()) {
      follow.follower().hurry(); // it may not ask for what was confirmed before this start
    }
    while (!Thread.interrupted()) {
      election.standing().leaderName().ifPresent(old::leads);
      var before = view;
      view = election.awaitOther(before, Duration.ofSeconds(1));
      if (!view.equals(before)) {
        follow.follower().hurry(); // whoever leads next
      }
    }
  }

  private void notified(byte[] bytes, Exchange exchange) throws IOException {
    Message message = new Message(bytes);
    if (message.getHeader().getOpcode() == Opcode.NOTIFY && message.getQuestion() != null) {
      message.getHeader().setFlag(org.xbill.DNS.Flags.QR);
      exchange.answer(message.toWire());
      desk.changedByItself(message.getQuestion().getName());
    }
  }

  // The peer port.

  @Override
  public void heard(Sender from, Facts facts) {
    member.others().heard(from, facts);
  }

  @Override
  public Map<String, String> errand(Map<String, String> facts) {
    Facts asked = new Facts(facts);
    if (!parts.peers().isOfThisCluster(asked)) {
      return Map.of();
    }
    if (!Errands.isOne(facts)) {
      return betterLeader.answer(facts);
    }
    Map<String, String> answer = store.run(facts);
    if (asked.takesWrites() && !ending && member.facts().is("ready")) {
      store.askForTheLead(parts.home().id(), answer);
    }
    return answer;
  }

  @Override
  public Confirmation confirm(CommitRequest request) throws InterruptedException {
    long now = System.nanoTime();
    if (now - commitAskedAt >= TICK.toNanos()) {
      commitAskedAt = now; // under load there are thousands a second
      election.post(new Event.CommitAsked(request.epoch()));
    }
    Confirmation answer = follow.follower().confirm(request);
    member.catalogAsked(request);
    return answer;
  }

  @Override
  public void forwarded(byte[] message, Exchange exchange) throws Exception {
    gateway.handleFromPeer(message, exchange);
  }

  @Override
  public void pulled(Sender by, byte[] query, Exchange exchange) throws Exception {
    boolean isPrimary = member.others().isPrimary(by.member());
    Role role = election.standing().role();
    if (Peek.of(query) instanceof Peek.Readable asked && member.lacks(asked.name())) {
      // Its copy may be older than the caller's. Questions about other zones share the connection.
      exchange.answer(replies.error(query, Rcode.SERVFAIL, WITHOUT_IT));
    } else if (isPrimary && (role instanceof Role.Leading || role instanceof Role.Draining)) {
      // At once, what is not committed as well: commits wait for it, the last ones of a term too.
      parts.local().relay(query, exchange);
    } else if (role instanceof Role.Leading) {
      gateway.handleFromNamed(query, exchange);
    } else {
      // To be held here would keep the caller from what the next leader asks of it.
      exchange.abort();
    }
  }

  // What is told.

  private void meters() {
    new JvmMemoryMetrics().bindTo(metrics);
    Gauge.builder("zonekeeper_epoch", election, e -> e.standing().knownEpoch())
        .description("The highest epoch this member has heard of")
        .register(metrics);
    Gauge.builder(
            "zonekeeper_leader", election, e -> e.standing().role() instanceof Role.Leading ? 1 : 0)
        .description("1 on the leader, 0 elsewhere")
        .register(metrics);
    Gauge.builder(
            "zonekeeper_in_sync_members",
            election,
            e -> e.standing().lastSeenLease().map(l -> l.inSync().size()).orElse(0))
        .description("Members that hold every acknowledged update, by the lease")
        .register(metrics);
    Gauge.builder("zonekeeper_named_up", named, n -> n.isHealthy() ? 1 : 0)
        .description("1 while named answers")
        .register(metrics);
    FunctionTimer.builder(
            "zonekeeper_confirm_seconds",
            follow.follower(),
            Follower::confirmed,
            Follower::nanosToConfirm,
            TimeUnit.NANOSECONDS)
        .description("What the leader's commit requests waited for here: the disk, or named")
        .register(metrics);
    Gauge.builder("zonekeeper_full_transfers", parts, p -> p.home().markers().size())
        .description("Zones whose full transfer is not safe on the disk yet")
        .register(metrics);
  }

  private StatusServer.Sources sources() {
    return new StatusServer.Sources(
        threads::dead,
        this::notReady,
        () ->
            election.standing().role() instanceof Role.Leading && named.isHealthy()
                ? Optional.empty()
                : Optional.of(election.standing().why()),
        this::status,
        metrics::scrape);
  }

  private Optional<String> notReady() {
    if (ending) {
      return Optional.of("it is ending");
    }
    if (!named.isHealthy()) {
      return Optional.of("named does not answer");
    }
    Optional<String> unfit = parts.keepsFromLeading().or(this::lackOfKeys);
    if (unfit.isPresent() && !(election.now() instanceof Leadership.Here)) {
      return unfit; // or a rollout would replace those that can lead
    }
    return member.wishes().areFirstZonesToCome()
        ? Optional.of("the cluster's first zones are being made")
        : keepsUp.notReady(election.standing(), MemberParts.now());
  }

  private Optional<String> lackOfKeys() {
    return parts.lacksKeysOf(ofLeader)
        ? Optional.of(
            "it has %d of the clients' keys, and the leader has more"
                .formatted(parts.clientKeys().held()))
        : Optional.empty();
  }

  private MemberStatus status() {
    Standing standing = election.standing();
    Optional<Lease> seen = standing.lastSeenLease();
    boolean leads = standing.role() instanceof Role.Leading;
    return StatusParts.of(
        parts,
        named,
        leads ? MemberStatus.LEADER : MemberStatus.STANDBY,
        standing.why(),
        standing.knownEpoch(),
        standing.leaderName(),
        seen.map(l -> List.copyOf(l.inSyncNames())).orElse(List.of()),
        leads ? desk.committed() : Map.of(),
        member.lacking(),
        follow.follower().refused(),
        leads ? member.wishes().status() : null,
        counters.limits().heldBack(),
        leads ? Duration.ZERO : follow.follower().lag());
  }

  @Override
  public void stop() throws InterruptedException {
    LOG.info("shutting down");
    long forgotten = System.nanoTime() + parts.forgetsWithin().toNanos();
    ending = true;
    member.leave(LEAVE_LIMIT);
    if (!holdsLease()) {
      // Clients are still sent here: what they say is passed on to who leads, or will in a moment.
      Thread.sleep(Duration.ofNanos(forgotten - System.nanoTime()));
    }
    clientServer.stop(ANSWER_LIMIT);
    threads.stop();
    follow.follower().pulledAll(PULL_LIMIT); // so that named's own files are all there is
    named.stop(NAMED_STOP_LIMIT);
    parts.files().hasEnded(named.zones());
    member.stocktaking().take();
    peerServer.close();
    notifyServer.close();
    http.close();
    follow.close();
    election.close();
    lease.close();
    LOG.info("stopped");
  }

  /** As a leader does that has nobody to hand over to, and whose clients wait for its return. */
  private boolean holdsLease() {
    return election.standing().lastSeenLease().filter(l -> l.isHeldBy(parts.name())).isPresent();
  }
}
