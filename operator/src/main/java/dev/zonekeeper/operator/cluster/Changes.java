package dev.zonekeeper.operator.cluster;

import dev.zonekeeper.core.Lease;
import dev.zonekeeper.core.MemberId;
import dev.zonekeeper.operator.cluster.ClusterPlan.Kind;
import dev.zonekeeper.operator.resource.Bind9ClusterSpec.Pods;
import dev.zonekeeper.operator.resource.Bind9ClusterSpec.Timing;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaimSpec;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.api.model.SecretVolumeSource;
import io.fabric8.kubernetes.api.model.Volume;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.api.model.apps.StatefulSetStatus;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * What would lose data or writes if a cluster became what its resource says.
 *
 * @param primaries those that are there; null: none
 * @param file the cluster's ConfigMap that is there
 * @param ready the names of the pods that are ready
 * @param withoutVolume the names of those whose data goes with them
 * @param hasClusterKey whether there is the Secret that members sign with
 */
public record Changes(
    ClusterPlan plan,
    StatefulSet primaries,
    Optional<Lease> lease,
    Optional<ConfigMap> file,
    Set<String> ready,
    Set<String> withoutVolume,
    boolean hasClusterKey) {
  private static final Pattern NAME = Pattern.compile("[a-z]([a-z0-9-]{0,40}[a-z0-9])?");

  /** To stop in order, beside the time that load balancers take. */
  private static final int TO_STOP = 17;

  /** What is against it, in a sentence that begins with the field; empty: nothing. */
  public Optional<String> refusal() {
    return Stream.<Supplier<Optional<String>>>of(
            this::name, this::copies, this::times, this::key, this::storage, this::members)
        .map(Supplier::get)
        .flatMap(Optional::stream)
        .findFirst();
  }

  private static Optional<String> when(boolean wrong, String why) {
    return wrong ? Optional.of(why) : Optional.empty();
  }

  private Optional<String> name() {
    return when(
        !NAME.matcher(plan.name()).matches(),
        "metadata.name: expected at most 42 lower-case letters, digits and hyphens that begin with a letter");
  }

  private Optional<String> copies() {
    int all = plan.replicas(Kind.PRIMARY);
    return when(
            plan.minInSync() > all,
            "minInSync: expected 1 to %d, the number of primaries, found %d"
                .formatted(all, plan.minInSync()))
        .or(() -> lease.filter(_ -> primaries != null).flatMap(this::moreCopies));
  }

  /** Members that are not in the primary set yet come in when they have all data. */
  private Optional<String> moreCopies(Lease now) {
    int required = Math.min(plan.minInSync(), now.primaries().size());
    if (required <= Configuration.minInSync(file)) {
      return Optional.empty();
    }
    return when(
            required > now.inSync().size(),
            "minInSync: %d are in sync, and with %d writes would stop; it is done when more are. What is to bring them back must be a change of its own"
                .formatted(now.inSync().size(), plan.minInSync()))
        .or(() ->
            when(
                required >= primaries.getSpec().getReplicas()
                    && !plan.mayStopWrites()
                    && arePodsReplaced(),
                "minInSync: pods are being replaced, and with %d writes would stop for each; it is done when all pods are of one kind"
                    .formatted(plan.minInSync())));
  }

  private Optional<String> times() {
    Pods pods = plan.pods();
    int least = ClusterPlan.orElse(pods.stopDelaySeconds(), 5) + TO_STOP;
    int grace = ClusterPlan.orElse(pods.terminationGracePeriodSeconds(), 30);
    if (grace < least) {
      return Optional.of(
          "pods.terminationGracePeriodSeconds: expected at least %d, stopDelaySeconds and %d to stop in order, found %d"
              .formatted(least, TO_STOP, grace));
    }
    Timing timing = plan.spec().timing();
    if (timing == null) {
      return Optional.empty();
    }
    int lease = ClusterPlan.orElse(timing.leaseMillis(), 5000);
    int renew = ClusterPlan.orElse(timing.renewMillis(), 1000);
    long silence =
        (long) ClusterPlan.orElse(timing.heartbeatMillis(), 250)
            * ClusterPlan.orElse(timing.heartbeatsMissed(), 3);
    return when(
            renew >= lease,
            "timing.renewMillis: expected less than leaseMillis, which is %d, found %d"
                .formatted(lease, renew))
        .or(() ->
            when(
                silence > lease,
                "timing.heartbeatMillis: expected that heartbeatMillis x heartbeatsMissed is at most leaseMillis, which is %d, found %d"
                    .formatted(lease, silence)));
  }

  /** Members with another key do not understand those that are there. */
  private Optional<String> key() {
    if (primaries == null) {
      return when(
          lease.isPresent() && !hasClusterKey,
          "the Secret %s-cluster-key is gone, and the cluster was here before: bring it back, or delete the Lease %s with all volumes"
              .formatted(plan.name(), plan.name()));
    }
    Set<String> mounted =
        primaries.getSpec().getTemplate().getSpec().getVolumes().stream()
            .filter(volume -> Set.of("cluster-key", "keys").contains(volume.getName()))
            .map(Volume::getSecret)
            .map(SecretVolumeSource::getSecretName)
            .collect(Collectors.toSet());
    Set<String> own = Set.of(plan.name() + "-cluster-key", plan.name() + "-keys");
    return when(
            !mounted.equals(own),
            "the cluster has keys in Secrets of its own (%s); copy them into %s, name those as existingSecret in an upgrade of the chart, and then let the resource have it"
                .formatted(String.join(", ", mounted), String.join(", ", own)))
        .or(() ->
            when(
                !hasClusterKey,
                "the Secret %s-cluster-key is gone, and none but the running members know its key: docs/operations/changing-the-cluster-key.md"
                    .formatted(plan.name())));
  }

  /** Kubernetes would refuse it, too, but when half of the objects are changed. */
  private Optional<String> storage() {
    if (primaries == null) {
      return Optional.empty();
    }
    List<PersistentVolumeClaim> claims = primaries.getSpec().getVolumeClaimTemplates();
    boolean hasVolumes = claims != null && !claims.isEmpty();
    if (hasVolumes != plan.hasVolumes()) {
      return Optional.of(cannot("type", hasVolumes ? "pvc" : "emptyDir"));
    }
    if (!hasVolumes) {
      return Optional.empty();
    }
    PersistentVolumeClaimSpec there = claims.getFirst().getSpec();
    Quantity size = there.getResources().getRequests().get("storage");
    Quantity wanted = new Quantity(ClusterPlan.orElse(plan.storage().size(), "1Gi"));
    if (size.getNumericalAmount().compareTo(wanted.getNumericalAmount()) != 0) {
      return Optional.of(cannot("size", size.toString()));
    }
    return Objects.equals(there.getStorageClassName(), plan.storage().storageClassName())
        ? Optional.empty()
        : Optional.of(cannot("storageClassName", there.getStorageClassName()));
  }

  private static String cannot(String field, String there) {
    return "storage.%s: the cluster has %s, and that cannot be changed; docs/kubernetes-storage.md says how to come to another one without losing data"
        .formatted(field, there);
  }

  private Optional<String> members() {
    if (lease.isEmpty()) {
      return Optional.empty();
    }
    Set<String> staying = staying();
    Set<String> inSync =
        lease.get().inSync().stream().map(MemberId::name).collect(Collectors.toSet());
    long left = staying.stream().filter(inSync::contains).filter(ready::contains).count();
    boolean isVolatile = !plan.hasVolumes() || staying.stream().anyMatch(withoutVolume::contains);
    if (primaries == null) {
      return surplusWithoutSet(staying)
          .or(() -> isVolatile ? copiesWithoutSet(staying, inSync, left) : Optional.empty())
          .or(() ->
              when(
                  inSync.stream().noneMatch(staying::contains),
                  "primary.replicas: the last state of the cluster that was here before is with %s: make it so many, and fewer when all are ready"
                      .formatted(String.join(", ", inSync))));
    }
    if (staying.size() >= primaries.getSpec().getReplicas()) {
      return Optional.empty();
    }
    // Those with the highest numbers go, whoever is in sync.
    return when(
            left < plan.minInSync(),
            "primary.replicas: of the %d that would stay %d are ready and in sync, and minInSync is %d; it is done when more are"
                .formatted(staying.size(), left, plan.minInSync()))
        .or(() ->
            when(
                left == plan.minInSync() && !plan.mayStopWrites() && arePodsReplaced(),
                "primary.replicas: pods are being replaced, and the next one would be needed for writes; leave it at %d until all pods are of one kind"
                    .formatted(primaries.getSpec().getReplicas())))
        .or(() ->
            when(
                left == 1 && isVolatile && arePodsReplaced(),
                "primary.replicas: pods are being replaced, and with emptyDir the next one would take all data with it; leave it at %d until all pods are of one kind"
                    .formatted(primaries.getSpec().getReplicas())));
  }

  private Set<String> staying() {
    return IntStream.range(0, plan.replicas(Kind.PRIMARY))
        .mapToObj(i -> plan.name(Kind.PRIMARY) + "-" + i)
        .collect(Collectors.toSet());
  }

  /** A new set would delete them, at a time of its own and whoever is in sync. */
  private Optional<String> surplusWithoutSet(Set<String> staying) {
    return ready.stream()
        .filter(pod -> pod.matches(plan.name(Kind.PRIMARY) + "-[0-9]+") && !staying.contains(pod))
        .max(Comparator.naturalOrder())
        .map(
            "primary.replicas: %s runs without a StatefulSet, and a new one would delete it; leave the number as it was, and make it fewer in a change of its own"
                ::formatted);
  }

  private Optional<String> copiesWithoutSet(Set<String> staying, Set<String> inSync, long left) {
    // The Rollout keeps the only ready pod until another one is ready: in sync.
    // With volumes Kubernetes makes none beside a pod that has no volume.
    boolean areOthersToBeMade =
        !plan.hasVolumes()
            && staying.size() > 1
            && staying.stream().filter(ready::contains).count() == 1;
    return when(
        left < (areOthersToBeMade ? 1 : 2),
        inSync.stream().anyMatch(ready::contains)
            ? "storage.type: pods without a StatefulSet have the data; with emptyDir two that stay must be ready and in sync before they are replaced. To get them, say emptyDir and 2 primaries or more"
            : "a cluster of this name was here before, and with emptyDir there is nothing to go on with: to begin anew, delete the Lease %s and all volumes that it has left"
                .formatted(plan.name()));
  }

  /** The same if there were to be one more primary. */
  public Changes withSpare() {
    return new Changes(
        plan.withSpare(), primaries, lease, file, ready, withoutVolume, hasClusterKey);
  }

  /**
   * Whether all pods run without a set, as in a change of storage, and a new one may replace them
   * by itself. With volumes it does not if they have none.
   */
  public boolean mayNewSetReplacePods() {
    return primaries == null
        && ready.containsAll(staying())
        && !(plan.hasVolumes() && staying().stream().anyMatch(withoutVolume::contains));
  }

  /** Whether there are more primaries than there shall be. */
  public boolean hasSurplus() {
    return primaries != null && primaries.getSpec().getReplicas() > plan.replicas(Kind.PRIMARY);
  }

  /** Whether there is a surplus, and not all are new and ready yet. */
  public boolean isSpareAtWork() {
    return hasSurplus()
        && (arePodsReplaced()
            || !Objects.equals(
                primaries.getStatus().getCurrentRevision(),
                primaries.getStatus().getUpdateRevision()));
  }

  /**
   * A change that has got stuck at the last pod goes on to the others when that one is gone. One
   * that is being taken back has the same revision as before, and pods that are not of it.
   */
  private boolean arePodsReplaced() {
    StatefulSetStatus status = primaries.getStatus();
    return status == null
        || !primaries.getMetadata().getGeneration().equals(status.getObservedGeneration())
        || ClusterPlan.orElse(status.getUpdatedReplicas(), 0) < status.getReplicas();
  }
}
