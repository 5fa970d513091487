package dev.zonekeeper.agent.gateway;

import static dev.zonekeeper.agent.gateway.Scene.KEY;
import static dev.zonekeeper.agent.gateway.Scene.OTHER_KEY;
import static dev.zonekeeper.agent.gateway.Scene.patient;
import static dev.zonekeeper.agent.gateway.Scene.signed;
import static dev.zonekeeper.agent.gateway.Wire.ZONE;
import static dev.zonekeeper.agent.gateway.Wire.address;
import static dev.zonekeeper.agent.gateway.Wire.answer;
import static dev.zonekeeper.agent.gateway.Wire.query;
import static dev.zonekeeper.agent.gateway.Wire.rcode;
import static dev.zonekeeper.agent.gateway.Wire.soa;
import static dev.zonekeeper.agent.gateway.Wire.why;
import static dev.zonekeeper.agent.gateway.Wire.withEdns;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.zonekeeper.dns.TsigKey;
import java.io.IOException;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Semaphore;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.xbill.DNS.Flags;
import org.xbill.DNS.Message;
import org.xbill.DNS.Opcode;
import org.xbill.DNS.Rcode;
import org.xbill.DNS.Record;
import org.xbill.DNS.Section;
import org.xbill.DNS.Type;

/** Zone transfers through the gateway. */
@Timeout(60)
class GatewayTransferTest {

  private static final int MESSAGES = 50;

  private final Scene scene = new Scene();

  @AfterEach
  void end() throws Exception {
    scene.close();
  }

  @Test
  void aTransferPassesMessageByMessageUntouched() throws Exception {
    Member leader = scene.leader(patient());
    Member standby = scene.standby(patient(), leader);
    byte[] sent = query(7, ZONE, Type.AXFR).toWire();
    List<byte[]> whole = wholeZone(sent);
    leader.named.does((message, exchange) -> {
      for (byte[] part : whole) {
        exchange.answer(part);
      }
    });

    for (Client client : List.of(scene.tcp(leader), scene.tcp(standby), scene.peer(leader))) {
      client.send(sent);
      for (byte[] part : whole) {
        assertThat(client.receive()).isEqualTo(part);
      }
    }
    assertThat(leader.named.received()).hasSize(3);
  }

  @Test
  void theConnectionServesOtherMessagesAfterATransferAndMeanwhile() throws Exception {
    CountDownLatch otherIsAnswered = new CountDownLatch(1);
    Member leader = scene.leader(patient());
    leader.named.does((message, exchange) -> {
      if (Wire.parse(message).getQuestion().getType() == Type.AXFR) {
        exchange.answer(answer(message, soa(5), address("a")));
        otherIsAnswered.await();
        exchange.answer(answer(message, soa(5)));
      } else {
        exchange.answer(answer(message, address("host")));
      }
    });
    Client client = scene.tcp(leader);

    client.send(query(1, ZONE, Type.AXFR).toWire());
    assertThat(answers(client.receive())).hasSize(2);
    assertThat(id(client.ask(query(2, ZONE, Type.A).toWire()))).isEqualTo(2);
    otherIsAnswered.countDown();
    assertThat(id(client.receive())).isEqualTo(1);
    assertThat(id(client.ask(query(3, ZONE, Type.A).toWire()))).isEqualTo(3);
  }

  @Test
  void theFirstByteGoesOutWhenTheSerialIsCommitted() throws Exception {
    Member leader = scene.leader(patient());
    leader.named.does(
        (message, exchange) -> exchange.answer(answer(message, soa(5), address("a"), soa(5))));
    leader.commits.hold();

    for (int type : new int[] {Type.AXFR, Type.IXFR}) {
      leader.commits.hold();
      Client client = scene.tcp(leader);
      client.send(query(7, ZONE, type).toWire());
      await().until(() -> leader.commits.waiting() == 1);
      assertThat(leader.commits.awaitedSerial(ZONE)).contains(5L);
      assertThat(client.hearsNothing(50)).isTrue();
      leader.commits.release();
      assertThat(answers(client.receive())).hasSize(3);
    }
  }

  /** Of a client that does not read what it has asked for, say. */
  @Test
  void transfersOfOneKeyThatDoNotEndLeavePlacesForThoseOfOthers() throws Exception {
    Member leader = scene.leader(patient().withBounds(3, 100));
    leader.named.does(
        (message, exchange) -> exchange.answer(answer(message, soa(5), address("a"), soa(5))));
    leader.commits.hold();
    for (int id = 1; id <= 8; id++) {
      scene.tcp(leader).send(signed(query(id, ZONE, Type.AXFR)));
    }
    await().until(() -> leader.commits.waiting() == 3);

    scene.tcp(leader).send(signed(query(9, ZONE, Type.AXFR), OTHER_KEY));

    await().until(() -> leader.commits.waiting() == 4);
    leader.commits.release();
  }

  @Test
  void aKeyHasAPlaceOfItsOwnWhenSeveralOthersHaveAllThatAreShared() throws Exception {
    Member leader = scene.leader(patient().withBounds(25, 100));
    leader.named.does(
        (message, exchange) -> exchange.answer(answer(message, soa(5), address("a"), soa(5))));
    leader.commits.hold();
    for (int id = 1; id <= 20; id++) {
      scene.tcp(leader).send(signed(query(id, ZONE, Type.AXFR)));
      scene.tcp(leader).send(query(100 + id, ZONE, Type.AXFR).toWire());
    }
    await().until(() -> leader.commits.waiting() == 35 && leader.queued("transfer") == 5);

    scene.tcp(leader).send(signed(query(99, ZONE, Type.AXFR), OTHER_KEY));

    await().until(() -> leader.commits.waiting() == 36);
    leader.commits.release();
  }

  @Test
  void whoeverNamesKeysThatNobodyHasGetsThePlacesOfOne() throws Exception {
    Member leader = scene.leader(patient().withBounds(3, 100));
    leader.named.does(
        (message, exchange) -> exchange.answer(answer(message, soa(5), address("a"), soa(5))));
    leader.commits.hold();
    for (int id = 1; id <= 8; id++) {
      TsigKey invented = TsigKey.generate("key" + id, new SecureRandom());
      scene.tcp(leader).send(signed(query(id, ZONE, Type.AXFR), invented));
    }
    await().until(() -> leader.commits.waiting() == 3);

    scene.tcp(leader).send(signed(query(9, ZONE, Type.AXFR)));

    await().until(() -> leader.commits.waiting() == 4);
    leader.commits.release();
  }

  @Test
  void theNamedOfAnotherMemberFindsAPlaceWhenClientsHaveTakenAllOfTheirs() throws Exception {
    Member leader = scene.leader(patient().withBounds(3, 100));
    leader.named.does(
        (message, exchange) -> exchange.answer(answer(message, soa(5), address("a"), soa(5))));
    leader.commits.hold();
    for (int id = 1; id <= 8; id++) {
      scene.tcp(leader).send(signed(query(id, ZONE, Type.AXFR), id < 5 ? KEY : OTHER_KEY));
    }
    await().until(() -> leader.commits.waiting() == 4);

    scene.follower(leader).send(query(9, ZONE, Type.AXFR).toWire());

    await().until(() -> leader.commits.waiting() == 5);
    leader.commits.release();
  }

  @Test
  void aTransferKeepsVersionsUntilNamedHasDoneWhatItHadAtItsEnd() throws Exception {
    Member leader = scene.leader(patient());
    leader.named.does(
        (message, exchange) -> exchange.answer(answer(message, soa(5), address("a"), soa(5))));

    try (var _ = leader.references.reads().query(Set.of())) {
      scene.tcp(leader).ask(signed(query(1, ZONE, Type.AXFR), KEY));

      assertThat(leader.references.isBeingRead(ZONE)).isTrue();
    }
    await().until(() -> !leader.references.isBeingRead(ZONE));
  }

  @Test
  void theTransferOfAnotherMemberIsAReadOfItsZone() throws Exception {
    Member leader = scene.leader(patient());
    leader.named.does((_, _) -> {});

    scene.follower(leader).send(query(9, ZONE, Type.AXFR).toWire());

    await().until(() -> leader.references.isBeingRead(ZONE));
  }

  @Test
  void whoAsksForTooManyTransfersIsTurnedAwayAndAnotherKeyFindsAPlace() throws Exception {
    Member leader = scene.leader(patient().withBounds(3, 10));
    leader.named.does(
        (message, exchange) -> exchange.answer(answer(message, soa(5), address("a"), soa(5))));
    leader.commits.hold();
    for (int id = 1; id <= 3; id++) {
      scene.tcp(leader).send(signed(query(id, ZONE, Type.AXFR)));
    }
    await().until(() -> leader.commits.waiting() == 3);
    scene.tcp(leader).send(signed(query(4, ZONE, Type.AXFR)));
    await().until(() -> leader.queued("transfer") == 1);

    byte[] tooMany = scene.tcp(leader).ask(signed(query(5, ZONE, Type.AXFR)));
    scene.tcp(leader).send(signed(query(6, ZONE, Type.AXFR), OTHER_KEY));

    assertThat(rcode(tooMany)).isEqualTo(Rcode.SERVFAIL);
    assertThat(leader.heldBack()).containsExactly("transfers: key " + KEY.name());
    await().until(() -> leader.commits.waiting() == 4);
    leader.commits.release();
  }

  /** Each takes a connection at the leader's peer port, which heartbeats need, too. */
  @Test
  void aStandbyPassesOnNoMoreTransfersThanItWouldServe() throws Exception {
    Member leader = scene.leader(patient());
    Member standby = scene.standby(patient().withBounds(3, 10), leader);
    leader.named.does(
        (message, exchange) -> exchange.answer(answer(message, soa(5), address("a"), soa(5))));
    leader.commits.hold();
    for (int id = 1; id <= 4; id++) {
      scene.tcp(standby).send(query(id, ZONE, Type.AXFR).toWire());
    }
    await().until(() -> leader.commits.waiting() == 3 && standby.queued("transfer") == 1);

    byte[] tooMany = scene.tcp(standby).ask(query(5, ZONE, Type.AXFR).toWire());

    assertThat(rcode(tooMany)).isEqualTo(Rcode.SERVFAIL);
    leader.commits.release();
  }

  @Test
  void whoReadsSlowlyAndHasTheMostTransfersMakesRoomWhenOthersWait() throws Exception {
    Member leader = scene.leader(patient().withBounds(3, 100));
    CountDownLatch oneWaits = new CountDownLatch(1);
    leader.named.does((message, exchange) -> {
      exchange.part(answer(message, soa(5), address("a")));
      oneWaits.await();
      exchange.part(answer(message, address("b")));
      exchange.part(answer(message, address("c")));
      exchange.part(answer(message, soa(5)));
    });
    List<Client> greedy = new ArrayList<>();
    for (int id = 1; id <= 3; id++) {
      greedy.add(scene.tcp(leader));
      greedy.getLast().send(signed(query(id, ZONE, Type.AXFR)));
      if (id <= TransferTurns.OF_A_KEY) { // the last has its place, and waits for its turn
        greedy.getLast().receive();
      }
    }
    await().until(() -> leader.withAPlace("transfer") == 3);
    Client modest = scene.tcp(leader);
    modest.send(signed(query(4, ZONE, Type.AXFR), OTHER_KEY));
    modest.receive();
    Client late = scene.tcp(leader);
    late.send(query(5, ZONE, Type.AXFR).toWire());
    await().until(() -> leader.queued("transfer") == 1);

    leader.takesItsTime(Duration.ofSeconds(1));
    oneWaits.countDown();

    for (int part = 0; part < 3; part++) {
      modest.receive();
    }
    for (int part = 0; part < 4; part++) {
      late.receive();
    }
    assertThat(leader.count("zonekeeper_limits_reached", "limit", "slow_transfers")).isPositive();
    assertThat(greedy)
        .anySatisfy(client ->
            assertThatThrownBy(
                    () -> {
                      for (int part = 0; part < 3; part++) {
                        client.receive();
                      }
                    })
                .isInstanceOf(IOException.class));
  }

  @Test
  void whatWillNotBeCommittedIsNotTransferred() throws Exception {
    Member leader = scene.leader(patient());
    leader.named.does(
        (message, exchange) -> exchange.answer(answer(message, soa(5), address("a"), soa(5))));
    leader.commits.fail("another member has taken over");

    byte[] answer = scene.tcp(leader).ask(withEdns(query(7, ZONE, Type.AXFR), 1232).toWire());

    assertThat(rcode(answer)).isEqualTo(Rcode.SERVFAIL);
    assertThat(why(answer)).isEqualTo("another member has taken over");
  }

  @Test
  void aRefusalOfNamedIsPassedOn() throws Exception {
    Member leader = scene.leader(patient());
    leader.named.does((message, exchange) -> {
      byte[] refused = answer(message);
      refused[3] = Rcode.REFUSED;
      exchange.answer(refused);
    });

    assertThat(rcode(scene.tcp(leader).ask(query(7, ZONE, Type.AXFR).toWire())))
        .isEqualTo(Rcode.REFUSED);
  }

  @Test
  void aTransferThatBreaksOffClosesTheClientsConnection() throws Exception {
    Member leader = scene.leader(patient());
    Member standby = scene.standby(patient(), leader);
    Semaphore firstPartIsRead = new Semaphore(0);
    leader.named.does((message, exchange) -> {
      exchange.answer(answer(message, soa(5), address("a")));
      firstPartIsRead.acquire();
      exchange.abort();
    });

    for (Client client : List.of(scene.tcp(leader), scene.tcp(standby))) {
      client.send(query(7, ZONE, Type.AXFR).toWire());
      assertThat(answers(client.receive())).hasSize(2);
      firstPartIsRead.release();
      assertThatThrownBy(client::receive).isInstanceOf(IOException.class);
    }
  }

  @Test
  void aTransferThatHasNotBegunFollowsTheLeader() throws Exception {
    Member old = scene.member(patient());
    Member next = scene.leader(patient());
    next.named.does(
        (message, exchange) -> exchange.answer(answer(message, soa(5), address("a"), soa(5))));
    Member standby = scene.standby(patient(), old);
    old.follows("next");
    standby.knows("next", next);
    Client client = scene.tcp(standby);

    client.send(query(7, ZONE, Type.AXFR).toWire());
    await().until(() -> standby.count("zonekeeper_gateway_held") == 1);
    standby.follows("next");

    assertThat(answers(client.receive())).hasSize(3);
  }

  @Test
  void aSlowReceiverDoesNotDisturbOthers() throws Exception {
    Member leader = scene.leader(patient());
    leader.named.does((message, exchange) -> {
      exchange.part(answer(message, soa(5), address("a")));
      byte[] filler = filler(message, 16_000);
      for (int i = 0; i < 3000; i++) {
        exchange.part(filler);
      }
      exchange.part(answer(message, soa(5)));
    });
    scene.tcp(leader).send(query(1, ZONE, Type.AXFR).toWire());

    Client other = scene.tcp(leader);
    other.send(query(2, ZONE, Type.AXFR).toWire());
    for (int i = 0; i < 3002; i++) {
      other.receive();
    }
  }

  @ParameterizedTest
  @ValueSource(ints = {Rcode.NOERROR, Rcode.REFUSED})
  void aSlowTransferOfAZoneThatChangesMuchIsEndedWhenMemoryGetsTight(int rcode) throws Exception {
    Member leader = scene.leader(patient());
    Semaphore parts = new Semaphore(1);
    leader.named.does((message, exchange) -> {
      if (Wire.parse(message).getHeader().getOpcode() == Opcode.UPDATE) {
        exchange.answer(Wire.withRcode(Wire.noError(message), rcode));
        return;
      }
      exchange.part(answer(message, soa(5), address("a")));
      for (int part = 0; part < 10; part++) {
        parts.acquire();
        exchange.part(answer(message, address("b")));
      }
    });
    leader.takesItsTime(Duration.ofSeconds(1));
    Client slow = scene.tcp(leader);
    slow.send(signed(query(1, ZONE, Type.AXFR)));
    slow.receive();
    slow.receive();
    Client writer = scene.tcp(leader);
    Message large = Wire.update(2);
    for (int i = 0; i < 500; i++) {
      large.addRecord(address("more" + i), Section.UPDATE);
    }

    writer.ask(signed(large));
    parts.release();
    slow.receive();
    leader.isMemoryTight.set(true);
    writer.ask(signed(Wire.update(3)));

    assertThat(leader.heldBack()).containsExactly("old_versions: key " + Scene.KEY.name());
    assertThatThrownBy(slow::receive).hasMessage("closed by the server");
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void soIsOneOfAZoneThatWasLoadedAnewOrHasHadAnotherLeader(boolean isLoaded) throws Exception {
    Member leader = scene.leader(patient());
    Semaphore parts = new Semaphore(1);
    leader.named.does((message, exchange) -> {
      exchange.part(answer(message, soa(5), address("a")));
      for (int part = 0; part < 10; part++) {
        parts.acquire();
        exchange.part(answer(message, address("b")));
      }
    });
    leader.takesItsTime(Duration.ofSeconds(1));
    leader.references.isLoadedAnew(ZONE);
    Client slow = scene.tcp(leader);
    slow.send(signed(query(1, ZONE, Type.AXFR)));
    slow.receive();
    slow.receive();
    leader.isMemoryTight.set(true);
    leader.full.add(ZONE);
    Client writer = scene.tcp(leader);
    writer.ask(signed(Wire.update(2)));
    parts.release();
    slow.receive();

    if (isLoaded) {
      leader.references.isLoadedAnew(ZONE);
    } else {
      leader.leadership.is(new Leadership.Here(1_000));
    }
    writer.ask(signed(Wire.update(3)));

    assertThat(leader.heldBack()).contains("old_versions: key " + Scene.KEY.name());
    assertThatThrownBy(slow::receive).hasMessage("closed by the server");
  }

  /** Or anybody could have the zone loaded anew, and its clients held back. */
  @Test
  void aTransferThatIsRefusedRefersToNoNames() throws Exception {
    Member leader = scene.leader(patient());
    leader.named.does((message, exchange) -> {
      if (leader.references.names(ZONE, Optional::empty).isEmpty()) {
        exchange.answer(Wire.withRcode(answer(message), Rcode.REFUSED));
      }
    });

    byte[] refusal = scene.tcp(leader).ask(query(1, ZONE, Type.AXFR).toWire());

    assertThat(Wire.rcode(refusal)).isEqualTo(Rcode.REFUSED);
    assertThat(leader.references.names(ZONE, Optional::empty)).isEmpty();
  }

  @Test
  void anIncrementalTransferOverUdpFitsOrIsTruncated() throws Exception {
    Member leader = scene.leader(patient());
    Member standby = scene.standby(patient(), leader);
    Message query = query(7, ZONE, Type.IXFR);
    query.addRecord(soa(4), Section.AUTHORITY);
    byte[] sent = query.toWire();

    for (Member member : List.of(leader, standby)) {
      leader.named.does((message, exchange) ->
          exchange.answer(
              answer(message, soa(5), soa(4), address("a"), soa(5), address("b"), soa(5))));
      assertThat(answers(scene.udp(member).ask(sent))).hasSize(6);

      leader.named.does((message, exchange) -> {
        for (byte[] part : wholeZone(message)) {
          exchange.answer(part);
        }
      });
      Message truncated = Wire.parse(scene.udp(member).ask(sent));
      assertThat(truncated.getHeader().getFlag(Flags.TC)).isTrue();
      assertThat(truncated.getSection(Section.ANSWER)).isEmpty();
    }
  }

  @Test
  void aFullTransferOverUdpIsFormerrAsNamedHasIt() throws Exception {
    Member leader = scene.leader(patient());

    byte[] answer = scene.udp(leader).ask(query(7, ZONE, Type.AXFR).toWire());

    assertThat(rcode(answer)).isEqualTo(Rcode.FORMERR);
    assertThat(leader.named.received()).isEmpty();
  }

  private static List<byte[]> wholeZone(byte[] query) {
    List<byte[]> messages = new ArrayList<>();
    messages.add(answer(query, soa(5), address("first")));
    for (int i = 0; i < MESSAGES; i++) {
      messages.add(answer(query, address("h" + i), address("i" + i)));
    }
    messages.add(answer(query, address("last"), soa(5)));
    return messages;
  }

  private static byte[] filler(byte[] query, int size) {
    Record[] records = new Record[size / 20];
    Arrays.fill(records, address("filler"));
    return answer(query, records);
  }

  private static List<Record> answers(byte[] message) {
    return Wire.parse(message).getSection(Section.ANSWER);
  }

  private static int id(byte[] message) {
    return Wire.parse(message).getHeader().getID();
  }
}
