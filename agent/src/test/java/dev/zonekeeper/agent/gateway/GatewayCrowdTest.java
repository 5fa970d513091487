package dev.zonekeeper.agent.gateway;

import static dev.zonekeeper.agent.gateway.Scene.patient;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.DatagramChannel;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.function.IntFunction;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.xbill.DNS.Header;
import org.xbill.DNS.Message;
import org.xbill.DNS.Name;
import org.xbill.DNS.Rcode;
import org.xbill.DNS.Section;
import org.xbill.DNS.Type;
import org.xbill.DNS.Update;

/** Very many clients at once. */
@Timeout(120)
class GatewayCrowdTest {

  private static final int CLIENTS = 5000;
  private static final int AT_NAMED = 64;

  private final Scene scene = new Scene();
  private final CountDownLatch over = new CountDownLatch(1);

  @AfterEach
  void end() throws Exception {
    over.countDown();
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
    Member leader = answeringOnlyNumberZero(ofAKey);
    Client greedy = scene.tcp(leader);
    for (int id = 1; id <= 2 * ofAKey; id++) {
      greedy.send(signed(id, "greedy."));
    }
    await()
        .until(() ->
            leader.clients.messagesInFlight() == 2 * ofAKey && leader.named.working() == ofAKey);

    assertThat(Wire.rcode(scene.tcp(leader).ask(signed(0, "other.")))).isEqualTo(Rcode.NOERROR);
    assertThat(leader.named.received()).as("none has been given up").hasSize(ofAKey + 1);
  }

  @Test
  void norThoseOfAllZonesIfItHasSeveral() throws Exception {
    Member leader = answeringOnlyNumberZero(6);
    Client greedy = scene.tcp(leader);
    for (int id = 1; id <= 30; id++) {
      Update update = new Update(Name.fromString("zone" + id % 3 + "."));
      update.getHeader().setID(id);
      greedy.send(Scene.signed(update));
    }
    await().until(() -> leader.clients.messagesInFlight() == 30 && leader.named.working() >= 7);

    assertThat(Wire.rcode(scene.tcp(leader).ask(signed(0, "other.")))).isEqualTo(Rcode.NOERROR);
    assertThat(leader.named.received()).hasSize(8);
  }

  @Test
  void aKeyHasItsSeatsOnceAtWhicheverPortsItComesIn() throws Exception {
    Member leader = answeringOnlyNumberZero(6);

    flood(leader, 6_000, 5_056, id -> Scene.signed(Wire.update(id)));

    assertThat(Wire.rcode(scene.peer(leader).ask(Scene.signed(Wire.update(0), Scene.OTHER_KEY))))
        .isEqualTo(Rcode.NOERROR);
  }

  @Test
  void whoOnlyKnowsTheNameOfAKeyHasFewSeats() throws Exception {
    Member leader = answeringOnlyNumberZero(6);

    flood(leader, 1_000, 436, id -> signed(id, Scene.KEY.name().toString()));
  }

  @Test
  void aStandbyPassesOnFewQueriesOfAZoneAtATime() throws Exception {
    Member leader = answeringOnlyNumberZero(AT_NAMED);
    Member standby = scene.standby(patient().withBounds(6, CLIENTS), leader);
    Client greedy = scene.tcp(standby);
    for (int id = 1; id <= 30; id++) {
      greedy.send(Wire.query(id, Wire.ZONE, Type.SOA).toWire());
    }
    await().until(() -> standby.clients.messagesInFlight() == 30 && leader.named.working() >= 6);

    byte[] answer = scene.tcp(standby).ask(Wire.query(0, Name.root, Type.TXT).toWire());

    assertThat(Wire.rcode(answer)).isEqualTo(Rcode.NOERROR);
    assertThat(leader.named.received()).hasSize(7);
  }

  @Test
  void aStandbyPassesOnFewUpdatesOfAKeyAtATimeAndThoseOfOthersAtOnce() throws Exception {
    Member leader = answeringOnlyNumberZero(AT_NAMED);
    Member standby = scene.standby(patient().withBounds(6, CLIENTS), leader);
    Client greedy = scene.tcp(standby);
    for (int id = 1; id <= 30; id++) {
      Update update = new Update(Name.fromString("zone" + id % 3 + "."));
      update.getHeader().setID(id);
      greedy.send(Scene.signed(update));
    }
    await().until(() -> standby.queued("update") == 23 && leader.named.working() == 7);

    assertThat(Wire.rcode(scene.tcp(standby).ask(signed(0, "other.")))).isEqualTo(Rcode.NOERROR);
    assertThat(leader.named.received()).hasSize(8);

    over.countDown();
    for (int id = 1; id <= 30; id++) {
      assertThat(Wire.rcode(greedy.receive())).isEqualTo(Rcode.NOERROR);
    }
  }

  @Test
  void anUpdateWaitsAtAStandbyNoLongerThanItIsHeld() throws Exception {
    Member leader = answeringOnlyNumberZero(AT_NAMED);
    Member standby = standbyWithoutAPlace(patient().withWriteHold(Scene.SHORT), leader);

    byte[] answer = scene.udp(standby).ask(Scene.signed(Wire.withEdns(Wire.update(0), 1232)));

    assertThat(Wire.why(answer)).isEqualTo("too many messages are waiting");
    assertThat(standby.count("zonekeeper_limits_reached", "limit", "updates")).isEqualTo(1);
    assertThat(leader.named.received()).hasSize(1);
  }

  @Test
  void whatWaitedAtAStandbyWhileThatStoodStillIsNotPassedOn() throws Exception {
    Member leader = answeringOnlyNumberZero(AT_NAMED);
    Member standby = standbyWithoutAPlace(patient(), leader);
    Client client = scene.udp(standby);
    client.send(Scene.signed(Wire.withEdns(Wire.update(0), 1232)));
    await().until(() -> standby.queued("update") == 1);

    standby.standsStill();
    over.countDown();

    assertThat(Wire.why(client.receive())).contains("stood still");
    assertThat(leader.named.received()).hasSize(1);
  }

  @Test
  void whatWaitedAtAStandbyGoesToTheNextLeader() throws Exception {
    Member leader = answeringOnlyNumberZero(AT_NAMED);
    Member standby = standbyWithoutAPlace(patient(), leader);
    Client client = scene.udp(standby);
    client.send(Scene.signed(Wire.update(0)));
    await().until(() -> standby.queued("update") == 1);

    leader.peers.close();
    standby.leads();

    assertThat(Wire.rcode(client.receive())).isEqualTo(Rcode.NOERROR);
  }

  @Test
  void whatAnOldLeaderHasNotAnsweredTakesNoPlaceAtTheNext() throws Exception {
    Member standby = standbyWithoutAPlace(patient(), answeringOnlyNumberZero(AT_NAMED));

    standby.knows("next", scene.leader(patient()));
    standby.follows("next");
    byte[] passedOn = scene.udp(standby).ask(Scene.signed(Wire.update(2)));
    standby.leads();
    byte[] taken = scene.udp(standby).ask(Scene.signed(Wire.update(3)));

    assertThat(List.of(passedOn, taken)).map(Wire::rcode).containsOnly(Rcode.NOERROR);
    assertThat(standby.count("zonekeeper_gateway_failures", "effect", "unknown")).isZero();
  }

  @Test
  void noUpdateWaitsAtAStandbyForOthersOfItsId() throws Exception {
    Member leader = scene.leader(patient());
    leader.named.does((message, exchange) -> {
      if (Wire.parse(message).getQuestion().getName().toString().startsWith("slow")) {
        over.await();
      }
      exchange.answer(Wire.noError(message));
    });
    Member standby = scene.standby(patient(), leader);
    Client greedy = scene.tcp(standby);
    for (int i = 0; i < 20; i++) {
      Update update = new Update(Name.fromString("slow" + i + "."));
      update.getHeader().setID(7);
      greedy.send(Scene.signed(update));
    }
    await().until(() -> leader.peers.messagesInFlight() == 20);

    over.countDown();

    for (int i = 0; i < 20; i++) {
      assertThat(Wire.parse(greedy.receive()).getHeader())
          .extracting(Header::getID, Header::getRcode)
          .containsExactly(7, Rcode.NOERROR);
    }
  }

  @Test
  void aLargeUpdateWaitsForRoomAtTheLeaderAndNotAtAStandby() throws Exception {
    Member leader = answeringOnlyNumberZero(AT_NAMED);
    Member standby = scene.standby(patient().withWriteHold(Scene.SHORT), leader);
    takeRoomForNames(standby, leader);
    Client client = scene.udp(standby);

    client.send(large(0, 5));
    await().until(() -> leader.peers.messagesInFlight() == 11);
    assertThat(leader.named.received()).hasSize(10);
    over.countDown();

    assertThat(Wire.rcode(client.receive())).isEqualTo(Rcode.NOERROR);
  }

  /** Else one could be answered, and forgotten, while the other waits. */
  @Test
  void copiesOfALargeUpdateThatWaitsForRoomKnowOfIt() throws Exception {
    Member leader = answeringOnlyNumberZero(AT_NAMED);
    takeRoomForNames(leader, leader);
    byte[] update = large(0, 5);

    scene.udp(leader).send(update);
    scene.peer(leader).send(update);

    await().until(() -> leader.count("zonekeeper_gateway_retransmissions") == 1);
    assertThat(leader.named.received()).hasSize(10);
  }

  @Test
  void aMemberIsAnsweredEvenForOneCopyTooMany() throws Exception {
    Member leader = answeringOnlyNumberZero(AT_NAMED);
    byte[] update = Scene.signed(Wire.update(1));
    Client client = scene.tcp(leader);
    for (int i = 0; i < 18; i++) {
      client.send(update);
    }
    await()
        .until(() ->
            leader.count("zonekeeper_gateway_retransmissions") == 17
                && leader.clients.messagesInFlight() == 17);

    assertThat(Wire.rcode(scene.peer(leader).ask(update))).isEqualTo(Rcode.SERVFAIL);
  }

  @Test
  void updatesThatTakeLongToReadAreTurnedAwayAtLastButNotSmallOnesNorThoseOfOthers()
      throws Exception {
    Member leader = answeringOnlyNumberZero(AT_NAMED);
    Client stranger = scene.tcp(leader);
    for (int id = 1; id <= 2; id++) {
      stranger.send(forged(large(id, 100)));
    }
    await().until(() -> leader.named.working() == 2);
    byte[] tooDeep = forged(large(3, Name.fromString("a.".repeat(120), Wire.ZONE), 5_000));

    assertThat(Wire.rcode(stranger.ask(tooDeep))).isEqualTo(Rcode.REFUSED);
    await().until(() -> Wire.rcode(stranger.ask(tooDeep)) == Rcode.SERVFAIL);

    assertThat(Wire.rcode(stranger.ask(Wire.update(0).toWire()))).isEqualTo(Rcode.NOERROR);
    assertThat(Wire.rcode(scene.tcp(leader).ask(large(0, 100)))).isEqualTo(Rcode.NOERROR);
  }

  private static byte[] forged(byte[] signed) {
    signed[signed.length - 10] ^= 1; // in its MAC
    return signed;
  }

  /** All 37,500 of the key. */
  private void takeRoomForNames(Member at, Member leader) throws IOException {
    Client client = scene.tcp(at);
    for (int id = 1; id <= 10; id++) {
      client.send(large(id, 3_750));
    }
    await().until(() -> leader.named.working() == 10);
  }

  private static byte[] large(int id, int prerequisites) {
    return large(id, Wire.ZONE, prerequisites);
  }

  private static byte[] large(int id, Name about, int prerequisites) {
    Update update = new Update(Wire.ZONE);
    update.getHeader().setID(id);
    for (int i = 0; i < prerequisites; i++) {
      update.absent(about, Type.TXT);
    }
    return Scene.signed(Wire.withEdns(update, 1232));
  }

  private Member standbyWithoutAPlace(GatewaySettings settings, Member leader) throws IOException {
    Member standby = scene.standby(settings.withBounds(1, CLIENTS), leader);
    scene.udp(standby).send(Scene.signed(Wire.update(1)));
    await().until(() -> leader.named.working() == 1);
    return standby;
  }

  /** Half at each port, until all but those that get a seat are turned away. */
  private void flood(Member member, int messages, int seated, IntFunction<byte[]> message)
      throws IOException {
    for (int first = 1; first < messages; first += 100) {
      Client client = first % 200 == 1 ? scene.tcp(member) : scene.peer(member);
      for (int id = first; id < first + 100; id++) {
        client.send(message.apply(id));
      }
    }
    await()
        .atMost(Scene.LONG)
        .untilAsserted(() ->
            assertThat(member.count("zonekeeper_limits_reached", "limit", "messages"))
                .isEqualTo(messages - seated));
  }

  @Test
  void severalKeysThatHoldAllPlacesDoNotHoldUpAnother() throws Exception {
    Member leader = answeringOnlyNumberZero(6);
    Client crowd = scene.udp(leader);
    for (int id = 1; id <= 12; id++) {
      crowd.send(signed(id, id <= 6 ? "one." : "two."));
    }
    await().until(() -> leader.named.working() + leader.queued("update") == 12);

    byte[] answer = scene.udp(leader).ask(Scene.signed(Wire.update(0)));

    assertThat(Wire.rcode(answer)).isEqualTo(Rcode.NOERROR);
    assertThat(leader.queued("update")).isPositive();
  }

  private Member answeringOnlyNumberZero(int placesOfAKey) throws IOException {
    Member leader = scene.leader(patient().withBounds(placesOfAKey, 2 * CLIENTS));
    leader.named.does((message, exchange) -> {
      if (Wire.parse(message).getHeader().getID() > 0) {
        over.await();
      }
      exchange.answer(Wire.noError(message));
    });
    return leader;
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
    channel.write(ByteBuffer.wrap(Scene.signed(Wire.update(id))));
    return channel;
  }
}
