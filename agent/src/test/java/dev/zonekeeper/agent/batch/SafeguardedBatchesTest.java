package dev.zonekeeper.agent.batch;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.zonekeeper.agent.named.NamedFixture;
import dev.zonekeeper.dns.TsigKey;
import dev.zonekeeper.dns.net.NotSentException;
import dev.zonekeeper.dns.net.OutcomeUnknownException;
import java.io.IOException;
import java.security.SecureRandom;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.FutureTask;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import javax.crypto.spec.SecretKeySpec;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.xbill.DNS.ARecord;
import org.xbill.DNS.DClass;
import org.xbill.DNS.Message;
import org.xbill.DNS.NSRecord;
import org.xbill.DNS.Rcode;
import org.xbill.DNS.TSIG;
import org.xbill.DNS.TXTRecord;
import org.xbill.DNS.Type;
import org.xbill.DNS.Update;

/** What {@link Safeguards} refuse does not reach named, alone or in company. */
class SafeguardedBatchesTest extends WithBatches {
  @Test
  void what_may_be_too_large_does_not_reach_named_before_its_time() throws Exception {
    Update early = new Update(NamedFixture.ZONE);
    early.delete(Updates.name("a"));
    early.delete(Updates.name("b"));
    Clock ahead = Clock.offset(Clock.systemUTC(), Duration.ofHours(1));
    SecretKeySpec secret = new SecretKeySpec(Updates.KEY.secret(), "HmacSHA256");
    early.setTSIG(new TSIG(TSIG.HMAC_SHA256, Updates.KEY.name(), secret, ahead));
    byte[] update = early.toWire(65_535);

    assertThat(read(commit(update)).getRcode()).isEqualTo(Rcode.NOTAUTH);
    assertThat(sent).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({"0, 250", "100, 35"})
  void who_has_no_rights_has_named_pass_few_versions(int piling, int most) throws Exception {
    commit(asking(1_000).toWire());
    soa.keepsVersions(true);
    for (int i = 0; i < piling && passes(asking(most + 1)); i++) { // each second is drawn
      commit(Updates.addingAndDeleting("x", 500));
    }
    hasRights = false;
    sent.clear();

    assertThatThrownBy(() -> commit(asking(most + 1).toWire()))
        .isInstanceOf(NotSentException.class);
    assertThat(read(commit(Updates.signed(asking(most + 1)))).getRcode()).isEqualTo(Rcode.REFUSED);
    assertThat(sent).isEmpty();
    commit(asking(most).toWire());
    commit(asking(most).toWire());
    commit(Updates.signed(asking(most)));
    assertThat(sent).hasSize(3);
  }

  private boolean passes(Update unsigned) throws Exception {
    try {
      commit(unsigned.toWire());
      return true;
    } catch (NotSentException _) {
      return false;
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void a_zone_is_known_to_change_until_named_has_answered(boolean isSigned) throws Exception {
    Semaphore answers = new Semaphore(0);
    named =
        (message, _) -> {
          answers.acquire();
          return unsigned(message, Rcode.REFUSED).toWire();
        };
    FutureTask<byte[]> told =
        start(isSigned ? Updates.adding("a") : asking(1).toWire(), Duration.ofMillis(10));
    await().until(() -> answers.hasQueuedThreads() && (told.isDone() || !isSigned));
    assertThat(standstills.awaitNoChange(NamedFixture.ZONE, Duration.ZERO)).isFalse();

    answers.release();

    assertThat(standstills.awaitNoChange(NamedFixture.ZONE, LONG)).isTrue();
  }

  private static Update asking(int times) {
    Update update = new Update(NamedFixture.ZONE);
    IntStream.range(0, times).forEach(_ -> update.present(Updates.name("x")));
    return update;
  }

  /** A key is removed, or gets another secret, and named has yet to read that. */
  @ParameterizedTest
  @CsvSource({"true, 16", "false, 17"})
  void what_is_signed_with_a_key_that_was_does_not_reach_named(boolean hasSameName, int error)
      throws Exception {
    String name = hasSameName ? Updates.KEY.name().toString() : "removed";
    Update update = new Update(NamedFixture.ZONE);
    update.add(Updates.name("a"), Type.TXT, 60, "text");
    update.setTSIG(TsigKey.generate(name, new SecureRandom()).tsig());

    Message answer = read(commit(update.toWire(65_535)));

    assertThat(answer.getRcode()).isEqualTo(Rcode.NOTAUTH);
    assertThat(answer.getTSIG().getError()).isEqualTo(error);
    assertThat(sent).isEmpty();
  }

  /** named has read of the rights before the agent counts on that. */
  @Test
  void nor_does_a_ds_record_of_a_key_that_has_no_rights_yet() throws Exception {
    hasRights = false;
    Update ds = new Update(NamedFixture.ZONE);
    ds.add(Updates.name("ns"), Type.DS, 60, "1 8 2 " + "ab".repeat(32));

    List<FutureTask<byte[]>> answers =
        atOnce(List.of(Updates.adding("first"), Updates.signed(ds), Updates.adding("b")));

    assertThat(read(answers.get(1).get()).getRcode()).isEqualTo(Rcode.REFUSED);
  }

  /** named would take it then, and nobody would have looked at what it is. */
  @Test
  void a_signature_that_becomes_good_while_it_is_looked_at_is_not_that_of_a_stranger() {
    byte[] update = Updates.adding("a");
    Instant now = Instant.now();
    AtomicInteger looks = new AtomicInteger();
    time = () -> looks.getAndIncrement() == 0 ? now.minusSeconds(3600) : now;

    assertThatThrownBy(() -> commit(update)).isInstanceOf(NotSentException.class);
    assertThat(sent).isEmpty();
  }

  /** named would ask for no right while there is nothing, and delete what has come since. */
  @ParameterizedTest
  @ValueSource(ints = {Type.ANY, Type.PTR, Type.SRV})
  void who_has_no_key_does_not_reach_named_with_a_deletion_of_whatever_is_there(int type)
      throws Exception {
    Update unsigned = new Update(NamedFixture.ZONE);
    unsigned.delete(Updates.name("a"), type);

    assertThat(read(commit(unsigned.toWire())).getRcode()).isEqualTo(Rcode.REFUSED);
    assertThat(sent).isEmpty();
  }

  /** Nor for one such record that is not there. */
  @ParameterizedTest
  @CsvSource({"PTR, host.example.org.", "SRV, 1 1 1 host.example.org."})
  void nor_with_that_of_one_record_that_is_judged_by_its_target(String type, String data)
      throws Exception {
    Update unsigned = new Update(NamedFixture.ZONE);
    unsigned.delete(Updates.name("a"), Type.value(type), data);

    assertThat(read(commit(unsigned.toWire())).getRcode()).isEqualTo(Rcode.REFUSED);
    assertThat(sent).isEmpty();
  }

  @Test
  void only_updates_that_named_takes_use_up_the_rare_types_of_their_zone() throws Exception {
    named = (message, timeout) -> answer(message, Rcode.REFUSED);
    for (int i = 0; i <= RareTypes.MOST; i++) {
      commit(addingOfType(1_000 + i));
    }
    named = (message, timeout) -> answer(message, Rcode.NOERROR);

    for (int i = 0; i < RareTypes.MOST; i++) {
      assertThat(read(commit(addingOfType(2_000 + i))).getRcode()).isEqualTo(Rcode.NOERROR);
    }
    assertThat(read(commit(addingOfType(3_000))).getRcode()).isEqualTo(Rcode.REFUSED);
  }

  @Test
  void a_ds_record_at_a_name_server_is_refused_in_company_too() throws Exception {
    soa.has(List.of(new NSRecord(NamedFixture.ZONE, DClass.IN, 60, Updates.name("ns"))));
    Update ds = new Update(NamedFixture.ZONE);
    ds.add(Updates.name("ns"), Type.DS, 60, "1 8 2 " + "ab".repeat(32));

    List<FutureTask<byte[]>> answers =
        atOnce(List.of(Updates.adding("first"), Updates.signed(ds), Updates.adding("b")));

    assertThat(read(answers.get(1).get()).getRcode()).isEqualTo(Rcode.REFUSED);
    assertThat(read(answers.get(2).get()).getRcode()).isEqualTo(Rcode.NOERROR);
  }

  @Test
  void what_is_always_refused_before_named_no_longer_breaks_up_batches() throws Exception {
    soa.has(List.of(new NSRecord(NamedFixture.ZONE, DClass.IN, 60, Updates.name("ns"))));
    Update ds = new Update(NamedFixture.ZONE);
    ds.add(Updates.name("ns"), Type.DS, 60, "1 8 2 " + "ab".repeat(32));
    byte[] refused = Updates.signed(ds);
    for (int i = 0; i < 30; i++) {
      commit(refused);
      commit(Updates.adding("a"));
    }
    sent.clear();

    for (FutureTask<byte[]> answer :
        atOnce(
            List.of(
                Updates.adding("first"),
                Updates.adding("a"),
                refused,
                Updates.adding("b"),
                Updates.adding("c")))) {
      answer.get();
    }

    assertThat(sent).as("the first, and all others as one").hasSize(2);
  }

  /** named may apply the first after the second was checked. */
  @Test
  void no_ds_record_is_added_while_a_new_name_server_is_in_doubt() throws Exception {
    Update server = new Update(NamedFixture.ZONE);
    server.add(new NSRecord(NamedFixture.ZONE, DClass.IN, 60, Updates.name("ns")));
    Update ds = new Update(NamedFixture.ZONE);
    ds.add(Updates.name("ns"), Type.DS, 60, "1 8 2 " + "ab".repeat(32));
    leaveInDoubt(Updates.signed(server));

    assertThatThrownBy(() -> commit(Updates.signed(ds))).isInstanceOf(NotSentException.class);
    assertThat(read(commit(Updates.adding("a"))).getRcode()).isEqualTo(Rcode.NOERROR);
  }

  @Test
  void nor_is_an_address_deleted_which_may_be_its_last() throws Exception {
    Update server = new Update(NamedFixture.ZONE);
    server.add(new NSRecord(NamedFixture.ZONE, DClass.IN, 60, Updates.name("ns")));
    leaveInDoubt(Updates.signed(server));

    assertThatThrownBy(() -> commit(Updates.deleting("ns"))).isInstanceOf(NotSentException.class);
  }

  @Test
  void nor_that_of_a_name_server_while_a_wildcard_may_come() throws Exception {
    soa.has(List.of(new NSRecord(NamedFixture.ZONE, DClass.IN, 60, Updates.name("ns"))));
    Update wildcard = new Update(NamedFixture.ZONE);
    wildcard.add(Updates.name("*"), Type.A, 60, "192.0.2.1");
    leaveInDoubt(Updates.signed(wildcard));

    assertThatThrownBy(() -> commit(Updates.deleting("ns"))).isInstanceOf(NotSentException.class);
    assertThat(read(commit(Updates.deleting("a"))).getRcode()).isEqualTo(Rcode.NOERROR);
  }

  @Test
  void a_name_server_is_not_left_to_a_wildcard_in_company_either() throws Exception {
    soa.has(
        List.of(
            new NSRecord(NamedFixture.ZONE, DClass.IN, 60, Updates.name("ns")),
            new ARecord(Updates.name("*"), DClass.IN, 60, new byte[4])));

    List<FutureTask<byte[]>> answers =
        atOnce(List.of(Updates.adding("first"), Updates.deleting("ns"), Updates.deleting("b")));

    assertThat(read(answers.get(1).get()).getRcode()).isEqualTo(Rcode.REFUSED);
    assertThat(read(answers.get(2).get()).getRcode()).isEqualTo(Rcode.NOERROR);
  }

  /**
   * It would undo the later one; for a name that it finds empty named asks for no right, either.
   */
  @Test
  void a_name_is_not_changed_until_named_has_answered_an_earlier_update_of_it() throws Exception {
    leaveInDoubt(Updates.deleting("X"));
    FutureTask<byte[]> first = start(Updates.adding("first"));
    FutureTask<byte[]> same = start(Updates.adding("x"));
    FutureTask<byte[]> other = start(Updates.adding("y"));

    assertThatThrownBy(same::get).hasCauseInstanceOf(NotSentException.class);
    assertThat(read(first.get()).getRcode()).isEqualTo(Rcode.NOERROR);
    assertThat(read(other.get()).getRcode()).isEqualTo(Rcode.NOERROR);

    gate.open();

    await()
        .ignoreException(NotSentException.class)
        .until(() -> read(commit(Updates.adding("x"))).getRcode() == Rcode.NOERROR);
  }

  /** named keeps it until the gate opens. */
  private void leaveInDoubt(byte[] update) {
    gate.hold(update);
    await()
        .untilAsserted(() ->
            assertThatThrownBy(start(update, Duration.ofMillis(50))::get)
                .hasCauseInstanceOf(OutcomeUnknownException.class));
  }

  private static byte[] addingOfType(int type) throws IOException {
    Update update = new Update(NamedFixture.ZONE);
    update.add(Updates.name("a"), type, 60, "\\# 1 00");
    return Updates.signed(update);
  }

  /** It would take named so long that other zones' updates wait. */
  @Test
  void an_update_that_changes_too_many_records_at_once_is_refused_and_never_reaches_named()
      throws Exception {
    String[] names = IntStream.range(0, 102).mapToObj(i -> "h" + i).toArray(String[]::new);
    byte[] update = Updates.deleting(names);
    soa.has(texts(100, names));

    byte[] answer = commit(update);

    assertThat(new Message(answer).getRcode()).isEqualTo(Rcode.REFUSED);
    assertThat(
            Updates.KEY.tsig().verify(new Message(answer), answer, new Message(update).getTSIG()))
        .isEqualTo(Rcode.NOERROR);
    assertThat(sent).isEmpty();
    assertThat(tooLarge).containsExactly(NamedFixture.ZONE);
  }

  /** In a zone of its own: what a look has found is remembered, and only updates add to that. */
  @Test
  void one_that_changes_a_few_less_is_taken() throws Exception {
    String[] names = IntStream.range(0, 102).mapToObj(i -> "h" + i).toArray(String[]::new);
    soa.has(texts(99, names));

    assertThat(read(commit(Updates.deleting(names))).getRcode()).isEqualTo(Rcode.NOERROR);
  }

  /** Types that were deleted do not count; named would count them. */
  @Test
  void an_update_that_gives_a_name_too_many_types_is_refused() throws Exception {
    soa.has(Updates.ofTypes("h", 65_001, 60));

    assertThat(new Message(commit(Updates.addingTypes("h", 65_101, 15))).getRcode())
        .isEqualTo(Rcode.NOERROR);
    assertThat(new Message(commit(Updates.addingTypes("h", 65_101, 16))).getRcode())
        .isEqualTo(Rcode.REFUSED);
  }

  /** What is asked for there, the zone below answers. */
  @Test
  void records_that_a_zone_below_hides_count_too() throws Exception {
    String[] names = IntStream.range(0, 102).mapToObj(i -> "h" + i).toArray(String[]::new);
    soa.has(texts(100, names));
    soa.isHidden();

    byte[] answer = commit(Updates.deleting(names));

    assertThat(new Message(answer).getRcode()).isEqualTo(Rcode.REFUSED);
  }

  /** As below a delegation. */
  @Test
  void one_look_at_the_zone_does_for_many_updates_of_names_that_named_does_not_tell_of()
      throws Exception {
    soa.isHidden();
    soa.has(texts(2, "child", "ns.child"));

    for (int i = 0; i < 40; i++) {
      assertThat(read(commit(Updates.deleting("child", "ns.child"))).getRcode())
          .isEqualTo(Rcode.NOERROR);
    }

    assertThat(soa.transfers()).as("one, and those by lot").isLessThan(15);
  }

  /** named passes over it; without this it would pass by all limits. */
  @Test
  void what_stands_behind_the_last_record_changes_nothing() throws Exception {
    soa.has(Updates.ofTypes("h", 65_001, 60));
    byte[] update = Updates.addingTypes("h", 65_101, 16);

    byte[] answer = commit(Arrays.copyOf(update, update.length + 1));

    assertThat(new Message(answer).getRcode()).isEqualTo(Rcode.REFUSED);
  }

  /** To find out how large it is takes time, which the zone's own clients need. */
  @Test
  void a_large_update_without_rights_is_refused_without_a_look() throws Exception {
    hasRights = false;
    String[] names = IntStream.range(0, 102).mapToObj(i -> "h" + i).toArray(String[]::new);
    soa.has(texts(100, names));

    assertThat(read(commit(Updates.deleting(names))).getRcode()).isEqualTo(Rcode.REFUSED);
    assertThat(sent).isEmpty();
    assertThat(soa.questions() + soa.transfers()).isZero();
    assertThat(tooLarge).isEmpty();
  }

  @Test
  void what_a_large_update_of_a_zone_that_is_not_served_gets_is_for_named_to_say()
      throws Exception {
    named = (message, timeout) -> answer(message, Rcode.NOTAUTH);
    soa.isGone();
    String[] names = IntStream.range(0, 102).mapToObj(i -> "h" + i).toArray(String[]::new);

    byte[] answer = commit(Updates.deleting(names));

    assertThat(new Message(answer).getRcode()).isEqualTo(Rcode.NOTAUTH);
  }

  @Test
  void those_that_change_many_records_are_not_one_to_named() throws Exception {
    List<byte[]> updates = new ArrayList<>(List.of(Updates.adding("first")));
    for (int i = 0; i < 8; i++) {
      updates.add(Updates.deleting("h" + i));
    }
    soa.has(texts(1, "h0"));
    for (FutureTask<byte[]> answer : atOnce(updates)) {
      assertThat(new Message(answer.get()).getRcode()).isEqualTo(Rcode.NOERROR);
    }
    assertThat(sent).hasSize(2);
    sent.clear();

    soa.has(texts(501, "h0", "h1", "h2", "h3", "h4", "h5", "h6", "h7"));
    for (FutureTask<byte[]> answer : atOnce(updates)) {
      assertThat(new Message(answer.get()).getRcode()).isEqualTo(Rcode.NOERROR);
    }

    assertThat(sent).hasSize(9);
  }

  private static List<TXTRecord> texts(int each, String... names) {
    return Stream.of(names)
        .flatMap(name ->
            IntStream.range(0, each)
                .mapToObj(i -> new TXTRecord(Updates.name(name), DClass.IN, 60, "" + i)))
        .toList();
  }
}
