package dev.zonekeeper.dns;

import java.time.Clock;
import java.util.Optional;
import org.xbill.DNS.Name;
import org.xbill.DNS.Type;

/**
 * A client's message on its way, of which several want to know who has signed it. Its MAC is
 * computed once; whether the key is still one of ours, and the time still right (RFC 8945 section
 * 5.2.3), is seen each time. For one thread.
 */
public final class Request {
  private final byte[] message;
  private Authentication last = new Authentication.Absent();

  /** Takes the bytes, which nobody changes any more. */
  public Request(byte[] message) {
    this.message = message;
  }

  /** The message as it came. */
  public byte[] message() {
    return message;
  }

  /** The name of the key in its TSIG record, be the signature right or wrong. */
  public Optional<Name> claimedKey() {
    return TsigRr.of(message).map(TsigRr::key);
  }

  /** Whether it has a SIG(0) record (RFC 2931), right or wrong. It must have a header at least. */
  public boolean hasSig0() {
    RecordCursor record = new RecordCursor(message);
    while (record.next()) {
      if (record.section() == RecordCursor.ADDITIONAL
          && record.type() == Type.SIG
          && record.dataLength() >= 2
          && Wire.u16(message, record.dataAt()) == 0) { // the type covered
        return true;
      }
    }
    return false;
  }

  Authentication authentication(KeyRing keys, Clock clock) {
    if (!(last instanceof Authentication.Genuine genuine && genuine.holds(keys, clock))) {
      last = Authentication.of(message, keys, clock);
    }
    return last;
  }
}
