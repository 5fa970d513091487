package dev.zonekeeper.operator.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.zonekeeper.agent.named.Checkconf;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class OptionCheckTest {
  private static Optional<String> refusal(String name, String value) throws Exception {
    return OptionCheck.inWords("options", OptionCheck.refused(Map.of(name, value)));
  }

  @Test
  void whatNamedTakesIsTaken() throws Exception {
    assertThat(refusal("rate-limit", "{ responses-per-second 15; }")).isEmpty();
    assertThat(refusal("version", "none")).isEmpty();
  }

  @Test
  void whatNamedRefusesIsRefusedInItsWords() throws Exception {
    assumeTrue(Checkconf.installed().isPresent(), "BIND is not installed");

    assertThat(refusal("rate-limit", "{ responses-per-second many; }"))
        .hasValueSatisfying(why ->
            assertThat(why)
                .startsWith("options.rate-limit: named refuses it: ")
                .contains("'many'")
                .doesNotContain("/dev/stdin"));
  }

  @ParameterizedTest
  @ValueSource(strings = {"{ include \"/etc/passwd\"; }", "{INCLUDE\"/etc/passwd\";}"})
  void noValueMakesNamedReadAFile(String value) throws Exception {
    assertThat(refusal("rate-limit", value))
        .hasValueSatisfying(why -> assertThat(why).contains("expected one value"));
  }

  @Test
  void noValueCanSayMoreThanItsOption() throws Exception {
    assertThat(refusal("version", "none; }; controls { "))
        .hasValueSatisfying(
            why -> assertThat(why).startsWith("options.version: expected one value"));
    assertThat(refusal("recursion", "yes"))
        .hasValueSatisfying(
            why -> assertThat(why).startsWith("options.recursion: no such option here"));
  }
}
