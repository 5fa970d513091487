package dev.zonekeeper.dns;

import java.util.Optional;
import org.xbill.DNS.Name;
import org.xbill.DNS.Type;

/** Finds RRSIG records (RFC 4034 section 3) in a transfer, without reading any record's data. */
public final class Signatures {
  private Optional<Name> first = Optional.empty();

  /** Takes in the next message. */
  public void take(byte[] message) {
    RecordCursor record = new RecordCursor(message);
    while (first.isEmpty() && record.next()) {
      if (record.type() == Type.RRSIG) {
        first = Optional.ofNullable(record.owner());
      }
    }
  }

  /** The owner of the first one; empty: there was none. */
  public Optional<Name> first() {
    return first;
  }
}
