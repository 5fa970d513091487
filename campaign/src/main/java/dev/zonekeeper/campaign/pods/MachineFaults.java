package dev.zonekeeper.campaign.pods;

import dev.zonekeeper.campaign.fault.FaultKind;
import dev.zonekeeper.campaign.fault.Injection;
import dev.zonekeeper.kubernetes.RemoteCluster;
import dev.zonekeeper.kubernetes.RemotePod;
import java.io.IOException;
import java.util.Optional;

/** What is done to the node of a pod, and to the API server. */
final class MachineFaults {
  /** Without the API server nobody can be told any more, so the leader is told before. */
  private static final String CRASH_SOON = "(sleep 3; kill -SEGV 1) >/dev/null 2>&1 &";

  private final Platform platform;
  private final RemoteCluster cluster;
  private final Unfinished unfinished;

  MachineFaults(Platform platform, RemoteCluster cluster, Unfinished unfinished) {
    this.platform = platform;
    this.cluster = cluster;
    this.unfinished = unfinished;
  }

  /** Does it; empty if the pod has no node. */
  Optional<Injection> inject(FaultKind kind, RemotePod pod)
      throws IOException, InterruptedException {
    String node = nodeOf(pod);
    if (node.isEmpty()) {
      return Optional.empty();
    }
    String target = node + " with " + PodFaults.shown(pod);
    return switch (kind) {
      case DRAIN_NODE ->
          unfinished.begin(target, () -> drain(node), () -> platform.kubectl("uncordon", node));
      case FREEZE_NODE ->
          unfinished.begin(
              target, () -> platform.machine("freeze", node), () -> platform.machine("thaw", node));
      case DELETE_NODE ->
          unfinished.begin(target, () -> delete(node), () -> platform.machine("boot", node));
      case NO_API_SERVER -> noApiServer();
      default -> throw new IllegalArgumentException(kind.word());
    };
  }

  private String nodeOf(RemotePod pod) throws IOException, InterruptedException {
    return platform.kubectl(
        "get", "pod", pod.name(), "--ignore-not-found", "--output=jsonpath={.spec.nodeName}");
  }

  /** Of this cluster's pods alone, and as far as their disruption budgets let it. */
  private void drain(String node) throws IOException, InterruptedException {
    platform.kubectl("cordon", node);
    for (RemotePod pod : cluster.pods()) {
      if (nodeOf(pod).equals(node)) {
        cluster.handling().evict(pod.name());
      }
    }
  }

  private void delete(String node) throws IOException, InterruptedException {
    platform.machine("shutdown", node);
    platform.kubectl("delete", "node", node);
  }

  private Optional<Injection> noApiServer() throws IOException, InterruptedException {
    Optional<String> leader = cluster.leader();
    if (leader.isEmpty()) {
      return Optional.empty();
    }
    cluster.handling().run(leader.get(), CRASH_SOON);
    return unfinished.begin(
        "while " + leader.get() + " (leader) dies",
        () -> platform.machine("kill-apiserver"),
        () -> platform.machine("start-apiserver"));
  }
}
