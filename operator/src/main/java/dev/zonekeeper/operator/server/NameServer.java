package dev.zonekeeper.operator.server;

import dev.zonekeeper.dns.FullTransfer;
import dev.zonekeeper.dns.TsigKey;
import dev.zonekeeper.dns.net.Addresses;
import dev.zonekeeper.dns.net.OwnConnection;
import dev.zonekeeper.operator.content.Kept;
import dev.zonekeeper.operator.content.ZoneCopy;
import dev.zonekeeper.operator.server.ServerFailure.Reason;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import org.xbill.DNS.DClass;
import org.xbill.DNS.Message;
import org.xbill.DNS.Name;
import org.xbill.DNS.Opcode;
import org.xbill.DNS.Rcode;
import org.xbill.DNS.Record;
import org.xbill.DNS.SOARecord;
import org.xbill.DNS.Section;
import org.xbill.DNS.SimpleResolver;
import org.xbill.DNS.TSIG;
import org.xbill.DNS.TSIGRecord;
import org.xbill.DNS.Type;

/**
 * A server that gives zones out and takes updates of them.
 *
 * @param key for both; empty: it is asked without one
 * @param beforeUpdate does not return if no update may be sent any more
 * @param isService each socket gets to one of several members. Kubernetes needs a minute to notice
 *     a node that is dead, so one that does not answer at once is passed over
 */
public record NameServer(
    InetSocketAddress at, Optional<TsigKey> key, Runnable beforeUpdate, boolean isService) {
  /** In octets; a signature needs room, too. */
  private static final int LARGEST_UPDATE = 65_000;

  /** An update may wait for the next leader. */
  private static final Duration ANSWER = Duration.ofSeconds(10);

  /** All of a large zone. */
  private static final Duration TRANSFER = Duration.ofMinutes(5);

  /** Before a transfer, and within one; it may wait for the next leader, or for other transfers. */
  private static final Duration SILENCE = Duration.ofSeconds(15);

  private static final Duration QUICK_ANSWER = Duration.ofSeconds(3);

  private static final Duration AT_ONCE = Duration.ofMillis(500);

  /** With one of three dead, the try after these is in vain once in 243 times. */
  private static final int PASSED_OVER = 4;

  /** A single server whose updates change nothing, or may come at any time. */
  public NameServer(InetSocketAddress at, Optional<TsigKey> key) {
    this(at, key, () -> {}, false);
  }

  /** The same for the Service of a cluster's primaries. */
  public static NameServer service(InetSocketAddress at, Optional<TsigKey> key) {
    return new NameServer(at, key, () -> {}, true);
  }

  /** How often another socket is worth a try. */
  int otherTries() {
    return isService ? PASSED_OVER : 0;
  }

  /**
   * The zone's SOA record.
   *
   * @throws ServerFailure it does not answer, or does not serve the zone
   */
  public SOARecord soa(Name zone) throws ServerFailure {
    Message answer = ask(soaQuery(zone), zone);
    for (Record record : answer.getSection(Section.ANSWER)) {
      if (record instanceof SOARecord soa && soa.getName().equals(zone)) {
        return soa;
      }
    }
    // With records it is about aliases of a zone above, which go round in a circle or too far.
    if (answer.getRcode() == Rcode.SERVFAIL && answer.getSection(Section.ANSWER).isEmpty()) {
      throw new ServerFailure(
          Reason.REFUSED,
          "%s cannot answer for zone %s now: SERVFAIL"
              .formatted(Addresses.format(at), zone.toString(true)),
          null);
    }
    throw notServed(zone, Rcode.string(answer.getRcode()), null);
  }

  /**
   * Asks for what has changed since now (RFC 1995), which is next to nothing.
   *
   * @throws ServerFailure it does not give the zone out
   */
  public void checkTransfer(SOARecord now) throws ServerFailure {
    Message question = Message.newQuery(Record.newRecord(now.getName(), Type.IXFR, DClass.IN));
    question.addRecord(now, Section.AUTHORITY);
    int rcode = ask(question, now.getName()).getRcode();
    if (rcode != Rcode.NOERROR) {
      throw noTransfer(now.getName(), Rcode.string(rcode), null);
    }
  }

  /** What the zone has at these names; see {@link ZoneCopy#ZoneCopy}. */
  public ZoneCopy copy(Name zone, Set<Name> names, Kept kept) throws ServerFailure {
    ZoneCopy copy = new ZoneCopy(names, kept);
    transfer(zone, copy::add);
    return copy;
  }

  /**
   * Transfers a zone (RFC 5936).
   *
   * @param each takes every record but the SOA record that ends the transfer
   */
  public void transfer(Name zone, Consumer<Record> each) throws ServerFailure {
    try {
      new FullTransfer(key, TRANSFER).run(connect(zone, SILENCE), zone, each);
    } catch (FullTransfer.Refused refused) {
      throw refusedTransfer(zone, refused);
    } catch (IOException silent) {
      throw unreachable(silent);
    }
  }

  private ServerFailure refusedTransfer(Name zone, FullTransfer.Refused refused) {
    String why = refused.getMessage();
    if (why.startsWith("TSIG")) {
      return keyRefused(why, refused);
    }
    if (why.contains("NOTAUTH")) {
      return notServed(zone, why, refused);
    }
    return noTransfer(zone, why, refused);
  }

  private ServerFailure noTransfer(Name zone, String why, Throwable cause) {
    return new ServerFailure(
        Reason.REFUSED,
        "%s does not let %s transfer zone %s: %s"
            .formatted(Addresses.format(at), keyInWords(), zone.toString(true), why),
        cause);
  }

  /**
   * Sends an UPDATE message.
   *
   * @throws ServerFailure it was not done, or nobody knows
   */
  public void update(Name zone, Message update) throws ServerFailure {
    if (update.toWire().length > LARGEST_UPDATE) {
      throw new ServerFailure(
          Reason.REFUSED, "the records of its name are too many octets for one update", null);
    }
    Message answer = ask(update, zone);
    if (answer.getRcode() != Rcode.NOERROR) {
      throw new ServerFailure(
          answer.getRcode() == Rcode.SERVFAIL ? Reason.FAILED : Reason.REFUSED,
          "%s answers %s to an update of zone %s by %s"
              .formatted(
                  Addresses.format(at),
                  Rcode.string(answer.getRcode()),
                  zone.toString(true),
                  keyInWords()),
          null);
    }
  }

  private Message ask(Message question, Name zone) throws ServerFailure {
    TSIG signer = key.map(TsigKey::tsig).orElse(null);
    Message answer;
    try {
      boolean isSmall =
          question.getHeader().getOpcode() == Opcode.QUERY
              && question.getQuestion().getType() == Type.SOA;
      answer = isSmall ? byUdp(question, signer) : byTcp(question, zone, signer);
    } catch (IOException silent) {
      throw unreachable(silent);
    }
    TSIGRecord signature = answer.getTSIG();
    if (answer.getRcode() == Rcode.NOTAUTH && signature != null && signature.getError() != 0) {
      throw keyRefused(Rcode.TSIGstring(signature.getError()), null);
    }
    if (answer.getRcode() == Rcode.NOTAUTH || answer.getRcode() == Rcode.NOTZONE) {
      throw notServed(zone, Rcode.string(answer.getRcode()), null);
    }
    if (signer != null && answer.getRcode() == Rcode.NOERROR && !answer.isVerified()) {
      throw keyRefused("its answer is not signed as it must be", null);
    }
    return answer;
  }

  private static Message soaQuery(Name zone) {
    return Message.newQuery(Record.newRecord(zone, Type.SOA, DClass.IN));
  }

  /** A query finds a member that answers: an update must not be sent twice. */
  private OwnConnection connect(Name zone, Duration patience) throws IOException {
    byte[] query = soaQuery(zone).toWire();
    return ofOneThatAnswers(
        () -> OwnConnection.tried(at, query, AT_ONCE, patience),
        () -> new OwnConnection(at, patience));
  }

  private Message byUdp(Message question, TSIG signer) throws IOException {
    return ofOneThatAnswers(
        () -> byUdp(question, signer, AT_ONCE), () -> byUdp(question, signer, QUICK_ANSWER));
  }

  private interface Try<T> {
    T get() throws IOException;
  }

  private <T> T ofOneThatAnswers(Try<T> hasty, Try<T> patient) throws IOException {
    for (int i = 0; i < otherTries(); i++) {
      try {
        return hasty.get();
      } catch (IOException _) {
        // the last try says what is the matter
      }
    }
    return patient.get();
  }

  private Message byUdp(Message question, TSIG signer, Duration patience) throws IOException {
    SimpleResolver resolver = new SimpleResolver(at);
    resolver.setTimeout(patience);
    resolver.setTSIGKey(signer);
    return resolver.send(question);
  }

  /** Not by dnsjava's resolver: that keeps one connection to an address, also if it hangs. */
  private Message byTcp(Message unsigned, Name zone, TSIG signer) throws IOException {
    boolean isUpdate = unsigned.getHeader().getOpcode() == Opcode.UPDATE;
    Message question = unsigned.clone();
    if (signer != null) {
      signer.apply(question, null);
    }
    byte[] request = question.toWire();
    try (OwnConnection connection = connect(zone, isUpdate ? ANSWER : QUICK_ANSWER)) {
      if (isUpdate) {
        beforeUpdate.run();
      }
      connection.send(request);
      byte[] octets = connection.receive();
      Message answer = new Message(octets);
      if (signer != null) {
        int _ =
            signer.verify(answer, octets, question.getTSIG()); // the answer keeps what came of it
      }
      return answer;
    }
  }

  private String keyInWords() {
    return key.map(k -> "key " + k.name().toString(true)).orElse("nobody in particular");
  }

  private ServerFailure keyRefused(String why, Throwable cause) {
    return new ServerFailure(
        Reason.KEY_REFUSED,
        "%s does not take %s: %s".formatted(Addresses.format(at), keyInWords(), why),
        cause);
  }

  private ServerFailure notServed(Name zone, String why, Throwable cause) {
    return new ServerFailure(
        Reason.NOT_SERVED,
        "%s does not serve zone %s: %s".formatted(Addresses.format(at), zone.toString(true), why),
        cause);
  }

  private ServerFailure unreachable(IOException silent) {
    return new ServerFailure(
        Reason.UNREACHABLE,
        "%s does not answer: %s"
            .formatted(
                Addresses.format(at),
                Objects.requireNonNullElse(silent.getMessage(), "it cannot be reached")),
        silent);
  }
}
