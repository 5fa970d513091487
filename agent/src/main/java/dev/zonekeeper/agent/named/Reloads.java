package dev.zonekeeper.agent.named;

import dev.zonekeeper.core.ZoneSerial;
import java.io.IOException;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.xbill.DNS.Name;

/**
 * Has the leader's named load a zone anew, and so forget all that it keeps of the zone's past but
 * the journal. Thread-safe.
 */
public final class Reloads {
  private static final Logger LOG = LoggerFactory.getLogger(Reloads.class);

  static final Duration LONGEST = Duration.ofMinutes(1);

  /** A little longer than the gateway waits for one. */
  private static final Duration FOR_ANSWERS = Duration.ofSeconds(6);

  private static final Duration LOOK_WHILE_LOADING = Duration.ofMillis(5);

  private final NameServer server;
  private final ZoneFiles files;
  private final ZoneWriter writer;

  /** For that named, and its files. */
  public Reloads(NameServer server, ZoneFiles files) {
    this.server = server;
    this.files = files;
    this.writer = new ZoneWriter(server, files);
  }

  /**
   * Blocks until it is its turn, and the zone is written and loaded. It {@linkplain Standstills
   * stands still} for that.
   *
   * @param then run when it is loaded, before the next update
   * @return how long it took from its turn
   * @throws IOException it has not come to that, as at a named that is not its primary
   */
  public Duration loadAnew(Name zone, Runnable then) throws IOException, InterruptedException {
    try (var _ = server.pauses().ofNoOther()) {
      long begun = RunningTime.now();
      if (!server.takesUpdates(zone, FOR_ANSWERS)) { // this member may have stepped down meanwhile
        throw new IOException("named takes no updates of zone " + zone);
      }
      writer.writeAnd(
          zone,
          LONGEST,
          () -> {
            ofWritten(zone, files.loadTimes().anew(zone));
            then.run();
          });
      return Duration.ofNanos(RunningTime.now() - begun);
    }
  }

  /**
   * named loads the file alone then, without the journal. So that has to be whole when the zone is
   * frozen, and no update may wait in named: BIND 9.18 would apply it to the zone that it is about
   * to drop, and give its serial, which may be committed by then, to the next change. A named that
   * is left with the zone frozen, or an older one, is killed: another member leads then.
   */
  void ofWritten(Name zone, Duration atMost) throws IOException, InterruptedException {
    OptionalLong pid = server.pid();
    if (!server.standstills().awaitNoChange(zone, Collections.min(List.of(atMost, FOR_ANSWERS)))
        || !server.takesUpdates(zone, FOR_ANSWERS)) {
      throw new IOException(
          "named has yet to answer an update of zone " + zone + ", or takes none");
    }
    try {
      server.rndc().freeze(zone);
    } catch (RndcException e) {
      if (e.refused()) {
        throw e;
      }
      throw kill(pid, e);
    }
    try {
      load(zone, writer.writeFrozen(zone, atMost), atMost);
    } catch (IOException e) {
      throw isGone(zone) ? e : kill(pid, e);
    }
  }

  /**
   * Of a frozen zone.
   *
   * @param written the serial in its file
   * @throws IOException also if named had a later one: it deletes the journal then
   */
  void load(Name zone, ZoneSerial written, Duration atMost)
      throws IOException, InterruptedException {
    boolean hadJournal = hasJournalFromBefore(zone, written);
    files.renew(zone); // it loads no file that is older than what it has
    thaw(zone, atMost);
    var now = server.serials(Set.of(zone), atMost).get(zone);
    if (now != null
        && (!now.isAtLeast(written) || (hadJournal && !hasJournalFromBefore(zone, written)))) {
      throw new IOException("it has loaded an older state of zone " + zone);
    }
  }

  private boolean hasJournalFromBefore(Name zone, ZoneSerial serial) throws IOException {
    return JournalNotes.beginning(files.journal(zone)).stream()
        .anyMatch(first -> serial.isAfter(new ZoneSerial(first)));
  }

  /** A zone that is removed meanwhile leaves nothing frozen. */
  private boolean isGone(Name zone) throws InterruptedException {
    try {
      return !server.has(zone, LONGEST);
    } catch (IOException e) {
      return false;
    }
  }

  /** named refuses the one or the other when the zone is gone, or a secondary by now. */
  private void thaw(Name zone, Duration atMost) throws IOException, InterruptedException {
    long deadline = System.nanoTime() + atMost.toNanos();
    boolean isLoading = unlessRefused(() -> server.rndc().thaw(zone)).isPresent();
    while (unlessRefused(() -> server.rndc().zoneStatus(zone)).orElse("").contains("frozen: yes")) {
      if (!isLoading || System.nanoTime() - deadline >= 0) {
        throw new IOException("it does not load zone " + zone);
      }
      Thread.sleep(LOOK_WHILE_LOADING);
    }
  }

  private interface Command {
    String run() throws RndcException;
  }

  private static Optional<String> unlessRefused(Command command) throws RndcException {
    try {
      return Optional.of(command.run());
    } catch (RndcException e) {
      if (e.refused()) {
        return Optional.empty();
      }
      throw e;
    }
  }

  private IOException kill(OptionalLong pid, IOException why) {
    if (pid.isPresent() && server.pid().equals(pid)) {
      LOG.warn("killing named, which may take no more updates: {}", why.getMessage());
      server.kill();
    }
    return why;
  }
}
