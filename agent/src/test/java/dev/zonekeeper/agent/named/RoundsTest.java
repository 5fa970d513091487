package dev.zonekeeper.agent.named;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RoundsTest {
  @ParameterizedTest
  @CsvSource({"1, PT1S", "500, PT1S", "2500, PT5S", "100000, PT30S"})
  void aLookAtManyZonesIsFollowedByALongRestButNotByMinutes(int zones, Duration rest) {
    assertThat(Rounds.restAfter(zones, Duration.ofSeconds(1))).isEqualTo(rest);
  }
}
