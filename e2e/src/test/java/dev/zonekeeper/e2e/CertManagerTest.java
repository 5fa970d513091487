package dev.zonekeeper.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/**
 * docs/clients/cert-manager.md. Its {@code kubectl} is one of ours: in the place of a Kubernetes
 * with cert-manager it asks {@code e2e/go/cert-manager}, which has cert-manager's own definitions
 * and its code for RFC 2136.
 */
@Tag("kubernetes")
@Order(0)
@Tag("slow")
final class CertManagerTest {
  @RegisterExtension
  static final ClusterExtension EXTENSION = ClusterExtension.own("--secondaries", "1");

  private static final int TIMES = 20;

  @TempDir private Path folder;

  @Test
  void proves_names_again_and_again_while_the_leader_dies() throws IOException {
    Path solver = Program.assumeBuilt("cert-manager-solver");
    LocalCluster cluster = EXTENSION.cluster();
    ClientPage page = new ClientPage("cert-manager.md", cluster, folder);
    InetSocketAddress secondary = cluster.status().secondaries().getFirst().dnsAddress();
    Challenges challenges = new Challenges(secondary);
    InetSocketAddress gateway = cluster.status().member("primary-1").dnsAddress();
    page.program(
        "kubectl",
        """
        case "$*" in
          *"get secret"*) base64 '%s' ;;
          apply*) sed 's/demo-rw.dns.svc:53/%s/' "$3" >here.yaml; '%s' here.yaml %s %d ;;
        esac
        """
            .formatted(key(cluster), address(gateway), solver, address(secondary), TIMES));

    page.run("get secret");
    Program.Outcome outcome =
        page.runWhileLeaderDies("kubectl apply", () -> challenges.count() > 0);

    assertThat(outcome.out()).contains(TIMES + " times [example.com *.example.com]");
    challenges.awaitNone();
  }

  /** Makes the key that the chart would make of the page's values. */
  private static String key(LocalCluster cluster) throws IOException {
    String values = PageShell.blocks("docs/clients/cert-manager.md", "yaml").getFirst();
    JsonNode key = ChartRelease.yaml(values).at("/keys/clients/0");
    JsonNode grant = key.at("/grants/0");
    return cluster
        .zonekeeper(
            "key add",
            key.path("name").asText(),
            "--zone",
            grant.path("zone").asText(),
            "--rule",
            grant.path("rule").asText())
        .expect(0)
        .out()
        .strip();
  }

  private static String address(InetSocketAddress of) {
    return of.getHostString() + ":" + of.getPort();
  }
}
