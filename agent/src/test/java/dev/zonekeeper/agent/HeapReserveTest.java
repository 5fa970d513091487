package dev.zonekeeper.agent;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class HeapReserveTest {
  @ParameterizedTest
  @CsvSource({"64, 10, false", "65, 10, true", "100, 70, false", "141, 70, true"})
  void garbageIsCollectedBeforeItGetsIntoTheReserveButNotAgainAndAgainForWhatIsAlive(
      long used, long alive, boolean isDue) {
    assertThat(HeapReserve.isDue(used, alive, 96)).isEqualTo(isDue);
  }
}
