package dev.zonekeeper.agent.named;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.zonekeeper.dns.net.Exchanger;
import dev.zonekeeper.dns.net.OutcomeUnknownException;
import java.time.Duration;
import org.junit.jupiter.api.Test;

class BusyTest {
  private static final Duration HARD = Duration.ofMillis(500);
  private static final Duration HARDLY = Duration.ofMillis(10);
  private static final Duration SECOND = Duration.ofSeconds(1);

  private final Unanswered updates = new Unanswered();
  private boolean reads;
  private boolean asked;
  private Duration used = Duration.ofHours(1);
  private long now;
  private final Busy busy = new Busy(() -> reads, updates, () -> asked, () -> used, () -> now);

  @Test
  void aNamedThatWorksOnUpdatesIsExcused() {
    leaveOneUnanswered();

    assertThat(isExcused(SECOND, HARD)).isTrue();
  }

  @Test
  void soIsOneThatWorksOnQueriesForAsLong() {
    asked = true;

    assertThat(isExcused(SECOND, HARDLY)).isFalse();
    assertThat(isExcused(SECOND, HARD)).isTrue();
    assertThat(isExcused(Busy.LIMIT, HARD)).isFalse();
  }

  @Test
  void oneThatHasUpdatesAndHardlyWorksIsNot() {
    leaveOneUnanswered();

    assertThat(isExcused(SECOND, HARDLY)).isFalse();
  }

  @Test
  void norOneThatWorksOnNothingThatItWasGiven() {
    assertThat(isExcused(SECOND, HARD)).isFalse();
  }

  @Test
  void norOneThatHasAnsweredNothingForLong() {
    leaveOneUnanswered();

    assertThat(isExcused(Busy.LIMIT.minus(SECOND), HARD)).isTrue();
    assertThat(isExcused(SECOND, HARD)).isFalse();
  }

  @Test
  void theAnswerToAnUpdateOrToAProbeGivesItItsTimeAnew() throws Exception {
    leaveOneUnanswered();
    now += Busy.LIMIT.toNanos();
    updates.counting((update, _) -> update).exchange(new byte[0], SECOND);
    assertThat(isExcused(SECOND, HARD)).isTrue();

    now += Busy.LIMIT.toNanos();
    assertThat(busy.look(() -> new NamedHealth.Alive(HARDLY)))
        .isInstanceOf(NamedHealth.Alive.class);
    assertThat(isExcused(SECOND, HARD)).isTrue();
  }

  @Test
  void oneThatReadsItsConfigurationIsExcusedWhileItWorksAtAll() {
    reads = true;

    assertThat(isExcused(Busy.LIMIT, HARDLY)).isTrue();
    assertThat(isExcused(SECOND, Duration.ZERO)).isFalse();
  }

  private void leaveOneUnanswered() {
    Exchanger late =
        (_, _) -> {
          throw new OutcomeUnknownException("no answer in time");
        };
    assertThatThrownBy(() -> updates.counting(late).exchange(new byte[0], SECOND))
        .isInstanceOf(OutcomeUnknownException.class);
  }

  private boolean isExcused(Duration silence, Duration work) {
    return busy.look(() -> {
      now += silence.toNanos();
      used = used.plus(work);
      return new NamedHealth.Silent("no answer");
    })
        instanceof NamedHealth.AtWork;
  }
}
