package dev.zonekeeper.agent;

import dev.zonekeeper.cluster.config.ClusterSource;
import dev.zonekeeper.cluster.lease.LeaseStore;
import dev.zonekeeper.core.Memory;
import dev.zonekeeper.dns.Copies;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** What a member finds around it: on one machine files, on Kubernetes its API. */
public interface Surroundings extends AutoCloseable {

  /** What the cluster shall be. */
  ClusterSource cluster();

  /** Where the lease is. */
  LeaseStore lease();

  /** For how long clients may still be sent to a member that is not ready any more. */
  Duration forgetsWithin();

  /**
   * Whether the member has been told to end. It may not have got the signal: the kernel drops one
   * for the first process of a container that comes before Java has a handler for it.
   */
  default boolean isToEnd() {
    return false;
  }

  /** Bytes on its disk past which they end the member, and take the disk away. */
  default long diskLimit() {
    return Long.MAX_VALUE;
  }

  /** Why they would not let this member lead, if that is known; returns at once. */
  default Optional<String> keepsFromLeading() {
    return Optional.empty();
  }

  /** Whether they know of a former primary's data that the cluster file does not lead to. */
  default boolean haveFormerPrimaries() throws IOException {
    return false;
  }

  /** What those have kept, if there is no lease that says more. */
  default List<Memory> memoriesOfFormerPrimaries() throws IOException {
    return List.of();
  }

  /** Told what is wrong with the file of the cluster's keys, once each time; returns at once. */
  default void badClusterKey(String why) {}

  /** Told what the member is, again and again; returns at once. */
  void show(Showing now);

  @Override
  void close() throws IOException;

  /**
   * What a member shows of itself to whoever looks from outside.
   *
   * @param role {@code leader}, {@code standby} or {@code secondary}
   * @param inSync whether the lease counts it among those that hold every acknowledged update
   * @param epoch the highest it has heard of
   * @param why one sentence: why it is what it is
   * @param refused of a leader: the zones that are not what the cluster file asks for, and why
   */
  record Showing(String role, boolean inSync, long epoch, String why, Map<String, String> refused) {
    /** Takes a copy of the map. */
    public Showing {
      refused = Copies.of(refused);
    }
  }
}
