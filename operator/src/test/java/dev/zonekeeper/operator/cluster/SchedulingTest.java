package dev.zonekeeper.operator.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import dev.zonekeeper.operator.cluster.ClusterPlan.Kind;
import dev.zonekeeper.operator.resource.Bind9ClusterSpec;
import io.fabric8.kubernetes.api.model.PodSpec;
import io.fabric8.kubernetes.api.model.Toleration;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.util.Map;
import org.junit.jupiter.api.Test;

class SchedulingTest {
  private static PodSpec pod(Kind kind) {
    Bind9ClusterSpec spec =
        Serialization.unmarshal(
            """
            pods:
              nodeSelector: {disk: fast, pool: any}
              tolerations: [{key: dns}]
            primary:
              placement:
                nodeSelector: {pool: inner}
                nodeAffinity:
                  requiredDuringSchedulingIgnoredDuringExecution:
                    nodeSelectorTerms: [{matchExpressions: [{key: spot, operator: DoesNotExist}]}]
                spread: [{topologyKey: rack, whenUnsatisfiable: DoNotSchedule, minDomains: 3}]
            secondary:
              placement: {tolerations: [{key: edge}], spread: []}
            """,
            Bind9ClusterSpec.class);
    return Members.of(new ClusterPlan("dns", "demo", spec, "image", "home"), kind)
        .getSpec()
        .getTemplate()
        .getSpec();
  }

  @Test
  void each_kind_of_members_has_its_own_nodes_beside_those_of_all() {
    PodSpec primary = pod(Kind.PRIMARY);
    PodSpec secondary = pod(Kind.SECONDARY);

    assertThat(primary.getNodeSelector()).isEqualTo(Map.of("disk", "fast", "pool", "inner"));
    assertThat(primary.getTolerations()).extracting(Toleration::getKey).containsExactly("dns");
    assertThat(primary.getAffinity().getNodeAffinity().toString()).contains("spot");
    assertThat(secondary.getNodeSelector()).isEqualTo(Map.of("disk", "fast", "pool", "any"));
    assertThat(secondary.getTolerations())
        .extracting(Toleration::getKey)
        .containsExactly("dns", "edge");
    assertThat(secondary.getAffinity().getNodeAffinity()).isNull();
  }

  @Test
  void members_are_spread_among_their_own_kind_over_what_is_said_or_over_nothing() {
    assertThat(pod(Kind.PRIMARY).getTopologySpreadConstraints())
        .singleElement()
        .satisfies(spread -> {
          assertThat(spread.getTopologyKey()).isEqualTo("rack");
          assertThat(spread.getWhenUnsatisfiable()).isEqualTo("DoNotSchedule");
          assertThat(spread.getMinDomains()).isEqualTo(3);
          assertThat(spread.getLabelSelector().getMatchLabels())
              .containsEntry("zonekeeper.dev/kind", "primary");
        });
    assertThat(pod(Kind.SECONDARY).getTopologySpreadConstraints()).isEmpty();
  }
}
