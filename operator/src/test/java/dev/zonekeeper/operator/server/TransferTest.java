package dev.zonekeeper.operator.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.xbill.DNS.Name;
import org.xbill.DNS.ZoneTransferIn;

class TransferTest {
  @Test
  @Timeout(30)
  void one_with_a_server_that_hangs_is_given_up_and_its_connection_closed() throws IOException {
    try (ServerSocket hanging = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      ZoneTransferIn in = ZoneTransferIn.newAXFR(Name.root, hanging.getLocalSocketAddress(), null);
      in.setTimeout(Duration.ofHours(1));

      assertThatThrownBy(() -> Transfer.run(in, Duration.ofSeconds(3), _ -> {}))
          .isInstanceOf(IOException.class)
          .hasMessage("nothing of a transfer has come for 3 s");

      hanging.setSoTimeout(10_000);
      try (Socket connection = hanging.accept()) {
        connection.setSoTimeout(10_000);
        assertThat(connection.getInputStream().readAllBytes()).as("the query").isNotEmpty();
      }
    }
  }
}
