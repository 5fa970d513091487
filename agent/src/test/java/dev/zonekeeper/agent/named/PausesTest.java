package dev.zonekeeper.agent.named;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.Test;

class PausesTest {
  private final Pauses pauses = new Pauses();
  private final List<String> order = new CopyOnWriteArrayList<>();

  @Test
  void aCommandWaitsForTheZoneThatIsLoadedAndNotForThoseThatAreDue() throws Exception {
    try (var _ = pauses.ofNoOther()) {
      waits("first", pauses::ofNoOther);
      waits("second", pauses::ofNoOther);
      waits("command", pauses::allowed);
    }

    await().until(() -> order.size() == 3);
    assertThat(order).containsExactly("command", "first", "second");
  }

  private void waits(String who, Callable<Standstills.Turn> turn) {
    Thread thread =
        Thread.startVirtualThread(
            new FutureTask<>(() -> {
              try (var _ = turn.call()) {
                return order.add(who);
              }
            }));
    await().until(() -> thread.getState() == Thread.State.WAITING);
  }
}
