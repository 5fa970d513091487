package dev.zonekeeper.dns;

import java.util.Set;
import org.xbill.DNS.DClass;
import org.xbill.DNS.Name;
import org.xbill.DNS.Type;

/**
 * Counts the names that are left without records, at most: {@code named} keeps them while it keeps
 * an older version of their zone, and passes them all to look up one before them.
 */
public final class EmptiedNames {
  /** {@code named} takes these at any name that has nothing; some others it ignores. */
  private static final Set<Integer> ALWAYS_TAKEN =
      Set.of(Type.A, Type.AAAA, Type.CNAME, Type.DHCID, Type.MX, Type.PTR, Type.SRV, Type.TXT);

  /** With that of the root. */
  private static final int LABELS_OF_ONE = 8;

  private EmptiedNames() {}

  /**
   * Those that get a record from an UPDATE and lose it by the same, which no {@link Delta} shows:
   * by a deletion, or as a DS record is taken away where there is no NS record.
   */
  public static int within(byte[] update) {
    Set<Name> added = NameMap.newSet();
    Set<Name> emptied = NameMap.newSet();
    RecordCursor change = new RecordCursor(update);
    while (change.next()) {
      Name owner = change.section() == RecordCursor.AUTHORITY ? change.owner() : null;
      if (owner == null) {
        continue;
      }
      boolean adds = change.dclass() == DClass.IN;
      if (adds) {
        added.add(owner);
      }
      if (adds ? change.type() == Type.DS : added.contains(owner)) {
        emptied.add(owner);
      } else if (adds && ALWAYS_TAKEN.contains(change.type())) {
        emptied.remove(owner);
      }
    }
    return count(emptied);
  }

  static int count(Set<Name> names) {
    return names.stream().mapToInt(EmptiedNames::weight).sum();
  }

  /**
   * How many times a name counts. BIND makes one more for each label {@code *}; an empty one for
   * each other label may go with it; and it takes longer to pass one the more labels it has.
   */
  static int weight(Name name) {
    return (1 + Labels.asterisks(name.toWireCanonical())) * weightOfDepth(name.labels());
  }

  /** By its labels alone, with that of the root. */
  static int weightOfDepth(int labels) {
    int depth = Math.ceilDiv(labels, LABELS_OF_ONE);
    return depth * depth;
  }
}
