package dev.zonekeeper.agent.named;

import dev.zonekeeper.core.ZoneSerial;
import java.io.IOException;
import java.time.Duration;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.BooleanSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.xbill.DNS.Name;

/**
 * Has named write a zone to its file, and waits until that is safe on the disk. The zone {@link
 * Standstills stands still} for a writing that is asked for. Thread-safe.
 */
public final class ZoneWriter {
  private static final Logger LOG = LoggerFactory.getLogger(ZoneWriter.class);
  private static final Duration ANSWER_LIMIT = Duration.ofSeconds(2);

  /** How often it is looked whether named still writes. */
  private static final Duration LOOK = Duration.ofSeconds(1);

  private final NameServer server;
  private final ZoneFiles files;

  /** For that named, and its files. */
  public ZoneWriter(NameServer server, ZoneFiles files) {
    this.server = server;
    this.files = files;
  }

  /**
   * Blocks until the file has all of the zone, and needs no journal.
   *
   * @return the serial that is safe
   * @throws IOException it did not come to that within the time
   */
  public long write(Name zone, Duration atMost) throws IOException, InterruptedException {
    long serial =
        tryToWrite(zone, atMost, atMost)
            .orElseThrow(() -> new IOException("named has not written " + zone + " in time"));
    files.noteJournal(zone, true);
    return serial;
  }

  /**
   * The same after a full transfer, when named begins a writing by itself: asked for another
   * meanwhile, it would do what {@link Standstills} prevents. Changes since may be in the journal.
   *
   * @param atMost for that writing, and again for one that has to be asked for
   */
  public long saveTransferred(Name zone, Duration atMost) throws IOException, InterruptedException {
    files.checksums().forget(files.file(zone)); // the serial may be the same
    ZoneSerial served = served(zone);
    OptionalLong changedSince = JournalNotes.beginning(files.journal(zone));
    boolean isSafe =
        await(zone, changedSince.orElse(served.value()), atMost.dividedBy(3), atMost, () -> true)
            && (changedSince.isEmpty() || JournalNotes.leadsTo(files.journal(zone), served));
    if (!isSafe) {
      return write(zone, atMost);
    }
    files.noteJournal(zone, true); // the transfer has taken the old one away
    return served.value();
  }

  /**
   * Asks for a writing and waits for it.
   *
   * @param inLine for how long named may seem to write nothing
   * @return the serial that is safe; empty if named has given up, or ended, or not begun
   * @throws IOException named does not answer, or is still writing after that time
   */
  OptionalLong tryToWrite(Name zone, Duration inLine, Duration atMost)
      throws IOException, InterruptedException {
    return tryToWrite(zone, inLine, atMost, () -> {});
  }

  /** What is done while a zone's file has all of it. */
  interface Afterwards {
    void run() throws IOException, InterruptedException;
  }

  /** As {@link #write}, and the zone stands still for something more. */
  void writeAnd(Name zone, Duration atMost, Afterwards more)
      throws IOException, InterruptedException {
    if (tryToWrite(zone, LOOK, atMost, more).isEmpty()) {
      throw new IOException("named has not written " + zone);
    }
  }

  private OptionalLong tryToWrite(Name zone, Duration inLine, Duration atMost, Afterwards more)
      throws IOException, InterruptedException {
    try (var _ = server.pauses().allowed(atMost);
        var replacement = new Replacement(files.file(zone));
        var _ = server.standstills().writing(zone)) {
      OptionalLong asked = server.pid();
      long serial = served(zone).value();
      if (!files.savedSerial(zone).equals(OptionalLong.of(serial))) {
        ask(zone); // else named would keep that in mind for its next writing
      }
      if (!await(zone, serial, inLine, atMost, () -> server.pid().equals(asked))) {
        return OptionalLong.empty();
      }
      replacement.pause();
      more.run();
      return OptionalLong.of(serial);
    }
  }

  /**
   * Blocks until the file of a zone that named has just frozen has all of it. An update that named
   * took just before may be applied after. The request for a writing pauses all its threads, and so
   * waits for that one; the serial is asked for only then.
   */
  ZoneSerial writeFrozen(Name zone, Duration atMost) throws IOException, InterruptedException {
    ask(zone);
    ZoneSerial last = served(zone);
    if (!await(zone, last.value(), LOOK, atMost, () -> true)) {
      throw new IOException("named has not written " + zone);
    }
    return last;
  }

  /** named refuses while the zone waits for its turn to be written, which is as good. */
  private void ask(Name zone) throws IOException {
    try {
      server.rndc().sync(zone);
    } catch (RndcException e) {
      if (!e.refused()) {
        throw e;
      }
      LOG.debug("zone {}: {}", zone, e.getMessage());
    }
  }

  /**
   * Whether the file comes to have that serial, durably. Of a writing that fails named says
   * nothing, but it has no file under way then; nor has it between those of two other zones.
   *
   * @param mayWrite false when no writing can come any more
   */
  private boolean await(
      Name zone, long serial, Duration inLine, Duration atMost, BooleanSupplier mayWrite)
      throws IOException, InterruptedException {
    long deadline = System.nanoTime() + atMost.toNanos();
    for (Duration look = inLine; !files.durablySaved(zone, serial, look, mayWrite); look = LOOK) {
      if (!mayWrite.getAsBoolean() || !files.isAnyUnfinished()) {
        return files.durablySaved(zone, serial, Duration.ZERO); // it may have ended just now
      }
      if (System.nanoTime() - deadline >= 0) {
        throw new IOException("named is still writing the file of " + zone);
      }
    }
    return true;
  }

  ZoneSerial served(Name zone) throws IOException {
    ZoneSerial served = server.serials(Set.of(zone), ANSWER_LIMIT).get(zone);
    if (served == null) {
      throw new IOException("named does not serve zone " + zone);
    }
    return served;
  }
}
