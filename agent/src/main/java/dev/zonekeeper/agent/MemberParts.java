package dev.zonekeeper.agent;

import dev.zonekeeper.agent.home.MemberHome;
import dev.zonekeeper.agent.local.LocalNamed;
import dev.zonekeeper.agent.named.JournalUpkeep;
import dev.zonekeeper.agent.named.KeyAlgorithms;
import dev.zonekeeper.agent.named.NameServer;
import dev.zonekeeper.agent.named.NamedFailure;
import dev.zonekeeper.agent.named.NamedSettings;
import dev.zonekeeper.agent.named.NamedTools;
import dev.zonekeeper.agent.named.ZoneFiles;
import dev.zonekeeper.agent.peer.Facts;
import dev.zonekeeper.agent.peer.Peers;
import dev.zonekeeper.agent.peer.Whereabouts;
import dev.zonekeeper.cluster.catalog.Catalog;
import dev.zonekeeper.cluster.config.ClusterFile;
import dev.zonekeeper.cluster.config.ClusterSource;
import dev.zonekeeper.cluster.config.ConfigException;
import dev.zonekeeper.cluster.config.ConfigWatch;
import dev.zonekeeper.cluster.config.MemberSettings;
import dev.zonekeeper.cluster.config.Timing;
import dev.zonekeeper.cluster.lease.LeaseStore;
import dev.zonekeeper.core.MemberId;
import dev.zonekeeper.core.Memory;
import dev.zonekeeper.core.Moment;
import dev.zonekeeper.core.Settings;
import dev.zonekeeper.dns.ClusterKeys;
import dev.zonekeeper.dns.PeerCodec;
import dev.zonekeeper.dns.Sender;
import dev.zonekeeper.dns.net.DnsPool;
import java.io.IOException;
import java.nio.file.Files;
import java.security.SecureRandom;
import java.time.Clock;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.xbill.DNS.Name;

/** What every member is made of, whatever its kind. */
final class MemberParts implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(MemberParts.class);
  private static final Duration CLUSTER_KEYS_LOOK = Duration.ofMillis(200);

  private final MemberSettings settings;
  private final Surroundings surroundings;
  private final ClusterFile.Member member;
  private final ConfigWatch<ClusterKeys> clusterKeys;
  private final ClientKeys clientKeys;
  private final MemberHome home;
  private final NameServer server;
  private final ZoneFiles files;
  private final LocalNamed local;
  private final Serials serials;
  private final PeerCodec codec;
  private final Peers peers;
  private final RoleFile roleFile;

  /**
   * Makes them all; nothing listens and nothing runs yet.
   *
   * @throws ConfigException the cluster does not know this member, or has no key for it
   * @throws NamedFailure BIND is not installed
   */
  MemberParts(MemberSettings settings, Surroundings surroundings, Clock clock, SecureRandom random)
      throws IOException, ConfigException, NamedFailure {
    this.settings = settings;
    this.surroundings = surroundings;
    ClusterFile.Member wished =
        surroundings
            .cluster()
            .current()
            .member(settings.member())
            .orElseThrow(() -> new ConfigException("members: there is no " + settings.member()));
    Files.createDirectories(settings.run());
    this.home = MemberHome.open(settings.member(), settings.data(), random);
    this.member =
        wished.kind() == ClusterFile.Kind.SECONDARY && isStillNeeded()
            ? new ClusterFile.Member(
                wished.name(),
                ClusterFile.Kind.PRIMARY,
                wished.dns(),
                wished.peer(),
                wished.http(),
                wished.alsoAt())
            : wished;
    NamedSettings named = namedSettings();
    Predicate<String> algorithms = new KeyAlgorithms(named.named())::has;
    this.clusterKeys =
        new ConfigWatch<>(
            settings.clusterKey(),
            new ClusterKeyFile(algorithms, surroundings::badClusterKey),
            keys -> List.of());
    this.clientKeys =
        new ClientKeys(surroundings.cluster()::current, this::clusterKeys, algorithms);
    this.server = NameServer.of(named, clock, random);
    this.files = new ZoneFiles(settings.data(), clock);
    this.local =
        new LocalNamed(
            server, files, new DnsPool(server.address(), DnsPool.Limits.NAMED, Optional.empty()));
    this.serials = new Serials(local);
    this.codec = new PeerCodec(this::clusterKeys);
    this.peers =
        new Peers(
            codec,
            this::sender,
            () -> home.memory().founders(),
            new Whereabouts(
                    surroundings.cluster()::current,
                    settings.everywhere(MemberSettings::peer),
                    surroundings.cluster().earlierAddresses())
                ::of);
    this.roleFile = new RoleFile(settings.run());
  }

  /**
   * Of one that the file calls a secondary. That keeps neither lease nor epoch, so nothing that it
   * confirms may count: it is another incarnation than the primary that it was.
   */
  private boolean isStillNeeded() throws IOException {
    Memory kept = home.memory();
    if (kept.lease().isEmpty()) {
      return false;
    }
    boolean isInSync =
        surroundings
            .lease()
            .read()
            .map(LeaseStore.Versioned::lease)
            .filter(now -> !kept.isAheadOf(now))
            .filter(now -> !now.founders().areForeignTo(home.id().incarnation(), kept.founders()))
            .map(now -> now.isInSync(home.id()))
            .orElse(home.wasInSync());
    if (!isInSync) {
      home.newIncarnation("it was a primary, and is a secondary");
    }
    return isInSync;
  }

  private NamedSettings namedSettings() throws NamedFailure {
    boolean secondary = member.kind() == ClusterFile.Kind.SECONDARY;
    return new NamedSettings(
        settings.data(),
        settings.run(),
        settings.member(),
        settings.namedPort(),
        settings.upstreamPort(),
        settings.notifyPort(),
        settings.rndcPort(),
        secondary ? settings.everywhere(MemberSettings::dns) : List.of(),
        NamedTools.findNamed()
            .orElseThrow(() ->
                new NamedFailure(
                    "named is not installed; install BIND 9.18 or later (Debian, Ubuntu: bind9)")));
  }

  MemberSettings settings() {
    return settings;
  }

  String name() {
    return settings.member();
  }

  ClusterFile.Member member() {
    return member;
  }

  Timing timing() {
    return settings.timing();
  }

  Duration silenceLimit() {
    return timing().heartbeat().multipliedBy(timing().heartbeatsMissed());
  }

  Settings settings(ClusterFile wanted) {
    return new Settings(
        wanted.primaries().stream().map(ClusterFile.Member::name).collect(Collectors.toSet()),
        wanted.minInSync(),
        timing().lease(),
        timing().renew(),
        silenceLimit());
  }

  /** What members sign with among themselves, as its file says now. */
  ClusterKeys clusterKeys() {
    return clusterKeys.current();
  }

  /** Follows the file of {@link #clusterKeys} until interrupted. */
  void followClusterKeys(Runnable onChange) throws InterruptedException {
    clusterKeys.follow(
        "the file of the cluster's keys",
        CLUSTER_KEYS_LOOK,
        now -> {
          LOG.info("members sign with {} now, and take all of {}", now.first(), now.all());
          onChange.run();
        });
  }

  /** What named is to serve by a catalog and a cluster file, with the keys of the moment. */
  ZonePlan plan(Catalog catalog, ClusterFile file) {
    return ZonePlan.of(catalog, file, clusterKeys(), clientKeys.all());
  }

  /** As a member does that has begun with an empty disk while a Secret of keys was gone. */
  boolean lacksKeys() {
    return clientKeys.areMostMissing() || cluster().lacksAddedKeys();
  }

  /** Whether it does, and the member that says this of itself has more of them. */
  boolean lacksKeysOf(Facts other) {
    return lacksKeys() && other.number(ClientKeys.HELD) > clientKeys.held();
  }

  ClientKeys clientKeys() {
    return clientKeys;
  }

  Sender sender() {
    MemberId id = home.id();
    return new Sender(id.name(), id.incarnation());
  }

  ClusterSource cluster() {
    return surroundings.cluster();
  }

  LeaseStore leaseStore() {
    return surroundings.lease();
  }

  Duration forgetsWithin() {
    return surroundings.forgetsWithin();
  }

  long diskLimit() {
    return surroundings.diskLimit();
  }

  Optional<String> keepsFromLeading() {
    return surroundings.keepsFromLeading();
  }

  void show(Surroundings.Showing now) {
    surroundings.show(now);
  }

  /** Whether it has no data, and knows of no lease that there ever was. */
  boolean isFresh() throws IOException {
    return home.isFresh() && !surroundings.haveFormerPrimaries();
  }

  /**
   * The highest epoch of this cluster that a former primary has kept; 0: none. A cluster file from
   * a backup may not name who has led last.
   */
  long epochOfFormerPrimaries() throws IOException {
    Memory own = home.memory();
    return surroundings.memoriesOfFormerPrimaries().stream()
        .filter(_ -> own.lease().isPresent())
        .filter(other -> !other.founders().areForeignTo(home.id().incarnation(), own.founders()))
        .mapToLong(Memory::epoch)
        .max()
        .orElse(0);
  }

  MemberHome home() {
    return home;
  }

  NameServer server() {
    return server;
  }

  ZoneFiles files() {
    return files;
  }

  LocalNamed local() {
    return local;
  }

  Serials serials() {
    return serials;
  }

  PeerCodec codec() {
    return codec;
  }

  Peers peers() {
    return peers;
  }

  /**
   * Shortens the journals of the zones, except within a full transfer, which {@code Resync} saves.
   */
  JournalUpkeep journalUpkeep(Supplier<Set<Name>> zones, JournalUpkeep.LongTransfers transfers) {
    return new JournalUpkeep(
        server,
        files,
        () ->
            zones.get().stream()
                .filter(zone -> !home.markers().isSet(zone))
                .collect(Collectors.toSet()),
        transfers);
  }

  RoleFile roleFile() {
    return roleFile;
  }

  /** The time of day to the microsecond: that is what every lease store keeps. */
  static Moment now() {
    return new Moment(
        Duration.ofNanos(System.nanoTime()),
        Clock.systemUTC().instant().truncatedTo(ChronoUnit.MICROS));
  }

  @Override
  public void close() throws IOException {
    peers.close();
    local.close();
    server.close(); // before another agent may have the data folder
    home.close();
    surroundings.close();
  }
}
