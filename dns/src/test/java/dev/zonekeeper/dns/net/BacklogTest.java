package dev.zonekeeper.dns.net;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class BacklogTest {
  private static final long SECOND = 1_000_000_000;

  private final Backlog backlog = new Backlog(0);

  @Test
  void afterAStandstillAllAreOldUntilNoneWaitsHoweverLongThatTakes() {
    assertThat(backlog.mayHaveWaited(4 * SECOND)).isFalse();

    assertThat(backlog.mayHaveWaited(10 * SECOND)).isTrue();
    backlog.wasEmpty(14 * SECOND);
    assertThat(backlog.mayHaveWaited(14 * SECOND)).as("once may be a mistake").isTrue();
    IntStream.range(0, 5).forEach(_ -> backlog.wasEmpty(14 * SECOND));
    assertThat(backlog.mayHaveWaited(15 * SECOND)).isFalse();
  }

  @Test
  void whoNeverLetsItGetEmptyMakesNoMoreOldThanItHolds() {
    assertThat(IntStream.range(0, 9_000).filter(_ -> backlog.mayHaveWaited(6 * SECOND)).count())
        .isBetween(4_097L, 4_100L);
  }

  @Test
  void itMayHaveBeenEmptyOnlyBeforeTheStandstill() {
    IntStream.range(0, 5).forEach(_ -> backlog.wasEmpty(0));
    backlog.wasEmpty(6 * SECOND);

    assertThat(backlog.mayHaveWaited(6 * SECOND)).isTrue();
  }
}
