package dev.zonekeeper.agent;

import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Has named set its timers anew when the time of day was put back. Some go by it, and stand still
 * for as long as it was put back: until then named would transfer no zone. For one thread.
 */
final class ClockWatch {
  private static final Logger LOG = LoggerFactory.getLogger(ClockWatch.class);
  private static final Duration STEP = Duration.ofSeconds(1);
  private static final Duration AGAIN = Duration.ofSeconds(2);

  /** named may not have seen the step yet when it is told first. */
  private static final int TIMES = 2;

  /** Those of named. */
  @FunctionalInterface
  interface Timers {
    /** Returns when named has done it. */
    void setAnew() throws IOException;
  }

  private final Timers timers;

  /** By how many milliseconds the time of day was ahead of the clock that never goes back. */
  private long wasAhead = Long.MIN_VALUE / 2;

  private int timesLeft;
  private long dueNanos;

  ClockWatch(Timers timers) {
    this.timers = timers;
  }

  /**
   * To be called again and again.
   *
   * @param dayMillis {@link System#currentTimeMillis()}
   * @param nanos {@link System#nanoTime()}
   */
  void look(long dayMillis, long nanos) {
    long ahead = dayMillis - TimeUnit.NANOSECONDS.toMillis(nanos);
    if (ahead < wasAhead - STEP.toMillis()) {
      LOG.warn("the clock was put back");
      timesLeft = TIMES;
      dueNanos = nanos;
    }
    wasAhead = ahead;
    if (timesLeft > 0 && nanos - dueNanos >= 0) {
      dueNanos = nanos + AGAIN.toNanos();
      try {
        timers.setAnew();
        timesLeft--;
      } catch (IOException e) {
        LOG.warn("named has not set its timers anew yet: {}", e.getMessage());
      }
    }
  }
}
