package dev.zonekeeper.e2e;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.zonekeeper.lab.ClusterStatus;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** docs/clients/zone-as-code.md. */
@Tag("slow")
final class ZoneAsCodeTest {
  private static final String FROM_FILES = "example.org";
  private static final Duration SOON = Duration.ofSeconds(60);
  private static final String NSDIFF_SHA_256 =
      "89d68ca62cd71bbede9cceab1aa2fe02c2d599e47f53d9ab882ea20a62cac9b4";

  @RegisterExtension static final ClusterExtension EXTENSION = ClusterExtension.shared();

  @TempDir private Path folder;

  private LocalCluster cluster;
  private ClientPage page;

  @BeforeEach
  void aZoneAndAKey() throws IOException {
    cluster = EXTENSION.cluster();
    page = new ClientPage("zone-as-code.md", cluster, folder);
    page.run("key add");
  }

  @AfterEach
  void removeThem() {
    cluster.upAgain();
    cluster.zonekeeper("zone remove", FROM_FILES);
    cluster.zonekeeper("key remove", "zone-as-code");
  }

  @Test
  void octodns_writes_what_is_in_its_files_though_the_leader_has_just_died() {
    page.set("PIP_CACHE_DIR", System.getProperty("user.home") + "/.cache/pip");
    try {
      page.run("pip install");
    } catch (AssertionError e) {
      assumeTrue(false, "octoDNS cannot be had: " + e.getMessage());
    }
    page.run("cat >octodns.yaml");
    page.run("octodns-dump");
    page.run("octodns-sync --config-file octodns.yaml\n");

    page.killLeader();
    page.runUntilItSucceeds("--doit");

    assertEverywhere("www", "192.0.2.80");
  }

  @Test
  void nsdiff_writes_what_is_in_a_zone_file_though_the_leader_has_just_died() throws IOException {
    page.run(">example.org.zone");
    if (Program.of("sh", "-c", "command -v nsdiff").run().exit() != 0) {
      fetchNsdiff();
    }

    page.killLeader();
    page.runUntilItSucceeds("nsdiff -u");

    assertEverywhere("mail", "192.0.2.25");
  }

  private void assertEverywhere(String label, String address) {
    ClusterStatus status = cluster.awaitStatus("somebody leads", s -> s.leader() != null);
    for (String member : List.of(status.leader(), "secondary-0")) {
      await(member)
          .atMost(SOON)
          .untilAsserted(() ->
              assertThat(
                      Answers.at(status.member(member).dnsAddress(), label + "." + FROM_FILES, "A"))
                  .containsExactly(address));
    }
  }

  /** Before Debian 13 there is no package of it; that of 13 is one script, and runs anywhere. */
  private void fetchNsdiff() throws IOException {
    Program.Outcome fetched =
        Program.of(
                "sh",
                "-c",
                """
                curl -fsS -o nsdiff.deb http://deb.debian.org/debian/pool/main/n/nsdiff/nsdiff_1.85-2_all.deb &&
                echo '%s  nsdiff.deb' | sha256sum -c && dpkg-deb -x nsdiff.deb .
                """
                    .formatted(NSDIFF_SHA_256))
            .in(folder)
            .run();
    assumeTrue(fetched.exit() == 0, () -> "nsdiff cannot be had: " + fetched.err());
    page.program("nsdiff", "exec %s \"$@\"".formatted(folder.resolve("usr/bin/nsdiff")));
  }
}
