package dev.zonekeeper.cli;

import dev.zonekeeper.agent.home.MemberHome;
import dev.zonekeeper.control.ClusterFolder;
import dev.zonekeeper.control.OperationFailed;
import dev.zonekeeper.core.Lease;
import dev.zonekeeper.core.Memory;
import java.util.Optional;

/** What the disk of a member on this machine has kept of the lease. */
record KeptLease(String member, Memory memory) {
  /** To be read before the lease, which is no older then unless somebody has put it back. */
  static KeptLease of(ClusterFolder folder, String member) {
    return new KeptLease(member, MemberHome.memoryIn(folder.member(member).data()));
  }

  /**
   * Returns unless the member knows better than that lease.
   *
   * @param wayOut what a person can do who wants to go on all the same
   */
  void checkNotAheadOf(Optional<Lease> now, String wayOut) throws OperationFailed {
    boolean knowsBetter =
        now.filter(lease -> !lease.founders().areForeignTo("", memory.founders()))
            .filter(memory::isAheadOf)
            .isPresent();
    if (knowsBetter) {
      throw OperationFailed.refused(
          "%s may have acknowledged updates of which the lease knows nothing: see docs/operations/lease-deleted.md, or %s"
              .formatted(member, wayOut));
    }
  }
}
