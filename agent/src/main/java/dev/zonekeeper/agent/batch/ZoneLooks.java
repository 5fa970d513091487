package dev.zonekeeper.agent.batch;

import dev.zonekeeper.core.ZoneSerial;
import dev.zonekeeper.dns.ClientUpdate;
import dev.zonekeeper.dns.FullestName;
import dev.zonekeeper.dns.UpdateExtent;
import java.io.IOException;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.xbill.DNS.Name;

/**
 * Looks at what names have. For those of which {@code named} does not tell otherwise it looks at
 * all of the zone, and remembers enough to spare most updates the next look. For each zone to be
 * used by one thread at a time.
 */
final class ZoneLooks {
  /**
   * So many times as long as it took all of a zone is not looked at again for the same key: whoever
   * has such updates keeps a processor busy with it. For another key it is, or one could take all
   * looks.
   */
  private static final int REST = 3;

  /** By the clock. It ends with the epoch of the serial, as what the look has found does. */
  private record Rest(long from, long until, ZoneSerial serial) {
    boolean holds(long arrived, ZoneSerial now) {
      return from - arrived < 0 && serial.isOfEpochOf(now);
    }
  }

  private static final class Look {
    /** In another epoch others may have led, or the zone is another. Empty: the look failed. */
    private Optional<ZoneSerial> serial = Optional.empty();

    /** The most records that a name had, and all that updates may have added since. */
    private long ofAName;

    /** Records since, by type: however many there are, one name has no more than an RRset holds. */
    private final Map<Integer, Integer> added = new HashMap<>();

    void add(int type) {
      if (added.getOrDefault(type, 0) < UpdateExtent.MOST_OF_A_TYPE) {
        added.merge(type, 1, Integer::sum);
        ofAName++;
      }
    }
  }

  private final NamedZones zones;
  private final LongSupplier nanoTime;
  private final Map<Name, Look> looks = new ConcurrentHashMap<>();
  private final Map<Writer, Rest> rests = new ConcurrentHashMap<>();

  ZoneLooks(NamedZones zones, LongSupplier nanoTime) {
    this.nanoTime = nanoTime;
    this.zones = zones;
  }

  /** Whether nothing is known of an update of the zone until its names are looked at. */
  boolean mayFindLongRecords(Name zone) {
    return zones.hasLongRecords(zone);
  }

  /** For so many. */
  Questions questions(ClientUpdate update, int count) {
    return new Questions(zones, update, count, nanoTime);
  }

  /** For so many that only tell whether updates may go together: no transfer takes their place. */
  Questions questionsOfBatch(ClientUpdate first, int count) {
    return new Questions(zones, first, count, nanoTime, 0);
  }

  /**
   * Hands over what these names have of a type in the zone of an update, and maybe more.
   *
   * @throws IOException as {@link #lookAtAll}
   */
  void lookAt(
      ClientUpdate update,
      Collection<Name> names,
      int type,
      long arrived,
      Consumer<byte[]> onMessage)
      throws IOException, InterruptedException {
    Questions questions = questions(update, names.size());
    if (!questions.allAt(names, type, onMessage)) {
      lookAtAll(update, questions, arrived, onMessage);
    }
  }

  /**
   * Hands over the messages of a full transfer.
   *
   * @param update the one that needs it
   * @param inVain those that have not told enough
   * @param arrived when the update came, by the clock
   * @return false: named does not serve the zone, and so has the answer to its updates
   * @throws IOException also if it is too soon after that for another update of its key
   */
  boolean lookAtAll(ClientUpdate update, Questions inVain, long arrived, Consumer<byte[]> onMessage)
      throws IOException, InterruptedException {
    Name zone = update.zone();
    Optional<ZoneSerial> serial = serial(zone);
    if (serial.isEmpty()) {
      return false;
    }
    long begun = nanoTime.getAsLong();
    Writer writer = Writer.of(update);
    rests.values().removeIf(rest -> rest.until() - begun <= 0);
    Rest rest = rests.get(writer);
    if (rest != null && rest.holds(arrived, serial.get()) && !inVain.areTooDear()) {
      throw new IOException("all of zone " + zone + " was looked at a moment ago");
    }
    Look look = new Look();
    try {
      FullestName fullest = new FullestName();
      zones.transfer(zone, onMessage.andThen(fullest::take));
      look.serial = serial;
      look.ofAName = fullest.records();
      return true;
    } finally {
      long ended = nanoTime.getAsLong();
      rests.put(writer, new Rest(ended, ended + REST * (ended - begun), serial.get()));
      looks.put(zone, look);
    }
  }

  /** named has taken it, or may have. What is refused must not count: it may be any key's. */
  void count(ClientUpdate update) {
    Look last = looks.get(update.zone());
    if (last != null && last.ofAName < UpdateExtent.MOST_OF_A_NAME) {
      UpdateExtent.typesAdded(update.message(), last::add);
    }
  }

  /** How many records an update changes at most, as far as is known without another look. */
  int mostChangedBy(ClientUpdate update) throws IOException, InterruptedException {
    int ofAName = mostOfAName(update.zone());
    return ofAName < UpdateExtent.MOST_OF_A_NAME
        ? UpdateExtent.most(update.message(), ofAName)
        : update.mostChanged();
  }

  /** How many records a name of the zone has at most, as far as is known without another look. */
  int mostOfAName(Name zone) throws IOException, InterruptedException {
    Look last = looks.get(zone);
    boolean holds =
        last != null
            && last.ofAName < UpdateExtent.MOST_OF_A_NAME
            && last.serial.isPresent()
            && serial(zone).filter(last.serial.get()::isOfEpochOf).isPresent();
    return holds ? (int) last.ofAName : UpdateExtent.MOST_OF_A_NAME;
  }

  private Optional<ZoneSerial> serial(Name zone) throws IOException, InterruptedException {
    return zones.soa(zone).map(soa -> new ZoneSerial(soa.getSerial()));
  }
}
