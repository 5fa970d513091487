package dev.zonekeeper.e2e;

import static dev.zonekeeper.e2e.OperatorOnApi.manifest;
import static org.awaitility.Awaitility.await;

import dev.zonekeeper.cli.Main;
import dev.zonekeeper.kubernetes.ApiServer;
import dev.zonekeeper.kubernetes.WithApiServer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** An operator with the heap that it has in its image. */
@Tag("deep")
@WithApiServer
class LargeImportsTest {
  private static final int ZONES = 10;

  @Test
  void the_largest_files_for_many_zones_at_once_do_not_take_all_its_memory(
      ApiServer api, @TempDir Path folder) throws IOException {
    try (OperatorOnApi operator = OperatorOnApi.in(api, "imports", "imports-leases");
        MemberWithoutNode _ = MemberWithoutNode.ofDemo(operator, folder)) {
      operator.stop();
      operator.apply(
          OperatorOnApi.zoneFile(
              "file",
              IntStream.range(0, 65_000)
                  .mapToObj(i -> Integer.toString(i, 36) + " A 1.1.1.1\n")
                  .collect(Collectors.joining("", "$TTL 60\n", ""))));
      for (int zone = 0; zone < ZONES; zone++) {
        operator.apply(
            manifest(
                "DNSZone",
                "z" + zone,
                "zoneName: z%d.%s.example, clusterRef: demo, importFrom: {configMap: {name: file, key: zone}}"
                    .formatted(zone, "a".repeat(60))));
      }

      try (Daemon process = process(operator, folder)) {
        await()
            .atMost(Duration.ofMinutes(15))
            .pollInterval(Duration.ofSeconds(1))
            .failFast("the operator has ended", () -> !process.process().isAlive())
            .until(() ->
                IntStream.range(0, ZONES)
                    .mapToObj(zone -> operator.get("DNSZone", "z" + zone))
                    .allMatch(zone -> zone.at("/status/imported").asBoolean()));
      }
    }
  }

  private static Daemon process(OperatorOnApi operator, Path folder) throws IOException {
    Path kubeconfig =
        Files.writeString(folder.resolve("of-operator"), operator.kubeconfig("imports-operator"));
    return Daemon.java(
        folder,
        Map.of(
            "JAVA_TOOL_OPTIONS", "-Xmx512m -XX:+ExitOnOutOfMemoryError",
            "KUBECONFIG", kubeconfig.toString(),
            "POD_NAME", "only",
            "POD_NAMESPACE", "imports",
            "WATCH_NAMESPACES", "imports",
            "LEASE_NAMESPACE", "imports-leases",
            "OPERATOR_IMAGE", "none"),
        Main.class,
        "operator",
        "--http-port=" + FreePorts.block(1));
  }
}
