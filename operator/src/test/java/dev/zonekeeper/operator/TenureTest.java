package dev.zonekeeper.operator;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.zonekeeper.operator.content.Updates;
import dev.zonekeeper.operator.server.NameServer;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.extended.leaderelection.resourcelock.LeaderElectionRecord;
import io.fabric8.kubernetes.client.extended.leaderelection.resourcelock.LeaseLock;
import io.fabric8.kubernetes.client.extended.leaderelection.resourcelock.Lock;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.xbill.DNS.Name;

class TenureTest {
  private Duration now = Duration.ZERO;

  private final Tenure tenure =
      new Tenure(
          () -> now.toNanos(),
          () -> {
            throw new IllegalStateException("over");
          });

  /** Each request takes four seconds. */
  private final Lock lock =
      tenure.of(
          new LeaseLock("dns", "operator", "this") {
            @Override
            public synchronized void update(KubernetesClient client, LeaderElectionRecord record) {
              now = now.plusSeconds(4);
            }
          });

  private void renew() {
    ZonedDateTime any = Instant.EPOCH.atZone(ZoneOffset.UTC);
    lock.update(null, new LeaderElectionRecord("this", Duration.ofSeconds(15), any, any, 0));
  }

  @Test
  void it_ends_when_the_lease_does_counted_from_when_that_was_sent() {
    now = Duration.ofSeconds(100);
    tenure.check();
    renew();
    renew();

    now = Duration.ofSeconds(118);
    tenure.check();
    now = Duration.ofSeconds(119);

    assertThatThrownBy(tenure::check).hasMessage("over");
  }

  @Test
  void no_update_is_sent_after_that() throws IOException {
    try (ServerSocket socket = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      var at = new InetSocketAddress(socket.getInetAddress(), socket.getLocalPort());
      NameServer server = new NameServer(at, Optional.empty(), tenure::check, false);
      renew();

      now = Duration.ofMinutes(1);

      assertThatThrownBy(() -> server.update(Name.root, Updates.ofNothing(Name.root)))
          .hasMessage("over");
      try (Socket connection = socket.accept()) {
        assertThat(connection.getInputStream()).isEmpty();
      }
    }
  }
}
