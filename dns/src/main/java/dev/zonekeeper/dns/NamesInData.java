package dev.zonekeeper.dns;

import java.io.IOException;
import org.xbill.DNS.Type;

/**
 * The names in the data of a record. BIND 9.18 follows compression pointers in all of them, also
 * where RFC 3597 section 4 allows none: a record may be longer in the zone than in the message.
 */
final class NamesInData {
  static final int RKEY = 57;
  private static final int TALINK = 58;
  private static final int DSYNC = 66;
  private static final int LP = 107;
  private static final int AMTRELAY = 260;

  private static final int PRIVATEDNS = 253;

  /** The type of gateway or relay that is a name (RFC 4025 section 2.3, RFC 8777 section 4.2.3). */
  private static final int BY_NAME = 3;

  /** So many, one behind the other, from that octet of the data on. */
  private record Names(int count, int offset) {
    static final Names NONE = new Names(0, 0);
  }

  private NamesInData() {}

  /**
   * How many octets the data has with its names written out. One that cannot be read here counts as
   * the longest there is. Not for a record that {@linkplain #hasCompressedList has a list}.
   */
  static int lengthWrittenOut(byte[] message, RecordCursor record) {
    Names names = names(message, record);
    int length = record.dataLength();
    int at = record.dataAt() + names.offset;
    for (int left = names.count; left > 0 && at < record.end(); left--) {
      byte[] name = Wire.octetsOfName(message, at);
      if (name == null) {
        return length + left * Wire.MAX_NAME;
      }
      int next = Wire.skipName(message, at);
      length += name.length - (next - at);
      at = next;
    }
    return length;
  }

  /**
   * The data with its names written out.
   *
   * @throws IOException one is none, or goes beyond the data
   */
  static byte[] writtenOut(byte[] message, RecordCursor record) throws IOException {
    Names names = names(message, record);
    int at = Math.min(record.dataAt() + names.offset, record.end());
    ByteSink data =
        new ByteSink(record.dataLength()).bytes(message, record.dataAt(), at - record.dataAt());
    for (int left = names.count; left > 0 && at < record.end(); left--) {
      byte[] name = Wire.octetsOfName(message, at);
      at = Wire.skipName(message, at);
      if (name == null || at > record.end()) {
        throw new IOException("a name in a record of " + record.owner() + " has no end");
      }
      data.bytes(name);
    }
    return data.bytes(message, at, record.end() - at).toBytes();
  }

  /** Whether each is a name, with all that its pointers lead to; none of those is the header. */
  static boolean areReadable(byte[] message, RecordCursor record) {
    Names names = names(message, record);
    int at = record.dataAt() + names.offset;
    for (int left = names.count; left > 0 && at < record.end(); left--) {
      if (!Wire.isName(message, at)) {
        return false;
      }
      at = Wire.skipName(message, at);
    }
    return true;
  }

  /** How many labels and pointers have to be followed to read them. */
  static int steps(byte[] message, RecordCursor record) {
    Names names = names(message, record);
    int steps = 0;
    int at = record.dataAt() + names.offset;
    for (int left = names.count; left > 0 && at >= 0 && at < record.end(); left--) {
      steps += ReadingEffort.ofName(message, at);
      at = Wire.skipName(message, at);
    }
    return steps;
  }

  /**
   * Whether it is a HIP record with a pointer among its rendezvous servers, which RFC 8005 section
   * 5.6 forbids. No other type has any number of names: 800 octets would make a record of 64 KiB.
   */
  static boolean hasCompressedList(byte[] message, RecordCursor record) {
    for (int at = listAt(message, record); at < record.end(); at += 1 + Wire.u8(message, at)) {
      if (Wire.u8(message, at) > 63) {
        return true;
      }
    }
    return false;
  }

  /**
   * Whether it is a key of the algorithm PRIVATEDNS, and the name with which that begins has a
   * pointer, which RFC 4034 section A.1.1 forbids. Everywhere else keys are taken as they are.
   */
  static boolean hasCompressedAlgorithm(byte[] message, RecordCursor key) {
    int at = 4;
    if (octet(message, key, at - 1) != PRIVATEDNS) {
      return false;
    }
    while (octet(message, key, at) > 0 && octet(message, key, at) <= 63) {
      at += 1 + octet(message, key, at);
    }
    return octet(message, key, at) > 63;
  }

  /** How many labels the rendezvous servers have, with those of the root; 0 for other types. */
  static int labelsInList(byte[] message, RecordCursor record) {
    int labels = 0;
    for (int at = listAt(message, record); at < record.end(); at += 1 + Wire.u8(message, at)) {
      labels++;
    }
    return labels;
  }

  private static int listAt(byte[] message, RecordCursor record) {
    if (record.type() != Type.HIP) {
      return record.end();
    }
    int keyLength = octet(message, record, 2) << 8 | octet(message, record, 3);
    return record.dataAt() + 4 + octet(message, record, 0) + keyLength;
  }

  private static Names names(byte[] message, RecordCursor record) {
    return switch (record.type()) {
      case Type.CNAME,
          Type.DNAME,
          Type.MB,
          Type.MD,
          Type.MF,
          Type.MG,
          Type.MR,
          Type.NS,
          Type.NSAP_PTR,
          Type.NSEC,
          Type.NXT,
          Type.PTR ->
          new Names(1, 0);
      case Type.MINFO, Type.RP, Type.SOA, TALINK -> new Names(2, 0);
      case Type.AFSDB, Type.HTTPS, Type.KX, LP, Type.MX, Type.RT, Type.SVCB -> new Names(1, 2);
      case Type.PX -> new Names(2, 2);
      case DSYNC -> new Names(1, 5);
      case Type.SRV -> new Names(1, 6);
      case Type.RRSIG, Type.SIG -> new Names(1, 18);
      case Type.A6 -> new Names(1, 1 + Math.max(0, 16 - octet(message, record, 0) / 8));
      case Type.IPSECKEY -> octet(message, record, 1) == BY_NAME ? new Names(1, 3) : Names.NONE;
      case AMTRELAY -> (octet(message, record, 1) & 0x7F) == BY_NAME ? new Names(1, 2) : Names.NONE;
      case Type.NAPTR -> {
        int offset = 4;
        for (int strings = 0; strings < 3; strings++) {
          offset += 1 + octet(message, record, offset);
        }
        yield new Names(1, offset);
      }
      default -> Names.NONE;
    };
  }

  /** 0 behind the end of the data. */
  private static int octet(byte[] message, RecordCursor record, int offset) {
    return offset < record.dataLength() ? Wire.u8(message, record.dataAt() + offset) : 0;
  }
}
