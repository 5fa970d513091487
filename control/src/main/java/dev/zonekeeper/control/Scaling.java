package dev.zonekeeper.control;

import dev.zonekeeper.cluster.config.ClusterFile;
import java.util.List;

/**
 * What to do on Kubernetes in the place of adding or removing a member. There members are pods, and
 * their number is said by whoever made the cluster, who would undo what a command did.
 */
public final class Scaling {
  private Scaling() {}

  /** How to get one more member of that kind, in one line. */
  public static String toAdd(ClusterFile cluster, ClusterFile.Kind kind) {
    return to(cluster, kind, of(cluster, kind).size() + 1);
  }

  /** How to be rid of that member, or of its data, in one line. */
  public static String toRemove(ClusterFile cluster, ClusterFile.Member member) {
    List<ClusterFile.Member> alike = of(cluster, member.kind());
    int left = alike.size() - 1;
    if (member.kind() == ClusterFile.Kind.PRIMARY && left < cluster.minInSync()) {
      return "updates need %d primary members (minInSync), and without %s there would be %d"
          .formatted(cluster.minInSync(), member.name(), left);
    }
    String fewer = to(cluster, member.kind(), left);
    return member.name().equals(alike.getLast().name())
        ? fewer
        : ("%s. That takes away %s, the last one; to have %3$s begin anew while the others are in"
                + " sync: kubectl delete pvc data-%3$s --wait=false; kubectl delete pod %3$s")
            .formatted(fewer, alike.getLast().name(), member.name());
  }

  private static List<ClusterFile.Member> of(ClusterFile cluster, ClusterFile.Kind kind) {
    return cluster.members().stream().filter(member -> member.kind() == kind).toList();
  }

  private static String to(ClusterFile cluster, ClusterFile.Kind kind, int replicas) {
    return ("on Kubernetes members are pods: set %s.replicas to %d in your values and run helm"
            + " upgrade, or, with the operator, spec.%s.replicas of Bind9Cluster %s (not: kubectl"
            + " scale)")
        .formatted(
            kind == ClusterFile.Kind.PRIMARY ? "primaries" : "secondaries",
            replicas,
            kind.word(),
            cluster.name());
  }
}
