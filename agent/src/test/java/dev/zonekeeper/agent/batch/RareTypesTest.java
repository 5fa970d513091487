package dev.zonekeeper.agent.batch;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.xbill.DNS.Name;
import org.xbill.DNS.Type;

final class RareTypesTest {
  private static final Name ZONE = Name.fromConstantString("example.com.");

  private final RareTypes types = new RareTypes();

  @BeforeEach
  void aZoneHasHadAllThatItMay() {
    for (int i = 0; i < RareTypes.MOST; i++) {
      assertThat(types.fit(ZONE, Set.of(1_000 + i), 0)).isTrue();
      types.count(ZONE, Set.of(1_000 + i));
    }
  }

  @Test
  void one_more_has_to_wait_for_the_next_hour() {
    assertThat(types.fit(ZONE, Set.of(9_000), Duration.ofMinutes(59).toNanos())).isFalse();
    assertThat(types.fit(ZONE, Set.of(9_000), Duration.ofMinutes(61).toNanos())).isTrue();
  }

  @Test
  void the_same_ones_common_ones_and_other_zones_go_on() {
    assertThat(types.fit(ZONE, Set.of(1_000, Type.HTTPS, Type.URI), 0)).isTrue();
    assertThat(types.fit(Name.root, Set.of(9_000), 0)).isTrue();
  }
}
