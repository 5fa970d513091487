package dev.zonekeeper.agent;

import dev.zonekeeper.agent.elect.LeaseFollower;
import dev.zonekeeper.agent.follow.Provenance;
import dev.zonekeeper.agent.named.BadConfiguration;
import dev.zonekeeper.agent.peer.Facts;
import dev.zonekeeper.cluster.catalog.ZoneSpec;
import dev.zonekeeper.cluster.config.ClusterFile;
import dev.zonekeeper.core.Lease;
import dev.zonekeeper.core.Lineage;
import dev.zonekeeper.dns.CommitRequest;
import dev.zonekeeper.dns.Confirmation;
import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A member that only answers queries: follows the leader and is never elected. */
final class SecondaryMember implements NamedKeeper.Listener {
  private static final Logger LOG = LoggerFactory.getLogger(SecondaryMember.class);

  /**
   * When no further zone has caught up for so long it gets queries all the same: old answers are
   * better than none, and a zone that does not come must not keep the others from being answered.
   */
  private static final Duration PATIENCE = Duration.ofSeconds(30);

  private final MemberParts parts;
  private final LeaseFollower leader;
  private long cameFurther = System.nanoTime();
  private Follow follow;
  private NamedKeeper named;
  private MemberZones zones;
  private final ExecutorService changes =
      Executors.newSingleThreadExecutor(Thread.ofVirtual().name("zones").factory());

  /** Catalogs that the leader has told of and that are not served yet. */
  private final AtomicInteger looks = new AtomicInteger();

  private final Chore looking = new Chore(changes, () -> zones.attempt(zones::look));

  private volatile boolean hadZones;
  private int caughtUpZones;
  private volatile boolean caughtUp;

  SecondaryMember(MemberParts parts, LeaseFollower leader) {
    this.parts = parts;
    this.leader = leader;
  }

  void use(Follow itsFollow, NamedKeeper itsNamed) {
    this.follow = itsFollow;
    this.named = itsNamed;
    this.zones = new MemberZones(parts, named, follow, Optional.empty());
  }

  /** Serves what this member had when it ended. */
  void begin() throws IOException, BadConfiguration, InterruptedException {
    if (!zones.begin()) {
      parts.home().newIncarnation("its catalog of zones is gone");
    } else if (!zones.gone().isEmpty()) {
      parts.home().newIncarnation("the files are gone of " + zones.gone());
    }
    hadZones = zones.shown().names().stream().anyMatch(parts.files()::exist);
  }

  /** The cluster file has changed. */
  void configure(ClusterFile wanted) {
    if (isPrimaryIn(wanted)) {
      LOG.warn("by the cluster file this member is a primary; it will be one when it is started");
    }
    refresh();
  }

  private boolean isPrimaryIn(ClusterFile file) {
    return file.primaries().stream().anyMatch(member -> member.name().equals(parts.name()));
  }

  /** Something has changed that named must be told: the cluster file, or a key. */
  void refresh() {
    zones.attempt(zones::refresh);
  }

  /** Serves later what could not be served, until it is interrupted. */
  void makeUp() throws InterruptedException {
    while (true) {
      Thread.sleep(MemberZones.TRY_AGAIN);
      changes.execute(zones::makeUp);
    }
  }

  /** Tells from which leaders the zones are; to be made when this member has begun. */
  Provenance provenance() throws IOException {
    return new Provenance(
        parts.settings().data().resolve("lineage"),
        parts.home().memory().lease().map(Lease::lineage).orElse(Lineage.UNKNOWN),
        follow.follower(),
        follow.resync(),
        parts.local(),
        () -> {
          zones.forget();
          looking.isDue();
        });
  }

  /** Answers a commit request; one for the catalog may change which zones there are. */
  Confirmation confirm(CommitRequest request) throws InterruptedException {
    boolean ofCatalog = request.zone().equals(ZoneSpec.CATALOG);
    if (ofCatalog) {
      looks.incrementAndGet();
    }
    try {
      return follow.follower().confirm(request);
    } finally {
      if (ofCatalog) {
        changes.execute(() -> {
          zones.attempt(zones::look);
          looks.decrementAndGet();
        });
      } else if (zones.isNews(request)) {
        looking.isDue();
      } else if (request.zoneId().isEmpty() && !zones.hasCatalog()) {
        changes.execute(
            () -> zones.attempt(zones::serveWishes)); // the leader is of an earlier version
      }
    }
  }

  @Override
  public void health(boolean healthy) {
    LOG.info(healthy ? "named answers" : "named does not answer");
  }

  @Override
  public void restarted() {
    follow.forget();
  }

  @Override
  public void dataLost() {
    follow.forget(); // before the mark is gone: the new incarnation never held what named served
    try {
      parts.home().newIncarnationWithoutNamed("named ended within a full transfer");
    } catch (IOException e) {
      LOG.error("the data folder cannot be written: {}", e.getMessage());
    }
  }

  /**
   * Why it should get no queries, if it should not: its {@code named} does not answer, or may still
   * have what the zones were when this member ended. That is over once it has held of each zone
   * what a leader asked for, or when no leader could bring it to that for long.
   */
  Optional<String> notReady() {
    if (!named.isHealthy()) {
      return Optional.of("named does not answer");
    }
    if (!caughtUp) {
      caughtUp =
          (looks.get() == 0 && zones.hasCatalog() && follow.follower().hasHeldAll())
              || waitsInVain();
    }
    return caughtUp
        ? Optional.empty()
        : Optional.of("it has not caught up with a leader since it began");
  }

  private synchronized boolean waitsInVain() {
    int now = follow.follower().zonesHeld();
    if (now != caughtUpZones) {
      caughtUpZones = now;
      cameFurther = System.nanoTime();
    }
    return (hadZones || now > 0) && System.nanoTime() - cameFurther > PATIENCE.toNanos();
  }

  Facts facts() {
    Map<String, String> values = new HashMap<>();
    values.put("member", parts.name());
    values.put("incarnation", parts.home().id().incarnation());
    values.put("role", Facts.SECONDARY);
    values.put("epoch", Long.toString(leader.knownEpoch()));
    values.put("leading", "no");
    values.put("ready", notReady().isEmpty() ? "yes" : "no");
    return new Facts(values);
  }

  String why() {
    if (isPrimaryIn(parts.cluster().current())) {
      return "it runs as a secondary; restart it, and it is the primary that the cluster file asks for";
    }
    String follows = leader.leader().map(l -> "it follows " + l.member()).orElse("no member leads");
    return named.isHealthy() ? "it only answers queries; " + follows : "its named does not answer";
  }
}
