package dev.zonekeeper.agent;

import static org.assertj.core.api.Assertions.assertThat;

import dev.zonekeeper.agent.NotifyLine.Errand;
import dev.zonekeeper.dns.net.Addresses;
import java.net.InetSocketAddress;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.xbill.DNS.Name;

@Timeout(60)
class NotifyLineTest {
  private final NotifyLine line = new NotifyLine();

  @Test
  void aZoneDoesNotWaitForAllSecondariesOfAnother() throws Exception {
    for (int port = 1; port <= 100; port++) {
      line.add(errand("many.", port));
    }
    line.add(errand("one.", 1));

    assertThat(List.of(line.next(), line.next(), line.next()))
        .containsExactly(errand("many.", 1), errand("one.", 1), errand("many.", 2));
  }

  @Test
  void commitsWhileOneIsOnItsWayAreOneMoreAfterIt() throws Exception {
    Errand busy = errand("busy.", 1);
    Errand other = errand("other.", 1);
    line.add(busy);
    line.next();
    line.add(busy);
    line.add(busy);
    line.add(other);
    assertThat(line.next()).isEqualTo(other);

    line.done(busy);
    assertThat(line.next()).isEqualTo(busy);

    line.done(busy);
    line.done(other);
    line.add(other);
    assertThat(line.next()).isEqualTo(other);
  }

  private static Errand errand(String zone, int port) {
    return new Errand(
        Name.fromConstantString(zone), new InetSocketAddress(Addresses.LOOPBACK, port));
  }
}
