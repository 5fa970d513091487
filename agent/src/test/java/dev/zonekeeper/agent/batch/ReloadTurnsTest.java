package dev.zonekeeper.agent.batch;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

class ReloadTurnsTest {
  private final Soa zones = new Soa();
  private final AtomicLong now = new AtomicLong();
  private final AtomicInteger loaded = new AtomicInteger();

  @Test
  void a_key_with_many_zones_has_one_in_the_line() {
    Semaphore line = new Semaphore(0);
    zones.onLoad(Duration.ZERO, line::acquireUninterruptibly);
    List<Thread> threads = new ArrayList<>();
    ReloadTurns turns =
        new ReloadTurns(zones, task -> threads.add(Thread.startVirtualThread(task)), now::get);

    for (int i = 0; i < 8; i++) {
      turns.ask(writer("many", "zone" + i), () -> true, loaded::incrementAndGet);
    }
    turns.ask(writer("other", "small"), () -> true, loaded::incrementAndGet);

    await().until(() -> threads.stream().allMatch(one -> one.getState() == Thread.State.WAITING));
    await().until(line::getQueueLength, inLine -> inLine == 2);
    line.release(9);
    await().until(loaded::get, count -> count == 9);
  }

  @Test
  void a_zone_that_several_keys_ask_for_is_loaded_once_and_rests() {
    Semaphore line = new Semaphore(0);
    zones.onLoad(Duration.ofSeconds(1), line::acquireUninterruptibly);
    List<Thread> threads = new ArrayList<>();
    ReloadTurns turns =
        new ReloadTurns(zones, task -> threads.add(Thread.startVirtualThread(task)), now::get);
    for (int i = 0; i < 8; i++) {
      turns.ask(writer("key" + i, "zone"), () -> true, loaded::incrementAndGet);
    }
    await().until(() -> threads.stream().allMatch(one -> one.getState() == Thread.State.WAITING));

    line.release(8);

    await().until(() -> threads.stream().noneMatch(Thread::isAlive));
    assertThat(loaded).hasValue(1);
  }

  @Test
  void the_time_in_that_line_adds_nothing_to_the_rest() {
    zones.onLoad(Duration.ofNanos(100), () -> now.addAndGet(1_000_000));
    ReloadTurns turns = new ReloadTurns(zones, Runnable::run, now::get);
    turns.ask(writer("key", "zone"), () -> true, loaded::incrementAndGet);

    now.addAndGet(300);
    turns.ask(writer("key", "zone"), () -> true, loaded::incrementAndGet);

    assertThat(loaded).hasValue(2);
  }

  @Test
  void one_that_another_key_has_had_loaded_meanwhile_is_left_alone() {
    zones.onLoad(Duration.ZERO, loaded::incrementAndGet);

    new ReloadTurns(zones, Runnable::run, now::get)
        .ask(writer("key", "zone"), () -> false, () -> {});

    assertThat(loaded).hasValue(0);
  }

  private static Writer writer(String key, String zone) {
    return new Writer(Updates.name(key), Updates.name(zone));
  }
}
