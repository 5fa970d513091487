package dev.zonekeeper.dns;

import java.util.Collections;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.xbill.DNS.DClass;
import org.xbill.DNS.Name;

/**
 * Of how many unusual types the names have records that an UPDATE adds to. BIND has a limit for
 * that ({@code max-types-per-name}), and counts types that are gone, too, when it reads a zone's
 * journal: a zone that it took piece by piece may be one that it does not load. So its limit is
 * off, and this one is in its place.
 */
public final class TypesAtNames {
  /** BIND's own limit for all types of a name. */
  static final int OF_ALL = 100;

  /** The same without those that are in use, of which there are not so many. */
  public static final int MOST = 75;

  private final Map<Name, Set<Integer>> types = new NameMap<>();

  private TypesAtNames(byte[] update) {
    RecordCursor change = new RecordCursor(update);
    while (change.next()) {
      Name owner = adds(change) ? change.owner() : null;
      if (owner != null) {
        types.computeIfAbsent(owner, name -> new HashSet<>()).add(change.type());
      }
    }
  }

  private static boolean adds(RecordCursor change) {
    return change.section() == RecordCursor.AUTHORITY
        && change.dclass() == DClass.IN
        && !UpdateRecords.isUsual(change.type());
  }

  /** Whether an update could lead past the limit. */
  public static boolean mayBeTooMany(byte[] update) {
    RecordCursor change = new RecordCursor(update);
    while (change.next()) {
      if (adds(change)) {
        return true;
      }
    }
    return false;
  }

  /** Those that an update adds. */
  public static TypesAtNames addedBy(byte[] update) {
    return new TypesAtNames(update);
  }

  /** The names that the update adds to. */
  public Set<Name> names() {
    return Collections.unmodifiableSet(types.keySet());
  }

  /** Those of all names together. */
  public Set<Integer> all() {
    return types.values().stream().flatMap(Set::stream).collect(Collectors.toSet());
  }

  /** Takes in what is in the answer section: of a name, or of a transfer of the whole zone. */
  public void take(byte[] answer) {
    RecordCursor record = new RecordCursor(answer);
    while (record.next() && record.section() == RecordCursor.ANSWER) {
      Set<Integer> ofName = types.get(record.owner());
      if (ofName != null && !UpdateRecords.isUsual(record.type())) {
        ofName.add(record.type());
      }
    }
  }

  /** Whether a name would have more than {@link #MOST}. */
  public boolean areTooMany() {
    return types.values().stream().anyMatch(ofName -> ofName.size() > MOST);
  }
}
