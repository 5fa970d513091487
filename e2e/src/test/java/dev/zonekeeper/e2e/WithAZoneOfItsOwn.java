package dev.zonekeeper.e2e;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.zonekeeper.e2e.LocalCluster.Signal;
import dev.zonekeeper.e2e.LocalCluster.What;
import dev.zonekeeper.lab.ClusterStatus;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** What tests have in common that each make a zone, in a cluster of their class. */
abstract class WithAZoneOfItsOwn {
  static final String ADDRESS = "192.0.2.1";
  private static final AtomicInteger ZONES = new AtomicInteger();

  @RegisterExtension
  static final ClusterExtension EXTENSION = ClusterExtension.own("--secondaries", "0");

  @TempDir Path folder;

  LocalCluster cluster;
  UpdateKey key;
  String zone;

  @BeforeEach
  void aCluster() {
    cluster = EXTENSION.cluster();
    zone = "changing-" + ZONES.incrementAndGet() + ".example";
    key = UpdateKey.read(Path.of(cluster.status().keyFile()));
  }

  void awaitWords(String words) {
    await()
        .atMost(LocalCluster.HEALING)
        .untilAsserted(() -> assertThat(cluster.zonekeeper("local status").out()).contains(words));
  }

  /** A member leaves the lead to others once if it cannot serve a zone. */
  void lead(String member) {
    await()
        .atMost(LocalCluster.HEALING)
        .until(() -> cluster.zonekeeper("switchover", "--to", member).exit() == 0);
  }

  void assertAnotherCanLead() {
    String leader = cluster.awaitStatus("all are in sync", s -> s.inSync().size() == 3).leader();
    cluster.kill(leader, What.BOTH, Signal.KILL);
    ClusterStatus now =
        cluster.awaitStatus("another leads", s -> s.leader() != null && !s.leader().equals(leader));
    Updates.sendUntilTaken(
        now.member(now.leader()).dnsAddress(),
        () -> Updates.add(key, "goes-on." + LocalCluster.ZONE, ADDRESS));
    cluster.start(leader);
  }

  void write(String label) {
    assertThat(write(leaderAddress(), label)).isEqualTo("NOERROR");
  }

  String write(InetSocketAddress server, String label) {
    return Updates.sendOverTcp(server, Updates.add(key, zone, label + "." + zone, ADDRESS));
  }

  InetSocketAddress leaderAddress() {
    return cluster.status().member(cluster.leader()).dnsAddress();
  }

  List<String> atTheLeader(String label) {
    ClusterStatus status = cluster.awaitStatus("somebody leads", s -> s.leader() != null);
    return Answers.at(status.member(status.leader()).dnsAddress(), label + "." + zone, "A");
  }

  Path fileOf(String member) throws IOException {
    try (Stream<Path> files = Files.list(cluster.folder(member).resolve("data/dyn"))) {
      return files
          .filter(file -> file.getFileName().toString().startsWith(zone))
          .filter(file -> !file.toString().endsWith(".jnl"))
          .findFirst()
          .orElseThrow();
    }
  }

  Path zoneFile(String lines, long serial) throws IOException {
    String text =
        """
        $TTL 300
        @ IN SOA ns hostmaster %d 3600 600 1209600 300
        @ IN NS ns
        ns IN A 127.0.0.1
        %s
        """
            .formatted(serial, lines);
    return Files.writeString(folder.resolve("new.zone"), text);
  }
}
