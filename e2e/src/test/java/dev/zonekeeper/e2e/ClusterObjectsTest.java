package dev.zonekeeper.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.zonekeeper.operator.cluster.ClusterFiles;
import dev.zonekeeper.operator.cluster.ClusterObjects;
import dev.zonekeeper.operator.cluster.ClusterPlan;
import dev.zonekeeper.operator.resource.Bind9ClusterSpec;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/**
 * The operator makes the same objects as the chart: a cluster that the one has made can be taken
 * over by the other, and no pod is restarted.
 */
class ClusterObjectsTest {
  private static final ObjectMapper JSON = new ObjectMapper();
  private static final String IMAGE = "registry.example.com/dns/zonekeeper:test";

  private static void assertSame(String spec, String... values) throws IOException {
    ClusterPlan plan =
        new ClusterPlan(
            "dns",
            "demo",
            Serialization.unmarshal(spec, Bind9ClusterSpec.class),
            IMAGE,
            "operator");
    ClusterObjects objects = ClusterObjects.of(plan, new ClusterFiles(plan, _ -> null), 0);
    Map<String, JsonNode> ours = new TreeMap<>();
    Stream.concat(Stream.of(objects.clusterKey()), objects.all().stream())
        .forEach(object -> put(ours, JSON.valueToTree(object)));
    Map<String, JsonNode> charts = new TreeMap<>();
    try (ChartRelease release = ChartRelease.with(values)) {
      release.all().forEach(object -> put(charts, object));
    }
    assertThat(ours.keySet()).isEqualTo(charts.keySet());
    for (String object : ours.keySet()) {
      List<String> lines = new ArrayList<>(ours.get(object).toPrettyString().lines().toList());
      List<String> wanted = new ArrayList<>(charts.get(object).toPrettyString().lines().toList());
      List<String> both = List.copyOf(lines);
      lines.removeAll(wanted);
      wanted.removeAll(both);
      assertThat(lines).as("%s: only ours; only the chart's: %s", object, wanted).isEmpty();
      assertThat(ours.get(object)).as(object).isEqualTo(charts.get(object));
    }
  }

  private static void put(Map<String, JsonNode> objects, JsonNode object) {
    String kind = object.path("kind").asText();
    ObjectNode same = (ObjectNode) sorted(object);
    same.remove("status");
    ObjectNode metadata = (ObjectNode) same.get("metadata");
    metadata.retain("name", "namespace", "labels");
    ((ObjectNode) metadata.get("labels"))
        .remove(
            List.of("helm.sh/chart", "app.kubernetes.io/managed-by", "app.kubernetes.io/version"));
    if (kind.equals("Secret") || kind.equals("ConfigMap")) {
      same.remove("data"); // zones and keys, which are resources here
    }
    objects.put(kind + " " + metadata.path("name").asText(), same);
  }

  /** Without what says nothing, in one order, and with numbers as texts. */
  private static JsonNode sorted(JsonNode node) {
    if (node instanceof ArrayNode array) {
      ArrayNode next = JSON.createArrayNode();
      array.forEach(one -> next.add(sorted(one)));
      return next;
    }
    if (!(node instanceof ObjectNode object)) {
      return JSON.getNodeFactory().textNode(node.asText());
    }
    ObjectNode next = JSON.createObjectNode();
    for (String name : new TreeSet<>(object.propertyStream().map(Map.Entry::getKey).toList())) {
      JsonNode field = sorted(object.get(name));
      if (!object.get(name).isNull() && !(field.isContainerNode() && field.isEmpty())) {
        next.set(name, field);
      }
    }
    return next;
  }

  @Test
  void a_cluster_of_which_nothing_is_said_is_the_same() throws IOException {
    assertSame("{}");
  }

  @Test
  void so_is_one_of_which_all_is_said() throws IOException {
    assertSame(
        """
        image: {image: "other.example.com/zonekeeper:v7", imagePullPolicy: Always, imagePullSecrets: [registry]}
        primary:
          replicas: 5
          maxUnavailable: 2
          onePerNode: true
          resources: {requests: {cpu: 1}}
          service:
            type: LoadBalancer
            annotations: {a: b}
            externalTrafficPolicy: Local
            loadBalancerIP: 192.0.2.7
            loadBalancerSourceRanges: [192.0.2.0/24]
        secondary:
          replicas: 4
          maxUnavailable: 3
          resources: {limits: {memory: 1Gi}}
          service: {type: NodePort, nodePort: 30053}
          options: {version: none, rate-limit: "{ responses-per-second 15; }"}
        minInSync: 3
        storage: {size: 3Gi, storageClassName: fast}
        timing: {leaseMillis: 9000}
        pods:
          labels: {team: dns}
          annotations: {who: me}
          nodeSelector: {disk: fast}
          tolerations: [{key: dns, operator: Exists, effect: NoSchedule}]
          priorityClassName: high
          heapMiB: 200
          javaOptions: -Dx=y
          terminationGracePeriodSeconds: 40
          stopDelaySeconds: 10
          serviceAccountName: mine
        access:
          updates: [{podSelector: {matchLabels: {app: writer}}}]
          queries: [{ipBlock: {cidr: 192.0.2.0/24}}]
          http: [{namespaceSelector: {}}]
        """,
        """
        image: {repository: other.example.com/zonekeeper, tag: v7, pullPolicy: Always, pullSecrets: [registry]}
        primaries: {replicas: 5, maxUnavailable: 2, onePerNode: true, resources: {requests: {cpu: 1, memory: null}, limits: null}}
        secondaries:
          replicas: 4
          maxUnavailable: 3
          resources: {requests: null, limits: {memory: 1Gi}}
          options: {version: none, rate-limit: "{ responses-per-second 15; }"}
        minInSync: 3
        storage: {size: 3Gi, storageClassName: fast}
        timing: {leaseMillis: 9000}
        rw:
          type: LoadBalancer
          annotations: {a: b}
          externalTrafficPolicy: Local
          loadBalancerIP: 192.0.2.7
          loadBalancerSourceRanges: [192.0.2.0/24]
        ro: {type: NodePort, nodePort: 30053}
        podLabels: {team: dns}
        podAnnotations:
          {who: me, prometheus.io/scrape: null, prometheus.io/port: null, prometheus.io/path: null}
        nodeSelector: {disk: fast}
        tolerations: [{key: dns, operator: Exists, effect: NoSchedule}]
        priorityClassName: high
        heapMiB: 200
        javaOptions: -Dx=y
        terminationGracePeriodSeconds: 40
        stopDelaySeconds: 10
        serviceAccount: {existing: mine}
        networkPolicy:
          rw:
            - podSelector: {matchLabels: {app: writer}}
            - namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: operator}}
              podSelector: {matchLabels: {app.kubernetes.io/name: zonekeeper-operator}}
            - podSelector: {matchLabels: {app.kubernetes.io/name: zonekeeper-instance}}
          ro: [{ipBlock: {cidr: 192.0.2.0/24}}]
          http: [{namespaceSelector: {}}]
        """);
  }

  @Test
  void so_is_one_without_volumes_and_with_a_single_primary() throws IOException {
    assertSame(
        "primary: {replicas: 1}\nstorage: {type: emptyDir}\naccess: {limited: false}\n",
        "{primaries: {replicas: 1}, minInSync: 1, storage: {type: emptyDir}, networkPolicy: {enabled: false}}");
  }
}
