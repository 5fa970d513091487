package dev.zonekeeper.agent.named;

import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.xbill.DNS.Name;

/**
 * Has a standby's named load a zone anew before the {@linkplain NameCounts names that it keeps}
 * take its memory. No client asks it, so it may keep far more than {@linkplain DeletedNames the
 * leader's}. The zone {@linkplain Standstills stands still} while it is written.
 */
public final class StandbyNames {
  private static final Logger LOG = LoggerFactory.getLogger(StandbyNames.class);

  /** Names, of some 200 octets each. Standbys draw up to as many more, so as to take turns. */
  public static final int LEAST_SPARE = 100_000;

  /** So many times as many while writes need this member: a load may take it out of sync. */
  private static final int WHILE_NEEDED = 3;

  /** Octets by which a journal changes its size until the zone is looked at. */
  private static final long BETWEEN_LOOKS = JournalUpkeep.LEAST_GROWTH;

  private static final Duration BETWEEN_ROUNDS = Duration.ofSeconds(2);
  private static final Duration LONGEST = Duration.ofMinutes(1);

  /**
   * named may have the zone twice for a moment, and the old one must get no change. It stands still
   * no longer than this for it: a takeover would wait.
   */
  private static final Duration OLD_ONE_GOES = Duration.ofMillis(500);

  /** Who gives named its configuration. */
  public interface Keeper {
    /** The zones that named is a secondary of, and of which no full transfer is under way. */
    Set<Name> followed();

    /** Tells named to load one of them anew, unless there is other work for it; whether it did. */
    boolean loadAnew(Name zone) throws IOException, InterruptedException;
  }

  private final class Watched {
    private long journal;
    private long unseen;

    /** The names that the zone needed when that was seen last. */
    private long needed;

    private long spare = spares.getAsLong();

    boolean areTooMany(long kept) {
      return kept > 2 * needed + spare * (isNeeded.getAsBoolean() ? WHILE_NEEDED : 1);
    }
  }

  private final NameServer server;
  private final ZoneFiles files;
  private final Keeper keeper;
  private final LongSupplier spares;
  private final BooleanSupplier isNeeded;
  private final NameCounts counts;
  private final Map<Name, Watched> watched = new HashMap<>();

  /**
   * For that named, and its files.
   *
   * @param spares how many names a zone may have, the next time, beyond twice those that it needs
   * @param isNeeded whether writes would stop without this member, as while another standby loads
   */
  public StandbyNames(
      NameServer server,
      ZoneFiles files,
      Keeper keeper,
      LongSupplier spares,
      BooleanSupplier isNeeded) {
    this.server = server;
    this.files = files;
    this.keeper = keeper;
    this.spares = spares;
    this.isNeeded = isNeeded;
    this.counts = new NameCounts(server, files);
  }

  /** Goes on until interrupted. */
  public void run() throws InterruptedException {
    Rounds.make(this::zones, () -> round(zones()), BETWEEN_ROUNDS);
  }

  private Set<Name> zones() {
    return counts.mayDiffer() ? keeper.followed() : Set.of();
  }

  /** Looks at those of the zones that have changed a lot. Not for two threads at once. */
  void round(Set<Name> zones) {
    watched.keySet().retainAll(zones);
    for (Name zone : zones) {
      Watched it = watched.computeIfAbsent(zone, _ -> new Watched());
      long journal = files.journalSize(zone);
      it.unseen += Math.abs(journal - it.journal);
      it.journal = journal;
      try {
        if (it.unseen >= BETWEEN_LOOKS) {
          it.unseen = 0;
          look(zone, it);
        }
      } catch (IOException e) {
        LOG.info("zone {}: its deleted names stay for now: {}", zone, e.getMessage());
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
        return;
      }
    }
  }

  private void look(Name zone, Watched it) throws IOException, InterruptedException {
    long kept = counts.differ() ? counts.kept(zone) : 0;
    if (it.areTooMany(kept)) {
      it.needed = Math.max(it.needed, counts.inFile(zone));
    }
    if (!it.areTooMany(kept)) {
      return;
    }
    try (var _ = server.pauses().ofNoOther()) {
      if (zones().contains(zone)
          && loadAnew(zone, () -> it.areTooMany(kept))
          && awaitLoaded(zone)) {
        it.needed = counts.kept(zone);
        it.spare = spares.getAsLong();
        LOG.info("zone {}: loaded anew, without {} deleted names", zone, kept - it.needed);
      }
    }
  }

  /** Whether named has been told to: if it is still due when the file is written. */
  private boolean loadAnew(Name zone, BooleanSupplier isDue)
      throws IOException, InterruptedException {
    AtomicBoolean isTold = new AtomicBoolean();
    new ZoneWriter(server, files)
        .writeAnd(
            zone,
            LONGEST,
            () -> {
              files.renew(zone); // named would take it for expired
              isTold.set(isDue.getAsBoolean() && keeper.loadAnew(zone));
              isLoaded(zone, OLD_ONE_GOES);
            });
    return isTold.get();
  }

  private boolean awaitLoaded(Name zone) throws InterruptedException {
    long deadline = System.nanoTime() + files.loadTimes().anew(zone).toNanos();
    while (!isLoaded(zone, OLD_ONE_GOES)) {
      if (!zones().contains(zone) || System.nanoTime() - deadline >= 0) {
        return false;
      }
    }
    return true;
  }

  private boolean isLoaded(Name zone, Duration within) throws InterruptedException {
    return server.zonesReady(ZoneRole.SECONDARY, Set.of(zone), within).isEmpty();
  }
}
