package dev.zonekeeper.dns;

import org.xbill.DNS.DClass;
import org.xbill.DNS.Type;

/** The records that an UPDATE deletes from its zone (RFC 2136 sections 2.5.2 to 2.5.4). */
public final class DeletedRecords {
  private DeletedRecords() {}

  /**
   * Whether it deletes all of a name, or PTR or SRV records, be it one or all. BIND 9.18 asks for
   * the right to each record that is there when the message comes, so for none if there is none,
   * and deletes those that are there a moment later.
   */
  public static boolean areJudgedByWhatIsThere(byte[] update) {
    RecordCursor record = new RecordCursor(update);
    while (record.next()) {
      boolean hasTarget = record.type() == Type.PTR || record.type() == Type.SRV;
      if (record.section() == RecordCursor.AUTHORITY
          && record.dclass() != DClass.IN
          && (hasTarget || record.type() == Type.ANY)) {
        return true;
      }
    }
    return false;
  }
}
