package dev.zonekeeper.e2e;

import static dev.zonekeeper.e2e.OperatorOnApi.manifest;
import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Map.entry;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.zonekeeper.kubernetes.ApiServer;
import dev.zonekeeper.kubernetes.WithApiServer;
import dev.zonekeeper.operator.resource.Kinds;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Namespaced;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** No text of any resource can break out into a configuration or a zone file. */
@WithApiServer
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class EvilValuesTest {
  /** Ends a string, a statement, a block and a line, and is no longer than an address may be. */
  private static final String EVIL = "\";};\nevil TXT x";

  /**
   * Types of Kubernetes' own, which are handed on as they are: all their texts are tried at once.
   */
  private static final Set<String> OF_KUBERNETES =
      Set.of(
          "access",
          "annotations",
          "labels",
          "nodeAffinity",
          "nodeSelector",
          "resources",
          "tolerations");

  private static final String KEY = "keySecret: {name: elsewhere-key, key: key}";
  private static final String SERVER = "nameServers: [{hostname: ns.example.net.}]";
  private static final String PLACED = "placement: {spread: [{topologyKey: rack}]}";
  private static final String CHOSEN =
      "[{selector: {matchExpressions: [{key: a, operator: In, values: [a]}]}}]";
  private static final String OPTION = "options: {version: none}";
  private static final String RECORD = "zoneRef: example, name: a, ";

  /**
   * Of each kind specs that are right, and that together have all that is required of their parts.
   */
  private static final Map<String, List<String>> GOOD =
      Map.ofEntries(
          entry(
              "Bind9Cluster",
              List.of(
                  "%s, primary: {%s}, secondary: {%s, %s}"
                      .formatted(SERVER, PLACED, PLACED, OPTION),
                  "external: {address: 127.0.0.1, %s}".formatted(KEY))),
          entry(
              "Bind9Instance",
              List.of(
                  "primaryServers: [192.0.2.1], zones: [a.example], %s, %s, %s"
                      .formatted(KEY, PLACED, OPTION),
                  "clusterRef: elsewhere, zonesFrom: %s, %s".formatted(CHOSEN, KEY))),
          entry(
              "ClusterBind9Provider",
              List.of("namespace: values, clusterRef: elsewhere, tenants: [{namespaces: [a]}]")),
          entry(
              "DNSZone",
              List.of(
                  "zoneName: a.example, clusterRef: elsewhere, %s, recordsFrom: %2$s, bind9InstancesFrom: %2$s"
                      .formatted(SERVER, CHOSEN),
                  "zoneName: b.example, clusterRef: elsewhere, importFrom: {configMap: {name: a, key: a}}",
                  "zoneName: c.example, clusterRef: elsewhere, importFrom: {server: {address: 127.0.0.1, %s}}"
                      .formatted(KEY))),
          entry("UpdateKey", List.of("grants: [{zoneRef: example}]")),
          entry("ARecord", List.of(RECORD + "ipv4Addresses: [192.0.2.1]")),
          entry("AAAARecord", List.of(RECORD + "ipv6Addresses: ['::1']")),
          entry("CNAMERecord", List.of(RECORD + "target: a.")),
          entry("MXRecord", List.of(RECORD + "priority: 1, mailServer: a.")),
          entry("TXTRecord", List.of(RECORD + "text: [a]")),
          entry("NSRecord", List.of(RECORD + "nameserver: a.")),
          entry("SRVRecord", List.of(RECORD + "priority: 1, weight: 1, port: 1, target: a.")),
          entry("CAARecord", List.of(RECORD + "tag: issue, value: a")),
          entry("PTRRecord", List.of(RECORD + "target: a.")),
          entry("DNSRecordSet", List.of(RECORD + "type: SPF, values: [a]")));

  private final ApiServer api;
  private OperatorOnApi operator;
  private BareServer server;

  EvilValuesTest(ApiServer api) {
    this.api = api;
  }

  @BeforeAll
  void aZone(@TempDir Path folder) throws IOException {
    server = new BareServer(folder, "example.com", "a.example", "b.example", "c.example");
    operator = OperatorOnApi.in(api, "values");
    operator.serverElsewhere(server);
    operator.apply(manifest("DNSZone", "example", "zoneName: example.com, clusterRef: elsewhere"));
    operator.awaitReason("DNSZone", "example", "Served");
  }

  @AfterAll
  void close() {
    operator.close();
    server.close();
  }

  static List<Class<? extends HasMetadata>> kinds() {
    return Kinds.all();
  }

  @ParameterizedTest
  @MethodSource("kinds")
  void each_text_is_refused_by_its_name_or_gets_into_no_file(Class<?> type) throws IOException {
    String kind = HasMetadata.getKind(type);
    List<JsonNode> good = new ArrayList<>();
    for (String spec : GOOD.get(kind)) {
      good.add(
          ChartRelease.yaml(
              manifest(kind, "%s-%d".formatted(HasMetadata.getSingular(type), good.size()), spec)));
    }
    String where = Namespaced.class.isAssignableFrom(type) ? operator.namespace() : null;
    List<TextField> fields = TextField.of(HasMetadata.getPlural(type));
    assertThat(fields).isNotEmpty();

    JsonNode handedOn = good.getFirst();
    for (TextField field : fields) {
      JsonNode resource =
          field.setIn(Collections.max(good, Comparator.comparingInt(field::depthIn)), EVIL);
      try {
        operator.rehearseIn(where, resource.toString());
      } catch (KubernetesClientException refused) {
        assertThat(refused.getStatus().getMessage()).as("%s", field).contains(field.name());
        continue;
      }
      if (Collections.disjoint(field.path(), OF_KUBERNETES)) {
        assertHarmless(where, resource);
      } else {
        handedOn = field.setIn(handedOn, EVIL);
      }
    }
    assertHarmless(where, handedOn);

    assertThat(server.ask("evil.example.com", "TXT")).isEmpty();
  }

  private void assertHarmless(String where, JsonNode resource) {
    operator.applyIn(where, resource.toString());
    operator.awaitSeen(
        where, resource.path("kind").asText(), resource.at("/metadata/name").asText());
    assertThat(files()).as("%s", resource).noneMatch(file -> file.contains("evil"));
  }

  /** All that pods are given to read. */
  private Stream<String> files() {
    return Stream.concat(
        operator.client().configMaps().inNamespace(operator.namespace()).list().getItems().stream()
            .flatMap(map -> map.getData().values().stream()),
        operator.client().secrets().inNamespace(operator.namespace()).list().getItems().stream()
            .flatMap(secret -> secret.getData().values().stream())
            .map(text -> new String(Base64.getDecoder().decode(text), UTF_8)));
  }
}
