package dev.zonekeeper.dns;

import java.util.Map;
import java.util.Optional;
import java.util.function.IntUnaryOperator;
import org.xbill.DNS.Name;

/**
 * What {@code named} has to look up for an UPDATE, though it changes nothing: the owner of each
 * prerequisite and of each change (RFC 2136 sections 3.2 and 3.4), however often that is the same.
 * The time for one grows with the square of its labels.
 */
public final class Lookups {
  /** No update adds such a name, but a zone may have some from before. */
  private static final int MOST_OF_DEEP_NAMES = 20;

  private Lookups() {}

  /** How many; that of a name of up to 7 labels counts once, up to 15 four times, and so on. */
  static int of(byte[] update) {
    return sum(update, labels -> EmptiedNames.weightOfDepth(labels + 1));
  }

  /** How often each name is looked up, whatever its labels. */
  public static Map<Name, Integer> ofEach(byte[] update) {
    Map<Name, Integer> each = new NameMap<>();
    RecordCursor record = new RecordCursor(update);
    while (record.next() && record.section() != RecordCursor.ADDITIONAL) {
      Name owner = record.owner();
      if (owner != null) {
        each.merge(owner, 1, Integer::sum);
      }
    }
    return each;
  }

  /** Says that more than 20 of its records have an owner with more than 39 labels, if so. */
  public static Optional<String> tooManyOfDeepNames(byte[] update) {
    return sum(update, labels -> labels > AddedRecords.MOST_LABELS ? 1 : 0) <= MOST_OF_DEEP_NAMES
        ? Optional.empty()
        : Optional.of(
            "more than %d of its records have a name with more than %d labels, and others would wait"
                .formatted(MOST_OF_DEEP_NAMES, AddedRecords.MOST_LABELS));
  }

  private static int sum(byte[] update, IntUnaryOperator byLabels) {
    int sum = 0;
    RecordCursor record = new RecordCursor(update);
    while (record.next() && record.section() != RecordCursor.ADDITIONAL) {
      byte[] owner = record.ownerOctets();
      sum += owner == null ? 0 : byLabels.applyAsInt(Labels.of(owner));
    }
    return sum;
  }
}
