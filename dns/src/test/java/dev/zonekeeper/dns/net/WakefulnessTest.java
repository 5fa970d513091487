package dev.zonekeeper.dns.net;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

class WakefulnessTest {
  private final AtomicLong now = new AtomicLong(Long.MAX_VALUE - 5); // the timer may wrap
  private final Wakefulness wakefulness = new Wakefulness(now::get);

  private boolean hasJustWokenAfter(Duration pause) {
    now.addAndGet(pause.toNanos());
    return wakefulness.hasJustWoken();
  }

  @Test
  void whoHasLookedAtTheTimeAllTheWhileHasNotSlept() {
    for (int i = 0; i < 100; i++) {
      assertThat(hasJustWokenAfter(Duration.ofSeconds(4))).isFalse();
    }
  }

  @Test
  void forASecondAfterALongPauseMessagesMayBeOld() {
    assertThat(hasJustWokenAfter(Duration.ofSeconds(6))).isTrue();
    assertThat(hasJustWokenAfter(Duration.ofMillis(900))).isTrue();
    assertThat(hasJustWokenAfter(Duration.ofMillis(200))).isFalse();
    assertThat(wakefulness.standstills()).isEqualTo(1);
  }
}
