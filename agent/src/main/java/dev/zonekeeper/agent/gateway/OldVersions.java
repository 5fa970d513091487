package dev.zonekeeper.agent.gateway;

import dev.zonekeeper.dns.EmptiedNames;
import dev.zonekeeper.dns.UpdatedNames;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import java.util.function.ToIntFunction;
import java.util.function.ToLongFunction;
import org.xbill.DNS.Name;

/**
 * The versions of zones that {@code named} keeps for clients' transfers. With each it keeps every
 * later copy of each RRset that changes, until the transfer ends: a small zone can take all memory
 * that way, and the largest would be blamed. It keeps the names that are deleted, too, and to look
 * up one before them it passes them all. And of a zone that is loaded anew it keeps the old copy,
 * with all that it was to be rid of. So a transfer is ended before any of that is too much.
 * Thread-safe.
 */
final class OldVersions {
  /** They take some 2 KB each; with another TTL for an RRset, one may take a hundred times that. */
  private static final int RECORDS_IN_ANY_CASE = 500;

  /** To pass so many takes 4 ms, and each update has the zone's name servers looked up. */
  private static final int MOST_NAMES_EMPTIED = 10_000;

  /** Each look at the memory reads files. */
  static final Duration LOOK_EVERY = Duration.ofMillis(100);

  /** A transfer from this member's named. */
  interface Transfer {

    /** For how long it has waited for its client, in all. */
    Duration waited();

    /** Whether named may have loaded its zone anew since it began. */
    boolean isOfAnOldCopy();

    /** Breaks it off, from any thread. */
    void end();
  }

  /** The version that one transfer holds; closed when that has ended. */
  final class Held implements AutoCloseable {
    private final Name zone;
    private final Optional<Name> key;
    private final Transfer transfer;
    private final AtomicLong changed = new AtomicLong();
    private final AtomicLong emptiedUnseen = new AtomicLong();
    private final long emptiedBefore;

    private Held(Name zone, Optional<Name> key, Transfer transfer) {
      this.zone = zone;
      this.key = key;
      this.transfer = transfer;
      this.emptiedBefore = namesEmptied.applyAsLong(zone);
    }

    private void fallsBehind(int records, int names) {
      changed.addAndGet(records);
      long emptied =
          emptiedUnseen.addAndGet(names) + namesEmptied.applyAsLong(zone) - emptiedBefore;
      if (emptied > MOST_NAMES_EMPTIED) {
        end();
      }
    }

    private void end() {
      if (held.remove(this)) {
        limits.reached(AtLimit.Limit.OLD_VERSIONS, () -> Gateway.nameOf(key));
        transfer.end();
      }
    }

    private boolean takesMemory() {
      return (changed.get() > RECORDS_IN_ANY_CASE || transfer.isOfAnOldCopy())
          && transfer.waited().compareTo(TransferPath.PATIENCE) >= 0;
    }

    @Override
    public void close() {
      held.remove(this);
    }
  }

  private final BooleanSupplier isMemoryTight;
  private final ToLongFunction<Name> namesEmptied;
  private final AtLimit limits;
  private final LongSupplier nanoTime;
  private final AtomicLong lookedAt;
  private final Set<Held> held = ConcurrentHashMap.newKeySet();

  /**
   * @param namesEmptied as {@link Commits#namesEmptied}
   */
  OldVersions(
      BooleanSupplier isMemoryTight,
      ToLongFunction<Name> namesEmptied,
      AtLimit limits,
      LongSupplier nanoTime) {
    this.namesEmptied = namesEmptied;
    this.isMemoryTight = isMemoryTight;
    this.limits = limits;
    this.nanoTime = nanoTime;
    this.lookedAt = new AtomicLong(nanoTime.getAsLong() - LOOK_EVERY.toNanos());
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

  /** This update has changed the zone, or may have. */
  void changed(Name zone, byte[] update) {
    fallBehind(zone, update, EmptiedNames::within);
  }

  /**
   * named may have taken this one back, and keeps those versions, too. It may be any key's, so it
   * counts only where memory is tight.
   */
  void refused(Name zone, byte[] update) {
    fallBehind(zone, update, _ -> 0);
  }

  private void fallBehind(Name zone, byte[] update, ToIntFunction<byte[]> namesEmptiedBy) {
    if (held.stream().anyMatch(version -> version.zone.equals(zone))) {
      int records = UpdatedNames.atMost(update);
      int names = namesEmptiedBy.applyAsInt(update);
      held.stream()
          .filter(version -> version.zone.equals(zone))
          .forEach(version -> version.fallsBehind(records, names));
    }
    makeRoom();
  }

  /** Ends those that may take much memory if it is tight, be it through another zone. */
  void makeRoom() {
    if (held.stream().anyMatch(Held::takesMemory) && isLookDue() && isMemoryTight.getAsBoolean()) {
      held.stream().filter(Held::takesMemory).forEach(Held::end);
    }
  }

  private boolean isLookDue() {
    long last = lookedAt.get();
    long now = nanoTime.getAsLong();
    return now - last >= LOOK_EVERY.toNanos() && lookedAt.compareAndSet(last, now);
  }
}
