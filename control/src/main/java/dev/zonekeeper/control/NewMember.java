package dev.zonekeeper.control;

import dev.zonekeeper.cluster.config.AgentFile;
import dev.zonekeeper.cluster.config.ClusterFile;
import dev.zonekeeper.cluster.config.MemberSettings;
import dev.zonekeeper.cluster.config.Timing;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;

/**
 * A member that is to be made on this machine.
 *
 * @param basePort it has the ports from {@code basePort + 1} to {@code + 7}
 * @param at the addresses at which others reach it; one at least
 */
record NewMember(
    String name, ClusterFile.Kind kind, int basePort, List<InetAddress> at, Timing timing) {
  /** How far the ports of one member are from those of the next. */
  static final int PORTS = 10;

  private static final int LAST_BASE_PORT = 65535 - PORTS;

  /** Takes a copy of the list. */
  NewMember {
    at = List.copyOf(at);
  }

  /**
   * One for the cluster in that folder, at the addresses and with the timing of its members.
   *
   * @param name empty for the next one, such as {@code primary-3}
   * @param basePort empty for the next ones that are free
   * @throws OperationFailed refused: a member has that name, or somebody those ports
   */
  static NewMember of(
      ClusterFolder folder, ClusterFile.Kind kind, Optional<String> name, OptionalInt basePort)
      throws IOException, OperationFailed {
    ClusterFile cluster = folder.cluster();
    String chosen =
        name.isPresent() ? checked(cluster, name.get()) : nextName(folder, cluster, kind);
    ClusterFile.Member like =
        cluster.members().stream()
            .filter(other -> Files.exists(folder.member(other.name()).agentFile()))
            .findFirst()
            .orElse(cluster.members().getFirst());
    List<InetAddress> at =
        like.everywhere(ClusterFile.Member::dns).stream()
            .map(InetSocketAddress::getAddress)
            .toList();
    Timing timing = folder.member(like.name()).settings().timing();
    if (basePort.isPresent()) {
      NewCluster.range("--base-port", basePort.getAsInt(), 1, LAST_BASE_PORT);
      NewMember member = new NewMember(chosen, kind, basePort.getAsInt(), at, timing);
      member.checkPorts(folder, cluster);
      return member;
    }
    int first = cluster.members().stream().mapToInt(NewMember::basePort).min().orElseThrow();
    for (int base = first; base <= LAST_BASE_PORT; base += PORTS) {
      NewMember member = new NewMember(chosen, kind, base, at, timing);
      if (member.hasFreePorts(folder, cluster)) {
        return member;
      }
    }
    throw OperationFailed.refused("no ports are free from " + first + " on");
  }

  private static String checked(ClusterFile cluster, String name) throws OperationFailed {
    try {
      if (cluster.member(ClusterFile.checkedName(name)).isPresent()) {
        throw OperationFailed.refused("member " + name + " is there already");
      }
      return name;
    } catch (IllegalArgumentException wrong) {
      throw OperationFailed.refused(wrong.getMessage(), wrong);
    }
  }

  /** The first name that nobody has. */
  private static String nextName(ClusterFolder folder, ClusterFile cluster, ClusterFile.Kind kind) {
    int number = 0;
    while (cluster.member(kind.word() + "-" + number).isPresent()
        || Files.exists(folder.member(kind.word() + "-" + number).root())) {
      number++;
    }
    return kind.word() + "-" + number;
  }

  private boolean hasFreePorts(ClusterFolder folder, ClusterFile cluster) {
    try {
      checkPorts(folder, cluster);
      return true;
    } catch (OperationFailed taken) {
      return false;
    }
  }

  /** Those of a member that is down are taken, too. */
  private void checkPorts(ClusterFolder folder, ClusterFile cluster) throws OperationFailed {
    for (ClusterFile.Member other : cluster.members()) {
      if (Math.abs(basePort(other) - basePort) < PORTS) {
        throw OperationFailed.refused(
            "the ports from %d on are those of %s".formatted(basePort(other), other.name()));
      }
    }
    Ports.awaitFree(agent(folder).settings());
  }

  private static int basePort(ClusterFile.Member member) {
    return member.dns().getPort() - 1;
  }

  /** What the others know of it. */
  ClusterFile.Member entry() {
    return new ClusterFile.Member(
        name, kind, address(1), address(2), address(3), at.subList(1, at.size()));
  }

  /** How it is run. */
  AgentFile agent(ClusterFolder folder) {
    ClusterFolder.MemberFolder home = folder.member(name);
    return new AgentFile(
        new MemberSettings(
            name,
            folder.clusterKey(),
            home.data(),
            home.run(),
            address(1),
            address(2),
            address(3),
            at.subList(1, at.size()),
            basePort + 4,
            basePort + 5,
            basePort + 6,
            basePort + 7,
            timing),
        folder.clusterFile(),
        folder.leaseFile());
  }

  /** Makes its folder, which is no part of the cluster before the cluster file names it. */
  void create(ClusterFolder folder) throws IOException {
    ClusterFolder.MemberFolder home = folder.member(name);
    Files.createDirectories(home.root());
    agent(folder).write(home.agentFile());
  }

  private InetSocketAddress address(int use) {
    return new InetSocketAddress(at.getFirst(), basePort + use);
  }
}
