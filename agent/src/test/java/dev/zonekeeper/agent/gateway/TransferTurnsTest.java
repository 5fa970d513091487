package dev.zonekeeper.agent.gateway;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.xbill.DNS.Name;

class TransferTurnsTest {
  private static final Optional<Name> ALICE = Optional.of(Name.fromConstantString("alice."));
  private static final Optional<Name> BOB = Optional.of(Name.fromConstantString("bob."));

  private final AtomicLong now = new AtomicLong();
  private final TransferTurns turns = new TransferTurns(now::get);
  private TransferTurns.Turn first;

  @BeforeEach
  void aliceHasAllOfHers() throws InterruptedException {
    for (int i = 0; i < TransferTurns.OF_A_KEY; i++) {
      first = turns.take(ALICE);
    }
  }

  @Test
  void one_more_of_a_key_waits_until_one_ends_and_those_of_others_do_not() throws Exception {
    Future<?> next = waiting(() -> turns.take(ALICE));
    turns.take(BOB).close();
    assertThat(next).isNotDone();

    first.close();

    await().until(next::isDone);
  }

  @Test
  void many_keys_have_no_more_than_there_are_for_all() throws Exception {
    for (int i = TransferTurns.OF_A_KEY; i < TransferTurns.OF_ALL; i++) {
      turns.take(Optional.of(Name.fromConstantString("key" + i + ".")));
    }
    Future<?> next = waiting(() -> turns.take(BOB));

    first.close();

    await().until(next::isDone);
  }

  @Test
  void who_waits_long_for_its_client_makes_room_and_has_to_wait_for_a_turn_again()
      throws Exception {
    first.waits();
    Future<TransferTurns.Turn> next = waiting(() -> turns.take(ALICE));

    now.addAndGet(TransferTurns.PAUSE.toNanos());

    await().until(next::isDone);
    Future<?> again =
        waiting(() -> {
          first.goesOn();
          return first;
        });
    next.get().close();
    await().until(again::isDone);
  }

  @Test
  void where_named_is_slow_it_makes_room_when_named_has_filled_the_buffers() throws Exception {
    long forOne = Duration.ofMillis(200).toNanos();
    now.addAndGet(forOne);
    first.waits();
    now.addAndGet(TransferTurns.AHEAD * forOne);
    Future<TransferTurns.Turn> next = waiting(() -> turns.take(ALICE));

    now.addAndGet(TransferTurns.PAUSE.toNanos());

    await().until(next::isDone);
  }

  @Test
  void and_so_does_one_whose_client_has_hung_up() throws Exception {
    now.addAndGet(Duration.ofMillis(200).toNanos());
    first.waits();
    first.cutOff();
    first.close();
    Future<?> next = waiting(() -> turns.take(ALICE));

    now.addAndGet(TransferTurns.LONGEST_AHEAD.toNanos());

    await().until(next::isDone);
  }

  private static <T> Future<T> waiting(Callable<T> work) {
    FutureTask<T> task = new FutureTask<>(work);
    Thread thread = Thread.ofPlatform().daemon().start(task);
    await().until(() -> thread.getState() == Thread.State.TIMED_WAITING);
    return task;
  }
}
