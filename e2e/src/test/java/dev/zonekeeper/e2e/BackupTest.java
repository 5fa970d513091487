package dev.zonekeeper.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import dev.zonekeeper.lab.ClusterStatus;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** docs/operations/backup.md. */
final class BackupTest {
  private static final String ZONE = "example.org";
  private static final String NAME = "kept.example.org";

  @RegisterExtension static final ClusterExtension EXTENSION = ClusterExtension.shared();

  @TempDir private Path folder;

  @AfterEach
  void removeWhatItMade() {
    EXTENSION.cluster().zonekeeper("key remove", "backup");
    EXTENSION.cluster().zonekeeper("zone remove", ZONE);
  }

  @Test
  void what_somebody_has_deleted_comes_back_from_a_backup() throws IOException {
    LocalCluster cluster = EXTENSION.cluster();
    cluster.zonekeeper("zone add", ZONE).expect(0);
    ClientPage page = new ClientPage("../operations/backup.md", cluster, folder);
    send(new UpdateClient.Step.Add(NAME, 300, "A", "192.0.2.7"));
    page.run("key add");
    page.run("zone list");
    send(new UpdateClient.Step.Delete(NAME, "A"));
    cluster.zonekeeper("key remove", "backup").expect(0);
    assertThat(page.run("zone list").err()).contains(ZONE + ": no new backup");

    page.run("zone remove");

    assertThat(Answers.at(cluster.status().member("primary-1").dnsAddress(), NAME, "A"))
        .containsExactly("192.0.2.7");
  }

  private static void send(UpdateClient.Step step) {
    ClusterStatus status = EXTENSION.cluster().status();
    UpdateClient.NSUPDATE_UDP
        .send(
            status.member("primary-0").dnsAddress(),
            ZONE,
            UpdateKey.read(Path.of(status.keyFile())),
            List.of(step))
        .expect(0);
  }
}
