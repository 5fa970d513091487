package dev.zonekeeper.agent;

import dev.zonekeeper.cluster.config.AgentFile;
import dev.zonekeeper.cluster.config.ClusterSource;
import dev.zonekeeper.cluster.config.ClusterWatch;
import dev.zonekeeper.cluster.config.ConfigException;
import dev.zonekeeper.cluster.lease.FileLeaseStore;
import dev.zonekeeper.cluster.lease.LeaseStore;
import dev.zonekeeper.core.Memory;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

/** Files that all members on one machine share: the cluster file and the lease. */
public final class LocalSurroundings implements Surroundings {
  private static final Duration CLUSTER_LOOK = Duration.ofMillis(200);

  private final ClusterWatch cluster;
  private final FileLeaseStore lease;
  private final Path leaseFile;
  private final FormerPrimaries former;

  /**
   * Opens them.
   *
   * @throws ConfigException the cluster file cannot be used
   */
  public LocalSurroundings(AgentFile file) throws IOException, ConfigException {
    this.cluster = new ClusterWatch(file.cluster(), CLUSTER_LOOK);
    this.lease = new FileLeaseStore(file.lease());
    this.leaseFile = file.lease();
    this.former = new FormerPrimaries(file.cluster());
  }

  @Override
  public ClusterSource cluster() {
    return cluster;
  }

  @Override
  public LeaseStore lease() {
    return lease;
  }

  @Override
  public Duration forgetsWithin() {
    return Duration.ZERO; // clients know each member's address themselves
  }

  @Override
  public boolean haveFormerPrimaries() throws IOException {
    return former.exist(cluster.current());
  }

  @Override
  public List<Memory> memoriesOfFormerPrimaries() throws IOException {
    return Files.exists(leaseFile) ? List.of() : former.memories(cluster.current());
  }

  @Override
  public void show(Showing now) {
    // The role file and the status say it already.
  }

  @Override
  public void close() throws IOException {
    lease.close();
  }
}
