package dev.zonekeeper.operator.content;

import java.util.Arrays;
import org.xbill.DNS.Compression;
import org.xbill.DNS.DNSInput;
import org.xbill.DNS.DNSOutput;
import org.xbill.DNS.Name;
import org.xbill.DNS.Record;
import org.xbill.DNS.Section;
import org.xbill.DNS.Tokenizer;

/**
 * A record that takes no more memory than its octets. dnsjava makes an object of each element of a
 * list, which may be an octet or less on the wire. It is equal to the one that it is made of.
 */
final class PackedRecord extends Record {
  private static final long serialVersionUID = 1;

  private final byte[] data;

  /** For comparisons (RFC 4034 6.2); the same array if there is no capital letter to lose. */
  private final byte[] canonical;

  PackedRecord(Record record) {
    super(record.getName(), record.getType(), record.getDClass(), record.getTTL());
    byte[] wire = record.toWire(Section.ANSWER);
    byte[] small = record.rdataToWireCanonical();
    this.data = Arrays.copyOfRange(wire, wire.length - small.length, wire.length);
    this.canonical = Arrays.equals(small, data) ? data : small;
  }

  /** What it holds of data. */
  int octets() {
    return Arrays.equals(data, canonical) ? data.length : 2 * data.length;
  }

  @Override
  protected void rrToWire(DNSOutput out, Compression compression, boolean isCanonical) {
    out.writeByteArray(isCanonical ? canonical : data);
  }

  @Override
  protected String rrToString() {
    return unknownToString(data);
  }

  @Override
  protected void rrFromWire(DNSInput in) {
    throw new UnsupportedOperationException("made of a record alone");
  }

  @Override
  protected void rdataFromString(Tokenizer text, Name origin) {
    throw new UnsupportedOperationException("made of a record alone");
  }
}
