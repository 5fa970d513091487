package dev.zonekeeper.campaign.subject;

import dev.zonekeeper.campaign.check.Anomaly;
import dev.zonekeeper.campaign.fault.FaultKind;
import dev.zonekeeper.campaign.fault.Injection;
import dev.zonekeeper.campaign.fault.Subject;
import dev.zonekeeper.campaign.load.Branch;
import dev.zonekeeper.campaign.load.Desk;
import dev.zonekeeper.campaign.load.Server;
import dev.zonekeeper.dns.TsigKey;
import dev.zonekeeper.lab.Launcher;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;
import org.xbill.DNS.Name;

/** A Zonekeeper cluster. */
public final class ZonekeeperSubject implements Subject {
  private static final Duration WHOLE = Duration.ofSeconds(90);
  private static final Duration LOOK_AGAIN = Duration.ofMillis(200);

  private final Cluster cluster;
  private final CommandDesk desk;
  private final MemberFaults faults;
  private final ElectedProgram elected;
  private final List<Name> zones;
  private final List<Server> primaries;
  private final List<Server> secondaries;

  private ZonekeeperSubject(Cluster cluster, List<Name> zones, ElectedProgram elected)
      throws IOException, InterruptedException {
    this.cluster = cluster;
    this.desk = new CommandDesk(cluster);
    Membership membership = new Membership(cluster);
    this.faults = new MemberFaults(cluster, membership);
    this.elected = elected;
    this.zones = zones;
    this.primaries = membership.servers(true);
    this.secondaries = membership.servers(false);
  }

  /**
   * Makes a cluster and starts it.
   *
   * @param beside that of another version, which starts every other member; empty: there is none
   * @param folder for all it needs; must be there
   * @param namespaces whether each member gets a network and a disk of its own. Then this process
   *     must be in namespaces that nobody else uses
   * @throws IOException if it cannot be started, with the reason
   */
  public static ZonekeeperSubject up(
      Launcher launcher,
      Optional<Launcher> beside,
      Path folder,
      int basePort,
      List<Name> zones,
      boolean namespaces)
      throws IOException, InterruptedException {
    Optional<Network> network = namespaces ? Optional.of(Network.make()) : Optional.empty();
    ZonekeeperSubject subject =
        new ZonekeeperSubject(
            Cluster.up(launcher, beside, folder, basePort, zones, network),
            List.copyOf(zones),
            new ElectedProgram(launcher, folder.resolve("elect")));
    subject.awaitWhole();
    return subject;
  }

  @Override
  public String inWords() {
    return "Zonekeeper, %d primaries and %d secondaries, %s"
        .formatted(
            Cluster.PRIMARIES,
            Cluster.SECONDARIES,
            cluster.network().isPresent() ? "each in a network of its own" : "on loopback");
  }

  @Override
  public List<Branch> branches() {
    Stream<Name> passing = desk.isThere() ? Stream.of(desk.zone()) : Stream.empty();
    return Stream.concat(zones.stream(), passing).map(Branch::of).toList();
  }

  @Override
  public Optional<Desk> desk() {
    return Optional.of(desk);
  }

  @Override
  public List<TsigKey> keys() {
    return cluster.keys();
  }

  @Override
  public List<Server> forUpdates() {
    return cluster.primaries().stream().map(this::server).toList();
  }

  private Server server(Member member) {
    return Stream.concat(primaries.stream(), secondaries.stream())
        .filter(server -> server.name().equals(member.seat()))
        .findFirst()
        .orElseThrow();
  }

  @Override
  public List<Server> forCurrentReads() {
    return List.copyOf(primaries);
  }

  @Override
  public List<Server> forPastReads() {
    return List.copyOf(secondaries);
  }

  @Override
  public boolean knows(FaultKind kind) {
    if (kind == FaultKind.DELAY) {
      return cluster.network().map(Network::delays).orElse(false);
    }
    if (kind == FaultKind.CLOCK_JUMP) {
      return cluster.clocks().isPresent();
    }
    if (kind == FaultKind.SLOW_DISK) {
      return faults.slowsDisks();
    }
    return kind.isOf(FaultKind.Place.LOCAL)
        && (cluster.network().isPresent() || !kind.needsNamespaces());
  }

  @Override
  public Optional<Injection> inject(FaultKind kind, RandomGenerator random)
      throws IOException, InterruptedException {
    return switch (kind) {
      case UNREAD_TRANSFERS -> leaveTransfersUnread(random);
      case ELECT_KILL, ELECT_STOP, ELECT_TERMINATE -> elected.inject(kind, random);
      default -> faults.inject(kind, random);
    };
  }

  @Override
  public List<Anomaly> judge() throws IOException, InterruptedException {
    return elected.judge();
  }

  @Override
  public void repair() throws IOException, InterruptedException {
    cluster.startAll();
  }

  @Override
  public Optional<String> missing() {
    return cluster.missing();
  }

  /** Every primary while it leads, then every secondary. */
  @Override
  public void show(Look look) throws IOException, InterruptedException {
    for (Member member : cluster.primaries()) {
      awaitWhole();
      if (!member.leads()) {
        cluster.switchover(Optional.of(member));
      }
      awaitWhole();
      look.at(server(member));
    }
    for (Server secondary : secondaries) {
      look.at(secondary);
    }
  }

  private void awaitWhole() throws IOException, InterruptedException {
    long deadline = System.nanoTime() + WHOLE.toNanos();
    while (true) {
      Optional<String> missing = missing();
      if (missing.isEmpty()) {
        return;
      }
      if (System.nanoTime() - deadline > 0) {
        throw new IOException(
            "the cluster is not whole after %d s: %s".formatted(WHOLE.toSeconds(), missing.get()));
      }
      Thread.sleep(LOOK_AGAIN);
    }
  }

  @Override
  public void close() throws IOException {
    elected.down();
    cluster.down();
  }
}
