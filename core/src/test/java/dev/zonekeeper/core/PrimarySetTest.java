package dev.zonekeeper.core;

import static dev.zonekeeper.core.Play.A;
import static dev.zonekeeper.core.Play.B;
import static dev.zonekeeper.core.Play.C;
import static dev.zonekeeper.core.Play.lease;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.Set;
import org.junit.jupiter.api.Test;

/** Who is in the primary set says the lease. What the cluster file asks for, the leader does. */
class PrimarySetTest {
  private static final MemberId D = new MemberId("d", "1");
  private static final MemberId E = new MemberId("e", "1");

  private static Play leaderThatIsAskedFor(int minInSync, String... wanted) {
    Play a = Play.leader(A, A, B, C).hears(B).hears(C);
    return a.on(new Event.SettingsChanged(Play.settings(minInSync, wanted)));
  }

  /** All that it proposes now, and then because of that, is written. */
  private static Play written(Play leader) {
    while (leader.proposes()) {
      leader.writeApplied();
    }
    return leader;
  }

  @Test
  void aMemberComesInWhenItIsThere() {
    Play a = leaderThatIsAskedFor(2, "a", "b", "c", "d");
    assertThat(a.proposes()).isFalse();
    a.hears(D);
    assertThat(a.proposal().primaries()).containsExactlyInAnyOrder("a", "b", "c", "d");
    assertThat(a.proposal().inSync()).containsExactlyInAnyOrder(A, B, C);
  }

  /** As when one upgrade takes two pods away and replaces the third. */
  @Test
  void aLeaderThatGoesForGoodLeavesTheOneThatStaysInSync() {
    Play a = written(leaderThatIsAskedFor(1, "b"));
    assertThat(a.role()).isInstanceOf(Role.Draining.class);

    written(a.on(new Event.Lagging(C)));
    written(a.on(new Event.Lagging(B)));
    a.on(new Event.Drained(a.lease().epoch()));

    assertThat(a.proposal().holder()).isEmpty();
    assertThat(a.proposal().inSync()).containsExactlyInAnyOrder(A, B);
  }

  /** A set of two needs two copies of each update. */
  @Test
  void whoIsNeededForCommitsThenHasAllDataBeforeItComesIn() {
    Play a = Play.started(A, Play.settings(2, "a"), Memory.NOTHING);
    a.sees(lease(6).heldBy("a").primaries("a").inSync(A).build());
    a.writeApplied().on(new Event.Promoted(7));
    a.on(new Event.SettingsChanged(Play.settings(2, "a", "b", "c"))).hears(B).hears(C);
    assertThat(a.proposes()).isFalse();
    assertThat(a.required()).isEqualTo(1);

    a.on(new Event.CaughtUp(B));
    assertThat(a.proposes()).isFalse();
    a.on(new Event.Covered(B));
    assertThat(a.proposal().primaries()).containsExactlyInAnyOrder("a", "b");
    assertThat(a.writeApplied().waitsFor()).containsExactly(B);
    assertThat(written(a).lease().inSync()).containsExactlyInAnyOrder(A, B);
  }

  @Test
  void oneMemberComesOrGoesWithEachChangeOfTheLease() {
    Play a = Play.leader(A, A, B, C).hears(B).hears(C).hears(D).hears(E);
    a.on(new Event.SettingsChanged(Play.settings(2, "a", "d", "e")));
    assertThat(a.proposal().primaries()).containsExactlyInAnyOrder("a", "b", "c", "d");
    a.writeApplied();
    assertThat(a.proposal().primaries()).containsExactlyInAnyOrder("a", "b", "c", "d", "e");
    a.writeApplied();
    assertThat(a.proposal().primaries()).containsExactlyInAnyOrder("a", "c", "d", "e");
    assertThat(a.proposal().inSync()).containsExactlyInAnyOrder(A, C);
  }

  @Test
  void nobodyGoesWhoseCopyIsNeeded() {
    Play a = written(written(leaderThatIsAskedFor(2, "a", "d")).hears(D));
    assertThat(a.lease().primaries()).containsExactlyInAnyOrder("a", "c", "d");
    assertThat(a.lease().inSync()).containsExactlyInAnyOrder(A, C);

    written(a.on(new Event.CaughtUp(D)).on(new Event.Covered(D)));
    assertThat(a.lease().primaries()).containsExactlyInAnyOrder("a", "d");
    assertThat(a.lease().inSync()).containsExactlyInAnyOrder(A, D);
  }

  /** As after a forced failover, when the file has others in the place of the dead. */
  @Test
  void theSetDoesNotShrinkBelowTheCopiesThatAreAskedFor() {
    Play a = Play.leader(A, A);
    written(a.on(new Event.SettingsChanged(Play.settings(3, "a", "d", "e"))));
    assertThat(a.required()).isEqualTo(3);

    written(written(a.hears(D)).hears(E));
    assertThat(a.lease().primaries()).containsExactlyInAnyOrder("a", "d", "e");
  }

  @Test
  void twoComeInThatAreBothNeededBesideADeadOne() {
    Play a = Play.started(A, Play.settings(3, "a", "d", "e"), Memory.NOTHING);
    a.sees(lease(6).heldBy("a").primaries("a", "b").inSync(A).build()).nobodyKnowsMore();
    a.writeApplied().on(new Event.Promoted(7)).hears(D).hears(E);
    a.on(new Event.CaughtUp(D)).on(new Event.Covered(D));
    a.on(new Event.CaughtUp(E)).on(new Event.Covered(E));
    assertThat(written(a).lease().inSync()).containsExactlyInAnyOrder(A, D, E);
  }

  /** Where nobody writes, the lease names a dead member in sync for hours. */
  @Test
  void nobodyGoesWhileTooFewOfTheOthersAreUp() {
    Play a = Play.leader(A, A, B, C).hears(B);
    a.on(new Event.SettingsChanged(Play.settings(2, "a", "c")));
    assertThat(a.proposes()).isFalse();
    a.hears(C);
    assertThat(a.proposal().primaries()).containsExactlyInAnyOrder("a", "c");
  }

  @Test
  void commitsWaitForWhoeverGoesUntilTheOthersHaveKeptThat() {
    Play a = leaderThatIsAskedFor(2, "a", "b");
    Lease.Edition before = a.lease().edition();
    a.hears(B, before).writeApplied();
    assertThat(a.lease().primaries()).containsExactlyInAnyOrder("a", "b");
    assertThat(a.waitsFor()).containsExactlyInAnyOrder(B, C);
    assertThat(a.hears(B, a.lease().edition()).waitsFor()).containsExactly(B);
  }

  /** Epochs are dealt out by the set: 8 to 10 may be on somebody's mind by the one before. */
  @Test
  void eachSetHasEpochsOfItsOwn() {
    Play a = leaderThatIsAskedFor(2, "a", "b").writeApplied();
    assertThat(a.lease().epoch()).isEqualTo(11);
    assertThat(a.role()).isEqualTo(new Role.Leading(11));
    assertThat(a.did()).contains(new Action.TakeWrites(11));
  }

  @Test
  void whoIsNotInTheSetDoesNotJoinTheInSyncSet() {
    Play a = Play.leader(A, A, B, C).hears(D).on(new Event.CaughtUp(D));
    assertThat(a.waitsFor()).containsExactlyInAnyOrder(B, C);
  }

  @Test
  void whoIsNotInTheSetDoesNotLeadWhateverItsFileSays() {
    Play c = Play.started(C).sees(lease(7).released().primaries("a", "b").build());
    assertThat(c.role()).isEqualTo(new Role.Following());
    assertThat(c.standing().why()).contains("does not have it in the primary set [a, b]");
  }

  @Test
  void whoIsNotInTheSetHasNoSayOnWhetherTheLeaderIsGone() {
    Settings newer = Play.settings(2, "a", "b", "c", "d", "e");
    Play b = Play.started(B, newer, Memory.NOTHING).sees(lease(7).build());
    b.on(new Event.LeaderUnreachable()).hearsOpinion("d", 7, false).hearsOpinion("e", 7, false);
    assertThat(b.role()).isEqualTo(new Role.Following());
    b.hearsOpinion("c", 7, false);
    assertThat(b.role()).isEqualTo(new Role.Contending(false));
  }

  @Test
  void whoTakesOverKeepsTheSetWhateverItsFileSays() {
    Play b = Play.started(B, Play.settings(2, "a", "b"), Memory.NOTHING);
    b.sees(lease(7).released().build()).nobodyKnowsMore();
    assertThat(b.proposal().primaries()).containsExactlyInAnyOrder("a", "b", "c");
    assertThat(b.writeApplied().proposes()).isFalse();
  }

  @Test
  void aLeaderThatIsToGoHandsOverToOneThatIsToStay() {
    Play a = leaderThatIsAskedFor(1, "c", "d");
    assertThat(a.role()).isEqualTo(new Role.Draining(7, "c"));
  }

  @Test
  void aLeaderThatIsToGoStaysUntilOneThatIsToStayIsInSync() {
    Play a = written(written(leaderThatIsAskedFor(1, "d")).hears(D));
    assertThat(a.lease().primaries()).containsExactlyInAnyOrder("a", "d");
    assertThat(a.role()).isInstanceOf(Role.Leading.class);
    a.on(new Event.CaughtUp(D)).on(new Event.Covered(D)).writeApplied().hears(D);
    assertThat(a.role()).isEqualTo(new Role.Draining(a.lease().epoch(), "d"));
  }

  @Test
  void aLeaseOfAnEarlierVersionGetsTheSetOfTheFile() {
    Play b = Play.started(B).sees(lease(7).released().primaries().build()).nobodyKnowsMore();
    assertThat(b.proposal().primaries()).containsExactlyInAnyOrder("a", "b", "c");
  }

  @Test
  void noMoreNeedBeInSyncThanTheSetHas() {
    Play b = Play.started(B, Play.settings(3, "a", "b", "c"), Memory.NOTHING);
    b.sees(lease(7).released().primaries("a", "b").inSync(A, B).build())
        .nobodyKnowsMore()
        .writeApplied();
    assertThat(b.required()).isEqualTo(2);
    assertThat(b.waitsFor()).isEqualTo(Set.of(A));
  }
}
