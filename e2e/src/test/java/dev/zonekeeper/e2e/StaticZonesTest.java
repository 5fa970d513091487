package dev.zonekeeper.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import dev.zonekeeper.e2e.LocalCluster.Signal;
import dev.zonekeeper.e2e.LocalCluster.What;
import dev.zonekeeper.lab.ClusterStatus;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** Zones that were signed elsewhere, with keys that the cluster does not have. */
final class StaticZonesTest {
  private static final AtomicInteger ZONES = new AtomicInteger();

  @RegisterExtension
  static final ClusterExtension EXTENSION = ClusterExtension.own("--secondaries", "1");

  @TempDir private Path folder;

  private final String zone = "signed-" + ZONES.incrementAndGet() + ".example";

  @Test
  void a_signed_zone_is_served_as_it_is_whatever_happens_to_members() throws Exception {
    Program.assumeInstalled("dnssec-signzone");
    LocalCluster cluster = EXTENSION.cluster();
    run("dnssec-keygen -q -a ECDSAP256SHA256 " + zone);
    Program.Outcome added =
        cluster.zonekeeper("zone add", zone, "--file", signed(2026121701, "first")).expect(0);
    assertThat(added.out()).contains("zonekeeper zone replace " + zone);
    assertSameEverywhere(cluster, 2026121701);

    try (Writers writers = Writers.at(cluster)) {
      ClusterStatus status = cluster.awaitLeader();
      for (String member : status.standbys()) {
        assertThat(update(status, member)).contains("status: REFUSED");
      }
      assertThat(update(status, status.leader())).contains("status: REFUSED");

      String standby = status.standbys().getFirst();
      cluster.kill(standby, What.BOTH, Signal.KILL);
      cluster.start(standby);
      writers.awaitMore(100);
      assertSameEverywhere(cluster, 2026121701);

      String leader = cluster.leader();
      cluster.kill(leader, What.BOTH, Signal.KILL);
      writers.awaitMore(100);
      cluster.wipe(leader);
      cluster.start(leader);
      writers.awaitMore(100);
      assertSameEverywhere(cluster, 2026121701);

      cluster.zonekeeper("zone replace", zone, "--file", signed(2026121702, "second")).expect(0);
      try (Stream<Path> seeds = Files.list(cluster.dir().resolve("seeds"))) {
        assertThat(seeds.filter(seed -> seed.getFileName().toString().startsWith(zone)))
            .as("versions of a zone that is replaced day by day")
            .hasSize(1);
      }
      writers.awaitMore(100);
      assertSameEverywhere(cluster, 2026121702);
      writers.stopAndCheck(cluster);
    }
  }

  @Test
  void a_next_version_that_cannot_be_served_leaves_the_one_that_is_there() throws Exception {
    Program.assumeInstalled("dnssec-signzone");
    LocalCluster cluster = EXTENSION.cluster();
    run("dnssec-keygen -q -a ECDSAP256SHA256 " + zone);
    cluster.zonekeeper("zone add", zone, "--file", signed(2026121711, "first")).expect(0);

    Program.Outcome old =
        cluster.zonekeeper("zone replace", zone, "--file", signed(2026121711, "second")).expect(2);
    assertThat(old.err()).contains("does not come after 2026121711");
    Program.Outcome bad =
        cluster.zonekeeper("zone replace", zone, "--file", signed(2026121712, "my_host")).expect(2);
    assertThat(bad.err()).contains("named does not load it");

    assertSameEverywhere(cluster, 2026121711);
    assertThat(Answers.at(leader(cluster).dnsAddress(), "first." + zone, "A")).hasSize(1);
  }

  @Test
  void one_that_takes_updates_is_not_replaced_though_its_seed_is_signed_by_now() throws Exception {
    Program.assumeInstalled("dnssec-signzone");
    LocalCluster cluster = EXTENSION.cluster();
    run("dnssec-keygen -q -a ECDSAP256SHA256 " + zone);
    cluster.zonekeeper("zone add", zone).expect(0);
    update(cluster.status(), cluster.leader());
    run(
        "named-checkzone -q -D -o %s/seeds/%s+* %s %s"
            .formatted(cluster.dir(), zone, zone, signed(2, "first")));

    Program.Outcome refused =
        cluster.zonekeeper("zone replace", zone, "--file", signed(3, "second")).expect(2);

    assertThat(refused.err()).contains("whatever its seed is");
    assertThat(Answers.at(leader(cluster).dnsAddress(), "new." + zone, "A")).hasSize(1);
    cluster.zonekeeper("zone remove", zone).expect(0);
  }

  /** BIND takes signatures for due a week before they expire. */
  @Test
  @Tag("slow")
  void so_is_one_whose_signatures_expire_in_a_few_days() throws Exception {
    Program.assumeInstalled("dnssec-signzone");
    LocalCluster cluster = EXTENSION.cluster();
    run("dnssec-keygen -q -a ECDSAP256SHA256 " + zone);
    String file = signed(2026121731, "first", Duration.ofDays(5));

    cluster.zonekeeper("zone add", zone, "--file", file).expect(0);

    assertSameEverywhere(cluster, 2026121731);
  }

  /** named would go on with it, and give it another serial. */
  @Test
  @Tag("slow")
  void one_that_was_copied_while_its_bind_was_signing_it_is_refused() throws Exception {
    Program.assumeInstalled("dnssec-signzone");
    run("dnssec-keygen -q -a ECDSAP256SHA256 " + zone);
    String hosts = "@ TYPE65534 \\# 5 0D12340000\n$GENERATE 1-15000 w$ A 192.0.2.1\nlast";

    Program.Outcome added =
        EXTENSION.cluster().zonekeeper("zone add", zone, "--file", signed(65_535, hosts));

    assertThat(added.expect(2).err()).contains("TYPE65534");
  }

  @Test
  @Tag("slow")
  void one_that_a_cluster_of_the_version_before_had_is_served_as_it_is() throws Exception {
    Program.assumeInstalled("dnssec-signzone");
    LocalCluster cluster = EXTENSION.cluster();
    run("dnssec-keygen -q -a ECDSAP256SHA256 " + zone);
    cluster.zonekeeper("zone add", zone, "--file", signed(2026121721, "first")).expect(0);
    assertSameEverywhere(cluster, 2026121721);
    cluster.down();
    VersionBefore.make(cluster);

    cluster.upAgain();

    assertSameEverywhere(cluster, 2026121721);
    assertThat(update(cluster.status(), cluster.leader())).contains("status: REFUSED");
  }

  /** Signed with the key in the folder; a serial that named-checkzone and named read alike. */
  private String signed(long serial, String host) throws IOException {
    return signed(serial, host, Duration.ofDays(30));
  }

  private String signed(long serial, String host, Duration valid) throws IOException {
    Path file = Files.createTempFile(folder, "zone-", "");
    Files.writeString(
        file,
        """
        $TTL 300
        @ IN SOA ns hostmaster %d 3600 600 1209600 300
        @ IN NS ns
        ns IN A 127.0.0.1
        %s IN A 192.0.2.1
        """
            .formatted(serial, host));
    run(
        "dnssec-signzone -n 1 -S -z -P -e now+%d -o %s %s"
            .formatted(valid.toSeconds(), zone, file));
    return file + ".signed";
  }

  /** One of BIND's tools. Signing 15,000 names takes 6 s of a processor that many tests share. */
  private Program.Outcome run(String command) {
    return Program.of("sh", "-c", "PATH=$PATH:/usr/sbin " + command)
        .in(folder)
        .within(Duration.ofMinutes(3))
        .run()
        .expect(0);
  }

  private String update(ClusterStatus status, String member) {
    return UpdateClient.NSUPDATE_UDP
        .send(
            status.member(member).dnsAddress(),
            zone,
            UpdateKey.read(Path.of(status.keyFile())),
            List.of(new UpdateClient.Step.Add("new." + zone, 60, "A", "192.0.2.8")))
        .printed();
  }

  private static ClusterStatus.Member leader(LocalCluster cluster) {
    return cluster.status().member(cluster.leader());
  }

  /** All members are in sync, and each has a copy whose signatures are good. */
  private void assertSameEverywhere(LocalCluster cluster, long serial) throws IOException {
    ClusterStatus status =
        cluster.awaitStatus(
            "all are in sync and serve serial %d of %s".formatted(serial, zone),
            now ->
                now.inSync().size() == 3 && now.members().stream().allMatch(m -> has(m, serial)));
    for (ClusterStatus.Member member : status.members()) {
      ZoneCopy copy = ZoneCopy.of(cluster, member.name(), zone);
      assertThat(copy.serial()).isEqualTo(serial);
      Path file = folder.resolve("copy-of-" + member.name());
      Files.write(file, copy.lines());
      run("dnssec-verify -z -o %s %s".formatted(zone, file));
      assertThat(Answers.at(member.dnsAddress(), zone, "DNSKEY")).hasSize(1);
    }
  }

  private boolean has(ClusterStatus.Member member, long serial) {
    return member.serials() != null && Long.valueOf(serial).equals(member.serials().get(zone));
  }
}
