package dev.zonekeeper.operator.content;

import static dev.zonekeeper.dns.ExactRecords.withTtl;

import dev.zonekeeper.operator.content.Difference.Change;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import org.xbill.DNS.DClass;
import org.xbill.DNS.Message;
import org.xbill.DNS.Name;
import org.xbill.DNS.Record;
import org.xbill.DNS.SOARecord;
import org.xbill.DNS.Section;
import org.xbill.DNS.Type;
import org.xbill.DNS.Update;

/**
 * The UPDATE messages (RFC 2136) that make a change. A record set is replaced within one, so that
 * it is there at every moment.
 */
public final class Updates {
  /**
   * Octets of records in a message, more or less: many in one cost hardly more than a single one.
   */
  private static final int ENOUGH = 24_000;

  /** Type, class, TTL and length of the data (RFC 1035 3.2.1). */
  private static final int FIELDS = 10;

  private final Name zone;
  private final List<Batch> batches = new ArrayList<>();
  private List<Change> changes = new ArrayList<>();
  private Update update;
  private int size;

  /** One message, and the changes that it makes. */
  public record Batch(Message message, List<Change> changes) {}

  private Updates(Name zone) {
    this.zone = zone;
    this.update = new Update(zone);
  }

  /** All changes of a name are in one message. */
  public static List<Batch> of(Name zone, List<Change> changes) {
    Updates updates = new Updates(zone);
    Map<Name, Integer> coming = new HashMap<>();
    for (Change change : changes) {
      int octets =
          onlyTakenAway(change)
              .map(Updates::octets)
              .orElseGet(() -> change.to().map(set -> octets(set.records())).orElse(0));
      coming.merge(change.key().name(), octets, Integer::sum);
    }
    Name last = null;
    for (Change change : changes) {
      if (!change.key().name().equals(last)) {
        updates.makeRoomFor(coming.getOrDefault(change.key().name(), 0));
      }
      last = change.key().name();
      updates.add(change);
    }
    updates.end();
    return updates.batches;
  }

  /**
   * One with a new SOA record.
   *
   * @param ifStill the one that must be there, with its serial (RFC 2136 2.4.2)
   */
  public static Message ofHead(SOARecord next, Optional<SOARecord> ifStill) {
    Update update = new Update(next.getName());
    ifStill.ifPresent(seen -> update.present(withTtl(seen, 0)));
    update.add(next);
    return update;
  }

  /** One that changes nothing: it deletes one record, whose data it has drawn by lot. */
  public static Message ofNothing(Name zone) {
    Update nothing = new Update(zone);
    byte[] data = UUID.randomUUID().toString().getBytes(StandardCharsets.US_ASCII);
    nothing.delete(Record.newRecord(zone, Type.NULL, DClass.IN, 0, data));
    return nothing;
  }

  private void add(Change change) {
    changes.add(change);
    SetKey key = change.key();
    Set<Record> next = change.to().map(RecordSet::records).orElse(Set.of());
    if (!change.isOwn()) {
      onlyIfAsSeen(change);
    }
    Optional<List<Record>> gone = onlyTakenAway(change);
    if (gone.isPresent()) {
      gone.get().forEach(update::delete);
      size += octets(gone.get());
      return;
    }
    boolean isNameServers = key.equals(new SetKey(zone, Type.NS));
    if (!isNameServers) {
      update.delete(key.name(), key.type());
      size += key.name().length();
    }
    for (Record record : next) {
      add(withTtl(record, change.to().orElseThrow().ttl()));
    }
    if (isNameServers) {
      // The set cannot be deleted, and the last record neither (RFC 2136 3.4.2.3).
      for (Record old : change.from().map(RecordSet::records).orElse(Set.of())) {
        if (!next.contains(old)) {
          update.delete(old);
        }
      }
    }
  }

  /** They go one by one: what somebody else has added to their set just now stays. */
  private static Optional<List<Record>> onlyTakenAway(Change change) {
    Set<Record> left = change.to().map(RecordSet::records).orElse(Set.of());
    return change
        .from()
        .filter(from -> change.to().equals(from.without(record -> !left.contains(record))))
        .map(from -> from.records().stream().filter(record -> !left.contains(record)).toList());
  }

  private static int octets(Collection<Record> records) {
    return records.stream().mapToInt(record -> record.toWire(Section.UPDATE).length).sum();
  }

  /** RFC 2136 2.4.2 and 2.4.3. */
  private void onlyIfAsSeen(Change change) {
    if (change.from().isEmpty()) {
      update.absent(change.key().name(), change.key().type());
      size += FIELDS + change.key().name().length();
    }
    for (Record seen : change.from().map(RecordSet::records).orElse(Set.of())) {
      update.present(withTtl(seen, 0));
      size += seen.toWire(Section.PREREQ).length;
    }
  }

  private void add(Record record) {
    update.add(record);
    size += record.toWire(Section.UPDATE).length;
  }

  private void makeRoomFor(int octets) {
    if (size + octets >= ENOUGH) {
      end();
    }
  }

  private void end() {
    if (!update.getSection(Section.UPDATE).isEmpty()) {
      batches.add(new Batch(update, changes));
    }
    changes = new ArrayList<>();
    update = new Update(zone);
    size = 0;
  }
}
