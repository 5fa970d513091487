package dev.zonekeeper.agent;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.zonekeeper.agent.follow.LocalZones;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.xbill.DNS.DClass;
import org.xbill.DNS.Name;
import org.xbill.DNS.SOARecord;

/** The test is named; its serial is the number of the question. */
class SerialsTest implements LocalZones {
  private static final Set<Name> ZONES = Set.of(Name.fromConstantString("example.com."));

  private final AtomicInteger questions = new AtomicInteger();
  private final CountDownLatch answers = new CountDownLatch(1);
  private final Serials serials = new Serials(this);

  @Test
  void whoComesAfterALookGetsANewOne() {
    answers.countDown();

    assertThat(serials.of(ZONES)).isEqualTo(Map.of("example.com", 1L));
    assertThat(serials.of(ZONES)).isEqualTo(Map.of("example.com", 2L));
  }

  @Test
  void aCrowdHasFewQuestionsAtNamed() throws Exception {
    List<FutureTask<Map<String, Long>>> crowd =
        Stream.generate(() -> new FutureTask<>(() -> serials.of(ZONES))).limit(100).toList();
    List<Thread> threads = crowd.stream().map(Thread.ofVirtual()::start).toList();
    await().until(() -> threads.stream().allMatch(one -> one.getState() == Thread.State.WAITING));

    assertThat(questions).hasValue(Serials.LOOKS_AT_ONCE);

    answers.countDown();
    for (var one : crowd) {
      assertThat(one.get()).containsKey("example.com");
    }
    assertThat(questions).hasValueLessThan(crowd.size() / 2);
  }

  @Override
  public Optional<SOARecord> soa(Name zone) throws InterruptedException {
    int number = questions.incrementAndGet();
    answers.await();
    return Optional.of(new SOARecord(zone, DClass.IN, 0, zone, zone, number, 0, 0, 0, 0));
  }

  @Override
  public void notifyOf(Name zone, Optional<SOARecord> newer) {}

  @Override
  public void retransfer(Name zone) {}

  @Override
  public boolean hasData(Name zone) {
    return true;
  }

  @Override
  public long fileSize(Name zone) {
    return 0;
  }

  @Override
  public long save(Name zone, Duration atMost) {
    return 0;
  }
}
