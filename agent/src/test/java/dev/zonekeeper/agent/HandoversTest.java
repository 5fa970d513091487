package dev.zonekeeper.agent;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class HandoversTest {
  private final Handovers handovers = new Handovers();

  @Test
  void aRequestThatHasNotEndedTheTermMayBeMadeAgain() {
    handovers.asked("first", 4);

    assertThat(handovers.had("first", 4)).isFalse();
    assertThat(handovers.hadAny(4)).isFalse();
  }

  @Test
  void whoHasHadTheLeadGetsItAgainOnlyInAnotherLife() {
    handovers.asked("first", 4);

    assertThat(handovers.had("first", 7)).isTrue();
    assertThat(handovers.had("second", 7)).isFalse();
  }

  @Test
  void andInThreeAtMost() {
    handovers.asked("first", 4);
    handovers.asked("second", 7);
    handovers.asked("third", 10);

    assertThat(handovers.areUsedUp(10)).isFalse();
    assertThat(handovers.areUsedUp(13)).isTrue();
  }
}
