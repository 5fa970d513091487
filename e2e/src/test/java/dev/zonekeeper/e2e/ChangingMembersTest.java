package dev.zonekeeper.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.zonekeeper.e2e.LocalCluster.Signal;
import dev.zonekeeper.e2e.LocalCluster.What;
import dev.zonekeeper.lab.ClusterStatus;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/**
 * Members that come, lead in turn, die and go while clients write. A planned change is noticed by
 * no client but by a longer wait.
 */
final class ChangingMembersTest {
  private static final int SOME = 50;

  @RegisterExtension
  static final ClusterExtension EXTENSION = ClusterExtension.patient("--secondaries", "1");

  @Test
  void members_that_come_die_and_go_take_no_acknowledged_update_with_them() {
    LocalCluster cluster = EXTENSION.cluster();
    try (Writers writers = Writers.at(cluster)) {
      writers.awaitMore(SOME);
      cluster.zonekeeper("member add").expect(0);
      writers.awaitMore(SOME);

      String leader = cluster.leader();
      int port = cluster.status().member(leader).dnsAddress().getPort();
      removeDead(cluster, leader);
      writers.awaitMore(SOME);
      cluster.zonekeeper("member add", leader, "--base-port", "" + (port - 1)).expect(0);
      writers.awaitMore(SOME);

      cluster.zonekeeper("member remove", cluster.leader()).expect(0);
      writers.awaitMore(SOME);
      removeDead(cluster, cluster.awaitLeader().standbys().getFirst());
      writers.awaitMore(SOME);
      cluster.zonekeeper("member add").expect(0);
      writers.awaitMore(SOME);

      writers.stopAndCheck(cluster);
    }
  }

  /** Its agent goes on, and so does what it knows of the cluster. */
  @Test
  void a_standby_taken_out_of_the_file_by_hand_does_not_lead_when_the_leader_dies()
      throws IOException {
    LocalCluster cluster = EXTENSION.cluster();
    cluster.zonekeeper("member add").expect(0);
    Path file = cluster.dir().resolve("cluster.json");
    String before = Files.readString(file);
    ClusterStatus whole = cluster.awaitWhole();
    String taken = whole.standbys().getFirst();
    try (Writers writers = Writers.at(cluster)) {
      writers.awaitMore(SOME);
      LocalCluster.edit(file, json -> remove(json.withArrayProperty("members"), taken));
      cluster.awaitStatus("nobody counts on it", s -> !s.inSync().contains(taken));

      cluster.kill(whole.leader(), What.BOTH, Signal.KILL);
      ClusterStatus after =
          cluster.awaitStatus(
              "another leads", s -> s.leader() != null && !s.leader().equals(whole.leader()));
      writers.awaitMore(SOME);

      assertThat(after.leader()).isNotEqualTo(taken);
      Files.writeString(file, before);
      cluster.start(whole.leader());
      cluster.awaitStatus("all are in sync again", s -> s.inSync().size() == 4);
      writers.stopAndCheck(cluster);
    } finally {
      Files.writeString(file, before);
    }
    // As far as a command comes that is interrupted; the next one does the rest.
    LocalCluster.edit(file, json -> remove(json.withArrayProperty("members"), taken));
    cluster.zonekeeper("member remove", taken).expect(0);
    assertThat(cluster.folder(taken)).doesNotExist();
  }

  @Test
  void a_member_that_is_needed_stays_a_primary_though_the_file_calls_it_a_secondary()
      throws IOException {
    LocalCluster cluster = EXTENSION.cluster();
    Path file = cluster.dir().resolve("cluster.json");
    String before = Files.readString(file);
    List<String> standbys = cluster.awaitWhole().standbys();
    String needed = standbys.getFirst();
    standbys.stream().skip(1).forEach(member -> cluster.kill(member, What.BOTH, Signal.KILL));
    try (Writers writers = Writers.at(cluster)) {
      cluster.awaitStatus("two are left", s -> s.inSync().size() == 2);
      LocalCluster.edit(
          file,
          json ->
              json.withArrayProperty("members")
                  .valueStream()
                  .filter(member -> member.path("name").asText().equals(needed))
                  .forEach(member -> ((ObjectNode) member).put("kind", "secondary")));

      cluster.zonekeeper("member remove", needed).expect(2);

      cluster.kill(needed, What.BOTH, Signal.KILL);
      cluster.start(needed);
      writers.awaitMore(SOME);
      assertThat(cluster.folder(needed).resolve("run/role")).content().doesNotContain("secondary");
    } finally {
      Files.writeString(file, before);
    }
  }

  private static void remove(ArrayNode members, String name) {
    for (int i = members.size() - 1; i >= 0; i--) {
      if (members.get(i).path("name").asText().equals(name)) {
        members.remove(i);
      }
    }
  }

  @Test
  void a_planned_change_is_no_error_at_any_client_whose_gateway_stays() {
    LocalCluster cluster = EXTENSION.cluster();
    ClusterStatus status = cluster.awaitWhole();
    List<InetSocketAddress> staying =
        status.standbys().stream().map(name -> status.member(name).dnsAddress()).toList();
    try (Writers writers = Writers.patientlyAt(cluster, staying)) {
      writers.awaitMore(SOME);

      cluster.zonekeeper("member add").expect(0);
      writers.awaitMore(SOME);
      cluster.zonekeeper("member remove", status.leader()).expect(0);
      writers.awaitMore(SOME);

      writers.stop();
      assertThat(writers.failures()).as("errors that clients saw").isEmpty();
      writers.stopAndCheck(cluster);
    }
  }

  @Test
  @Tag("slow")
  void the_lead_goes_to_each_member_in_turn_without_an_error_at_any_client() {
    LocalCluster cluster = EXTENSION.cluster();
    List<ClusterStatus.Member> primaries = cluster.status().primaries();
    try (Writers writers =
        Writers.patientlyAt(
            cluster, primaries.stream().map(ClusterStatus.Member::dnsAddress).toList())) {
      writers.awaitMore(SOME);

      for (ClusterStatus.Member target : primaries) {
        if (!target.name().equals(cluster.leader())) {
          cluster.zonekeeper("switchover", "--to", target.name()).expect(0);
          assertThat(cluster.leader()).isEqualTo(target.name());
          writers.awaitMore(SOME);
        }
      }
      String last = cluster.leader();
      cluster.zonekeeper("switchover").expect(0);
      assertThat(cluster.leader()).as("leader after a switchover from %s", last).isNotEqualTo(last);
      writers.awaitMore(SOME);

      writers.stop();
      assertThat(writers.failures()).as("errors that clients saw").isEmpty();
      writers.stopAndCheck(cluster);
    }
  }

  @Test
  void the_key_that_members_sign_with_is_changed_without_an_error_at_any_client()
      throws IOException {
    LocalCluster cluster = EXTENSION.cluster();
    ClusterStatus status = cluster.awaitWhole();
    List<ClusterStatus.Member> members = status.members();
    try (Writers writers =
        Writers.patientlyAt(
            cluster, status.primaries().stream().map(ClusterStatus.Member::dnsAddress).toList())) {
      writers.awaitMore(SOME);

      for (String step : PageShell.blocks("docs/operations/changing-the-cluster-key.md")) {
        cluster.logs().mark();
        Program.of("bash", "-ec", step).in(cluster.dir().resolve("keys")).run().expect(0);
        cluster.awaitStatus(
            "each member has taken the step",
            _ -> members.stream().allMatch(member -> hasTakenKeys(cluster, member)));
        writers.awaitMore(SOME);
      }
      cluster.zonekeeper("switchover").expect(0);
      writers.awaitMore(SOME);

      writers.stop();
      assertThat(writers.failures()).as("errors that clients saw").isEmpty();
      writers.stopAndCheck(cluster);
    }
  }

  private static boolean hasTakenKeys(LocalCluster cluster, ClusterStatus.Member member) {
    return !cluster.logs().mentions(member.name(), "members sign with").isEmpty();
  }

  private static void removeDead(LocalCluster cluster, String member) {
    cluster.kill(member, What.BOTH, Signal.KILL);
    cluster.awaitStatus("another leads", s -> s.leader() != null && !s.leader().equals(member));
    cluster.zonekeeper("member remove", member).expect(0);
  }
}
