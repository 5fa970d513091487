package dev.zonekeeper.dns;

import java.util.Arrays;
import org.xbill.DNS.Name;
import org.xbill.DNS.Record;

/**
 * Records that are written as they were read. dnsjava refuses some that a server takes, and changes
 * others; those stay octets (RFC 3597).
 */
public final class ExactRecords {
  private ExactRecords() {}

  /**
   * The same with another TTL.
   *
   * @param ttl in seconds, 0 to 2147483647
   */
  public static Record withTtl(Record record, long ttl) {
    return record.getTTL() == ttl
        ? record
        : of(record.getName(), record.getType(), record.getDClass(), ttl, data(record));
  }

  /**
   * Of dnsjava's class for its type, if that can hold it.
   *
   * @param data without compression pointers
   */
  static Record of(Name owner, int type, int dclass, long ttl, byte[] data) {
    Record octets = new OpaqueRecord(owner.toWire(), type, dclass, ttl, data);
    try {
      Record read = Record.newRecord(owner, type, dclass, ttl, data);
      return read != null && Arrays.equals(data(read), data) ? read : octets;
    } catch (RuntimeException _) {
      return octets;
    }
  }

  private static byte[] data(Record record) {
    byte[] wire = OpaqueRecord.wireOf(record);
    return Arrays.copyOfRange(
        wire, record.getName().length() + OpaqueRecord.FIXED_PART, wire.length);
  }
}
