package dev.zonekeeper.control;

import dev.zonekeeper.cluster.config.ClusterFile;
import dev.zonekeeper.cluster.lease.LeaseStore;
import dev.zonekeeper.core.Lease;
import dev.zonekeeper.dns.TsigKey;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.OptionalLong;
import org.xbill.DNS.Name;

/** Where a cluster is that a command is about: in a folder of this machine, or on Kubernetes. */
public interface Place {

  /**
   * What can be seen of a member's processes without asking its agent.
   *
   * @param silence why there is no sense in asking the agent; empty: ask it
   */
  record Processes(OptionalLong agent, OptionalLong named, Optional<String> silence) {
    /** Nothing can be seen. */
    static final Processes UNSEEN =
        new Processes(OptionalLong.empty(), OptionalLong.empty(), Optional.empty());
  }

  /** What the cluster shall be, and where its members are. */
  ClusterFile cluster() throws IOException, OperationFailed;

  /** What members go by while what the cluster shall be cannot be used: the last that could. */
  default Optional<ClusterFile> lastGood() {
    return Optional.empty();
  }

  /** What members go by now. */
  default ClusterFile inForce() throws IOException, OperationFailed {
    try {
      return cluster();
    } catch (OperationFailed wrong) {
      return lastGood().orElseThrow(() -> wrong);
    }
  }

  /**
   * Changes what the cluster shall be, while nobody else does.
   *
   * @return what it shall be now
   * @throws OperationFailed refused: that cannot be, or not be changed from here
   */
  ClusterFile edit(ClusterFile.Edit edit) throws IOException, OperationFailed;

  /**
   * The zone file that a new zone starts from when none is given; empty: the least there can be.
   */
  Optional<Path> emptyZone() throws IOException, OperationFailed;

  /**
   * Keeps a copy of the zone file that a new zone starts from.
   *
   * @param id the zone's
   * @return where members find it
   */
  Path keepSeed(Name zone, String id, Path zoneFile) throws IOException, OperationFailed;

  /**
   * Keeps a key of clients.
   *
   * @return where members find it
   * @throws OperationFailed refused: there is something of that name
   */
  Path keepKey(TsigKey key) throws IOException, OperationFailed;

  /** Deletes a seed or a key that was kept; what came from elsewhere is left alone. */
  void discard(Path kept) throws IOException, OperationFailed;

  /** The same for the seed of a zone that has gone, unless another zone has it, too. */
  default void discardSeed(Path seed) throws IOException, OperationFailed {
    if (cluster().zones().stream().noneMatch(zone -> zone.seed().equals(Optional.of(seed)))) {
      discard(seed);
    }
  }

  /** The lease, if there is one. */
  Optional<Lease> lease() throws IOException, OperationFailed;

  /** The lease to be changed; the caller closes it. */
  LeaseStore openLease() throws IOException, OperationFailed;

  /** How long a lease made by hand holds. */
  Duration leaseDuration(String member) throws IOException, OperationFailed;

  /** What the member does now by a sign that costs less than a status; empty when unknown. */
  String role(ClusterFile.Member member) throws IOException;

  /** What can be seen of a member from outside. */
  Processes processes(ClusterFile.Member member) throws IOException;

  /** The command that shows the cluster, for advice. */
  String statusCommand();

  /**
   * The member that somebody named.
   *
   * @throws OperationFailed there is none of that name; the message has those there are
   */
  default ClusterFile.Member named(String name) throws IOException, OperationFailed {
    ClusterFile cluster = inForce();
    return cluster.member(name).orElseThrow(() -> ClusterFolder.unknownMember(name, cluster));
  }
}
