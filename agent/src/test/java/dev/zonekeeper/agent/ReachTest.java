package dev.zonekeeper.agent;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.HashSet;
import java.util.Set;
import org.junit.jupiter.api.Test;

final class ReachTest {
  private final Set<String> heard = new HashSet<>(Set.of("b", "c"));
  private final Set<String> answering = new HashSet<>();
  private final Reach reach = new Reach(() -> heard, answering::contains);

  private boolean reachesNobodyAfter(int looks) throws InterruptedException {
    for (int i = 0; i < looks; i++) {
      reach.look();
    }
    return reach.reachesNobody();
  }

  @Test
  void it_takes_some_looks_in_vain_and_ends_with_one_answer() throws InterruptedException {
    assertThat(reachesNobodyAfter(Reach.LOOKS - 1)).isFalse();
    assertThat(reachesNobodyAfter(1)).isTrue();
    answering.add("c");
    assertThat(reachesNobodyAfter(1)).isFalse();
  }

  @Test
  void standbys_that_are_down_say_nothing_of_the_leader() throws InterruptedException {
    heard.clear();
    assertThat(reachesNobodyAfter(Reach.LOOKS)).isFalse();
  }
}
