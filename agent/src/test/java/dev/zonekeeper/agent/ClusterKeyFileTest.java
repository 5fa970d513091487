package dev.zonekeeper.agent;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.zonekeeper.agent.named.NamedConf;
import dev.zonekeeper.dns.TsigKey;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ClusterKeyFileTest {
  private static final TsigKey GOOD = TsigKey.generate("good", new SecureRandom());

  @TempDir Path folder;
  private final List<String> told = new ArrayList<>();
  private final ClusterKeyFile keys = new ClusterKeyFile(_ -> true, told::add);

  @ParameterizedTest
  @ValueSource(strings = {"two..dots", NamedConf.AGENT_KEY, "good"})
  void aMemberStartsWithoutABadSecondKeyAndOneThatRunsRefusesTheFile(String name) throws Exception {
    Path file = file(GOOD.statement() + called(name));

    assertThat(keys.load(file).all()).containsExactly(GOOD);
    assertThatThrownBy(() -> keys.load(file)).isInstanceOf(IOException.class);
    assertThat(told).hasSize(2);
  }

  @Test
  void twoKeysOfOneNameAreExplained() throws IOException {
    Path file = file(GOOD.statement() + called("good"));
    keys.load(file);

    assertThatThrownBy(() -> keys.load(file))
        .hasMessage(file + ": good. is the name of two different keys; give the new one another");
  }

  @Test
  void aNewKeyMustLeaveRoomForTheLongestSoaRecord() throws IOException {
    keys.load(file(GOOD.statement()));
    String strong = called("k".repeat(31)).replace("sha256", "sha512");

    assertThat(keys.load(file(GOOD.statement() + called("k".repeat(62)))).all()).hasSize(2);
    assertThatThrownBy(() -> keys.load(file(GOOD.statement() + called("k".repeat(63)))))
        .hasMessageContaining("1 character(s) too long for hmac-sha256");
    assertThatThrownBy(() -> keys.load(file(GOOD.statement() + strong)))
        .hasMessageContaining("1 character(s) too long for hmac-sha512");
  }

  @Test
  void oneThatDoesNotIsToldOfAtTheStartAndCanBeChanged() throws IOException {
    String old = called("k".repeat(63));

    assertThat(keys.load(file(old)).all()).hasSize(1);
    assertThat(keys.load(file(old + GOOD.statement())).all()).hasSize(2).endsWith(GOOD);
    assertThat(told).singleElement().asString().contains("too long");
  }

  @Test
  void whoStartsWithItAndAnotherSignsAsThoseWhoHaveRefusedIt() throws IOException {
    Path file = file(called("k".repeat(63)) + GOOD.statement());

    assertThat(keys.load(file).first()).isEqualTo(GOOD);
    assertThat(keys.load(file).first()).isEqualTo(GOOD);
  }

  @Test
  void withoutAGoodKeyItDoesNotStart() {
    assertThatThrownBy(() -> keys.load(file(called("two..dots"))))
        .hasMessageContaining("cluster.key: ");
    assertThatThrownBy(() -> keys.load(file("")))
        .hasMessageEndingWith("expected a key, found none");
  }

  private static String called(String name) {
    return TsigKey.generate("other-key", new SecureRandom()).statement().replace("other-key", name);
  }

  private Path file(String content) throws IOException {
    return Files.writeString(folder.resolve("cluster.key"), content);
  }
}
