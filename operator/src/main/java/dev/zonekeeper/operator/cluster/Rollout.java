package dev.zonekeeper.operator.cluster;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.apps.RollingUpdateStatefulSetStrategy;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.api.model.apps.StatefulSetStatus;
import io.fabric8.kubernetes.api.model.apps.StatefulSetUpdateStrategy;
import io.fabric8.kubernetes.client.readiness.Readiness;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;

/**
 * How far a change of the primaries' pods may go. Left to itself, Kubernetes replaces each old pod
 * that is not ready for a moment, also while no new one has ever started. So the set's {@code
 * partition} keeps all others from it until those of the new kind are ready.
 *
 * @param set as it is, or for {@link #first} as it is going to be
 * @param pods those of the cluster
 * @param inSync the names of the members that have all data
 */
public record Rollout(StatefulSet set, List<Pod> pods, Set<String> inSync) {
  private static final String REVISION = "controller-revision-hash";

  /** The number of the first pod that may be replaced now; 0: all. */
  public static int partition(StatefulSet set) {
    return Optional.ofNullable(set.getSpec().getUpdateStrategy())
        .map(StatefulSetUpdateStrategy::getRollingUpdate)
        .map(RollingUpdateStatefulSetStrategy::getPartition)
        .orElse(0);
  }

  /** The partition with which a change begins. */
  public int first() {
    return upTo(_ -> true);
  }

  /** That with which it goes on. */
  public int next() {
    int now = partition(set);
    return numbers().filter(i -> i >= now).allMatch(this::isDone) ? upTo(i -> !isDone(i)) : now;
  }

  /**
   * The last of the old ones; and those that are not ready, as Kubernetes waits for them and the
   * change may be what mends them. But not one that would take acknowledged data along.
   */
  private int upTo(IntPredicate isOld) {
    int last = numbers().filter(isOld).max().orElse(0);
    int broken = numbers().filter(i -> !isReady(i)).min().orElse(last);
    int needed =
        numbers()
            .filter(
                i -> set.getSpec().getVolumeClaimTemplates().isEmpty() && inSync.contains(name(i)))
            .filter(i -> isOld.test(i) && pod(i).isPresent() && !isReady(i))
            .max()
            .orElse(-1);
    return Math.max(Math.min(last, broken), needed + 1);
  }

  private IntStream numbers() {
    return IntStream.range(0, set.getSpec().getReplicas());
  }

  /** The revision in the status is that of the set's pods only when it has been observed. */
  private boolean isDone(int number) {
    StatefulSetStatus status = set.getStatus();
    return status != null
        && set.getMetadata().getGeneration().equals(status.getObservedGeneration())
        && isReady(number)
        && pod(number)
            .map(pod -> pod.getMetadata().getLabels().get(REVISION))
            .filter(revision -> revision.equals(status.getUpdateRevision()))
            .isPresent();
  }

  private boolean isReady(int number) {
    return pod(number).filter(Readiness::isPodReady).isPresent();
  }

  private Optional<Pod> pod(int number) {
    return pods.stream()
        .filter(pod -> pod.getMetadata().getName().equals(name(number)))
        .filter(pod -> !pod.isMarkedForDeletion())
        .findFirst();
  }

  private String name(int number) {
    return set.getMetadata().getName() + "-" + number;
  }
}
