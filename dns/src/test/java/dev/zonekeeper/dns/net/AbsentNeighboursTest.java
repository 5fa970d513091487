package dev.zonekeeper.dns.net;

import static dev.zonekeeper.dns.net.Messages.query;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.zonekeeper.dns.net.DnsServer.Transport;
import java.io.IOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Answers to addresses for which nobody answers ARP stay in their socket. */
@Timeout(120)
class AbsentNeighboursTest {
  private static final int NEIGHBOURS = 40;
  private static final int QUESTIONS_OF_EACH = 3;
  private static final int WITH_A_KEY = 13;

  /** The system looks for a neighbour for five minutes. */
  private static final String NETWORK =
      """
      ip link set lo up && ip link add here type veth peer name there &&
      ip link set here up && ip link set there up && ip address add 10.9.3.1/24 dev here &&
      echo 100000 >/proc/sys/net/ipv4/neigh/here/retrans_time_ms
      """;

  @Test
  void theyKeepNoHandlerAndNoClientWithAKeyWaiting() throws Exception {
    assumeTrue(
        new ProcessBuilder("unshare", "-rn", "sh", "-c", NETWORK).start().waitFor() == 0,
        "needs namespaces");
    String java = ProcessHandle.current().info().command().orElseThrow();
    var builder =
        new ProcessBuilder(
            "unshare",
            "-rn",
            "sh",
            "-c",
            NETWORK + "exec \"$0\" \"$1\"",
            java,
            Scene.class.getName());
    builder.environment().put("CLASSPATH", System.getProperty("java.class.path"));
    Process scene = builder.redirectErrorStream(true).start();

    assertThat(scene.inputReader().readAllAsString()).contains("the key has its answer");
  }

  /** Runs in a network of its own. */
  static final class Scene {
    private Scene() {}

    public static void main(String[] args) throws Exception {
      var gone = new CountDownLatch(1);
      Handler handler =
          (message, exchange) -> {
            gone.await();
            if (message.length == WITH_A_KEY) {
              exchange.hasKey();
            }
            exchange.answer(new byte[60_000]);
          };
      var at = new InetSocketAddress("10.9.3.1", 5353);
      try (var server = DnsServer.start(at, Set.of(Transport.UDP), ServerLimits.DEFAULT, handler);
          var client = new DatagramSocket()) {
        forNeighbours("add");
        for (int i = 0; i < NEIGHBOURS * QUESTIONS_OF_EACH; i++) {
          try (var stranger =
              new DatagramSocket(new InetSocketAddress("10.9.3." + (100 + i % NEIGHBOURS), 0))) {
            stranger.send(new DatagramPacket(query(i, WITH_A_KEY + 1), WITH_A_KEY + 1, at));
          }
        }
        await().until(() -> server.messagesInFlight() == NEIGHBOURS * QUESTIONS_OF_EACH);
        forNeighbours("del");
        gone.countDown();
        await().until(() -> server.messagesInFlight() == 0);
        assertThat(server.count(ServerEvent.ANSWER_DROPPED)).isPositive();

        client.setSoTimeout(Math.toIntExact(Duration.ofSeconds(30).toMillis()));
        client.send(new DatagramPacket(query(1, WITH_A_KEY), WITH_A_KEY, at));
        client.receive(new DatagramPacket(new byte[1], 1));
        System.out.println("the key has its answer");
      }
    }

    private static void forNeighbours(String what) throws IOException, InterruptedException {
      String each =
          "seq -f 'address %s 10.9.3.%%g/32 dev lo' 100 %d | ip -batch -"
              .formatted(what, 99 + NEIGHBOURS);
      assertThat(new ProcessBuilder("sh", "-c", each).inheritIO().start().waitFor()).isZero();
    }
  }
}
