package dev.zonekeeper.operator.cluster;

import dev.zonekeeper.operator.cluster.ClusterPlan.Kind;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * All objects of a cluster, but those that its members make.
 *
 * @param clusterKey made for a new cluster, and never again
 * @param made made when they are missing, and then left alone; they outlive the cluster
 * @param kept kept as they are here; they outlive the cluster, too
 * @param owned kept as they are here, and gone with the cluster
 * @param unwanted those that may be there from before
 */
public record ClusterObjects(
    HasMetadata clusterKey,
    List<HasMetadata> made,
    List<HasMetadata> kept,
    List<HasMetadata> owned,
    List<HasMetadata> unwanted) {

  /**
   * In the order in which they are to be made.
   *
   * @param primaries how many pods of that kind there are now
   * @throws IllegalArgumentException the file is damaged
   */
  public static ClusterObjects of(ClusterPlan plan, ClusterFiles files, int primaries) {
    List<HasMetadata> kept = new ArrayList<>();
    if (plan.pods().serviceAccountName() == null) {
      kept.addAll(Protection.account(plan, primaries));
    }
    kept.addAll(files.next());
    List<HasMetadata> owned = new ArrayList<>();
    List<HasMetadata> unwanted = new ArrayList<>();
    boolean isLimited =
        plan.spec().access() == null || !Boolean.FALSE.equals(plan.spec().access().limited());
    for (Kind kind : Kind.values()) {
      owned.add(ClientServices.forClients(plan, kind));
      owned.add(ClientServices.ofMembers(plan, kind));
      owned.add(Protection.budget(plan, kind));
      (isLimited ? owned : unwanted).add(Protection.policy(plan, kind));
    }
    for (Kind kind : Kind.values()) {
      owned.add(Members.of(plan, kind));
    }
    return new ClusterObjects(
        Configuration.clusterKey(plan), Configuration.made(plan), kept, owned, unwanted);
  }

  /**
   * The ConfigMap that is there, for the time in which a change is not made; empty if it needs no
   * other.
   *
   * @param primaries it names at least so many again
   * @param minInSync it asks for at most so many copies
   * @throws IllegalArgumentException it is damaged
   */
  public static Optional<ConfigMap> meanwhile(
      ClusterPlan plan, ConfigMap file, int primaries, int minInSync) {
    return Configuration.meanwhile(plan, file, primaries, minInSync);
  }

  /** The StatefulSet of the primary set alone. */
  public static HasMetadata primaries(ClusterPlan plan) {
    return Members.of(plan, Kind.PRIMARY);
  }

  /** What members that run need to take writes: their account, and the Services. */
  public List<HasMetadata> forWrites() {
    return Stream.concat(
            kept.stream().filter(one -> !(one instanceof ConfigMap)),
            owned.stream().filter(Service.class::isInstance))
        .toList();
  }

  /** All but the members themselves: one that is waited for may need any of it to get ready. */
  public List<HasMetadata> besideMembers() {
    return all().stream().filter(one -> !(one instanceof StatefulSet)).toList();
  }

  /** All that there shall be, but for the cluster key. */
  public List<HasMetadata> all() {
    return Stream.of(made, kept, owned).flatMap(List::stream).toList();
  }
}
