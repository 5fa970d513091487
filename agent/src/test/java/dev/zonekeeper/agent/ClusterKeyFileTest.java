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
