package dev.zonekeeper.e2e;

import static dev.zonekeeper.e2e.LocalCluster.ZONE;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** docs/clients/lego.md, with a certificate authority of our own in the place of the world's. */
@Tag("slow")
final class LegoTest {
  @RegisterExtension static final ClusterExtension EXTENSION = ClusterExtension.shared();

  @TempDir private Path folder;

  @Test
  void gets_a_certificate_while_the_leader_dies_and_renews_it_when_the_next_one_has_died()
      throws IOException {
    Program.assumeInstalled("lego");
    LocalCluster cluster = EXTENSION.cluster();
    InetSocketAddress secondary = cluster.status().secondaries().getFirst().dnsAddress();
    Challenges challenges = new Challenges(secondary);
    try (Pebble pebble = Pebble.asking(secondary)) {
      ClientPage page = new ClientPage("lego.md", cluster, folder);
      page.set("LEGO_CA_CERTIFICATES", pebble.certificate().toString());
      inOurWorld(page, pebble, secondary);

      page.run("key add");
      page.run("RFC2136_TSIG_SECRET");
      page.runWhileLeaderDies(" run\n", () -> challenges.count() == 1);
      Path file = folder.resolve(".lego/certificates/example.com.crt");
      Certificate first = Certificate.read(file);
      assertThat(first.names()).containsExactlyInAnyOrder(ZONE, "*." + ZONE);

      cluster.upAgain();
      cluster.awaitWhole();
      page.killLeader();
      page.runUntilItSucceeds(" renew\n");
      Certificate second = Certificate.read(file);
      assertThat(second.names()).isEqualTo(first.names());
      assertThat(second.serial()).isNotEqualTo(first.serial());
      challenges.awaitNone();
    }
  }

  /**
   * Adds to the page's options whom to ask, since nobody else in the world has the zone, and spares
   * us the minutes that lego waits before a renewal when nobody looks on.
   */
  private static void inOurWorld(ClientPage page, Pebble pebble, InetSocketAddress secondary)
      throws IOException {
    page.program(
        "lego",
        """
        case "$*" in *renew) set -- "$@" --no-random-sleep ;; esac
        exec /usr/bin/lego --server %s --dns.resolvers %s:%d --dns.disable-cp "$@"
        """
            .formatted(pebble.directory(), secondary.getHostString(), secondary.getPort()));
  }
}
