package dev.zonekeeper.agent.batch;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.zonekeeper.dns.Request;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.FutureTask;
import java.util.concurrent.Semaphore;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.xbill.DNS.Name;
import org.xbill.DNS.SOARecord;
import org.xbill.DNS.Update;

class FewQuestionsTest extends WithBatches implements NamedZones {
  private final Semaphore answers = new Semaphore(0);

  @Test
  void updatesOfManyMadeUpZonesDoNotAllAskAtOnce() throws Exception {
    Batches asking =
        new Batches(
            gate,
            gate,
            this,
            commits,
            new Rewrites(_ -> 0, _ -> 0, _ -> {}, System::nanoTime),
            (key, zone) -> false,
            () -> Updates.RING,
            Clock.systemUTC(),
            judged -> {},
            zone -> {});
    List<FutureTask<byte[]>> updates = new ArrayList<>();
    List<Thread> clients = new ArrayList<>();
    for (int i = 0; i < 100; i++) {
      Name zone = Name.fromString("zone" + i + ".invalid.");
      Update update = new Update(zone);
      update.delete(Name.fromString("a", zone));
      update.delete(Name.fromString("b", zone));
      Request request = new Request(Updates.signed(update));
      updates.add(
          new FutureTask<>(() -> asking.commit(request, Duration.ofMinutes(1), Updates.UNSEEN)));
      clients.add(Thread.ofVirtual().start(updates.getLast()));
    }
    await().until(() -> clients.stream().map(Thread::getState).allMatch(Updates.WAITS::contains));

    await().until(answers::getQueueLength, asked -> asked == FewQuestions.AT_ONCE);

    answers.release(100);
    for (FutureTask<byte[]> update : updates) {
      assertThat(update.get()).isNotEmpty();
    }
  }

  @Override
  public Optional<SOARecord> soa(Name zone) throws InterruptedException {
    answers.acquire();
    return Optional.empty();
  }

  @Override
  public Optional<byte[]> at(Name zone, Name owner, int type) {
    return Optional.empty();
  }

  @Override
  public long octets(Name zone) {
    return 0;
  }

  @Override
  public void transfer(Name zone, Consumer<byte[]> onMessage) {}
}
