package dev.zonekeeper.agent.named;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RoundsTest {
  @ParameterizedTest
  @CsvSource({"PT0.001S, PT1S", "PT0.05S, PT5S", "PT40S, PT30S"})
  void aLongLookIsFollowedByALongRestButNotByAnHour(Duration look, Duration rest) {
    assertThat(Rounds.restAfter(look, Duration.ofSeconds(1))).isEqualTo(rest);
  }
}
