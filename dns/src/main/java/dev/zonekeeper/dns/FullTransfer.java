package dev.zonekeeper.dns;

import dev.zonekeeper.dns.net.OwnConnection;
import java.io.IOException;
import java.net.SocketTimeoutException;
import java.time.Clock;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Consumer;
import org.xbill.DNS.DClass;
import org.xbill.DNS.Message;
import org.xbill.DNS.Name;
import org.xbill.DNS.Rcode;
import org.xbill.DNS.Record;
import org.xbill.DNS.SOARecord;
import org.xbill.DNS.Type;

/**
 * Gets all of a zone from any server (RFC 5936), with {@linkplain ExactRecords every record as it
 * is}. dnsjava's transfer fails as a whole for one record that it cannot read.
 *
 * @param key signs the query, and must have signed the answer; empty: neither is signed
 * @param limit how long all of it may take
 */
public record FullTransfer(Optional<TsigKey> key, Duration limit) {

  /** The server has answered, but not with the zone, or not signed as it must be. */
  public static final class Refused extends Exception {
    private static final long serialVersionUID = 1;

    private Refused(String why) {
      super(why);
    }
  }

  /**
   * Blocks until it is over.
   *
   * @param connection is closed then
   * @param each takes every record but the SOA record that ends the transfer; that they are the
   *     server's is known only when this has returned
   * @throws Refused its message is the RCODE, or begins with "TSIG", or says what is out of order
   * @throws IOException it does not answer, or not in time, or with what is no message
   */
  public void run(OwnConnection connection, Name zone, Consumer<Record> each)
      throws IOException, Refused {
    byte[] unsigned = Message.newQuery(Record.newRecord(zone, Type.AXFR, DClass.IN)).toWire();
    byte[] query = key.map(one -> one.sign(unsigned)).orElse(unsigned);
    Answer answer = new Answer(zone, key.map(one -> new Seals(one, query)), each);
    long end = System.nanoTime() + limit.toNanos();
    try (connection) {
      connection.send(query);
      while (!answer.isComplete) {
        if (System.nanoTime() - end > 0) {
          throw new IOException("a transfer takes more than %d s".formatted(limit.toSeconds()));
        }
        answer.take(connection.receive());
      }
    } catch (SocketTimeoutException late) {
      throw new IOException(
          "nothing of a transfer has come for %d s".formatted(connection.patience().toSeconds()),
          late);
    }
  }

  private static final class Answer {
    private final Name zone;
    private final Optional<Seals> seals;
    private final Consumer<Record> each;
    private boolean hasBegun;
    private boolean isComplete;

    Answer(Name zone, Optional<Seals> seals, Consumer<Record> each) {
      this.zone = zone;
      this.seals = seals;
      this.each = each;
    }

    void take(byte[] message) throws IOException, Refused {
      if (message.length < Wire.HEADER) {
        throw new IOException("expected a DNS message, found " + message.length + " octets");
      }
      if (Wire.rcode(message) != Rcode.NOERROR) {
        int error = TsigRr.of(message).map(TsigRr::error).orElse(0);
        throw new Refused(
            error == 0 ? Rcode.string(Wire.rcode(message)) : "TSIG " + Rcode.TSIGstring(error));
      }
      boolean isVouchedFor = seals.isEmpty() || seals.get().check(message);
      RecordCursor cursor = new RecordCursor(message);
      while (cursor.next() && cursor.section() == RecordCursor.ANSWER) {
        take(record(message, cursor));
      }
      if (cursor.broken()) {
        throw new IOException("a message of the transfer ends in the middle");
      }
      if (isComplete && !isVouchedFor) {
        throw new Refused("TSIG is missing in the last message");
      }
    }

    private void take(Record record) throws Refused {
      boolean isHead = record instanceof SOARecord && record.getName().equals(zone);
      if (isComplete || (!isHead && (!hasBegun || record.getType() == Type.SOA))) {
        throw new Refused("the zone's SOA record is not first and last, or not the only one");
      }
      isComplete = isHead && hasBegun;
      hasBegun = true;
      if (!isComplete) {
        each.accept(record);
      }
    }

    private static Record record(byte[] message, RecordCursor at) throws IOException {
      Name owner = at.owner();
      if (owner == null) {
        throw new IOException("a record has no owner name");
      }
      long ttl = at.ttl() > ZoneRecords.MAX_TTL ? 0 : at.ttl();
      return ExactRecords.of(
          owner, at.type(), at.dclass(), ttl, NamesInData.writtenOut(message, at));
    }
  }

  /** The TSIG records of an answer: one covers all messages since the last (RFC 8945 5.3.1). */
  private static final class Seals {
    private static final int MOST_UNSIGNED = 99;

    private final TsigChain chain;
    private ByteSink unsigned = new ByteSink(0);
    private int mayBeUnsigned;

    Seals(TsigKey key, byte[] query) {
      chain = TsigChain.ofAnswers(key, Clock.systemUTC(), TsigRr.of(query).orElseThrow().mac());
    }

    /** Returns whether it is signed; if not, a later one has to be. */
    boolean check(byte[] message) throws Refused {
      Optional<TsigRr> tsig = TsigRr.of(message);
      if (tsig.isEmpty()) {
        if (mayBeUnsigned-- == 0) {
          throw new Refused("TSIG is missing");
        }
        unsigned.bytes(message);
        return false;
      }
      TsigError error = chain.verify(unsigned.toBytes(), message, tsig.get());
      if (error != TsigError.NONE) {
        throw new Refused("TSIG of its answer: " + error);
      }
      unsigned = new ByteSink(0);
      mayBeUnsigned = MOST_UNSIGNED;
      return true;
    }
  }
}
