package dev.zonekeeper.kubernetes;

import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.Pod;
import java.net.InetAddress;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * What is of interest of a member's pod.
 *
 * @param addresses where it is, one of a kind at most, in the order of the cluster; none before it
 *     has any, and when it has ended
 * @param created orders pods that seem to be at the same address
 * @param role its label, which its agent has set
 * @param inSync its annotation, which its agent has set
 * @param isDeleted whether its grace period runs
 */
record MemberPod(
    String name,
    String uid,
    String resourceVersion,
    Instant created,
    List<InetAddress> addresses,
    Optional<String> role,
    Optional<String> inSync,
    boolean isDeleted) {

  static MemberPod of(Pod pod) {
    ObjectMeta meta = pod.getMetadata();
    return new MemberPod(
        meta.getName(),
        String.valueOf(meta.getUid()),
        String.valueOf(meta.getResourceVersion()),
        created(meta),
        addresses(pod),
        value(meta.getLabels(), Names.ROLE),
        value(meta.getAnnotations(), Names.IN_SYNC),
        pod.isMarkedForDeletion());
  }

  private static Instant created(ObjectMeta meta) {
    String text = meta.getCreationTimestamp();
    return text == null ? Instant.EPOCH : Instant.parse(text);
  }

  /** A pod that has ended keeps its address in the object, while another may have got it. */
  private static List<InetAddress> addresses(Pod pod) {
    if (pod.getStatus() == null) {
      return List.of();
    }
    String phase = pod.getStatus().getPhase();
    if ("Failed".equals(phase) || "Succeeded".equals(phase)) {
      return List.of();
    }
    return pod.getStatus().getPodIPs().stream()
        .map(ip -> InetAddress.ofLiteral(ip.getIp()))
        .toList();
  }

  private static Optional<String> value(Map<String, String> values, String name) {
    return Optional.ofNullable(values).map(v -> v.get(name));
  }
}
