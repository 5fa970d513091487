package dev.zonekeeper.e2e;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.zonekeeper.kubernetes.ApiServer;
import dev.zonekeeper.kubernetes.WithApiServer;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import java.nio.file.Path;
import java.util.Map;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Secondaries as resources: which zones they are to have, on an API server without nodes. */
@WithApiServer
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class DeclaredInstancesTest {
  /** Whatever the operator writes meanwhile. */
  private static final PatchContext MERGE = PatchContext.of(PatchType.JSON_MERGE);

  private static final String NAMESPACE = "instances";
  private static final ObjectMapper JSON = new ObjectMapper();
  private static final Pattern ZONE = Pattern.compile("(?m)^zone \"(.*?)\"");

  private final ApiServer api;
  private OperatorOnApi operator;
  private BareServer server;

  DeclaredInstancesTest(ApiServer api) {
    this.api = api;
  }

  @BeforeAll
  void twoZonesElsewhere(@TempDir Path folder) throws Exception {
    server = new BareServer(folder, "one.example", "two.example", "private.example");
    operator = OperatorOnApi.in(api, NAMESPACE);
    operator.serverElsewhere(server);
    zone("one", "eu");
    zone("two", "us");
  }

  @AfterAll
  void close() {
    operator.close();
    server.close();
  }

  private void zone(String name, String region) {
    operator.apply(
        """
        apiVersion: zonekeeper.dev/v1alpha1
        kind: DNSZone
        metadata: {name: %1$s, labels: {region: %2$s}}
        spec: {zoneName: %1$s.example, clusterRef: elsewhere}
        """
            .formatted(name, region));
    operator.awaitReason("DNSZone", name, "Served");
  }

  private static String instance(String name, String spec) {
    return OperatorOnApi.manifest("Bind9Instance", name, spec);
  }

  private static String ofRegion(String name, String more) {
    return instance(
        name,
        "clusterRef: elsewhere, keySecret: {name: elsewhere-key, key: key}, zonesFrom: [{selector: {matchLabels: {region: eu}}}]"
            + more);
  }

  private String configuration(String name) {
    return operator.secret(name + "-configuration", "named.conf");
  }

  private void awaitZones(String name, String... zones) {
    await(name)
        .atMost(OperatorOnApi.SOON)
        .untilAsserted(() ->
            assertThat(ZONE.matcher(configuration(name)).results().map(zone -> zone.group(1)))
                .as(() -> operator.get("Bind9Instance", name).path("status").toString())
                .containsExactly(zones));
  }

  private JsonNode deployment(String name) {
    return operator.getIn(NAMESPACE, "apps/v1", "Deployment", name);
  }

  private static boolean isThere(JsonNode object) {
    return object.has("metadata");
  }

  @Test
  void it_has_the_zones_of_its_choice_and_follows_them() {
    operator.apply(
        ofRegion("eu", ", replicas: 3, labels: {team: dns, zonekeeper.dev/instance: x}"));
    awaitZones("eu", "one.example");
    await().atMost(OperatorOnApi.SOON).until(() -> isThere(deployment("eu")));
    assertThat(configuration("eu"))
        .contains("key \"its-key\"", server.address().replace(":", " port ") + " key \"its-key\"");
    JsonNode labels = deployment("eu").at("/spec/template/metadata/labels");
    assertThat(labels.path("team").asText()).isEqualTo("dns");
    assertThat(labels.path("zonekeeper.dev/instance").asText()).isEqualTo("eu");

    zone("two", "eu");
    awaitZones("eu", "one.example", "two.example");
    zone("one", "us");
    awaitZones("eu", "two.example");
    zone("one", "eu");
    zone("two", "us");
    awaitZones("eu", "one.example");

    operator.apply(ofRegion("eu", ", replicas: 1"));
    await()
        .atMost(OperatorOnApi.SOON)
        .until(() -> deployment("eu").at("/spec/replicas").asInt() == 1);
    String uid = operator.get("Bind9Instance", "eu").at("/metadata/uid").asText();
    Map.of("Deployment", "apps/v1", "Service", "v1", "PodDisruptionBudget", "policy/v1")
        .forEach((kind, group) ->
            assertThat(
                    operator
                        .getIn(NAMESPACE, group, kind, "eu")
                        .at("/metadata/ownerReferences/0/uid")
                        .asText())
                .as(kind)
                .isEqualTo(uid));
    operator.delete("Bind9Instance", "eu");
    operator.awaitGone("Bind9Instance", "eu");
  }

  @Test
  void a_zone_that_chooses_instances_is_at_these_alone() {
    String servers = "clusterRef: elsewhere, keySecret: {name: elsewhere-key, key: key}";
    operator.apply(
        instance("inner, labels: {side: inner}", servers),
        instance("outer", servers),
        """
        apiVersion: zonekeeper.dev/v1alpha1
        kind: DNSZone
        metadata: {name: private}
        spec:
          zoneName: private.example
          clusterRef: elsewhere
          bind9InstancesFrom: [{selector: {matchLabels: {side: inner}}}]
        """);
    awaitZones("inner", "one.example", "private.example", "two.example");

    operator.apply(instance("inner", servers), instance("outer, labels: {side: inner}", servers));

    awaitZones("inner", "one.example", "two.example");
    awaitZones("outer", "one.example", "private.example", "two.example");
  }

  private static String pod(String instance) {
    return """
    apiVersion: v1
    kind: Pod
    metadata: {name: %1$s-0, labels: {zonekeeper.dev/instance: %1$s}}
    spec: {containers: [{name: named, image: none}]}
    """
        .formatted(instance);
  }

  @Test
  void its_pods_hear_of_a_change() {
    operator.apply(ofRegion("told", ""));
    awaitZones("told", "one.example");
    operator.apply(pod("told"));
    await()
        .atMost(OperatorOnApi.SOON)
        .until(() ->
            operator
                .getIn(NAMESPACE, "v1", "Pod", "told-0")
                .at("/metadata/annotations/zonekeeper.dev~1configuration")
                .asText()
                .equals(
                    operator
                            .getIn(NAMESPACE, "v1", "Secret", "told-configuration")
                            .at("/metadata/resourceVersion")
                            .asText()
                        + ".."));
  }

  @Test
  void a_cluster_of_ours_takes_a_key_that_may_transfer_and_change_nothing_until_it_is_deleted() {
    operator.apply(
        """
        apiVersion: zonekeeper.dev/v1alpha1
        kind: Bind9Cluster
        metadata: {name: ours}
        spec: {}
        """,
        instance("near", "clusterRef: ours"));
    operator.awaitReason("Bind9Instance", "near", "NoZones");
    assertThat(configuration("near")).contains("key \"near._instance\"");
    assertThat(added("ours").toString())
        .contains("near._instance")
        .doesNotContain("grants\":[{")
        .contains("transfer");
    operator.delete("Bind9Instance", "near");
    await()
        .atMost(OperatorOnApi.SOON)
        .untilAsserted(() ->
            assertThat(
                    added("ours").toString()
                        + operator.getIn(NAMESPACE, "v1", "Secret", "ours-added-keys").path("data"))
                .doesNotContain("near"));
  }

  /** The cluster has the zone already: without nodes nobody could say that it does not. */
  @Test
  void a_cluster_of_ours_tells_its_pods_of_changes() {
    String id = "0123456789abcdef0123456789abcdef";
    operator.apply(
        """
        apiVersion: v1
        kind: ConfigMap
        metadata: {name: telling-added, labels: {zonekeeper.dev/cluster: telling}}
        data:
          additions.json: '{"version": 1, "zones": [{"id": "%s", "name": "told.example"}], "keys": []}'
        """
            .formatted(id),
        """
        apiVersion: zonekeeper.dev/v1alpha1
        kind: Bind9Cluster
        metadata: {name: telling}
        spec: {}
        """,
        """
        apiVersion: zonekeeper.dev/v1alpha1
        kind: DNSZone
        metadata: {name: told, annotations: {zonekeeper.dev/zone-id: "%s"}}
        spec: {zoneName: told.example, clusterRef: telling, alsoNotify: ["192.0.2.7:53"]}
        """
            .formatted(id));
    awaitTold("192.0.2.7:53");
    operator.apply(instance("hearing", "clusterRef: telling, replicas: 1"), pod("hearing"));
    await().atMost(OperatorOnApi.SOON).until(() -> isThere(deployment("hearing")));
    operator
        .client()
        .apps()
        .deployments()
        .inNamespace(NAMESPACE)
        .withName("hearing")
        .subresource("status")
        .patch(
            MERGE,
            "{\"status\": {\"observedGeneration\": 1, \"replicas\": 1, \"updatedReplicas\": 1}}");
    operator
        .client()
        .pods()
        .inNamespace(NAMESPACE)
        .withName("hearing-0")
        .subresource("status")
        .patch(MERGE, "{\"status\": {\"phase\": \"Running\", \"podIP\": \"192.0.2.8\"}}");
    awaitTold("192.0.2.7:53", "192.0.2.8:10053");
    operator.delete("Bind9Instance", "hearing");
    awaitTold("192.0.2.7:53");
  }

  private void awaitTold(String... addresses) {
    await()
        .atMost(OperatorOnApi.SOON)
        .untilAsserted(() -> {
          JsonNode additions = JSON.readTree(added("telling").path("additions.json").asText("{}"));
          assertThat(additions.at("/zones/0/notify"))
              .extracting(JsonNode::asText)
              .containsExactly(addresses);
        });
  }

  private JsonNode added(String cluster) {
    return operator.getIn(NAMESPACE, "v1", "ConfigMap", cluster + "-added").path("data");
  }

  @Test
  void primaries_elsewhere_are_named_with_their_zones() {
    operator.apply(
        instance(
            "far",
            "primaryServers: [192.0.2.1, '[2001:db8::1]:5353'], zones: [b.example, a.example.]"));
    awaitZones("far", "a.example", "b.example");
    assertThat(configuration("far")).contains("{ 192.0.2.1 port 53; 2001:db8::1 port 5353; }");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          nowhere | clusterRef: nobodys                                  | ClusterNotFound | nobodys
          keyless | clusterRef: elsewhere                                | KeyNotFound     | keySecret
          lost    | 'clusterRef: elsewhere, keySecret: {name: a, key: b}' | KeyNotFound     | Secret a has no b
          elsewhere-key | 'primaryServers: [a b], zones: [a.example]'    | ServerUnreachable | "a b" cannot be resolved
          its     | 'primaryServers: [192.0.2.1], zones: [a.example], labels: {a: b c}' | Refused | labels
          """)
  void what_it_lacks_is_said(String name, String spec, String reason, String words) {
    operator.apply(instance(name, spec));
    operator.awaitReason("Bind9Instance", name, reason);
    assertThat(operator.message("Bind9Instance", name)).contains(words);
    assertThat(isThere(deployment(name))).isFalse();
  }

  @Test
  void an_object_of_somebody_else_stays_as_it_is() {
    operator.apply(
        """
        apiVersion: v1
        kind: Service
        metadata: {name: taken}
        spec: {ports: [{port: 80}]}
        """,
        instance("taken", "primaryServers: [192.0.2.1], zones: [a.example]"));
    operator.awaitReason("Bind9Instance", "taken", "NameTaken");
    assertThat(operator.getIn(NAMESPACE, "v1", "Service", "taken").at("/spec/ports/0/port").asInt())
        .isEqualTo(80);
    assertThat(isThere(deployment("taken"))).isFalse();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          clusterRef: a, primaryServers: [192.0.2.1], zones: [a.example] | expected either clusterRef
          replicas: 1                                                    | expected either clusterRef
          primaryServers: [192.0.2.1]                                    | zones: expected
          clusterRef: a, zones: [a.example]                              | zones: expected
          primaryServers: [192.0.2.1], zones: ['a"; };']                 | spec.zones
          clusterRef: '../a'                                             | spec.clusterRef
          """)
  void what_cannot_be_meant_is_refused_with_its_field(String spec, String words) {
    assertThat(operator.refusal(instance("evil", spec))).contains(words);
  }
}
