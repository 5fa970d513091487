package dev.zonekeeper.e2e;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import dev.zonekeeper.kubernetes.ApiServer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** Resources of Bindy's on a real API server, with the definitions that we give them. */
@ExtendWith(ApiServer.Extension.class)
class BindyTest {
  private static final String THEIRS = "bindy.firestoned.io/v1beta1";

  /** Two of what Bindy's own definitions refuse: a zone without an SOA record, a dot too few. */
  private static final String MANIFESTS =
      """
      apiVersion: bindy.firestoned.io/v1beta1
      kind: Bind9Cluster
      metadata: {name: prod, finalizers: [bindy.firestoned.io/bind9cluster-finalizer]}
      spec:
        version: "9.18"
        primary: {replicas: 2}
        secondary: {replicas: 1}
      ---
      apiVersion: bindy.firestoned.io/v1beta1
      kind: DNSZone
      metadata: {name: shop}
      spec:
        zoneName: shop.example
        clusterRef: prod
        recordsFrom: [{selector: {matchLabels: {zone: shop}}}]
      ---
      apiVersion: bindy.firestoned.io/v1beta1
      kind: CNAMERecord
      metadata: {name: www, labels: {zone: shop}}
      spec: {name: www, target: host.shop.example}
      """;

  private final ApiServer api;
  private OperatorOnApi operator;

  BindyTest(ApiServer api) {
    this.api = api;
  }

  @BeforeEach
  void itsDefinitions() throws Exception {
    operator = OperatorOnApi.everywhere(api, "bindy");
    operator.applyIn(
        "default",
        Files.readString(Repository.root().resolve("deploy/operator/bindy/definitions.yaml")));
  }

  @AfterEach
  void close() {
    operator.close();
  }

  private void awaitOurs(String kind, String name, String field, String value) {
    await(kind + " " + name)
        .atMost(OperatorOnApi.SOON)
        .untilAsserted(
            () -> assertThat(operator.get(kind, name).at(field).asText()).isEqualTo(value));
  }

  private void awaitTheirs(String zone, String reason) {
    await(zone + " of Bindy's")
        .atMost(OperatorOnApi.SOON)
        .untilAsserted(() ->
            assertThat(
                    operator
                        .getIn("bindy", THEIRS, "DNSZone", zone)
                        .at("/status/conditions/0/reason")
                        .asText())
                .isEqualTo(reason));
  }

  @Test
  void what_was_written_for_bindy_is_taken_as_it_is_and_comes_back_from_a_backup(
      @TempDir Path folder) throws IOException {
    operator.apply(MANIFESTS);
    awaitOurs("Bind9Cluster", "prod", "/spec/primary/replicas", "2");
    awaitOurs("DNSZone", "shop", "/spec/clusterRef", "prod");
    awaitOurs("CNAMERecord", "www", "/spec/target", "host.shop.example.");
    await()
        .atMost(OperatorOnApi.SOON)
        .untilAsserted(() -> {
          JsonNode conditions =
              operator.getIn("bindy", THEIRS, "Bind9Cluster", "prod").at("/status/conditions");
          assertThat(conditions.path(1).path("message").asText()).endsWith(": version");
        });

    operator.apply(MANIFESTS.replace("clusterRef: prod", "clusterRef: null"));
    awaitTheirs("shop", "NotTranslated");
    awaitOurs("DNSZone", "shop", "/spec/clusterRef", "prod");
    operator.apply(MANIFESTS);

    Files.writeString(
        folder.resolve("backup.yaml"),
        operator.kubectl(
            folder,
            "get",
            "-o",
            "yaml",
            "bind9clusters.bindy.firestoned.io,dnszones.bindy.firestoned.io,cnamerecords.bindy.firestoned.io"));
    operator.kubectl(folder, "delete", "-f", "backup.yaml");
    awaitOurs("CNAMERecord", "www", "/spec/target", "");
    awaitOurs("Bind9Cluster", "prod", "/metadata/name", "");
    operator.kubectl(folder, "apply", "-f", "backup.yaml");
    awaitOurs("CNAMERecord", "www", "/spec/target", "host.shop.example.");
    awaitOurs("Bind9Cluster", "prod", "/spec/primary/replicas", "2");
  }

  @Test
  void who_takes_the_definitions_away_keeps_the_records() throws Exception {
    operator.apply(MANIFESTS.replace("host.shop", "other.shop"));
    awaitOurs("CNAMERecord", "www", "/spec/target", "other.shop.example.");
    for (String one : new String[] {"cnamerecords", "dnszones", "bind9clusters"}) {
      operator.deleteIn(
          "", "apiextensions.k8s.io/v1", "CustomResourceDefinition", one + ".bindy.firestoned.io");
    }
    awaitOurs("CNAMERecord", "www", "/metadata/labels/zonekeeper.dev~1from", "bindy-left");
    awaitOurs("DNSZone", "shop", "/metadata/labels/zonekeeper.dev~1from", "bindy-left");
    awaitOurs("Bind9Cluster", "prod", "/metadata/labels/zonekeeper.dev~1from", "bindy-left");
  }
}
