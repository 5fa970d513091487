package dev.zonekeeper.elect;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ArgumentsTest {
  private static Arguments parse(String... words) {
    return Arguments.parse(
        List.of(words), Map.of("LEASE_NAME", "a", "LEASE_DURATION_SECONDS", "", "POD_NAME", "p"));
  }

  @Test
  void an_option_counts_before_its_variable_and_that_before_what_is_usual() {
    Arguments given = parse("--lease", "b", "--retry-period=0.5");

    assertThat(given.get(Option.LEASE)).isEqualTo(Optional.of("b"));
    assertThat(given.get(Option.NAME)).isEqualTo(Optional.of("p"));
    assertThat(given.get(Option.HTTP)).isEmpty();
    assertThat(given.seconds(Option.RETRY_PERIOD)).isEqualTo(Duration.ofMillis(500));
    assertThat(given.seconds(Option.LEASE_DURATION)).isEqualTo(Duration.ofSeconds(15));

    Arguments byVariable = Arguments.parse(List.of(), Map.of("LEASE_RETRY_PERIOD_SECONDS", "3"));
    assertThat(byVariable.seconds(Option.RETRY_PERIOD)).isEqualTo(Duration.ofSeconds(3));
  }

  @Test
  void what_the_program_is_given_is_not_looked_at() {
    Arguments given = parse("--on-lead=a=b c", "--", "program", "--lease", "x", "--", "@y", "");

    assertThat(given.get(Option.ON_LEAD)).isEqualTo(Optional.of("a=b c"));
    assertThat(given.get(Option.LEASE)).isEqualTo(Optional.of("a"));
    assertThat(given.command()).containsExactly("program", "--lease", "x", "--", "@y", "");
    assertThat(parse().command()).isEmpty();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          --leese a              | there is no option --leese
          --lease a --lease b    | --lease is there twice
          --lease -- sleep       | --lease: its value is missing: NAME
          --lease                | --lease: its value is missing: NAME
          --lease=               | --lease: its value is missing: NAME
          --lease a --           | the program is missing after --; for one that runs anyway, leave -- out
          --lease a sleep 5      | write -- before the program: -- sleep 5
          """)
  void what_is_wrong_is_said(String words, String why) {
    assertThatThrownBy(() -> parse(words.split(" "))).hasMessage(why);
  }

  @Test
  void each_option_is_explained() {
    assertThat(Option.help())
        .contains(List.of(Option.values()).stream().map(option -> option.word).toList());
    for (String wrong : List.of("soon", "15d", "-1", "1e9", "0x1p3", "NaN")) {
      assertThatThrownBy(() -> parse("--stop-within", wrong).seconds(Option.STOP_WITHIN))
          .hasMessage("--stop-within: not a number of seconds: " + wrong);
    }
  }
}
