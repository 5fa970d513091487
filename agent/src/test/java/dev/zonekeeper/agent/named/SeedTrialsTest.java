package dev.zonekeeper.agent.named;

import static dev.zonekeeper.agent.named.NamedFixture.ZONE;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** With the real named-checkzone. */
class SeedTrialsTest {
  private static final String DEEP = "$ORIGIN " + "*.".repeat(118) + ZONE + "\n";
  private static final String TWO_NAMES = "a APL\nb APL\n";

  @TempDir Path folder;
  private SeedTrials trials;

  @BeforeEach
  void open() throws Exception {
    trials = new SeedTrials(NamedTools.of(NamedFixture.named()), Duration.ofSeconds(1));
  }

  @Test
  void aSeedThatIsSlowToLoadIsRefused() throws Exception {
    assertThat(objection(TWO_NAMES.repeat(10_000))).isEmpty();
    assertThat(objection(DEEP + TWO_NAMES.repeat(10_000)).orElseThrow()).contains("too long");
  }

  @Test
  void smallOnesThatAreFastEnoughEachAreNotLoadedAllAtOnce() throws Exception {
    for (int i = 0; i < 100; i++) {
      objection(TWO_NAMES.repeat(50));
    }
    assertThat(trials.areEnough()).isFalse();

    for (int i = 0; i < 100 && !trials.areEnough(); i++) {
      objection(DEEP + TWO_NAMES.repeat(10 + 5 * i)); // ever slower: machines differ
    }

    assertThat(trials.areEnough()).isTrue();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "@ TYPE65534 \\# 5 0D12340000",
        "@ TYPE65534 \\# 6 000180FFFF00",
        "@ TYPE65534 \\# 5 0001800001",
        "z A 192.0.2.1\n\"@\"type65534(\\# 6 000180\nFFFF00)"
      })
  void namedGetsNoneThatItWouldGoOnSigning(String record) throws Exception {
    assertThat(objection(record + "\n").orElseThrow()).contains("still being signed");
  }

  @ParameterizedTest
  @ValueSource(strings = {"@ TYPE65534 \\# 5 0D12340001", "a TYPE65534 \\# 5 0D12340000"})
  void butOneWhoseSigningIsDone(String record) throws Exception {
    assertThat(objection(record + "\n")).isEmpty();
  }

  @Test
  void aNameThatOnlyTheFirstLeaderWouldTakeIsRefused() throws Exception {
    assertThat(objection("m MX \\# 5 000a016100\n")).isEmpty();
    assertThat(objection("m MX \\# 5 000a015f00\n").orElseThrow())
        .endsWith("near '_.': bad name (check-names)");
  }

  private Optional<String> objection(String lines) throws Exception {
    Path seed = folder.resolve("seed");
    Files.writeString(seed, "$TTL 60\n@ SOA ns. me. 1 60 60 60 60\n@ NS ns.\n" + lines);
    return trials.objection(ZONE, SeedText.check(seed));
  }
}
