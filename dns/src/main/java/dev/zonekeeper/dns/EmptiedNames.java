package dev.zonekeeper.dns;

import java.util.Set;
import java.util.stream.IntStream;
import org.xbill.DNS.DClass;
import org.xbill.DNS.Name;
import org.xbill.DNS.Type;

/**
 * Counts the names that are left without records, at most: {@code named} keeps them while it keeps
 * an older version of their zone. A name counts once more for each label {@code *}, for {@code
 * named} makes a name for that, too.
 */
public final class EmptiedNames {
  /** {@code named} takes these at any name that has nothing; some others it ignores. */
  private static final Set<Integer> ALWAYS_TAKEN =
      Set.of(Type.A, Type.AAAA, Type.CNAME, Type.DHCID, Type.MX, Type.PTR, Type.SRV, Type.TXT);

  private EmptiedNames() {}

  /** Those that lose records and get none. */
  public static int by(Delta change) {
    if (change.removed().isEmpty()) {
      return 0;
    }
    Set<Name> names = NameMap.newSet();
    change.removed().forEach(record -> names.add(record.getName()));
    change.added().forEach(record -> names.remove(record.getName()));
    return count(names);
  }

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

  private static int count(Set<Name> names) {
    return names.size() + names.stream().mapToInt(EmptiedNames::asterisks).sum();
  }

  private static int asterisks(Name name) {
    return (int)
        IntStream.range(0, name.labels())
            .mapToObj(name::getLabel)
            .filter(label -> label[0] == 1 && label[1] == '*')
            .count();
  }
}
