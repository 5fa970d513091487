package dev.zonekeeper.operator.cluster;

import static dev.zonekeeper.operator.cluster.ClusterPlan.orElse;

import dev.zonekeeper.operator.resource.Placement;
import dev.zonekeeper.operator.resource.Placement.Spread;
import io.fabric8.kubernetes.api.model.PodAffinityTerm;
import io.fabric8.kubernetes.api.model.PodAffinityTermBuilder;
import io.fabric8.kubernetes.api.model.PodAntiAffinity;
import io.fabric8.kubernetes.api.model.PodAntiAffinityBuilder;
import io.fabric8.kubernetes.api.model.PodSpec;
import io.fabric8.kubernetes.api.model.PodSpecBuilder;
import io.fabric8.kubernetes.api.model.TopologySpreadConstraint;
import io.fabric8.kubernetes.api.model.TopologySpreadConstraintBuilder;
import java.util.List;
import java.util.Map;

/**
 * A placement in the words of Kubernetes' scheduler.
 *
 * @param group the labels of the pods that are to be apart
 * @param isOnePerNode whether one that finds no node of its own waits for it
 */
record Scheduling(Placement placement, Map<String, String> group, boolean isOnePerNode) {
  private static final Spread OVER_ZONES =
      new Spread("topology.kubernetes.io/zone", null, null, null);

  /** The same pod, placed so. */
  PodSpec on(PodSpec pod) {
    return new PodSpecBuilder(pod)
        .withNodeSelector(placement.nodeSelector())
        .withTolerations(placement.tolerations())
        .withNewAffinity()
        .withNodeAffinity(placement.nodeAffinity())
        .withPodAntiAffinity(apart())
        .endAffinity()
        .withTopologySpreadConstraints(
            orElse(placement.spread(), List.of(OVER_ZONES)).stream().map(this::constraint).toList())
        .build();
  }

  private PodAntiAffinity apart() {
    PodAffinityTerm sameNode =
        new PodAffinityTermBuilder()
            .withTopologyKey("kubernetes.io/hostname")
            .withNewLabelSelector()
            .withMatchLabels(group)
            .endLabelSelector()
            .build();
    return isOnePerNode
        ? new PodAntiAffinityBuilder()
            .withRequiredDuringSchedulingIgnoredDuringExecution(sameNode)
            .build()
        : new PodAntiAffinityBuilder()
            .addNewPreferredDuringSchedulingIgnoredDuringExecution()
            .withWeight(100)
            .withPodAffinityTerm(sameNode)
            .endPreferredDuringSchedulingIgnoredDuringExecution()
            .build();
  }

  private TopologySpreadConstraint constraint(Spread spread) {
    return new TopologySpreadConstraintBuilder()
        .withMaxSkew(orElse(spread.maxSkew(), 1))
        .withTopologyKey(spread.topologyKey())
        .withWhenUnsatisfiable(orElse(spread.whenUnsatisfiable(), "ScheduleAnyway"))
        .withMinDomains(spread.minDomains())
        .withNewLabelSelector()
        .withMatchLabels(group)
        .endLabelSelector()
        .build();
  }
}
