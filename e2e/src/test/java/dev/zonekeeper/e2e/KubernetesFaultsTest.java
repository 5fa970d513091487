package dev.zonekeeper.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.extension.RegisterExtension;

/**
 * A cluster in pods, hurt in every way a pod, a node or the control plane can be, while eight
 * clients write through the Service's address. After each the members are looked at one by one: all
 * that was acknowledged is there, and the pods' labels and the Service name the right leader.
 */
@Tag("kubernetes")
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
final class KubernetesFaultsTest {
  @RegisterExtension static final KubernetesExtension EXTENSION = new KubernetesExtension();

  /** How often the deeds are done whose times people ask for: {@code -Drounds=20}. */
  private static final int ROUNDS = Integer.getInteger("rounds", 1);

  /** Less than a kubelet takes. */
  private static final Duration UNMOUNTED = Duration.ofSeconds(30);

  private static final KubernetesDeeds DEEDS = new KubernetesDeeds(EXTENSION);

  @AfterAll
  static void print() {
    DEEDS.close();
  }

  @Test
  @Order(1)
  void the_leaders_pod_is_deleted() {
    for (int round = 0; round < ROUNDS; round++) {
      DEEDS.whileClientsWrite(
          "the leader's pod deleted",
          (cluster, leader) -> {
            cluster.kubectl("delete", "pod", leader, "--wait=false").run().expect(0);
            cluster.awaitAnotherLeader(leader);
          });
    }
  }

  @Test
  @Order(3)
  void the_leaders_pod_is_deleted_by_force() {
    for (int round = 0; round < ROUNDS; round++) {
      DEEDS.whileClientsWrite(
          "the leader's pod deleted by force",
          (cluster, leader) -> {
            cluster
                .kubectl("delete", "pod", leader, "--grace-period=0", "--force", "--wait=false")
                .run()
                .expect(0);
            cluster.awaitAnotherLeader(leader);
          });
    }
  }

  @Test
  @Order(4)
  void the_leaders_agent_is_killed() {
    for (int round = 0; round < ROUNDS; round++) {
      DEEDS.whileClientsWrite(
          "kill -9 of the leader's agent",
          (cluster, leader) -> {
            cluster.onAgent(leader, "kill -9 $pid");
            cluster.awaitAnotherLeader(leader);
          });
    }
  }

  @Test
  @Order(5)
  @Tag("slow")
  void the_leaders_named_is_killed() {
    DEEDS.whileClientsWrite(
        "kill -9 of the leader's named",
        (cluster, leader) -> {
          cluster
              .kubectl("exec", leader, "--", "sh", "-c", "kill -9 $(cat /run/zonekeeper/named.pid)")
              .run()
              .expect(0);
          cluster.awaitAnotherLeader(leader);
        });
  }

  /** Kubernetes replaces the one that is not ready first, and must not take another one with it. */
  @Test
  @Order(7)
  @Tag("slow")
  void a_rolling_restart_ends_that_begins_while_a_standby_is_not_ready() {
    DEEDS.withoutAnError(
        "rolling restart of all primaries, one of them not ready",
        KubernetesRelease.NAME + "-primary-2",
        (cluster, leader) -> {
          cluster.kubectl("delete", "pod", KubernetesRelease.NAME + "-primary-0").run().expect(0);
          assertThat(cluster.leader()).isEqualTo(leader);
          cluster.restartPrimaries();
        });
  }

  @Test
  @Order(8)
  void the_api_server_is_killed_and_comes_back() {
    DEEDS.whileClientsWrite(
        "the API server killed, and started again",
        (cluster, leader) -> {
          KubernetesRelease.script("e2e/cluster", "kill-apiserver").run().expect(0);
          KubernetesRelease.script("e2e/cluster", "start-apiserver").run().expect(0);
          assertThat(cluster.leader()).isEqualTo(leader);
        });
  }

  @Test
  @Order(9)
  void the_lease_is_deleted() {
    DEEDS.whileClientsWrite(
        "the Lease deleted",
        (cluster, leader) ->
            cluster.kubectl("delete", "lease", KubernetesRelease.NAME).run().expect(0));
  }

  @Test
  @Order(10)
  @Tag("slow")
  void the_leader_runs_out_of_memory_and_the_kernel_ends_its_agent() {
    DEEDS.whileClientsWrite(
        "the leader out of memory",
        (cluster, leader) -> {
          // many small ones, since the kernel ends the largest process in the container
          String hungry =
              """
              for i in $(seq 40); do { head -c 20000000 /dev/zero; sleep 60; } | tail -n 1 & done; wait
              """;
          cluster.kubectl("exec", leader, "--", "bash", "-c", hungry).run();
          cluster.awaitAnotherLeader(leader);
          cluster.awaitThat(
              "the kubelet says of " + leader + " why it ended",
              () ->
                  cluster
                      .pod(leader)
                      .at("/status/containerStatuses/0/lastState/terminated/reason")
                      .asText()
                      .equals("OOMKilled"));
        });
  }

  /**
   * As a machine does it whose kubelet has no {@code shutdownGracePeriod}: all are told at once.
   */
  @Test
  @Order(11)
  @Tag("slow")
  void the_leaders_node_shuts_down_and_starts_again() {
    KubernetesRelease release = EXTENSION.release();
    release.moveTheLeadTo(aloneOnItsNode(release));
    DEEDS.whileClientsWrite(
        "the leader's node shut down, and started",
        (cluster, leader) -> {
          String node = cluster.node(leader);
          Instant before = cluster.started(leader).orElseThrow();
          KubernetesRelease.script("e2e/cluster", "shutdown", node).run().expect(0);
          try {
            cluster.awaitAnotherLeader(leader);
          } finally {
            KubernetesRelease.script("e2e/cluster", "boot", node).run().expect(0);
          }
          cluster.awaitThat(
              leader + " is started again",
              () -> cluster.started(leader).filter(before::isBefore).isPresent());
        });
  }

  @Test
  @Order(12)
  void the_leader_is_cut_off_from_its_peers() {
    cutOff("the leader cut off from its peers", List.of("-s", "-d"), List.of("--dport", "--sport"));
  }

  /** As by a network policy for what goes out: its peers hear it, and it can commit nothing. */
  @Test
  @Order(12)
  @Tag("slow")
  void the_leader_reaches_no_peer_while_all_reach_it() {
    cutOff("the leader cut off from its peers' ports", List.of("-s"), List.of("--dport"));
  }

  private static void cutOff(String what, List<String> sides, List<String> ports) {
    DEEDS.whileClientsWrite(
        what,
        (cluster, leader) -> {
          String address = cluster.pod(leader).at("/status/podIP").asText();
          cut("-I", address, sides, ports);
          try {
            cluster.awaitAnotherLeader(leader);
          } finally {
            cut("-D", address, sides, ports);
          }
        });
  }

  private static void cut(String change, String address, List<String> sides, List<String> ports) {
    for (String side : sides) {
      for (String port : ports) {
        Program.of(
                "iptables",
                "--wait",
                change,
                "FORWARD",
                side,
                address,
                "-p",
                "tcp",
                port,
                "1053",
                "-j",
                "DROP")
            .run()
            .expect(0);
      }
    }
  }

  @Test
  @Order(13)
  @Tag("slow")
  void the_leaders_node_is_drained() {
    KubernetesRelease release = EXTENSION.release();
    release.moveTheLeadTo(aloneOnItsNode(release));
    DEEDS.whileClientsWrite(
        "the leader's node drained",
        (cluster, leader) -> {
          String node = cluster.node(leader);
          try {
            cluster
                .kubectl("drain", node, "--ignore-daemonsets", "--delete-emptydir-data", "--force")
                .run()
                .expect(0);
            cluster.awaitAnotherLeader(leader);
          } finally {
            cluster.kubectl("uncordon", node).run().expect(0);
          }
        });
  }

  /** The budget lets one primary go at a time, and local volumes keep them from going elsewhere. */
  private static String aloneOnItsNode(KubernetesRelease cluster) {
    cluster.awaitWhole();
    List<String> pods = cluster.podNames("primary");
    return pods.stream()
        .filter(pod ->
            pods.stream().filter(p -> cluster.node(p).equals(cluster.node(pod))).count() == 1)
        .findFirst()
        .orElseThrow(() -> new AssertionError("all primaries are on one node: " + pods));
  }

  @Test
  @Order(15)
  void the_leaders_node_freezes() {
    DEEDS.whileClientsWrite(
        "the leader's node frozen, and thawed",
        (cluster, leader) -> {
          String node = cluster.node(leader);
          KubernetesRelease.script("e2e/cluster", "freeze", node).run().expect(0);
          try {
            cluster.awaitAnotherLeader(leader);
          } finally {
            KubernetesRelease.script("e2e/cluster", "thaw", node).run().expect(0);
          }
        });
  }

  @Test
  @Order(14)
  @Tag("slow")
  void the_primary_set_grows_and_shrinks() {
    DEEDS.whileClientsWrite(
        "from 3 primaries to 4, to 1, to 3",
        (cluster, leader) -> {
          cluster.scale(4, 2);
          cluster.awaitWhole();
          cluster.scale(4, 1);
          cluster.awaitConfigured();
          cluster.scale(1, 1);
          cluster.awaitWhole();
          cluster.scale(3, 2);
          cluster.awaitWhole();
        });
  }

  /**
   * The tokens of all pods that run are void then: each within ten seconds, for which the API
   * server remembers it. Until then the lead goes to those whose token still counts.
   */
  @Test
  @Order(16)
  @Tag("slow")
  void members_whose_account_was_made_anew_make_the_lease_again_and_give_a_new_pod_the_lead() {
    DEEDS.whileClientsWrite(
        "the account made anew, the Lease and a standby's volume deleted",
        (cluster, _) -> {
          cluster.remakeAccount();
          for (String member : cluster.podNames("primary")) {
            cluster.awaitThat(
                member + " is refused",
                () -> cluster.kubectl("logs", member).run().out().contains("HTTP 401"));
          }
          String pod = cluster.standby(cluster.leader());
          cluster.kubectl("delete", "lease", KubernetesRelease.NAME).run().expect(0);
          cluster.kubectl("delete", "pvc", "data-" + pod, "--wait=false").run().expect(0);
          cluster.kubectl("delete", "pod", pod).run().expect(0);
          cluster.awaitThat(pod + " leads", () -> cluster.isLedBy(pod));
          cluster.restartPrimaries();
        });
  }

  @Test
  @Order(17)
  void an_image_is_replaced_standbys_first_without_an_error_at_any_client() {
    DEEDS.withoutAnError(
        "another image and service account, standbys first",
        KubernetesRelease.NAME + "-primary-0",
        (cluster, _) -> cluster.upgrade());
  }

  @Test
  @Order(18)
  @Tag("slow")
  void the_leaders_agent_hangs_and_the_kubelet_ends_it() {
    DEEDS.whileClientsWrite(
        "the leader's agent stopped, until its probe fails",
        (cluster, leader) -> {
          cluster.onAgent(leader, "kill -STOP $pid");
          cluster.awaitAnotherLeader(leader);
        });
  }

  @Test
  @Order(20)
  @Tag("slow")
  void an_operator_gives_the_lead_to_a_standby_by_force() {
    DEEDS.whileClientsWrite(
        "the lead given to a standby by force",
        (cluster, leader) -> {
          String standby = cluster.standby(leader);
          Program.Outcome forced =
              cluster
                  .kubectl(
                      "exec",
                      standby,
                      "--",
                      "zonekeeper",
                      "failover",
                      "--force",
                      "--accept-data-loss",
                      "--to",
                      standby,
                      "--kubernetes")
                  .run()
                  .expect(0);
          assertThat(forced.out()).contains(standby + " leads, epoch ");
        });
  }

  @Test
  @Order(21)
  @Tag("slow")
  void updates_go_to_the_leader_alone_where_the_chart_says_so() {
    KubernetesRelease release = EXTENSION.release();
    release.awaitWhole();
    release.endpoint("leader");
    DEEDS.whileClientsWrite(
        "rw.endpoint: leader, its agent killed",
        (cluster, leader) -> {
          cluster.onAgent(leader, "kill -9 $pid");
          cluster.awaitAnotherLeader(leader);
        });
    release.endpoint("any");
    release.awaitWhole();
  }

  @Test
  @Order(22)
  @Tag("slow")
  void a_standby_without_data_gets_a_zone_of_a_hundred_thousand_records() {
    KubernetesRelease release = EXTENSION.release();
    release.awaitWhole();
    release.addRecords(100_000);
    DEEDS.whileClientsWrite(
        "100,000 records, a standby and its volume deleted",
        (cluster, leader) -> {
          String pod = cluster.standby(leader);
          cluster.kubectl("delete", "pvc", "data-" + pod, "--wait=false").run().expect(0);
          cluster.kubectl("delete", "pod", pod).run().expect(0);
          cluster.awaitThat(pod + " runs", () -> cluster.started(pod).isPresent());
          Instant started = cluster.started(pod).orElseThrow();
          cluster.awaitWhole();
          DEEDS.note(
              "%s was in sync %d s after its container had started"
                  .formatted(pod, Duration.between(started, Instant.now()).toSeconds()));
        });
  }

  /**
   * The kubelets here bring a changed volume after a minute, as everywhere. The zone of a hundred
   * thousand records is made anew, or each test that follows would compare them all.
   */
  @Test
  @Order(23)
  @Tag("slow")
  void a_zone_of_an_upgrade_takes_updates_before_any_kubelet_has_brought_it() {
    KubernetesRelease release = EXTENSION.release();
    Instant upgraded = Instant.now();
    release.zones("example.com", "example.org");
    release.awaitThat(
        "example.org takes updates", UNMOUNTED, () -> release.takesUpdates("example.org"));
    DEEDS.note(
        "A zone took its first update %d ms after helm upgrade began"
            .formatted(Duration.between(upgraded, Instant.now()).toMillis()));
    release.zones("example.org");
    release.awaitThat("example.com is gone", UNMOUNTED, () -> !release.takesUpdates("example.com"));
    release.zones("example.com");
    release.awaitThat(
        "example.com takes updates", UNMOUNTED, () -> release.takesUpdates("example.com"));
  }

  @Test
  @Order(24)
  @Tag("slow")
  void secondaries_come_and_go_which_no_writer_notices() {
    Writers writers =
        DEEDS.whileClientsWrite(
            "from 1 secondary to 2, to none, to 1",
            (cluster, leader) -> {
              for (int secondaries : new int[] {2, 0, 1}) {
                cluster.scaleSecondaries(secondaries);
                cluster.awaitWhole();
              }
            });
    assertThat(writers.failures()).as("errors that clients saw").isEmpty();
  }

  @Test
  @Order(25)
  void what_commands_in_a_pod_add_outlives_the_leader_and_an_upgrade_and_goes_by_command() {
    DEEDS.whileClientsWrite(
        "a zone and a key added by command, the leader's agent killed, an upgrade",
        (cluster, leader) -> {
          String pod = cluster.standby(leader);
          Instant began = Instant.now();
          cluster.command(pod, "zone", "add", "example.net");
          DEEDS.note(
              "zone add in a pod took %d ms"
                  .formatted(Duration.between(began, Instant.now()).toMillis()));
          Path key =
              cluster.copy(
                  pod, cluster.command(pod, "key", "add", "dhcp", "--zone", "example.net"));
          assertThat(cluster.takesUpdates("example.net")).as("with a key of the chart").isTrue();
          assertThat(cluster.takesUpdates("example.net", key)).isTrue();

          cluster.onAgent(leader, "kill -9 $pid");
          cluster.awaitAnotherLeader(leader);
          cluster.awaitThat(
              "example.net takes updates", () -> cluster.takesUpdates("example.net", key));
          cluster.zones("example.com", "example.org");
          cluster.awaitThat(
              "example.org takes updates", UNMOUNTED, () -> cluster.takesUpdates("example.org"));
          cluster.awaitThat(
              "example.net takes updates", () -> cluster.takesUpdates("example.net", key));

          cluster.awaitWhole();
          cluster.command(pod, "key", "remove", "dhcp");
          assertThat(cluster.takesUpdates("example.net", key)).isFalse();
          cluster.command(pod, "zone", "remove", "example.net");
          assertThat(cluster.command(pod, "zone", "list").lines())
              .containsExactly("example.com", "example.org");
          cluster.zones("example.com");
          cluster.awaitThat(
              "example.org is gone", UNMOUNTED, () -> !cluster.takesUpdates("example.org"));
        });
  }

  /** {@code helm rollback} brings an earlier ConfigMap back, as a failed upgrade may by itself. */
  @Test
  @Order(26)
  void a_rollback_takes_no_zone_away() {
    KubernetesRelease release = EXTENSION.release();
    String newer = "newer.example";
    String[] configMap = {"configmap", KubernetesRelease.NAME};
    String earlier =
        release
            .kubectl("get", configMap[0], configMap[1], "--output=jsonpath={.data}")
            .run()
            .expect(0)
            .out();
    release.zones("example.com", newer);
    release.awaitThat(newer + " takes updates", () -> release.takesUpdates(newer));

    String data = "{\"data\": %s}".formatted(earlier);
    release.kubectl("patch", configMap[0], configMap[1], "--patch", data).run().expect(0);
    // The leader has done all that the file asks for when it has done this.
    release.command(release.leader(), "zone", "add", "last.example");

    assertThat(release.takesUpdates(newer)).isTrue();
    release.command(release.leader(), "zone", "remove", "last.example");
    release.zones("example.com");
  }
}
