package dev.zonekeeper.operator.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.Set;
import org.junit.jupiter.api.Test;

class AbsencesTest {
  private static final Instant FIRST = Instant.parse("2026-01-01T00:00:00Z");
  private static final Instant LATER = FIRST.plus(Absences.LONG).plusSeconds(1);

  private final Absences absences = new Absences();

  @Test
  void only_a_pod_that_was_missing_at_each_look_cannot_be_made() {
    assertThat(absences.lasting("demo", Set.of("a", "b"), FIRST)).isEmpty();
    assertThat(absences.lasting("demo", Set.of("a"), FIRST.plusSeconds(2))).isEmpty();

    assertThat(absences.lasting("demo", Set.of("a", "b"), LATER)).containsExactly("a");
    assertThat(absences.lasting("other", Set.of("a"), LATER)).isEmpty();
  }

  @Test
  void nothing_is_remembered_when_all_were_there() {
    assertThat(absences.lasting("demo", Set.of("a"), FIRST)).isEmpty();
    absences.none("demo");

    assertThat(absences.lasting("demo", Set.of("a"), LATER)).isEmpty();
  }
}
