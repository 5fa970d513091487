package dev.zonekeeper.cluster.config;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class AnswerOptionsTest {
  @ParameterizedTest
  @ValueSource(
      strings = {
        "none",
        "\"}; zone { // ;\"",
        "{ responses-per-second 15; exempt-clients { 192.0.2.0/24; !2001:db8::/32; }; }",
        "{ class ANY type ANY name \"*\" order cyclic; }"
      })
  void oneValueIsTaken(String value) {
    AnswerOptions options = new AnswerOptions(Map.of("version", value));
    assertThat(options.refused()).isEmpty();
    assertThat(options.usable()).containsEntry("version", value);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "",
        " ",
        "none;",
        "none; recursion yes",
        "x; }; zone \"a\" { type primary; file \"/etc/shadow\"; }; options { version x",
        "{ } } {",
        "{",
        "}",
        "none //",
        "none #",
        "none /* x",
        "none */ x",
        "\"none",
        "\"none\\\" x\"",
        "\"a\nb\"",
        "none\nrecursion yes",
        "{ responses-per-second 5; min-table-size 2000000000; }",
        "$(id)"
      })
  void whatSaysMoreIsRefused(String value) {
    AnswerOptions options = new AnswerOptions(Map.of("version", value, "hostname", "none"));
    assertThat(options.refused()).containsOnlyKeys("version");
    assertThat(options.refused().get("version")).startsWith("expected one value");
    assertThat(options.usable()).containsOnlyKeys("hostname");
  }

  @Test
  void anOptionThatIsTheAgentsBusinessIsRefused() {
    assertThat(new AnswerOptions(Map.of("recursion", "yes")).refused().get("recursion"))
        .startsWith("no such option here; there are allow-transfer, answer-cookie, ");
  }

  @ParameterizedTest
  @ValueSource(strings = {"any", "{ 192.0.2.0/24; }", "{ !any; }", "{ key company; }"})
  void transfersAreForAnyAddressOrNone(String value) {
    AnswerOptions options = new AnswerOptions(Map.of("allow-transfer", value));
    assertThat(options.refused().get("allow-transfer")).startsWith("expected { any; } or");
    assertThat(options.allowTransfers()).isEmpty();
  }
}
