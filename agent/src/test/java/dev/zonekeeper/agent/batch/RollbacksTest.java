package dev.zonekeeper.agent.batch;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.zonekeeper.agent.named.NamedFixture;
import dev.zonekeeper.dns.ClientUpdate;
import dev.zonekeeper.dns.Replies;
import dev.zonekeeper.dns.net.Exchanger;
import dev.zonekeeper.dns.net.NotSentException;
import dev.zonekeeper.dns.net.OutcomeUnknownException;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.FutureTask;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.xbill.DNS.DClass;
import org.xbill.DNS.Rcode;
import org.xbill.DNS.TXTRecord;
import org.xbill.DNS.Type;
import org.xbill.DNS.Update;

/** As {@link Safeguards} applies them. */
class RollbacksTest {
  private static final Duration LONG = Duration.ofSeconds(2);

  private final Soa zone = new Soa();
  private final AtomicLong now = new AtomicLong();
  private final Semaphore lateAnswers = new Semaphore(0);
  private volatile int lateRcode = Rcode.SERVFAIL;
  private final Doubts late =
      new Doubts((message, _) -> {
        lateAnswers.acquire();
        return WithBatches.answer(message, this.lateRcode);
      });
  private final Safeguards safeguards =
      new Safeguards(
          zone,
          late,
          (_, _) -> true,
          new Replies(() -> Updates.RING, Clock.systemUTC()),
          _ -> {},
          now::get);

  private final ClientUpdate heavy = Updates.read(Updates.addingAndDeleting("x", 500));
  private final ClientUpdate deletion = Updates.read(Updates.deleting("y"));
  private final ClientUpdate small = Updates.read(Updates.adding("z"));

  @Test
  void a_key_rests_three_times_as_long_as_named_took() throws Exception {
    send(heavy, Rcode.REFUSED, LONG);

    now.addAndGet(3 * LONG.toNanos() - 1);
    assertThat(isHeld(heavy)).isTrue();
    now.incrementAndGet();
    assertThat(isHeld(heavy)).isFalse();
  }

  @Test
  void meanwhile_its_small_updates_go_on_and_all_of_other_keys() throws Exception {
    send(heavy, Rcode.SERVFAIL, LONG);

    assertThat(isHeld(small)).isFalse();
    assertThat(isHeld(Updates.ofAnotherKey("x ".repeat(1_000).split(" ")))).isFalse();
    assertThat(isHeld(deletion)).isTrue();
  }

  @Test
  void company_does_not_get_one_through() throws Exception {
    send(heavy, Rcode.REFUSED, LONG);

    assertThat(safeguards.mayGoTogether(List.of(small, heavy))).isFalse();
  }

  @Test
  void nor_that_it_was_let_through_before() throws Exception {
    send(heavy, Rcode.REFUSED, LONG);

    assertThatThrownBy(() -> send(heavy, Rcode.REFUSED, LONG)).isInstanceOf(NotSentException.class);
  }

  @Test
  void what_is_applied_or_refused_quickly_costs_no_rest_and_no_question() throws Exception {
    send(heavy, Rcode.NOERROR, LONG);
    send(heavy, Rcode.REFUSED, Rollbacks.SLOW.minusNanos(1));

    assertThat(zone.questions()).isZero();
    assertThat(isHeld(heavy)).isFalse();
  }

  @Test
  void who_has_only_waited_for_named_is_not_blamed() throws Exception {
    send(deletion, Rcode.REFUSED, LONG);

    assertThat(isHeld(deletion)).isFalse();
  }

  @Test
  void a_short_update_counts_with_all_that_it_deletes() throws Exception {
    zone.has(
        IntStream.range(0, Rollbacks.MANY)
            .mapToObj(i -> new TXTRecord(Updates.name("y"), DClass.IN, 60, "" + i))
            .toList());

    send(deletion, Rcode.REFUSED, LONG);

    assertThat(isHeld(deletion)).isTrue();
  }

  @ParameterizedTest
  @CsvSource({"99, 0, false", "100, 0, true", "99, 400, false", "100, 400, true"})
  void also_at_many_names(int each, int millisOfAQuestion, boolean rests) throws Exception {
    Update update = new Update(NamedFixture.ZONE);
    List<TXTRecord> records = new ArrayList<>();
    for (int name = 0; name < 25; name++) {
      update.delete(Updates.name("n" + name), Type.TXT);
      for (int i = 0; i < each; i++) {
        records.add(new TXTRecord(Updates.name("n" + name), DClass.IN, 60, "" + i));
      }
    }
    zone.has(records);
    ClientUpdate wide = Updates.read(Updates.signed(update));

    zone.onQuestion(() -> now.addAndGet(Duration.ofMillis(millisOfAQuestion).toNanos()));
    send(wide, Rcode.SERVFAIL, LONG);
    zone.onQuestion(() -> {});

    assertThat(isHeld(wide)).isEqualTo(rests);
    assertThat(isHeld(small)).isFalse();
  }

  @Test
  void and_with_all_that_it_might_where_no_answer_tells() throws Exception {
    zone.isHidden();

    send(deletion, Rcode.REFUSED, LONG);

    assertThat(isHeld(deletion)).isTrue();
  }

  @Test
  void unless_a_look_at_its_zone_has_shown_that_no_name_has_many() throws Exception {
    zone.isHidden();
    assertThat(isHeld(deletion)).isFalse();
    assertThat(zone.transfers()).isOne();

    send(deletion, Rcode.REFUSED, LONG);

    assertThat(isHeld(deletion)).isFalse();
  }

  @Test
  void one_that_was_given_up_counts_when_named_has_answered_it() throws Exception {
    Exchanger way = safeguards.wayOf(List.of(heavy), late);
    assertThatThrownBy(() -> way.exchange(heavy.message(), Duration.ZERO))
        .isInstanceOf(OutcomeUnknownException.class);

    now.addAndGet(LONG.toNanos());
    lateAnswers.release();

    await().until(() -> isHeld(deletion));
  }

  /** The second has its key's place when it is known what the first has cost. */
  @ParameterizedTest
  @ValueSource(ints = {Rcode.NOERROR, Rcode.NXRRSET})
  void not_if_that_answer_says_that_nothing_was_taken_back(int rcode) throws Exception {
    zone.isHidden();
    lateRcode = rcode;
    ClientUpdate wide = deletingAtManyNames(Type.NS);
    Exchanger way = safeguards.wayOf(List.of(wide), late);
    assertThatThrownBy(() -> way.exchange(wide.message(), Duration.ZERO))
        .isInstanceOf(OutcomeUnknownException.class);

    now.addAndGet(LONG.toNanos());
    lateAnswers.release();

    assertThatCode(() -> send(wide, Rcode.NOERROR, Duration.ZERO)).doesNotThrowAnyException();
  }

  @Test
  void the_next_one_that_has_waited_for_its_place_does_not_come_before_the_rest() throws Exception {
    zone.isHidden();
    ClientUpdate wide = deletingAtManyNames(Type.RP);
    Exchanger way = safeguards.wayOf(List.of(wide), late);
    assertThatThrownBy(() -> way.exchange(wide.message(), Duration.ZERO))
        .isInstanceOf(OutcomeUnknownException.class);
    var next = new FutureTask<>(() -> way.exchange(wide.message(), Duration.ZERO));
    Thread waiting = Thread.startVirtualThread(next);
    await().until(() -> waiting.getState() == Thread.State.TIMED_WAITING);
    Semaphore told = new Semaphore(0);
    zone.onQuestion(told::acquireUninterruptibly);

    now.addAndGet(LONG.toNanos());
    lateAnswers.release();
    await().until(told::hasQueuedThreads);
    told.release(Integer.MAX_VALUE);

    assertThatThrownBy(next::get).cause().hasMessageContaining("take back");
  }

  /** Glue that nobody knows of may keep them. */
  @Test
  void versions_are_counted_from_one_that_is_taken_back_until_one_is_applied() throws Exception {
    send(small, Rcode.REFUSED, Duration.ZERO);
    assertThatThrownBy(
            () -> {
              for (int i = 0; i < 100; i++) { // each second is drawn, and eleven are too many
                assertThat(safeguards.refusal(heavy)).isEmpty();
                send(small, Rcode.NXRRSET, Duration.ZERO);
              }
            })
        .hasMessageContaining("versions");
    assertThat(safeguards.versionsPassedBy(heavy.zone(), heavy.message())).isPositive();

    send(small, Rcode.NOERROR, Duration.ZERO);

    assertThat(safeguards.refusal(heavy)).isEmpty();
  }

  @Test
  void a_prerequisite_that_is_not_met_leaves_nothing_to_take_back() throws Exception {
    send(heavy, Rcode.YXDOMAIN, LONG);

    for (int i = 0; i < 100; i++) {
      assertThat(safeguards.refusal(heavy)).isEmpty();
    }
  }

  @Test
  void fewer_changes_count_where_versions_have_piled_up() throws Exception {
    ClientUpdate light = pastVersions();

    send(light, Rcode.REFUSED, LONG);

    assertThat(isHeld(light)).isTrue();
  }

  /** Else a key could give one to each thread of named, and many to one. */
  @Test
  void one_that_passes_many_versions_keeps_the_others_of_its_key_waiting() throws Exception {
    List<ClientUpdate> light = List.of(pastVersions());
    byte[] message = light.getFirst().message();
    var next = new FutureTask<>(() -> safeguards.placeAtNamed(light, message));

    try (var _ = safeguards.placeAtNamed(light, message)) {
      Thread waiting = Thread.startVirtualThread(next);
      await().until(() -> next.isDone() || waiting.getState() == Thread.State.TIMED_WAITING);
      assertThat(next).isNotDone();
    }

    next.get().close();
  }

  /** One of less than 1,000 changes that was let through, and passes 10,000 or more for each. */
  private ClientUpdate pastVersions() throws Exception {
    zone.keepsVersions(true);
    byte[] one = Updates.adding("x");
    long none = safeguards.versionsPassedBy(heavy.zone(), one); // as if one lot was drawn
    while (safeguards.versionsPassedBy(heavy.zone(), one) < 7 * none) {
      assertThat(safeguards.refusal(heavy)).isEmpty();
    }
    ClientUpdate light = Updates.read(Updates.addingAndDeleting("x", 390));
    assertThat(safeguards.refusal(light)).isEmpty();
    return light;
  }

  private static ClientUpdate deletingAtManyNames(int type) throws Exception {
    Update update = new Update(NamedFixture.ZONE);
    IntStream.range(0, 98).forEach(i -> update.delete(Updates.name("n" + i), type));
    return Updates.read(Updates.signed(update));
  }

  private void send(ClientUpdate update, int rcode, Duration takes) throws Exception {
    Exchanger named =
        (message, _) -> {
          now.addAndGet(takes.toNanos());
          return WithBatches.answer(message, rcode);
        };
    byte[] _ = safeguards.wayOf(List.of(update), named).exchange(update.message(), LONG);
  }

  private boolean isHeld(ClientUpdate update) throws InterruptedException {
    try {
      assertThat(safeguards.refusal(update)).isEmpty();
      return false;
    } catch (NotSentException e) {
      assertThat(e).hasMessageContaining("take back");
      return true;
    }
  }
}
