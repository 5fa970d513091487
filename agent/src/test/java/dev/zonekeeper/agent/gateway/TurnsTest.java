package dev.zonekeeper.agent.gateway;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.zonekeeper.agent.gateway.Answer.Later;
import dev.zonekeeper.dns.net.NotSentException;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
class TurnsTest {
  private static final Duration LONG = Duration.ofDays(1);
  private static final Answer DONE = new Answer.Sent();
  private static final Answer TURNED_AWAY = Answer.notTaken("too many");

  /** Those with the same first letter are a group. */
  private final Turns<String, Character> turns = new Turns<>(1, 2, 2);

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
  void aGroupHasOnlySoManyAtWorkAndWhoWaitsThereComesFirst() throws Exception {
    Later first = beginWork("a1");
    Later second = beginWork("a2");
    Later ofThird = (Later) take("a3", LONG, _ -> DONE);
    Later ofFirst = (Later) take("a1", LONG, _ -> DONE);

    assertThat(take("b", LONG, _ -> DONE)).isSameAs(DONE);
    first.next().take();
    assertThat(ofThird.event()).isDone();
    assertThat(ofFirst.event()).isNotDone();
    assertThat(turns.inFlight()).isEqualTo(2);

    assertThat(ofThird.next().take()).isSameAs(DONE);
    assertThat(ofFirst.event()).isDone();
    assertThat(ofFirst.next().take()).isSameAs(DONE);
    second.next().take();
    assertNobodyIsLeft();
  }

  @Test
  void whoGivesUpInTheLineOfItsGroupLetsTheNextOfItsOwnStandThere() throws Exception {
    Later first = beginWork("a1");
    Later second = beginWork("a2");
    Later impatient = (Later) take("a3", Duration.ZERO, _ -> DONE);
    Later patient = (Later) take("a3", LONG, _ -> DONE);

    assertThat(take("a4", LONG, _ -> DONE)).isSameAs(TURNED_AWAY);
    assertThat(impatient.next().take()).isSameAs(TURNED_AWAY);
    assertThat(patient.event()).isNotDone();

    first.next().take();
    assertThat(patient.next().take()).isSameAs(DONE);
    second.next().take();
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
    return beginWork("a");
  }

  private Later beginWork(String whose) throws NotSentException, InterruptedException {
    return (Later) take(whose, LONG, _ -> take(whose, LONG, _ -> DONE));
  }

  private Answer take(String whose, Duration atMost, Turns.Work work)
      throws NotSentException, InterruptedException {
    return turns.take(whose, whose.charAt(0), atMost, work, () -> TURNED_AWAY);
  }

  private void assertNobodyIsLeft() {
    assertThat(turns.inFlight()).isZero();
    assertThat(turns.waiting()).isZero();
    assertThat(turns.greediest("nobody")).isEqualTo("nobody");
  }
}
