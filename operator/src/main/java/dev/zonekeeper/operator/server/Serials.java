package dev.zonekeeper.operator.server;

import dev.zonekeeper.dns.TsigKey;
import java.io.IOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.SocketTimeoutException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Gatherers;
import org.xbill.DNS.DClass;
import org.xbill.DNS.Message;
import org.xbill.DNS.Name;
import org.xbill.DNS.OPTRecord;
import org.xbill.DNS.Record;
import org.xbill.DNS.SOARecord;
import org.xbill.DNS.Section;
import org.xbill.DNS.TSIG;
import org.xbill.DNS.Type;

/**
 * The serials of many zones of one server at little cost: by one socket, and some questions at a
 * time.
 */
public final class Serials {
  /** Few enough for the buffer of any socket. */
  private static final int AT_A_TIME = 32;

  private static final int ANSWER_MILLIS = 1000;
  private static final int LONGEST_ANSWER = 1232;

  private Serials() {}

  /**
   * Those that the server tells at once; {@link NameServer#soa} says what is the matter with the
   * others. Signatures of answers are not checked: a serial is no more than a reason to look.
   */
  public static Map<Name, Long> of(NameServer server, List<Name> zones) {
    Map<Name, Long> serials = byOneSocket(server, zones);
    for (int i = 0; i < server.otherTries() && serials.isEmpty(); i++) {
      serials = byOneSocket(server, zones);
    }
    return serials;
  }

  private static Map<Name, Long> byOneSocket(NameServer server, List<Name> zones) {
    Map<Name, Long> serials = new HashMap<>();
    try (DatagramSocket socket = new DatagramSocket()) {
      socket.connect(server.at());
      socket.setSoTimeout(ANSWER_MILLIS);
      Optional<TSIG> signer = server.key().map(TsigKey::tsig);
      for (List<Name> some : zones.stream().gather(Gatherers.windowFixed(AT_A_TIME)).toList()) {
        for (Name zone : some) {
          socket.send(question(zone, signer));
        }
        if (!isAnyAnswered(socket, some.size(), serials)) {
          break;
        }
      }
    } catch (IOException unreachable) {
      return serials;
    }
    return serials;
  }

  private static DatagramPacket question(Name zone, Optional<TSIG> signer) {
    Message question = Message.newQuery(Record.newRecord(zone, Type.SOA, DClass.IN));
    question.addRecord(new OPTRecord(LONGEST_ANSWER, 0, 0), Section.ADDITIONAL);
    signer.ifPresent(key -> key.apply(question, null));
    byte[] wire = question.toWire();
    return new DatagramPacket(wire, wire.length);
  }

  private static boolean isAnyAnswered(DatagramSocket socket, int asked, Map<Name, Long> serials)
      throws IOException {
    for (int answered = 0; answered < asked; answered++) {
      DatagramPacket answer = new DatagramPacket(new byte[LONGEST_ANSWER], LONGEST_ANSWER);
      try {
        socket.receive(answer);
      } catch (SocketTimeoutException lost) {
        return answered > 0;
      }
      for (Record record : new Message(answer.getData()).getSection(Section.ANSWER)) {
        if (record instanceof SOARecord soa) {
          serials.put(soa.getName(), soa.getSerial());
        }
      }
    }
    return true;
  }
}
