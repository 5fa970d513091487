package dev.zonekeeper.agent.batch;

import static dev.zonekeeper.agent.batch.Updates.UNSEEN;
import static dev.zonekeeper.agent.batch.Updates.WAITS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.zonekeeper.agent.gateway.FakeCommits;
import dev.zonekeeper.agent.gateway.NotCommittedException;
import dev.zonekeeper.agent.named.NamedFixture;
import dev.zonekeeper.dns.Request;
import dev.zonekeeper.dns.net.Exchanger;
import dev.zonekeeper.dns.net.NotSentException;
import dev.zonekeeper.dns.net.OutcomeUnknownException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import javax.crypto.spec.SecretKeySpec;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.xbill.DNS.DClass;
import org.xbill.DNS.Flags;
import org.xbill.DNS.Message;
import org.xbill.DNS.NSRecord;
import org.xbill.DNS.Name;
import org.xbill.DNS.OPTRecord;
import org.xbill.DNS.Rcode;
import org.xbill.DNS.SOARecord;
import org.xbill.DNS.Section;
import org.xbill.DNS.TSIG;
import org.xbill.DNS.TXTRecord;
import org.xbill.DNS.Type;
import org.xbill.DNS.Update;

@SuppressWarnings("FutureReturnValueIgnored") // of clients that only have to be there
class BatchesTest {
  private static final Duration LONG = Duration.ofSeconds(20);

  private final List<byte[]> sent = new CopyOnWriteArrayList<>();
  private boolean hasRights = true;
  private InstantSource time = InstantSource.system();
  private Exchanger named = (message, timeout) -> answer(message, Rcode.NOERROR);
  private final Gate gate =
      new Gate((message, timeout) -> {
        sent.add(message);
        return named.exchange(message, timeout);
      });
  private final FakeCommits commits = new FakeCommits();
  private final Soa soa = new Soa();
  private final List<Name> tooLarge = new ArrayList<>();
  private final Batches batches =
      new Batches(
          gate,
          gate,
          soa,
          commits,
          (key, zone) -> hasRights,
          () -> Updates.RING,
          ((InstantSource) () -> time.instant()).withZone(ZoneOffset.UTC),
          judged -> {},
          tooLarge::add);

  @Test
  void a_client_that_is_alone_is_sent_as_it_is_and_gets_the_answer_as_it_is() throws Exception {
    byte[] update = Updates.adding("a");
    byte[] answer = {1, 2, 3, 0, 5};
    named = (message, timeout) -> answer;

    assertThat(commit(update)).isSameAs(answer);
    assertThat(sent).containsExactly(update);
  }

  @Test
  void those_that_wait_become_one_and_each_gets_its_own_answer() throws Exception {
    List<byte[]> updates =
        List.of(Updates.adding("first"), Updates.adding("a"), Updates.claiming("b"));

    List<FutureTask<byte[]>> answers = atOnce(updates);

    for (int i = 0; i < updates.size(); i++) {
      Message request = new Message(updates.get(i));
      byte[] answer = answers.get(i).get();
      assertThat(new Message(answer).getHeader().getID()).isEqualTo(request.getHeader().getID());
      assertThat(Updates.KEY.tsig().verify(new Message(answer), answer, request.getTSIG()))
          .isEqualTo(Rcode.NOERROR);
    }
    assertThat(sent).hasSize(2);
    assertThat(new Message(sent.getLast()).getSection(Section.UPDATE)).hasSize(2);
  }

  @Test
  void a_client_changes_all_of_the_soa_record_but_its_serial() throws Exception {
    named = this::asNamed;
    byte[] update = Updates.settingSoa(Soa.of("ns2", 2_026_121_800));

    byte[] answer = commit(update);

    assertThat(soa.soa(NamedFixture.ZONE)).contains(Soa.of("ns2", 65_541));
    assertThat(
            Updates.KEY.tsig().verify(new Message(answer), answer, new Message(update).getTSIG()))
        .isEqualTo(Rcode.NOERROR);
  }

  @Test
  void an_update_of_the_soa_record_with_a_flag_set_gets_a_serial_of_ours_too() throws Exception {
    named = this::asNamed;
    Update update = new Update(NamedFixture.ZONE);
    update.add(Soa.of("ns2", 2_026_121_800));
    update.getHeader().setFlag(Flags.RD);

    commit(Updates.signed(update));

    assertThat(soa.soa(NamedFixture.ZONE)).contains(Soa.of("ns2", 65_541));
  }

  /** As under the rule "zonesub ANY(1)". */
  @Test
  void an_soa_record_that_named_has_passed_over_for_another_reason_is_not_set() throws Exception {
    commit(Updates.settingSoa(Soa.of("ns2", 1)));

    assertThat(soa.soa(NamedFixture.ZONE)).contains(Soa.of("ns1", 65_540));
  }

  /** BADVERS has the four bits of NOERROR, and named says it before it asks for any rights. */
  @Test
  void an_soa_record_that_named_has_not_looked_at_is_not_set() throws Exception {
    named =
        (message, timeout) -> {
          Message answer = unsigned(message, Rcode.NOERROR);
          answer.addRecord(new OPTRecord(1232, Rcode.BADVERS >> 4, 0), Section.ADDITIONAL);
          answer.setTSIG(Updates.KEY.tsig(), Rcode.NOERROR, read(message).getTSIG());
          return answer.toWire(65_535);
        };

    commit(Updates.settingSoa(Soa.of("ns2", 1)));

    assertThat(soa.soa(NamedFixture.ZONE)).contains(Soa.of("ns1", 65_540));
  }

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

  /** named may apply the first after the second was checked. */
  @Test
  void no_ds_record_is_added_while_a_new_name_server_is_in_doubt() throws Exception {
    Update server = new Update(NamedFixture.ZONE);
    server.add(new NSRecord(NamedFixture.ZONE, DClass.IN, 60, Updates.name("ns")));
    Update ds = new Update(NamedFixture.ZONE);
    ds.add(Updates.name("ns"), Type.DS, 60, "1 8 2 " + "ab".repeat(32));
    named =
        (message, timeout) -> {
          if (sent.size() == 1) {
            throw new OutcomeUnknownException("named stands still");
          }
          return answer(message, Rcode.NOERROR);
        };
    assertThatThrownBy(() -> commit(Updates.signed(server)))
        .isInstanceOf(OutcomeUnknownException.class);

    assertThatThrownBy(() -> commit(Updates.signed(ds))).isInstanceOf(NotSentException.class);
    assertThat(read(commit(Updates.adding("a"))).getRcode()).isEqualTo(Rcode.NOERROR);
  }

  private static byte[] addingOfType(int type) throws IOException {
    Update update = new Update(NamedFixture.ZONE);
    update.add(Updates.name("a"), type, 60, "\\# 1 00");
    return Updates.signed(update);
  }

  @Test
  void an_update_that_is_far_larger_without_its_pointers_is_not_kept_so() {
    Update update = new Update(NamedFixture.ZONE);
    Name owner = Updates.name(("a".repeat(60) + ".").repeat(3) + "a");
    for (int i = 0; i < 3_000; i++) {
      update.add(new TXTRecord(owner, DClass.IN, 60, "" + i));
    }

    assertThat(Updates.read(Updates.signed(update)).size()).isLessThan(65_535);
  }

  /** To compare them would take the memory of a name for each label. */
  @Test
  void updates_with_very_many_labels_are_not_one_to_named() throws Exception {
    List<byte[]> updates = new ArrayList<>(List.of(Updates.adding("first")));
    for (String last : List.of("x", "y")) {
      updates.add(
          Updates.adding(
              IntStream.range(0, 40)
                  .mapToObj(i -> "a.".repeat(110) + last + i)
                  .toArray(String[]::new)));
    }

    for (FutureTask<byte[]> answer : atOnce(updates)) {
      assertThat(read(answer.get()).getRcode()).isEqualTo(Rcode.NOERROR);
    }
    assertThat(sent).hasSize(3);
  }

  /** Proxies do that (RFC 8945 section 4.2). */
  @Test
  void the_answer_to_an_update_of_the_soa_record_has_the_id_that_it_came_with() throws Exception {
    named = this::asNamed;
    byte[] update = Updates.settingSoa(Soa.of("ns2", 1));
    update[0]++;

    assertThat(commit(update)).startsWith(update[0], update[1]);
  }

  /** named says nothing when it passes over an SOA record because of its serial. */
  @ParameterizedTest
  @ValueSource(longs = {65_541, 131_072})
  void a_serial_that_is_raised_meanwhile_does_not_undo_it(long serial) throws Exception {
    named =
        (message, timeout) -> {
          soa.raiseTo(serial);
          return asNamed(message, timeout);
        };
    commit(Updates.settingSoa(Soa.of("ns2", 1)));
    assertThat(soa.soa(NamedFixture.ZONE)).contains(Soa.of("ns2", serial + 1));
  }

  @Test
  void one_that_is_raised_again_and_again_gets_no_acknowledgement() {
    named =
        (message, timeout) -> {
          soa.raiseTo(65_540 + sent.size());
          return asNamed(message, timeout);
        };

    assertThatThrownBy(() -> commit(Updates.settingSoa(Soa.of("ns2", 1))))
        .isInstanceOf(OutcomeUnknownException.class);
  }

  /** It would take named so long that other zones' updates wait. */
  @Test
  void an_update_that_changes_too_many_records_at_once_is_refused_and_never_reaches_named()
      throws Exception {
    String[] names = IntStream.range(0, 102).mapToObj(i -> "h" + i).toArray(String[]::new);
    byte[] update = Updates.deleting(names);
    soa.has(texts(99, names));
    assertThat(new Message(commit(update)).getRcode()).isEqualTo(Rcode.NOERROR);
    sent.clear();

    soa.has(texts(100, names));
    byte[] answer = commit(update);

    assertThat(new Message(answer).getRcode()).isEqualTo(Rcode.REFUSED);
    assertThat(
            Updates.KEY.tsig().verify(new Message(answer), answer, new Message(update).getTSIG()))
        .isEqualTo(Rcode.NOERROR);
    assertThat(sent).isEmpty();
    assertThat(tooLarge).containsExactly(NamedFixture.ZONE);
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
  void a_large_update_without_rights_is_refused_by_named_alone() throws Exception {
    hasRights = false;
    named = (message, timeout) -> answer(message, Rcode.REFUSED);
    String[] names = IntStream.range(0, 102).mapToObj(i -> "h" + i).toArray(String[]::new);
    soa.has(texts(100, names));

    commit(Updates.deleting(names));

    assertThat(sent).hasSize(1);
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

    soa.has(texts(50, "h0", "h1", "h2", "h3", "h4", "h5", "h6", "h7"));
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

  private byte[] asNamed(byte[] message, Duration timeout) {
    if (!soa.soa(NamedFixture.ZONE).stream()
        .toList()
        .containsAll(read(message).getSection(Section.PREREQ))) {
      return answer(message, Rcode.NXRRSET);
    }
    read(message).getSection(Section.UPDATE).stream()
        .map(SOARecord.class::cast)
        .forEach(soa::replaceSoa);
    return answer(message, Rcode.NOERROR);
  }

  @Test
  void when_nobody_knows_what_came_of_a_batch_none_of_it_is_ever_sent_again() throws Exception {
    named =
        (message, timeout) -> {
          if (sent.size() > 1) {
            throw new OutcomeUnknownException("named was killed");
          }
          return answer(message, Rcode.NOERROR);
        };

    List<FutureTask<byte[]>> answers =
        atOnce(List.of(Updates.adding("first"), Updates.adding("a"), Updates.adding("b")));

    assertThatThrownBy(() -> answers.get(1).get())
        .hasCauseInstanceOf(OutcomeUnknownException.class);
    assertThatThrownBy(() -> answers.get(2).get())
        .hasCauseInstanceOf(OutcomeUnknownException.class);
    assertThat(sent).hasSize(2);
  }

  @Test
  void an_answer_that_is_not_signed_by_named_tells_nothing() throws Exception {
    named = (message, timeout) -> unsigned(message, Rcode.NOERROR).toWire();

    List<FutureTask<byte[]>> answers =
        atOnce(List.of(Updates.adding("first"), Updates.adding("a"), Updates.adding("b")));

    assertThatThrownBy(() -> answers.get(1).get())
        .hasCauseInstanceOf(OutcomeUnknownException.class);
  }

  @Test
  void what_has_not_left_may_be_sent_again_by_whoever_asked() throws Exception {
    named =
        (message, timeout) -> {
          if (sent.size() > 1) {
            throw new NotSentException("named does not listen");
          }
          return answer(message, Rcode.NOERROR);
        };

    List<FutureTask<byte[]>> answers =
        atOnce(List.of(Updates.adding("first"), Updates.adding("a"), Updates.adding("b")));

    assertThatThrownBy(() -> answers.get(1).get()).hasCauseInstanceOf(NotSentException.class);
  }

  @Test
  void one_that_is_refused_is_refused_alone() throws Exception {
    named =
        (message, timeout) -> {
          boolean asks = !read(message).getSection(Section.PREREQ).isEmpty();
          return answer(message, asks ? Rcode.YXDOMAIN : Rcode.NOERROR);
        };
    List<byte[]> updates = new ArrayList<>(List.of(Updates.adding("first")));
    for (int i = 0; i < 20; i++) {
      updates.add(i == 13 ? Updates.claiming("taken") : Updates.adding("h" + i));
    }

    List<FutureTask<byte[]>> answers = atOnce(updates);

    for (int i = 0; i < answers.size(); i++) {
      assertThat(new Message(answers.get(i).get()).getRcode())
          .isEqualTo(i == 14 ? Rcode.YXDOMAIN : Rcode.NOERROR);
    }
  }

  @Test
  void a_zone_that_named_is_slow_with_keeps_no_other_waiting() throws Exception {
    byte[] held = Updates.adding("first");
    gate.hold(held);
    FutureTask<byte[]> slow = start(held);

    commit(Updates.ofAnotherZone());

    assertThat(slow).isNotDone();
    gate.open();
    slow.get();
  }

  @Test
  void a_batch_is_committed_once_and_nobody_of_it_is_answered_before() throws Exception {
    commits.hold();
    List<FutureTask<byte[]>> answers =
        atOnce(List.of(Updates.adding("first"), Updates.adding("a"), Updates.adding("b")));
    await().until(() -> commits.waiting() == 2);

    assertThat(answers).noneMatch(FutureTask::isDone);
    commits.fail("another member has taken over");

    for (FutureTask<byte[]> answer : answers) {
      assertThatThrownBy(answer::get).hasCauseInstanceOf(OutcomeUnknownException.class);
    }
    assertThat(commits.applied(NamedFixture.ZONE)).isEqualTo(2);
  }

  @Test
  void the_next_batch_goes_when_as_many_wait_as_are_being_confirmed() throws Exception {
    commits.hold();
    atOnce(List.of(Updates.adding("first"), Updates.adding("a"), Updates.adding("b")));
    await().until(() -> commits.waiting() == 2);

    start(Updates.adding("c"));
    start(Updates.adding("d"));
    start(Updates.adding("e"));
    await().until(() -> commits.waiting() == 3);
    FutureTask<byte[]> last = start(Updates.adding("f"));

    assertThat(sent)
        .extracting(m -> read(m).getSection(Section.UPDATE).size())
        .containsExactly(1, 2, 3);
    commits.release();
    assertThat(new Message(last.get()).getRcode()).isEqualTo(Rcode.NOERROR);
  }

  /** It may have waited for seconds to hear that. */
  @Test
  void when_a_batch_may_not_go_nobody_behind_it_tries() throws Exception {
    byte[] first = Updates.adding("first");
    gate.hold(first);
    start(first);
    List<FutureTask<byte[]>> oneByOne =
        List.of(start(Updates.adding("a")), start(Updates.adding("a")), start(Updates.adding("a")));
    commits.refuse("too few members are in sync");

    gate.open();

    for (FutureTask<byte[]> answer : oneByOne) {
      assertThatThrownBy(answer::get).hasCauseInstanceOf(NotCommittedException.class);
    }
    assertThat(commits.refused()).isOne();
  }

  @Test
  void updates_without_a_key_that_wait_for_their_commit_keep_no_others_from_named() {
    commits.hold();

    for (int i = 0; i < 600; i++) {
      Update update = new Update(NamedFixture.ZONE);
      update.delete(Updates.name("h" + i), Type.TXT);
      start(update.toWire());
    }

    await().until(() -> commits.waiting() == 600);
    commits.release();
  }

  @Test
  void who_has_waited_for_too_long_does_not_go_any_more() throws Exception {
    byte[] first = Updates.adding("first");
    gate.hold(first);
    start(first);
    FutureTask<byte[]> late = start(Updates.adding("late"), Duration.ZERO);

    gate.open();

    assertThatThrownBy(late::get).hasCauseInstanceOf(NotSentException.class);
    assertThat(sent).containsExactly(first);
  }

  /** All wait when the first gets to named. */
  private List<FutureTask<byte[]>> atOnce(List<byte[]> updates) {
    gate.hold(updates.getFirst());
    List<FutureTask<byte[]>> answers = updates.stream().map(this::start).toList();
    gate.open();
    return answers;
  }

  private FutureTask<byte[]> start(byte[] update) {
    return start(update, LONG);
  }

  private FutureTask<byte[]> start(byte[] update, Duration timeout) {
    FutureTask<byte[]> task =
        new FutureTask<>(() -> batches.commit(new Request(update), timeout, UNSEEN));
    Thread client = Thread.ofVirtual().start(task);
    while (!WAITS.contains(client.getState()) && !task.isDone()) {
      Thread.onSpinWait();
    }
    return task;
  }

  private static byte[] answer(byte[] message, int rcode) {
    Message answer = unsigned(message, rcode);
    Updates.KEY.tsig().apply(answer, read(message).getTSIG());
    return answer.toWire();
  }

  private static Message unsigned(byte[] message, int rcode) {
    Message request = read(message);
    Message answer = new Message(request.getHeader().getID());
    answer.getHeader().setOpcode(request.getHeader().getOpcode());
    answer.getHeader().setFlag(Flags.QR);
    answer.getHeader().setRcode(rcode);
    answer.addRecord(request.getQuestion(), Section.ZONE);
    return answer;
  }

  private static Message read(byte[] message) {
    try {
      return new Message(message);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private byte[] commit(byte[] update) throws Exception {
    return batches.commit(new Request(update), LONG, UNSEEN);
  }
}
