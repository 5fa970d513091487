package dev.zonekeeper.campaign.load;

import dev.zonekeeper.campaign.history.Action;
import dev.zonekeeper.campaign.history.Change;
import dev.zonekeeper.campaign.history.Outcome;
import dev.zonekeeper.campaign.history.Prerequisite;
import dev.zonekeeper.campaign.history.Register;
import dev.zonekeeper.campaign.load.Wire.NotTakenException;
import dev.zonekeeper.dns.TsigKey;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.ThreadLocalRandom;
import org.xbill.DNS.DClass;
import org.xbill.DNS.Message;
import org.xbill.DNS.Name;
import org.xbill.DNS.Rcode;
import org.xbill.DNS.Record;
import org.xbill.DNS.Section;
import org.xbill.DNS.TSIG;
import org.xbill.DNS.TSIGRecord;
import org.xbill.DNS.TXTRecord;
import org.xbill.DNS.Type;
import org.xbill.DNS.Update;

/**
 * Sends updates, each once: who sends again does not know what it did.
 *
 * @param key signs the updates, and must have signed the answers that are believed
 * @param patience how long to wait for an answer
 */
record UpdateClient(TsigKey key, Wire wire, Duration patience) {
  private static final long TTL = 60;

  /** Octets that leave room for a signature. */
  private static final int MOST_UNSIGNED = 65_000;

  /** Where the header has it (RFC 1035 section 4.1.1). */
  private static final int ADDITIONAL_COUNT = 10;

  /**
   * What came of it.
   *
   * @param detail what was heard, for people
   */
  record Result(Outcome outcome, String detail) {}

  /** An update as it goes over the wire, and its signature. */
  @SuppressWarnings("ArrayRecordComponent") // never compared
  record Signed(byte[] bytes, TSIGRecord signature) {}

  Result send(Server server, Register register, Action.Write write) {
    Update update = new Update(register.zone());
    demand(update, register.name(), write.prerequisite());
    change(update, register.name(), write.change());
    return send(server, signed(update, true));
  }

  /**
   * Signs an update (RFC 8945 section 4.3).
   *
   * @param compressed whether names are (RFC 1035 section 4.1.4); else only if it fits no other way
   */
  Signed signed(Update update, boolean compressed) {
    update.getHeader().setID(ThreadLocalRandom.current().nextInt(0x10000));
    byte[] full = compressed ? update.toWire() : spelledOut(update);
    byte[] bytes = full.length > MOST_UNSIGNED ? update.toWire() : full;
    TSIGRecord signature = key.tsig().generate(update, bytes, Rcode.NOERROR, null);
    byte[] last = signature.toWire(Section.ADDITIONAL);
    ByteBuffer signed = ByteBuffer.allocate(bytes.length + last.length).put(bytes).put(last);
    signed.putShort(ADDITIONAL_COUNT, (short) (signed.getShort(ADDITIONAL_COUNT) + 1));
    return new Signed(signed.array(), signature);
  }

  private static byte[] spelledOut(Update update) {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    bytes.writeBytes(update.getHeader().toWire());
    for (int section = Section.ZONE; section <= Section.ADDITIONAL; section++) {
      for (Record record : update.getSection(section)) {
        bytes.writeBytes(record.toWire(section));
      }
    }
    return bytes.toByteArray();
  }

  Result send(Server server, Signed update) {
    Optional<InetSocketAddress> address = server.address().get();
    if (address.isEmpty()) {
      return new Result(Outcome.REJECTED, "it is nowhere now");
    }
    try {
      byte[] bytes = wire.exchange(address.get(), update.bytes(), patience);
      return judged(new Message(bytes), bytes, key.tsig(), update.signature());
    } catch (NotTakenException nobody) {
      return new Result(Outcome.REJECTED, nobody.getMessage());
    } catch (IOException nothing) {
      return new Result(
          Outcome.UNKNOWN,
          nothing.getMessage() == null ? "connection closed" : nothing.getMessage());
    }
  }

  private static Result judged(Message answer, byte[] bytes, TSIG tsig, TSIGRecord signature) {
    int rcode = answer.getRcode();
    String detail = Rcode.string(rcode);
    return switch (rcode) {
      case Rcode.NOERROR, Rcode.YXRRSET, Rcode.NXRRSET -> {
        if (tsig.verify(answer, bytes, signature) != Rcode.NOERROR) {
          yield new Result(Outcome.UNKNOWN, detail + " without the right signature");
        }
        yield rcode == Rcode.NOERROR
            ? new Result(Outcome.ACKNOWLEDGED, "")
            : new Result(Outcome.UNMET, detail);
      }
      case Rcode.REFUSED, Rcode.NOTAUTH, Rcode.NOTIMP, Rcode.NOTZONE, Rcode.FORMERR ->
          new Result(Outcome.REJECTED, detail);
      default -> new Result(Outcome.UNKNOWN, detail);
    };
  }

  private static void demand(Update update, Name name, Prerequisite prerequisite) {
    switch (prerequisite) {
      case Prerequisite.Always _ -> {}
      case Prerequisite.Absent _ -> update.absent(name, Type.TXT);
      case Prerequisite.Present _ -> update.present(name, Type.TXT);
      case Prerequisite.Exactly exactly ->
          exactly.values().forEach(value -> update.present(text(name, 0, value)));
    }
  }

  private static void change(Update update, Name name, Change change) {
    switch (change) {
      case Change.Add add -> update.add(text(name, TTL, add.value()));
      case Change.Delete delete -> update.delete(text(name, TTL, delete.value()));
      case Change.Clear _ -> update.delete(name, Type.TXT);
      case Change.Replace replace -> {
        update.delete(name, Type.TXT);
        update.add(text(name, TTL, replace.value()));
      }
    }
  }

  private static Record text(Name name, long ttl, String value) {
    return new TXTRecord(name, DClass.IN, ttl, value);
  }
}
