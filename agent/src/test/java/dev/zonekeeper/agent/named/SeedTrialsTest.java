package dev.zonekeeper.agent.named;

import static dev.zonekeeper.agent.named.NamedFixture.ZONE;
import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.xbill.DNS.Name;

/** With the real named-checkzone. */
class SeedTrialsTest {
  private static final String DEEP = "$ORIGIN " + "*.".repeat(118) + ZONE + "\n";
  private static final String TWO_NAMES = "a APL\nb APL\n";

  @TempDir Path folder;
  private SeedTrials trials;

  @BeforeEach
  void open() throws Exception {
    trials =
        new SeedTrials(
            NamedTools.of(NamedFixture.named()), Duration.ofSeconds(1), folder.resolve("written"));
  }

  @Test
  void aSeedThatIsSlowToLoadIsRefused() throws Exception {
    assertThat(objection(TWO_NAMES.repeat(10_000))).isEmpty();
    assertThat(objection(DEEP + TWO_NAMES.repeat(10_000)).orElseThrow()).contains("too long");
  }

  @Test
  void smallOnesThatAreFastEnoughEachAreNotLoadedAllAtOnce() throws Exception {
    for (int i = 0; i < 100; i++) {
      objection("a A 192.0.2.1\nb A 192.0.2.1\n".repeat(50));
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

  /** named checks no names in generic form, and no DS record that it takes for glue. */
  @ParameterizedTest
  @CsvSource({
    "m MX \\# 5 000a015f00, bad name (check-names)",
    "'sub NS @\n@ DS 1 13 1 abababababababababababababababababababab', DS record at top of zone"
  })
  void whatOnlyTheFirstLeaderWouldLoadIsRefused(String lines, String why) throws Exception {
    assertThat(objection("m MX \\# 5 000a016100\n")).isEmpty();
    assertThat(objection(lines + "\n").orElseThrow()).contains("not load it again", why);
  }

  /** As text, the keys of such a record are sorted in a time that grows with their square. */
  @Test
  void soIsOneThatIsSlowToLoadOnlyWhenItIsWritten() throws Exception {
    String keys = IntStream.range(10, 15_010).mapToObj("%04x0000"::formatted).collect(joining());

    String record = "a SVCB \\# 60003 000100" + keys + "\n";
    String records = IntStream.range(0, 40).mapToObj(i -> i + record).collect(joining());

    assertThat(objection(records).orElseThrow()).contains("too long");
  }

  /** A primary ignores it, and a secondary loads it, or fails. */
  @ParameterizedTest
  @ValueSource(strings = {"other.test. A 192.0.2.1", "other.test. CNAME a.\n TXT b"})
  void whatIsOutsideTheZoneIsLeftOut(String lines) throws Exception {
    assertThat(firstFile("inside A 192.0.2.2\n" + lines + "\n"))
        .content()
        .contains("inside")
        .doesNotContain("other.test");
  }

  @Test
  void oneThatDoesNotLoadIsRefusedInTheWordsOfBindWithItsOwnLine() throws Exception {
    assertThat(objection("a TXT b\nc A 1\nother.test. A 192.0.2.1\n"))
        .contains("named does not load it: line 5: near '1': bad dotted quad");
  }

  @Test
  void anEmptyZoneIsNotTriedButForWildcardsInItsName() throws Exception {
    Path seed = firstFile("ns." + ZONE + " 60 IN AAAA 2001:db8::1\n\nns2 A 192.0.2.1\n");

    assertThat(seed).isEqualTo(folder.resolve("seed"));
    assertThat(trials.firstFile(Name.fromString("a.*.test."), firstFile(""))).isNotEqualTo(seed);
  }

  @Test
  void nothingIsLeftBehind() throws Exception {
    Path written = firstFile(TWO_NAMES);

    trials.close();

    assertThat(written).doesNotExist();
  }

  private Optional<String> objection(String lines) throws Exception {
    try {
      firstFile(lines);
      return Optional.empty();
    } catch (SeedTrials.Unfit e) {
      return Optional.of(e.getMessage());
    }
  }

  private Path firstFile(String lines) throws Exception {
    Path seed = folder.resolve("seed");
    Files.writeString(seed, "$TTL 60\n@ SOA ns. me. 1 60 60 60 60\n@ NS ns.\n" + lines);
    return trials.firstFile(ZONE, seed);
  }
}
