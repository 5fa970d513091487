package dev.zonekeeper.operator.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Pods are letters, from number 0 on: O is old and N is new, in lower case if it is not ready, and
 * a hyphen is none, and _ none for long. x is old and has not been ready for long. H and M are an
 * old and a new one that pass for ready and are out of sync, as on a node that hangs. The other
 * ready ones are in sync, and so is number 0.
 */
class RolloutTest {
  private static final Instant NOW = Instant.parse("2026-01-01T00:00:00Z");

  @ParameterizedTest
  @CsvSource({
    "OOO, pvc, 2",
    "O, pvc, 0",
    "O--, emptyDir, 1",
    "OxN, pvc, 1",
    "OoN, pvc, 2",
    "nNN, pvc, 2",
    "xOO, pvc, 0",
    "ooo, pvc, 0",
    "ooo, emptyDir, 1",
    "-OO, emptyDir, 2",
    "__O, pvc, 0",
    "--O, emptyDir, 3",
    "__O, emptyDir, 3",
    "O__, emptyDir, 1",
    "HO, emptyDir, 2",
    "OMN, pvc, 3"
  })
  void a_change_begins_with_the_last_pod_and_those_that_it_may_mend(
      String pods, String storage, int partition) {
    assertThat(rollout(pods, storage, 0, 1).first()).isEqualTo(partition);
  }

  @ParameterizedTest
  @CsvSource({
    "OOn, pvc, 2, 2",
    "oOn, pvc, 2, 2",
    "OO-, pvc, 2, 2",
    "OOO, pvc, 2, 2",
    "ONn, pvc, 1, 1",
    "OON, pvc, 2, 1",
    "oON, pvc, 2, 0",
    "oON, emptyDir, 2, 1",
    "ONN, emptyDir, 1, 0",
    "NNN, pvc, 2, 0",
    "NN, pvc, 2, 0",
    "nNN, emptyDir, 0, 0",
    "OOO, pvc, 0, 0",
    "oOO, pvc, 2, 2",
    "xOO, pvc, 2, 0",
    "xOn, pvc, 2, 2",
    "--O, pvc, 2, 2",
    "__O, pvc, 2, 0",
    "OO_, pvc, 2, 2",
    "_On, pvc, 2, 2",
    "nnO, emptyDir, 0, 3",
    "--O, emptyDir, 3, 3",
    "NNO, emptyDir, 3, 2",
    "-OO, pvc, 0, 0",
    "noO, pvc, 0, 0",
    "nOO, pvc, 0, 3",
    "noO, pvc, 3, 3",
    "NOO, pvc, 3, 2",
    "NON, pvc, 2, 1",
    "OM, emptyDir, 1, 1",
    "OOM, pvc, 2, 2",
    "HON, pvc, 2, 2",
    "OHO, pvc, 3, 3",
    "OOO, pvc, 3, 2",
    "nHO, pvc, 0, 3"
  })
  void it_goes_on_when_the_new_ones_are_ready(String pods, String storage, int now, int next) {
    assertThat(rollout(pods, storage, now, 1).next()).isEqualTo(next);
  }

  @Test
  void not_by_the_revision_of_the_change_before() {
    assertThat(rollout("NNN", "pvc", 2, 2).next()).isEqualTo(2);
  }

  private static Rollout rollout(String pods, String storage, int partition, int generation) {
    StatefulSet set =
        Serialization.unmarshal(
            """
            metadata: {name: demo-primary, generation: %d}
            spec:
              replicas: %d
              volumeClaimTemplates: [%s]
              updateStrategy: {rollingUpdate: {partition: %d}}
            status: {observedGeneration: 1, updateRevision: new}
            """
                .formatted(generation, pods.length(), storage.equals("pvc") ? "{}" : "", partition),
            StatefulSet.class);
    List<Pod> all =
        IntStream.range(0, pods.length())
            .filter(i -> Character.isLetter(pods.charAt(i)))
            .mapToObj(i -> pod(i, pods.charAt(i)))
            .toList();
    Set<String> unmade =
        IntStream.range(0, pods.length())
            .filter(i -> pods.charAt(i) == '_')
            .mapToObj(i -> "demo-primary-" + i)
            .collect(Collectors.toSet());
    Set<String> inSync =
        IntStream.range(0, pods.length())
            .filter(i -> "ON".indexOf(pods.charAt(i)) >= 0 || (i == 0 && pods.charAt(i) != 'H'))
            .mapToObj(i -> "demo-primary-" + i)
            .collect(Collectors.toSet());
    return new Rollout(set, all, inSync, unmade, NOW);
  }

  private static Pod pod(int number, char letter) {
    return Serialization.unmarshal(
        """
        metadata: {name: demo-primary-%d, labels: {controller-revision-hash: %s}}
        status: {conditions: [{type: Ready, status: "%s", lastTransitionTime: "%s"}]}
        """
            .formatted(
                number,
                "nNM".indexOf(letter) >= 0 ? "new" : "old",
                Character.isUpperCase(letter) ? "True" : "False",
                NOW.minusSeconds(letter == 'x' ? 301 : 299)),
        Pod.class);
  }
}
