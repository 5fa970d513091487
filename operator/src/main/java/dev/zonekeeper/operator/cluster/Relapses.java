package dev.zonekeeper.operator.cluster;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.readiness.Readiness;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Knows pods that are ready for moments only, as between the kills of a {@code named} that lacks
 * memory: a pod's condition tells only of the last time. Thread-safe.
 */
public final class Relapses {
  /** Who has not been seen unready for so long is well again. */
  private static final Duration WELL = Duration.ofMinutes(2);

  private record Unready(Instant first, Instant last) {}

  private final Map<String, Unready> byUid = new ConcurrentHashMap<>();

  /** Takes a look: whether it is not ready, and has been so again and again for long. */
  public boolean isStuck(Pod pod, Instant now) {
    byUid.values().removeIf(one -> one.last.plus(WELL).isBefore(now));
    if (Readiness.isPodReady(pod)) {
      return false;
    }
    Unready seen =
        byUid.merge(
            pod.getMetadata().getUid(),
            new Unready(now, now),
            (before, _) -> new Unready(before.first, now));
    return seen.first.plus(Rollout.STUCK).isBefore(now);
  }
}
