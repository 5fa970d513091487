package dev.zonekeeper.core;

import static dev.zonekeeper.core.Play.A;
import static dev.zonekeeper.core.Play.B;
import static dev.zonekeeper.core.Play.C;
import static dev.zonekeeper.core.Play.claim;
import static dev.zonekeeper.core.Play.fresh;
import static dev.zonekeeper.core.Play.healthy;
import static dev.zonekeeper.core.Play.lease;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.Optional;
import org.junit.jupiter.api.Test;

/** The lease store was restored from a backup: the lease that it holds is older than the last. */
class RestoredLeaseTest {

  private static Claim knowing(long epoch, Claim c) {
    return new Claim(
        c.id(),
        c.fresh(),
        c.healthy(),
        c.ready(),
        c.leading(),
        c.contending(),
        c.lastLease(),
        epoch,
        c.wantedPrimaries(),
        c.progress());
  }

  /** The leader of epoch 7, which was to renew its lease and found this one. */
  private static Play leaderThatFinds(Lease old) {
    return Play.leader(A, A, B).afterMillis(1000).writeConflict(old);
  }

  @Test
  void whoComesBackToItsOwnLeaseAsksFirstAndIsToldOfTheNewerOne() {
    Lease old = lease(4).heldBy("a").build();
    Play a = Play.started(A, Play.SETTINGS, Memory.of(old)).sees(old);
    assertThat(a.did()).contains(new Action.AskOpinions(4));

    a.hearsOpinion("b", 4, false).hearsOpinion("c", 9, false).sees(old).afterMillis(200);

    assertThat(a.role()).isEqualTo(new Role.Following());
    assertThat(a.did()).contains(new Action.AskClaims());
  }

  /** Its own lease has come back, and its named has died meanwhile. */
  @Test
  void aLeaderThatWakesUpAndHandsOverDoesNotTakeTheLeaseBackBeforeItHasAsked() {
    Play a = Play.leader(A, A, B, C).hears(B).on(Play.broken());
    a.on(new Event.Drained(7)).writeApplied().on(new Event.Demoted()).on(Play.healthy(0));
    Lease released = a.lease();
    assertThat(released.handoverTo()).contains("b");

    a.afterMillis(400).afterMillis(400);
    assertThat(a.role()).isEqualTo(new Role.Following());
    assertThat(a.did()).contains(new Action.AskOpinions(7));

    a.hearsOpinion("b", 9, true).hearsOpinion("c", 9, true).sees(released);
    assertThat(a.role()).isEqualTo(new Role.Following());
  }

  @Test
  void itDoesNotWaitForEverForThoseWhoAreDown() {
    Play a = Play.started(A).sees(lease(4).heldBy("a").build());

    for (int i = 0; i < 5; i++) {
      assertThat(a.afterMillis(500).proposes()).isFalse();
    }
    assertThat(a.afterMillis(500).proposes()).isTrue();
  }

  @Test
  void oneThatHasFollowedALeaderWaitsAsLongAsForHeartbeats() {
    Play b = Play.follower(B, lease(4).build()).afterMillis(1000);
    b.sees(lease(4).revision(99).released().build());

    assertThat(b.afterMillis(400).proposes()).isFalse();
    assertThat(b.afterMillis(400).proposes()).isTrue();
  }

  @Test
  void theTimeForWhichItHasStoodStillWasNoneForOthersToAnswerIn() {
    Play a = Play.started(A).sees(lease(4).heldBy("a").build());

    assertThat(a.afterMillis(60_000).role()).isEqualTo(new Role.Following());
  }

  @Test
  void theLeaderWritesItsOwnStateOverTheOldOneWhenThoseInSyncStillFollowIt() {
    Lease old = lease(4).heldBy("b").inSync(B, C).build();
    Play a = leaderThatFinds(old);
    Lease last = a.standing().claim().lastLease().orElseThrow();
    assertThat(a.did()).contains(new Action.AskClaims());
    assertThat(a.proposes()).isFalse();

    a.on(new Event.Claimed(claim(B, last, 0)));
    assertThat(a.proposalExpects()).contains(a.seen(old).version());
    assertThat(a.proposal().epoch()).isEqualTo(7);
    assertThat(a.proposal().inSync()).containsExactlyInAnyOrder(A, B);
    a.writeApplied();
    assertThat(a.role()).isEqualTo(new Role.Leading(7));
    assertThat(a.standing().leaderName()).contains("a");
  }

  /** A change of its own that it never heard of may have been made, and have gone again. */
  @Test
  void whatItWritesIsNewerThanWhatAnybodyMayHaveSeen() {
    Play a = leaderThatFinds(lease(4).build());
    Lease last = a.standing().claim().lastLease().orElseThrow();
    a.on(new Event.Claimed(claim(B, last, 0)));
    assertThat(a.proposal().revision()).isEqualTo(last.revision() + 2);
  }

  /** It slept, b took over, and then the backup was restored. */
  @Test
  void aLeaderThatWasReplacedWritesNothing() {
    Play a = leaderThatFinds(lease(4).build());
    Lease last = a.standing().claim().lastLease().orElseThrow();
    a.on(new Event.Claimed(knowing(8, claim(B, last, 0))));
    assertThat(a.proposes()).isFalse();
  }

  @Test
  void aStandbyThatFindsTheOldLeaseWhenItTakesOverMakesTheLeaseAnewFromTheNewestCopy() {
    Lease last = lease(7).inSync(A, B).build();
    Lease old = lease(4).inSync(A, B, C).build();
    Play b = Play.follower(B, last).on(healthy(5)).sees(old);
    assertThat(b.standing().leaderName()).contains("a");

    b.on(new Event.LeaderUnreachable()).hearsOpinion("c", 7, false).writeConflict(old);
    assertThat(b.standing().why()).contains("it waits for an answer of a, c");
    b.on(new Event.Claimed(claim(A, last, 0))).on(new Event.Claimed(claim(C, old, 9)));
    assertThat(b.proposalExpects()).contains(b.seen(old).version());
    assertThat(b.proposal().epoch()).isEqualTo(8);
  }

  /** It was away when c was taken out, and finds the lease as it was then. */
  @Test
  void whoHasHeardOfANewerLeaseDoesNotTakeOverByTheOldOne() {
    Lease old = lease(7).revision(10).build();
    Play c = Play.follower(C, old).on(new Event.LeaderUnreachable());
    c.on(new Event.Opinion("b", 7, new Lease.Edition(7, 12), false));
    assertThat(c.role()).isEqualTo(new Role.Following());
    assertThat(c.did()).contains(new Action.ReadLease());
    assertThat(c.sees(old).role()).isEqualTo(new Role.Following());
    assertThat(c.standing().why()).contains("there is no lease");
  }

  /** It is in sync since a change that it has heard of, and not read before the leader died. */
  @Test
  void aStandbyThatIsNotInSyncByWhatItReadLastFindsOutToo() {
    Lease read = lease(7).revision(10).inSync(A, C).build();
    Lease heard = lease(7).revision(11).inSync(A, B).build();
    Lease old = lease(7).revision(8).inSync(A, C).build();
    Play b = Play.follower(B, read).on(healthy(5)).on(new Event.LeaseHeard(heard)).sees(old);
    assertThat(b.standing().leaderName()).contains("a");
    b.on(new Event.LeaderUnreachable());
    b.on(new Event.Claimed(claim(A, heard, 0))).on(new Event.Claimed(claim(C, old, 9)));
    assertThat(b.proposalExpects()).contains(b.seen(old).version());
  }

  @Test
  void whoHasHeardOfALaterEpochDoesNotTakeOverByTheOldLease() {
    Play b = Play.follower(B, lease(7).build()).on(new Event.HigherEpoch(11));
    b.on(new Event.LeaderUnreachable()).hearsOpinion("c", 11, false);
    assertThat(b.role()).isEqualTo(new Role.Following());
  }

  /** It has no say, being in no file, but what it knows of there was. */
  @Test
  void aLaterEpochCountsWhoeverTellsOfIt() {
    Play b = Play.started(B).on(fresh()).seesNoLease().hearsOpinion("x", 9, false);
    assertThat(b.standing().knownEpoch()).isEqualTo(9);
  }

  /** The store, or a copy of it, was behind for a moment. */
  @Test
  void aReadThatWasMerelyOldIsForgottenWithTheNextOne() {
    Lease last = lease(11).heldBy("a").build();
    Play b = Play.follower(B, lease(7).build()).on(new Event.HigherEpoch(11));
    b.on(new Event.LeaderUnreachable()).hearsOpinion("c", 11, false).sees(lease(7).build());
    b.sees(last).on(new Event.LeaderUnreachable()).hearsOpinion("c", 11, false);
    assertThat(b.role()).isEqualTo(new Role.Contending(false));
    assertThat(b.proposalExpects()).isEqualTo(Optional.of(b.seen(last).version()));
  }
}
