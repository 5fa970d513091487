package dev.zonekeeper.kubernetes;

import dev.zonekeeper.cluster.config.ClusterFile;
import dev.zonekeeper.cluster.config.ClusterSource;
import dev.zonekeeper.cluster.config.ConfigException;
import java.net.InetAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.xbill.DNS.Name;

/**
 * The cluster file, with its members where their pods are. A content that cannot be used is
 * reported once and leaves the last good one in force.
 */
final class KubernetesCluster implements ClusterSource {
  private static final Logger LOG = LoggerFactory.getLogger(KubernetesCluster.class);
  private static final Duration LOOK_EVERY = Duration.ofMillis(500);

  private final ClusterVolumes volumes;
  private final ClusterObjects objects;
  private final ClusterObjects added;
  private final ClusterPods pods;
  private final String ownName;
  private final List<InetAddress> ownAddresses;
  private final Consumer<String> onBadFile;
  private final Semaphore news = new Semaphore(0);
  private volatile ClusterFile current;
  private ClusterFile handedOver;

  /**
   * Takes the file as it is now.
   *
   * @param added what was added by command
   * @param ownAddresses of this member, whatever its pod object says
   * @param onBadFile told once why a content is not used; must not block
   */
  KubernetesCluster(
      ClusterVolumes volumes,
      ClusterObjects objects,
      ClusterObjects added,
      ClusterPods pods,
      String ownName,
      List<InetAddress> ownAddresses,
      Consumer<String> onBadFile) {
    this.volumes = volumes;
    this.objects = objects;
    this.added = added;
    this.pods = pods;
    this.ownName = ownName;
    this.ownAddresses = ownAddresses;
    this.onBadFile = onBadFile;
    this.current = merged();
    this.handedOver = current;
    pods.onChange(this::membersMoved);
    objects.onChange(news::release);
    added.onChange(news::release);
  }

  @Override
  public ClusterFile current() {
    return current;
  }

  @Override
  public Set<Name> lackedByMistake() {
    return volumes.lackedByMistake();
  }

  @Override
  public boolean lacksAddedKeys() {
    return volumes.lacksAddedKeys();
  }

  @Override
  public Optional<Path> earlierAddresses() {
    return Optional.empty(); // they are those of the pods
  }

  /** Peers are asked where they are now from this moment on; the rest hears of it in its turn. */
  private synchronized void membersMoved() {
    ClusterFile next = merged();
    if (!next.equals(current)) {
      current = next;
      news.release();
    }
  }

  private ClusterFile merged() {
    Map<String, List<InetAddress>> where = pods.addresses();
    return volumes
        .current()
        .at(
            name ->
                name.equals(ownName)
                    ? ownAddresses
                    : where.getOrDefault(name, List.of()).stream()
                        .filter(at -> !ownAddresses.contains(at))
                        .toList(),
            PodEnvironment.PORTS);
  }

  @Override
  public void run(Consumer<ClusterFile> onChange) throws InterruptedException {
    while (!Thread.interrupted()) {
      handOver(onChange);
      if (news.tryAcquire(LOOK_EVERY.toNanos(), TimeUnit.NANOSECONDS)) {
        news.drainPermits();
      }
      look();
    }
  }

  @SuppressWarnings("ReferenceEquality") // another object may mean another key
  private void handOver(Consumer<ClusterFile> onChange) {
    ClusterFile now = current;
    if (now != handedOver) {
      handedOver = now;
      onChange.accept(now);
    }
  }

  private synchronized void look() {
    try {
      if (volumes.look(objects.now(), added.now())) {
        LOG.info("the cluster file, or a key, has changed");
        current = merged();
      }
    } catch (ConfigException e) {
      LOG.error("the cluster file cannot be used as it is: {}", e.getMessage());
      onBadFile.accept(e.getMessage());
    }
  }
}
