package dev.zonekeeper.agent.commit;

import dev.zonekeeper.agent.gateway.NotCommittedException;
import dev.zonekeeper.cluster.catalog.ZoneSpec;
import dev.zonekeeper.core.ZoneSerial;
import dev.zonekeeper.core.ZoneSerials;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.xbill.DNS.Name;
import org.xbill.DNS.SOARecord;

/**
 * Reads what the leader's named has of a zone, one read for all that was applied before it began.
 * Raises the zone's serial into the epoch first.
 */
final class ZoneReader {
  private static final Logger LOG = LoggerFactory.getLogger(ZoneReader.class);
  private static final Duration READ_AGAIN = Duration.ofMillis(50);
  private static final Duration LOOK_FOR_ROOM = Duration.ofMillis(2);

  /**
   * So many serials of an epoch stay unused: more than there are updates at named at a time. Each
   * that was taken since the zone was read may have used one.
   */
  private static final int RESERVE = 1024;

  /** With so many left the next epoch is asked for. */
  private static final int EARLY = ZoneSerial.PER_EPOCH / 4;

  /** What is done with what was read. Called with the zone's lock held. */
  interface Readers {
    /** Whether the zone is being made: nobody has it yet. Asked without the lock, too. */
    boolean isBeingMade();

    /**
     * Whether there is somebody to be told of more now; else the next read had better be larger.
     */
    boolean haveRoom();

    /** Whether somebody waits for a commit. */
    boolean isAwaited();

    /** Who waits for whatever named has applied by now. */
    List<Waiters.Waiter> riders();

    /** There is something new. */
    void changed();

    /** All has been read that was applied when these came. */
    void hasRead(List<Waiters.Waiter> riders);
  }

  private final Name zone;
  private final ZoneSerials serials;
  private final ZoneTerm term;
  private final CommitLine line;
  private final UpdatesUnderWay updates;
  private final CommitDesk desk;
  private final Readers readers;

  /** Somebody wants to know what named has. */
  private boolean wanted;

  private boolean reading;
  private boolean raising;

  /** The epoch that was found to come to its end. */
  private long askedIn;

  private final AtomicLong namesEmptied = new AtomicLong();

  ZoneReader(
      ZoneSpec spec,
      ZoneTerm term,
      CommitLine line,
      UpdatesUnderWay updates,
      CommitDesk desk,
      Readers readers) {
    this.zone = spec.zone();
    this.serials = spec.serials();
    this.term = term;
    this.line = line;
    this.updates = updates;
    this.desk = desk;
    this.readers = readers;
  }

  /** The sum of {@link ZoneSource.Read#namesEmptied} of all that was read. */
  long namesEmptied() {
    return namesEmptied.get();
  }

  /** Blocks until the zone's serial is of this epoch; does nothing when it is. */
  void raise(long deadline) throws NotCommittedException, InterruptedException {
    term.lock().lock();
    try {
      while (raising && !term.isOver()) {
        await(deadline, "the zone's serial could not be raised in time");
      }
      term.failIfOver();
      if (isRaised()) {
        return;
      }
      raising = true;
    } finally {
      term.lock().unlock();
    }
    try {
      raiseInTurn(deadline);
    } catch (IOException e) {
      throw new NotCommittedException(
          "zone " + zone + ": its serial cannot be raised into this epoch: " + e.getMessage(), e);
    } finally {
      term.lock().lock();
      try {
        raising = false;
        term.changed();
      } finally {
        term.lock().unlock();
      }
    }
  }

  /** The catalog waits for no other zone: all wait for it. */
  private void raiseInTurn(long deadline)
      throws IOException, NotCommittedException, InterruptedException {
    if (zone.equals(ZoneSpec.CATALOG)) {
      raiseNow(deadline);
    } else if (desk.raises().tryAcquire(deadline - System.nanoTime(), TimeUnit.NANOSECONDS)) {
      try {
        raiseNow(deadline);
      } finally {
        desk.raises().release();
      }
    } else {
      throw new IOException("too many other zones are before it");
    }
  }

  private void raiseNow(long deadline)
      throws IOException, NotCommittedException, InterruptedException {
    long raisedIn;
    long appliedBefore;
    term.lock().lock();
    try {
      term.failIfOver();
      raisedIn = line.epoch();
      appliedBefore = updates.applied();
    } finally {
      term.lock().unlock();
    }
    SOARecord now = desk.source().read(zone, Optional.empty()).head();
    ZoneSerial current = new ZoneSerial(now.getSerial());
    long ofZone = serials.epochOfZone(raisedIn);
    if (!current.isOf(ofZone) || !serials.haveLeft(2 * RESERVE, current)) {
      if (serials instanceof ZoneSerials.Fixed fixed) { // no epoch would ever fit
        throw new SerialRefusedException(
            "it is static with serial %s, and named has %s".formatted(fixed.serial(), current));
      }
      long fits = raisedIn + current.epochPast(ofZone) - ofZone;
      if (fits != raisedIn && !readers.isBeingMade()) {
        desk.events().epochWanted(fits);
        awaitEpoch(fits, deadline);
        return;
      }
      desk.source().raise(zone, now, ZoneSerial.firstOf(ofZone).value());
    }
    ZoneSource.Read read = desk.source().read(zone, Optional.of(now));
    term.lock().lock();
    try {
      if (!term.isOver() && line.epoch() == raisedIn) {
        take(read);
        updates.read(appliedBefore);
      }
    } finally {
      term.lock().unlock();
    }
  }

  private void awaitEpoch(long atLeast, long deadline)
      throws NotCommittedException, InterruptedException {
    term.lock().lock();
    try {
      while (!term.isOver() && line.epoch() < atLeast) {
        await(deadline, "the epoch could not be raised in time");
      }
    } finally {
      term.lock().unlock();
    }
  }

  private void await(long deadline, String otherwise)
      throws NotCommittedException, InterruptedException {
    term.awaitUntil(deadline, "zone " + zone + ": " + otherwise);
  }

  // All below: with the lock held, but for the thread that reads.

  /** Whether the zone is of this epoch, and has serials left for what is under way. */
  boolean isRaised() {
    return line.hasLeft(RESERVE + updates.notRead());
  }

  /** Another epoch has begun: what was read before is of no use. */
  void beginAnew() {
    wanted = readers.isAwaited();
    startReading();
  }

  /** What named has by now shall be read. */
  void want() {
    wanted = true;
    startReading();
  }

  private void startReading() {
    if (wanted && !reading && !term.isOver()) {
      reading = true;
      Thread.ofVirtual().name("commit-" + zone).start(this::readWhileWanted);
    }
  }

  private void readWhileWanted() {
    try {
      boolean more = true;
      while (more) {
        more = readOnce();
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    } catch (RuntimeException e) {
      LOG.error("zone {}: what named has cannot be read", zone, e);
      term.lock().lock();
      try {
        reading = false;
      } finally {
        term.lock().unlock();
      }
    }
  }

  private boolean readOnce() throws InterruptedException {
    Optional<SOARecord> base;
    List<Waiters.Waiter> riders;
    long appliedBefore;
    term.lock().lock();
    try {
      while (wanted && !term.isOver() && !readers.haveRoom()) {
        term.await(LOOK_FOR_ROOM);
      }
      if (!wanted || term.isOver()) {
        reading = false;
        return false;
      }
      wanted = false;
      base = line.head();
      appliedBefore = updates.applied();
      riders = readers.riders();
    } finally {
      term.lock().unlock();
    }
    try {
      if (base.isEmpty()) {
        raise(System.nanoTime() + desk.settings().waitLimit().toNanos());
        base = head();
      }
      ZoneSource.Read read = desk.source().read(zone, base);
      term.lock().lock();
      try {
        if (!term.isOver() && take(read)) {
          updates.read(appliedBefore);
          readers.hasRead(riders);
        }
      } finally {
        term.lock().unlock();
      }
    } catch (IOException | NotCommittedException e) {
      LOG.info("zone {} cannot be read for its commit: {}", zone, e.getMessage());
      term.lock().lock();
      try {
        wanted |= readers.isAwaited();
        term.await(READ_AGAIN);
      } finally {
        term.lock().unlock();
      }
    }
    return true;
  }

  private Optional<SOARecord> head() {
    term.lock().lock();
    try {
      return line.head();
    } finally {
      term.lock().unlock();
    }
  }

  /** Takes in what was read; false when it is not of this epoch. */
  private boolean take(ZoneSource.Read read) {
    ZoneSerial serial = new ZoneSerial(read.head().getSerial());
    if (!line.isOfThisEpoch(serial)) {
      return false;
    }
    if (line.take(read)) {
      namesEmptied.addAndGet(read.namesEmptied());
      askForNextEpoch(serial);
      readers.changed();
    }
    return true;
  }

  /** Early: the lease may be out of reach when the serials come to their end. */
  private void askForNextEpoch(ZoneSerial serial) {
    if (askedIn != line.epoch() && !readers.isBeingMade() && !serials.haveLeft(EARLY, serial)) {
      askedIn = line.epoch();
      desk.events().epochWanted(line.epoch() + 1);
    }
  }
}
