package dev.zonekeeper.agent;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class ClockWatchTest {
  private final List<Integer> setAt = new ArrayList<>();
  private final ClockWatch watch = new ClockWatch(this::setAnew);
  private int second;
  private int refusesUntil;

  @Test
  void aClockThatGoesOnOrJumpsForwardLeavesNamedAlone() {
    runUntil(10, 0);
    runUntil(60, 3600);

    assertThat(setAt).isEmpty();
  }

  @Test
  void namedIsToldAtOnceOfAStepBackAndOnceMore() {
    runUntil(10, 0);
    runUntil(60, -20);

    assertThat(setAt).containsExactly(10, 12);
  }

  @Test
  void aNamedThatRefusesIsToldUntilItHasDoneIt() {
    refusesUntil = 30;
    runUntil(10, 3600);
    runUntil(60, 0);

    assertThat(setAt).containsExactly(30, 32);
  }

  private void runUntil(int end, int secondsWrong) {
    for (; second < end; second++) {
      watch.look(
          TimeUnit.SECONDS.toMillis(second + secondsWrong), TimeUnit.SECONDS.toNanos(second));
    }
  }

  private void setAnew() throws IOException {
    if (second < refusesUntil) {
      throw new IOException("expired");
    }
    setAt.add(second);
  }
}
