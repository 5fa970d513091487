package dev.zonekeeper.agent.gateway;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

class SlowAnswersTest {
  private static final Optional<byte[]> ANSWER = Optional.of(new byte[0]);

  private final AtomicLong now = new AtomicLong();
  private final SlowAnswers<String> slow = new SlowAnswers<>(_ -> false, now::get);

  @Test
  void fastAnswersOfAnotherThreadDoNotHideASlowOne() {
    now.addAndGet(SlowAnswers.SLOW.toNanos());

    slow.done("fast", now.get(), ANSWER, () -> {});
    slow.done("slow", 0, ANSWER, () -> {});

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
}
