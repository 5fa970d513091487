package dev.zonekeeper.agent.batch;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class LinesTest {
  private final Lines lines = new Lines(new Refusals());

  @Test
  void those_that_were_refused_together_come_again_behind_whom_they_have_passed() {
    List<Waiting> alone = new ArrayList<>();
    for (int i = 0; i < 3; i++) {
      alone.add(waits(Updates.addingTypes("alone" + i, 65_280, 1)));
    }
    Waiting a = waits(Updates.adding("a"));
    Waiting b = waits(Updates.adding("b"));
    assertThat(lines.next()).containsExactly(alone.get(0));
    assertThat(lines.next()).containsExactly(a, b);

    lines.again(List.of(a, b));

    assertThat(lines.next()).containsExactly(alone.get(1));
    assertThat(lines.next()).containsExactly(alone.get(2));
    assertThat(lines.next()).containsExactly(a);
    assertThat(lines.next()).containsExactly(b);
    assertThat(lines.size()).isZero();
  }

  @Test
  void they_stay_before_later_updates_of_their_names() {
    Waiting a = waits(Updates.adding("a"));
    Waiting b = waits(Updates.adding("b"));
    assertThat(lines.next()).containsExactly(a, b);
    Waiting later = waits(Updates.removing("b"));

    lines.again(List.of(a, b));

    assertThat(lines.next()).containsExactly(a);
    assertThat(lines.next()).containsExactly(b);
    assertThat(lines.next()).containsExactly(later);
  }

  private Waiting waits(byte[] message) {
    Waiting one = new Waiting(Updates.read(message), Duration.ofHours(1), Updates.UNSEEN);
    lines.add(one);
    return one;
  }
}
