package dev.zonekeeper.agent.gateway;

import static dev.zonekeeper.agent.gateway.Scene.KEY;
import static dev.zonekeeper.agent.gateway.Scene.LONG;
import static dev.zonekeeper.agent.gateway.Scene.OTHER_KEY;
import static dev.zonekeeper.agent.gateway.Scene.SHORT;
import static dev.zonekeeper.agent.gateway.Scene.patient;
import static dev.zonekeeper.agent.gateway.Scene.signed;
import static dev.zonekeeper.agent.gateway.Wire.ZONE;
import static dev.zonekeeper.agent.gateway.Wire.address;
import static dev.zonekeeper.agent.gateway.Wire.noError;
import static dev.zonekeeper.agent.gateway.Wire.rcode;
import static dev.zonekeeper.agent.gateway.Wire.update;
import static dev.zonekeeper.agent.gateway.Wire.why;
import static dev.zonekeeper.agent.gateway.Wire.withEdns;
import static dev.zonekeeper.agent.gateway.Wire.withRcode;
import static java.util.stream.Collectors.toMap;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.entry;
import static org.awaitility.Awaitility.await;

import dev.zonekeeper.dns.net.ClientAddress;
import dev.zonekeeper.dns.net.Exchange;
import dev.zonekeeper.dns.net.ServerLimits;
import io.micrometer.core.instrument.Timer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.xbill.DNS.DClass;
import org.xbill.DNS.Flags;
import org.xbill.DNS.Message;
import org.xbill.DNS.NULLRecord;
import org.xbill.DNS.OPTRecord;
import org.xbill.DNS.Opcode;
import org.xbill.DNS.Rcode;
import org.xbill.DNS.Record;
import org.xbill.DNS.Section;
import org.xbill.DNS.TSIG;
import org.xbill.DNS.Type;
import org.xbill.DNS.Update;

/** Updates at the member that leads. */
@Timeout(60)
class GatewayUpdateTest {

  private final Scene scene = new Scene();

  @AfterEach
  void end() throws Exception {
    scene.close();
  }

  @Test
  void anUpdateGoesToNamedByteForByteAndItsAnswerBackLikewise() throws Exception {
    Member leader = scene.leader(patient());
    byte[] sent = signed(update(7));

    for (Client client : List.of(scene.udp(leader), scene.tcp(leader))) {
      byte[] answer = client.ask(sent);
      assertThat(answer).isEqualTo(noError(sent));
    }

    assertThat(leader.named.received()).first().isEqualTo(sent);
    assertThat(leader.commits.applied(ZONE)).isPositive();
  }

  @ParameterizedTest
  @ValueSource(ints = {Rcode.NOERROR, Rcode.NXDOMAIN, Rcode.REFUSED, Rcode.BADVERS})
  void anAnswerThatIsTruncatedKeepsItsRcode(int rcode) throws Exception {
    Member leader = scene.leader(patient());
    leader.named.does((message, exchange) -> {
      Message answer = new Message(Wire.parse(message).getHeader().getID());
      answer.getHeader().setFlag(Flags.QR);
      answer.getHeader().setOpcode(Opcode.UPDATE);
      answer.getHeader().setRcode(rcode & 0xF);
      answer.addRecord(Wire.parse(message).getQuestion(), Section.QUESTION);
      answer.addRecord(new NULLRecord(ZONE, DClass.IN, 0, new byte[600]), Section.ADDITIONAL);
      answer.addRecord(new OPTRecord(1232, rcode >> 4, 0), Section.ADDITIONAL);
      exchange.answer(answer.toWire());
    });

    Message answer = Wire.parse(scene.udp(leader).ask(withEdns(update(7), 512).toWire()));

    assertThat(answer.getHeader().getFlag(Flags.TC)).isTrue();
    assertThat(answer.getRcode()).isEqualTo(rcode);
  }

  @Test
  void theAnswerWaitsUntilTheUpdateIsCommitted() throws Exception {
    Member leader = scene.leader(patient());
    leader.commits.hold();
    Client client = scene.udp(leader);

    client.send(update(7).toWire());
    await().until(() -> leader.commits.waiting() == 1);
    assertThat(client.hearsNothing(50)).isTrue();
    leader.commits.release();

    assertThat(rcode(client.receive())).isEqualTo(Rcode.NOERROR);
  }

  /** named may load a zone by itself that this member leads without. */
  @Test
  void whatNamedDoesToAZoneThatNobodyCommitsIsNotSaidToBeDone() throws Exception {
    Member leader = scene.leader(patient());
    leader.commits.knowNoZone();
    Client client = scene.udp(leader);

    client.send(update(7).toWire());

    assertThat(rcode(client.receive())).isEqualTo(Rcode.SERVFAIL);
  }

  @Test
  void eachStationOfAnUpdateIsTimed() throws Exception {
    Member leader = scene.leader(patient());
    leader.commits.hold();
    Client client = scene.udp(leader);

    client.send(update(7).toWire());
    await().until(() -> leader.commits.waiting() == 1);
    assertThat(timed(leader)).containsOnly(entry("queue", 1L), entry("named", 1L));
    leader.commits.release();
    client.receive();

    await().until(() -> timed(leader).keySet().equals(Set.of("queue", "named", "read", "confirm")));
  }

  /** The stations that updates have passed, and how many did. */
  private static Map<String, Long> timed(Member member) {
    return member.meters.find("zonekeeper_update_station_seconds").timers().stream()
        .filter(timer -> timer.count() > 0)
        .collect(toMap(timer -> timer.getId().getTag("station"), Timer::count));
  }

  @Test
  void aRefusalOfNamedWaitsForTheCommitAsWell() throws Exception {
    Member leader = scene.leader(patient());
    leader.named.does((message, exchange) -> exchange.answer(withRcode(message, Rcode.YXRRSET)));
    leader.commits.hold();
    Client client = scene.udp(leader);

    client.send(update(7).toWire());
    await().until(() -> leader.commits.waiting() == 1);
    leader.commits.release();

    assertThat(rcode(client.receive())).isEqualTo(Rcode.YXRRSET);
  }

  @Test
  void theZoneIsNoLongerMarkedAsBeingUpdatedWhileTheCommitIsAwaited() throws Exception {
    Member leader = scene.leader(patient());
    leader.commits.hold();

    scene.udp(leader).send(update(7).toWire());

    await().until(() -> leader.commits.waiting() == 1);
    assertThat(leader.commits.atNamed()).isZero();
  }

  @Test
  void whatWillNotBeCommittedIsServfailAndSaysWhy() throws Exception {
    Member leader = scene.leader(patient());
    leader.commits.hold();
    Client client = scene.udp(leader);

    client.send(withEdns(update(7), 1232).toWire());
    await().until(() -> leader.commits.waiting() == 1);
    leader.commits.fail("another member has taken over");

    byte[] answer = client.receive();
    assertThat(rcode(answer)).isEqualTo(Rcode.SERVFAIL);
    assertThat(why(answer)).isEqualTo("another member has taken over");
  }

  @Test
  void anUnsignedUpdateOfTheSoaIsRefusedAndNeverReachesNamed() throws Exception {
    Member leader = scene.leader(patient());
    Message update = withEdns(update(7), 1232);
    update.addRecord(Wire.soa(5), Section.AUTHORITY);

    byte[] answer = scene.udp(leader).ask(update.toWire());

    assertThat(rcode(answer)).isEqualTo(Rcode.REFUSED);
    assertThat(why(answer)).contains("SOA");
    assertThat(leader.named.received()).isEmpty();
  }

  @Test
  void anUpdateOfAZoneThatIsSignedElsewhereIsRefusedWithWhatToDoInstead() throws Exception {
    Member leader = scene.leader(patient());
    leader.commits.isSignedElsewhere(Wire.ZONE);

    byte[] answer = scene.udp(leader).ask(withEdns(update(7), 1232).toWire());

    assertThat(rcode(answer)).isEqualTo(Rcode.REFUSED);
    assertThat(why(answer)).contains("signed elsewhere", "zonekeeper zone replace");
    assertThat(leader.named.received()).isEmpty();
  }

  /** named would take it, and could not transfer the zone any more. */
  @Test
  void aRecordThatFitsIntoNoTransferIsRefused() throws Exception {
    Member leader = scene.leader(patient());
    Message update = withEdns(update(7), 1232);
    update.addRecord(
        Record.newRecord(ZONE, 65_280, DClass.IN, 60, new byte[63_501]), Section.UPDATE);

    byte[] answer = scene.tcp(leader).ask(signed(update));

    assertThat(rcode(answer)).isEqualTo(Rcode.REFUSED);
    assertThat(why(answer)).contains("more than 63500 octets");
    assertThat(leader.named.received()).isEmpty();
  }

  @Test
  void aZoneThatIsFullTakesDeletionsAlone() throws Exception {
    Member leader = scene.leader(patient());
    leader.full.add(ZONE);
    Message deletion = update(8);
    deletion.removeAllRecords(Section.UPDATE);
    deletion.addRecord(Record.newRecord(ZONE, Type.TXT, DClass.ANY), Section.UPDATE);

    byte[] answer = scene.tcp(leader).ask(signed(withEdns(update(7), 1232)));

    assertThat(rcode(answer)).isEqualTo(Rcode.REFUSED);
    assertThat(why(answer)).contains("records can only be deleted");
    assertThat(leader.heldBack()).containsExactly("growth: zone " + ZONE);
    assertThat(rcode(scene.tcp(leader).ask(signed(deletion)))).isEqualTo(Rcode.NOERROR);
  }

  @Test
  void theGatewaysOwnAnswersCarryTheTsigOfTheRequest() throws Exception {
    Member leader = scene.leader(patient());
    leader.commits.isSignedElsewhere(Wire.ZONE);
    Message update = update(7);
    TSIG tsig = KEY.tsig();
    update.setTSIG(tsig);
    byte[] sent = update.toWire(65535);

    byte[] answer = scene.udp(leader).ask(sent);

    assertThat(rcode(answer)).isEqualTo(Rcode.REFUSED);
    assertThat(tsig.verify(Wire.parse(answer), answer, Wire.parse(sent).getTSIG()))
        .isEqualTo(Rcode.NOERROR);
  }

  @Test
  void noMoreUpdatesAreAtNamedThanItsQuotaBears() throws Exception {
    CountDownLatch release = new CountDownLatch(1);
    Member leader = scene.leader(patient().withBounds(5, 1000));
    leader.named.does((message, exchange) -> {
      release.await();
      exchange.answer(noError(message));
    });
    Client client = scene.udp(leader);

    for (int id = 0; id < 100; id++) {
      client.send(update(id).toWire());
    }
    await().until(() -> leader.clients.messagesInFlight() == 100);
    await().until(() -> leader.named.working() == 5);
    release.countDown();
    for (int id = 0; id < 100; id++) {
      assertThat(rcode(client.receive())).isEqualTo(Rcode.NOERROR);
    }

    assertThat(leader.named.mostWorking()).isEqualTo(5);
  }

  /** Its client may have been told SERVFAIL, and have written at the leader of epoch 2. */
  @ParameterizedTest
  @CsvSource({"2, NOERROR, 2", "3, SERVFAIL, 1"})
  void anUpdateThatHasWaitedWhileAnotherMayHaveLedDoesNotGoToNamed(
      long epoch, String rcode, int atNamed) throws Exception {
    CountDownLatch release = new CountDownLatch(1);
    Member leader = scene.leader(patient().withBounds(1, 1).withWriteHold(Duration.ZERO));
    leader.named.does((message, exchange) -> {
      release.await();
      exchange.answer(noError(message));
    });
    scene.udp(leader).send(update(1).toWire());
    await().until(() -> leader.named.working() == 1);
    Client late = scene.udp(leader);
    late.send(update(2).toWire());
    var queued = leader.meters.get("zonekeeper_gateway_queued").tags("kind", "update").gauge();
    await().until(() -> queued.value() == 1);

    leader.leadership.is(new Leadership.Here(epoch));
    release.countDown();

    assertThat(Rcode.string(rcode(late.receive()))).isEqualTo(rcode);
    assertThat(leader.named.received()).hasSize(atNamed);
  }

  @Test
  void onceTheQueueIsFullAnUpdateIsServfailAtOnceAndMayBeTriedAgain() throws Exception {
    CountDownLatch release = new CountDownLatch(1);
    Member leader = scene.leader(patient().withBounds(1, 1));
    leader.named.does((message, exchange) -> {
      release.await();
      exchange.answer(noError(message));
    });
    Client client = scene.udp(leader);
    client.send(update(1).toWire());
    await().until(() -> leader.named.working() == 1);
    client.send(update(2).toWire());
    await().until(() -> leader.clients.messagesInFlight() == 2);

    byte[] tooMany = withEdns(update(3), 1232).toWire();
    await()
        .untilAsserted(() ->
            assertThat(
                    leader
                        .meters
                        .get("zonekeeper_gateway_queued")
                        .tags("kind", "update")
                        .gauge()
                        .value())
                .isEqualTo(1));
    byte[] answer = client.ask(tooMany);
    assertThat(rcode(answer)).isEqualTo(Rcode.SERVFAIL);
    assertThat(why(answer)).contains("waiting");
    assertThat(leader.heldBack()).containsExactly("updates: zone " + ZONE);

    release.countDown();
    client.receive();
    client.receive();
    assertThat(rcode(client.ask(tooMany))).isEqualTo(Rcode.NOERROR);
  }

  @Test
  void largeUpdatesOfOneKeyLeaveRoomForThoseOfOthers() throws Exception {
    Member leader = scene.leader(patient());
    CountDownLatch otherIsAnswered = new CountDownLatch(1);
    leader.named.does((message, exchange) -> {
      if (message.length > 10_000) {
        otherIsAnswered.await();
      }
      exchange.answer(noError(message));
    });
    for (int id = 1; id <= 40; id++) {
      scene.tcp(leader).send(signed(withRecords(update(id), 2_500)));
    }
    await().until(() -> leader.named.working() == 15);
    await()
        .until(() ->
            leader.count("zonekeeper_limits_reached", "limit", "large_updates") == 40 - 15 - 16);

    byte[] other = signed(withRecords(update(41), 10), OTHER_KEY);

    assertThat(rcode(scene.tcp(leader).ask(other))).isEqualTo(Rcode.NOERROR);
    otherIsAnswered.countDown();
  }

  /** As CSYNC with thousands of types: each named would work on it for seconds. */
  @ParameterizedTest
  @CsvSource({"62, 65", "34, 513"})
  void aRecordWithAVeryLongListIsRefused(int type, int octets) throws Exception {
    Member leader = scene.leader(patient());
    Message update = update(7);
    update.addRecord(
        Record.newRecord(Wire.ZONE, type, DClass.IN, 60, new byte[octets]), Section.UPDATE);

    assertThat(rcode(scene.tcp(leader).ask(update.toWire()))).isEqualTo(Rcode.REFUSED);
    assertThat(leader.named.received()).isEmpty();
  }

  @Test
  void soIsAUriWithoutATargetButNotItsDeletion() throws Exception {
    Member leader = scene.leader(patient());
    Record uri = Record.newRecord(Wire.ZONE, Type.URI, DClass.IN, 60, new byte[] {0, 1, 0, 1});
    Update update = new Update(Wire.ZONE);
    update.delete(uri);
    assertThat(rcode(scene.tcp(leader).ask(update.toWire()))).isEqualTo(Rcode.NOERROR);

    update.add(uri);

    assertThat(rcode(scene.tcp(leader).ask(update.toWire()))).isEqualTo(Rcode.REFUSED);
  }

  @Test
  void soIsASigRecordButNotItsDeletion() throws Exception {
    Member leader = scene.leader(patient());
    Record sig =
        Record.fromString(
            Wire.ZONE,
            Type.SIG,
            DClass.IN,
            60,
            "A 13 2 60 20330101000000 20230101000000 1 . YWJj",
            Wire.ZONE);
    Update update = new Update(Wire.ZONE);
    update.delete(sig);
    assertThat(rcode(scene.tcp(leader).ask(update.toWire()))).isEqualTo(Rcode.NOERROR);

    update.add(sig);

    assertThat(rcode(scene.tcp(leader).ask(update.toWire()))).isEqualTo(Rcode.REFUSED);
  }

  @Test
  void soIsANameWithManyAsterisksButNotManyNamesWithFew() throws Exception {
    Member leader = scene.leader(patient());
    Message update = update(7);
    update.addRecord(Wire.address("*.*.a"), Section.UPDATE);
    update.addRecord(Wire.address("*.*.b"), Section.UPDATE);
    assertThat(rcode(scene.tcp(leader).ask(update.toWire()))).isEqualTo(Rcode.NOERROR);

    update.addRecord(Wire.address("x.*.y.*.*.b"), Section.UPDATE);

    assertThat(rcode(scene.tcp(leader).ask(update.toWire()))).isEqualTo(Rcode.REFUSED);
  }

  @Test
  void soIsANameOfFortyLabelsButNotItsDeletion() throws Exception {
    Member leader = scene.leader(patient());
    Record deep = Wire.address("a.".repeat(37) + "b");
    Update update = new Update(Wire.ZONE);
    update.add(Wire.address("a.".repeat(36) + "b"));
    update.delete(deep);
    assertThat(rcode(scene.tcp(leader).ask(update.toWire()))).isEqualTo(Rcode.NOERROR);

    update.add(deep);

    assertThat(rcode(scene.tcp(leader).ask(update.toWire()))).isEqualTo(Rcode.REFUSED);
  }

  /** When the server has no room left it closes connections, also that of a standby. */
  @Test
  void longUpdatesOfOneKeyDoNotTakeAllTheMemoryOfTheServer() throws Exception {
    Member leader = scene.leader(patient());
    CountDownLatch otherIsAnswered = new CountDownLatch(1);
    leader.named.does((message, exchange) -> {
      if (message.length > 10_000) {
        otherIsAnswered.await();
      }
      exchange.answer(noError(message));
    });
    int beyondItsShare = ServerLimits.DEFAULT.inFlightBytes() / 4 / 60_000 + 1;
    for (int id = 1; id <= beyondItsShare; id++) {
      scene.tcp(leader).send(signed(withOctets(update(id), 60_000)));
    }
    await().until(() -> leader.count("zonekeeper_limits_reached", "limit", "octets") > 0);

    byte[] other = signed(withOctets(update(0), 5_000), OTHER_KEY);

    // It may wait behind the others, which hold all places at named.
    Client client = scene.tcp(leader);
    client.send(other);
    otherIsAnswered.countDown();
    assertThat(rcode(client.receive())).isEqualTo(Rcode.NOERROR);
  }

  private static Message withOctets(Message update, int more) {
    update.addRecord(new NULLRecord(Wire.ZONE, DClass.IN, 60, new byte[more]), Section.UPDATE);
    return update;
  }

  private static Message withRecords(Message update, int more) {
    for (int i = 0; i < more - 1; i++) {
      update.addRecord(address("h" + i), Section.UPDATE);
    }
    return update;
  }

  @Test
  void withoutAnAnswerFromNamedTheOutcomeIsUnknownAndTheUpdateIsNotSentAgain() throws Exception {
    Member leader = scene.leader(patient().withTimeouts(SHORT, LONG));
    leader.named.does((message, exchange) -> {});
    Client client = scene.udp(leader);
    byte[] sent = signed(withEdns(update(7), 1232));

    byte[] answer = client.ask(sent);
    byte[] again = client.ask(sent);

    assertThat(rcode(answer)).isEqualTo(Rcode.SERVFAIL);
    assertThat(why(answer)).contains("may have been applied");
    assertThat(rcode(again)).isEqualTo(Rcode.SERVFAIL);
    assertThat(leader.named.received()).hasSize(1);
  }

  @Test
  void namedThatDiesWithAnUpdateIsNotAskedAgainWhenItIsBack() throws Exception {
    Member leader = scene.leader(patient());
    leader.named.does((message, exchange) -> leader.named.die());
    Client client = scene.udp(leader);

    byte[] answer = client.ask(update(7).toWire());

    assertThat(rcode(answer)).isEqualTo(Rcode.SERVFAIL);
    assertThat(leader.named.received()).hasSize(1);
  }

  @Test
  void whileNamedIsDownAnUpdateIsHeldAndSentWhenItIsBack() throws Exception {
    Member leader = scene.leader(patient());
    leader.named.die();
    Client client = scene.udp(leader);

    client.send(update(7).toWire());
    await().until(() -> leader.count("zonekeeper_gateway_held") == 1);
    leader.named.startAgain();

    assertThat(rcode(client.receive())).isEqualTo(Rcode.NOERROR);
    assertThat(leader.named.received()).hasSize(1);
  }

  @Test
  void whatMayNotBeHandedToNamedIsServfailAndMayBeTriedAgain() throws Exception {
    Member leader = scene.leader(patient());
    leader.commits.refuse("fewer members are in sync than minInSync asks for");

    byte[] answer = scene.udp(leader).ask(withEdns(update(7), 1232).toWire());

    assertThat(rcode(answer)).isEqualTo(Rcode.SERVFAIL);
    assertThat(why(answer)).contains("minInSync");
    assertThat(leader.named.received()).isEmpty();
  }

  @Test
  void theSameBytesAgainJoinTheUpdateInFlightAndAreAppliedOnce() throws Exception {
    CountDownLatch release = new CountDownLatch(1);
    Member leader = scene.leader(patient());
    leader.named.does((message, exchange) -> {
      release.await();
      exchange.answer(noError(message));
    });
    Client client = scene.udp(leader);
    byte[] sent = signed(update(7));

    client.send(sent);
    client.send(sent);
    client.send(sent);
    await().until(() -> leader.count("zonekeeper_gateway_retransmissions") == 2);
    release.countDown();

    for (int i = 0; i < 3; i++) {
      assertThat(rcode(client.receive())).isEqualTo(Rcode.NOERROR);
    }
    assertThat(leader.named.received()).hasSize(1);
  }

  @Test
  void theSameBytesAgainGetTheSameAnswerThoughTheyWouldFailNow() throws Exception {
    Member leader = scene.leader(patient());
    Client client = scene.udp(leader);
    byte[] sent = signed(update(7));

    byte[] first = client.ask(sent);
    leader.named.does((message, exchange) -> exchange.answer(withRcode(message, Rcode.YXDOMAIN)));
    byte[] second = client.ask(sent);

    assertThat(second).isEqualTo(first);
    assertThat(leader.named.received()).hasSize(1);
  }

  @Test
  void butNotFromALeaderThatWasDeposedAndDoesNotKnowItYet() throws Exception {
    Member leader = scene.leader(patient());
    Client client = scene.udp(leader);
    byte[] sent = signed(withEdns(update(7), 1232));
    client.ask(sent);

    leader.commits.fail("a member knows a higher epoch");

    assertThat(why(client.ask(sent))).contains("sign it anew");
  }

  @Test
  void theSameUnsignedBytesOfAnotherClientAreAnotherUpdate() throws Exception {
    Member leader = scene.leader(patient());
    byte[] sent = update(7).toWire();

    scene.udp(leader).ask(sent);
    scene.udp(leader).ask(sent);

    assertThat(leader.named.received()).hasSize(2);
  }

  @Test
  void theSameSignedBytesFromAnotherPortAreTheSameUpdate() throws Exception {
    Member leader = scene.leader(patient());
    byte[] sent = signed(update(7));

    scene.udp(leader).ask(sent);
    scene.tcp(leader).ask(sent);

    assertThat(leader.named.received()).hasSize(1);
  }

  /** Proxies do that (RFC 8945 section 4.2). */
  @Test
  void theSameSignedUpdateUnderAnotherIdIsKnownAndAnsweredToThatId() throws Exception {
    Member leader = scene.leader(patient());
    byte[] sent = signed(update(7));
    byte[] again = sent.clone();
    again[1]++;

    scene.udp(leader).ask(sent);
    byte[] answer = scene.udp(leader).ask(again);

    assertThat(leader.named.received()).hasSize(1);
    assertThat(answer).isEqualTo(noError(again));
  }

  @Test
  void ofManyCopiesOfAnAnsweredUpdateFewAreConfirmedAtATime() throws Exception {
    Member leader = scene.leader(patient());
    byte[] sent = signed(update(7));
    Client client = scene.tcp(leader);
    client.ask(sent);
    leader.commits.hold();

    for (int i = 0; i < 50; i++) {
      client.send(sent);
    }
    await().until(() -> leader.count("zonekeeper_gateway_retransmissions") == 50);
    await().until(() -> leader.commits.waiting() == 8);
    leader.commits.release();

    for (int i = 0; i < 50; i++) {
      assertThat(rcode(client.receive())).isEqualTo(Rcode.NOERROR);
    }
    assertThat(leader.named.received()).hasSize(1);
  }

  @Test
  void andFewWaitSoThatTheirKeyKeepsItsSeats() throws Exception {
    Member leader = scene.leader(patient());
    byte[] sent = signed(withEdns(update(7), 1232));
    scene.tcp(leader).ask(sent);
    leader.commits.hold();
    for (Client client : List.of(scene.tcp(leader), scene.tcp(leader))) {
      for (int i = 0; i < 150; i++) {
        client.send(sent);
      }
    }
    await().until(() -> leader.count("zonekeeper_gateway_retransmissions") == 300);
    await().until(() -> leader.clients.messagesInFlight() == 8 + 250);

    assertThat(leader.named.received()).hasSize(1);
  }

  @Test
  void whoHasNoKeyDoesNotMakeACopyOutdated() throws Exception {
    Client client = scene.udp(scene.leader(patient()));
    byte[] first = signed(update(7));
    Message second = update(8);
    second.addRecord(Wire.address("host7"), Section.AUTHORITY);

    client.ask(first);
    client.ask(second.toWire());

    assertThat(rcode(client.ask(first))).isEqualTo(Rcode.NOERROR);
  }

  @Test
  void aCopyThatComesAfterItsNamesHaveChangedIsNotAppliedOnceMore() throws Exception {
    Member leader = scene.leader(patient());
    Client client = scene.udp(leader);
    byte[] first = signed(withEdns(update(7), 1232));
    Message second = update(8);
    second.addRecord(Wire.address("host7"), Section.AUTHORITY);

    client.ask(first);
    client.ask(signed(second));
    byte[] late = client.ask(first);

    assertThat(rcode(late)).isEqualTo(Rcode.SERVFAIL);
    assertThat(why(late)).contains("sign it anew");
    assertThat(leader.named.received()).hasSize(2);
  }

  @Test
  void whichCopyIsOutdatedGoesByTheOrderAtNamedAndNotByThatOfTheAnswers() throws Exception {
    Member leader = scene.leader(patient());
    Client slow = scene.udp(leader);
    Client quick = scene.udp(leader);
    byte[] first = signed(update(7));
    Message sameName = update(8);
    sameName.addRecord(Wire.address("host7"), Section.AUTHORITY);
    byte[] second = signed(sameName);
    leader.commits.hold();
    slow.send(first);
    await().until(() -> leader.commits.waiting() == 1);
    leader.commits.letOthersPass();
    quick.ask(second);
    leader.commits.release();
    slow.receive();

    assertThat(rcode(slow.ask(first))).isEqualTo(Rcode.SERVFAIL);
    assertThat(rcode(quick.ask(second))).isEqualTo(Rcode.NOERROR);
  }

  /**
   * A client that heard nothing may have sent the same elsewhere, and others may have come since.
   */
  @Test
  void whatWaitedWhileThisMemberStoodStillIsNotApplied() throws Exception {
    Member leader = scene.leader(patient());
    leader.standsStill();

    byte[] answer = scene.udp(leader).ask(signed(withEdns(update(7), 1232)));

    assertThat(rcode(answer)).isEqualTo(Rcode.SERVFAIL);
    assertThat(why(answer)).contains("stood still");
    assertThat(leader.named.received()).isEmpty();
  }

  @Test
  void onlyWhoHasSignedIsAnsweredAsOneWithAKey() throws Exception {
    Member leader = scene.leader(patient());
    List<String> told = new ArrayList<>();
    Exchange udp =
        new Exchange() {
          @Override
          public ClientAddress client() {
            return new ClientAddress(Wire.LOOPBACK.getAddress(), 1);
          }

          @Override
          public boolean tcp() {
            return false;
          }

          @Override
          public void hasKey() {
            told.add("key");
          }

          @Override
          public void answer(byte[] message) {
            told.add("answer");
          }

          @Override
          public void abort() {}
        };
    byte[] forged = signed(update(8));
    forged[forged.length - 10] ^= 1; // in the MAC

    leader.gateway.handle(update(7).toWire(), udp);
    leader.gateway.handle(forged, udp);
    leader.gateway.handle(signed(update(9)), udp);

    assertThat(told).containsExactly("answer", "answer", "key", "answer");
  }

  @Test
  void severalUpdatesOfOneConnectionAreAnsweredAsTheyFinish() throws Exception {
    CountDownLatch secondIsAnswered = new CountDownLatch(1);
    Member leader = scene.leader(patient());
    leader.named.does((message, exchange) -> {
      if (Wire.parse(message).getHeader().getID() == 1) {
        secondIsAnswered.await();
      }
      exchange.answer(noError(message));
    });
    Client client = scene.tcp(leader);

    client.send(update(1).toWire());
    byte[] answer = client.ask(update(2).toWire());
    secondIsAnswered.countDown();

    assertThat(answer).isEqualTo(noError(update(2).toWire()));
    assertThat(client.receive()).isEqualTo(noError(update(1).toWire()));
  }
}
