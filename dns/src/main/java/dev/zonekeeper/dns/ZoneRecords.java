package dev.zonekeeper.dns;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.xbill.DNS.Name;
import org.xbill.DNS.Record;
import org.xbill.DNS.Type;

/**
 * The records of a zone in a message, but for the SOA without a look at what their data means: what
 * {@code named} has taken must pass through us, also where a library would refuse it.
 */
final class ZoneRecords {
  /** Above it a TTL counts as 0 (RFC 2181 section 8). */
  static final long MAX_TTL = Integer.MAX_VALUE;

  private ZoneRecords() {}

  /**
   * Reads a section.
   *
   * @param section {@link RecordCursor#ANSWER} or {@link RecordCursor#AUTHORITY}
   * @throws IOException the message is broken, or its names are
   */
  static List<Record> in(byte[] message, int section) throws IOException {
    if (message.length < Wire.HEADER) {
      throw new IOException("expected a DNS message, found " + message.length + " octets");
    }
    List<Record> records = new ArrayList<>();
    RecordCursor cursor = new RecordCursor(message);
    while (cursor.next() && cursor.section() <= section) {
      if (cursor.section() == section) {
        records.add(record(message, cursor));
      }
    }
    if (cursor.broken()) {
      throw new IOException("the message ends in the middle, or a name in it has no end");
    }
    return records;
  }

  private static Record record(byte[] message, RecordCursor cursor) throws IOException {
    byte[] octets = cursor.ownerOctets();
    if (octets == null) {
      throw new IOException("a record has no owner name");
    }
    long ttl = cursor.ttl() > MAX_TTL ? 0 : cursor.ttl();
    byte[] data = data(message, cursor);
    if (cursor.type() != Type.SOA) {
      return new OpaqueRecord(octets, cursor.type(), cursor.dclass(), ttl, data);
    }
    Name owner = RecentNames.of(octets);
    try {
      Record soa = Record.newRecord(owner, Type.SOA, cursor.dclass(), ttl, data);
      if (soa == null) { // so dnsjava says that it is none, or throws
        throw new IOException("the SOA record of " + owner + " cannot be read");
      }
      return soa;
    } catch (RuntimeException e) {
      throw new IOException("the SOA record of " + owner + ": " + e.getMessage(), e);
    }
  }

  /**
   * The data with its names written out: those of the types of RFC 1035, and no others, may be
   * compressed (RFC 3597 section 4).
   */
  static byte[] data(byte[] message, RecordCursor cursor) throws IOException {
    int at = cursor.dataAt();
    int end = at + cursor.dataLength();
    int names =
        switch (cursor.type()) {
          case Type.NS,
              Type.MD,
              Type.MF,
              Type.CNAME,
              Type.MB,
              Type.MG,
              Type.MR,
              Type.PTR,
              Type.MX ->
              1;
          case Type.SOA, Type.MINFO -> 2;
          default -> 0;
        };
    if (names == 0 || at == end) {
      return Arrays.copyOfRange(message, at, end);
    }
    ByteSink data = new ByteSink(2 * cursor.dataLength());
    if (cursor.type() == Type.MX) {
      data.bytes(message, at, 2);
      at += 2;
    }
    for (int i = 0; i < names; i++) {
      byte[] name = at < end ? Wire.octetsOfName(message, at) : null;
      if (name == null) {
        throw new IOException("a name in a record of " + cursor.owner() + " has no end");
      }
      data.bytes(name);
      at = Wire.skipName(message, at);
    }
    if (at > end) {
      throw new IOException("a name in a record of " + cursor.owner() + " is longer than its data");
    }
    return data.bytes(message, at, end - at).toBytes();
  }
}
