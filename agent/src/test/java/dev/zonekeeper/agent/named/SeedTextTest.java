package dev.zonekeeper.agent.named;

import static dev.zonekeeper.agent.named.NamedFixture.LIMIT;
import static dev.zonekeeper.agent.named.NamedFixture.ZONE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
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

  @ParameterizedTest
  @ValueSource(strings = {"()", "( ", "()\t\"", "(; nothing\n  ", "(\n)"})
  void aDirectiveIsFoundWhereNamedFindsIt(String before) throws Exception {
    Path seed = seed(before + "$INCLUDE /etc/hostname\n");

    assertThatThrownBy(() -> SeedText.check(seed)).hasMessageContaining("write it in full");
  }

  @Test
  void butNotInACommentOrARecord() throws Exception {
    SeedText.check(seed(";$INCLUDE a\n ; $GENERATE b\nc TXT $INCLUDE\n"));
  }

  @ParameterizedTest
  @CsvSource({"$include, more", "$GENERATE, 1-3 host_$ A 192.0.2.$"})
  void aSeedThatIsNotWrittenInFullIsRefused(String directive, String rest) throws Exception {
    Path seed = Files.writeString(folder.resolve("seed"), "$TTL 60\n" + directive + " " + rest);

    assertThatThrownBy(() -> SeedText.check(seed)).hasMessageContaining(directive);
  }

  @Test
  void aSeedWithHundredsOfTypesIsRefused() throws Exception {
    StringBuilder text = new StringBuilder();
    for (int i = 0; i < 2 * SeedText.MOST_NUMBERED_TYPES; i++) {
      text.append("a (type%d)\\# 0\n".formatted(1000 + i / 2));
    }
    Path seed = Files.writeString(folder.resolve("seed"), text);
    SeedText.check(seed);

    Files.writeString(seed, text + "a\tTYPE999\t\\# 0\n");

    assertThatThrownBy(() -> SeedText.check(seed))
        .hasMessageContaining("more than 500 different types");
  }

  /** As in {@code "seed": "seeds/"}, whose file's name was forgotten. */
  @Test
  void aSeedThatIsAFolderIsRefusedAsAnyThatCannotBeRead() {
    assertThatThrownBy(() -> SeedText.check(folder))
        .isInstanceOf(IOException.class)
        .hasMessage(folder + " is not there, or is no file");
  }

  @Test
  void aCommentMayEndInABackslash() throws Exception {
    SeedText.check(seed("a TXT \"b\\\\\"\n; c\\\n"));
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
