package dev.zonekeeper.dns;

import java.util.Set;
import java.util.function.IntPredicate;
import org.xbill.DNS.DClass;
import org.xbill.DNS.Type;

/** The records that an UPDATE adds to its zone (RFC 2136 section 2.5.1). */
public final class AddedRecords {
  private static final int CSYNC = 62;

  /** Each bit or two octets of these may be a word of their text. */
  private static final Set<Integer> WORDY =
      Set.of(Type.WKS, Type.NXT, Type.APL, Type.NSEC, Type.NSEC3, CSYNC);

  private AddedRecords() {}

  /** How many octets of data the largest has, as it stands in the message; -1 if there is none. */
  public static int largest(byte[] update) {
    return largest(update, _ -> true);
  }

  /**
   * The same of the types with lists of ports, types or networks, whose text may be 75 times as
   * long as their data.
   */
  public static int largestList(byte[] update) {
    return largest(update, WORDY::contains);
  }

  private static int largest(byte[] update, IntPredicate types) {
    int largest = -1;
    RecordCursor record = new RecordCursor(update);
    while (record.next()) {
      if (record.section() == RecordCursor.AUTHORITY
          && record.dclass() == DClass.IN
          && types.test(record.type())) {
        largest = Math.max(largest, record.dataLength());
      }
    }
    return largest;
  }
}
