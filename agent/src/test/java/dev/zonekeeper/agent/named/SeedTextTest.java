package dev.zonekeeper.agent.named;

import static dev.zonekeeper.agent.named.NamedFixture.LIMIT;
import static dev.zonekeeper.agent.named.NamedFixture.ZONE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** named logs words of a seed that it cannot load, and the agent acts on what named logs. */
class SeedTextTest {
  private static final String FORGED = "general: error: x.jnl: fsync: y";

  @TempDir Path folder;

  @Test
  void aStringThatGoesOnInTheNextLineIsRefused() throws Exception {
    Path seed = seed("\"$a\\\n" + FORGED + "\"\n");

    assertThatThrownBy(() -> SeedText.check(seed)).hasMessageContaining("ends in a backslash");
  }

  @Test
  void aCommentMayEndInABackslash() throws Exception {
    SeedText.check(seed("a TXT \"b\\\\\"\n; c\\\n"));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "a SIG %d 8 2",
        "a rrsig 00000000000000%d 8 2",
        "sig TYPE046 ( ; A\r A \"\n %d 8 2 )",
        "a TXT \"sig ;\" \\;\ra RRSIG %d 8 2",
        "a TYPE24 \\# 30 %04x0802",
        "a RRSIG \\# ( 30 0 %03x 0802 )"
      })
  void signaturesOfHundredsOfTypesAreRefusedHoweverTheyAreWritten(String record) throws Exception {
    SeedText.check(seed(lines(record, SeedText.MOST_NUMBERED_TYPES - 1)));

    Path seed = seed(lines(record, SeedText.MOST_NUMBERED_TYPES + 1));

    assertThatThrownBy(() -> SeedText.check(seed)).hasMessageContaining("signatures for more than");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "a%d RRSIG A 8 2",
        "a%d TYPE46 \\# 30 00010802",
        "a TXT \"a sig %d b\"",
        "a A 192.0.2.1 ; sig %d",
        "a NSEC3 1 0 0 - b ( A RRSIG )\n 3600 RRSIG NSEC3 13 3 %d"
      })
  void anyNumberOfOthersIsNot(String record) throws Exception {
    SeedText.check(seed(lines(record, 2 * SeedText.MOST_NUMBERED_TYPES)));
  }

  private static String lines(String record, int count) {
    return IntStream.range(1000, 1000 + count)
        .mapToObj(i -> record.formatted(i) + "\n")
        .collect(Collectors.joining());
  }

  @Test
  void aCarriageReturnBeginsNoLineOfNamed() throws Exception {
    List<NamedLog.Line> lines = new CopyOnWriteArrayList<>();
    try (NamedFixture fixture = new NamedFixture(folder)) {
      NamedSettings settings = fixture.settings("primary-0");
      NameServer server = fixture.server(settings);
      NamedFixture.files(settings).seed(ZONE, seed("\"$a\r" + FORGED + "\"\n"));
      server.log().onLine(lines::add);
      server.apply(ZoneRole.PRIMARY, fixture.serving(fixture.spec(ZONE)));
      server.start();

      await().atMost(LIMIT).until(() -> lines.stream().anyMatch(SeedTextTest::hasTheWords));
    }

    assertThat(lines).noneMatch(NamedLog.Line::tellsOfAJournalApart);
  }

  private static boolean hasTheWords(NamedLog.Line line) {
    return line.text().contains("x.jnl");
  }

  private Path seed(String text) throws Exception {
    return Files.writeString(folder.resolve("seed"), text);
  }
}
