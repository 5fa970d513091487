package dev.zonekeeper.operator;

import dev.zonekeeper.core.Lease;
import dev.zonekeeper.core.MemberId;
import dev.zonekeeper.operator.ClusterUpkeep.Obstacle;
import dev.zonekeeper.operator.cluster.ClusterPlan;
import dev.zonekeeper.operator.cluster.ClusterPlan.Kind;
import dev.zonekeeper.operator.resource.Bind9Cluster;
import dev.zonekeeper.operator.resource.Bind9ClusterStatus;
import dev.zonekeeper.operator.resource.Conditions;
import io.fabric8.kubernetes.api.model.Condition;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.api.model.apps.StatefulSetStatus;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/**
 * How a cluster is, as its resource tells it.
 *
 * @param primaries null while there are none
 * @param secondaries null while there are none
 * @param zones how many DNSZones are on it
 */
record ClusterView(
    ClusterPlan plan,
    StatefulSet primaries,
    StatefulSet secondaries,
    Optional<Lease> lease,
    int zones) {

  static boolean isReady(Bind9ClusterStatus status) {
    return Conditions.find(status, Conditions.READY)
        .filter(ready -> ready.getStatus().equals("True"))
        .isPresent();
  }

  /** Of a server that somebody else runs. */
  static Bind9ClusterStatus external(Bind9Cluster cluster, Condition ready, String address) {
    return new Bind9ClusterStatus(
        List.of(ready),
        cluster.getMetadata().getGeneration(),
        null,
        null,
        null,
        null,
        null,
        null,
        address,
        address,
        null);
  }

  /**
   * The whole status.
   *
   * @param obstacle why the cluster is what it was, whatever the resource says
   */
  Bind9ClusterStatus status(Bind9Cluster cluster, Optional<Obstacle> obstacle, Instant now) {
    List<String> inSync =
        lease.stream().flatMap(l -> l.inSync().stream()).map(MemberId::name).sorted().toList();
    Optional<String> leader = lease.flatMap(Lease::holder);
    return new Bind9ClusterStatus(
        conditions(cluster.getStatus(), obstacle, leader, inSync, now),
        cluster.getMetadata().getGeneration(),
        leader.orElse(null),
        lease.map(Lease::epoch).orElse(null),
        inSync,
        inSync.size(),
        ready(primaries) + "/" + plan.replicas(Kind.PRIMARY),
        ready(secondaries) + "/" + plan.replicas(Kind.SECONDARY),
        service(Kind.PRIMARY),
        service(Kind.SECONDARY),
        zones);
  }

  private String service(Kind kind) {
    return "%s-%s.%s.svc".formatted(plan.name(), kind.service(), plan.namespace());
  }

  private List<Condition> conditions(
      Bind9ClusterStatus before,
      Optional<Obstacle> obstacle,
      Optional<String> leader,
      List<String> inSync,
      Instant now) {
    int wanted = plan.replicas(Kind.PRIMARY);
    boolean isWhole =
        ready(primaries) == wanted
            && inSync.size() == wanted
            && ready(secondaries) == plan.replicas(Kind.SECONDARY)
            && leader.isPresent();
    boolean isChanging = isChanging(primaries) || isChanging(secondaries);
    String members =
        "%d of %d primaries are ready and %d in sync; %d of %d secondaries are ready"
                .formatted(
                    ready(primaries),
                    wanted,
                    inSync.size(),
                    ready(secondaries),
                    plan.replicas(Kind.SECONDARY))
            + unmade(primaries)
            + unmade(secondaries);
    boolean isAnyReady = ready(primaries) > 0; // the Lease of those who are gone names a leader yet
    int copies = Math.min(inSync.size(), ready(primaries)); // the Lease names minInSync, at least
    boolean isWritable = isAnyReady && leader.isPresent() && copies >= plan.minInSync();
    String writes =
        leader.isEmpty() || !isAnyReady
            ? "nobody leads"
            : "%s leads; %d ready and in sync, and an update needs %d"
                .formatted(leader.get(), copies, plan.minInSync());
    return List.of(
        obstacle
            .map(why ->
                Conditions.next(before, Conditions.READY, false, why.reason(), why.message(), now))
            .orElseGet(() ->
                Conditions.next(
                    before,
                    Conditions.READY,
                    isWhole && !isChanging,
                    isChanging ? "Progressing" : isWhole ? "AllReady" : "NotReady",
                    members,
                    now)),
        Conditions.next(
            before,
            "WritesAvailable",
            isWritable,
            isWritable
                ? "LeaderInSync"
                : leader.isEmpty() || !isAnyReady ? "NoLeader" : "TooFewInSync",
            writes,
            now),
        Conditions.next(
            before,
            "Progressing",
            isChanging,
            isChanging ? "PodsReplaced" : "Steady",
            isChanging ? "pods are made or replaced" : "all pods are as they shall be",
            now),
        Conditions.next(
            before,
            "Degraded",
            !isWhole && !isChanging,
            !isWhole && !isChanging ? "MembersMissing" : "None",
            members,
            now));
  }

  /** Why Kubernetes makes none, as for a quota or a policy, is in the set's events alone. */
  private static String unmade(StatefulSet set) {
    if (set == null || set.getStatus() == null) {
      return "";
    }
    int missing =
        set.getSpec().getReplicas() - Objects.requireNonNullElse(set.getStatus().getReplicas(), 0);
    return missing <= 0
        ? ""
        : "; %s lacks %d pod(s): if that lasts, `kubectl describe statefulset %1$s` says why"
            .formatted(set.getMetadata().getName(), missing);
  }

  static int ready(StatefulSet set) {
    return Optional.ofNullable(set)
        .map(StatefulSet::getStatus)
        .map(StatefulSetStatus::getReadyReplicas)
        .orElse(0);
  }

  static boolean isChanging(StatefulSet set) {
    if (set == null || set.getStatus() == null) {
      return true;
    }
    StatefulSetStatus status = set.getStatus();
    int updated = Optional.ofNullable(status.getUpdatedReplicas()).orElse(0);
    return !set.getMetadata().getGeneration().equals(status.getObservedGeneration())
        || updated < set.getSpec().getReplicas();
  }
}
