package dev.zonekeeper.e2e;

import static dev.zonekeeper.e2e.OperatorOnApi.manifest;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.zonekeeper.bench.load.ZoneContent;
import dev.zonekeeper.cli.Main;
import dev.zonekeeper.dns.net.Addresses;
import dev.zonekeeper.kubernetes.ApiServer;
import dev.zonekeeper.kubernetes.WithApiServer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.xbill.DNS.Name;

/**
 * An operator as a process of its own, with many resources, that is killed in the middle of its
 * work.
 */
@WithApiServer
class OperatorKilledTest {
  private static final int ZONES = 30;
  private static final int RECORDS = 6;
  private static final Duration START = Duration.ofSeconds(100);

  private static String zone(int number) {
    return "z%d.example".formatted(number);
  }

  /** Its roles go with a namespace; this API server has no controller that would see to that. */
  @Test
  void the_next_one_begins_without_a_namespace_that_is_gone_and_anew_when_that_is_back(
      ApiServer api) throws IOException {
    try (OperatorOnApi operator = OperatorOnApi.in(api, "stays", "goes")) {
      operator.stop();
      operator.deleteIn("goes", "rbac.authorization.k8s.io/v1", "RoleBinding", "stays-operator");
      operator.awaitRights("goes", false);

      operator.start();

      operator.apply(manifest("TXTRecord", "seen", "name: seen, text: [a]"));
      operator.awaitReason("TXTRecord", "seen", "NotSelected");
      assertThat(operator.isHealthy()).isTrue();

      operator.applyIn(null, operator.chart("{}"));
      operator.awaitRights("goes", true);

      assertThat(operator.isHealthy()).isFalse();
    }
  }

  @Test
  void the_next_one_leaves_nothing_half_done_with_one_update_for_a_zone(
      ApiServer api, @TempDir Path folder) throws IOException {
    try (BareServer server =
            new BareServer(
                folder,
                IntStream.range(0, ZONES)
                    .mapToObj(OperatorKilledTest::zone)
                    .toArray(String[]::new));
        OperatorOnApi operator = OperatorOnApi.in(api, "killed", "killed-leases")) {
      operator.stop();
      operator.serverElsewhere(server);
      for (int zone = 0; zone < ZONES; zone++) {
        operator.apply(
            manifest(
                "DNSZone",
                "z" + zone,
                "zoneName: %s, clusterRef: elsewhere".formatted(zone(zone))));
        for (int record = 0; record < RECORDS; record++) {
          operator.apply(
              manifest(
                  "TXTRecord",
                  "z%d-r%d".formatted(zone, record),
                  "zoneRef: z%d, name: r%d, text: [a]".formatted(zone, record)));
        }
      }

      try (Daemon first = process(operator, folder)) {
        await()
            .atMost(START)
            .pollInterval(Duration.ofMillis(1))
            .untilAsserted(() ->
                assertThat(server.log())
                    .as("%s", first)
                    .anyMatch(line -> line.contains("adding an RR")));
      }
      // Only what the first one has written down says that these were ever in a zone.
      for (int zone = 0; zone < ZONES; zone++) {
        operator.delete("TXTRecord", "z%d-r0".formatted(zone));
      }
      operator.start();

      for (int zone = 0; zone < ZONES; zone++) {
        operator.awaitReason("DNSZone", "z" + zone, "Served");
        operator.awaitReason("TXTRecord", "z%d-r%d".formatted(zone, RECORDS - 1), "Published");
        // The first one may have said both already.
        Name name = Names.absolute(zone(zone));
        ZoneContent content =
            await()
                .atMost(START)
                .until(
                    () ->
                        ZoneContent.transfer(
                            Addresses.parse(server.address()), name, server.key().tsig()),
                    now ->
                        new ZoneCopy(name.toString(true), now)
                            .lines().stream().noneMatch(line -> line.startsWith("r0.")));
        assertThat(new ZoneCopy(zone(zone), content).lines())
            .filteredOn(line -> line.contains("TXT"))
            .hasSize(RECORDS - 1);
        assertThat(content.serial()).as("after an update by each, at most").isLessThanOrEqualTo(3);
      }
      assertThat(
              operator
                  .getIn("killed-leases", "coordination.k8s.io/v1", "Lease", "zonekeeper-operator")
                  .at("/spec/holderIdentity")
                  .asText())
          .isEqualTo("first");
    }
  }

  private static Daemon process(OperatorOnApi operator, Path folder) throws IOException {
    return Daemon.java(
        folder,
        Map.of(
            "KUBECONFIG",
                Files.writeString(
                        folder.resolve("kubeconfig"), operator.kubeconfig("killed-operator"))
                    .toString(),
            "POD_NAME", "first",
            "POD_NAMESPACE", "killed",
            "WATCH_NAMESPACES", "killed",
            "LEASE_NAMESPACE", "killed-leases",
            "OPERATOR_IMAGE", "none"),
        Main.class,
        "operator",
        "--http-port=" + FreePorts.block(1));
  }
}
