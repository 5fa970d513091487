package dev.zonekeeper.control;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Each look comes 20 s after the last, and 30 s are allowed. */
class WaitingTest {
  private final Deque<String> ahead = new ArrayDeque<>();
  private Instant now = Instant.EPOCH;
  private Optional<String> step = Optional.empty();

  @Test
  void work_that_goes_on_is_waited_for() throws OperationFailed {
    waitThrough("seed", "seed", "load", "load", "members");

    assertThat(ahead).isEmpty();
  }

  @Test
  void a_step_that_does_not_end_is_given_up() {
    assertThatThrownBy(() -> waitThrough("seed", "load", "load", "load", "members"))
        .hasMessage("gave up after 50 s: load");
  }

  @Test
  void so_is_work_that_begins_again_and_again() {
    assertThatThrownBy(() -> waitThrough("seed", "load", "seed", "load", "seed"))
        .hasMessage("gave up after 50 s: load");
  }

  private void waitThrough(String... steps) throws OperationFailed {
    ahead.addAll(List.of(steps));
    Waiting.Condition look =
        () -> {
          step = Optional.ofNullable(ahead.poll());
          return step;
        };
    new Waiting(new Silent(), () -> now).until(look, this::stepAndPause, Duration.ofSeconds(30));
  }

  private Optional<String> stepAndPause() {
    now = now.plusSeconds(20);
    return step;
  }

  private static final class Silent implements Progress {
    @Override
    public void say(String sentence) {}

    @Override
    public void waitsFor(String missing) {}
  }
}
