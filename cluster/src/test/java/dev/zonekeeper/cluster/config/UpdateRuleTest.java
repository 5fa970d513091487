package dev.zonekeeper.cluster.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class UpdateRuleTest {
  @Test
  void a_long_one_is_taken_and_a_huge_one_refused() {
    String rule = "zonesub" + " A".repeat(1_900);
    assertThat(UpdateRule.wished(rule)).isEqualTo(rule);
    assertThatIllegalArgumentException()
        .isThrownBy(() -> UpdateRule.wished(rule.repeat(20)))
        .withMessageContaining("at most 4000");
  }

  @ParameterizedTest
  @ValueSource(strings = {"", " a", "a ", "a  b", "a;", "a\nb", "a //", "a /*", "a #"})
  void what_is_not_plain_words_is_refused(String rule) {
    assertThatIllegalArgumentException().isThrownBy(() -> UpdateRule.wished(rule));
  }
}
