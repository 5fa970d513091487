package dev.zonekeeper.operator.cluster;

import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;

/**
 * Tells pods that cannot be made, as for a quota or a policy, from those that are about to be: no
 * object says since when one is not there. Thread-safe for different clusters.
 */
public final class Absences {
  /** Kubernetes makes a pod again within a second. */
  static final Duration LONG = Duration.ofSeconds(15);

  private final Map<String, Map<String, Instant>> since = new ConcurrentHashMap<>();

  /**
   * Those of the missing pods that have been missing at each look for a long time.
   *
   * @param cluster anything that no other cluster has
   */
  public Set<String> lasting(String cluster, Set<String> missing, Instant now) {
    Map<String, Instant> before = since.getOrDefault(cluster, Map.of());
    Map<String, Instant> next =
        missing.stream()
            .collect(Collectors.toMap(pod -> pod, pod -> before.getOrDefault(pod, now)));
    since.put(cluster, next);
    return missing.stream()
        .filter(pod -> next.get(pod).plus(LONG).isBefore(now))
        .collect(Collectors.toSet());
  }

  /** All of its pods are there. */
  public void none(String cluster) {
    since.remove(cluster);
  }
}
