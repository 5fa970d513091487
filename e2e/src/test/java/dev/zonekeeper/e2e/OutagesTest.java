package dev.zonekeeper.e2e;

import static dev.zonekeeper.e2e.LocalCluster.ZONE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.zonekeeper.cluster.config.AtomicFile;
import dev.zonekeeper.e2e.LocalCluster.Signal;
import dev.zonekeeper.e2e.LocalCluster.What;
import dev.zonekeeper.lab.ClusterStatus;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.xbill.DNS.Section;

/** Members that are away, some or all of them, and a lease that is. */
final class OutagesTest {
  private static final int SOME = 50;
  private static final Duration LEASE = Duration.ofSeconds(5);

  @RegisterExtension static final ClusterExtension EXTENSION = ClusterExtension.shared();

  @Test
  void one_standby_down_and_back() {
    LocalCluster cluster = EXTENSION.cluster();
    String standby = cluster.awaitLeader().standbys().getFirst();
    try (Writers writers = Writers.at(cluster)) {
      writers.awaitMore(SOME);

      cluster.kill(standby, What.BOTH, Signal.KILL);
      cluster.awaitStatus("the dead standby is not waited for", s -> !s.inSync().contains(standby));
      writers.awaitMore(SOME);

      cluster.start(standby);
      cluster.awaitStatus("all are in sync again", s -> s.inSync().size() == 3);
      writers.awaitMore(SOME);
      writers.stopAndCheck(cluster);
    }
  }

  @Test
  void two_down_stop_writes_and_not_reads_and_one_back_brings_writes_back() {
    LocalCluster cluster = EXTENSION.cluster();
    ClusterStatus before = cluster.awaitLeader();
    UpdateKey key = UpdateKey.read(Path.of(before.keyFile()));
    ClusterStatus.Member leader = before.member(before.leader());
    List<String> standbys = before.standbys();
    try (Writers writers = Writers.at(cluster)) {
      writers.awaitMore(SOME);

      standbys.forEach(standby -> cluster.kill(standby, What.BOTH, Signal.KILL));

      byte[] message = Updates.add(key, "alone." + ZONE, "192.0.2.1");
      assertThat(Updates.sendOverTcp(leader.dnsAddress(), message))
          .as("UPDATE to %s, which is alone", leader.name())
          .isEqualTo("SERVFAIL");
      assertThat(Answers.ask(leader.dnsAddress(), "alone." + ZONE, "A").getSection(Section.ANSWER))
          .as("what it has refused")
          .isEmpty();
      assertThat(Answers.at(leader.dnsAddress(), ZONE, "NS")).as("query to it").isNotEmpty();
      for (ClusterStatus.Member secondary : before.secondaries()) {
        assertThat(Answers.at(secondary.dnsAddress(), ZONE, "NS"))
            .as("query to %s", secondary.name())
            .isNotEmpty();
      }

      cluster.start(standbys.getFirst());
      writers.awaitMore(SOME);

      cluster.start(standbys.getLast());
      cluster.awaitStatus("all are in sync again", s -> s.inSync().size() == 3);
      writers.awaitMore(SOME);
      writers.stopAndCheck(cluster);
    }
  }

  @Test
  void all_killed_and_up_again() {
    LocalCluster cluster = EXTENSION.cluster();
    try (Writers writers = Writers.at(cluster)) {
      writers.awaitMore(SOME);

      killAll(cluster);
      cluster.upAgain();

      writers.awaitMore(SOME);
      writers.stopAndCheck(cluster);
    }
  }

  @Test
  void all_primaries_killed_leave_the_secondaries_answering() {
    LocalCluster cluster = EXTENSION.cluster();
    ClusterStatus before = cluster.status();
    for (ClusterStatus.Member primary : before.primaries()) {
      cluster.kill(primary.name(), What.BOTH, Signal.KILL);
    }

    ClusterStatus dead = cluster.status();
    for (ClusterStatus.Member secondary : before.secondaries()) {
      assertThat(Answers.at(secondary.dnsAddress(), ZONE, "NS"))
          .as("query to %s", secondary.name())
          .isNotEmpty();
    }
    assertThat(dead.leader()).isNull();
    assertThat(dead.primaries()).allSatisfy(m -> assertThat(m.healthy()).isFalse());

    cluster.upAgain();
    cluster.awaitWhole();
  }

  @Test
  void a_secondary_gets_queries_again_when_it_has_caught_up() {
    LocalCluster cluster = EXTENSION.cluster();
    ClusterStatus before = cluster.status();
    ClusterStatus.Member secondary = before.secondaries().getFirst();
    UpdateKey key = UpdateKey.read(Path.of(before.keyFile()));
    cluster.kill(secondary.name(), What.BOTH, Signal.KILL);
    byte[] missed = Updates.add(key, "missed." + ZONE, "192.0.2.1");
    assertThat(Updates.sendOverTcp(before.primaries().getFirst().dnsAddress(), missed))
        .isEqualTo("NOERROR");
    before.primaries().forEach(m -> cluster.kill(m.name(), What.BOTH, Signal.KILL));

    cluster.start(secondary.name());

    assertThat(Probe.of(secondary, "/readyz"))
        .isEqualTo(new Probe(503, "it has not caught up with a leader since it began"));
    assertThat(Answers.at(secondary.dnsAddress(), "missed." + ZONE, "A")).isEmpty();

    cluster.upAgain();
    await().atMost(Wire.PATIENCE).until(() -> Probe.of(secondary, "/readyz").isOk());
    assertThat(Answers.at(secondary.dnsAddress(), "missed." + ZONE, "A"))
        .containsExactly("192.0.2.1");
    cluster.awaitWhole();
  }

  @Test
  @Tag("slow")
  void taken_down_in_order_and_up_again() {
    LocalCluster cluster = EXTENSION.cluster();
    try (Writers writers = Writers.at(cluster)) {
      writers.awaitMore(SOME);

      cluster.down();
      cluster.upAgain();

      writers.awaitMore(SOME);
      writers.stopAndCheck(cluster);
    }
  }

  @Test
  void the_lease_deleted_under_way() throws IOException {
    LocalCluster cluster = EXTENSION.cluster();
    long epoch = cluster.status().epoch();
    try (Writers writers = Writers.at(cluster)) {
      writers.awaitMore(SOME);

      // Whoever is about to renew it would put it back.
      AtomicFile.locked(cluster.leaseFile(), () -> Files.deleteIfExists(cluster.leaseFile()));

      cluster.awaitStatus(
          "there is a lease again, of a later epoch",
          s -> Files.exists(cluster.leaseFile()) && s.leader() != null && s.epoch() > epoch);
      writers.awaitMore(SOME);
      cluster.awaitStatus("all are in sync again", s -> s.inSync().size() == 3);
      writers.stopAndCheck(cluster);
    }
  }

  /** As when the API server's store is restored from a backup. */
  @Test
  void an_older_lease_put_back_and_later_the_leader_killed() throws IOException {
    LocalCluster cluster = EXTENSION.cluster();
    byte[] old = Files.readAllBytes(cluster.leaseFile());
    try (Writers writers = Writers.at(cluster)) {
      cluster.zonekeeper("switchover").expect(0);
      writers.awaitMore(SOME);
      String leader = cluster.leader();
      long epoch = cluster.status().epoch();

      AtomicFile.locked(cluster.leaseFile(), () -> Files.write(cluster.leaseFile(), old));
      cluster.awaitStatus("the leader has written over it", s -> s.epoch() >= epoch);
      cluster.kill(leader, What.BOTH, Signal.KILL);

      cluster.awaitStatus("another leads", s -> s.leader() != null && !s.leader().equals(leader));
      writers.awaitMore(SOME);
      cluster.start(leader);
      cluster.awaitStatus("all are in sync again", s -> s.inSync().size() == 3);
      writers.stopAndCheck(cluster);
    }
  }

  @Test
  @Tag("slow")
  void an_older_lease_put_back_and_its_holder_started_while_one_that_knows_better_is_up()
      throws IOException {
    LocalCluster cluster = EXTENSION.cluster();
    String first = cluster.leader();
    byte[] old = Files.readAllBytes(cluster.leaseFile());
    try (Writers writers = Writers.at(cluster)) {
      cluster.kill(first, What.BOTH, Signal.KILL);
      String second =
          cluster
              .awaitStatus("another leads", s -> s.leader() != null && !s.leader().equals(first))
              .leader();
      writers.awaitMore(SOME);
      cluster.kill(second, What.BOTH, Signal.KILL);
      String third =
          cluster
              .awaitStatus(
                  "the last one leads", s -> s.leader() != null && !s.leader().equals(second))
              .leader();
      cluster.kill(third, What.BOTH, Signal.KILL);
      AtomicFile.locked(cluster.leaseFile(), () -> Files.write(cluster.leaseFile(), old));
      cluster.start(third);
      cluster.awaitStatus(
          "it knows better", s -> s.member(third).why().contains("there is no lease"));

      cluster.start(first);

      cluster.awaitStatus(
          "so does the holder", s -> s.member(first).why().contains("there is no lease"));
      cluster.start(second);
      cluster.awaitStatus("all are in sync again", s -> s.inSync().size() == 3);
      writers.awaitMore(SOME);
      writers.stopAndCheck(cluster);
    }
  }

  @Test
  @Tag("slow")
  void an_older_lease_put_back_and_its_holder_started_while_all_that_know_better_are_down()
      throws IOException {
    LocalCluster cluster = EXTENSION.cluster();
    String first = cluster.leader();
    byte[] old = Files.readAllBytes(cluster.leaseFile());
    List<String> others =
        cluster.status().inSync().stream().filter(member -> !member.equals(first)).toList();
    try (Writers writers = Writers.at(cluster)) {
      cluster.kill(first, What.BOTH, Signal.KILL);
      cluster.awaitStatus("another leads", s -> s.leader() != null && !s.leader().equals(first));
      writers.awaitMore(SOME);
      others.forEach(member -> cluster.kill(member, What.BOTH, Signal.STOP));
      others.forEach(member -> cluster.kill(member, What.BOTH, Signal.KILL));
      AtomicFile.locked(cluster.leaseFile(), () -> Files.write(cluster.leaseFile(), old));
      cluster.start(first);
      cluster.awaitStatus("it leads", s -> first.equals(s.leader()));

      others.forEach(cluster::start);

      cluster.awaitStatus(
          "the others stay out",
          s -> others.stream().allMatch(m -> s.member(m).why().contains("from an older lease")));
      assertThat(cluster.zonekeeper("local wipe", others.getFirst()).err())
          .contains("of which the lease knows nothing");
      assertThat(cluster.zonekeeper("member remove", others.getLast()).err())
          .contains("of which the lease knows nothing");
      cluster
          .zonekeeper("failover", "--force", "--accept-data-loss", "--to", others.getFirst())
          .expect(0);
      cluster.awaitStatus("all are in sync again", s -> s.inSync().size() == 3);
      writers.awaitMore(SOME);
      writers.stopAndCheck(cluster);
    }
  }

  @Test
  void the_lease_deleted_while_everything_is_down() throws IOException {
    LocalCluster cluster = EXTENSION.cluster();
    long epoch = cluster.status().epoch();
    try (Writers writers = Writers.at(cluster)) {
      writers.awaitMore(SOME);

      killAll(cluster);
      Files.delete(cluster.leaseFile());
      cluster.upAgain();

      assertThat(cluster.status().epoch()).isGreaterThan(epoch);
      writers.awaitMore(SOME);
      writers.stopAndCheck(cluster);
    }
  }

  @Test
  void a_member_that_is_not_in_sync_takes_over_only_when_an_operator_accepts_the_loss() {
    LocalCluster cluster = EXTENSION.cluster();
    ClusterStatus before = cluster.awaitLeader();
    UpdateKey key = UpdateKey.read(Path.of(before.keyFile()));
    ClusterStatus.Member behind = before.member(before.standbys().getFirst());
    cluster.kill(behind.name(), What.BOTH, Signal.KILL);
    String late = "it-never-saw-this." + ZONE;
    assertThat(
            Updates.sendOverTcp(
                before.member(before.leader()).dnsAddress(), Updates.add(key, late, "192.0.2.1")))
        .isEqualTo("NOERROR");
    assertThat(cluster.status().inSync()).doesNotContain(behind.name());
    cluster.awaitSameSerial(ZONE, "secondary-0", before.leader());
    List<String> lost = List.of(before.leader(), before.standbys().getLast());
    lost.forEach(member -> cluster.kill(member, What.BOTH, Signal.KILL));
    assertThat(cluster.zonekeeper("local wipe", behind.name()).err()).contains("the only copy");
    for (String member : lost) {
      assertThat(cluster.zonekeeper("local wipe", member).err()).contains("the only copy");
      cluster.zonekeeper("local wipe", member, "--accept-data-loss").expect(0);
    }

    cluster.start(behind.name());
    await("nobody takes over, long after the lease has run out")
        .during(LEASE.multipliedBy(2))
        .atMost(LocalCluster.HEALING)
        .until(() -> cluster.status().leader() == null);

    String[] loss = {
      "secondary-0 has example.com up to serial ",
      before.leader() + " had all that was acknowledged since " + behind.name()
    };
    assertThat(cluster.zonekeeper("failover", "--to", behind.name()).expect(2).err())
        .contains(loss);
    assertThat(
            cluster
                .zonekeeper("failover", "--force", "--accept-data-loss", "--to", behind.name())
                .expect(0)
                .err())
        .contains(loss);
    cluster.awaitStatus("it leads", s -> behind.name().equals(s.leader()));
    lost.forEach(cluster::start);
    ClusterStatus after = cluster.awaitWhole();
    assertThat(after.leader()).isEqualTo(behind.name());
    ZoneCopy.assertEqual(ZoneCopy.all(cluster, after, ZONE), after.leader());
    assertThat(Answers.at(behind.dnsAddress(), late, "A")).as("what was lost").isEmpty();
    try (Writers writers = Writers.at(cluster)) {
      writers.awaitMore(SOME);
      writers.stopAndCheck(cluster);
    }
  }

  private static void killAll(LocalCluster cluster) {
    for (ClusterStatus.Member member : cluster.status().members()) {
      cluster.kill(member.name(), What.BOTH, Signal.KILL);
    }
  }
}
