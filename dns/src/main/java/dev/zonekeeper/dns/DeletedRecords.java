package dev.zonekeeper.dns;

import org.xbill.DNS.DClass;
import org.xbill.DNS.Type;

/** The records that an UPDATE deletes from its zone (RFC 2136 sections 2.5.2 and 2.5.3). */
public final class DeletedRecords {
  private DeletedRecords() {}

  /**
   * Whether it deletes all of a name, or all its PTR or SRV records. BIND 9.18 asks for the right
   * to each record that is there when the message comes, so for none if there is none, and deletes
   * those that are there a moment later.
   */
  public static boolean areJudgedByWhatIsThere(byte[] update) {
    RecordCursor record = new RecordCursor(update);
    while (record.next()) {
      if (record.section() == RecordCursor.AUTHORITY
          && record.dclass() == DClass.ANY
          && (record.type() == Type.ANY
              || record.type() == Type.PTR
              || record.type() == Type.SRV)) {
        return true;
      }
    }
    return false;
  }
}
