package dev.zonekeeper.operator;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.xbill.DNS.Rcode.NOERROR;
import static org.xbill.DNS.Rcode.SERVFAIL;

import dev.zonekeeper.dns.net.TcpFrames;
import dev.zonekeeper.operator.content.Claim;
import dev.zonekeeper.operator.content.Difference.Change;
import dev.zonekeeper.operator.content.RecordSet;
import dev.zonekeeper.operator.content.Refusal;
import dev.zonekeeper.operator.content.SetKey;
import dev.zonekeeper.operator.server.NameServer;
import dev.zonekeeper.operator.server.ServerFailure;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.xbill.DNS.Flags;
import org.xbill.DNS.Message;
import org.xbill.DNS.Name;

class DeliveryTest {
  private static final Name ZONE = Name.fromConstantString("example.");
  private static final Claim WWW = Claim.of("www", ZONE, "www", "TXT", 60, List.of("one"));

  @Test
  void an_update_that_has_met_a_failover_is_sent_again() throws IOException {
    assertThat(sendTo(SERVFAIL, NOERROR, NOERROR)).isEmpty();
  }

  @Test
  void while_no_update_is_taken_no_record_is_to_blame() {
    assertThatThrownBy(() -> sendTo(SERVFAIL, SERVFAIL))
        .isInstanceOf(ServerFailure.class)
        .hasMessageContaining("SERVFAIL");
  }

  @Test
  void one_that_fails_again_while_others_are_taken_is_refused() throws IOException {
    assertThat(sendTo(SERVFAIL, NOERROR, SERVFAIL)).containsOnlyKeys(WWW.key());
  }

  /** To a server that answers with these, one after the other. */
  private static Map<SetKey, Refusal> sendTo(int... rcodes) throws IOException {
    try (ServerSocket socket = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      Thread.startVirtualThread(() -> answer(socket, rcodes));
      var at = new InetSocketAddress(socket.getInetAddress(), socket.getLocalPort());
      var set = new RecordSet(WWW.ttl(), Set.copyOf(WWW.records()));
      return Delivery.send(
          new NameServer(at, Optional.empty()),
          ZONE,
          List.of(new Change(WWW.key(), Optional.empty(), Optional.of(set), true)));
    }
  }

  /** It says nothing more on a connection, and keeps it open: as a server that hangs. */
  private static void answer(ServerSocket socket, int[] rcodes) {
    try {
      for (int rcode : rcodes) {
        Socket client = socket.accept();
        Message update = new Message(TcpFrames.read(client.getInputStream()).orElseThrow());
        update.getHeader().setFlag(Flags.QR);
        update.getHeader().setRcode(rcode);
        TcpFrames.write(client.getOutputStream(), update.toWire());
        try (client) {
          client.getInputStream().transferTo(OutputStream.nullOutputStream());
        }
      }
    } catch (IOException _) {
      // the test is over
    }
  }
}
