package dev.zonekeeper.core;

import static dev.zonekeeper.core.Play.A;
import static dev.zonekeeper.core.Play.B;
import static dev.zonekeeper.core.Play.C;
import static dev.zonekeeper.core.Play.OLD_C;
import static dev.zonekeeper.core.Play.broken;
import static dev.zonekeeper.core.Play.healthy;
import static dev.zonekeeper.core.Play.lease;
import static dev.zonekeeper.core.Play.resyncing;
import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

/** Only a member in the in-sync set, with the incarnation written there, that is ready. */
class WhoMayTakeOverTest {

  @Test
  void anInSyncMemberTakesAFreeLeaseInItsNextEpoch() {
    Play b = Play.started(B).sees(lease(7).released().build()).nobodyKnowsMore();
    assertThat(b.role()).isEqualTo(new Role.Contending(false));
    assertThat(b.proposal().holder()).contains("b");
    assertThat(b.proposal().epoch()).isEqualTo(8);
    assertThat(b.proposal().revision()).isEqualTo(11);
    assertThat(b.proposalExpects()).contains(b.seen(lease(7).released().build()).version());
  }

  @Test
  void aMemberOutsideOfTheInSyncSetNeverTakesOver() {
    Play c = Play.started(C).sees(lease(7).released().inSync(A, B).build());
    c.afterMillis(60_000);
    c.sees(lease(7).released().inSync(A, B).build());
    assertThat(c.role()).isEqualTo(new Role.Following());
    assertThat(c.standing().why()).contains("not in the in-sync set [a, b]");
  }

  @Test
  void whoMayNotTakeOverDoesNotSayThatASilentHolderLeads() {
    Play c = Play.started(C).sees(lease(7).heldBy("a").inSync(A, B).build());
    assertThat(c.standing().why()).endsWith("a leads epoch 7");
    c.afterMillis(60_000);
    assertThat(c.standing().why()).endsWith("it does not hear a, who has the lease of epoch 7");
  }

  @Test
  void aMemberThatLostItsDiskIsNotInSyncWhateverItsNameIs() {
    Play c = Play.started(C).sees(lease(7).released().inSync(A, OLD_C).build());
    assertThat(c.role()).isEqualTo(new Role.Following());
    assertThat(c.proposes()).isFalse();
    assertThat(c.standing().why()).contains("[a, c] with the data it has now");
  }

  @Test
  void aHolderThatLostItsDiskDoesNotResumeItsLease() {
    Play c = Play.started(C).sees(lease(7).heldBy("c").inSync(A, OLD_C).build());
    assertThat(c.role()).isEqualTo(new Role.Following());
    assertThat(c.standing().why()).endsWith("the lease of epoch 7 names it from a former life");
  }

  @Test
  void aMemberInTheMiddleOfAFullTransferDoesNotTakeOver() {
    Play b = Play.started(B).on(resyncing()).sees(lease(7).released().build()).nobodyKnowsMore();
    assertThat(b.role()).isEqualTo(new Role.Following());
    assertThat(b.standing().why()).contains("a full transfer is under way");
  }

  /** A frozen leader does not end it for half a minute. */
  @Test
  void aFullTransferFromALeaderThatNobodyHearsIsBrokenOff() {
    Play b = Play.follower(B, lease(7).build()).on(resyncing()).afterMillis(750);
    assertThat(b.did()).containsExactly(new Action.AskOpinions(7));

    b.hearsOpinion("c", 7, false).afterMillis(190);

    assertThat(b.did()).contains(new Action.EndTransfers());
    assertThat(b.role()).isEqualTo(new Role.Following());
    assertThat(b.on(healthy(7)).role()).isEqualTo(new Role.Contending(false));
  }

  @Test
  void aMemberWhoseNamedDoesNotAnswerDoesNotTakeOver() {
    Play b = Play.started(B).on(broken()).sees(lease(7).released().build());
    assertThat(b.role()).isEqualTo(new Role.Following());
    assertThat(b.standing().why()).contains("named does not answer");
  }

  @Test
  void aMemberTakesOverAsSoonAsItIsReadyAgain() {
    Play b = Play.started(B).on(resyncing()).sees(lease(7).released().build()).nobodyKnowsMore();
    b.on(healthy(7));
    assertThat(b.role()).isEqualTo(new Role.Contending(false));
  }

  @Test
  void aMemberThatHasNotReadTheLeaseDoesNothingButReadIt() {
    Play b = Play.started(B, Play.SETTINGS, Memory.of(lease(7).released().build()));
    b.afterMillis(60_000);
    assertThat(b.role()).isEqualTo(new Role.Following());
    assertThat(b.did()).containsExactly(new Action.ReadLease());
  }

  @Test
  void aTakeoverLeavesTheOldLeaderOutWhenEnoughAreLeft() {
    Play b = Play.follower(B, lease(7).inSync(A, B, C).build());
    b.on(new Event.LeaderUnreachable()).hearsOpinion("c", 7, false);
    assertThat(b.proposal().inSync()).containsExactlyInAnyOrder(B, C);
  }

  @Test
  void aTakeoverKeepsTheOldLeaderInSyncWhenTooFewWouldBeLeft() {
    Play b = Play.follower(B, lease(7).inSync(A, B).build());
    b.on(new Event.LeaderUnreachable()).hearsOpinion("c", 7, false);
    assertThat(b.proposal().inSync()).containsExactlyInAnyOrder(A, B);
  }

  @Test
  void aTakeoverOfAReleasedLeaseKeepsEverybodyInSync() {
    Play b = Play.started(B).sees(lease(7).released().handoverTo("b").build()).nobodyKnowsMore();
    assertThat(b.proposal().inSync()).containsExactlyInAnyOrder(A, B, C);
  }

  @Test
  void theNewLeaseCarriesNoWishToHandOver() {
    Play b = Play.started(B).sees(lease(7).released().handoverTo("b").build()).nobodyKnowsMore();
    assertThat(b.proposal().handoverTo()).isEmpty();
  }

  @Test
  void aContenderThatWasSlowerFollowsTheOneThatWasFaster() {
    Play b = Play.started(B).sees(lease(7).released().build());
    b.writeConflict(lease(9).heldBy("c").revision(11).build());
    assertThat(b.role()).isEqualTo(new Role.Following());
    assertThat(b.standing().leaderName()).contains("c");
    assertThat(b.standing().knownEpoch()).isEqualTo(9);
  }

  @Test
  void theWinnerRemembersTheLeaseTellsItsCommittersAndOnlyThenPromotes() {
    Play b = Play.started(B).sees(lease(7).released().build()).nobodyKnowsMore().writeApplied();
    assertThat(b.role()).isEqualTo(new Role.Promoting(8));
    assertThat(b.did())
        .containsExactly(
            new Action.Remember(Memory.of(b.proposal())),
            new Action.WaitFor(java.util.Set.of(A, C), 2),
            new Action.Promote(8));
    assertThat(b.on(new Event.Promoted(8)).did()).contains(new Action.TakeWrites(8));
    assertThat(b.role()).isEqualTo(new Role.Leading(8));
  }

  @Test
  void aPromotionOfAnEarlierEpochDoesNotCount() {
    Play b = Play.started(B).sees(lease(7).released().build()).nobodyKnowsMore().writeApplied();
    b.on(new Event.Promoted(7));
    assertThat(b.role()).isEqualTo(new Role.Promoting(8));
  }
}
