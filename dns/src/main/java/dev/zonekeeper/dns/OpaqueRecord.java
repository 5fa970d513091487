package dev.zonekeeper.dns;

import java.util.Arrays;
import org.xbill.DNS.Compression;
import org.xbill.DNS.DNSInput;
import org.xbill.DNS.DNSOutput;
import org.xbill.DNS.Name;
import org.xbill.DNS.Record;
import org.xbill.DNS.Section;
import org.xbill.DNS.Tokenizer;

/** A record whose data is bytes and nothing else, whatever its type (RFC 3597 section 3). */
final class OpaqueRecord extends Record {
  private static final long serialVersionUID = 1;

  /** Type, class, TTL, length of the data. */
  static final int FIXED_PART = 10;

  /** All of it, without pointers: it is written once for each member, and twice by each. */
  private final byte[] wire;

  /**
   * @param owner a whole name without pointers
   */
  OpaqueRecord(byte[] owner, int type, int dclass, long ttl, byte[] data) {
    super(RecentNames.of(owner), type, dclass, ttl);
    this.wire =
        new ByteSink(owner.length + FIXED_PART + data.length)
            .bytes(owner)
            .u16(type)
            .u16(dclass)
            .u32(ttl)
            .u16(data.length)
            .bytes(data)
            .toBytes();
  }

  /** Any record as it stands in a message, without pointers. Not to be changed. */
  static byte[] wireOf(Record record) {
    return record instanceof OpaqueRecord opaque ? opaque.wire : record.toWire(Section.ANSWER);
  }

  private byte[] data() {
    return Arrays.copyOfRange(wire, getName().length() + FIXED_PART, wire.length);
  }

  @Override
  public Record withName(Name owner) {
    return new OpaqueRecord(owner.toWire(), getType(), getDClass(), getTTL(), data());
  }

  @Override
  protected void rrFromWire(DNSInput in) {
    throw new UnsupportedOperationException("made of bytes alone");
  }

  @Override
  protected void rrToWire(DNSOutput out, Compression compression, boolean canonical) {
    out.writeByteArray(data());
  }

  @Override
  protected String rrToString() {
    return unknownToString(data());
  }

  @Override
  protected void rdataFromString(Tokenizer text, Name origin) {
    throw new UnsupportedOperationException("made of bytes alone");
  }
}
