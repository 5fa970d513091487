package dev.zonekeeper.e2e;

import static dev.zonekeeper.e2e.LocalCluster.ZONE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** docs/clients/certbot.md, with a certificate authority of our own in the place of the world's. */
final class CertbotTest {
  @RegisterExtension static final ClusterExtension EXTENSION = ClusterExtension.shared();

  @TempDir private Path folder;

  @Test
  void gets_a_certificate_while_the_leader_dies_and_renews_it_when_the_next_one_has_died()
      throws IOException {
    assumeInstalled();
    LocalCluster cluster = EXTENSION.cluster();
    InetSocketAddress secondary = cluster.status().secondaries().getFirst().dnsAddress();
    Challenges challenges = new Challenges(secondary);
    try (Pebble pebble = Pebble.asking(secondary)) {
      ClientPage page = new ClientPage("certbot.md", cluster, folder);
      page.set("REQUESTS_CA_BUNDLE", pebble.certificate().toString());
      configure(pebble, folder);

      page.run("key add");
      page.run("dns_rfc2136_secret");
      page.runWhileLeaderDies("certonly", () -> challenges.count() == 2);
      Certificate first = Certificate.read(folder.resolve("live/example.com/cert.pem"));
      assertThat(first.names()).containsExactlyInAnyOrder(ZONE, "*." + ZONE);
      assertThat(folder.resolve("renewal/example.com.conf"))
          .as("what renewals go by, which a timer runs in another folder")
          .content()
          .contains("dns_rfc2136_credentials = " + folder);

      cluster.upAgain();
      cluster.awaitWhole();
      page.killLeader();
      page.runUntilItSucceeds("certbot renew");
      Certificate second = Certificate.read(folder.resolve("live/example.com/cert.pem"));
      assertThat(second.names()).isEqualTo(first.names());
      assertThat(second.serial()).isNotEqualTo(first.serial());
      challenges.awaitNone();
    }
  }

  static void assumeInstalled() {
    Program.assumeInstalled("certbot");
    assumeTrue(
        Program.of("/usr/bin/python3", "-c", "import certbot_dns_rfc2136").run().exit() == 0,
        "certbot's plugin for RFC 2136 is not installed");
  }

  /** What is the machine's and not the page's: whom to ask, and where certificates are kept. */
  static void configure(Pebble pebble, Path folder) throws IOException {
    Path settings = folder.resolve(".config/letsencrypt/cli.ini");
    Files.createDirectories(settings.getParent());
    Files.writeString(
        settings,
        """
        server = %s
        config-dir = %s
        work-dir = %s
        logs-dir = %s
        agree-tos = true
        register-unsafely-without-email = true
        non-interactive = true
        no-random-sleep-on-renew = true
        """
            .formatted(pebble.directory(), folder, folder, folder));
  }
}
