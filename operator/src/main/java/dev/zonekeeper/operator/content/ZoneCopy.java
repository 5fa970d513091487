package dev.zonekeeper.operator.content;

import dev.zonekeeper.dns.Copies;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import org.xbill.DNS.DClass;
import org.xbill.DNS.Name;
import org.xbill.DNS.Record;
import org.xbill.DNS.SOARecord;
import org.xbill.DNS.Type;

/**
 * What a zone had at some names when it was looked at. The rest of it, which may be large, is not
 * kept.
 */
public final class ZoneCopy {
  /** For what others have put at the names. */
  private static final long OF_A_ZONE = 4 << 20;

  private static final long OF_A_NAME = 64 << 10;

  /** All that resources have put there has room beside that, or it could never be taken away. */
  private static final long OF_A_KEPT_SET = 128 << 10;

  private static final long OF_A_KEPT_RECORD = 1 << 10;

  private final Set<Name> names;
  private final Map<Name, Map<Integer, SortedSet<Record>>> sets = new HashMap<>();
  private final Room room;
  private SOARecord soa;

  /**
   * Of these names; the records are to come.
   *
   * @param kept what is there because it was declared
   */
  public ZoneCopy(Set<Name> names, Kept kept) {
    this.names = Copies.of(names);
    long ofKept =
        OF_A_KEPT_SET * kept.sets().size()
            + OF_A_KEPT_RECORD * kept.digests().map(Set::size).orElse(0);
    this.room = new Room(Math.min(Room.LARGEST, OF_A_ZONE + OF_A_NAME * names.size() + ofKept));
  }

  /** Takes a record of the zone. */
  public void add(Record record) {
    if (record instanceof SOARecord head) {
      soa = head;
    } else if (record.getDClass() == DClass.IN && names.contains(record.getName())) {
      Record held = room.take(record);
      sets.computeIfAbsent(record.getName(), _ -> new HashMap<>())
          .computeIfAbsent(record.getType(), _ -> new TreeSet<>())
          .add(held);
    }
  }

  /** The zone's SOA record. */
  public SOARecord soa() {
    return soa;
  }

  /** Whether all that the zone has at these names is known. */
  public boolean covers(Set<Name> wanted) {
    return names.containsAll(wanted);
  }

  /** Whether the set is what the change makes of it. */
  public boolean has(Difference.Change change) {
    return change.to().equals(Optional.ofNullable(at(change.key())));
  }

  RecordSet at(SetKey key) {
    SortedSet<Record> records = sets.getOrDefault(key.name(), Map.of()).get(key.type());
    return records == null ? null : new RecordSet(records.first().getTTL(), records);
  }

  /** The types that a name has, but for those that come with signatures. */
  Set<Integer> typesAt(Name name) {
    Set<Integer> types = new HashSet<>(sets.getOrDefault(name, Map.of()).keySet());
    types.removeAll(Set.of(Type.RRSIG, Type.NSEC, Type.NSEC3));
    return types;
  }
}
