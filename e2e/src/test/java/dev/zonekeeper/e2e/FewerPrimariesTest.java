package dev.zonekeeper.e2e;

import static dev.zonekeeper.e2e.OperatorOnApi.SOON;
import static dev.zonekeeper.e2e.OperatorOnApi.manifest;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import dev.zonekeeper.kubernetes.ApiServer;
import dev.zonekeeper.kubernetes.WithApiServer;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;

/**
 * In which order the operator takes primaries away. The test writes what members and kubelets
 * would, so each moment lasts as long as it is looked at.
 */
@WithApiServer
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class FewerPrimariesTest {
  private static final String NAMESPACE = "fewer";
  private static final PatchContext MERGE = PatchContext.of(PatchType.JSON_MERGE);

  private final ApiServer api;
  private OperatorOnApi operator;
  private String cluster;

  FewerPrimariesTest(ApiServer api) {
    this.api = api;
  }

  @BeforeAll
  void anOperator() throws Exception {
    operator = OperatorOnApi.in(api, NAMESPACE);
  }

  /** None of them is ever ready, so the operator would look at each every two seconds. */
  @AfterEach
  void withoutItsCluster() {
    operator.delete("Bind9Cluster", cluster);
  }

  @AfterAll
  void close() {
    operator.close();
  }

  @Test
  void pods_go_when_their_members_are_out_of_the_primary_set() {
    threePrimaries("orderly", "");

    declare("primary: {replicas: 1}");

    awaitMessage("out of the primary set: orderly-primary-1, orderly-primary-2");
    assertThat(primaries().at("/spec/replicas").asInt()).isEqualTo(3);
    assertThat(clusterFile()).contains("\"primaries\" : 1");

    leaseOf(1, 1);

    await().atMost(SOON).until(() -> primaries().at("/spec/replicas").asInt() == 1);
  }

  @Test
  void they_are_called_back_while_too_few_of_those_who_stay_are_in_sync() {
    threePrimaries("recalled", "");
    declare("primary: {replicas: 2}");
    awaitMessage("out of the primary set");

    leaseOf(3, 1);

    awaitMessage("of the 2 that would stay 1 are ready and in sync");
    assertThat(clusterFile()).contains("\"primaries\" : 3");
  }

  @Test
  void the_only_pod_that_would_have_the_data_is_not_replaced() {
    String storage = "storage: {type: emptyDir}";
    threePrimaries("volatile", storage);
    JsonNode before = primaries().at("/spec");

    declare("primary: {replicas: 1, resources: {requests: {cpu: 1m}}}, " + storage);

    awaitMessage("with emptyDir all data is in the pod of the only primary");
    assertThat(primaries().at("/spec")).isEqualTo(before);
  }

  @Test
  void nor_by_a_change_that_had_got_stuck_though_writes_may_stop() {
    String storage = "storage: {type: emptyDir}";
    threePrimaries("last", storage);
    podsUpToDate(1);

    declare("primary: {replicas: 1, maxUnavailable: 1}, " + storage);

    awaitMessage("the next one would take all data with it");
    assertThat(primaries().at("/spec/replicas").asInt()).isEqualTo(3);
  }

  @Test
  void pods_without_a_set_get_one_with_an_empty_dir_when_two_have_the_data() {
    threePrimaries("orphans", "");
    leaseOf(3, 1);
    declare("storage: {type: emptyDir}");
    awaitMessage("the cluster has pvc");

    deleteBothSets();

    awaitMessage("pods without a StatefulSet have the data");
    leaseOf(3, 2);
    await().atMost(SOON).until(() -> primaries().has("spec"));
  }

  @Test
  void or_when_one_has_it_and_the_others_are_gone_and_that_one_stays_as_it_is() {
    primaries("survivor", 1, "");
    leaseOf(3, 3);
    declare("storage: {type: emptyDir}");
    awaitMessage("the cluster has pvc");

    deleteBothSets();

    await().atMost(SOON).until(() -> primaries().has("spec"));
    assertThat(primaries().at("/spec/updateStrategy/rollingUpdate/partition").asInt()).isPositive();
  }

  @Test
  void pods_without_a_set_do_not_get_a_smaller_one() {
    threePrimaries("smaller", "storage: {type: emptyDir}");
    declare("primary: {replicas: 1}");
    awaitMessage("the cluster has emptyDir");

    deleteBothSets();

    awaitMessage("smaller-primary-2 runs without a StatefulSet");
    declare("primary: {replicas: 3}");
    await().atMost(SOON).until(() -> primaries().has("spec"));
  }

  @Test
  void the_only_pod_on_an_empty_dir_gets_no_set_with_volumes() {
    primaries("only", 1, "primary: {replicas: 1}, storage: {type: emptyDir}");
    declare("primary: {replicas: 3}");
    awaitMessage("the cluster has emptyDir");

    operator.deleteIn(NAMESPACE, "apps/v1", "StatefulSet", "only-primary");

    awaitMessage("say emptyDir and 2 primaries or more");
  }

  @Test
  void none_goes_at_which_a_change_has_got_stuck_if_the_next_one_is_needed() {
    threePrimaries("stuck", "");
    podsUpToDate(1);

    declare("primary: {replicas: 2}");

    awaitMessage("pods are being replaced");
    assertThat(primaries().at("/spec/replicas").asInt()).isEqualTo(3);
  }

  @Test
  void a_spare_one_stands_in_while_the_pods_of_two_are_replaced() {
    primaries("spare", 2, "primary: {replicas: 2}");

    declare("primary: {replicas: 2}, pods: {heapMiB: 100}");

    awaitMessage("spare-primary-2 stands in");
    assertThat(primaries().at("/spec/replicas").asInt()).isEqualTo(3);
    assertThat(clusterFile()).contains("\"primaries\" : 3", "\"minInSync\" : 2");

    leaseOf(3, 3);
    await()
        .atMost(SOON)
        .untilAsserted(() -> {
          podsUpToDate(3); // as the StatefulSet's controller would, of each generation
          assertThat(operator.message("Bind9Cluster", cluster))
              .contains("out of the primary set: spare-primary-2");
        });
    leaseOf(2, 2);
    await().atMost(SOON).until(() -> primaries().at("/spec/replicas").asInt() == 2);
  }

  @Test
  void so_it_does_if_their_set_is_made_anew_for_other_storage() {
    primaries("grown", 2, "primary: {replicas: 2}");
    declare("primary: {replicas: 2}, storage: {size: 2Gi}, pods: {heapMiB: 100}");
    awaitMessage("the cluster has 1Gi");

    deleteBothSets();

    awaitMessage("grown-primary-2 stands in");
    assertThat(primaries().at("/spec/replicas").asInt()).isEqualTo(3);
  }

  @Test
  void so_it_does_if_the_second_comes_with_that_change() {
    primaries("second", 1, "primary: {replicas: 1}");

    declare("primary: {replicas: 2}, pods: {heapMiB: 100}");

    awaitMessage("second-primary-2 stands in");
    awaitPartition(1);
    assertThat(primaries().at("/spec/replicas").asInt()).isEqualTo(3);
  }

  @Test
  void a_change_reaches_the_next_pod_when_the_last_is_new_also_while_another_is_refused() {
    threePrimaries("stepwise", "");
    declare("pods: {heapMiB: 100}");
    awaitPartition(2);
    podsUpToDate(1);
    declare("pods: {heapMiB: 100}, storage: {type: emptyDir}");
    awaitMessage("the cluster has pvc");

    var _ =
        operator
            .client()
            .pods()
            .inNamespace(NAMESPACE)
            .withName("stepwise-primary-2")
            .patch(MERGE, "{\"metadata\": {\"labels\": {\"controller-revision-hash\": \"new\"}}}");

    awaitPartition(1);
  }

  private void deleteBothSets() {
    operator.deleteIn(NAMESPACE, "apps/v1", "StatefulSet", cluster + "-secondary");
    operator.deleteIn(NAMESPACE, "apps/v1", "StatefulSet", cluster + "-primary");
  }

  private void awaitPartition(int number) {
    String field = "/spec/updateStrategy/rollingUpdate/partition";
    await().atMost(SOON).until(() -> primaries().at(field).asInt() == number);
  }

  @Test
  void a_spare_one_without_a_place_goes_when_writes_may_stop() {
    primaries("crowded", 2, "primary: {replicas: 2}");
    declare("primary: {replicas: 2}, pods: {heapMiB: 100}");
    awaitMessage("stands in");

    declare("primary: {replicas: 2, maxUnavailable: 1}, pods: {heapMiB: 100}");

    await().atMost(SOON).until(() -> primaries().at("/spec/replicas").asInt() == 2);
  }

  @Test
  void one_that_is_about_to_go_is_called_back_for_the_next_change() {
    threePrimaries("again", "");
    declare("primary: {replicas: 2}");
    awaitMessage("out of the primary set");
    leaseOf(3, 2);

    declare("primary: {replicas: 2}, pods: {heapMiB: 100}");

    awaitMessage("of 3 3 are ready and 2 in sync");
    assertThat(clusterFile()).contains("\"primaries\" : 3");
  }

  @Test
  void a_spare_one_that_cannot_go_does_not_hold_up_the_change_that_mends_another() {
    threePrimaries("mended", "");
    podIs("mended-primary-1", "False");
    declare("primary: {replicas: 2}");
    awaitMessage("of the 2 that would stay 1 are ready and in sync");
    JsonNode before = primaries().at("/spec/template");

    declare("primary: {replicas: 2}, pods: {heapMiB: 100}");

    awaitMessage("mended-primary-2 stands in");
    assertThat(primaries().at("/spec/template")).isNotEqualTo(before);
    assertThat(primaries().at("/spec/replicas").asInt()).isEqualTo(3);
  }

  /** As after a typo in the image: waiting only makes the outage longer. */
  @Test
  void the_change_of_a_single_primary_that_is_down_does_not_wait_for_it() {
    primaries("single", 1, "primary: {replicas: 1}");
    podsUpToDate(1, "0");
    JsonNode before = primaries().at("/spec/template");

    declare("primary: {replicas: 1}, pods: {heapMiB: 100}");

    await().atMost(SOON).until(() -> !primaries().at("/spec/template").equals(before));
  }

  @Test
  void nor_does_one_that_asks_for_more_primaries_too() {
    primaries("lonely", 1, "primary: {replicas: 1}");
    var _ = operator.client().pods().inNamespace(NAMESPACE).withName("lonely-primary-0").delete();
    podsUpToDate(1, "0");
    JsonNode before = primaries().at("/spec/template");

    declare("primary: {replicas: 3}, pods: {heapMiB: 100}");

    await().atMost(SOON).until(() -> !primaries().at("/spec/template").equals(before));
    assertThat(primaries().at("/spec/updateStrategy/rollingUpdate/partition").asInt()).isZero();
  }

  @Test
  void primaries_that_were_scaled_to_none_come_back_though_a_change_waits_for_the_lead() {
    threePrimaries("asleep", "");
    declare("storage: {type: emptyDir}"); // while it is refused, the set is left alone
    awaitMessage("the cluster has pvc");
    var _ =
        operator
            .client()
            .leases()
            .inNamespace(NAMESPACE)
            .withName("asleep")
            .patch(MERGE, "{\"spec\": {\"holderIdentity\": \"asleep-primary-1\"}}");
    var _ =
        operator
            .client()
            .apps()
            .statefulSets()
            .inNamespace(NAMESPACE)
            .withName("asleep-primary")
            .patch(MERGE, "{\"spec\": {\"replicas\": 0}}");

    podsUpToDate(0);

    declare("pods: {heapMiB: 100}");

    await().atMost(SOON).until(() -> primaries().at("/spec/replicas").asInt() == 3);
  }

  @Test
  void nor_are_more_copies_asked_for_than_there_are() {
    threePrimaries("greedy", "");
    leaseOf(3, 2);

    declare("primary: {replicas: 5}, minInSync: 3");

    awaitMessage("2 are in sync, and with 3 writes would stop");
    leaseOf(3, 3);
    await().atMost(SOON).until(() -> primaries().at("/spec/replicas").asInt() == 5);
  }

  @Test
  void nor_all_that_there_are_between_two_pods_that_are_replaced() {
    threePrimaries("between", "");
    podsUpToDate(1);

    declare("minInSync: 3");

    awaitMessage("with 3 writes would stop for each");
    assertThat(clusterFile()).contains("\"minInSync\" : 2");
    podsUpToDate(3);
    await().atMost(SOON).until(() -> clusterFile().contains("\"minInSync\" : 3"));
  }

  @Test
  void nor_by_going_back_to_the_default() {
    threePrimaries("reverted", "minInSync: 1");
    leaseOf(3, 1);

    declare("primary: {replicas: 3}");

    awaitMessage("1 are in sync, and with 2 writes would stop");
  }

  @Test
  void fewer_copies_do_not_wait_with_a_change_of_pods() {
    threePrimaries("urgent", "");
    leaseOf(3, 1);
    declare("pods: {heapMiB: 100}");
    awaitMessage("pods are replaced when all primaries are ready and in sync");
    JsonNode before = primaries().at("/spec");

    declare("pods: {heapMiB: 100}, minInSync: 1");

    await().atMost(SOON).until(() -> clusterFile().contains("\"minInSync\" : 1"));
    assertThat(primaries().at("/spec")).isEqualTo(before);
  }

  @Test
  void nor_does_what_somebody_deletes_meanwhile() {
    threePrimaries("bereft", "");
    leaseOf(3, 2);
    declare("pods: {heapMiB: 100}");
    awaitMessage("pods are replaced when all primaries are ready and in sync");

    for (String[] it :
        List.of(
            new String[] {"v1", "Service", "bereft-rw"},
            new String[] {"v1", "ConfigMap", "bereft"},
            new String[] {"policy/v1", "PodDisruptionBudget", "bereft-primary"},
            new String[] {"rbac.authorization.k8s.io/v1", "RoleBinding", "bereft"})) {
      operator.deleteIn(NAMESPACE, it[0], it[1], it[2]);
      await().atMost(SOON).until(() -> operator.getIn(NAMESPACE, it[0], it[1], it[2]).has("kind"));
    }
  }

  @Test
  void a_service_comes_back_also_beside_a_change_that_the_api_server_refuses() {
    threePrimaries("denied", "");
    declare("secondary: {service: {annotations: {'no name': x}}}");
    awaitMessage("Invalid value");

    operator.deleteIn(NAMESPACE, "v1", "Service", "denied-rw");

    await()
        .atMost(SOON)
        .until(() -> operator.getIn(NAMESPACE, "v1", "Service", "denied-rw").has("kind"));
  }

  @Test
  void a_change_that_may_mend_a_pod_is_made_also_if_no_operator_ran_when_it_was_asked_for() {
    threePrimaries("patient", "");
    podIs("patient-primary-1", "False");
    leaseOf(3, 2);
    JsonNode before = primaries().at("/spec/template");
    operator.stop();
    declare("pods: {heapMiB: 100}");

    operator.start();

    await().atMost(SOON).until(() -> !primaries().at("/spec/template").equals(before));
  }

  @Test
  void but_no_other_field_lets_the_pods_of_another_operator_in() {
    threePrimaries("unasked", "");
    podIs("unasked-primary-1", "False");
    leaseOf(3, 2);
    operator.stop();
    var _ =
        operator
            .client()
            .apps()
            .statefulSets()
            .inNamespace(NAMESPACE)
            .withName("unasked-primary")
            .patch(
                PatchContext.of(PatchType.JSON),
                """
                [{"op": "replace", "path": "/spec/template/spec/containers/0/image", "value": "earlier"}]
                """);
    podsUpToDate(3);
    declare("secondary: {replicas: 1}");

    operator.start();

    awaitMessage("pods are replaced when all primaries are ready and in sync");
  }

  @Test
  void a_lease_that_nobody_renews_promises_no_writes() {
    threePrimaries("forsaken", "");

    await()
        .atMost(SOON)
        .untilAsserted(() -> {
          JsonNode status =
              operator
                  .getIn(NAMESPACE, "zonekeeper.dev/v1alpha1", "Bind9Cluster", cluster)
                  .path("status");
          assertThat(status.path("inSync")).hasSize(3);
          assertThat(status.path("primaries").asText()).isEqualTo("3/3");
          assertThat(status.findValuesAsText("reason")).contains("NoLeader");
        });
  }

  private void threePrimaries(String name, String more) {
    primaries(name, 3, more);
  }

  private void primaries(String name, int count, String more) {
    cluster = name;
    declare(more);
    await().atMost(SOON).until(() -> primaries().has("spec"));
    members(count).forEach(this::readyPod);
    podsUpToDate(count);
    leaseOf(count, count);
  }

  private void declare(String spec) {
    operator.apply(manifest("Bind9Cluster", cluster, spec));
  }

  private void awaitMessage(String words) {
    await()
        .atMost(SOON)
        .untilAsserted(() -> assertThat(operator.message("Bind9Cluster", cluster)).contains(words));
  }

  private String clusterFile() {
    return operator.getIn(NAMESPACE, "v1", "ConfigMap", cluster).at("/data/cluster.json").asText();
  }

  private JsonNode primaries() {
    return operator.getIn(NAMESPACE, "apps/v1", "StatefulSet", cluster + "-primary");
  }

  private List<String> members(int count) {
    return IntStream.range(0, count).mapToObj(i -> cluster + "-primary-" + i).toList();
  }

  private void podsUpToDate(int count) {
    podsUpToDate(count, primaries().at("/spec/replicas").asText());
  }

  private void podsUpToDate(int count, String ready) {
    var _ =
        operator
            .client()
            .apps()
            .statefulSets()
            .inNamespace(NAMESPACE)
            .withName(cluster + "-primary")
            .subresource("status")
            .patch(
                MERGE,
                """
                {"status": {"observedGeneration": %1$s, "replicas": %2$s, "readyReplicas": %4$s, "updatedReplicas": %3$d,
                  "currentRevision": "new", "updateRevision": "new"}}
                """
                    .formatted(
                        primaries().at("/metadata/generation"),
                        primaries().at("/spec/replicas"),
                        count,
                        ready));
  }

  private void readyPod(String name) {
    boolean hasVolumes = !primaries().at("/spec/volumeClaimTemplates").isEmpty();
    operator.apply(
        """
        apiVersion: v1
        kind: Pod
        metadata: {name: %s, labels: {zonekeeper.dev/cluster: %s}}
        spec: {serviceAccountName: %2$s, containers: [{name: zonekeeper, image: none}], volumes: [%3$s]}
        """
            .formatted(name, cluster, hasVolumes ? "" : "{name: data, emptyDir: {}}"));
    podIs(name, "True");
  }

  /** For a long time. */
  private void podIs(String name, String ready) {
    var _ =
        operator
            .client()
            .pods()
            .inNamespace(NAMESPACE)
            .withName(name)
            .subresource("status")
            .patch(
                MERGE,
                """
                {"status": {"conditions": [{"type": "Ready", "status": "%s", "lastTransitionTime": "2026-01-01T00:00:00Z"}]}}
                """
                    .formatted(ready));
  }

  /** The first of them leads. */
  private void leaseOf(int count, int inSync) {
    List<String> all = members(count);
    operator.apply(
        """
        apiVersion: coordination.k8s.io/v1
        kind: Lease
        metadata:
          name: %s
          annotations:
            zonekeeper.dev/revision: "1"
            zonekeeper.dev/primaries: %s
            zonekeeper.dev/in-sync: %s
        spec: {holderIdentity: %s, leaseTransitions: 1, leaseDurationSeconds: 5, renewTime: "2026-01-01T00:00:00.000000Z"}
        """
            .formatted(
                cluster,
                String.join(",", all),
                all.stream().limit(inSync).map(one -> one + "=1").collect(Collectors.joining(",")),
                all.getFirst()));
  }
}
