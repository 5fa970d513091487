package dev.zonekeeper.operator;

import static org.assertj.core.api.Assertions.assertThat;

import dev.zonekeeper.core.Lease;
import dev.zonekeeper.core.MemberId;
import dev.zonekeeper.operator.cluster.ClusterPlan;
import dev.zonekeeper.operator.resource.Bind9Cluster;
import dev.zonekeeper.operator.resource.Bind9ClusterSpec;
import dev.zonekeeper.operator.resource.Bind9ClusterStatus;
import io.fabric8.kubernetes.api.model.Condition;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ClusterViewTest {
  private static final ClusterPlan PLAN =
      new ClusterPlan(
          "dns",
          "demo",
          Serialization.unmarshal("minInSync: 2", Bind9ClusterSpec.class),
          "image",
          "home");

  private static StatefulSet members(int all, int updated, int ready) {
    return members(all, all, updated, ready);
  }

  private static StatefulSet members(int all, int made, int updated, int ready) {
    return Serialization.unmarshal(
        """
        metadata: {name: set, generation: 1}
        spec: {replicas: %d}
        status: {observedGeneration: 1, replicas: %d, updatedReplicas: %d, readyReplicas: %d}
        """
            .formatted(all, made, updated, ready),
        StatefulSet.class);
  }

  private static Lease lease(int inSync) {
    Set<MemberId> members =
        IntStream.range(0, inSync)
            .mapToObj(i -> new MemberId("demo-primary-" + i, "a"))
            .collect(Collectors.toSet());
    return new Lease(
        Optional.of("demo-primary-0"),
        1,
        1,
        Instant.EPOCH,
        Duration.ofSeconds(5),
        members,
        Optional.empty());
  }

  @Test
  void the_status_says_where_to_look_for_pods_that_kubernetes_does_not_make() {
    ClusterView view =
        new ClusterView(PLAN, members(3, 2, 2, 2), members(2, 2, 2), Optional.of(lease(2)), 0);

    Bind9ClusterStatus status = view.status(new Bind9Cluster(), Optional.empty(), Instant.EPOCH);

    assertThat(status.conditions().getFirst().getMessage())
        .endsWith(
            "ready; set lacks 1 pod(s): if that lasts, `kubectl describe statefulset set` says why");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          # primaries that are new, ready, in sync; secondaries ready | Ready | WritesAvailable | what is true
          3 | 3 | 3 | 2 | AllReady    | LeaderInSync | Ready WritesAvailable
          3 | 3 | 3 | 1 | NotReady    | LeaderInSync | WritesAvailable Degraded
          3 | 3 | 2 | 2 | NotReady    | LeaderInSync | WritesAvailable Degraded
          3 | 1 | 1 | 2 | NotReady    | TooFewInSync | Degraded
          3 | 1 | 2 | 2 | NotReady    | TooFewInSync | Degraded
          3 | 0 | 3 | 2 | NotReady    | NoLeader     | Degraded
          1 | 2 | 2 | 2 | Progressing | LeaderInSync | WritesAvailable Progressing
          """)
  void conditions_say_how_the_members_are(
      int updated,
      int ready,
      int inSync,
      int secondaries,
      String whyReady,
      String whyWrites,
      String holds) {
    ClusterView view =
        new ClusterView(
            PLAN,
            members(3, updated, ready),
            members(2, 2, secondaries),
            Optional.of(lease(inSync)),
            0);

    Bind9ClusterStatus status = view.status(new Bind9Cluster(), Optional.empty(), Instant.EPOCH);

    assertThat(status.conditions())
        .extracting(Condition::getReason)
        .startsWith(whyReady, whyWrites);
    assertThat(status.conditions())
        .filteredOn(one -> one.getStatus().equals("True"))
        .extracting(Condition::getType)
        .containsExactly(holds.split(" ", -1));
    assertThat(status.primaries()).isEqualTo(ready + "/3");
    assertThat(status.inSync()).hasSize(inSync);
  }
}
