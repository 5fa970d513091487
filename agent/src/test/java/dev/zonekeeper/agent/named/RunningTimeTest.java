package dev.zonekeeper.agent.named;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

class RunningTimeTest {
  private static final long LONGEST_STEP = RunningTime.STANDSTILL.toNanos();

  private final AtomicLong now = new AtomicLong(-5);
  private final RunningTime time = new RunningTime(now::get);
  private final long begun = time.read();

  private long after(long nanos) {
    now.addAndGet(nanos);
    return time.read() - begun;
  }

  @Test
  void it_goes_on_while_the_process_does() {
    assertThat(after(LONGEST_STEP)).isEqualTo(LONGEST_STEP);
    assertThat(after(LONGEST_STEP)).isEqualTo(2 * LONGEST_STEP);
  }

  @Test
  void a_standstill_is_left_out() {
    assertThat(after(7)).isEqualTo(7);
    assertThat(after(LONGEST_STEP + 1)).isEqualTo(7);
    assertThat(after(3)).isEqualTo(10);
  }
}
