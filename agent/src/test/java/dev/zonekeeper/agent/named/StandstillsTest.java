package dev.zonekeeper.agent.named;

import static dev.zonekeeper.agent.named.NamedFixture.LIMIT;
import static dev.zonekeeper.agent.named.NamedFixture.ZONE;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.zonekeeper.dns.net.NotSentException;
import java.time.Duration;
import java.util.concurrent.Callable;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.xbill.DNS.Name;

class StandstillsTest {
  private final Standstills standstills = new Standstills(Duration.ofDays(1));

  @Test
  void changesWaitForTheLastWritingOfTheirZoneAlone() throws Exception {
    var first = standstills.writing(ZONE);
    var second = standstills.writing(ZONE);
    first.close();

    standstills.change(Name.root, Duration.ZERO).close();
    assertThatThrownBy(() -> standstills.change(ZONE, Duration.ZERO))
        .isInstanceOf(NotSentException.class);

    assertWaitsFor(second, () -> standstills.change(ZONE, Duration.ofDays(1)));
  }

  @Test
  void aChangeThatNeverEndsKeepsNoZoneFromBeingWritten() throws Exception {
    Standstills impatient = new Standstills(Duration.ofMillis(1));
    try (var _ = impatient.change(ZONE, Duration.ZERO)) {
      impatient.writing(ZONE).close();

      impatient.change(ZONE, Duration.ZERO).close();
    }
  }

  @Test
  void aWritingWaitsForChangesUnderWay() throws Exception {
    assertWaitsFor(standstills.change(ZONE, Duration.ZERO), () -> standstills.writing(ZONE));
  }

  @Test
  void writingsAndChangesOfRoleWaitForEachOther() throws Exception {
    assertWaitsFor(standstills.writing(ZONE), standstills::changeOfRole);
    assertWaitsFor(standstills.changeOfRole(), () -> standstills.writing(ZONE));
  }

  private static void assertWaitsFor(Standstills.Turn first, Callable<Standstills.Turn> second)
      throws Exception {
    var next = new FutureTask<>(second);
    Thread waiting = Thread.ofVirtual().start(next);
    await().until(() -> waiting.getState() == Thread.State.TIMED_WAITING);
    first.close();
    next.get(LIMIT.toSeconds(), TimeUnit.SECONDS).close();
  }
}
