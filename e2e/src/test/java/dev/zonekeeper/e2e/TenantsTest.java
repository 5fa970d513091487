package dev.zonekeeper.e2e;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.zonekeeper.lab.ClusterStatus;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.xbill.DNS.DClass;
import org.xbill.DNS.Record;

/** One client takes too much, or has a broken key, and the others go on. */
final class TenantsTest {
  private static final List<String> ZONES =
      IntStream.range(0, 30).mapToObj(i -> "z" + i + ".example").toList();
  private static final int LARGE = 60_000;

  @RegisterExtension
  static final ClusterExtension EXTENSION =
      ClusterExtension.patient(
          Stream.concat(
                  Stream.of("--primaries=2", "--secondaries=0", "--zone=" + LocalCluster.ZONE),
                  ZONES.stream().map(zone -> "--zone=" + zone))
              .toArray(String[]::new));

  private final LocalCluster cluster = EXTENSION.cluster();
  private final Random random = new Random(1);

  /**
   * All of these changes together are more than an agent's heap, and those of each zone are few.
   */
  @Test
  void large_changes_in_many_zones_end_no_agent() {
    ClusterStatus before = cluster.status();
    UpdateKey key = UpdateKey.read(Path.of(before.keyFile()));

    for (int round = 0; round < 30; round++) {
      ZONES.forEach(zone -> putLarge(before, key, "large", zone));
    }

    assertThat(cluster.awaitWhole().members())
        .extracting(ClusterStatus.Member::agentPid)
        .isEqualTo(before.members().stream().map(ClusterStatus.Member::agentPid).toList());
  }

  @Test
  void transfers_that_nobody_reads_leave_places_for_another_key() {
    ClusterStatus status = cluster.status();
    ClusterStatus.Member leader = status.member(status.leader());
    UpdateKey modest = UpdateKey.read(Path.of(status.keyFile()));
    UpdateKey greedy = UpdateKey.read(newKey("greedy", "--transfer"));
    for (int i = 0; i < 100; i++) { // more than the kernel holds for a connection
      putLarge(status, modest, "large-" + i, ZONES.getFirst());
    }
    List<Wire.Tcp> unread = new ArrayList<>();
    try {
      for (int i = 0; i < 400; i++) {
        unread.add(new Wire.Tcp(leader.dnsAddress()));
        unread.getLast().send(Updates.transfer(greedy, ZONES.getFirst()));
      }
      await("the greedy one is named")
          .atMost(LocalCluster.HEALING)
          .until(() ->
              Metrics.of(leader).sum("zonekeeper_held_back", "\"transfers\",who=\"key greedy.\"")
                  == 1);

      assertThat(
              Updates.sendOverTcp(leader.dnsAddress(), Updates.transfer(modest, LocalCluster.ZONE)))
          .isEqualTo("NOERROR");
    } finally {
      unread.forEach(Wire.Tcp::close);
    }
  }

  @Test
  void members_start_without_a_key_that_is_missing_or_no_key_and_say_so() throws IOException {
    Path missing = newKey("missing", "--zone", LocalCluster.ZONE);
    Path garbled = newKey("garbled", "--zone", LocalCluster.ZONE);
    cluster.down();
    Files.delete(missing);
    Files.writeString(garbled, "secret: not in BIND's syntax");

    cluster.upAgain();

    ClusterStatus status = cluster.awaitWhole();
    putLarge(status, UpdateKey.read(Path.of(status.keyFile())), "goes-on", LocalCluster.ZONE);
    assertThat(cluster.logs().sinceMark(1000))
        .contains("key missing. is left out", "key garbled. is left out");
  }

  private Path newKey(String... arguments) {
    return Path.of(cluster.zonekeeper("key add", arguments).expect(0).out().strip());
  }

  private void putLarge(ClusterStatus status, UpdateKey key, String label, String zone) {
    byte[] data = new byte[LARGE];
    random.nextBytes(data);
    Record record =
        Record.newRecord(Names.absolute(label + "." + zone), 65_280, DClass.IN, 60, data);
    assertThat(
            Updates.sendOverTcp(
                status.member(status.leader()).dnsAddress(), Updates.replace(key, zone, record)))
        .isEqualTo("NOERROR");
  }
}
