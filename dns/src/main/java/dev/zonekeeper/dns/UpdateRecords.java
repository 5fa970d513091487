package dev.zonekeeper.dns;

import java.io.IOException;
import org.xbill.DNS.DClass;
import org.xbill.DNS.Name;
import org.xbill.DNS.Type;

/**
 * The records of an UPDATE that can be taken out of their message and put into another: of a form
 * that RFC 2136 sections 2.4 and 2.5 know, and of a type of which we know where names stand in its
 * data.
 */
final class UpdateRecords {
  private UpdateRecords() {}

  /** Whether the record has one of the forms, apart from its data. */
  static boolean isPlain(RecordCursor record) {
    boolean asks = record.section() == RecordCursor.ANSWER;
    boolean hasData = record.dataLength() > 0;
    return switch (record.dclass()) {
      case DClass.IN -> hasData && (asks ? record.ttl() == 0 : record.ttl() <= ZoneRecords.MAX_TTL);
      case DClass.ANY -> !hasData && record.ttl() == 0 && isNameable(record.type());
      case DClass.NONE ->
          record.ttl() == 0 && (asks ? !hasData && isNameable(record.type()) : hasData);
      default -> false;
    };
  }

  /** Whether "all of that type" means something: not types that exist in questions alone. */
  private static boolean isNameable(int type) {
    return type == Type.ANY || isUsual(type);
  }

  /** Whether it is one of the few types that are known here. */
  static boolean isUsual(int type) {
    return nameAt(type) != UNKNOWN;
  }

  private static final int NONE = -1;
  private static final int UNKNOWN = -2;

  /** Where the one name in data of that type begins. */
  private static int nameAt(int type) {
    return switch (type) {
      case Type.A,
          Type.AAAA,
          Type.CAA,
          Type.CERT,
          Type.DHCID,
          Type.DS,
          Type.HINFO,
          Type.LOC,
          Type.OPENPGPKEY,
          Type.SMIMEA,
          Type.SPF,
          Type.SSHFP,
          Type.TLSA,
          Type.TXT,
          Type.URI ->
          NONE;
      case Type.CNAME, Type.DNAME, Type.NS, Type.PTR -> 0;
      case Type.MX, Type.SVCB, Type.HTTPS -> 2;
      case Type.SRV -> 6;
      default -> UNKNOWN;
    };
  }

  /**
   * The data as it can stand in any message.
   *
   * @throws IOException it cannot: the type is not known here, or there is no name where it has one
   */
  static byte[] data(byte[] message, RecordCursor record) throws IOException {
    int nameAt = record.dataLength() == 0 ? NONE : nameAt(record.type());
    if (nameAt == UNKNOWN) {
      throw new IOException("type " + record.type() + " is for named alone");
    }
    byte[] data = ZoneRecords.data(message, record);
    if (nameAt != NONE && !hasWholeName(data, nameAt)) {
      throw new IOException("a record of " + record.owner() + " has no whole name in its data");
    }
    return data;
  }

  /** Whether a name without pointers is there: these would lead elsewhere in another message. */
  private static boolean hasWholeName(byte[] data, int at) {
    int end = at < data.length ? Wire.skipName(data, at) : -1;
    Name name = end < 0 ? null : Wire.name(data, at);
    return name != null && name.length() == end - at;
  }
}
