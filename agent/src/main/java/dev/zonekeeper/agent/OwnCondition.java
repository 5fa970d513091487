package dev.zonekeeper.agent;

import dev.zonekeeper.core.Event;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Tells the election how this member is: whether named answers, the disk can be used, the data is
 * whole.
 */
final class OwnCondition {
  private static final Logger LOG = LoggerFactory.getLogger(OwnCondition.class);

  /** If all members are like that, the lead goes round no faster. */
  private static final Duration UNFIT = Duration.ofMinutes(1);

  private final MemberParts parts;
  private final NamedKeeper named;
  private final Consumer<Event> election;
  private final DiskWatch disk;
  private volatile boolean diskFails;
  private volatile boolean isWhole;
  private volatile boolean isCurrent;
  private volatile long fitFrom = System.nanoTime();
  private Optional<Long> progress = Optional.empty();
  private Event.LocalState reported = new Event.LocalState(false, false, false, Optional.empty());

  OwnCondition(MemberParts parts, NamedKeeper named, Consumer<Event> election) {
    this.parts = parts;
    this.named = named;
    this.election = election;
    this.disk = new DiskWatch(parts.settings().data());
  }

  /** The data folder could be written, or not. */
  void diskFails(boolean fails) {
    diskFails = fails;
  }

  boolean hasRoom() {
    return disk.takesWrites();
  }

  /** named does not write what a leader has to: another member shall lead, if one can. */
  void cannotLead() {
    fitFrom = System.nanoTime() + UNFIT.toNanos();
  }

  /** It is known that named could load all that this member had. */
  void isWhole() {
    isWhole = true;
    report();
  }

  /** Nothing says that this incarnation has had newer data. */
  void isCurrent() {
    isCurrent = true;
    report();
  }

  /** The sum of the zones' serials as of now; empty when not all are known. */
  synchronized void progress(Optional<Long> sum) {
    progress = sum;
    report();
  }

  /** Reports, if anything has changed. */
  synchronized void report() {
    try {
      boolean healthy =
          named.isHealthy() && !diskFails && hasRoom() && System.nanoTime() - fitFrom >= 0;
      Event.LocalState now =
          new Event.LocalState(
              healthy,
              healthy && isWhole && isCurrent && parts.home().markers().isEmpty(),
              parts.isFresh(),
              progress);
      if (!now.equals(reported)) {
        reported = now;
        election.accept(now);
      }
    } catch (IOException e) {
      LOG.error("the data folder cannot be read: {}", e.getMessage());
    }
  }

  /** Looks at the disk until interrupted. */
  void watchDisk() throws InterruptedException {
    disk.run();
  }
}
