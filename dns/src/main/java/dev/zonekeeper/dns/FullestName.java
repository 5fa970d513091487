package dev.zonekeeper.dns;

import java.util.Objects;
import org.xbill.DNS.Name;

/**
 * How many records a name has at most, by a full transfer from BIND, which has those of each in a
 * row.
 */
public final class FullestName {
  private Name last = Name.root;
  private int ofLast;
  private int most;

  /** Takes in the next message. */
  public void take(byte[] message) {
    RecordCursor record = new RecordCursor(message);
    while (record.next() && record.section() == RecordCursor.ANSWER) {
      Name owner = record.owner();
      ofLast = Objects.equals(owner, last) ? ofLast + 1 : 1;
      last = owner;
      most = Math.max(most, ofLast);
    }
  }

  /** Of those until now; 0 if there were none. */
  public int records() {
    return most;
  }
}
