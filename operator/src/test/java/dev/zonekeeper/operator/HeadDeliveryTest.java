package dev.zonekeeper.operator;

import static org.assertj.core.api.Assertions.assertThat;

import dev.zonekeeper.dns.net.DnsServer;
import dev.zonekeeper.dns.net.ServerLimits;
import dev.zonekeeper.operator.server.NameServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;
import org.xbill.DNS.DClass;
import org.xbill.DNS.Flags;
import org.xbill.DNS.Message;
import org.xbill.DNS.Name;
import org.xbill.DNS.Opcode;
import org.xbill.DNS.Rcode;
import org.xbill.DNS.SOARecord;
import org.xbill.DNS.Section;

/** The operator sets {@code refresh} of an SOA record, while a client writes. */
class HeadDeliveryTest {
  private static final Name ZONE = Name.fromConstantString("example.");

  private volatile SOARecord there = soa(1, 100, 10);

  @Test
  void a_field_that_a_client_has_changed_just_then_stays() throws IOException {
    setRefresh(now -> now.getSerial() == 1 ? soa(2, 100, 20) : now);

    assertThat(there).isEqualTo(soa(3, 200, 20));
  }

  @Test
  void a_zone_whose_serial_never_rests_gets_it_too() throws IOException {
    setRefresh(now -> soa(now.getSerial() + 1, 100, 10));

    assertThat(there.getRefresh()).isEqualTo(200);
  }

  /** The client comes each time between the operator's look and its update. */
  private void setRefresh(UnaryOperator<SOARecord> client) throws IOException {
    try (DnsServer server =
        DnsServer.start(
            new InetSocketAddress(InetAddress.getLoopbackAddress(), 0),
            EnumSet.allOf(DnsServer.Transport.class),
            ServerLimits.DEFAULT,
            (message, exchange) -> exchange.answer(answer(message)))) {
      var refused =
          Delivery.sendHead(
              new NameServer(server.address(), Optional.empty()),
              ZONE,
              seen -> {
                there = client.apply(there);
                return Optional.of(soa(seen.getSerial() + 1, 200, seen.getRetry()));
              });
      assertThat(refused).isEmpty();
    }
  }

  /** As a gateway does: an SOA record is taken whatever its serial is. */
  private byte[] answer(byte[] octets) throws IOException {
    Message message = new Message(octets);
    if (message.getHeader().getOpcode() == Opcode.QUERY) {
      message.addRecord(there, Section.ANSWER);
    } else if (List.of(there).containsAll(message.getSection(Section.PREREQ))) {
      there = (SOARecord) message.getSection(Section.UPDATE).getFirst();
    } else {
      message.getHeader().setRcode(Rcode.NXRRSET);
    }
    message.getHeader().setFlag(Flags.QR);
    return message.toWire();
  }

  private static SOARecord soa(long serial, long refresh, long retry) {
    return new SOARecord(ZONE, DClass.IN, 60, ZONE, ZONE, serial, refresh, retry, 1000, 60);
  }
}
