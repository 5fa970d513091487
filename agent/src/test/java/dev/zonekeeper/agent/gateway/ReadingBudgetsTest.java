package dev.zonekeeper.agent.gateway;

import static org.assertj.core.api.Assertions.assertThat;

import dev.zonekeeper.dns.KeyRing;
import dev.zonekeeper.dns.ReadingEffort;
import dev.zonekeeper.dns.Replies;
import dev.zonekeeper.dns.Request;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CyclicBarrier;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.xbill.DNS.DClass;
import org.xbill.DNS.Message;
import org.xbill.DNS.Name;
import org.xbill.DNS.Opcode;
import org.xbill.DNS.Record;
import org.xbill.DNS.Type;
import org.xbill.DNS.Update;

class ReadingBudgetsTest {
  private static final Name DEEP = Name.fromConstantString("a.".repeat(100) + Wire.ZONE);

  private final AtomicLong now = new AtomicLong(Long.MAX_VALUE - 1); // it overflows
  private final ReadingBudgets budgets =
      new ReadingBudgets(
          new Replies(KeyRing.of(List.of(Scene.KEY, Scene.OTHER_KEY))),
          new AtLimit(new SimpleMeterRegistry(), now::get),
          now::get);

  private final byte[] ofKey = Scene.signed(deleting(DEEP, 50));
  private final byte[] ofStranger = deleting(DEEP, 50).toWire();

  @Test
  void aKeyHasTwoMillionStepsASecondAndSavesNoMoreThanFour() {
    assertThat(stepsAdmitted(ofKey)).isBetween(4_000_000L, 4_010_000L);

    now.addAndGet(Duration.ofSeconds(1).toNanos());
    assertThat(stepsAdmitted(ofKey)).isBetween(1_990_000L, 2_010_000L);

    now.addAndGet(Duration.ofHours(1).toNanos());
    assertThat(stepsAdmitted(ofKey)).isBetween(4_000_000L, 4_010_000L);
  }

  @Test
  void allWithoutAKeyHaveAQuarterOfThatAlsoUnderTheNameOfOne() {
    byte[] forged = ofKey.clone();
    forged[forged.length - 10] ^= 1; // in its MAC

    assertThat(stepsAdmitted(forged)).isBetween(1_000_000L, 1_010_000L);
    assertThat(stepsAdmitted(ofStranger)).isZero();
    assertThat(stepsAdmitted(ofKey)).isGreaterThan(4_000_000);
  }

  @Test
  void whoHasSpentAllKeepsOutNeitherOthersNorItsOwnSmallUpdates() {
    stepsAdmitted(ofKey);

    assertThat(admits(Scene.signed(deleting(DEEP, 50), Scene.OTHER_KEY))).isTrue();
    assertThat(admits(ofStranger)).isTrue();
    assertThat(admits(Scene.signed(deleting(Wire.ZONE, 12)))).isTrue();
    assertThat(admits(ofKey)).isFalse();
  }

  @Test
  void whoWaitsForEachAnswerIsNeverTurnedAwayAndOwesNoMoreForIt() {
    ReadingBudgets.Pass last = () -> {};
    for (int i = 0; i < 3_000; i++) {
      ReadingBudgets.Pass next = budgets.admit(new Request(ofKey)).orElseThrow();
      last.close();
      last = next;
    }
    assertThat(admits(ofKey)).isTrue();
    assertThat(admits(ofKey)).isFalse();

    now.addAndGet(Duration.ofSeconds(1).toNanos());
    assertThat(stepsAdmitted(ofKey)).isBetween(1_990_000L, 2_010_000L);
  }

  @Test
  void aFloodGetsNothingBeyondItsBudgetWhenItsMessagesAreDone() {
    Stream.generate(() -> budgets.admit(new Request(ofKey)))
        .limit(1_000)
        .flatMap(Optional::stream)
        .toList()
        .forEach(ReadingBudgets.Pass::close);

    assertThat(admits(ofKey)).isFalse();
  }

  /** To count a long one takes milliseconds. */
  @Test
  void hundredsThatComeAtOnceGetNoMore() throws Exception {
    byte[] ofHalfAMillion = deleting(DEEP, 5_000).toWire();
    var together = new CyclicBarrier(200);
    Callable<Boolean> asks =
        () -> {
          together.await();
          return admits(ofHalfAMillion);
        };

    try (var threads = Executors.newCachedThreadPool()) {
      assertThat(threads.invokeAll(Collections.nCopies(200, asks)))
          .filteredOn(Future::resultNow)
          .hasSize(2);
    }
  }

  /** named reads all records of a query, too. */
  @Test
  void queriesCountAsUpdatesDo() {
    Update query = deleting(DEEP, 50);
    query.getHeader().setOpcode(Opcode.QUERY);

    assertThat(stepsAdmitted(Scene.signed(query))).isBetween(4_000_000L, 4_010_000L);
  }

  @Test
  void aShortQueryCountsIfItsNameIsDeeperThanThatOfAnAddress() {
    stepsAdmitted(ofKey);

    assertThat(admits(asking(DEEP))).isFalse();
    assertThat(admits(asking(Name.fromConstantString("f.".repeat(32) + "ip6.arpa.")))).isTrue();
  }

  private static byte[] asking(Name name) {
    return Scene.signed(Message.newQuery(Record.newRecord(name, Type.SOA, DClass.IN)));
  }

  private long stepsAdmitted(byte[] update) {
    long admitted = Stream.generate(() -> update).limit(10_000).takeWhile(this::admits).count();
    return admitted * ReadingEffort.of(update, Integer.MAX_VALUE);
  }

  /** It stays in hand. */
  private boolean admits(byte[] update) {
    return budgets.admit(new Request(update)).isPresent();
  }

  private static Update deleting(Name name, int times) {
    Update update = new Update(Wire.ZONE);
    for (int i = 0; i < times; i++) {
      update.delete(name);
    }
    return update;
  }
}
