package dev.zonekeeper.agent.batch;

import dev.zonekeeper.dns.KeyRing;
import dev.zonekeeper.dns.TsigKey;
import java.io.IOException;
import java.util.Optional;
import org.xbill.DNS.Message;
import org.xbill.DNS.Rcode;
import org.xbill.DNS.Section;
import org.xbill.DNS.TSIGRecord;

/** Messages in words, to be compared and shown. */
public final class Told {
  private static final KeyRing RING = KeyRing.of(RandomUpdates.KEYS.keySet());

  private Told() {}

  /** What an update wants. */
  public static String of(byte[] message) {
    try {
      Message update = new Message(message);
      return "asks %s, changes %s"
          .formatted(update.getSection(Section.PREREQ), update.getSection(Section.UPDATE));
    } catch (IOException e) {
      return "unreadable";
    }
  }

  /**
   * All that an answer says, but for two reasons that only we give; of its signature whose it is,
   * and whether it is right.
   */
  public static String to(byte[] request, byte[] answer) throws IOException {
    Message message = new Message(answer);
    TSIGRecord signature = message.getTSIG();
    String signed =
        signature == null
            ? "not signed"
            : "%s, error %d, verified %s"
                .formatted(signature.getName(), signature.getError(), verified(request, answer));
    return "%s %s %s %s"
        .formatted(message.getHeader(), message.getQuestion(), message.getOPT(), signed)
        .replaceAll(
            "\\[\\{Extended DNS Error: PROHIBITED: (this deletion needs a key of the cluster|it was signed at another time)}] ",
            "");
  }

  private static String verified(byte[] request, byte[] answer) throws IOException {
    Message message = new Message(answer);
    Optional<TsigKey> key = RING.find(message.getTSIG().getName());
    return key.isEmpty()
        ? "by nobody"
        : Rcode.TSIGstring(
            key.get().tsig().verify(message, answer, new Message(request).getTSIG()));
  }
}
