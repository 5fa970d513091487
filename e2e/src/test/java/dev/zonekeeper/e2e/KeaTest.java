package dev.zonekeeper.e2e;

import static dev.zonekeeper.e2e.LocalCluster.ZONE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.zonekeeper.lab.ClusterStatus;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.awaitility.core.ConditionTimeoutException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/**
 * docs/clients/kea.md: Kea's daemons with the page's files, and the clients that Kea's own load
 * generator plays behind a relay.
 */
@Tag("slow")
final class KeaTest {
  private static final String REVERSE = "2.0.192.in-addr.arpa";
  private static final int CLIENTS = 200;
  private static final int RATE = 50;

  /** Columns of Kea's lease file. */
  private static final int ADDRESS = 0;

  private static final int VALID_LIFETIME = 3;
  private static final int HOSTNAME = 8;

  private static final Duration SOON = Duration.ofSeconds(30);
  private static final Duration ALL_NAMES = Duration.ofMinutes(1);

  /** A name that Kea will want to give; a person was faster. */
  private static final String TAKEN = "myhost-192-0-2-20." + ZONE;

  @RegisterExtension static final ClusterExtension EXTENSION = ClusterExtension.shared();

  @TempDir private Path folder;

  @Test
  void leases_have_their_names_after_the_leader_has_died_and_lose_them_when_they_end()
      throws IOException {
    Program.assumeInstalled("kea-dhcp-ddns");
    Program.assumeInstalled("kea-dhcp4");
    Program.assumeInstalled("perfdhcp");
    LocalCluster cluster = EXTENSION.cluster();
    ClientPage page = new ClientPage("kea.md", cluster, folder);
    page.set("KEA_PIDFILE_DIR", folder.toString());
    page.set("KEA_LOCKFILE_DIR", folder.toString());
    page.set("KEA_DHCP_DATA_DIR", folder.toString());
    try {
      page.run("key add");
      page.run("cat >kea-dhcp-ddns.conf");
      page.run("cat >kea-dhcp4.conf");
      int port = FreePorts.block(3);
      stayOnLoopback(page, port);
      add(cluster, TAKEN, "203.0.113.20");
      try (Daemon d2 = page.start("kea-dhcp-ddns -c");
          Daemon dhcp = page.start("kea-dhcp4 -c")) {
        await("D2").atMost(SOON).until(() -> d2.toString().contains("DHCP_DDNS_STARTED"));
        await("Kea").atMost(SOON).until(() -> dhcp.toString().contains("DHCP4_STARTED"));

        try (Daemon clients = clients(port, "-n" + CLIENTS)) {
          await("leases").atMost(SOON).until(() -> leases().size() > CLIENTS / 4);
          page.killLeader();
          await("the others").atMost(SOON).until(() -> clients.toString().contains("REQUEST-ACK"));
        }
        assertThat(leases()).as("%s", dhcp).hasSizeGreaterThan(CLIENTS * 9 / 10);

        cluster.upAgain();
        cluster.awaitWhole();
        await("a renewal after which the names are right")
            .atMost(ALL_NAMES.multipliedBy(5))
            .ignoreExceptionsInstanceOf(ConditionTimeoutException.class)
            .untilAsserted(() -> {
              renew(port);
              awaitNames(cluster, d2);
            });
        int before = leases().size();

        try (Daemon clients = clients(port, "-F" + RATE, "-p4")) {
          await("releases").atMost(SOON).until(() -> clients.toString().contains("RELEASE"));
        }
        assertThat(leases()).as("%s", dhcp).hasSizeLessThan(before);
        awaitNames(cluster, d2);
      }
    } finally {
      cluster.upAgain();
      cluster.zonekeeper("zone remove", REVERSE);
      cluster.zonekeeper("key remove", "kea");
    }
  }

  /** Each client asks for what it has. */
  private void renew(int port) throws IOException {
    try (Daemon clients = clients(port, "-n" + CLIENTS)) {
      await("renewals").atMost(SOON).until(() -> clients.toString().contains("REQUEST-ACK"));
    }
  }

  private Daemon clients(int port, String... options) throws IOException {
    List<String> command = new ArrayList<>(List.of("/usr/sbin/perfdhcp", "-4", "-l127.0.0.1"));
    command.addAll(List.of("-N" + port, "-L" + (port + 1), "-r" + RATE, "-R" + CLIENTS, "-d5"));
    command.add("-W5000000"); // in microseconds, for the last answers
    command.addAll(List.of(options));
    command.add("127.0.0.1");
    return Daemon.start(folder, Map.of(), command);
  }

  /**
   * Clients come through a relay on this machine, to ports that anybody may use: nobody else's
   * network is touched.
   */
  private void stayOnLoopback(ClientPage page, int port) throws IOException {
    replace("kea-dhcp-ddns.conf", "53001", "" + (port + 2));
    replace("kea-dhcp4.conf", "53001", "" + (port + 2));
    replace("kea-dhcp4.conf", "[\"eth0\"]", "[\"lo/127.0.0.1\"], \"dhcp-socket-type\": \"udp\"");
    replace("kea-dhcp4.conf", "{\"id\"", "{\"relay\": {\"ip-addresses\": [\"127.0.0.1\"]}, \"id\"");
    replace(
        "kea-dhcp4.conf",
        "\"memfile\"",
        "\"memfile\", \"name\": \"%s\"".formatted(folder.resolve("leases.csv")));
    page.program(
        "kea-dhcp4", "exec /usr/sbin/kea-dhcp4 -p %d -P %d \"$@\"".formatted(port, port + 1));
  }

  private void replace(String file, String text, String other) throws IOException {
    Path path = folder.resolve(file);
    String before = Files.readString(path);
    assertThat(before).contains(text);
    Files.writeString(path, before.replace(text, other));
  }

  /** Addresses by the names that Kea has given them, as its lease file says. */
  private SortedMap<String, String> leases() throws IOException {
    SortedMap<String, String> leases = new TreeMap<>();
    for (String line : Files.readAllLines(folder.resolve("leases.csv"))) {
      String[] fields = line.split(",", -1);
      if (fields[VALID_LIFETIME].equals("0")) {
        leases.remove(fields[HOSTNAME]);
      } else if (fields[HOSTNAME].endsWith(ZONE)) {
        leases.put(fields[HOSTNAME], fields[ADDRESS]);
      }
    }
    return leases;
  }

  private void awaitNames(LocalCluster cluster, Daemon d2) {
    await("the names of leases")
        .atMost(ALL_NAMES)
        .untilAsserted(() -> {
          SortedMap<String, String> leases = leases();
          leases.remove(TAKEN);
          assertThat(records(cluster, REVERSE, "PTR").values())
              .as("%s", d2)
              .containsExactlyInAnyOrderElementsOf(leases.keySet());
          assertThat(records(cluster, ZONE, "DHCID").keySet()).isEqualTo(leases.keySet());
          leases.put(TAKEN, "203.0.113.20");
          assertThat(records(cluster, ZONE, "A")).isEqualTo(leases);
        });
  }

  /** Data by name, of the names that Kea makes up, without the dots at their ends. */
  private static Map<String, String> records(LocalCluster cluster, String zone, String type) {
    return ZoneCopy.of(cluster, cluster.leader(), zone).lines().stream()
        .map(line -> line.split("\\t+"))
        .filter(fields -> fields[3].equals(type))
        .filter(fields -> (fields[0] + fields[4]).contains("myhost-"))
        .collect(
            Collectors.toMap(
                fields -> fields[0].replaceFirst("\\.$", ""),
                fields -> fields[4].replaceFirst("\\.$", "")));
  }

  private static void add(LocalCluster cluster, String name, String address) {
    ClusterStatus status = cluster.awaitLeader();
    UpdateClient.NSUPDATE_UDP
        .send(
            status.member(status.leader()).dnsAddress(),
            ZONE,
            UpdateKey.read(Path.of(status.keyFile())),
            List.of(new UpdateClient.Step.Add(name, 60, "A", address)))
        .expect(0);
  }
}
