package dev.zonekeeper.operator;

import dev.zonekeeper.core.Lease;
import java.util.Optional;

/** A lease names its last leader for ever. Whether that one still leads is told by renewals. */
final class LeaseAge {
  private Lease.Edition last = Lease.Edition.NONE;
  private long since;

  /**
   * The lease, without its holder if it was seen unchanged for longer than it lasts.
   *
   * @param nanos when it was read, {@link System#nanoTime()}: the holder's clock may be wrong
   */
  synchronized Lease inForce(Lease read, long nanos) {
    if (!read.edition().equals(last)) {
      last = read.edition();
      since = nanos;
    }
    return nanos - since > read.duration().toNanos() ? read.withHolder(Optional.empty()) : read;
  }
}
