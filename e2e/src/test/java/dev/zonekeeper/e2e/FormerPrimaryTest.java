package dev.zonekeeper.e2e;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.zonekeeper.cluster.lease.FileLeaseStore;
import dev.zonekeeper.core.Lease;
import dev.zonekeeper.e2e.LocalCluster.Signal;
import dev.zonekeeper.e2e.LocalCluster.What;
import dev.zonekeeper.lab.ClusterStatus;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A primary member that was removed, or made a secondary and keeps no lease any more. */
final class FormerPrimaryTest {
  @Test
  void it_does_not_vouch_for_one_that_was_away_when_the_lease_is_gone() throws IOException {
    try (LocalCluster cluster =
        LocalCluster.up("--primaries", "2", "--secondaries", "0", "--min-in-sync", "1")) {
      leaveTheSecondAlone(cluster);
      cluster.zonekeeper("member add").expect(0);
      makeSecondary(cluster);
      await()
          .atMost(LocalCluster.START)
          .until(() -> lease(cluster).primaries().equals(Set.of("primary-0", "primary-2")));
      cluster.down();
      Files.delete(cluster.leaseFile());

      cluster.start("primary-1");
      cluster.start("primary-0");

      await("no lease of the stale member's")
          .during(Duration.ofSeconds(10))
          .atMost(LocalCluster.HEALING)
          .until(() -> !Files.exists(cluster.leaseFile()));
      cluster.start("primary-2");
      cluster.awaitStatus("who has all leads", s -> "primary-2".equals(s.leader()));
    }
  }

  @Test
  void the_only_one_in_sync_stays_a_primary_also_when_the_lease_is_damaged() throws IOException {
    try (LocalCluster cluster =
        LocalCluster.up("--primaries", "2", "--secondaries", "0", "--min-in-sync", "1")) {
      leaveTheSecondAlone(cluster);
      makeSecondary(cluster);
      cluster.down();
      Files.writeString(cluster.leaseFile(), "damaged");

      cluster.start("primary-1");
      cluster.start("primary-0");

      await("it has led, and handed its data over")
          .atMost(LocalCluster.START)
          .until(() -> lease(cluster).primaries().equals(Set.of("primary-0")));
    }
  }

  @Test
  @Tag("slow")
  void and_when_another_has_gone_on_from_an_older_lease() throws IOException {
    try (LocalCluster cluster =
        LocalCluster.up("--primaries", "2", "--secondaries", "0", "--min-in-sync", "1")) {
      ClusterStatus before = cluster.awaitWhole();
      UpdateKey key = UpdateKey.read(Path.of(before.keyFile()));
      InetSocketAddress second = before.member("primary-1").dnsAddress();
      if (!before.leader().equals("primary-1")) {
        cluster.zonekeeper("switchover", "--to", "primary-1").expect(0);
        cluster.awaitWhole();
      }
      byte[] old = Files.readAllBytes(cluster.leaseFile());
      cluster.kill("primary-0", What.BOTH, Signal.KILL);
      Updates.sendUntilTaken(second, () -> Updates.add(key, "kept.example.com", "192.0.2.1"));
      makeSecondary(cluster);
      cluster.down();
      Files.write(cluster.leaseFile(), old);
      cluster.start("primary-0");
      cluster.awaitStatus("the stale one leads", s -> "primary-0".equals(s.leader()));

      cluster.start("primary-1");

      cluster.awaitStatus(
          "it keeps its data", s -> s.member("primary-1").why().contains("from an older lease"));
      cluster.zonekeeper("failover", "--force", "--accept-data-loss", "--to", "primary-1");
      await("it has led, and handed its data over")
          .atMost(LocalCluster.START)
          .ignoreExceptions()
          .until(() ->
              Answers.at(before.member("primary-0").dnsAddress(), "kept.example.com", "A")
                  .equals(List.of("192.0.2.1")));
    }
  }

  @Test
  @Tag("slow")
  void one_that_an_older_file_still_names_keeps_no_other_from_starting_and_can_be_replaced()
      throws IOException {
    try (LocalCluster cluster =
        LocalCluster.up("--primaries", "2", "--secondaries", "0", "--min-in-sync", "1")) {
      Path file = cluster.dir().resolve("cluster.json");
      String older = Files.readString(file);
      cluster.zonekeeper("member remove", "primary-0").expect(0);
      cluster.down();
      Files.writeString(file, older);

      assertThat(cluster.zonekeeper("local up").expect(1).err())
          .contains("primary-0 is not started");

      cluster.awaitStatus("the other one leads", s -> "primary-1".equals(s.leader()));
      cluster.zonekeeper("member add").expect(0);
      cluster.zonekeeper("member remove", "primary-0").expect(0);
    }
  }

  @Test
  @Tag("slow")
  void new_primaries_begin_no_empty_cluster_beside_it_when_the_lease_is_gone() throws IOException {
    try (LocalCluster cluster =
        LocalCluster.up("--primaries", "2", "--secondaries", "0", "--min-in-sync", "1")) {
      ClusterStatus before = cluster.status();
      UpdateKey key = UpdateKey.read(Path.of(before.keyFile()));
      InetSocketAddress first = before.member("primary-0").dnsAddress();
      Updates.sendUntilTaken(first, () -> Updates.add(key, "kept.example.com", "192.0.2.1"));
      leaveTheSecondAlone(cluster); // else it may leave the in-sync set as it ends
      cluster.down();
      Folders.delete(cluster.folder("primary-0").resolve("data"));
      makeSecondary(cluster);
      Files.delete(cluster.leaseFile());
      assertThat(cluster.zonekeeper("local wipe", "primary-1").err()).contains("the only copy");

      cluster.start("primary-0");

      cluster.awaitStatus(
          "it leaves the choice to a person",
          s -> s.member("primary-0").why().contains("--accept-data-loss"));
      assertThat(cluster.leaseFile()).doesNotExist();
      cluster.start("primary-1");
      await("the former one has led, and handed its data over")
          .atMost(LocalCluster.START)
          .until(() -> "primary-0".equals(cluster.status().leader()));
      Updates.sendUntilTaken(first, () -> Updates.add(key, "next.example.com", "192.0.2.2"));
      assertThat(Answers.at(first, "kept.example.com", "A")).containsExactly("192.0.2.1");
    }
  }

  @Test
  @Tag("slow")
  void nor_does_a_stale_one_lead_by_a_cluster_file_from_before_it_was_added() throws IOException {
    try (LocalCluster cluster =
        LocalCluster.up("--primaries", "2", "--secondaries", "0", "--min-in-sync", "1")) {
      Path file = cluster.dir().resolve("cluster.json");
      String backup = Files.readString(file);
      leaveTheSecondAlone(cluster);
      cluster.zonekeeper("member add").expect(0);
      cluster.zonekeeper("switchover", "--to", "primary-2").expect(0);
      String whole = Files.readString(file);
      cluster.down();
      Folders.delete(cluster.folder("primary-1").resolve("data"));
      Files.delete(cluster.leaseFile());
      Files.writeString(file, backup);

      cluster.start("primary-0");
      cluster.start("primary-1");

      cluster.awaitStatus(
          "it leaves the choice to a person",
          s -> s.member("primary-0").why().contains("no member has kept that of epoch"));
      Files.writeString(file, whole);
      cluster.start("primary-2");
      cluster.awaitStatus("who has all leads", s -> "primary-2".equals(s.leader()));
    }
  }

  @Test
  @Tag("slow")
  void those_who_had_gone_far_ahead_do_not_undo_a_forced_failover_when_they_come_back()
      throws IOException {
    try (LocalCluster cluster =
        LocalCluster.up("--primaries", "3", "--secondaries", "0", "--min-in-sync", "1")) {
      ClusterStatus before = cluster.awaitWhole();
      UpdateKey key = UpdateKey.read(Path.of(before.keyFile()));
      String stale = before.standbys().getFirst();
      InetSocketAddress at = before.member(stale).dnsAddress();
      List<String> ahead = List.of(before.standbys().getLast(), before.leader());
      cluster.kill(stale, What.BOTH, Signal.KILL);
      ahead.forEach(member -> force(cluster, member)); // a hundred epochs each
      cluster.down();
      Files.delete(cluster.leaseFile());
      cluster.start(stale);
      force(cluster, stale);
      Updates.sendUntilTaken(at, () -> Updates.add(key, "kept.example.com", "192.0.2.1"));
      cluster.down();
      Files.delete(cluster.leaseFile());

      cluster.start(stale);
      ahead.forEach(cluster::start);

      cluster.awaitStatus(
          "they leave the choice to a person",
          s -> s.member(ahead.getLast()).why().contains("without knowing of each other"));
      force(cluster, stale);
      cluster.awaitWhole();
      assertThat(Answers.at(at, "kept.example.com", "A")).containsExactly("192.0.2.1");
    }
  }

  /** A primary that has lost its disk is dealt the epoch that it has led on the other way. */
  @Test
  @Tag("slow")
  void a_secondary_gets_the_zones_anew_that_it_has_from_a_former_primary_of_that_name()
      throws IOException {
    try (LocalCluster cluster =
        LocalCluster.up("--primaries", "2", "--secondaries", "1", "--min-in-sync", "1")) {
      ClusterStatus before = cluster.awaitWhole();
      UpdateKey key = UpdateKey.read(Path.of(before.keyFile()));
      String twice = before.standbys().getFirst();
      InetSocketAddress at = before.member(twice).dnsAddress();
      InetSocketAddress secondary = before.member("secondary-0").dnsAddress();
      byte[] old = Files.readAllBytes(cluster.leaseFile());
      cluster.kill(before.leader(), What.BOTH, Signal.KILL);
      cluster.awaitStatus("the other one leads", s -> twice.equals(s.leader()));
      cluster.kill(twice, What.BOTH, Signal.KILL);
      cluster.start(twice);
      Updates.sendUntilTaken(at, () -> Updates.add(key, "one.example.com", "192.0.2.1"));
      awaitName(secondary, "one.example.com");
      long epoch = lease(cluster).epoch();
      cluster.down();
      Folders.delete(cluster.folder(twice).resolve("data"));
      Files.write(cluster.leaseFile(), old);
      cluster.start(before.leader());
      cluster.start(twice);
      cluster.awaitStatus(
          "the stale one leads both",
          s -> s.epoch() > before.epoch() && s.leader() != null && s.inSync().size() == 2);
      Updates.sendUntilTaken(at, () -> Updates.add(key, "first.example.com", "192.0.2.2"));
      cluster.zonekeeper("switchover", "--to", twice).expect(0);
      Updates.sendUntilTaken(at, () -> Updates.add(key, "other.example.com", "192.0.2.2"));
      assertThat(lease(cluster).epoch()).as("both ways have come to one epoch").isEqualTo(epoch);

      cluster.start("secondary-0");

      awaitName(secondary, "other.example.com");
      assertThat(Answers.at(secondary, "one.example.com", "A")).isEmpty();
      Updates.sendUntilTaken(at, () -> Updates.add(key, "next.example.com", "192.0.2.3"));
      awaitName(secondary, "next.example.com");
    }
  }

  private static void awaitName(InetSocketAddress server, String name) {
    await(name)
        .atMost(LocalCluster.HEALING)
        .ignoreExceptions()
        .until(() -> !Answers.at(server, name, "A").isEmpty());
  }

  private static void force(LocalCluster cluster, String to) {
    cluster.awaitStatus("it can be given the lead", s -> s.member(to).healthy());
    cluster.zonekeeper("failover", "--force", "--accept-data-loss", "--to", to).expect(0);
  }

  /** Its command line does not name its folder then. */
  @Test
  @Tag("slow")
  void one_that_was_started_by_hand_in_its_folder_ends_when_it_is_removed() throws Exception {
    try (LocalCluster cluster =
        LocalCluster.up("--primaries", "2", "--secondaries", "0", "--min-in-sync", "1")) {
      cluster.kill("primary-1", What.AGENT, Signal.TERM);
      cluster.awaitStatus("it has ended", s -> s.member("primary-1").agentPid() == null);
      Process agent =
          new ProcessBuilder(Repository.zonekeeper().toString(), "agent", "--config", "agent.json")
              .directory(cluster.folder("primary-1").toFile())
              .redirectError(ProcessBuilder.Redirect.DISCARD)
              .start();
      try {
        cluster.awaitWhole();

        cluster.zonekeeper("member remove", "primary-1").expect(0);

        assertThat(agent.waitFor(LocalCluster.HEALING)).as("its agent has ended").isTrue();
      } finally {
        agent.destroy();
      }
    }
  }

  /** The first one dies as the leader: a dead standby is in sync until somebody writes. */
  private static void leaveTheSecondAlone(LocalCluster cluster) {
    if (!cluster.leader().equals("primary-0")) {
      cluster.zonekeeper("switchover", "--to", "primary-0").expect(0);
      cluster.awaitWhole();
    }
    cluster.kill("primary-0", What.BOTH, Signal.KILL);
    cluster.awaitStatus(
        "the other one leads alone",
        s -> "primary-1".equals(s.leader()) && !s.inSync().contains("primary-0"));
  }

  private static void makeSecondary(LocalCluster cluster) throws IOException {
    LocalCluster.edit(
        cluster.dir().resolve("cluster.json"),
        json -> ((ObjectNode) json.at("/members/1")).put("kind", "secondary"));
  }

  private static Lease lease(LocalCluster cluster) throws IOException {
    return FileLeaseStore.read(cluster.leaseFile()).orElseThrow().lease();
  }
}
