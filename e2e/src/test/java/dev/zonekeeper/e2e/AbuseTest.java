package dev.zonekeeper.e2e;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.zonekeeper.lab.ClusterStatus;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.xbill.DNS.DClass;
import org.xbill.DNS.Record;
import org.xbill.DNS.Type;

/** Clients that mean harm, at the gateways and at the peer ports, while others write. */
final class AbuseTest {
  private static final int SOME = 200;

  /** Writers get their turn after each: a flood as such can stop any small machine. */
  private static final int PORTIONS = 20;

  private static final int A_FEW = 8;

  /** Past the limit for one message, 5 s, and a while for a busy machine. */
  private static final Duration OVER = Duration.ofSeconds(15);

  /** Octets of one record. */
  private static final int LARGEST_DATA = 63_500;

  /** What agents are given is 96 MiB. */
  private static final double HEAP = 64 << 20;

  @RegisterExtension static final ClusterExtension EXTENSION = ClusterExtension.shared();

  @Test
  @Tag("slow")
  void nobody_who_writes_notices_and_nothing_is_left_of_it() {
    LocalCluster cluster = EXTENSION.cluster();
    ClusterStatus before = cluster.awaitLeader();
    UpdateKey key = UpdateKey.read(Path.of(before.keyFile()));
    List<ClusterStatus.Member> members =
        List.of(before.member(before.leader()), before.member(before.standbys().getFirst()));
    long seed = new Random().nextLong();
    try (Writers writers = Writers.at(cluster);
        Abuse abuse = new Abuse(key, seed)) {
      writers.awaitMore(SOME);

      for (ClusterStatus.Member member : members) {
        InetSocketAddress peerPort = cluster.agent(member.name()).peer();
        for (int i = 0; i < PORTIONS; i++) {
          abuse.slowly(member.dnsAddress(), 25);
          abuse.slowly(peerPort, 5);
          abuse.overUdp(member.dnsAddress(), 100);
          abuse.overTcp(member.dnsAddress(), 50);
          abuse.overTcp(peerPort, 50);
          writers.awaitMore(A_FEW);
        }
      }
      writers.awaitMore(SOME);

      for (ClusterStatus.Member member : members) {
        awaitNothingLeft(member);
      }
      writers.stopAndCheck(cluster);
      assertThat(writers.failures()).as("what writers were told, seed %d", seed).isEmpty();
    }
    assertThat(cluster.status().members())
        .as("processes, seed %d", seed)
        .extracting(
            ClusterStatus.Member::name,
            ClusterStatus.Member::agentPid,
            ClusterStatus.Member::namedPid)
        .containsExactlyElementsOf(
            before.members().stream()
                .map(m ->
                    org.assertj.core.api.Assertions.tuple(m.name(), m.agentPid(), m.namedPid()))
                .toList());
    assertThat(cluster.status().epoch()).as("epoch, seed %d", seed).isEqualTo(before.epoch());
  }

  @Test
  void one_address_that_takes_all_connections_and_their_memory_keeps_nobody_else_out() {
    LocalCluster cluster = EXTENSION.cluster();
    ClusterStatus status = cluster.awaitLeader();
    UpdateKey key = UpdateKey.read(Path.of(status.keyFile()));
    ClusterStatus.Member leader = status.member(status.leader());
    Record large = record("long." + LocalCluster.ZONE, 65_280, new byte[60_000]);

    try (Abuse abuse = new Abuse(key, 0)) {
      abuse.fromElsewhere(leader.dnsAddress(), 1_600, 0);
      await("there are as many as fit into the heap")
          .atMost(OVER)
          .until(() -> events(leader, "connection_refused") > 0);
      assertThat(Updates.sendOverTcp(leader.dnsAddress(), Updates.add(key, large)))
          .isEqualTo("NOERROR");
    }
    try (Abuse abuse = new Abuse(key, 0)) {
      awaitNothingLeft(leader);
      for (String member : status.inSync()) {
        abuse.fromElsewhere(status.member(member).dnsAddress(), 220, 33_000);
        abuse.fromElsewhere(cluster.agent(member).peer(), 220, 33_000);
      }
      assertThat(
              Updates.sendOverTcp(
                  leader.dnsAddress(), Updates.replace(key, LocalCluster.ZONE, large)))
          .isEqualTo("NOERROR");
      assertThat(events(leader, "unfinished_closed")).isPositive();
    }
  }

  private static double events(ClusterStatus.Member member, String event) {
    return Metrics.of(member).sum("zonekeeper_server_events_total", "event=\"" + event + "\"");
  }

  /** named would work on it for so long that the clients of other zones give up. */
  @Test
  void an_update_that_changes_too_many_records_at_once_is_refused_and_changes_nothing() {
    LocalCluster cluster = EXTENSION.cluster();
    ClusterStatus status = cluster.awaitLeader();
    UpdateKey key = UpdateKey.read(Path.of(status.keyFile()));
    ClusterStatus.Member leader = status.member(status.leader());
    List<String> names =
        IntStream.range(0, 110).mapToObj(i -> "many%d.%s".formatted(i, LocalCluster.ZONE)).toList();
    for (int i = 0; i < 110; i += 22) {
      List<String> some = names.subList(i, i + 22);
      Updates.sendUntilTaken(leader.dnsAddress(), () -> Updates.addMany(key, some, 100));
    }

    byte[] all = Updates.delete(key, names.toArray(String[]::new));

    assertThat(Updates.sendOverTcp(leader.dnsAddress(), all)).isEqualTo("REFUSED");
    assertThat(Answers.at(leader.dnsAddress(), names.getFirst(), "A")).hasSize(100);
    assertThat(Metrics.of(leader).sum("zonekeeper_limits_reached_total", "limit=\"changes\""))
        .isPositive();
    assertThat(Metrics.of(leader).sum("zonekeeper_held_back", "who=\"zone example.com.\"")).isOne();
    assertThat(cluster.zonekeeper("status").out())
        .contains(leader.name() + " holds back zone example.com.: an update was refused that")
        .contains("would take too much of named's time or memory");
    for (int i = 0; i < 110; i += 55) {
      String[] some = names.subList(i, i + 55).toArray(String[]::new);
      Updates.sendUntilTaken(leader.dnsAddress(), () -> Updates.delete(key, some));
    }
  }

  /**
   * After one of these nobody could change the zone any more, or no member could get it; nor be in
   * sync, then.
   */
  @Test
  void a_record_that_would_stop_its_zone_for_good_is_refused_and_the_largest_comes_to_all() {
    LocalCluster cluster = EXTENSION.cluster();
    ClusterStatus status = cluster.awaitLeader();
    UpdateKey key = UpdateKey.read(Path.of(status.keyFile()));
    InetSocketAddress leader = status.member(status.leader()).dnsAddress();
    String name = "largest." + LocalCluster.ZONE;

    for (Record record :
        List.of(
            record(name, 65_280, new byte[LARGEST_DATA + 1]),
            record(LocalCluster.ZONE, Type.DNSKEY, new byte[] {0, 0, 3, (byte) 200, 1, 2, 3, 4}),
            record(LocalCluster.ZONE, Type.NSEC3PARAM, new byte[] {1, 0, 0, 0, 0}),
            record(LocalCluster.ZONE, Type.CDS, cds()))) {
      assertThat(Updates.sendOverTcp(leader, Updates.add(key, record)))
          .as(Type.string(record.getType()))
          .isEqualTo("REFUSED");
    }

    Record largest = record(name, 65_280, new byte[LARGEST_DATA]);
    Updates.sendUntilTaken(leader, () -> Updates.add(key, largest));
    assertThat(Answers.atEveryPrimary(cluster, status, name, "TYPE65280").values())
        .allSatisfy(data -> assertThat(data).hasSize(1));
    Updates.sendUntilTaken(leader, () -> Updates.delete(key, name));
  }

  /** Of a key with algorithm 13, its digest of type 2 (RFC 4034 section 5.1, RFC 6605). */
  private static byte[] cds() {
    byte[] data = new byte[4 + 32];
    data[2] = 13;
    data[3] = 2;
    return data;
  }

  private static Record record(String name, int type, byte[] data) {
    return Record.newRecord(Names.absolute(name), type, DClass.IN, 60, data);
  }

  /** The connections of writers and members stay; those of the abuse are closed by the agent. */
  private static void awaitNothingLeft(ClusterStatus.Member member) {
    await(member.name() + " is rid of it")
        .atMost(OVER)
        .untilAsserted(() -> {
          Metrics now = Metrics.of(member);
          assertThat(now.sum("zonekeeper_server_tcp_connections", "server")).isLessThan(60);
          assertThat(now.sum("zonekeeper_server_messages_in_flight", "server")).isLessThan(60);
          assertThat(now.sum("jvm_memory_used_bytes", "area=\"heap\"")).isLessThan(HEAP);
        });
  }
}
