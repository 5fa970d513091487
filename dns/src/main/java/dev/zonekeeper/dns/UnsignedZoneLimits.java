package dev.zonekeeper.dns;

import java.util.HashSet;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.xbill.DNS.Name;
import org.xbill.DNS.Type;

/**
 * Finds, in a full transfer from BIND, what no update could have added to an unsigned zone, and
 * what would let later updates or queries hold up other zones.
 */
public final class UnsignedZoneLimits {
  /** So many records may be left out when an update's extent is counted by questions. */
  static final int MOST_HIDDEN = 1_000;

  /** In an unsigned zone BIND leaves these, and DS, out of an answer for all types of a name. */
  private static final Set<Integer> HIDDEN =
      Set.of(Type.DNSKEY, Type.NSEC, Type.NSEC3, Type.NSEC3PARAM);

  private Optional<String> first = Optional.empty();
  private int hidden;
  private Name last = Name.root;
  private int dsOfLast;
  private boolean lastIsDelegation;
  private final Set<Integer> unusualOfLast = new HashSet<>();

  /** Takes in the next message. */
  public void take(byte[] message) {
    first = first.or(() -> AddedRecords.tooLongAList(message, _ -> true));
    RecordCursor record = new RecordCursor(message);
    while (record.next() && record.section() == RecordCursor.ANSWER) {
      Name owner = record.owner();
      if (!Objects.equals(owner, last)) {
        hidden = hiddenUntilNow();
        last = owner;
        dsOfLast = 0;
        lastIsDelegation = false;
        unusualOfLast.clear();
      }
      if (first.isEmpty() && hasTooManyTypesWith(record.type())) {
        first =
            Optional.of(
                "%s has records of more than %d unusual types".formatted(last, TypesAtNames.MOST));
      }
      hidden += HIDDEN.contains(record.type()) ? 1 : 0;
      dsOfLast += record.type() == Type.DS ? 1 : 0;
      lastIsDelegation |= record.type() == Type.NS;
    }
  }

  private boolean hasTooManyTypesWith(int type) {
    return !UpdateRecords.isUsual(type)
        && unusualOfLast.add(type)
        && unusualOfLast.size() > TypesAtNames.MOST;
  }

  /** Those of a delegation are not counted by questions. */
  private int hiddenUntilNow() {
    return hidden + (lastIsDelegation ? 0 : dsOfLast);
  }

  /** Why the zone cannot be taken, as far as it is known; empty if it can. */
  public Optional<String> objection() {
    return first.or(() ->
        hiddenUntilNow() > MOST_HIDDEN
            ? Optional.of(
                "it is not signed, and has more than %d records of DNSSEC besides the DS records of its delegations; take them out"
                    .formatted(MOST_HIDDEN))
            : Optional.empty());
  }
}
