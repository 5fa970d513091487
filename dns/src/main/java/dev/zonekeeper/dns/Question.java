package dev.zonekeeper.dns;

import java.util.concurrent.ThreadLocalRandom;
import org.xbill.DNS.DClass;
import org.xbill.DNS.Name;
import org.xbill.DNS.Type;

/**
 * A question to an authoritative server, of class IN and without recursion (RFC 1035 section 4.1).
 * It is written here because {@link Name#toWire()} makes a name of each suffix, which for a hundred
 * labels takes longer than the answer does.
 *
 * @param type 0 to 65535
 */
public record Question(Name name, int type) {
  /** Octets of an answer over UDP (RFC 9715). */
  private static final int MAX_UDP = 1232;

  private static final int AUTHORITATIVE_ANSWER = 0x8400;

  /** The query, with a new ID and an OPT record (RFC 6891). */
  public byte[] query() {
    return message(0);
  }

  /** An authoritative answer without records. */
  public byte[] noData() {
    return message(AUTHORITATIVE_ANSWER);
  }

  private byte[] message(int flags) {
    ByteSink message = new ByteSink(2 * Wire.MAX_NAME);
    message.u16(ThreadLocalRandom.current().nextInt(0x10000)).u16(flags);
    message.u16(1).u16(0).u16(0).u16(1);
    for (int label = 0; label < name.labels(); label++) {
      message.bytes(name.getLabel(label));
    }
    message.u16(type).u16(DClass.IN);
    message.bytes(Name.root.toWire()).u16(Type.OPT).u16(MAX_UDP).u32(0).u16(0);
    return message.toBytes();
  }
}
