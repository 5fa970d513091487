package dev.zonekeeper.agent;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

class ThreadsTest {
  @Test
  void whateverEndsAThreadIsToldByTheProbe() {
    Threads threads = new Threads();

    threads.start(
        "upkeep",
        () -> {
          throw new NoClassDefFoundError("its file is gone");
        });

    await()
        .atMost(Duration.ofSeconds(10))
        .until(() -> threads.dead().equals(Optional.of("thread upkeep has ended")));
  }

  @Test
  void aDefectIsToldTooAndTheWorkGoesOn() {
    Threads threads = new Threads();
    AtomicInteger begun = new AtomicInteger();

    threads.start(
        "stocktaking",
        () -> {
          if (begun.incrementAndGet() == 1) {
            throw new IllegalStateException("a defect");
          }
          new CountDownLatch(1).await();
        });

    await().atMost(Duration.ofSeconds(10)).until(() -> begun.get() == 2);
    assertThat(threads.dead()).contains("thread stocktaking has failed");
    threads.stop();
  }
}
