package dev.zonekeeper.campaign.pods;

import dev.zonekeeper.kubernetes.RemoteCluster;
import dev.zonekeeper.kubernetes.RemotePod;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;

/** Pods that are replaced one after the other. */
final class Rollouts {
  private static final Duration ROLLOUT = Duration.ofMinutes(5);
  private static final Duration LOOK_AGAIN = Duration.ofMillis(500);

  private final RemoteCluster cluster;
  private final Revival revival;

  Rollouts(RemoteCluster cluster, Revival revival) {
    this.cluster = cluster;
    this.revival = revival;
  }

  /** Waits until all pods are as their StatefulSets say, and ready. */
  void await() throws IOException, InterruptedException {
    until("all pods are replaced", () -> cluster.isRolledOut(true) && cluster.isRolledOut(false));
  }

  /** Deletes a pod, and waits until the next of its name is ready. */
  void replace(RemotePod old) throws IOException, InterruptedException {
    cluster.handling().delete(old.name(), Optional.empty());
    until(
        old.name() + " is ready again",
        () ->
            cluster.pods().stream()
                .anyMatch(pod ->
                    pod.name().equals(old.name()) && !pod.uid().equals(old.uid()) && pod.ready()));
  }

  @FunctionalInterface
  private interface Condition {
    boolean holds() throws IOException;
  }

  private void until(String inWords, Condition condition) throws IOException, InterruptedException {
    long deadline = System.nanoTime() + ROLLOUT.toNanos();
    while (!condition.holds()) {
      if (System.nanoTime() - deadline > 0) {
        throw new IOException(
            "expected within %d s that %s".formatted(ROLLOUT.toSeconds(), inWords));
      }
      revival.helpAll();
      Thread.sleep(LOOK_AGAIN);
    }
  }
}
