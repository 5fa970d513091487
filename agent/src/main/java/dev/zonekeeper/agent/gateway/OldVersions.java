package dev.zonekeeper.agent.gateway;

import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import org.xbill.DNS.Name;

/**
 * The versions of zones that {@code named} keeps for clients' transfers. With each it keeps every
 * later copy of each RRset that changes, until the transfer ends: a small zone can take all memory
 * that way, and the largest would be blamed. So a slow transfer is ended before that. Thread-safe.
 */
final class OldVersions {
  /** They take some 2 KB each; with another TTL for an RRset, one may take a hundred times that. */
  private static final int RECORDS_IN_ANY_CASE = 500;

  /** A transfer from this member's named. */
  interface Transfer {

    /** For how long it has waited for its client, in all. */
    Duration waited();

    /** Breaks it off, from any thread. */
    void end();
  }

  /** The version that one transfer holds; closed when that has ended. */
  final class Held implements AutoCloseable {
    private final Name zone;
    private final Optional<Name> key;
    private final Transfer transfer;
    private final AtomicLong changed = new AtomicLong();

    private Held(Name zone, Optional<Name> key, Transfer transfer) {
      this.zone = zone;
      this.key = key;
      this.transfer = transfer;
    }

    private void fallsBehind(int records) {
      if (changed.addAndGet(records) > RECORDS_IN_ANY_CASE
          && transfer.waited().compareTo(TransferPath.PATIENCE) >= 0
          && isMemoryTight.getAsBoolean()
          && held.remove(this)) {
        limits.reached(AtLimit.Limit.OLD_VERSIONS, () -> Gateway.nameOf(key));
        transfer.end();
      }
    }

    @Override
    public void close() {
      held.remove(this);
    }
  }

  private final BooleanSupplier isMemoryTight;
  private final AtLimit limits;
  private final Set<Held> held = ConcurrentHashMap.newKeySet();

  OldVersions(BooleanSupplier isMemoryTight, AtLimit limits) {
    this.isMemoryTight = isMemoryTight;
    this.limits = limits;
  }

  /**
   * A transfer begins.
   *
   * @param key its client's, if it has signed with one of ours
   */
  Held hold(Name zone, Optional<Name> key, Transfer transfer) {
    Held version = new Held(zone, key, transfer);
    held.add(version);
    return version;
  }

  /** An update of that many records has changed the zone, or may have. */
  void changed(Name zone, int records) {
    if (!held.isEmpty()) {
      held.stream()
          .filter(version -> version.zone.equals(zone))
          .forEach(version -> version.fallsBehind(records));
    }
  }
}
