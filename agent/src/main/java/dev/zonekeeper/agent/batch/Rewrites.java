package dev.zonekeeper.agent.batch;

import dev.zonekeeper.agent.gateway.NotCommittedException;
import dev.zonekeeper.agent.named.JournalUpkeep;
import dev.zonekeeper.dns.ClientUpdate;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.ToLongFunction;
import org.xbill.DNS.Name;

/**
 * Shares out the time of the disks. Every member writes a zone's whole file after so much journal
 * ({@link JournalUpkeep}), so a change of a large zone costs many times its size, and the journals
 * of other zones wait for the same disk. A key owes, in each zone, its part of the next writing;
 * one that owes more than a whole one waits. Thread-safe.
 */
public final class Rewrites {

  /** What all keys together may have written, in octets; those that owe have equal parts. */
  static final long EACH_SECOND = 4 << 20;

  /** Less than the 3 s after which nsupdate sends again. */
  static final Duration LONGEST_WAIT = Duration.ofSeconds(2);

  private static final double NANOS_PER_OCTET = 1e9 / EACH_SECOND;

  /** When it is down to one writing of the file, and when to nothing; by the clock. */
  private record Debt(long bearableAt, long paidAt) {}

  /** Closed when named has answered. */
  interface Meter extends AutoCloseable {
    @Override
    void close();
  }

  private final ToLongFunction<Name> file;
  private final ToLongFunction<Name> journal;
  private final Consumer<String> onHeld;
  private final LongSupplier nanoTime;
  private final Map<Writer, Debt> debts = new HashMap<>();

  /**
   * Makes it.
   *
   * @param file the size of a zone's file, in octets
   * @param journal that of its journal
   * @param onHeld told who has to wait, or is turned away
   * @param nanoTime a clock that never goes back, in nanoseconds, like {@link System#nanoTime}
   */
  public Rewrites(
      ToLongFunction<Name> file,
      ToLongFunction<Name> journal,
      Consumer<String> onHeld,
      LongSupplier nanoTime) {
    this.file = file;
    this.journal = journal;
    this.onHeld = onHeld;
    this.nanoTime = nanoTime;
  }

  /**
   * How long an update has to wait before it gets in line; mostly zero.
   *
   * @throws NotCommittedException longer than {@link #LONGEST_WAIT}
   */
  Duration pauseBefore(ClientUpdate update) throws NotCommittedException {
    Writer writer = Writer.of(update);
    Duration pause = pauseOf(writer);
    if (pause.isPositive()) {
      onHeld.accept("key %s in zone %s".formatted(writer.key(), writer.zone()));
    }
    if (pause.compareTo(LONGEST_WAIT) > 0) {
      throw new NotCommittedException(
          "the key changes a large zone faster than its file may be written: try again in %d s"
              .formatted(pause.toSeconds() + 1));
    }
    return pause;
  }

  private synchronized Duration pauseOf(Writer writer) {
    Debt debt = debts.get(writer);
    return Duration.ofNanos(
        debt == null ? 0 : Math.max(0, debt.bearableAt() - nanoTime.getAsLong()));
  }

  /**
   * What the zone's journal grows by from now on is owed by this update's key. To be asked when no
   * other update of the zone is at named.
   */
  Meter meter(ClientUpdate update) {
    long size = file.applyAsLong(update.zone());
    if (size <= JournalUpkeep.MOST_GROWTH) {
      return () -> {}; // its file takes no more than its journal
    }
    long before = journal.applyAsLong(update.zone());
    return () -> {
      long growth = journal.applyAsLong(update.zone()) - before; // below 0: BIND has shortened it
      if (growth > 0) {
        owe(Writer.of(update), Math.min(1, (double) growth / JournalUpkeep.MOST_GROWTH), size);
      }
    };
  }

  private synchronized void owe(Writer writer, double partOfFile, long size) {
    long now = nanoTime.getAsLong();
    debts.values().removeIf(debt -> debt.paidAt() - now <= 0);
    Debt old = debts.remove(writer);
    double whole = size * NANOS_PER_OCTET;
    long paidAt =
        (old == null ? now : old.paidAt()) + (long) (partOfFile * whole * (debts.size() + 1));
    debts.put(writer, new Debt(paidAt - (long) whole, paidAt));
  }
}
