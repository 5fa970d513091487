package dev.zonekeeper.agent.gateway;

import static dev.zonekeeper.agent.gateway.Wire.ZONE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.util.Set;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.Test;
import org.xbill.DNS.Name;

class ReadsTest {
  private volatile long now;
  private final Reads reads = new Reads(() -> now);

  @Test
  void aZoneIsReadUntilTheLastOfItsQueriesIsOver() {
    var first = reads.query(Set.of(ZONE, Name.root));
    var second = reads.query(Set.of(ZONE));

    first.close();
    assertThat(reads.areOf(ZONE)).isTrue();

    second.close();
    assertThat(reads.areOf(Name.root)).isFalse();
    assertThat(reads.areOf(ZONE)).isFalse();
  }

  @Test
  void andUntilNamedHasDoneWhatItHadWhenThatWasAnswered() throws Exception {
    var query = reads.query(Set.of(ZONE));
    var earlier = reads.query(Set.of());
    query.close();
    now = Reads.LONG.toNanos();

    try (var _ = reads.query(Set.of())) {
      assertThat(reads.areOf(ZONE)).isTrue();
      assertThat(reads.areOf(Name.root)).isFalse();
      assertThat(reads.await(ZONE)).isFalse();

      earlier.close();

      assertThat(reads.areOf(ZONE)).isFalse();
      assertThat(reads.await(ZONE)).isTrue();
    }
  }

  @Test
  void aShortTransferIsNotNoticed() {
    try (var _ = reads.transfer(ZONE)) {
      assertThat(reads.areOf(ZONE)).isFalse();

      now = Reads.SHORT.toNanos();

      assertThat(reads.areOf(ZONE)).isTrue();
    }
  }

  @Test
  void thoseThatBeginLaterAreNotWaitedFor() throws Exception {
    var first = reads.transfer(ZONE);
    now = -Reads.LONG.multipliedBy(100).toNanos(); // however slow this machine is
    FutureTask<Boolean> waited = new FutureTask<>(() -> reads.await(ZONE));
    Thread waiting = Thread.startVirtualThread(waited);
    await().until(() -> waiting.getState() == Thread.State.TIMED_WAITING);

    try (var _ = reads.transfer(ZONE)) {
      first.close();

      assertThat(waited.get()).isTrue();
    }
  }

  @Test
  void norIsOneThatHasLastedLong() throws Exception {
    try (var _ = reads.transfer(ZONE)) {
      now = Reads.LONG.toNanos();

      assertThat(reads.await(ZONE)).isFalse();
    }
  }
}
