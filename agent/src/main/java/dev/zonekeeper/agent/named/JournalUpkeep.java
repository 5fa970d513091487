package dev.zonekeeper.agent.named;

import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.xbill.DNS.Name;

/**
 * Has named write a zone to its file when the journal has grown a lot since it last did. A change
 * of role, and a start, load the file and then replay what the journal has beyond it, while clients
 * wait; BIND itself writes a changed zone after a quarter of an hour.
 *
 * <p>Not while named applies a long transfer: to write a zone it pauses all its threads, and those
 * wait for the one that applies (BIND 9.20), so that nothing is answered meanwhile. {@link
 * LongTransfers} says for how long that puts a writing off.
 *
 * <p>The same when somebody has deleted a journal: the next one does not follow on the file. One
 * that named can no longer open or read is taken away then, and named begins another.
 *
 * <p>"A lot" is as much as the file itself, so that no more is written twice than once; but 4 MiB
 * at most. {@link LongRecords} count more; for their sake 4 MiB of files are written in a second.
 *
 * <p>The zone stands still meanwhile: {@link Standstills}.
 *
 * <p>With each look what named has written gets its {@link Checksums}.
 */
public final class JournalUpkeep {
  private static final Logger LOG = LoggerFactory.getLogger(JournalUpkeep.class);
  private static final Duration LOOK_EVERY = Duration.ofSeconds(1);
  private static final Duration BUSY_LOOK = Duration.ofMillis(10);

  /** What some 1000 small updates take, which are replayed within 10 ms. */
  static final long LEAST_GROWTH = 256 * 1024;

  /** Octets, however large the file is. */
  public static final long MOST_GROWTH = 4 << 20;

  /** What a named that writes no other zone gets to begin with this one. */
  private static final Duration TO_BEGIN = Duration.ofSeconds(1);

  /** After so long nobody waits for one any more. */
  private static final Duration LONGEST_WRITING = Duration.ofMinutes(1);

  /** What named applies, of whatever zone. */
  @FunctionalInterface
  public interface LongTransfers {
    /** Whether a writing that has been due for so long has to wait for them. */
    boolean holdUp(Duration due);
  }

  private final NameServer server;
  private final ZoneFiles files;
  private final ZoneWriter writer;
  private final Supplier<Set<Name>> zones;
  private final LongTransfers transfers;
  private final Map<Name, Long> sizeWhenSaved = new ConcurrentHashMap<>();
  private final Set<Name> due = ConcurrentHashMap.newKeySet();

  /** The files of journals that named could not read. */
  private final Set<String> corrupt = ConcurrentHashMap.newKeySet();

  /**
   * Octets of files that may be written now for the sake of long records; below 0: too many were.
   */
  private long spare;

  /** named writes one zone at a time; the others need not stand still until their turn. */
  private final Executor inTurn =
      new ThreadPoolExecutor(
          0,
          1,
          10,
          TimeUnit.SECONDS,
          new LinkedBlockingQueue<>(),
          Thread.ofPlatform().name("write-zones").daemon().factory());

  /**
   * Makes it.
   *
   * @param zones those that may be saved now
   */
  public JournalUpkeep(
      NameServer server, ZoneFiles files, Supplier<Set<Name>> zones, LongTransfers transfers) {
    this.server = server;
    this.files = files;
    this.writer = new ZoneWriter(server, files);
    this.zones = zones;
    this.transfers = transfers;
    server.log().onLine(line -> line.corruptJournal().ifPresent(corrupt::add));
  }

  /** Goes on until interrupted. */
  public void run() throws InterruptedException {
    Rounds.make(
        zones,
        () -> {
          if (server.isRunning()) {
            look();
          }
        },
        LOOK_EVERY);
  }

  /** Looks at all zones once. */
  void look() {
    Set<Name> present = zones.get();
    sizeWhenSaved.keySet().retainAll(present);
    noteChecksums(present);
    spare = Math.min(spare, 0) + MOST_GROWTH;
    for (Name zone : present) {
      try {
        look(zone);
      } catch (IOException e) {
        LOG.debug("zone {}: its journal is not shortened now: {}", zone, e.getMessage());
      }
    }
  }

  private void noteChecksums(Set<Name> present) {
    for (Name zone : present) {
      try {
        files.checksums().note(files.file(zone));
      } catch (IOException e) {
        LOG.debug("zone {}: its files get no checksums now: {}", zone, e.getMessage());
      }
    }
    try {
      files.checksums().save();
    } catch (IOException e) {
      LOG.debug("checksums are not written now: {}", e.getMessage());
    }
  }

  private void look(Name zone) throws IOException {
    files.noteJournal(zone, false);
    var _ = files.loadTimes().hasLongRecords(zone); // leaves the next update little to read
    if (files.isCutOff(zone) || isJournalDamaged(zone)) {
      writeSoon(zone);
    }
    long size = files.journalSize(zone);
    long saved = sizeWhenSaved.getOrDefault(zone, 0L);
    if (size < saved) {
      sizeWhenSaved.put(zone, size); // BIND has shortened it
    } else if (size - saved >= growthUntilWritten(files.fileSize(zone))) {
      writeSoon(zone);
    } else if (size > saved && files.mayHaveAHole(zone)) {
      writeSoon(zone);
    } else if (size > saved
        && spare > 0
        && !due.contains(zone)
        && files.loadTimes().isSlowToReplay(zone)) {
      spare -= files.fileSize(zone) + size - saved;
      writeSoon(zone);
    }
  }

  private boolean isJournalDamaged(Name zone) throws IOException {
    return corrupt.contains(journalName(zone)) || files.hasStumpOfJournal(zone);
  }

  private String journalName(Name zone) {
    return files.journal(zone).getFileName().toString();
  }

  /** By how many octets the journal beside a file of that size grows until the zone is written. */
  static long growthUntilWritten(long fileSize) {
    return Math.clamp(fileSize, LEAST_GROWTH, MOST_GROWTH);
  }

  private void writeSoon(Name zone) {
    if (due.add(zone)) {
      long dueSince = System.nanoTime();
      inTurn.execute(() -> writeInTurn(zone, dueSince));
    }
  }

  private void writeInTurn(Name zone, long dueSince) {
    try {
      awaitOtherWritings();
      while (transfers.holdUp(Duration.ofNanos(System.nanoTime() - dueSince))) {
        Thread.sleep(BUSY_LOOK); // between two of them there may be time for but one zone
      }
      if (zones.get().contains(zone)) {
        write(zone);
      }
    } catch (IOException e) {
      LOG.debug("zone {}: it is not written to its file now: {}", zone, e.getMessage());
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    } finally {
      due.remove(zone);
    }
  }

  /** Those that named has begun by itself: the zone would stand still for them, too. */
  private void awaitOtherWritings() throws IOException, InterruptedException {
    long deadline = System.nanoTime() + LONGEST_WRITING.toNanos();
    while (files.isAnyUnfinished() && deadline - System.nanoTime() > 0) {
      Thread.sleep(LOOK_EVERY);
    }
  }

  /** A writing that named gives up is not asked for again until the journal has grown anew. */
  private void write(Name zone) throws IOException, InterruptedException {
    if (isJournalDamaged(zone)) {
      writer.writeAnd(zone, LONGEST_WRITING, () -> dropJournal(zone));
      long _ = writer.write(zone, LONGEST_WRITING); // the agent's own changes do not stand still
      return;
    }
    long size = files.journalSize(zone);
    OptionalLong _ = writer.tryToWrite(zone, TO_BEGIN, LONGEST_WRITING);
    sizeWhenSaved.put(zone, size);
  }

  /** Not while named may have it open: that change would be in its memory alone. */
  private void dropJournal(Name zone) throws IOException, InterruptedException {
    if (!server.standstills().awaitNoChange(zone, LOOK_EVERY)) {
      throw new IOException("named is still applying a change");
    }
    corrupt.remove(journalName(zone));
    if (Files.exists(files.journal(zone))) {
      LOG.error(
          "zone {}: its journal is damaged; its file has all now, and named begins another", zone);
      files.dropJournal(zone, "a damaged journal, of a zone that was written to its file then");
    }
  }
}
