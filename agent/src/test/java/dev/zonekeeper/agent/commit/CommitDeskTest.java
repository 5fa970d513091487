package dev.zonekeeper.agent.commit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.zonekeeper.agent.gateway.Commits;
import dev.zonekeeper.agent.gateway.NotCommittedException;
import dev.zonekeeper.cluster.catalog.ZoneSpec;
import dev.zonekeeper.core.MemberId;
import dev.zonekeeper.core.ZoneSerial;
import dev.zonekeeper.core.ZoneSerials;
import dev.zonekeeper.dns.CommitRequest;
import dev.zonekeeper.dns.Confirmation;
import dev.zonekeeper.dns.Delta;
import dev.zonekeeper.dns.Sender;
import dev.zonekeeper.dns.net.NotSentException;
import java.io.IOException;
import java.net.ConnectException;
import java.net.SocketTimeoutException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.xbill.DNS.DClass;
import org.xbill.DNS.Name;
import org.xbill.DNS.SOARecord;

/** What the election hears of how far the members are. */
final class CommitDeskTest {
  private static final Name ZONE = Name.fromConstantString("example.com.");
  private static final Name WWW = Name.fromConstantString("www.example.com.");
  private static final Name FTP = Name.fromConstantString("ftp.example.com.");
  private static final long EPOCH = 7;
  private static final MemberId SELF = new MemberId("primary-0", "a");
  private static final MemberId OTHER = new MemberId("primary-1", "b");

  /** Longer than any test: what is told is not told because it is over. */
  private static final Duration SYNC_TIMEOUT = Duration.ofHours(1);

  private final Queue<MemberId> lagging = new ConcurrentLinkedQueue<>();
  private final Queue<MemberId> responding = new ConcurrentLinkedQueue<>();
  private final Queue<MemberId> caughtUp = new ConcurrentLinkedQueue<>();
  private final Queue<MemberId> covered = new ConcurrentLinkedQueue<>();
  private final Queue<Long> higherEpochs = new ConcurrentLinkedQueue<>();
  private final Queue<Long> wantedEpochs = new ConcurrentLinkedQueue<>();
  private final AtomicReference<String> answered = new AtomicReference<>("");
  private final AtomicBoolean isCatalogRefused = new AtomicBoolean();
  private final AtomicInteger asked = new AtomicInteger();
  private final FakeZone zone = new FakeZone();
  private volatile MemberLink member =
      (name, request, timeout) -> {
        throw new AssertionError();
      };
  private final CommitDesk desk =
      new CommitDesk(
          new CommitSettings(SYNC_TIMEOUT, SYNC_TIMEOUT, 2),
          zone,
          (name, request, timeout) -> {
            asked.incrementAndGet();
            return member.confirm(name, request, timeout);
          },
          () -> new Sender(SELF.name(), SELF.incarnation()),
          new Heard(),
          (zone, line) -> {});

  @AfterEach
  void close() {
    desk.close("the test is over");
  }

  @Test
  void a_member_at_whose_port_nobody_listens_lags_before_the_sync_time_out_is_over() {
    member = refusing();
    lead();
    await().untilAsserted(() -> assertThat(lagging).contains(OTHER));
  }

  /**
   * A client that is told so does not give up, as it would if the cluster did not know the zone.
   */
  @Test
  void an_update_for_a_zone_that_is_asked_for_and_not_there_yet_is_not_taken() throws Exception {
    Name wished = Name.fromConstantString("example.net.");
    member = CommitDeskTest::confirmed;
    lead();
    desk.expect(Set.of(wished));
    assertThatThrownBy(() -> desk.applying(wished, Set.of(wished)))
        .isInstanceOf(NotCommittedException.class)
        .hasMessageContaining("is being made");

    desk.expect(Set.of());
    desk.applying(wished, Set.of(wished)).close();
  }

  /** The other one may have the zone as one that is being made, and take it back when it leads. */
  @Test
  void no_update_is_taken_in_a_term_before_the_catalog_is_committed_in_it() throws Exception {
    AtomicBoolean lacksCatalog = new AtomicBoolean(true);
    member =
        (name, request, timeout) -> {
          if (lacksCatalog.get() && request.zone().equals(ZoneSpec.CATALOG)) {
            throw new IOException("it does not hold it yet");
          }
          return confirmed(name, request, timeout);
        };
    desk.zones(List.of(spec(ZONE, 0), spec(ZoneSpec.CATALOG, 0)), Set.of(), Set.of());
    desk.waitFor(Set.of(OTHER), 2);
    desk.open(EPOCH);
    await().until(() -> desk.committed().containsKey(ZONE));

    var update = new FutureTask<>(() -> desk.applying(ZONE, Set.of(WWW)));
    Thread.startVirtualThread(update);
    int before = asked.get();
    await().until(() -> asked.get() > before + 5);
    assertThat(update).isNotDone();

    lacksCatalog.set(false);
    await().until(update::isDone);
    update.get().close();
  }

  @Test
  void a_leader_whose_named_does_not_raise_the_catalog_says_so() {
    zone.serial.set(ZoneSerial.firstOf(EPOCH - 1).value());
    zone.failures.set(Integer.MAX_VALUE);
    desk.zones(List.of(spec(ZoneSpec.CATALOG, 0)), Set.of(), Set.of());
    desk.open(EPOCH);

    await().atMost(Duration.ofMinutes(1)).untilTrue(isCatalogRefused);
  }

  @Test
  void few_zones_are_raised_at_a_time_and_the_catalog_waits_for_none() throws Exception {
    Set<Name> atNamed = ConcurrentHashMap.newKeySet();
    var answers = new CompletableFuture<Void>();
    zone.onRead =
        name -> {
          if (!name.equals(ZoneSpec.CATALOG)) {
            atNamed.add(name);
            answers.join();
          }
        };
    List<Name> names =
        LongStream.range(0, 100).mapToObj(i -> Name.fromConstantString("z" + i + ".")).toList();
    List<ZoneSpec> all = new ArrayList<>(names.stream().map(name -> spec(name, 0)).toList());
    desk.zones(all, Set.of(), Set.of());
    desk.open(EPOCH);

    List<Thread> clients =
        names.stream()
            .map(name ->
                Thread.startVirtualThread(new FutureTask<>(() -> desk.applying(name, Set.of()))))
            .toList();
    await().until(() -> atNamed.size() >= CommitDesk.RAISES_AT_ONCE);
    await().until(() -> clients.stream().noneMatch(one -> one.getState() == Thread.State.RUNNABLE));
    assertThat(atNamed).hasSize(CommitDesk.RAISES_AT_ONCE);
    all.add(spec(ZoneSpec.CATALOG, 0));
    desk.zones(all, Set.of(), Set.of());
    desk.raiseCatalog(SYNC_TIMEOUT);

    answers.complete(null);
    await().until(() -> atNamed.size() == names.size());
  }

  /** named may have got the zone before it came to the update. */
  @Test
  void an_update_that_came_before_its_zone_was_made_is_not_acknowledged() throws Exception {
    Name made = Name.fromConstantString("example.net.");
    member = CommitDeskTest::confirmed;
    lead();
    Commits.Applying early = desk.applying(made, Set.of(made));
    early.settle(); // named has no such zone

    desk.zones(List.of(spec(ZONE, 0), spec(made, 0)), Set.of(made), Set.of());

    assertThatThrownBy(early::settle).isInstanceOf(NotCommittedException.class);
  }

  @Test
  void a_member_that_confirms_again_responds() {
    member = refusing();
    lead();
    await().until(() -> !lagging.isEmpty());
    member = CommitDeskTest::confirmed;
    await().untilAsserted(() -> assertThat(responding).containsExactly(OTHER));
  }

  @Test
  void one_that_does_not_answer_may_take_the_whole_sync_time_out() {
    member =
        (name, request, timeout) -> {
          throw new NotSentException("no connection", new SocketTimeoutException());
        };
    lead();
    await().until(() -> asked.get() > 10);
    assertThat(lagging).isEmpty();
  }

  @Test
  void refusals_before_and_after_a_confirmation_are_not_counted_together() throws Exception {
    AtomicInteger calls = new AtomicInteger();
    MemberLink refusing = refusing();
    member =
        (name, request, timeout) ->
            calls.incrementAndGet() <= 2
                ? refusing.confirm(name, request, timeout)
                : confirmed(name, request, timeout);
    lead();
    desk.settleForRead(ZONE, Set.of(WWW));
    calls.set(0);
    desk.changedByItself(ZONE);
    await().until(() -> calls.get() > 2);
    assertThat(lagging).isEmpty();
  }

  @Test
  void a_zone_whose_serial_cannot_be_raised_is_tried_again_without_a_client_that_asks() {
    zone.serial.set(ZoneSerial.firstOf(EPOCH - 1).value());
    zone.failures.set(2);
    member = CommitDeskTest::confirmed;
    lead();
    await().untilAsserted(() -> assertThat(desk.committed()).containsKey(ZONE));
    assertThat(zone.serial.get()).isGreaterThanOrEqualTo(ZoneSerial.firstOf(EPOCH).value());
    assertThat(zone.failures).hasNegativeValue();
  }

  @Test
  void a_member_is_caught_up_when_it_has_every_zone_and_covered_when_commits_waited_for_it() {
    Name second = Name.fromConstantString("example.net.");
    AtomicBoolean lacksSecond = new AtomicBoolean(true);
    member =
        (name, request, timeout) -> {
          if (lacksSecond.get() && request.zone().equals(second)) {
            throw new IOException("it does not hold it yet");
          }
          return confirmed(name, request, timeout);
        };
    desk.zones(List.of(spec(ZONE, 0), spec(second, 0)), Set.of(), Set.of());
    desk.waitFor(Set.of(), 1);
    desk.open(EPOCH);
    look();
    await().until(() -> desk.committed().size() == 2);
    look();
    assertThat(caughtUp).isEmpty();
    lacksSecond.set(false);
    await()
        .untilAsserted(() -> {
          look();
          assertThat(caughtUp).contains(OTHER);
        });
    assertThat(desk.isCovered(OTHER)).isFalse();
    desk.waitFor(Set.of(OTHER), 2);
    await()
        .untilAsserted(() -> {
          look();
          assertThat(covered).containsExactly(OTHER);
        });
    assertThat(desk.isCovered(OTHER)).isTrue();
  }

  @Test
  void a_zone_that_cannot_be_made_for_want_of_members_keeps_none_from_coming_in() {
    Name made = Name.fromConstantString("example.net.");
    member = CommitDeskTest::confirmed;
    desk.zones(List.of(spec(ZONE, 0), spec(made, 0)), Set.of(made), Set.of());
    desk.waitFor(Set.of(OTHER), 2);
    desk.open(EPOCH);
    await()
        .untilAsserted(() -> {
          look();
          assertThat(caughtUp).contains(OTHER);
          assertThat(covered).contains(OTHER);
        });
  }

  /** A change of keys that is ahead of its removal tells of the zones as they were. */
  @Test
  void a_zone_that_goes_keeps_none_from_coming_in_while_named_still_has_it() throws Exception {
    member =
        (name, request, timeout) -> {
          if (request.zone().equals(ZONE)) {
            throw new IOException("it has no such zone");
          }
          return confirmed(name, request, timeout);
        };
    ZoneSpec catalog = spec(ZoneSpec.CATALOG, 0);
    List<ZoneSpec> asTheyWere = List.of(spec(ZONE, 0), catalog);
    desk.zones(asTheyWere, Set.of(), Set.of());
    desk.waitFor(Set.of(OTHER), 2);
    desk.open(EPOCH);

    desk.goBy(ZoneSerial.firstOf(EPOCH), Set.of(ZONE), EPOCH);
    desk.zones(asTheyWere, Set.of(), Set.of());

    assertThatThrownBy(() -> desk.failUnlessServed(ZONE)).hasMessageContaining("not served");
    await()
        .untilAsserted(() -> {
          look();
          assertThat(caughtUp).contains(OTHER);
        });
    desk.zones(List.of(spec(ZONE, 0).withId("another"), catalog), Set.of(), Set.of());
    desk.failUnlessServed(ZONE);
  }

  /** It has dropped the zone. Were it taken to lag for ever, no other could be taken out. */
  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void who_has_lagged_for_a_zone_responds_when_that_goes(boolean isGoneAtOnce) {
    member = refusing();
    lead();
    await().until(() -> !lagging.isEmpty());

    if (isGoneAtOnce) {
      desk.zones(List.of(), Set.of(), Set.of());
      look();
    } else {
      desk.goBy(ZoneSerial.firstOf(EPOCH), Set.of(ZONE), EPOCH);
    }

    await().untilAsserted(() -> assertThat(responding).containsExactly(OTHER));
  }

  @Test
  void who_waits_for_a_zone_to_be_held_does_not_beyond_the_epoch() {
    member = refusing();
    lead();
    var wait =
        new FutureTask<>(() -> {
          desk.awaitHeld(ZONE, EPOCH, SYNC_TIMEOUT);
          return null;
        });
    Thread.startVirtualThread(wait);
    await().until(() -> !lagging.isEmpty());

    desk.open(EPOCH + 3);

    await().until(wait::isDone);
    assertThat(wait.exceptionNow()).hasMessage("another epoch has begun");
  }

  @Test
  void a_zone_whose_removal_another_leader_has_taken_back_is_served_again() throws Exception {
    member = CommitDeskTest::confirmed;
    lead();
    desk.goBy(ZoneSerial.firstOf(EPOCH), Set.of(ZONE), EPOCH);
    desk.close("another leads");

    desk.zones(List.of(spec(ZONE, 0)), Set.of(), Set.of());

    desk.failUnlessServed(ZONE);
  }

  /** Commits wait for it until all others have kept that it is out. One of them may have died. */
  @Test
  void a_member_that_was_taken_out_and_is_waited_for_still_can_come_back() {
    member = CommitDeskTest::confirmed;
    lead();
    await()
        .untilAsserted(() -> {
          look();
          assertThat(desk.isCovered(OTHER)).isTrue();
        });
    caughtUp.clear();
    covered.clear();
    look();
    assertThat(caughtUp).containsExactly(OTHER);
    assertThat(covered).containsExactly(OTHER);
  }

  @Test
  void a_member_that_comes_back_gets_all_it_has_missed_in_messages_that_follow_on_each_other() {
    zone.counts.set(false);
    zone.serial.addAndGet(3);
    long begins = ZoneSerial.firstOf(EPOCH).value();
    AtomicLong holds = new AtomicLong(begins);
    member =
        (name, request, timeout) -> {
          List<Delta> changes = request.changes();
          boolean follows =
              !changes.isEmpty() && changes.getFirst().from().getSerial() == holds.get();
          if (follows) {
            holds.set(changes.getLast().to().getSerial());
          }
          return new Confirmation(
              request.zone(),
              holds.get(),
              request.epoch(),
              new Sender(OTHER.name(), OTHER.incarnation()),
              holds.get() == request.serial()
                  ? Confirmation.Verdict.DURABLE
                  : Confirmation.Verdict.NOT_YET,
              "");
        };
    lead();
    await().untilAsserted(() -> assertThat(desk.committed()).containsKey(ZONE));
    assertThat(holds).hasValue(begins + 3);
    assertThat(asked).hasValue(4);
  }

  /** What it has missed in all zones together may be more than the leader's heap. */
  @Test
  void what_it_has_missed_is_left_to_its_named_while_other_zones_take_the_room() {
    assertThat(desk.roomForMissed().take(Runtime.getRuntime().maxMemory() / 8)).isTrue();
    assertLeftToItsNamed(3);
  }

  @Test
  void so_it_is_if_it_takes_very_many_steps() {
    assertLeftToItsNamed(MemberFeed.MOST_STEPS + 1);
  }

  private void assertLeftToItsNamed(int steps) {
    zone.counts.set(false);
    zone.serial.addAndGet(steps);
    Queue<CommitRequest> requests = new ConcurrentLinkedQueue<>();
    member =
        (name, request, timeout) -> {
          requests.add(request);
          return requests.size() > 1
              ? confirmed(name, request, timeout)
              : new Confirmation(
                  request.zone(),
                  ZoneSerial.firstOf(EPOCH).value(),
                  request.epoch(),
                  new Sender(OTHER.name(), OTHER.incarnation()),
                  Confirmation.Verdict.NOT_YET,
                  "");
        };

    lead();

    await().untilAsserted(() -> assertThat(desk.committed()).containsKey(ZONE));
    assertThat(zone.asOf).isNotEmpty();
    assertThat(requests).allMatch(request -> request.changes().isEmpty());
  }

  @Test
  void a_member_that_has_more_than_it_was_asked_for_gets_what_follows_on_that() throws Exception {
    zone.counts.set(false);
    member =
        (name, request, timeout) ->
            new Confirmation(
                request.zone(),
                request.serial() + 1,
                request.epoch(),
                new Sender(OTHER.name(), OTHER.incarnation()),
                Confirmation.Verdict.DURABLE,
                "");
    lead();
    await().until(() -> desk.committed().containsKey(ZONE));
    long asked = desk.committed().get(ZONE).value();

    zone.serial.addAndGet(5);
    desk.changedByItself(ZONE);

    await().untilAsserted(() -> assertThat(zone.asOf).contains(new ZoneSerial(asked + 1)));
  }

  /** It would get changes that overlap with those it has, and could not log them. */
  @Test
  void a_confirmation_that_another_has_overtaken_does_not_count() {
    zone.counts.set(false);
    zone.tells.set(true);
    long begins = zone.serial.get();
    CountDownLatch first = new CountDownLatch(1);
    CountDownLatch third = new CountDownLatch(1);
    member =
        (name, request, timeout) -> {
          if (request.serial() == begins + 1) {
            first.await();
          } else if (request.serial() == begins + 3) {
            third.await();
          }
          return confirmed(name, request, timeout);
        };
    lead();
    awaitCommitted(begins);
    changeAndAwaitRequest();
    changeAndAwaitRequest();
    awaitCommitted(begins + 2);
    changeAndAwaitRequest();

    zone.serial.incrementAndGet();
    desk.changedByItself(ZONE);
    first.countDown();
    awaitCommitted(begins + 4);
    third.countDown();

    assertThat(zone.asOf).as("named was asked for what the member lacks").isEmpty();
  }

  private void changeAndAwaitRequest() {
    int before = asked.get();
    zone.serial.incrementAndGet();
    desk.changedByItself(ZONE);
    await().until(() -> asked.get() > before);
  }

  private void awaitCommitted(long serial) {
    await()
        .until(() ->
            Optional.of(new ZoneSerial(serial))
                .equals(Optional.ofNullable(desk.committed().get(ZONE))));
  }

  /** What named answers to an update that changes nothing may be from an old copy of the zone. */
  @Test
  void an_update_without_effect_is_answered_only_after_every_member_has_confirmed_the_term_again()
      throws Exception {
    zone.counts.set(false);
    member = CommitDeskTest::confirmed;
    lead();
    await().until(() -> desk.committed().containsKey(ZONE));
    int before = asked.get();
    try (Commits.Applying update = desk.applying(ZONE, Set.of(WWW))) {
      update.settle();
    }
    assertThat(asked.get()).isGreaterThan(before);
  }

  /** The zone has nothing new for it, and it had confirmed all before it died. */
  @Test
  @Timeout(60)
  void a_member_that_died_before_an_update_without_effect_holds_up_none_when_it_is_back()
      throws Exception {
    zone.counts.set(false);
    member = CommitDeskTest::confirmed;
    lead();
    await().until(() -> desk.committed().containsKey(ZONE));
    desk.feed(Set.of(OTHER), Set.of(), Set.of(OTHER));
    member = refusing();
    Commits.Applying update = desk.applying(ZONE, Set.of(WWW));
    Thread settling = Thread.ofVirtual().start(() -> settle(update));
    await().until(() -> !lagging.isEmpty());
    desk.waitFor(Set.of(), 1);
    settling.join();

    caughtUp.clear();
    desk.feed(Set.of(OTHER), Set.of(), Set.of());
    assertThat(caughtUp).as("while it does not answer").isEmpty();

    member = CommitDeskTest::confirmed;
    desk.waitFor(Set.of(OTHER), 2);
    desk.applying(ZONE, Set.of(WWW)).close();
  }

  private static void settle(Commits.Applying update) {
    try (update) {
      update.settle();
    } catch (NotCommittedException | InterruptedException e) {
      throw new AssertionError(e);
    }
  }

  @Test
  void a_deposed_leader_answers_no_update_even_if_its_zone_stays_as_it_was() throws Exception {
    zone.counts.set(false);
    member = CommitDeskTest::confirmed;
    lead();
    await().until(() -> desk.committed().containsKey(ZONE));
    member = CommitDeskTest::followsAnother;
    Commits.Applying update = desk.applying(ZONE, Set.of(WWW));
    Thread settling =
        Thread.ofVirtual()
            .start(() -> {
              try {
                update.settle();
                answered.set("answered");
              } catch (NotCommittedException | InterruptedException e) {
                answered.set(e.getMessage());
              }
            });
    await().until(() -> !higherEpochs.isEmpty());
    desk.close("the lease is another member's");
    settling.join();
    assertThat(answered).hasValue("the lease is another member's");
  }

  @Test
  void nor_one_for_a_zone_that_it_does_not_have() throws Exception {
    zone.counts.set(false);
    member = CommitDeskTest::confirmed;
    desk.zones(List.of(spec(ZoneSpec.CATALOG, 0)), Set.of(), Set.of());
    desk.waitFor(Set.of(OTHER), 2);
    desk.open(EPOCH);
    desk.applying(ZONE, Set.of(WWW)).settle();
    member = CommitDeskTest::followsAnother;

    var settling = new FutureTask<>(desk.applying(ZONE, Set.of(WWW))::settle);
    Thread.startVirtualThread(settling);
    await().until(() -> !higherEpochs.isEmpty());
    desk.close("the lease is another member's");

    assertThatThrownBy(settling::get).hasCauseInstanceOf(NotCommittedException.class);
  }

  /** Anybody can send them, and each change of zones or rights waits until the catalog is held. */
  @Test
  void updates_for_zones_that_are_not_there_do_not_unsettle_the_catalog() throws Exception {
    zone.counts.set(false);
    member = CommitDeskTest::confirmed;
    desk.zones(List.of(spec(ZoneSpec.CATALOG, 0)), Set.of(), Set.of());
    desk.waitFor(Set.of(OTHER), 2);
    desk.open(EPOCH);
    desk.awaitHeld(ZoneSpec.CATALOG, EPOCH, SYNC_TIMEOUT);
    var answers = new CompletableFuture<Void>();
    zone.onRead = _ -> answers.join();

    var settling = new FutureTask<>(desk.applying(ZONE, Set.of(WWW))::settle);
    Thread client = Thread.startVirtualThread(settling);
    await().until(() -> client.getState() == Thread.State.TIMED_WAITING);

    desk.awaitHeld(ZoneSpec.CATALOG, EPOCH, Duration.ZERO);
    answers.complete(null);
    settling.get();
  }

  @Test
  void an_update_of_an_earlier_term_is_not_answered_in_a_later_one() throws Exception {
    member = CommitDeskTest::confirmed;
    lead();
    await().until(() -> desk.committed().containsKey(ZONE));
    Commits.Applying update = desk.applying(ZONE, Set.of(WWW));
    desk.close("it was deposed, and was elected again");
    desk.open(EPOCH);
    desk.waitFor(Set.of(OTHER), 2);
    assertThatThrownBy(update::settle)
        .isInstanceOf(NotCommittedException.class)
        .hasMessage("this member did not lead all the time");
  }

  @Test
  void a_leader_that_hands_over_waits_for_those_that_have_named_s_answer_and_not_yet_its_commit()
      throws Exception {
    member = CommitDeskTest::confirmed;
    lead();
    await().until(() -> desk.committed().containsKey(ZONE));
    try (Commits.Applying update = desk.applying(ZONE, Set.of(WWW))) {
      assertThat(desk.drain(Duration.ofMillis(1))).isFalse();
      update.settle();
      assertThat(desk.drain(Duration.ofMillis(1))).isFalse();
    }
    assertThat(desk.drain(Duration.ofSeconds(10))).isTrue();
  }

  @Test
  void what_is_not_committed_and_cannot_be_is_not_shown() throws Exception {
    member = CommitDeskTest::confirmed;
    zone.counts.set(false);
    lead();
    await().until(() -> desk.committed().containsKey(ZONE));
    desk.settleForRead(ZONE, Set.of(WWW));
    desk.waitFor(Set.of(), 2);
    desk.settleForRead(ZONE, Set.of(WWW)); // all is committed

    desk.waitFor(Set.of(OTHER), 2);
    desk.applying(ZONE, Set.of(WWW));
    desk.waitFor(Set.of(), 2);
    assertThatThrownBy(() -> desk.settleForRead(ZONE, Set.of(WWW)))
        .hasMessageContaining("too few members are in sync");
    desk.settleForRead(ZONE, Set.of(FTP, ZONE)); // what was not touched

    desk.open(EPOCH);
    assertThatThrownBy(() -> desk.settleForRead(ZONE, Set.of(WWW)))
        .isInstanceOf(NotCommittedException.class)
        .hasMessageContaining("too few members are in sync");
  }

  /** named may have refused the last update, or never got it. */
  @Test
  @Timeout(60)
  void what_members_hold_is_known_as_soon_as_nothing_new_was_found() throws Exception {
    member = CommitDeskTest::confirmed;
    zone.counts.set(false);
    lead();
    await().until(() -> desk.committed().containsKey(ZONE));
    desk.applying(ZONE, Set.of(WWW)).close();

    desk.awaitHeld(ZONE, EPOCH, Duration.ofHours(1));
  }

  @Test
  void an_update_that_never_reached_named_keeps_nothing_from_being_shown() throws Exception {
    member = CommitDeskTest::confirmed;
    zone.counts.set(false);
    lead();
    await().until(() -> desk.committed().containsKey(ZONE));
    try (Commits.Applying update = desk.applying(ZONE, Set.of(WWW))) {
      update.withdraw();
    }

    desk.waitFor(Set.of(), 2);

    desk.settleForRead(ZONE, Set.of(WWW));
  }

  /** Its client has given up, and named comes to it only now. */
  @Test
  void an_update_that_named_applies_late_is_not_shown_before_it_is_committed() throws Exception {
    member = CommitDeskTest::confirmed;
    zone.counts.set(false);
    lead();
    await().until(() -> desk.committed().containsKey(ZONE));
    desk.applying(ZONE, Set.of(WWW)).close();
    desk.settleForRead(ZONE, Set.of(WWW));

    desk.waitFor(Set.of(), 2);
    zone.serial.incrementAndGet();

    assertThatThrownBy(() -> desk.settleForRead(ZONE, Set.of(WWW)))
        .hasMessageContaining("too few members are in sync");
  }

  /** named counts on while no member confirms, and nobody reads what it has. */
  @Test
  void an_epoch_ends_before_the_updates_under_way_have_used_its_serials() throws Exception {
    member = CommitDeskTest::confirmed;
    zone.counts.set(false);
    zone.serial.set(ZoneSerial.firstOf(EPOCH).value() + ZoneSerial.PER_EPOCH - 2100);
    lead();
    await().until(() -> desk.committed().containsKey(ZONE));
    for (int i = 0; i < 1000; i++) {
      desk.applying(ZONE, Set.of(WWW));
    }
    assertThat(wantedEpochs).containsExactly(EPOCH + 1); // in good time, and nobody waits for it
    wantedEpochs.clear();

    zone.serial.addAndGet(1000);
    Thread.ofVirtual()
        .start(() -> {
          try {
            for (int i = 0; i < 100; i++) {
              desk.applying(ZONE, Set.of(WWW));
            }
          } catch (NotCommittedException | InterruptedException e) {
            answered.set(e.getMessage());
          }
        });
    await().until(() -> wantedEpochs.contains(EPOCH + 1));
  }

  private void look() {
    desk.feed(Set.of(OTHER), Set.of(), Set.of());
  }

  /** It came with a serial that is far ahead of the cluster's. */
  @Test
  void a_zone_that_is_ahead_of_the_cluster_has_serials_of_its_own_and_lifts_nobody() {
    Queue<CommitRequest> requests = new ConcurrentLinkedQueue<>();
    member =
        (name, request, timeout) -> {
          requests.add(request);
          return confirmed(name, request, timeout);
        };
    zone.counts.set(false);
    zone.serial.set(2026121701);
    lead(30910);

    await().until(() -> desk.committed().containsKey(ZONE));

    assertThat(desk.committed().get(ZONE)).isEqualTo(ZoneSerial.firstOf(EPOCH + 30910));
    assertThat(requests).extracting(CommitRequest::epoch).containsOnly(EPOCH);
    assertThat(wantedEpochs).isEmpty();
  }

  @Test
  void the_cluster_s_epoch_ends_with_the_serials_of_a_zone_that_is_ahead_of_it() {
    member = CommitDeskTest::confirmed;
    zone.serial.set(ZoneSerial.firstOf(EPOCH + 30910).value() + ZoneSerial.PER_EPOCH - 100);
    lead(30910);

    await().until(() -> wantedEpochs.contains(EPOCH + 1));
    assertThat(wantedEpochs).containsOnly(EPOCH + 1);
  }

  /** Its serial is the last but one before the upper half changes. */
  @Test
  void a_static_zone_is_committed_in_every_epoch_with_the_serial_that_it_came_with() {
    ZoneSerial signed = new ZoneSerial(ZoneSerial.firstOf(30917).value() - 2);
    member = CommitDeskTest::confirmed;
    zone.counts.set(false);
    zone.serial.set(signed.value());
    ZoneSpec spec = spec(ZONE, 0).withSerials(new ZoneSerials.Fixed(signed));
    for (long epoch : List.of(EPOCH, EPOCH + 1)) {
      desk.zones(List.of(spec), Set.of(), Set.of());
      desk.waitFor(Set.of(OTHER), 2);
      desk.open(epoch);
      await().until(() -> signed.equals(desk.committed().get(ZONE)));
    }

    assertThat(zone.serial).hasValue(signed.value());
    assertThat(wantedEpochs).isEmpty();
    assertThat(desk.isStatic(ZONE)).isTrue();
  }

  /** Each is static until it is judged, and a client that is REFUSED does not try again. */
  @Test
  void a_zone_that_is_being_made_does_not_pass_for_one_that_is_signed_elsewhere() {
    ZoneSpec spec = spec(ZONE, 0).withSerials(new ZoneSerials.Fixed(new ZoneSerial(0)));

    desk.zones(List.of(spec), Set.of(ZONE), Set.of());
    assertThat(desk.isStatic(ZONE)).isFalse();

    desk.zones(List.of(spec), Set.of(), Set.of());
    assertThat(desk.isStatic(ZONE)).isTrue();
  }

  @Test
  void a_zone_is_served_neither_while_it_is_made_nor_when_it_has_been_refused() throws Exception {
    Name made = Name.fromConstantString("example.net.");

    desk.zones(List.of(spec(ZONE, 0), spec(made, 0)), Set.of(made), Set.of());
    assertThatThrownBy(() -> desk.failUnlessServed(made)).hasMessageContaining("not served");

    desk.zones(List.of(spec(ZONE, 0)), Set.of(), Set.of());
    assertThatThrownBy(() -> desk.failUnlessServed(made)).hasMessageContaining("not served");
    desk.failUnlessServed(ZONE);
  }

  /** By then it is not known how far ahead it has to be. */
  @Test
  void a_zone_that_is_being_made_is_not_raised_when_an_epoch_begins() {
    member = CommitDeskTest::confirmed;
    Name made = Name.fromConstantString("example.net.");
    zone.serial.set(2026121701);
    desk.zones(List.of(spec(ZONE, 30910), spec(made, 0)), Set.of(made), Set.of());
    desk.waitFor(Set.of(OTHER), 2);
    desk.open(EPOCH);

    await().until(() -> desk.committed().containsKey(ZONE));

    assertThat(wantedEpochs).isEmpty();
  }

  private static ZoneSpec spec(Name name, int base) {
    return new ZoneSpec(name, List.of(), List.of()).withSerials(new ZoneSerials.Counted(base));
  }

  private void lead() {
    lead(0);
  }

  private void lead(int base) {
    desk.zones(List.of(spec(ZONE, base)), Set.of(), Set.of());
    desk.waitFor(Set.of(OTHER), 2);
    desk.open(EPOCH);
    desk.waitFor(Set.of(OTHER), 2);
  }

  private static MemberLink refusing() {
    return (name, request, timeout) -> {
      throw new NotSentException("no connection", new ConnectException("Connection refused"));
    };
  }

  private static Confirmation confirmed(String name, CommitRequest request, Duration timeout) {
    return new Confirmation(
        request.zone(),
        request.serial(),
        request.epoch(),
        new Sender(OTHER.name(), OTHER.incarnation()),
        Confirmation.Verdict.DURABLE,
        "");
  }

  private static Confirmation followsAnother(String name, CommitRequest request, Duration timeout) {
    return new Confirmation(
        request.zone(),
        request.serial(),
        EPOCH + 1,
        new Sender(OTHER.name(), OTHER.incarnation()),
        Confirmation.Verdict.STALE_EPOCH,
        "");
  }

  /** Each zone, of a named that may count on at each look, tell of it, and fail to raise. */
  private static final class FakeZone implements ZoneSource {
    private final AtomicBoolean counts = new AtomicBoolean(true);
    private final AtomicBoolean tells = new AtomicBoolean();
    private final AtomicLong serial = new AtomicLong(ZoneSerial.firstOf(EPOCH).value());
    private final AtomicInteger failures = new AtomicInteger();
    private final Queue<ZoneSerial> asOf = new ConcurrentLinkedQueue<>();
    private volatile Consumer<Name> onRead = _ -> {};

    @Override
    public Read read(Name zone, Optional<SOARecord> base) {
      onRead.accept(zone);
      SOARecord now = soa(serial.getAndAdd(counts.get() ? 1 : 0));
      return new Read(
          now,
          base
              .filter(from -> tells.get() && from.getSerial() != now.getSerial())
              .map(from -> new Delta(zone, from, now, List.of(), List.of()))
              .stream()
              .toList(),
          0);
    }

    @Override
    public List<Delta> between(Name zone, ZoneSerial from, ZoneSerial to) {
      asOf.add(from);
      return LongStream.range(from.value(), to.value())
          .mapToObj(at -> new Delta(zone, soa(at), soa(at + 1), List.of(), List.of()))
          .toList();
    }

    private static SOARecord soa(long serial) {
      return new SOARecord(ZONE, DClass.IN, 60, ZONE, ZONE, serial, 60, 60, 60, 60);
    }

    @Override
    public void raise(Name zone, SOARecord now, long to) throws IOException {
      if (failures.getAndDecrement() > 0) {
        throw new SerialRefusedException("named answers SERVFAIL");
      }
      serial.set(to);
    }
  }

  private final class Heard implements TermEvents {
    @Override
    public void lagging(MemberId who) {
      lagging.add(who);
    }

    @Override
    public void responding(MemberId who) {
      responding.add(who);
    }

    @Override
    public void caughtUp(MemberId who) {
      caughtUp.add(who);
    }

    @Override
    public void covered(MemberId who) {
      covered.add(who);
    }

    @Override
    public void higherEpoch(long epoch) {
      higherEpochs.add(epoch);
    }

    @Override
    public void catalogIsRefused() {
      isCatalogRefused.set(true);
    }

    @Override
    public void zoneIsRefused() {}

    @Override
    public void epochWanted(long atLeast) {
      wantedEpochs.add(atLeast);
    }
  }
}
