package dev.zonekeeper.agent.gateway;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.Arrays;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;
import org.xbill.DNS.Record;

class SlowAnswersTest {
  private final AtomicLong now = new AtomicLong();
  private final SlowAnswers<String> slow = new SlowAnswers<>(now::get);

  @Test
  void fastAnswersOfAnotherThreadDoNotHideASlowOne() {
    now.addAndGet(SlowAnswers.SLOW.toNanos());

    slow.done("fast", now.get(), referral(), () -> {});
    slow.done("slow", 0, referral(), () -> {});

    assertThat(slow.isCostly("fast")).isFalse();
    assertThat(slow.isCostly("slow")).isTrue();
  }

  @Test
  void thatNoAnswerHasComeIsSoonForgotten() {
    now.addAndGet(Duration.ofSeconds(2).toNanos());

    slow.done("any", 0, Optional.empty(), () -> {});

    assertThat(slow.isCostly("any")).isTrue();
    now.addAndGet(Duration.ofSeconds(20).toNanos());
    assertThat(slow.isCostly("any")).isFalse();
  }

  private static Optional<byte[]> referral() {
    Record[] all = new Record[SlowAnswers.PLAIN + 1];
    Arrays.setAll(all, i -> Wire.address("ns" + i));
    return Optional.of(Wire.answer(Wire.update(1).toWire(), all));
  }
}
