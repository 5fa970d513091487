package dev.zonekeeper.agent.gateway;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.zonekeeper.dns.Peek;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;
import org.xbill.DNS.DClass;
import org.xbill.DNS.Message;
import org.xbill.DNS.NSRecord;
import org.xbill.DNS.Name;
import org.xbill.DNS.Record;
import org.xbill.DNS.Section;
import org.xbill.DNS.Type;

class QueryLanesTest {
  private static final Name ONE = Name.fromConstantString("one.example.");
  private static final Name OTHER = Name.fromConstantString("other.example.");
  private static final int MANY = 10;

  private final AtomicLong now = new AtomicLong();
  private final Semaphore answers = new Semaphore(0, true);
  private volatile int records = SlowAnswers.PLAIN + 1;
  private final FakeCommits commits = new FakeCommits();
  private final References references = new References(now::get);
  private volatile boolean isMemoryTight;
  private final QueryLanes lanes =
      new QueryLanes(
          (query, _) -> {
            answers.acquire();
            Record[] all = new Record[records];
            Arrays.setAll(all, i -> Wire.address("ns" + i));
            return Wire.answer(query, all);
          },
          references,
          () -> isMemoryTight,
          new ServedZones(() -> Set.of(ONE, OTHER)),
          commits,
          Scene.patient(),
          now::get);

  @Test
  void namedGetsFewQueriesAtATimeAndOneForAWhileOfAZoneThatItWasSlowFor() throws Exception {
    assertThat(atOnce(ONE)).isEqualTo(QueryLanes.FEW);

    Future<?> slow = atNamed(ONE);
    passes(SlowAnswers.SLOW);
    answer(slow);

    assertThat(atOnce(ONE)).isEqualTo(1);
    assertThat(atOnce(OTHER)).isEqualTo(QueryLanes.FEW);
    passes(SlowAnswers.SLOW.multipliedBy(SlowAnswers.REMEMBERED));
    assertThat(atOnce(ONE)).isEqualTo(QueryLanes.FEW);
  }

  @Test
  void oneThatHasOnlyWaitedBehindItIsNotSlow() throws Exception {
    Future<?> slow = atNamed(ONE);
    Future<?> behind = atNamed(OTHER);
    passes(SlowAnswers.SLOW);

    answer(slow);
    answer(behind);

    assertThat(atOnce(OTHER)).isEqualTo(QueryLanes.FEW);
  }

  /** As the one by which nsupdate finds its zone. */
  @Test
  void anAnswerWithFewRecordsIsNotToBlameThoughItsThreadWakesFirst() throws Exception {
    Future<?> plain = atNamed(OTHER);
    Future<?> slow = atNamed(ONE);
    passes(SlowAnswers.SLOW);

    records = SlowAnswers.PLAIN;
    answer(plain);
    records = SlowAnswers.PLAIN + 1;
    answer(slow);

    assertThat(atOnce(OTHER)).isEqualTo(QueryLanes.FEW);
    assertThat(atOnce(ONE)).isEqualTo(1);
  }

  @Test
  void aQueryThatHasWaitedIsNotSentIfItsZoneIsHiddenByThen() throws Exception {
    List<Future<?>> before = new ArrayList<>();
    for (int i = 0; i < QueryLanes.FEW; i++) {
      before.add(atNamed(OTHER));
    }
    Future<?> late = ask(ONE);
    await().until(() -> lanes.crowd().waiting() == 1);

    commits.hide(ONE);
    answers.release(before.size() + 1);

    assertThatThrownBy(late::get).hasCauseInstanceOf(NotCommittedException.class);
  }

  @Test
  void whenMemoryIsTightAZoneThatHasGivenManyDifferentReferralsIsNotAsked() throws Exception {
    answers.release(MANY);
    isMemoryTight = true;
    for (int i = 0; i <= References.MANY_SERVERS; i++) {
      references.answered(ONE, referral("cut" + i, ONE));
      references.answered(OTHER, referral("cut", OTHER));
    }

    assertThatThrownBy(ask(ONE)::get).cause().hasMessageContaining("referrals");
    ask(ONE, Type.SOA).get();
    ask(OTHER).get();
    isMemoryTight = false;
    ask(ONE).get();
  }

  private static byte[] referral(String cut, Name zone) throws Exception {
    Message answer = new Message();
    answer.addRecord(
        new NSRecord(Name.fromString(cut, zone), DClass.IN, 60, zone), Section.AUTHORITY);
    return answer.toWire();
  }

  /** named may answer it from the zone above, and no lane would hold it back. */
  @Test
  void theSoaRecordOfAZoneThatIsBeingMadeIsNotAskedFor() {
    commits.hide(ONE);
    answers.release();

    assertThatThrownBy(ask(ONE, Type.SOA)::get).hasCauseInstanceOf(NotCommittedException.class);
    assertThat(answers.availablePermits()).isOne();
  }

  /** How many of many named gets, once all places are free. */
  private int atOnce(Name zone) throws Exception {
    await().until(() -> lanes.crowd().inFlight() == 0);
    List<Future<?>> all = new ArrayList<>();
    for (int i = 0; i < MANY; i++) {
      all.add(ask(zone));
    }
    int there =
        await()
            .until(
                answers::getQueueLength,
                n -> n > 0 && n == lanes.crowd().inFlight() && n + lanes.crowd().waiting() == MANY);
    answers.release(MANY);
    for (Future<?> one : all) {
      one.get();
    }
    return there;
  }

  private Future<?> atNamed(Name zone) {
    int before = answers.getQueueLength();
    Future<?> asked = ask(zone);
    await().until(() -> answers.getQueueLength() > before);
    return asked;
  }

  private Future<?> ask(Name zone) {
    return ask(zone, Type.A);
  }

  private Future<?> ask(Name zone, int type) {
    byte[] query = Wire.query(1, zone, type).toWire();
    var asker = new QueryPath.Asker(Optional.empty(), Optional.empty());
    var task = new FutureTask<>(() -> lanes.ask(query, (Peek.Readable) Peek.of(query), asker));
    Thread.startVirtualThread(task);
    return task;
  }

  private void answer(Future<?> first) throws Exception {
    answers.release();
    first.get();
  }

  private void passes(Duration time) {
    now.addAndGet(time.toNanos());
  }
}
