package dev.zonekeeper.agent.named;

import java.time.Duration;
import java.util.concurrent.locks.LockSupport;
import java.util.function.LongSupplier;

/**
 * The clock for what a key or a zone has cost: it leaves out the time in which this process stood
 * still, as in a pause of its machine. That is the fault of nobody whose work was under way. Not
 * for leases, or for anything else that runs out elsewhere meanwhile. Thread-safe.
 */
public final class RunningTime {
  /** To collect garbage takes less. */
  static final Duration STANDSTILL = Duration.ofSeconds(2);

  private static final Duration TICK = Duration.ofMillis(500);
  private static final RunningTime OF_PROCESS = ticking();

  private final LongSupplier nanoTime;
  private long seen;
  private long leftOut;

  RunningTime(LongSupplier nanoTime) {
    this.nanoTime = nanoTime;
    this.seen = nanoTime.getAsLong();
  }

  /** In nanoseconds from no particular moment; it never goes back. */
  public static long now() {
    return OF_PROCESS.read();
  }

  /** By a thread of the system: virtual ones may all have to wait while the process works. */
  private static RunningTime ticking() {
    RunningTime time = new RunningTime(System::nanoTime);
    Thread.ofPlatform()
        .name("running-time")
        .daemon()
        .start(() -> {
          while (true) {
            LockSupport.parkNanos(TICK.toNanos());
            long _ = time.read();
          }
        });
    return time;
  }

  synchronized long read() {
    long now = nanoTime.getAsLong();
    if (now - seen > STANDSTILL.toNanos()) {
      leftOut += now - seen;
    }
    seen = now;
    return now - leftOut;
  }
}
