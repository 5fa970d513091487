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

  @Test
  void keys_that_come_later_share_what_is_to_come_and_only_while_they_ask() {
    assertThat(rations.take(OTHER, Rations.AT_ONCE)).isTrue();
    for (int i = 1; i < 50; i++) {
      assertThat(rations.take(Name.fromConstantString("k" + i + "."), 1)).isTrue();
    }

    now += Duration.ofSeconds(1).toNanos();
    assertThat(rations.take(OTHER, Rations.EACH_SECOND / 50)).isTrue();
    assertThat(rations.take(OTHER, 1)).isFalse();

    now += Rations.ASKS.toNanos();
    assertThat(rations.take(OTHER, Rations.EACH_SECOND * (int) Rations.ASKS.toSeconds())).isTrue();
    assertThat(rations.take(OTHER, 1)).isFalse();
  }
}
