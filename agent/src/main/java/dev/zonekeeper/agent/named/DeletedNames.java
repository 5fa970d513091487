package dev.zonekeeper.agent.named;

import dev.zonekeeper.cluster.catalog.ZoneSpec;
import dev.zonekeeper.core.ZoneSerial;
import dev.zonekeeper.dns.Peek;
import dev.zonekeeper.dns.UpdatedNames;
import dev.zonekeeper.dns.net.Exchanger;
import dev.zonekeeper.dns.net.NotSentException;
import java.io.IOException;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.xbill.DNS.Name;

/**
 * Has the leader's named load a zone anew in which it keeps too many names without records. Since
 * BIND 9.20 it keeps every name that it ever had, and passes them all to look up one before them:
 * after 100,000 a single referral takes a thread, with all its zones, for many seconds.
 *
 * <p>named tells how many names it keeps, and the zone's file how many have records. The zone
 * {@linkplain Standstills stands still} while it is written and loaded. Thread-safe.
 */
public final class DeletedNames {
  private static final Logger LOG = LoggerFactory.getLogger(DeletedNames.class);

  /** So many may stay in any zone, and a tenth of its names more: a large one loads for long. */
  static final int MOST = 10_000;

  /** A zone is looked at when its updates may have made so many more. */
  private static final int BETWEEN_LOOKS = MOST / 4;

  /** Octets. A smaller journal deletes fewer than {@link #MOST} names. */
  private static final long SMALL_JOURNAL = 16L * MOST;

  private static final Duration BETWEEN_ROUNDS = Duration.ofSeconds(2);

  /** What the leader knows of its zones. */
  public interface Zones {

    /** Another whenever named has loaded the zone for another term or id; empty if it has none. */
    String lifeOf(Name zone);

    /** How many names the zone has lost in that life, at most. */
    long namesEmptied(Name zone);

    /** Whether the key may change anything in the zone. */
    boolean mayChange(Name key, Name zone);
  }

  /** A zone in one life. Who looks writes it, but for the atomic fields. */
  private static final class Watched {
    private final String life;
    private final AtomicLong unseen = new AtomicLong();
    private final AtomicBoolean isLookedAt = new AtomicBoolean();

    /** While it has too many, and waits for others. */
    private volatile Optional<Rations> rations = Optional.empty();

    /** Whether it was looked at for what named has replayed; set by the rounds alone. */
    private boolean hadItsRound;

    /** Those with records when they were counted, at least; below 0 before that. */
    private long names = -1;

    /** Those without records that named needs, as above a wildcard, at least. */
    private long needed;

    private long emptiedBefore;

    Watched(String life) {
      this.life = life;
    }
  }

  private final NameServer server;
  private final ZoneFiles files;
  private final ZoneWriter writer;
  private final Reloads reloads;
  private final NameCounts counts;
  private final Zones zones;
  private final Map<Name, Watched> watched = new ConcurrentHashMap<>();

  /** For that named, and its files. */
  public DeletedNames(NameServer server, ZoneFiles files, Zones zones) {
    this.server = server;
    this.files = files;
    this.writer = new ZoneWriter(server, files);
    this.reloads = new Reloads(server, files);
    this.counts = new NameCounts(server, files);
    this.zones = zones;
  }

  /**
   * The same way for updates. Those that fail count, too: named may have taken them back. A zone
   * that waits for its turn to be loaded anew has {@link Rations}; what is beyond is not sent.
   */
  public Exchanger counting(Exchanger way) {
    return (update, timeout) -> {
      Optional<Name> zone = counts.mayDiffer() ? UpdatedNames.zone(update) : Optional.empty();
      if (zone.isEmpty()) {
        return way.exchange(update, timeout);
      }
      int names = UpdatedNames.madeAtMost(update);
      Watched it = watched(zone.get());
      if (it != null && it.rations.filter(left -> !takes(left, update, names)).isPresent()) {
        throw new NotSentException(
            "zone %s has too many deleted names, and waits to be loaded anew"
                .formatted(zone.get()));
      }
      try {
        return way.exchange(update, timeout);
      } finally {
        count(zone.get(), names);
      }
    };
  }

  /** A key without rights makes no names, and has no part. */
  private boolean takes(Rations rations, byte[] update, int names) {
    return !(Peek.of(update) instanceof Peek.Readable seen)
        || seen.tsigKey()
            .filter(key -> zones.mayChange(key, seen.name()))
            .map(key -> rations.take(key, names))
            .orElse(true);
  }

  /**
   * Looks once at each zone in each life, until interrupted: named keeps the names that it deletes
   * when it replays a journal, too, and no update need follow.
   */
  public void run(Supplier<Set<Name>> present) throws InterruptedException {
    Rounds.make(present, () -> round(present.get()), BETWEEN_ROUNDS);
  }

  void round(Set<Name> present) {
    watched.keySet().retainAll(present);
    for (Name zone : present) {
      Watched it = counts.mayDiffer() && !zone.equals(ZoneSpec.CATALOG) ? watched(zone) : null;
      if (it != null && !it.hadItsRound) {
        it.hadItsRound = true;
        if (files.journalSize(zone) > SMALL_JOURNAL && it.isLookedAt.compareAndSet(false, true)) {
          takeTheLook(zone, it);
        }
      }
    }
  }

  /** Null while this member does not lead the zone. */
  private Watched watched(Name zone) {
    String life = zones.lifeOf(zone);
    if (life.isEmpty()) {
      watched.remove(zone);
      return null;
    }
    return watched.compute(
        zone, (_, known) -> known != null && known.life.equals(life) ? known : new Watched(life));
  }

  private void count(Name zone, int names) {
    Watched it = watched(zone);
    if (it != null) {
      it.unseen.addAndGet(names);
      lookIfDue(zone, it);
    }
  }

  private void lookIfDue(Name zone, Watched it) {
    if (it.unseen.get() >= BETWEEN_LOOKS && it.isLookedAt.compareAndSet(false, true)) {
      it.unseen.set(0);
      // It may read a large file, which a virtual thread would do in the place of many.
      Thread.ofPlatform().daemon().name("deleted-names").start(() -> takeTheLook(zone, it));
    }
  }

  /** For who has set {@link Watched#isLookedAt}. */
  private void takeTheLook(Name zone, Watched it) {
    try {
      look(zone, it);
    } catch (IOException e) {
      LOG.info("zone {}: its deleted names stay for now: {}", zone, e.getMessage());
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    } finally {
      it.isLookedAt.set(false);
    }
    lookIfDue(zone, it);
  }

  private void look(Name zone, Watched it) throws IOException, InterruptedException {
    long kept = counts.differ() ? counts.kept(zone) : 0;
    if (kept <= MOST) {
      return;
    }
    if (it.names < 0) {
      it.emptiedBefore = zones.namesEmptied(zone);
      it.names = namesInFileAndJournal(zone);
    }
    long left = Math.max(0, it.names + it.needed - (zones.namesEmptied(zone) - it.emptiedBefore));
    if (kept - left > mostBeside(it.names)) {
      it.rations = Optional.of(new Rations(System::nanoTime));
      try (var _ = server.pauses().ofNoOther()) {
        if (zones.lifeOf(zone).equals(it.life)) {
          writer.writeAnd(zone, Reloads.LONGEST, () -> countAndLoadAnew(zone, it));
        }
      } finally {
        it.rations = Optional.empty();
      }
    }
  }

  /** The zone's file has all of it. It is not loaded if few of its names turn out to be deleted. */
  private void countAndLoadAnew(Name zone, Watched it) throws IOException, InterruptedException {
    long emptied = zones.namesEmptied(zone);
    it.needed = Math.max(0, it.needed - (emptied - it.emptiedBefore));
    it.emptiedBefore = emptied;
    it.names = counts.inFile(zone);
    long deleted = counts.kept(zone) - it.names - it.needed;
    if (deleted > mostBeside(it.names) / 2 && zones.lifeOf(zone).equals(it.life)) {
      reloads.ofWritten(zone, files.loadTimes().anew(zone));
      it.needed = Math.max(0, counts.kept(zone) - it.names);
      LOG.debug("zone {}: loaded anew, without {} deleted names", zone, deleted);
    }
  }

  private static long mostBeside(long names) {
    return MOST + names / 10;
  }

  /** Those with records, at least. The file last: it may be written anew meanwhile. */
  private long namesInFileAndJournal(Name zone) throws IOException {
    ZoneSerial saved = new ZoneSerial(files.savedSerial(zone).orElse(0));
    int deleted = JournalChanges.namesDeleted(files.journal(zone), saved);
    return Math.max(0, counts.inFile(zone) - deleted);
  }
}
