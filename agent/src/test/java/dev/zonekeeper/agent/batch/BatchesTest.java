package dev.zonekeeper.agent.batch;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.zonekeeper.agent.gateway.NotCommittedException;
import dev.zonekeeper.agent.named.NamedFixture;
import dev.zonekeeper.dns.net.NotSentException;
import dev.zonekeeper.dns.net.OutcomeUnknownException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.FutureTask;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.xbill.DNS.DClass;
import org.xbill.DNS.Message;
import org.xbill.DNS.Name;
import org.xbill.DNS.Rcode;
import org.xbill.DNS.Section;
import org.xbill.DNS.TXTRecord;
import org.xbill.DNS.Type;
import org.xbill.DNS.Update;

@SuppressWarnings("FutureReturnValueIgnored") // of clients that only have to be there
class BatchesTest extends WithBatches {
  @Test
  void a_client_that_is_alone_is_sent_as_it_is_and_gets_the_answer_as_it_is() throws Exception {
    byte[] update = Updates.adding("a");
    byte[] answer = {1, 2, 3, 0, 5};
    named = (message, timeout) -> answer;

    assertThat(commit(update)).isSameAs(answer);
    assertThat(sent).containsExactly(update);
  }

  @Test
  void a_key_that_has_had_a_large_file_written_twice_does_not_get_to_named() throws Exception {
    fileSize = 1L << 30;
    named =
        (message, timeout) -> {
          journalSize.addAndGet(4 << 20);
          return answer(message, Rcode.NOERROR);
        };
    commit(Updates.adding("a"));
    commit(Updates.adding("b"));

    assertThatThrownBy(() -> commit(Updates.adding("c")))
        .isInstanceOf(NotCommittedException.class)
        .hasMessageContaining("large zone");
    assertThat(sent).hasSize(2);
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
}
