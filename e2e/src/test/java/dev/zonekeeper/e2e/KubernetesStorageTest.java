package dev.zonekeeper.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** Volumes that are lost, grown, of another class, or none, while clients write. */
@Tag("kubernetes")
@Order(Integer.MAX_VALUE - 1)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
final class KubernetesStorageTest {
  @RegisterExtension static final KubernetesExtension EXTENSION = new KubernetesExtension();

  private static final KubernetesDeeds DEEDS = new KubernetesDeeds(EXTENSION);
  private static final String PAGE = "docs/kubernetes-storage.md";

  @AfterAll
  static void print() {
    DEEDS.close();
  }

  @Test
  @Order(1)
  @Tag("slow")
  void an_upgrade_from_the_version_before_keeps_all_data() throws IOException {
    KubernetesRelease release = EXTENSION.release();
    release.addRecords(100);
    List<String> before = records(release);
    List<String> members = new ArrayList<>(release.podNames("primary"));
    members.addAll(release.podNames("secondary"));
    release.stopAll();
    for (String member : members) {
      VersionBefore.makeData(release.volume(member));
    }

    release.upgrade();

    release.awaitWhole();
    assertThat(records(release)).isEqualTo(before).hasSizeGreaterThan(100);
  }

  private static List<String> records(KubernetesRelease release) {
    return release.equalCopies().get(release.leader()).lines().stream()
        .filter(line -> !line.contains("\tSOA\t"))
        .toList();
  }

  @Test
  @Order(2)
  void the_leader_loses_its_volume() {
    DEEDS.whileClientsWrite(
        "the leader's pod and its volume deleted",
        (cluster, leader) -> {
          cluster.kubectl("delete", "pvc", "data-" + leader, "--wait=false").run().expect(0);
          cluster.kubectl("delete", "pod", leader).run().expect(0);
          assertThat(cluster.leader()).isNotEqualTo(leader);
        });
  }

  /**
   * The commands of docs/kubernetes-storage.md, as they stand there. After {@link
   * KubernetesFaultsTest}, which restarts the primaries, they begin a rolling update.
   */
  @Test
  @Order(3)
  @Tag("slow")
  void the_page_grows_the_volumes_and_brings_a_member_to_another_class(@TempDir Path folder)
      throws IOException {
    KubernetesRelease release = EXTENSION.release();
    release.moveTheLeadTo("demo-primary-0");
    PageShell shell = new PageShell(folder, release);
    Files.copy(release.values(), folder.resolve("demo.yaml"));
    List<String> blocks = PageShell.blocks(PAGE);
    blocks.removeLast(); // it needs a cluster without volumes
    DEEDS.whileClientsWrite(
        "larger volumes, and another class",
        (cluster, leader) -> blocks.forEach(block -> shell.run(block, "").expect(0)));
    JsonNode grown = release.claim("demo-primary-0").path("spec");
    assertThat(grown.at("/resources/requests/storage").asText()).isEqualTo("5Gi");
    assertThat(grown.path("storageClassName").asText()).isEqualTo("local");
    JsonNode another = release.claim("demo-primary-2").path("spec");
    assertThat(another.path("storageClassName").asText()).isEqualTo("fast");
  }

  @Test
  @Order(4)
  @Tag("slow")
  void the_storage_is_changed_from_volumes_to_none() {
    DEEDS.whileClientsWrite(
        "from volumes to emptyDir",
        (cluster, leader) -> {
          cluster.changeStorage("emptyDir");
          cluster.awaitRollout();
        });
  }

  @Test
  @Order(5)
  @Tag("slow")
  void without_volumes_a_pod_that_comes_back_empty_is_a_new_member() {
    EXTENSION.release().changeStorage("emptyDir");
    DEEDS.whileClientsWrite(
        "emptyDir: the leader's pod deleted by force",
        (cluster, leader) -> {
          String before = cluster.incarnation(leader);
          cluster.kubectl("delete", "pod", leader, "--grace-period=0", "--force").run().expect(0);
          cluster.awaitAnotherLeader(leader);
          cluster.awaitWhole();
          assertThat(cluster.incarnation(leader)).isNotEqualTo(before);
        });
  }

  /** The volumes of before are there, with what was true then. The last deed to this cluster. */
  @Test
  @Order(6)
  @Tag("slow")
  void the_page_brings_the_members_back_to_their_volumes(@TempDir Path folder) throws IOException {
    KubernetesRelease release = EXTENSION.release();
    release.changeStorage("emptyDir");
    PageShell shell = new PageShell(folder, release);
    Files.copy(release.values(), folder.resolve("demo.yaml"));
    String block = PageShell.blocks(PAGE).getLast();
    DEEDS.whileClientsWrite(
        "from emptyDir back to volumes", (cluster, leader) -> shell.run(block, "").expect(0));
    assertThat(release.pods("primary"))
        .hasSize(3)
        .allMatch(pod -> pod.toString().contains("\"claimName\":\"data-"));
  }
}
