package dev.zonekeeper.bench;

import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.zonekeeper.bench.ManyRecords.Which;
import dev.zonekeeper.bench.kubernetes.ControlPlane;
import dev.zonekeeper.dns.TsigKey;
import dev.zonekeeper.lab.ClusterStatus;
import dev.zonekeeper.lab.Launcher;
import java.io.IOException;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** On a real API server. The test takes the operator's part. */
@Tag("api-server")
class ManyRecordsTest {
  private static final int PORTS = 26_300;
  private static final Duration SOON = Duration.ofSeconds(30);

  private static final ClusterStatus.Member LEADER =
      new ClusterStatus.Member(
          "primary-0",
          "primary",
          "leading",
          true,
          1L,
          2L,
          "",
          "127.0.0.1:53",
          "",
          "",
          Map.of(),
          0L);

  @Test
  void aRecordIsPublishedWhenItsStatusSaysSoOfItsSpecAsItIs(@TempDir Path folder) throws Exception {
    assumeTrue(
        new ProcessBuilder("../e2e/programs", "--found", "etcd", "kube-apiserver")
                .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                .start()
                .waitFor()
            == 0,
        "no etcd and kube-apiserver; e2e/programs builds them");
    Launcher zonekeeper = new Launcher(Path.of("../zonekeeper"));
    try (ControlPlane plane = ControlPlane.start(zonekeeper, folder.resolve("it"), PORTS)) {
      ManyRecords records = new ManyRecords(plane.api(), 2, 2);
      records.declare(LEADER, TsigKey.generate("its-key", new SecureRandom()));
      for (String name : List.of("z0-r0", "z0-r1", "z1-r0", "z1-r1")) {
        publish(plane, name, 1);
      }
      assertThatCode(() -> records.awaitPublished(records.all(), SOON)).doesNotThrowAnyException();

      records.change(new Which(1, 0), "another text");
      assertThatThrownBy(() -> records.awaitPublished(records.all(), Duration.ofSeconds(1)))
          .isInstanceOf(IOException.class)
          .hasMessage("1 of 4 records are not published after 1 s; one is z1-r0");

      publish(plane, "z1-r0", 2);
      assertThatCode(() -> records.awaitPublished(records.all(), SOON)).doesNotThrowAnyException();
    }
  }

  private static void publish(ControlPlane plane, String record, int generation) throws Exception {
    Map<String, String> ready =
        Map.of(
            "type", "Ready",
            "status", "True",
            "reason", "Published",
            "message", "",
            "lastTransitionTime", "2026-01-01T00:00:00Z");
    plane
        .api()
        .patch(
            "/apis/zonekeeper.dev/v1alpha1/namespaces/default/txtrecords/" + record + "/status",
            Map.of(
                "status", Map.of("observedGeneration", generation, "conditions", List.of(ready))));
  }
}
