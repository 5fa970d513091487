package dev.zonekeeper.agent.batch;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.zonekeeper.agent.gateway.SlowAnswers;
import dev.zonekeeper.agent.gateway.Updates.Progress;
import dev.zonekeeper.agent.gateway.Updates.Station;
import dev.zonekeeper.agent.named.Standstills;
import dev.zonekeeper.dns.Question;
import dev.zonekeeper.dns.Request;
import dev.zonekeeper.dns.net.NotSentException;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.FutureTask;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.xbill.DNS.DClass;
import org.xbill.DNS.Message;
import org.xbill.DNS.NSRecord;
import org.xbill.DNS.Name;
import org.xbill.DNS.SOARecord;
import org.xbill.DNS.Section;
import org.xbill.DNS.Type;
import org.xbill.DNS.Update;

class FewQuestionsTest extends WithBatches implements NamedZones {
  private final Semaphore answers = new Semaphore(0);
  private final AtomicLong now = new AtomicLong();
  private volatile boolean waitsOnlyForSoa;

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void updatesOfOneKeyInManyZonesAskFewQuestionsAtOnce(boolean hasRights) throws Exception {
    waitsOnlyForSoa = true;
    Batches asking = asking(hasRights);
    List<Callable<?>> updates = new ArrayList<>();
    for (int i = 0; i < 100; i++) {
      Name zone = Name.fromString("zone" + i + ".invalid.");
      Update update = new Update(zone);
      update.delete(Name.fromString("a", zone));
      update.delete(Name.fromString("b", zone));
      Request request = new Request(Updates.signed(update));
      updates.add(() -> asking.commit(request, Duration.ofMinutes(1), Updates.UNSEEN));
    }

    assertAskAtOnce(hasRights ? Safeguards.LOOKS_OF_A_KEY : Batches.WITHOUT_RIGHTS, updates);
  }

  @Test
  void ofAllKeysTogetherOnlySoManyAreAtNamed() throws Exception {
    NamedZones few = new FewQuestions(this, 3, now::get);

    assertAskAtOnce(3, Collections.nCopies(10, () -> few.soa(Name.root)));
    assertAskAtOnce(3, Collections.nCopies(10, () -> few.at(Name.root, Name.root, Type.A)));
  }

  @Test
  void keysWhoseQuestionsHaveBeenSlowShareTwoPlacesOneEachAndOthersKeepTheirs() throws Exception {
    NamedZones few = new FewQuestions(this, 10, now::get);
    Callable<?> one = question(few, "one.");
    Callable<?> two = question(few, "two.");
    Callable<?> three = question(few, "three.");
    Callable<?> other = question(few, "other.");
    assertAskAtOnce(2 * FewQuestions.OF_A_KEY, List.of(one, one, one, two, two, two));

    for (Callable<?> question : List.of(one, two, three)) {
      answers.drainPermits();
      FutureTask<?> slow = new FutureTask<>(question);
      Thread.startVirtualThread(slow);
      await().until(answers::hasQueuedThreads);
      now.addAndGet(SlowAnswers.SLOW.toNanos());
      answers.release();
      slow.get();
    }

    assertAskAtOnce(1, List.of(one, one, one));
    assertAskAtOnce(2 + FewQuestions.OF_A_KEY, List.of(one, two, three, other, other, other));
  }

  /** Else a key is blamed that has waited behind another's large update. */
  @Test
  void onlyWhatMayHaveBeenAReferralIsToBlame() {
    assertThat(FewQuestions.isPlain(withManyIn(Section.ANSWER))).isTrue();
    assertThat(FewQuestions.isPlain(withManyIn(Section.AUTHORITY))).isFalse();
    assertThat(FewQuestions.isPlain(new Question(Name.root, Type.A).noData())).isFalse();
  }

  private static byte[] withManyIn(int section) {
    Message answer = new Message();
    for (int i = 0; i <= SlowAnswers.PLAIN; i++) {
      answer.addRecord(new NSRecord(Name.root, DClass.IN, 0, Updates.name("ns" + i)), section);
    }
    return answer.toWire();
  }

  /** All updates of its zone would wait with it. */
  @Test
  void aQuestionWhoseTurnDoesNotComeIsNotAsked() throws Exception {
    NamedZones full = new FewQuestions(this, 0, now::get);

    assertThat(full.at(Name.root, Name.root, Name.root, Type.A, Duration.ofMillis(1))).isEmpty();
  }

  @Test
  void afterASecondOfSlowQuestionsATransferIsCheaper() throws Exception {
    waitsOnlyForSoa = true;
    long half = Questions.PATIENCE.toNanos() / 2;
    Questions questions =
        new Questions(this, Updates.read(Updates.deleting("a")), 3, () -> now.addAndGet(half));

    var _ = questions.at(Name.root, Type.A);
    assertThat(questions.areTooDear()).isFalse();
    var _ = questions.at(Name.root, Type.A);
    assertThat(questions.areTooDear()).isTrue();
  }

  @Test
  void soItIsAfterTwoOfQuickOnes() throws Exception {
    waitsOnlyForSoa = true;
    long each = Duration.ofMillis(40).toNanos();
    Questions questions =
        new Questions(this, Updates.read(Updates.deleting("a")), 3, () -> now.addAndGet(each));

    int asked = 0;
    for (; asked < 1_000 && !questions.wereTooSlow(); asked++) {
      var _ = questions.at(Name.root, Type.A);
    }

    assertThat(asked).isBetween(50, 55);
  }

  private static Callable<?> question(NamedZones zones, String key) {
    Name name = Name.fromConstantString(key);
    return () -> zones.at(name, Name.root, Name.root, Type.A, Duration.ofMinutes(1));
  }

  @Test
  void oneMessageOfAllTransfersIsReadAtATime() throws Exception {
    NamedZones few = new FewQuestions(this, 3, now::get);
    Callable<?> look =
        () -> {
          few.transfer(Name.root, _ -> answers.acquireUninterruptibly());
          return few;
        };

    assertAskAtOnce(1, Collections.nCopies(10, look));
  }

  @Test
  void anUpdateThatAnotherLeaderOvertakesWhileItIsLookedAtDoesNotGoToNamed() throws Exception {
    AtomicBoolean isOvertaken = new AtomicBoolean();
    Progress progress =
        new Progress() {
          @Override
          public void passed(Station station, long nanoTime) {}

          @Override
          public boolean isOvertaken() {
            return isOvertaken.get();
          }
        };
    Request request = new Request(Updates.deleting("a", "b"));
    FutureTask<byte[]> update =
        new FutureTask<>(() -> asking(true).commit(request, Duration.ofMinutes(1), progress));
    Thread.startVirtualThread(update);
    await().until(answers::hasQueuedThreads);

    isOvertaken.set(true);
    answers.release(100);

    assertThatThrownBy(update::get).cause().isInstanceOf(NotSentException.class);
    assertThat(sent).isEmpty();
  }

  private Batches asking(boolean hasRights) {
    return new Batches(
        gate,
        gate,
        this,
        commits,
        new Rewrites(_ -> 0, _ -> 0, _ -> {}, System::nanoTime),
        new Standstills(),
        (key, zone) -> hasRights,
        () -> Updates.RING,
        Clock.systemUTC(),
        judged -> {},
        zone -> {});
  }

  private void assertAskAtOnce(int expected, List<Callable<?>> askers) throws Exception {
    answers.drainPermits();
    List<FutureTask<?>> tasks = askers.stream().<FutureTask<?>>map(FutureTask::new).toList();
    List<Thread> threads = tasks.stream().map(Thread::startVirtualThread).toList();
    await().until(() -> threads.stream().map(Thread::getState).allMatch(Updates.WAITS::contains));

    await().until(answers::getQueueLength, asked -> asked == expected);

    answers.release(10 * askers.size());
    for (FutureTask<?> task : tasks) {
      assertThat(task.get()).isNotNull();
    }
  }

  @Override
  public Optional<SOARecord> soa(Name zone) throws InterruptedException {
    answers.acquire();
    return Optional.empty();
  }

  @Override
  public Optional<byte[]> at(Name zone, Name owner, int type) throws InterruptedException {
    if (!waitsOnlyForSoa) {
      answers.acquire();
    }
    return Optional.empty();
  }

  @Override
  public Optional<Predicate<Name>> withVersions(Name zone) {
    return Optional.empty();
  }

  @Override
  public boolean isBeingRead(Name zone) {
    return false;
  }

  @Override
  public boolean awaitReads(Name zone) {
    return true;
  }

  @Override
  public double memoryTaken() {
    return 0;
  }

  @Override
  public Duration loadAnew(Name zone, Runnable then) {
    return Duration.ZERO;
  }

  @Override
  public long octets(Name zone) {
    return 0;
  }

  @Override
  public void transfer(Name zone, Consumer<byte[]> onMessage) {
    onMessage.accept(new byte[0]);
  }
}
