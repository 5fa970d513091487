package dev.zonekeeper.operator.cluster;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodCondition;
import io.fabric8.kubernetes.api.model.apps.RollingUpdateStatefulSetStrategy;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.api.model.apps.StatefulSetStatus;
import io.fabric8.kubernetes.api.model.apps.StatefulSetUpdateStrategy;
import io.fabric8.kubernetes.client.readiness.Readiness;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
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
 * @param hopeless the names of the pods that are stuck though they do not say so: {@link Relapses},
 *     and those that Kubernetes cannot make; below the partition it tries with the old template for
 *     ever
 */
public record Rollout(
    StatefulSet set, List<Pod> pods, Set<String> inSync, Set<String> hopeless, Instant now) {
  private static final String REVISION = "controller-revision-hash";
  static final Duration STUCK = Duration.ofMinutes(5);

  /** The number of the first pod that may be replaced now; 0: all. */
  public static int partition(StatefulSet set) {
    return Optional.ofNullable(set.getSpec().getUpdateStrategy())
        .map(StatefulSetUpdateStrategy::getRollingUpdate)
        .map(RollingUpdateStatefulSetStrategy::getPartition)
        .orElse(0);
  }

  /** Whether it has not been ready for so long that waiting does not help it. */
  public static boolean isStuck(Pod pod, Instant now) {
    String since =
        pod.getStatus().getConditions().stream()
            .filter(condition -> condition.getType().equals("Ready"))
            .map(PodCondition::getLastTransitionTime)
            .filter(Objects::nonNull)
            .findFirst()
            .orElse(pod.getMetadata().getCreationTimestamp());
    return !Readiness.isPodReady(pod) && Instant.parse(since).plus(STUCK).isBefore(now);
  }

  /**
   * The partition with which a change begins. It is tried on no ready pod but the last, and waits
   * as {@link #next} does.
   */
  public int first() {
    if (isOneReadyButOutOfSync()) {
      return set.getSpec().getReplicas();
    }
    return upTo(
        _ -> true, i -> isStuck(i) || numbers().noneMatch(other -> other >= i && isReady(other)));
  }

  /**
   * That with which it goes on. Not while a pod passes for ready that is out of sync: that lasts
   * for most of a minute if its node hangs, and the next one to go may be needed.
   */
  public int next() {
    int partition = partition(set);
    if (!isObserved()) {
      return partition;
    }
    int next = byReadiness(partition);
    return isOneReadyButOutOfSync() ? Math.max(partition, next) : next;
  }

  private boolean isOneReadyButOutOfSync() {
    return numbers().anyMatch(i -> isReady(i) && !isInSync(i));
  }

  private int byReadiness(int partition) {
    if (numbers().anyMatch(i -> isNew(i) && !isReady(i))) {
      // Once it has mended what it may, the others are out of its reach again.
      boolean hasMoreToMend = from(partition).anyMatch(i -> !isNew(i) && !isReady(i));
      return hasMoreToMend
          ? partition
          : from(partition).filter(i -> !isNew(i)).max().orElse(partition - 1) + 1;
    }
    if (from(partition).allMatch(this::isNew)) {
      return upTo(i -> !isNew(i), i -> !isReady(i));
    }
    return Math.min(partition, upTo(i -> !isNew(i), this::isStuck));
  }

  /**
   * The last of the old ones; and those that it may mend, as Kubernetes waits for them. But not one
   * that would take acknowledged data along: before 1.37 Kubernetes replaces the last pod whatever
   * has become of the others.
   */
  private int upTo(IntPredicate isOld, IntPredicate mayMend) {
    int last = numbers().filter(isOld).max().orElse(0);
    int broken = numbers().filter(mayMend).min().orElse(last);
    int needed = numbers().filter(isOld).filter(this::mayHaveTheLastCopy).max().orElse(-1);
    return Math.max(Math.min(last, broken), needed + 1);
  }

  private boolean mayHaveTheLastCopy(int number) {
    if (!set.getSpec().getVolumeClaimTemplates().isEmpty() || pod(number).isEmpty()) {
      return false;
    }
    return isReady(number)
        ? numbers().noneMatch(other -> other != number && isReady(other) && isInSync(other))
        : inSync.contains(name(number));
  }

  private IntStream numbers() {
    return from(0);
  }

  private IntStream from(int number) {
    return IntStream.range(number, set.getSpec().getReplicas());
  }

  /** The revision in the status is that of the set's pods only then. */
  private boolean isObserved() {
    StatefulSetStatus status = set.getStatus();
    return status != null
        && set.getMetadata().getGeneration().equals(status.getObservedGeneration());
  }

  private boolean isNew(int number) {
    return pod(number)
        .map(pod -> pod.getMetadata().getLabels().get(REVISION))
        .filter(revision -> revision.equals(set.getStatus().getUpdateRevision()))
        .isPresent();
  }

  private boolean isStuck(int number) {
    return hopeless.contains(name(number))
        || pod(number).filter(pod -> isStuck(pod, now)).isPresent();
  }

  private boolean isReady(int number) {
    return pod(number).filter(Readiness::isPodReady).isPresent();
  }

  /** Where there is no lease, readiness is all that is known. */
  private boolean isInSync(int number) {
    return inSync.isEmpty() || inSync.contains(name(number));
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
