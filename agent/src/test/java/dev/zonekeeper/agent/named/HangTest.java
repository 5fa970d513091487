package dev.zonekeeper.agent.named;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

final class HangTest {
  private static final Duration LONG = Duration.ofMinutes(2);

  private int looks;

  private boolean isSilentFourTimes() {
    return ++looks < 5;
  }

  @Test
  void a_named_that_works_is_waited_for() throws Exception {
    assertThat(Hang.isOne(this::isSilentFourTimes, () -> Duration.ofSeconds(looks), LONG))
        .isFalse();
  }

  @Test
  void one_that_does_next_to_nothing_is_not() throws Exception {
    assertThat(Hang.isOne(this::isSilentFourTimes, () -> Duration.ofMillis(looks), LONG)).isTrue();
  }

  @Test
  void nor_one_whose_time_is_over() throws Exception {
    assertThat(Hang.isOne(this::isSilentFourTimes, () -> Duration.ofSeconds(looks), Duration.ZERO))
        .isTrue();
  }

  @Test
  @Timeout(60)
  void the_grace_of_one_that_has_ended_is_over() throws Exception {
    assertThat(Hang.outlasts(() -> LONG, this::isSilentFourTimes)).isFalse();
  }

  @Test
  @Timeout(60)
  void a_grace_gets_shorter_when_its_member_takes_over() throws Exception {
    assertThat(Hang.outlasts(() -> ++looks < 3 ? LONG : Duration.ZERO, () -> true)).isTrue();
  }
}
