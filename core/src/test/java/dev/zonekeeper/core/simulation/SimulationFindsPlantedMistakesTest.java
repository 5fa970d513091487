package dev.zonekeeper.core.simulation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.Optional;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The simulation notices when the core itself is wrong, within so many runs. */
class SimulationFindsPlantedMistakesTest {

  /** The run that showed it last is tried first, which spares the others as long as it does. */
  @ParameterizedTest(name = "{0}, within {1} runs")
  @CsvSource({
    "NO_EPOCH_IN_SERIALS, 50, 2",
    "EPOCH_IS_NOT_RAISED, 50, 2",
    "SHRINKS_BEFORE_THE_SWAP, 50, 1",
    "ANYONE_MAY_TAKE_OVER, 3000, 932",
    "NAME_WITHOUT_INCARNATION, 50, 6",
    "JOINS_WITHOUT_CATCHING_UP, 50, 1",
    "ANSWERS_FROM_AN_OLD_ZONE, 2000, 1498",
    "COMMITS_WITHOUT_EACH_CONFIRMATION, 50, 2",
    "CONFIRMS_BEFORE_THE_EPOCH_IS_KEPT, 200, 20",
    "RECOVERY_IGNORES_KNOWN_EPOCHS, 400, 155",
    "REMOVES_WITHOUT_A_WITNESS, 200, 35",
    "JOINS_WITH_AN_OLD_COPY, 400, 100",
    "NO_DOUBT, 200, 25",
    "GOES_BY_THE_LEASE_ALONE, 1500, 795",
    "KEEPS_NO_STATE_AFTER_A_GAP, 200, 85",
    "GOES_BY_ITS_OWN_FILE, 400, 4",
    "RECOVERY_GOES_BY_THE_NEWEST_COPY_ALONE, 1000, 49",
    "GOES_BY_AN_OLD_LEASE, 50, 1",
    "BELIEVES_ANY_HIGHER_EPOCH, 400, 43",
    "CONFIRMS_BEFORE_THE_LEASE_IS_SEEN, 400, 43",
    "WRITES_OVER_WITHOUT_A_WORD, 400, 18",
  })
  void aMistakeInTheCoreIsFound(PlantedMistake mistake, int runs, long first) throws Exception {
    MistakenCore core = new MistakenCore(mistake);
    Optional<String> found =
        Seeds.firstFind(
            LongStream.concat(LongStream.of(first), LongStream.rangeClosed(1, runs)).toArray(),
            seed -> core.violation(seed).map(what -> "run %4d: %s".formatted(seed, what)));
    assertThat(found).describedAs("what %d runs show", runs).isPresent();
    System.out.printf("%-34s %s%n", mistake, found.get());
  }

  @Test
  void aMistakeWhosePlaceIsGoneIsReported() {
    assertThatThrownBy(
            () -> PlantedMistake.JOINS_WITHOUT_CATCHING_UP.plantIn("final class InSync {}"))
        .hasMessageContaining(
            "InSync.java has not the text that JOINS_WITHOUT_CATCHING_UP replaces");
  }

  @Test
  void aMistakeThatHasTwoPlacesIsReported() {
    String place = "if (covered) {";
    assertThatThrownBy(() -> PlantedMistake.JOINS_WITHOUT_CATCHING_UP.plantIn(place + place))
        .hasMessageContaining("more than once");
  }

  @Test
  void eachMistakeIsTried() {
    assertThat(PlantedMistake.values()).hasSize(21);
  }
}
