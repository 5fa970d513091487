package dev.zonekeeper.operator;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.zonekeeper.cluster.config.ConfigException;
import dev.zonekeeper.operator.OperatorSettings.Election;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class OperatorSettingsTest {
  private static OperatorSettings with(String name, String value) throws ConfigException {
    Map<String, String> environment =
        new HashMap<>(Map.of("POD_NAME", "it-0", "POD_NAMESPACE", "home", "OPERATOR_IMAGE", "it"));
    environment.put(name, value);
    return OperatorSettings.of(environment);
  }

  @Test
  void replicas_elect_in_their_own_namespace_with_the_usual_times() throws ConfigException {
    assertThat(with("LEASE_NAMESPACE", "").election())
        .contains(
            new Election(
                "zonekeeper-operator",
                "home",
                Duration.ofSeconds(15),
                Duration.ofSeconds(10),
                Duration.ofSeconds(2)));
  }

  /** Network policies let the operator in by the namespace that it is in. */
  @Test
  void a_lease_elsewhere_does_not_move_the_operator() throws ConfigException {
    OperatorSettings settings = with("LEASE_NAMESPACE", "leases");

    assertThat(settings.namespace()).isEqualTo("home");
    assertThat(settings.election().map(Election::namespace)).contains("leases");
  }

  @ParameterizedTest
  @CsvSource({
    "POD_NAME, ''",
    "ENABLE_LEADER_ELECTION, yes",
    "LEASE_DURATION_SECONDS, 15s",
    "LEASE_RENEW_DEADLINE_SECONDS, 15"
  })
  void a_variable_that_is_wrong_is_named(String name, String value) {
    assertThatThrownBy(() -> with(name, value))
        .isInstanceOf(ConfigException.class)
        .hasMessageStartingWith(name);
  }
}
