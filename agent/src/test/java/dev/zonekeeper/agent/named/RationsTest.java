package dev.zonekeeper.agent.named;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.xbill.DNS.Name;

class RationsTest {
  private static final Name GREEDY = Name.fromConstantString("greedy.");
  private static final Name OTHER = Name.fromConstantString("other.");

  private long now = -5;
  private final Rations rations = new Rations(() -> now);

  @Test
  void a_key_that_is_alone_has_all_and_more_with_the_time() {
    assertThat(rations.take(GREEDY, Rations.AT_ONCE + 1)).isFalse();
    assertThat(rations.take(GREEDY, Rations.AT_ONCE)).isTrue();
    assertThat(rations.take(GREEDY, 1)).isFalse();

    now += Duration.ofSeconds(1).toNanos();

    assertThat(rations.take(GREEDY, Rations.EACH_SECOND)).isTrue();
  }

  @Test
  void another_has_its_half_whatever_the_first_has_taken() {
    assertThat(rations.take(GREEDY, Rations.AT_ONCE)).isTrue();

    assertThat(rations.take(OTHER, Rations.AT_ONCE / 2)).isTrue();
    assertThat(rations.take(OTHER, 1)).isFalse();
  }
}
