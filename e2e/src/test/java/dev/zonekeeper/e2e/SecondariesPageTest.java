package dev.zonekeeper.e2e;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.zonekeeper.lab.ClusterStatus;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.xbill.DNS.SOARecord;
import org.xbill.DNS.Section;

/** The name servers of docs/clients/secondaries.md, which know nothing of Zonekeeper. */
@Tag("slow")
final class SecondariesPageTest {
  private static final String FOLLOWED = "example.org";

  /** Where the page has them listen, counted from the cluster's first port. */
  private static final int PORT = 60;

  @RegisterExtension static final ClusterExtension EXTENSION = ClusterExtension.shared();

  @TempDir private Path folder;

  /**
   * A server.
   *
   * @param whole how it logs the transfer of a whole zone; nothing if it does not tell it from that
   *     of a difference
   */
  @ParameterizedTest
  @CsvSource({
    "named, named -g, named.conf,",
    "nsd, nsd -d, nsd.conf,",
    "knotd, knotd -c, knot.conf, 'AXFR, incoming.* finished'",
    "pdns_server, pdns_server --, pdns.conf, AXFR-in zone.* committed"
  })
  void follows_by_notify_across_a_failover(
      String program, String command, String configuration, String whole) throws IOException {
    Program.assumeInstalled(program);
    LocalCluster cluster = EXTENSION.cluster();
    ClusterStatus before = cluster.status();
    ClientPage page = new ClientPage("secondaries.md", cluster, folder);
    try {
      page.run("--notify");
      page.run("cat >" + configuration);
      try (Daemon server = page.start(command)) {
        InetSocketAddress address = address(before);
        awaitCommittedAt(cluster, address, server);

        update(before, before.leader(), "one");
        awaitShown(address, "one", server);
        update(before, before.standbys().getFirst(), "two");
        awaitShown(address, "two", server);

        page.killLeader();
        ClusterStatus after =
            cluster.awaitStatus(
                "another member leads", s -> s.leader() != null && s.epoch() > before.epoch());
        update(after, after.leader(), "three");
        awaitShown(address, "three", server);
        awaitCommittedAt(cluster, address, server);

        if (whole != null) {
          assertThat(server.log())
              .as("whole transfers, of which it needs the first only")
              .filteredOn(line -> line.matches(".*" + whole + ".*"))
              .hasSize(1);
        }
      }
    } finally {
      cluster.upAgain();
      cluster.zonekeeper("zone remove", FOLLOWED);
      cluster.zonekeeper("key remove", "secondaries");
    }
  }

  private static InetSocketAddress address(ClusterStatus status) {
    int first = status.member("primary-0").dnsAddress().getPort() - 1;
    return new InetSocketAddress(InetAddress.getLoopbackAddress(), first + PORT);
  }

  private static void update(ClusterStatus status, String member, String label) {
    UpdateKey key = UpdateKey.read(Path.of(status.keyFile()));
    Updates.sendUntilTaken(
        status.member(member).dnsAddress(),
        () -> Updates.add(key, FOLLOWED, label + "." + FOLLOWED, "192.0.2.8"));
  }

  /** Long before the zone's refresh time: it has been told. */
  private static void awaitShown(InetSocketAddress address, String label, Daemon server) {
    await(label + " at the secondary, told by NOTIFY")
        .atMost(Duration.ofSeconds(10))
        .untilAsserted(() ->
            assertThat(Answers.at(address, label + "." + FOLLOWED, "A"))
                .as("%s", server)
                .containsExactly("192.0.2.8"));
  }

  private static void awaitCommittedAt(
      LocalCluster cluster, InetSocketAddress address, Daemon server) {
    long committed =
        cluster.status().zones().stream()
            .filter(zone -> zone.name().equals(FOLLOWED))
            .findFirst()
            .orElseThrow()
            .committed();
    await("the secondary has the committed serial " + committed)
        .atMost(Duration.ofSeconds(15))
        .ignoreExceptionsMatching(e -> e instanceof RuntimeException)
        .untilAsserted(() -> {
          var records = Answers.ask(address, FOLLOWED, "SOA").getSection(Section.ANSWER);
          assertThat(records).as("%s", server).hasSize(1);
          assertThat(((SOARecord) records.getFirst()).getSerial()).isEqualTo(committed);
        });
  }
}
