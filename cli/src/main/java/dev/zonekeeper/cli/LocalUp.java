package dev.zonekeeper.cli;

import dev.zonekeeper.cluster.config.ClusterFile;
import dev.zonekeeper.control.ClusterFolder;
import dev.zonekeeper.control.MemberProcess;
import dev.zonekeeper.control.MemberStart;
import dev.zonekeeper.control.NewCluster;
import dev.zonekeeper.control.OperationFailed;
import dev.zonekeeper.control.StatusReader;
import dev.zonekeeper.control.Zones;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import org.xbill.DNS.Name;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code zonekeeper local up}: makes a cluster, or starts what is down of one that is there. */
@Command(
    name = "up",
    mixinStandardHelpOptions = true,
    description = "Make a cluster and start it; on one that is there, start what is down.")
final class LocalUp implements Callable<Integer> {
  private static final Duration START = Duration.ofSeconds(90);
  private static final Duration PER_ZONE = Duration.ofMillis(60);

  private final Terminal terminal;
  @Mixin private DirOption dir;

  @Option(names = "--primaries", paramLabel = "N", description = "Members that may lead (3).")
  private Integer primaries;

  @Option(
      names = "--secondaries",
      paramLabel = "N",
      description = "Members that answer queries (2).")
  private Integer secondaries;

  @Option(names = "--zone", paramLabel = "Z", description = "A zone to begin with (example.com).")
  private List<String> zones = List.of();

  @Option(
      names = "--base-port",
      paramLabel = "N",
      description = "Member i uses the ports from this + 10 i on (5300).")
  private Integer basePort;

  @Option(
      names = "--min-in-sync",
      paramLabel = "N",
      description = "How many members must hold an update before it is acknowledged (2).")
  private Integer minInSync;

  LocalUp(Terminal terminal) {
    this.terminal = terminal;
  }

  @Override
  public Integer call() throws IOException, OperationFailed {
    ClusterFolder folder = dir.folder();
    ClusterFile cluster;
    if (folder.exists()) {
      cluster = folder.inForce();
      checkSame(folder, cluster);
    } else {
      NewCluster plan = plan();
      plan.checkFolder(folder);
      plan.checkPorts();
      cluster = plan.create(folder);
      terminal.say("Made a cluster in " + folder.root());
    }
    MemberStart start = new MemberStart(folder, terminal.agentCommand());
    start.start(folder.members(cluster));
    if (!start.started().isEmpty()) {
      terminal.say("Started " + String.join(", ", start.started().keySet()));
    }
    awaitWhole(folder, start, cluster.zones().size());
    terminal.out().print(StatusTable.render(new StatusReader(folder).read()));
    terminal.out().print(Examples.of(folder.inForce()));
    return 0;
  }

  private NewCluster plan() throws OperationFailed {
    int primaryCount = primaries == null ? 3 : primaries;
    List<Name> names = new ArrayList<>();
    for (String zone : zones.isEmpty() ? List.of("example.com") : zones) {
      names.add(Zones.name(zone));
    }
    return new NewCluster(
        primaryCount,
        secondaries == null ? 2 : secondaries,
        names,
        basePort == null ? 5300 : basePort,
        minInSync == null ? Math.min(2, primaryCount) : minInSync);
  }

  /**
   * Options that say something else than what the folder holds would be silently without effect.
   */
  private void checkSame(ClusterFolder folder, ClusterFile cluster) throws OperationFailed {
    String members = "change that with: member add, member remove";
    checkSame(folder, "--primaries", primaries, cluster.primaries().size(), members);
    checkSame(folder, "--secondaries", secondaries, cluster.secondaries().size(), members);
    checkSame(
        folder, "--min-in-sync", minInSync, cluster.minInSync(), "change that in cluster.json");
    int base = cluster.members().stream().mapToInt(m -> m.dns().getPort() - 1).min().orElseThrow();
    checkSame(folder, "--base-port", basePort, base, "a member keeps its ports");
    for (String zone : zones) {
      if (cluster.zone(Zones.name(zone)).isEmpty()) {
        throw OperationFailed.refused(
            "the cluster in " + folder.root() + " has no zone " + zone + "; use: zone add " + zone);
      }
    }
  }

  private static void checkSame(
      ClusterFolder folder, String option, Integer asked, int there, String instead)
      throws OperationFailed {
    if (asked != null && asked != there) {
      throw OperationFailed.refused(
          "%s %d: the cluster in %s has %d; %s"
              .formatted(option, asked, folder.root(), there, instead));
    }
  }

  private void awaitWhole(ClusterFolder folder, MemberStart start, int zoneCount)
      throws OperationFailed {
    StatusReader reader = new StatusReader(folder);
    long endedBy = System.nanoTime() + MemberProcess.GRACE.toNanos();
    terminal
        .waiting()
        .until(
            () -> {
              start.checkRunning();
              if (System.nanoTime() - endedBy < 0) {
                start.startEnded(folder.members(folder.inForce()));
              }
              return reader.read().missing();
            },
            START.plus(PER_ZONE.multipliedBy(zoneCount)));
  }
}
