package dev.zonekeeper.agent.named;

import java.io.IOException;
import java.time.Duration;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.xbill.DNS.Name;

/**
 * How long named may need for a member's {@link ZoneFiles}, at a start or a change of role: it
 * loads each file, and replays what the journal has beyond it. Thread-safe.
 */
public final class LoadTimes {
  private static final Logger LOG = LoggerFactory.getLogger(LoadTimes.class);

  /** Octets. named loads ten times as many, where nothing else is to be done. */
  private static final long LOADED_PER_MILLI = 2_000;

  /** What is replayed counts so many times more: a megabyte of NSEC records takes 2.4 s. */
  private static final int REPLAYED = 4;

  /**
   * 41 MB of SVCB records, on two very busy cores, have taken three times what {@link #of} says.
   */
  private static final int ANEW = 16;

  /** What named can add in so short a time it can change as quickly. */
  private static final Duration LOOK_HOLDS = Duration.ofMillis(100);

  private final ZoneFiles files;
  private final Map<Name, LongRecords> longRecords = new ConcurrentHashMap<>();

  /** When a look before an update last found none, by {@link System#nanoTime}. */
  private final Map<Name, Long> noneAt = new ConcurrentHashMap<>();

  LoadTimes(ZoneFiles files) {
    this.files = files;
  }

  /** Of these zones together, at worst. */
  public Duration of(Set<Name> zones) {
    return Duration.ofMillis(zones.stream().mapToLong(this::weight).sum() / LOADED_PER_MILLI);
  }

  /**
   * Of a zone that is loaded anew beside all other work. Generous: who gives up has the zone loaded
   * once more, and all others wait for that.
   */
  Duration anew(Name zone) {
    return Duration.ofMinutes(1).plus(of(Set.of(zone)).multipliedBy(ANEW));
  }

  /** Octets. */
  private long weight(Name zone) {
    long file = files.fileSize(zone);
    long journal = files.journalSize(zone);
    long replayed = Math.min(journal, JournalUpkeep.growthUntilWritten(file));
    return file + journal + REPLAYED * replayed + weightOfLongRecords(zone);
  }

  /** Whether named would sooner have written the zone than replayed its {@link LongRecords}. */
  public boolean isSlowToReplay(Name zone) {
    long weight = weightOfLongRecords(zone);
    return weight >= JournalUpkeep.LEAST_GROWTH && weight >= 2 * files.fileSize(zone);
  }

  /**
   * {@link #hasLongRecords}, to be asked before an update and while no other of the zone is at
   * named: it reads ten times a second at most where there are none.
   */
  public boolean mayMeetLongRecords(Name zone) {
    long now = System.nanoTime();
    Long last = noneAt.get(zone);
    if (last != null && now - last < LOOK_HOLDS.toNanos()) {
      return false;
    }
    if (last == null && !files.exist(zone)) {
      return false; // a client may name any zone: nothing is remembered of it
    }
    if (hasLongRecords(zone)) {
      return true;
    }
    noneAt.put(zone, now);
    return false;
  }

  /**
   * Whether the zone may have records of more than 2 KiB now. Reads what is new in its files: the
   * journal first, for what leaves that is in the file.
   */
  boolean hasLongRecords(Name zone) {
    try {
      return weightOfLongRecords(zone) > 0 || longRecordsOf(zone).areInFile(files.file(zone));
    } catch (IOException e) {
      LOG.debug("zone {}: its file cannot be read: {}", zone, e.getMessage());
      return true;
    }
  }

  /** These names mean other zones now, or none. */
  void forget(Predicate<Name> zones) {
    longRecords.keySet().removeIf(zones);
    noneAt.keySet().removeIf(zones);
  }

  private LongRecords longRecordsOf(Name zone) {
    return longRecords.computeIfAbsent(zone, _ -> new LongRecords());
  }

  private long weightOfLongRecords(Name zone) {
    LongRecords records = longRecordsOf(zone);
    try {
      return records.areIn(files.journal(zone)) ? records.weightAfter(files.savedSerial(zone)) : 0;
    } catch (IOException e) {
      LOG.debug("zone {}: its journal cannot be read: {}", zone, e.getMessage());
      return 0;
    }
  }
}
