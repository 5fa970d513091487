package dev.zonekeeper.operator.content;

import org.xbill.DNS.APLRecord;
import org.xbill.DNS.HIPRecord;
import org.xbill.DNS.NSEC3Record;
import org.xbill.DNS.NSECRecord;
import org.xbill.DNS.Record;
import org.xbill.DNS.SPFRecord;
import org.xbill.DNS.SVCBBase;
import org.xbill.DNS.Section;
import org.xbill.DNS.TXTRecord;
import org.xbill.DNS.Type;
import org.xbill.DNS.WKSRecord;

/** What is held of one zone that a server sends: it may send for ever. */
public final class Room {
  /** The most for any zone: half a million small records. */
  public static final long LARGEST = 128 << 20;

  /** What a record takes in memory beside its octets, about. */
  private static final int OF_A_RECORD = 200;

  /** The same for an element of a list in its data, which may be an octet or less on the wire. */
  private static final int OF_AN_ELEMENT = 64;

  private final long most;
  private long octets;

  /** With so many octets of memory. */
  public Room(long most) {
    this.most = most;
  }

  /**
   * Counts a record.
   *
   * @throws IllegalArgumentException there is no room for it, or it is no data
   */
  public void take(Record record) {
    if (record.getType() == Type.OPT) { // of its options dnsjava makes many sorts of objects
      throw new IllegalArgumentException(
          "the server has sent an OPT record, which no zone may have (RFC 6891 6.1.1)");
    }
    octets += OF_A_RECORD + record.toWire(Section.ANSWER).length + OF_AN_ELEMENT * elements(record);
    if (octets > most) {
      throw new IllegalArgumentException(
          "the records that the server has for the zone take more than %d MiB of memory"
              .formatted(most >> 20));
    }
  }

  /** How many objects dnsjava makes of its data, at most. */
  private static long elements(Record record) {
    return switch (record) {
      case TXTRecord text -> text.getStringsAsByteArrays().size();
      case SPFRecord text -> text.getStringsAsByteArrays().size();
      case NSECRecord next -> next.getTypes().length;
      case NSEC3Record next -> next.getTypes().length;
      case APLRecord prefixes -> prefixes.getElements().size();
      case HIPRecord host -> host.getRvServers().size();
      case WKSRecord services -> services.getServices().length;
      case SVCBBase binding -> binding.rdataToWireCanonical().length / 2;
      default -> 0;
    };
  }
}
