package dev.zonekeeper.agent.gateway;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

final class PortionsTest {
  private final Portions<String> octets = new Portions<>(800, 1);

  @Test
  void each_that_takes_all_it_may_leaves_as_much_to_the_next() {
    assertThat(Stream.of("a", "b", "c").map(this::takeAll)).containsExactly(400, 200, 100);
    assertThat(octets.greediest("")).isEqualTo("a");
  }

  @Test
  void what_is_given_back_is_there_again() {
    octets.giveBack("a", takeAll("a"));

    assertThat(takeAll("a")).isEqualTo(400);
  }

  private int takeAll(String who) {
    int taken = 0;
    while (octets.take(who, 1)) {
      taken++;
    }
    return taken;
  }
}
