package dev.zonekeeper.campaign.pods;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.zonekeeper.campaign.fault.FaultKind;
import dev.zonekeeper.campaign.fault.Injection;
import dev.zonekeeper.kubernetes.RemoteCluster;
import dev.zonekeeper.kubernetes.RemotePod;
import java.io.IOException;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.random.RandomGenerator;

/**
 * What is done to a cluster's release, each as its page in docs/ says. Afterwards the values are
 * what they were, but for the members' key.
 */
final class ReleaseFaults {
  /** Of all that a campaign makes. */
  static final String OURS = "zonekeeper-campaign";

  /** With these the first new pod is never ready. */
  private static final List<String> MISTAKES =
      List.of(
          "{\"image\": {\"tag\": \"no-such-tag\", \"digest\": \"\"}}",
          "{\"primaries\": {\"resources\": {\"requests\": {\"memory\": \"24Mi\"}, \"limits\": {\"memory\": \"24Mi\"}}}}",
          "{\"nodeSelector\": {\"zonekeeper.dev/no-such-label\": \"x\"}}");

  private static final String KEY_AND_ZONE =
      """
      {"zones": [{"name": "%1$s.test"}],
       "keys": {"clients": [{"name": "campaign-guest", "grants": [{"zone": "%1$s.test", "rule": "zonesub ANY"}]}]}}
      """
          .formatted(OURS);

  private final Platform platform;
  private final RemoteCluster cluster;
  private final Rollouts rollouts;
  private final Unfinished unfinished;
  private volatile boolean returnsToOldVolumes;

  ReleaseFaults(
      Platform platform, RemoteCluster cluster, Rollouts rollouts, Unfinished unfinished) {
    this.platform = platform;
    this.cluster = cluster;
    this.rollouts = rollouts;
    this.unfinished = unfinished;
  }

  /**
   * Does it; empty if it is not for a release with these values.
   *
   * @param pod one that it may hit
   */
  Optional<Injection> inject(FaultKind kind, RemotePod pod, RandomGenerator random)
      throws IOException, InterruptedException {
    Release before = Release.of(platform, cluster.name());
    return switch (kind) {
      case UPGRADE -> thereAndBack(before, any(others(before), random));
      case ROLLBACK ->
          rollBack(before, any(random.nextBoolean() ? others(before) : MISTAKES, random));
      case SCALE -> thereAndBack(before, any(sizes(before), random));
      case SCALE_BY_HAND -> scaleByHand(before, random);
      case OTHER_KEYS ->
          isOwn(before, "/keys/existingSecret")
              ? thereAndBack(before, KEY_AND_ZONE)
              : Optional.empty();
      case CLUSTER_KEY ->
          isOwn(before, "/clusterKey/existingSecret")
              ? nextClusterKey(before, random)
              : Optional.empty();
      case OTHER_ACCOUNT ->
          isOwn(before, "/serviceAccount/existing") ? otherAccount(before) : Optional.empty();
      case REMAKE_ACCOUNT ->
          isOwn(before, "/serviceAccount/existing") ? remakeAccount(before, pod) : Optional.empty();
      case OTHER_STORAGE -> otherStorage(before);
      default -> throw new IllegalArgumentException(kind.word());
    };
  }

  private static String any(List<String> some, RandomGenerator random) {
    return some.get(random.nextInt(some.size()));
  }

  /** Whether the chart makes it, and not the user. */
  private static boolean isOwn(Release release, String existing) {
    return release.all().at(existing).asText().isEmpty();
  }

  private static List<String> others(Release release) {
    JsonNode now = release.all();
    return List.of(
        "{\"heapMiB\": %d}".formatted(now.path("heapMiB").asInt() + 16),
        "{\"minInSync\": %d}".formatted(now.at("/primaries/replicas").asInt()),
        "{\"rw\": {\"endpoint\": \"%s\"}}"
            .formatted(now.at("/rw/endpoint").asText().equals("any") ? "leader" : "any"),
        "{\"timing\": {\"leaseMillis\": %d}}"
            .formatted(now.at("/timing/leaseMillis").asInt(5000) + 3000));
  }

  private static List<String> sizes(Release release) {
    int primaries = release.all().at("/primaries/replicas").asInt();
    int fewest = Math.max(release.all().path("minInSync").asInt(), primaries - 1);
    String size = "{\"%s\": {\"replicas\": %d}}";
    return List.of(
        size.formatted("primaries", fewest),
        size.formatted("primaries", primaries + 1),
        size.formatted("primaries", primaries + 2),
        size.formatted("secondaries", release.all().at("/secondaries/replicas").asInt() + 1));
  }

  private Optional<Injection> thereAndBack(Release before, String values)
      throws IOException, InterruptedException {
    return unfinished.begin(shown(values), () -> before.upgrade(values), () -> comeBack(before));
  }

  /** What was begun is done first; but one that does not end must not keep the values away. */
  private void comeBack(Release before) throws IOException, InterruptedException {
    try {
      rollouts.await();
    } finally {
      before.restore();
    }
    rollouts.await();
  }

  /** In the middle of the rollout, if there is one. */
  private Optional<Injection> rollBack(Release before, String values)
      throws IOException, InterruptedException {
    return unfinished.begin(
        shown(values),
        () -> before.upgrade(values),
        () -> {
          before.rollBack();
          rollouts.await();
        });
  }

  private static String shown(String values) {
    return values.replaceAll("[\"{}]", "").replaceAll("\\s+", " ").strip();
  }

  private Optional<Injection> scaleByHand(Release before, RandomGenerator random)
      throws IOException, InterruptedException {
    int replicas = random.nextInt(before.all().at("/primaries/replicas").asInt() + 2);
    return unfinished.begin(
        replicas + " primaries",
        () ->
            platform.kubectl(
                "scale", "statefulset", cluster.name() + "-primary", "--replicas=" + replicas),
        () -> {
          before.restoreOverOthers();
          rollouts.await();
        });
  }

  /**
   * Every other one is rolled back. The chart refuses a step that comes too soon after the last.
   */
  private Optional<Injection> nextClusterKey(Release before, RandomGenerator random)
      throws IOException, InterruptedException {
    List<String> now =
        before.all().at("/clusterKey/names").valueStream().map(JsonNode::asText).toList();
    List<String> next =
        after(now.isEmpty() ? List.of("zonekeeper-cluster") : now, before.revision());
    ObjectNode values = before.given().deepCopy();
    next.forEach(values.withObjectProperty("clusterKey").putArray("names")::add);
    before.upgrade(values, List.of());
    return Optional.of(
        random.nextBoolean()
            ? new Injection(next + ", and back", before::rollBack)
            : new Injection(next.toString(), () -> {}));
  }

  /**
   * The next of the three steps. Of two keys the newer is ours, with the higher revision in its
   * name.
   */
  static List<String> after(List<String> names, int revision) {
    if (names.size() == 1) {
      return List.of(names.getFirst(), "%s-%06d".formatted(OURS, revision));
    }
    String newest =
        names.stream()
            .filter(name -> name.startsWith(OURS))
            .max(Comparator.naturalOrder())
            .orElse(names.getFirst());
    return newest.equals(names.getFirst()) ? List.of(newest) : names.reversed();
  }

  private Optional<Injection> otherAccount(Release before)
      throws IOException, InterruptedException {
    return unfinished.begin(
        OURS,
        () -> {
          platform.kubectl("create", "serviceaccount", OURS);
          platform.kubectl(
              "create",
              "rolebinding",
              OURS,
              "--role=" + cluster.name(),
              "--serviceaccount=%s:%s".formatted(platform.namespace(), OURS));
          before.upgrade("{\"serviceAccount\": {\"existing\": \"%s\"}}".formatted(OURS));
        },
        () -> {
          comeBack(before);
          platform.kubectl("delete", "serviceaccount,rolebinding", OURS, "--ignore-not-found");
        });
  }

  /** The tokens of the pods that run are void from then on, and one of them goes. */
  private Optional<Injection> remakeAccount(Release before, RemotePod pod)
      throws IOException, InterruptedException {
    return unfinished.begin(
        "then " + pod.name() + " is deleted",
        () -> {
          platform.kubectl("delete", "serviceaccount", cluster.name());
          before.restore();
          cluster.handling().delete(pod.name(), Optional.empty());
        },
        () -> {
          before.restore();
          cluster.handling().restart(true);
          cluster.handling().restart(false);
          rollouts.await();
        });
  }

  /** To none, and back to the old volumes, whose data has grown old meanwhile. */
  private Optional<Injection> otherStorage(Release before)
      throws IOException, InterruptedException {
    if (!cluster.isRolledOut(true) || cluster.inSync().size() < cluster.shape().primaries()) {
      return Optional.empty();
    }
    return unfinished.begin(
        "emptyDir",
        () -> {
          orphanPods();
          before.upgrade("{\"storage\": {\"type\": \"emptyDir\"}}");
          rollouts.await();
        },
        () -> {
          returnsToOldVolumes = true;
          orphanPods();
          before.restore();
          for (RemotePod pod : cluster.pods()) {
            rollouts.replace(pod);
          }
          returnsToOldVolumes = false;
        });
  }

  /** Whether {@code other-storage} is being undone. */
  boolean returnsToOldVolumes() {
    return returnsToOldVolumes;
  }

  private void orphanPods() throws IOException, InterruptedException {
    platform.kubectl(
        "delete",
        "statefulset",
        cluster.name() + "-primary",
        cluster.name() + "-secondary",
        "--cascade=orphan",
        "--ignore-not-found");
  }
}
