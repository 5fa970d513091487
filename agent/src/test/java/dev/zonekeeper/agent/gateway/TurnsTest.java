package dev.zonekeeper.agent.gateway;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.zonekeeper.agent.gateway.Answer.Later;
import dev.zonekeeper.dns.net.NotSentException;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
class TurnsTest {
  private static final Duration LONG = Duration.ofDays(1);
  private static final Answer DONE = new Answer.Sent();
  private static final Answer TURNED_AWAY = Answer.notTaken("too many");

  private final Turns<String> turns = new Turns<>(1, 2);

  @Test
  void thoseThatWaitComeInTheirOrderAndHoldUpNobodyElse() throws Exception {
    Later atWork = beginWork();
    Later second = (Later) take("a", LONG, _ -> DONE);
    Later third = (Later) take("a", LONG, _ -> DONE);

    assertThat(take("b", LONG, _ -> DONE)).isSameAs(DONE);
    assertThat(turns.greediest("b")).isEqualTo("a");
    assertThat(second.event()).isNotDone();

    atWork.next().take();
    assertThat(second.event()).isDone();
    assertThat(third.event()).isNotDone();
    assertThat(second.next().take()).isSameAs(DONE);
    assertThat(third.event()).isDone();
    assertThat(third.next().take()).isSameAs(DONE);
    assertNobodyIsLeft();
  }

  @Test
  void onlySoManyWait() throws Exception {
    beginWork();
    take("a", LONG, _ -> DONE);
    take("a", LONG, _ -> DONE);

    assertThat(take("a", LONG, _ -> DONE)).isSameAs(TURNED_AWAY);
    assertThat(turns.waiting()).isEqualTo(2);
  }

  @Test
  void oneThatHasWaitedForTooLongIsTurnedAway() throws Exception {
    Later atWork = beginWork();
    Later impatient = (Later) take("a", Duration.ZERO, _ -> DONE);

    impatient.event().toCompletableFuture().get();

    assertThat(impatient.next().take()).isSameAs(TURNED_AWAY);
    atWork.next().take();
    assertNobodyIsLeft();
  }

  @Test
  void whoLeavesEarlyMakesRoomOnce() throws Exception {
    take(
        "a",
        LONG,
        leave -> {
          leave.run();
          beginWork();
          return DONE;
        });

    assertThat(take("a", LONG, _ -> DONE)).isInstanceOf(Later.class);
  }

  @Test
  void workThatFailsMakesRoomToo() throws Exception {
    Later atWork = beginWork();
    Later failing =
        (Later)
            take(
                "a",
                LONG,
                _ -> {
                  throw new NotSentException("gone");
                });
    atWork.next().take();

    assertThatThrownBy(failing.next()::take).isInstanceOf(NotSentException.class);
    assertNobodyIsLeft();
  }

  /** It lasts until its next step is taken. */
  private Later beginWork() throws NotSentException, InterruptedException {
    return (Later) take("a", LONG, _ -> new Later(new CompletableFuture<>(), () -> DONE));
  }

  private Answer take(String whose, Duration atMost, Turns.Work work)
      throws NotSentException, InterruptedException {
    return turns.take(whose, atMost, work, () -> TURNED_AWAY);
  }

  private void assertNobodyIsLeft() {
    assertThat(turns.inFlight()).isZero();
    assertThat(turns.waiting()).isZero();
    assertThat(turns.greediest("nobody")).isEqualTo("nobody");
  }
}
