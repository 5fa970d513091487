package dev.zonekeeper.e2e;

import static dev.zonekeeper.e2e.LocalCluster.ZONE;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.zonekeeper.e2e.LocalCluster.Signal;
import dev.zonekeeper.e2e.LocalCluster.What;
import dev.zonekeeper.e2e.UpdateClient.Step;
import dev.zonekeeper.lab.ClusterStatus;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Members speak IPv6 beside IPv4, or alone. */
final class Ipv6Test {
  private static final String IPV4 = "127.0.0.1";
  private static final String IPV6 = "::1";
  private static final int SOME = 50;

  @RegisterExtension static final ClusterExtension EXTENSION = ClusterExtension.shared();

  @BeforeEach
  void needsIpv6() {
    Machine.assumeHas(IPV6);
  }

  @Test
  void every_member_is_asked_and_every_primary_written_to_at_both_kinds_of_address() {
    ClusterStatus status = EXTENSION.cluster().status();
    UpdateKey key = UpdateKey.read(Path.of(status.keyFile()));
    for (String host : List.of(IPV4, IPV6)) {
      for (ClusterStatus.Member member : status.primaries()) {
        for (UpdateClient client : List.of(UpdateClient.NSUPDATE_UDP, UpdateClient.NSUPDATE_TCP)) {
          Step add = new Step.Add("both-kinds." + ZONE, 60, "A", "192.0.2.1");
          assertThat(client.send(member.dnsAddress(host), ZONE, key, List.of(add)).out())
              .as("%s to %s at %s", client, member.name(), host)
              .contains("status: NOERROR");
        }
      }
      for (ClusterStatus.Member member : status.members()) {
        for (String transport : List.of("+notcp", "+tcp")) {
          // dig takes no answer that comes from another address than it has asked.
          String port = "" + member.dnsAddress(host).getPort();
          Program.Outcome asked =
              Program.of("dig", "+short", transport, "@" + host, "-p", port, ZONE, "NS").run();
          assertThat(asked.expect(0).out())
              .as("%s", asked)
              .isEqualToIgnoringNewLines("ns." + ZONE + ".");
        }
      }
    }
  }

  @Test
  void nothing_is_lost_of_what_was_written_over_ipv6_when_the_leader_is_killed() {
    LocalCluster cluster = EXTENSION.cluster();
    String old = cluster.leader();
    try (Writers writers = Writers.at(cluster, member -> member.dnsAddress(IPV6))) {
      writers.awaitMore(SOME);
      cluster.kill(old, What.BOTH, Signal.KILL);
      awaitAnother(cluster, old);
      writers.awaitMore(SOME);
      cluster.start(old);
      writers.stopAndCheck(cluster);
    }
  }

  @Test
  @Tag("slow")
  void members_that_have_ipv6_alone_are_one_cluster_with_others_and_among_themselves() {
    try (LocalCluster cluster = LocalCluster.up("--secondaries", "1")) {
      cluster.down();
      readdress(cluster, "primary-1", IPV6, IPV4);
      readdress(cluster, "primary-2", IPV6);
      readdress(cluster, "secondary-0", IPV6);
      cluster.upAgain();
      nothingIsLostWithLeaders(cluster, "primary-2", "primary-1");

      cluster.down();
      readdress(cluster, "primary-0", IPV6);
      readdress(cluster, "primary-1", IPV6);
      cluster.upAgain();
      nothingIsLostWithLeaders(cluster, "primary-0");
    }
  }

  /** Each leads, and is killed while clients write. */
  private static void nothingIsLostWithLeaders(LocalCluster cluster, String... leaders) {
    cluster.awaitWhole();
    try (Writers writers = Writers.at(cluster, member -> member.dnsAddress(IPV6))) {
      for (String leader : leaders) {
        if (!cluster.leader().equals(leader)) {
          cluster.zonekeeper("switchover", "--to", leader).expect(0);
        }
        writers.awaitMore(SOME);
        cluster.kill(leader, What.BOTH, Signal.KILL);
        awaitAnother(cluster, leader);
        writers.awaitMore(SOME);
        cluster.start(leader);
        cluster.awaitStatus("all are in sync again", s -> s.inSync().size() == 3);
      }
      writers.stopAndCheck(cluster);
    }
  }

  private static void awaitAnother(LocalCluster cluster, String old) {
    cluster.awaitStatus("another member leads", s -> s.leader() != null && !s.leader().equals(old));
  }

  /** Gives a member these addresses and no other, in its own file and in the cluster's. */
  private static void readdress(LocalCluster cluster, String member, String... hosts) {
    LocalCluster.edit(
        cluster.folder(member).resolve("agent.json"), agent -> readdress(agent, hosts));
    LocalCluster.edit(
        cluster.dir().resolve("cluster.json"),
        whole -> {
          for (JsonNode entry : whole.path("members")) {
            if (entry.path("name").asText().equals(member)) {
              readdress((ObjectNode) entry, hosts);
            }
          }
        });
  }

  private static void readdress(ObjectNode member, String... hosts) {
    String first = hosts[0].contains(":") ? "[" + hosts[0] + "]" : hosts[0];
    for (String port : List.of("dns", "peer", "http")) {
      member.put(port, first + member.path(port).asText().replaceFirst(".*:", ":"));
    }
    var others = member.putArray("alsoAt");
    List.of(hosts).subList(1, hosts.length).forEach(others::add);
  }
}
