package dev.zonekeeper.agent.batch;

import static org.assertj.core.api.Assertions.assertThat;

import dev.zonekeeper.agent.gateway.Updates.Progress;
import dev.zonekeeper.agent.gateway.Updates.Station;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class LinesTest {
  private final Lines lines = new Lines(new Refusals());
  private boolean isLate;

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

  /** Or under a backlog each batch could be late before it is small enough. */
  @Test
  void if_those_that_come_again_are_late_the_next_goes_alone() {
    List<Waiting> first = List.of(getsLate("a"), getsLate("b"));
    assertThat(lines.next()).isEqualTo(first);
    List<Waiting> next = Stream.of("c", "d", "e").map(n -> waits(Updates.adding(n))).toList();

    lines.again(first);
    isLate = true;

    assertThat(lines.next()).isEqualTo(next.subList(0, 1));
    assertThat(lines.next()).isEqualTo(next.subList(1, 3));
  }

  @Test
  void if_those_are_late_that_have_had_no_turn_the_next_go_together() {
    getsLate("a");
    List<Waiting> next = List.of(waits(Updates.adding("b")), waits(Updates.adding("c")));

    isLate = true;

    assertThat(lines.next()).isEqualTo(next);
  }

  private Waiting getsLate(String name) {
    return waits(
        Updates.adding(name),
        new Progress() {
          @Override
          public void passed(Station station, long nanoTime) {}

          @Override
          public boolean isOvertaken() {
            return isLate;
          }
        });
  }

  private Waiting waits(byte[] message) {
    return waits(message, Updates.UNSEEN);
  }

  private Waiting waits(byte[] message, Progress progress) {
    Waiting one = new Waiting(Updates.read(message), Duration.ofHours(1), progress);
    lines.add(one);
    return one;
  }
}
