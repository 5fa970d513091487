package dev.zonekeeper.campaign.pods;

import dev.zonekeeper.campaign.fault.Injection;
import dev.zonekeeper.kubernetes.PodHandling;
import dev.zonekeeper.kubernetes.RemotePod;
import java.io.IOException;
import java.util.Optional;

/** Rules of a namespace that get in the way of a pod, for a while. */
final class Obstacles {
  private final Platform platform;
  private final PodHandling pods;
  private final Unfinished unfinished;

  Obstacles(Platform platform, PodHandling pods, Unfinished unfinished) {
    this.platform = platform;
    this.pods = pods;
    this.unfinished = unfinished;
  }

  /** No pod may be made, and this one is deleted. */
  Optional<Injection> quota(RemotePod pod) throws IOException, InterruptedException {
    return put(
        "v1",
        "ResourceQuota",
        "{hard: {pods: 0}}",
        pod,
        () -> pods.delete(pod.name(), Optional.empty()));
  }

  /** No pod may have the memory that a member asks for, and this one is deleted. */
  Optional<Injection> limits(RemotePod pod) throws IOException, InterruptedException {
    return put(
        "v1",
        "LimitRange",
        "{limits: [{type: Pod, max: {memory: 16Mi}}]}",
        pod,
        () -> pods.delete(pod.name(), Optional.empty()));
  }

  /** The pod may reach nobody, where the cluster's network heeds policies. */
  Optional<Injection> networkPolicy(RemotePod pod) throws IOException, InterruptedException {
    String spec =
        "{podSelector: {matchLabels: {statefulset.kubernetes.io/pod-name: %s}}, policyTypes: [Egress]}"
            .formatted(pod.name());
    return put("networking.k8s.io/v1", "NetworkPolicy", spec, pod, () -> {});
  }

  private Optional<Injection> put(
      String version, String kind, String spec, RemotePod pod, Unfinished.Deed then)
      throws IOException, InterruptedException {
    return unfinished.begin(
        PodFaults.shown(pod),
        () -> {
          platform.apply(
              "apiVersion: %s\nkind: %s\nmetadata: {name: %s}\nspec: %s\n"
                  .formatted(version, kind, ReleaseFaults.OURS, spec));
          then.run();
        },
        () -> platform.kubectl("delete", kind, ReleaseFaults.OURS, "--ignore-not-found"));
  }
}
