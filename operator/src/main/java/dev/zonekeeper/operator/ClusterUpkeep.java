package dev.zonekeeper.operator;

import dev.zonekeeper.core.Lease;
import dev.zonekeeper.core.MemberId;
import dev.zonekeeper.kubernetes.Api;
import dev.zonekeeper.kubernetes.RemoteCluster;
import dev.zonekeeper.operator.cluster.Absences;
import dev.zonekeeper.operator.cluster.Changes;
import dev.zonekeeper.operator.cluster.ClusterFiles;
import dev.zonekeeper.operator.cluster.ClusterObjects;
import dev.zonekeeper.operator.cluster.ClusterPlan;
import dev.zonekeeper.operator.cluster.ClusterPlan.Kind;
import dev.zonekeeper.operator.cluster.OptionCheck;
import dev.zonekeeper.operator.cluster.Relapses;
import dev.zonekeeper.operator.cluster.Rollout;
import dev.zonekeeper.operator.resource.Bind9Cluster;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.OwnerReference;
import io.fabric8.kubernetes.api.model.OwnerReferenceBuilder;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import io.fabric8.kubernetes.client.readiness.Readiness;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Keeps the objects of clusters as their resources say. The API server looks at all of a change
 * before any of it is made, and pods are replaced only when one can be missed.
 */
final class ClusterUpkeep {
  private static final String CLUSTER = "zonekeeper.dev/cluster";
  private static final String FIELD_MANAGER = "zonekeeper-operator";
  private static final String WAITING = "Waiting";

  /** On the primaries' set: {@link ClusterPlan#digestOfPrimaries} when it was last applied. */
  private static final String MADE_OF = "zonekeeper.dev/made-of";

  /** After that objects are put right again though nobody has changed the resource. */
  private static final Duration REPEAT = Duration.ofMinutes(1);

  /** So often an object is applied that others change meanwhile, as by writing its status. */
  private static final int TRIES = 10;

  private final KubernetesClient client;
  private final Api api;
  private final Events events;
  private final Map<String, Applied> applied = new ConcurrentHashMap<>();
  private final Absences absences = new Absences();
  private final Relapses relapses = new Relapses();

  private record Applied(Long generation, long at) {}

  /**
   * Why a cluster is not what its resource says.
   *
   * @param reason {@code Refused}: somebody has to change something; {@code Waiting}: it comes to
   *     pass by itself
   */
  record Obstacle(String reason, String message) {
    boolean isWaiting() {
      return reason.equals(WAITING);
    }
  }

  ClusterUpkeep(KubernetesClient client, Api api, Events events) {
    this.client = client;
    this.api = api;
    this.events = events;
  }

  /** The StatefulSet of a kind of members; null: there is none. */
  StatefulSet members(ClusterPlan plan, Kind kind) {
    return client
        .apps()
        .statefulSets()
        .inNamespace(plan.namespace())
        .withName(plan.name(kind))
        .get();
  }

  /** Applies all objects: when the resource is another one, and once in a while. */
  Optional<Obstacle> keep(Bind9Cluster cluster, ClusterPlan plan, Optional<Lease> lease)
      throws IOException, InterruptedException {
    Long generation = cluster.getMetadata().getGeneration();
    Applied last = applied.get(cluster.getMetadata().getUid());
    boolean isNew = last == null || !last.generation.equals(generation);
    StatefulSet primaries = rollOn(plan, members(plan, Kind.PRIMARY), lease);
    boolean isAll =
        isOfSize(primaries, plan, Kind.PRIMARY)
            && isOfSize(members(plan, Kind.SECONDARY), plan, Kind.SECONDARY)
            && client.services().inNamespace(plan.namespace()).withName(plan.name() + "-rw").get()
                != null;
    long now = System.nanoTime();
    if (!isNew && isAll && now - last.at < REPEAT.toNanos()) {
      return Optional.empty();
    }
    try {
      Optional<Obstacle> obstacle = change(cluster, plan, primaries, lease, isNew);
      if (obstacle.isEmpty()) {
        applied.put(cluster.getMetadata().getUid(), new Applied(generation, now));
      }
      return obstacle;
    } catch (IllegalArgumentException damaged) {
      return refused(damaged.getMessage());
    } catch (KubernetesClientException no) {
      return refused(no);
    }
  }

  /** Throws what says nothing of the change itself. */
  private static Optional<Obstacle> refused(KubernetesClientException no) {
    if (no.getCode() < 400 || no.getCode() >= 500) {
      throw no;
    }
    return refused(String.valueOf(no.getMessage()));
  }

  private static Optional<Obstacle> refused(String why) {
    return Optional.of(new Obstacle("Refused", why));
  }

  private static boolean isOfSize(StatefulSet set, ClusterPlan plan, Kind kind) {
    return set != null && set.getSpec().getReplicas() == plan.replicas(kind);
  }

  private Optional<Obstacle> change(
      Bind9Cluster cluster,
      ClusterPlan plan,
      StatefulSet primaries,
      Optional<Lease> lease,
      boolean isNew)
      throws IOException, InterruptedException {
    boolean isFirst = primaries == null && lease.isEmpty();
    boolean hasKey =
        client.secrets().inNamespace(plan.namespace()).withName(plan.name() + "-cluster-key").get()
            != null;
    ClusterFiles files =
        new ClusterFiles(
            plan, name -> client.configMaps().inNamespace(plan.namespace()).withName(name).get());
    Optional<ConfigMap> file = files.last();
    List<Pod> there = pods(plan).toList();
    Changes changes =
        new Changes(
            plan,
            primaries,
            lease,
            file,
            names(there, Readiness::isPodReady),
            names(there, ClusterUpkeep::isWithoutVolume),
            hasKey || isFirst);
    if (plan.needsSpare() && (changes.isSpareAtWork() || isRollToBegin(changes))) {
      return change(cluster, plan.withSpare(), primaries, lease, isNew)
          .or(() -> spareStandsIn(plan));
    }
    Optional<String> refusal = changes.refusal();
    if (refusal.isEmpty() && isNew) {
      refusal = OptionCheck.inWords("secondary.options", OptionCheck.refused(plan.options()));
    }
    int pods = primaries == null ? 0 : primaries.getSpec().getReplicas();
    ClusterObjects objects = ClusterObjects.of(plan, files, pods);
    OwnerReference owner = owner(cluster);
    objects.owned().forEach(one -> one.getMetadata().setOwnerReferences(List.of(owner)));
    Optional<Obstacle> obstacle = refusal.flatMap(ClusterUpkeep::refused);
    if (obstacle.isEmpty() && isNew) {
      try {
        obstacle = rehearse(cluster, plan, primaries, lease, objects);
      } catch (KubernetesClientException no) {
        obstacle = refused(no);
      }
    }
    if (obstacle.isPresent()) {
      if (primaries != null && isOf(plan, primaries)) {
        boolean isWaiting = obstacle.get().isWaiting();
        makeMissing(plan, isWaiting ? objects.besideMembers() : objects.forWrites());
        meanwhile(plan, file, pods, isWaiting);
      }
      return obstacle;
    }
    if (isFirst) {
      make(objects.clusterKey());
    }
    objects.made().forEach(this::make);
    for (HasMetadata object : objects.kept()) {
      HasMetadata _ = apply(object, false);
    }
    Optional<Obstacle> leaving = lease.flatMap(now -> beforePodsGo(plan, pods, now));
    for (HasMetadata object : objects.owned()) {
      if (!isPrimaries(object, plan)) {
        applyOwned(object, cluster);
      } else if (leaving.isEmpty()) {
        object.getMetadata().getAnnotations().put(MADE_OF, plan.digestOfPrimaries());
        partition(plan, (StatefulSet) object, primaries, lease);
        applyOwned(object, cluster);
      }
    }
    objects.unwanted().forEach(one -> client.resource(one).delete());
    return leaving;
  }

  /** Other pods than the primaries' set has begin with as few as can be. */
  private void partition(
      ClusterPlan plan, StatefulSet next, StatefulSet now, Optional<Lease> lease) {
    // Pods without a set may have the only copies.
    if (now != null || (lease.isPresent() && !plan.hasVolumes())) {
      int partition =
          now == null || hasOtherPods(apply(next, true), now)
              ? rollout(plan, next, lease).first()
              : Rollout.partition(now);
      next.getSpec().getUpdateStrategy().getRollingUpdate().setPartition(partition);
    }
  }

  /**
   * The resource may have been deleted with {@code --cascade=orphan} since it was read. An object
   * that was let go, and named it as its owner again, would be collected, and its pods with it.
   */
  private void applyOwned(HasMetadata object, Bind9Cluster owner) {
    for (int left = TRIES; ; left--) {
      HasMetadata there = client.resource(object).get();
      if ((there == null || !there.hasOwnerReferenceFor(owner)) && isDeleted(owner)) {
        return;
      }
      object
          .getMetadata()
          .setResourceVersion(there == null ? null : there.getMetadata().getResourceVersion());
      try {
        HasMetadata _ = apply(object, false);
        return;
      } catch (KubernetesClientException e) {
        if (e.getCode() != HttpURLConnection.HTTP_CONFLICT || left == 1) {
          throw e;
        }
      }
    }
  }

  private boolean isDeleted(Bind9Cluster cluster) {
    Bind9Cluster now = client.resource(cluster).get();
    return now == null
        || now.isMarkedForDeletion()
        || !now.getMetadata().getUid().equals(cluster.getMetadata().getUid());
  }

  /**
   * A change that has begun goes on whatever the resource says now: the next may wait for its end.
   *
   * @return the set as it is then
   */
  private StatefulSet rollOn(ClusterPlan plan, StatefulSet set, Optional<Lease> lease) {
    if (set == null || (Rollout.partition(set) == 0 && !ClusterView.isChanging(set))) {
      absences.none(key(plan));
      return set;
    }
    int next = rollout(plan, set, lease).next();
    return next == Rollout.partition(set)
        ? set
        : client
            .resource(set)
            .patch(
                PatchContext.of(PatchType.JSON_MERGE),
                "{\"spec\":{\"updateStrategy\":{\"rollingUpdate\":{\"partition\":%d}}}}"
                    .formatted(next));
  }

  private Rollout rollout(ClusterPlan plan, StatefulSet set, Optional<Lease> lease) {
    Set<String> inSync =
        lease.stream()
            .flatMap(one -> one.inSync().stream())
            .map(MemberId::name)
            .collect(Collectors.toSet());
    List<Pod> pods = pods(plan).toList();
    Set<String> missing = new HashSet<>();
    for (int i = 0; i < set.getSpec().getReplicas(); i++) {
      missing.add(plan.name(Kind.PRIMARY) + "-" + i);
    }
    pods.forEach(pod -> missing.remove(pod.getMetadata().getName()));
    Instant now = Instant.now();
    Set<String> hopeless = new HashSet<>(absences.lasting(key(plan), missing, now));
    hopeless.addAll(names(pods, pod -> relapses.isStuck(pod, now)));
    return new Rollout(set, pods, inSync, hopeless, now);
  }

  private static String key(ClusterPlan plan) {
    return plan.namespace() + "/" + plan.name();
  }

  /**
   * Who was about to go may lead now, and members follow nobody whom their file lacks. And a lower
   * {@code minInSync} that somebody has named does not wait with the rest: it is wanted for just
   * those members that the change waits for.
   */
  private void meanwhile(ClusterPlan plan, Optional<ConfigMap> file, int pods, boolean isWaiting) {
    int copies =
        isWaiting && plan.spec().minInSync() != null ? plan.minInSync() : Integer.MAX_VALUE;
    file.filter(_ -> pods > 0)
        .flatMap(there -> ClusterObjects.meanwhile(plan, there, pods, copies))
        .ifPresent(back -> apply(back, false));
  }

  private boolean isRollToBegin(Changes changes) {
    ClusterPlan plan = changes.plan();
    StatefulSet now = changes.primaries();
    if (now == null) {
      return changes.mayNewSetReplacePods() && changes.withSpare().refusal().isEmpty();
    }
    return (changes.hasSurplus()
            || ClusterView.ready(now) >= Math.max(1, now.getSpec().getReplicas()))
        && changes.withSpare().refusal().isEmpty()
        && hasOtherPods(apply(ClusterObjects.primaries(plan), true), now);
  }

  private static boolean hasOtherPods(HasMetadata next, StatefulSet now) {
    return next instanceof StatefulSet set
        && !set.getSpec().getTemplate().equals(now.getSpec().getTemplate());
  }

  private static Optional<Obstacle> spareStandsIn(ClusterPlan plan) {
    return Optional.of(
        new Obstacle(
            WAITING,
            "%s-%d stands in while pods are being replaced; if it finds no place, primary.maxUnavailable: 1 does without it, and writes stop for each pod"
                .formatted(plan.name(Kind.PRIMARY), plan.replicas(Kind.PRIMARY))));
  }

  private static boolean isPrimaries(HasMetadata object, ClusterPlan plan) {
    return object instanceof StatefulSet
        && object.getMetadata().getName().equals(plan.name(Kind.PRIMARY));
  }

  /**
   * The cluster file says who shall go, and the leader takes them out of the primary set when those
   * who stay have all data. Until then one of them may come to be the only one who has.
   */
  private static Optional<Obstacle> beforePodsGo(ClusterPlan plan, int pods, Lease lease) {
    List<String> needed =
        IntStream.range(plan.replicas(Kind.PRIMARY), pods)
            .mapToObj(i -> plan.name(Kind.PRIMARY) + "-" + i)
            .filter(name -> lease.primaries().contains(name) || lease.isHeldBy(name))
            .toList();
    return needed.isEmpty()
        ? Optional.empty()
        : Optional.of(
            new Obstacle(
                WAITING,
                "pods go when the leader has taken their members out of the primary set: "
                    + String.join(", ", needed)));
  }

  private Stream<Pod> pods(ClusterPlan plan) {
    return client
        .pods()
        .inNamespace(plan.namespace())
        .withLabel(CLUSTER, plan.name())
        .list()
        .getItems()
        .stream();
  }

  private static boolean isWithoutVolume(Pod pod) {
    return pod.getSpec().getVolumes().stream()
        .anyMatch(volume -> volume.getName().equals("data") && volume.getEmptyDir() != null);
  }

  private static Set<String> names(List<Pod> pods, Predicate<Pod> which) {
    return pods.stream()
        .filter(which)
        .map(pod -> pod.getMetadata().getName())
        .collect(Collectors.toSet());
  }

  private Optional<Obstacle> rehearse(
      Bind9Cluster cluster,
      ClusterPlan plan,
      StatefulSet primaries,
      Optional<Lease> lease,
      ClusterObjects objects)
      throws IOException {
    for (HasMetadata object : objects.all()) {
      HasMetadata there = client.resource(object).get();
      if (there != null && !isOf(plan, there)) {
        return refused(
            "metadata.name: there is a %s %s that is no cluster's; take another name"
                .formatted(object.getKind(), object.getMetadata().getName()));
      }
      if (there instanceof Service now && object instanceof Service next && isClosed(now, next)) {
        return refused(
            "service.type: Service %s is a %s, and its clients would lose it; say the same, and change it when the resource has the cluster"
                .formatted(now.getMetadata().getName(), now.getSpec().getType()));
      }
    }
    boolean isAnother = false;
    for (HasMetadata object : objects.owned()) {
      HasMetadata next = apply(object, true);
      isAnother |= primaries != null && isPrimaries(next, plan) && hasOtherPods(next, primaries);
    }
    return isAnother ? beforePodsAreReplaced(cluster, plan, primaries, lease) : Optional.empty();
  }

  private static boolean isOf(ClusterPlan plan, HasMetadata object) {
    Map<String, String> labels = object.getMetadata().getLabels();
    return labels != null && plan.name().equals(labels.get(CLUSTER));
  }

  /** Whether one that no resource has yet, as of a release of the chart, would lose an address. */
  private static boolean isClosed(Service now, Service next) {
    String type = now.getSpec().getType();
    return now.getMetadata().getOwnerReferences().isEmpty()
        && !type.equals("ClusterIP")
        && !type.equals(next.getSpec().getType());
  }

  /** Who was never whole since the last change may need this one. */
  private Optional<Obstacle> beforePodsAreReplaced(
      Bind9Cluster cluster, ClusterPlan plan, StatefulSet primaries, Optional<Lease> lease)
      throws IOException {
    if (lease.isPresent() && !plan.hasVolumes() && plan.replicas(Kind.PRIMARY) < 2) {
      return refused(
          "primary.replicas: with emptyDir all data is in the pod of the only primary, and that would be replaced; make it 2 or more");
    }
    // The only one is down, or somebody has scaled them to none: nobody could hand the lead over.
    boolean isNobodyToWaitFor =
        primaries.getSpec().getReplicas() <= (plan.hasVolumes() ? 1 : 0)
            && ClusterView.ready(primaries) == 0;
    if (lease.isEmpty() || ClusterView.isChanging(primaries) || isNobodyToWaitFor) {
      return Optional.empty();
    }
    int all = Math.min(primaries.getSpec().getReplicas(), plan.replicas(Kind.PRIMARY));
    int inSync = lease.get().inSync().size();
    if (isToBeMended(plan, primaries, lease.get())) {
      return Optional.empty();
    }
    if (ClusterView.ready(primaries) < all || inSync < all) {
      return Optional.of(
          new Obstacle(
              WAITING,
              "pods are replaced when all primaries are ready and in sync; of %d %d are ready and %d in sync"
                  .formatted(all, ClusterView.ready(primaries), inSync)));
    }
    // Kubernetes replaces them from the highest number down: with the lead at number 0 it moves
    // once, in order, and at the end.
    String first = plan.name(Kind.PRIMARY) + "-0";
    if (lease.get().holder().filter(holder -> !holder.equals(first)).isEmpty()) {
      return Optional.empty();
    }
    if (!lease.get().handoverTo().equals(Optional.of(first))) {
      RemoteCluster.of(api, plan.namespace(), plan.name()).handling().handOver(Optional.of(first));
      events.tell(
          cluster,
          false,
          "LeadMoved",
          "pods are going to be replaced; %s leads until it is replaced last".formatted(first));
    }
    return Optional.of(new Obstacle(WAITING, "the lead goes to " + first));
  }

  /**
   * Whether a primary has not been ready for so long that waiting does not help it, and the change
   * may: more memory, or a toleration for its node. Not if another one may be replaced first and
   * that cost the last copy, or writes though nobody has asked for the change, as after an upgrade
   * of this operator.
   */
  private boolean isToBeMended(ClusterPlan plan, StatefulSet primaries, Lease lease) {
    Set<String> stuck =
        pods(plan)
            .filter(pod -> pod.getMetadata().getName().startsWith(plan.name(Kind.PRIMARY) + "-"))
            .filter(
                pod -> relapses.isStuck(pod, Instant.now()) || Rollout.isStuck(pod, Instant.now()))
            .map(pod -> pod.getMetadata().getName())
            .collect(Collectors.toSet());
    int inSync = lease.inSync().size();
    boolean isDataSafe = inSync > 1 || !primaries.getSpec().getVolumeClaimTemplates().isEmpty();
    String madeOf = primaries.getMetadata().getAnnotations().get(MADE_OF);
    boolean isAskedFor = madeOf != null && !madeOf.equals(plan.digestOfPrimaries());
    boolean isFirst =
        stuck.contains(plan.name(Kind.PRIMARY) + "-" + (primaries.getSpec().getReplicas() - 1));
    return !stuck.isEmpty() && isDataSafe && (isAskedFor || isFirst || inSync != plan.minInSync());
  }

  private static OwnerReference owner(Bind9Cluster cluster) {
    return new OwnerReferenceBuilder()
        .withApiVersion(cluster.getApiVersion())
        .withKind(cluster.getKind())
        .withName(cluster.getMetadata().getName())
        .withUid(cluster.getMetadata().getUid())
        .withController(true)
        .build();
  }

  /** None if one is somebody else's: a binding would give members another's role. */
  private void makeMissing(ClusterPlan plan, List<HasMetadata> objects) {
    List<HasMetadata> missing = new ArrayList<>();
    for (HasMetadata object : objects) {
      HasMetadata there = client.resource(object).get();
      if (there == null) {
        missing.add(object);
      } else if (!isOf(plan, there)) {
        return;
      }
    }
    missing.forEach(this::make);
  }

  private void make(HasMetadata object) {
    try {
      if (client.resource(object).get() == null) {
        var _ = client.resource(object).create();
      }
    } catch (KubernetesClientException e) {
      if (e.getCode() != HttpURLConnection.HTTP_CONFLICT) {
        throw e;
      }
    }
  }

  private HasMetadata apply(HasMetadata object, boolean isRehearsal) {
    return client
        .resource(object)
        .patch(
            new PatchContext.Builder()
                .withPatchType(PatchType.SERVER_SIDE_APPLY)
                .withFieldManager(FIELD_MANAGER)
                .withForce(true)
                .withDryRun(isRehearsal ? List.of("All") : null)
                .build());
  }
}
