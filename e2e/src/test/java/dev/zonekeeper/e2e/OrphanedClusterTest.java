package dev.zonekeeper.e2e;

import static dev.zonekeeper.e2e.OperatorOnApi.SOON;
import static dev.zonekeeper.e2e.OperatorOnApi.manifest;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.zonekeeper.kubernetes.ApiServer;
import dev.zonekeeper.kubernetes.WithApiServer;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import java.io.IOException;
import java.time.Duration;
import org.junit.jupiter.api.Test;

/** {@code kubectl delete --cascade=orphan}. The test does what the garbage collector would. */
@WithApiServer
class OrphanedClusterTest {
  private static final String NAMESPACE = "orphans";
  private static final int ROUNDS = 4;

  private final ApiServer api;

  OrphanedClusterTest(ApiServer api) {
    this.api = api;
  }

  @Test
  void what_was_let_go_while_the_operator_was_at_work_gets_no_owner_that_is_gone()
      throws IOException {
    try (OperatorOnApi operator = OperatorOnApi.in(api, NAMESPACE)) {
      for (int round = 0; round < ROUNDS; round++) {
        String name = "left-" + round;
        var primaries =
            operator
                .client()
                .apps()
                .statefulSets()
                .inNamespace(NAMESPACE)
                .withName(name + "-primary");
        operator.apply(manifest("Bind9Cluster", name, "secondary: {replicas: 1}"));
        await().atMost(SOON).until(() -> primaries.get() != null);
        operator.awaitSeen(NAMESPACE, "Bind9Cluster", name);

        // It applies all objects again then: this one first, the pods' sets last.
        var service = operator.client().services().inNamespace(NAMESPACE).withName(name + "-rw");
        service.delete();
        await().atMost(SOON).pollInterval(Duration.ofMillis(1)).until(() -> service.get() != null);
        operator.delete("Bind9Cluster", name);
        primaries.patch(
            PatchContext.of(PatchType.JSON_MERGE), "{\"metadata\": {\"ownerReferences\": null}}");
      }
      // By now it has long been through with the first ones.
      assertThat(operator.client().apps().statefulSets().inNamespace(NAMESPACE).list().getItems())
          .filteredOn(set -> set.getMetadata().getName().endsWith("-primary"))
          .hasSize(ROUNDS)
          .allSatisfy(set -> assertThat(set.getMetadata().getOwnerReferences()).isEmpty());
    }
  }
}
