package dev.zonekeeper.e2e;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/**
 * The Services by their addresses, and by name through the name server that every Kubernetes has.
 */
@Tag("kubernetes")
@Order(4)
final class KubernetesNamesTest {
  @RegisterExtension static final KubernetesExtension EXTENSION = new KubernetesExtension();

  @Test
  void a_client_may_use_an_address_of_either_kind() {
    KubernetesRelease release = EXTENSION.release();
    List<InetSocketAddress> updates = release.addresses("rw");
    List<InetSocketAddress> queries = release.addresses("ro");
    assertThat(updates).hasSize(2).hasSameSizeAs(queries);
    for (int i = 0; i < updates.size(); i++) {
      String name = "either-" + i + "." + LocalCluster.ZONE;
      byte[] update = Updates.add(release.key(), name, "192.0.2." + i);

      assertThat(Updates.sendOverTcp(updates.get(i), update)).isEqualTo("NOERROR");

      InetSocketAddress server = queries.get(i);
      List<String> expected = List.of("192.0.2." + i);
      await(name + " at " + server)
          .atMost(Wire.PATIENCE)
          .untilAsserted(() -> assertThat(Answers.at(server, name, "A")).isEqualTo(expected));
    }
  }

  /** The commands of docs/clients/coredns.md, as they stand there. */
  @Test
  void a_pod_writes_to_the_service_by_its_name_and_finds_the_zone_through_coredns(
      @TempDir Path folder) throws IOException {
    PageShell shell = new PageShell(folder, EXTENSION.release());
    List<String> blocks = PageShell.blocks("docs/clients/coredns.md");
    String question = blocks.removeLast();
    blocks.forEach(block -> shell.run(block, "").expect(0));
    await("the zone's answer through CoreDNS")
        .atMost(KubernetesRelease.HEALING)
        .untilAsserted(
            () -> assertThat(shell.run(question, "").expect(0).out()).isEqualTo("\"works\"\n"));
  }
}
