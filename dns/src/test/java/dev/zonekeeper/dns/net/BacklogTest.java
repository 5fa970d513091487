package dev.zonekeeper.dns.net;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class BacklogTest {
  private final AtomicLong now = new AtomicLong();
  private final Backlog backlog = new Backlog(new Wakefulness(now::get), 1_000);

  private void pass(int seconds) {
    now.addAndGet(Duration.ofSeconds(seconds).toNanos());
  }

  @Test
  void afterAStandstillAllAreOldUntilNoneWaitsHoweverLongThatTakes() {
    pass(4);
    assertThat(backlog.mayHaveWaited(1)).isFalse();

    pass(6);
    assertThat(backlog.mayHaveWaited(1)).isTrue();
    pass(4);
    assertThat(backlog.mayHaveWaited(1)).isTrue();
    backlog.wasEmpty();
    assertThat(backlog.mayHaveWaited(1)).isFalse();
  }

  @Test
  void whoNeverLetsItGetEmptyMakesNoMoreOldThanItHolds() {
    pass(6);

    assertThat(IntStream.range(0, 900).filter(_ -> backlog.mayHaveWaited(10))).hasSize(100);
  }

  @Test
  void itMayHaveBeenEmptyOnlyBeforeTheStandstill() {
    pass(6);
    backlog.wasEmpty();

    assertThat(backlog.mayHaveWaited(1)).isTrue();
  }
}
