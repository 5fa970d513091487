package dev.zonekeeper.agent.gateway;

import static dev.zonekeeper.agent.gateway.Scene.patient;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.DatagramChannel;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.xbill.DNS.Message;
import org.xbill.DNS.Rcode;
import org.xbill.DNS.Section;

/** Very many clients at once. */
@Timeout(120)
class GatewayCrowdTest {

  private static final int CLIENTS = 5000;
  private static final int AT_NAMED = 64;

  private final Scene scene = new Scene();

  @AfterEach
  void end() throws Exception {
    scene.close();
  }

  @Test
  void fiveThousandClientsAtOnceGetEachItsAnswer() throws Exception {
    CountDownLatch allAreIn = new CountDownLatch(1);
    Member leader = scene.leader(patient().withBounds(AT_NAMED, CLIENTS));
    leader.named.does((message, exchange) -> {
      allAreIn.await();
      exchange.answer(Wire.noError(message));
    });
    List<DatagramChannel> clients = new ArrayList<>();
    try (Selector selector = Selector.open()) {
      for (int id = 0; id < CLIENTS; id++) {
        clients.add(client(leader.clients.address(), id, selector));
      }
      await()
          .atMost(Duration.ofSeconds(60))
          .until(() -> leader.clients.messagesInFlight() == CLIENTS);
      await().untilAsserted(() -> assertThat(leader.named.working()).isEqualTo(AT_NAMED));
      allAreIn.countDown();

      int answered = 0;
      while (answered < CLIENTS) {
        assertThat(selector.select(60_000)).as("after %d answers", answered).isPositive();
        for (SelectionKey key : selector.selectedKeys()) {
          ByteBuffer answer = ByteBuffer.allocate(512);
          ((DatagramChannel) key.channel()).read(answer);
          assertThat(answer.getShort(0) & 0xffff).isEqualTo(key.attachment());
          key.cancel();
          answered++;
        }
        selector.selectedKeys().clear();
      }
    } finally {
      for (DatagramChannel client : clients) {
        client.close();
      }
    }
    assertThat(leader.named.received()).hasSize(CLIENTS);
    assertThat(leader.named.mostWorking()).isLessThanOrEqualTo(AT_NAMED);
  }

  @Test
  void oneKeyDoesNotTakeAllPlacesOfAZone() throws Exception {
    int ofAKey = 6;
    CountDownLatch over = new CountDownLatch(1);
    Member leader = scene.leader(patient().withBounds(ofAKey, CLIENTS));
    leader.named.does((message, exchange) -> {
      if (Wire.parse(message).getHeader().getID() > 0) {
        over.await();
      }
      exchange.answer(Wire.noError(message));
    });
    Client greedy = scene.tcp(leader);
    for (int id = 1; id <= 2 * ofAKey; id++) {
      greedy.send(signed(id, "greedy."));
    }
    await()
        .until(() ->
            leader.clients.messagesInFlight() == 2 * ofAKey && leader.named.working() == ofAKey);

    try {
      assertThat(Wire.rcode(scene.tcp(leader).ask(signed(0, "other.")))).isEqualTo(Rcode.NOERROR);
      assertThat(leader.named.received()).as("none has been given up").hasSize(ofAKey + 1);
    } finally {
      over.countDown();
    }
  }

  private static byte[] signed(int id, String key) {
    Message update = Wire.update(id);
    update.addRecord(Wire.signature(key, 0, 0), Section.ADDITIONAL);
    return update.toWire();
  }

  private static DatagramChannel client(InetSocketAddress server, int id, Selector selector)
      throws Exception {
    DatagramChannel channel = DatagramChannel.open();
    channel.connect(server);
    channel.configureBlocking(false);
    channel.register(selector, SelectionKey.OP_READ, id);
    channel.write(ByteBuffer.wrap(Wire.update(id).toWire()));
    return channel;
  }
}
