package dev.zonekeeper.dns;

import java.time.Clock;
import java.util.List;
import java.util.function.Function;
import org.xbill.DNS.Opcode;
import org.xbill.DNS.Rcode;

/**
 * The updates of several clients with one key as one UPDATE, signed with that key, so that {@code
 * named} judges by the same policy. The prerequisites of all come first, and all holds or nothing
 * is changed (RFC 2136 section 3.2).
 */
public final class JoinedUpdate {
  /** Octets that the records may have; the rest is for header, zone and TSIG. */
  public static final int LARGEST = Wire.MAX_MESSAGE - 2048;

  /** What came of it. */
  public enum Outcome {
    /** All of it has been applied. */
    APPLIED,
    /** Nothing has been changed. */
    REFUSED,
    /** The answer is not from who has the key. */
    UNKNOWN
  }

  private final byte[] message;
  private final TsigChain answers;

  private JoinedUpdate(byte[] message, TsigChain answers) {
    this.message = message;
    this.answers = answers;
  }

  /**
   * Puts updates into one message.
   *
   * @param id of the message, 0 to 65535
   * @param updates one at least, all {@linkplain ClientUpdate#isPortable portable}, {@linkplain
   *     ClientUpdate#fitsWith fitting}, and {@link #LARGEST} at most together
   */
  public static JoinedUpdate of(int id, List<ClientUpdate> updates, Clock clock) {
    ClientUpdate first = updates.getFirst();
    int size = updates.stream().mapToInt(ClientUpdate::size).sum();
    ByteSink sink = new ByteSink(size + 1024);
    sink.u16(id)
        .u16(Opcode.UPDATE << 11)
        .u16(1)
        .u16(count(updates, UpdateContent::prerequisites))
        .u16(count(updates, UpdateContent::changes))
        .u16(0)
        .bytes(first.content().zoneEntry());
    updates.forEach(update -> sink.bytes(update.content().prerequisites().records()));
    updates.forEach(update -> sink.bytes(update.content().changes().records()));
    TsigChain request = TsigChain.ofRequest(first.key(), clock);
    byte[] signed = request.sign(sink.toBytes());
    return new JoinedUpdate(signed, TsigChain.ofAnswers(first.key(), clock, request.mac()));
  }

  private static int count(
      List<ClientUpdate> updates, Function<UpdateContent, UpdateContent.Section> section) {
    return updates.stream().mapToInt(u -> section.apply(u.content()).count()).sum();
  }

  /** The message. */
  public byte[] message() {
    return message;
  }

  /**
   * Whether an answer of named to any UPDATE says that it has been applied. The header alone does
   * not tell: BADVERS has the four bits of NOERROR (RFC 6891 section 6.1.3).
   */
  public static boolean isApplied(byte[] answer) {
    return Peek.of(answer) instanceof Peek.Readable read && read.rcode() == Rcode.NOERROR;
  }

  /**
   * Whether an answer to any UPDATE says that a prerequisite is not met, so that no change was even
   * begun (RFC 2136 section 3.2.5).
   */
  public static boolean failsByPrerequisite(byte[] answer) {
    return Peek.of(answer) instanceof Peek.Readable read
        && switch (read.rcode()) {
          case Rcode.NXDOMAIN, Rcode.YXDOMAIN, Rcode.NXRRSET, Rcode.YXRRSET -> true;
          default -> false;
        };
  }

  /** What named's answer to it says. */
  public Outcome outcome(byte[] answer) {
    if (!isApplied(answer)) {
      return Outcome.REFUSED;
    }
    return TsigRr.of(answer)
        .filter(tsig -> answers.verify(answer, tsig) == TsigError.NONE)
        .map(tsig -> Outcome.APPLIED)
        .orElse(Outcome.UNKNOWN);
  }
}
