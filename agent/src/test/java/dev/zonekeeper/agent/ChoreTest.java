package dev.zonekeeper.agent;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayDeque;
import java.util.Queue;
import org.junit.jupiter.api.Test;

class ChoreTest {
  private final Queue<Runnable> line = new ArrayDeque<>();
  private Runnable meanwhile = () -> {};
  private final Chore chore = new Chore(line::add, () -> meanwhile.run());

  @Test
  void who_comes_after_a_hundred_calls_waits_for_one() {
    for (int i = 0; i < 100; i++) {
      chore.isDue();
    }

    assertThat(line).hasSize(1);
  }

  @Test
  void what_becomes_due_while_it_works_is_not_missed() {
    meanwhile = chore::isDue;
    chore.isDue();

    line.remove().run();

    assertThat(line).hasSize(1);
  }
}
