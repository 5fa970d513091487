package dev.zonekeeper.operator.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.time.Instant;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RelapsesTest {
  /** A letter is a look, one a minute: R ready, u not, v another pod that is not, - no look. */
  @ParameterizedTest
  @CsvSource({
    "uRuRuRu, true",
    "uuuuuuu, true",
    "uRuRu, false",
    "uRuRuRuR, false",
    "uuRRRuuu, false",
    "u------u, false",
    "uuuuuuv, false"
  })
  void a_pod_is_stuck_that_was_never_ready_for_long_in_five_minutes(String looks, boolean is) {
    Relapses relapses = new Relapses();
    Instant now = Instant.parse("2026-01-01T00:00:00Z");
    boolean isStuck = false;

    for (int i = 0; i < looks.length(); i++) {
      char look = looks.charAt(i);
      now = now.plusSeconds(60);
      isStuck = look != '-' && relapses.isStuck(pod(look), now);
    }

    assertThat(isStuck).isEqualTo(is);
  }

  private static Pod pod(char look) {
    return Serialization.unmarshal(
        """
        metadata: {name: demo-primary-0, uid: %s}
        status: {conditions: [{type: Ready, status: "%s"}]}
        """
            .formatted(look == 'v' ? "second" : "first", look == 'R' ? "True" : "False"),
        Pod.class);
  }
}
