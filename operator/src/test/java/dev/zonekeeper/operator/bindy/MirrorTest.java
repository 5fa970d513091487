package dev.zonekeeper.operator.bindy;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class MirrorTest {
  @ParameterizedTest
  @CsvSource({"2, true, True", "1, true, ''", "2, false, ''"})
  void ready_counts_only_for_what_is_declared_now(int observed, boolean isLatest, String ready) {
    GenericKubernetesResource ours = new GenericKubernetesResource();
    ours.setMetadata(new ObjectMetaBuilder().withGeneration(2L).build());
    ours.setAdditionalProperty(
        "status",
        Map.of("observedGeneration", observed, "conditions", List.of(Map.of("status", "True"))));
    Mirror.Seen seen = new Mirror.Seen(ours, isLatest);

    assertThat(seen.ready(seen.status()).path("status").asText()).isEqualTo(ready);
  }
}
