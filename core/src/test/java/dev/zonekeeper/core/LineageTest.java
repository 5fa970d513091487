package dev.zonekeeper.core;

import static dev.zonekeeper.core.Play.A;
import static dev.zonekeeper.core.Play.B;
import static dev.zonekeeper.core.Play.C;
import static dev.zonekeeper.core.Play.OLD_C;
import static dev.zonekeeper.core.Play.claim;
import static dev.zonekeeper.core.Play.lease;
import static org.assertj.core.api.Assertions.assertThat;

import dev.zonekeeper.core.Standing.MayConfirm;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A lease says which ones it comes from, and who knows one that it went past does not follow. */
class LineageTest {
  private static final Lease BACKUP = lease(4).heldBy("a").build();
  private static final Lease LAST = lease(5).heldBy("b").inSync(B, C).build().after(BACKUP);

  /** What a writes when it comes back to the backup, and nobody tells it better. */
  private static final Lease BLIND = Play.started(A).sees(BACKUP).nobodyKnowsMore().proposal();

  private static final Lease FORCED_ON_A =
      lease(107).heldBy("a").inSync(A).build().withLineage(Lineage.forced(A, 107));

  private static Play knowing(Lease last) {
    return Play.started(B, Play.SETTINGS, Memory.of(last));
  }

  @Test
  void whoTakesOverSaysFromWhich() {
    assertThat(BLIND.lineage()).hasToString("4.10/" + A + "/7");
  }

  @Test
  void whoKnowsBetterKeepsItsLeaseConfirmsNothingAndSaysWhy() {
    Play b = knowing(LAST).sees(BLIND).on(new Event.HigherEpoch(7)).afterMillis(60_000);

    assertThat(b.standing().mayConfirm(7)).isEqualTo(MayConfirm.NOT_NOW);
    assertThat(b.standing().leaderName()).isEmpty();
    assertThat(b.standing().claim().lastLease()).contains(LAST);
    assertThat(b.role()).isEqualTo(new Role.Following());
    assertThat(b.standing().why())
        .startsWith("a went on from an older lease, of epoch 4")
        .contains("in epoch 5, when [b, c] were in sync");
  }

  @Test
  void norDoesItBelieveTheLeaderWhileTheStoreIsAway() {
    Play b = knowing(LAST).on(new Event.LeaseUnread()).on(new Event.LeaderHeard(7));

    b.on(new Event.LeaseHeard(BLIND));

    assertThat(b.standing().mayConfirm(7)).isEqualTo(MayConfirm.NOT_NOW);
  }

  @Test
  void itIsSeenAfterMoreTermsAndAnyNumberOfRestarts() {
    Lease later = BLIND;
    for (int epoch = 8; epoch < 100; epoch++) {
      later = lease(epoch).heldBy(epoch < 90 ? "a" : "c").build().after(later);
    }
    assertThat(later.lineage()).hasToString("4.10/" + A + "/7-89+1,89.10/" + C + "/90-99+1");
    assertThat(later.bypasses(LAST)).isTrue();
  }

  @Test
  void itIsSeenWithinAnEpochInWhichTheOtherWasTakenOut() {
    Lease taken = lease(6).heldBy("c").build().after(BACKUP);

    assertThat(taken.bypasses(lease(4).revision(11).inSync(A, B).build())).isTrue();
    assertThat(taken.bypasses(lease(4).revision(11).build())).as("a renewal").isFalse();
    assertThat(taken.bypasses(lease(4).revision(9).inSync(A, B).build()))
        .as("it joined since")
        .isFalse();
  }

  /** By a set of four it is the turn of b in the epoch that a set of three gives to a. */
  private static Lease withOneMore(long revision) {
    return lease(7)
        .heldBy("b")
        .revision(revision)
        .primaries("a", "b", "c", "d")
        .inSync(B, C)
        .build()
        .after(LAST);
  }

  @ParameterizedTest
  @ValueSource(longs = {5, 50})
  void itIsSeenWhenBothWaysHaveComeToOneEpoch(long revision) {
    Play b = knowing(withOneMore(revision));
    assertThat(b.standing().mayConfirm("a", 7))
        .as("before the lease is read")
        .isEqualTo(MayConfirm.NOT_NOW);

    b.sees(BLIND).afterMillis(60_000);

    assertThat(b.standing().mayConfirm("a", 7)).isEqualTo(MayConfirm.NOT_NOW);
    assertThat(b.standing().why()).startsWith("a went on from an older lease");
  }

  @Test
  void anEpochThatWasHandedOverIsStillItsLeaders() {
    Lease released = withOneMore(50).withHolder(Optional.empty());
    Play c = Play.started(C, Play.SETTINGS, Memory.of(released));

    assertThat(c.standing().mayConfirm("a", 7)).isEqualTo(MayConfirm.NOT_NOW);
    assertThat(c.standing().mayConfirm("b", 7)).isEqualTo(MayConfirm.YES);
  }

  @Test
  void itIsSeenWhenTheNextLeaderHasTheNameOfOneThatWasInSync() {
    Lease last = lease(11).heldBy("b").inSync(B, C).build().after(LAST);

    Lease ofANewC = lease(12).heldBy("c").build().after(BLIND);

    assertThat(knowing(last).sees(ofANewC).standing().why())
        .startsWith("a went on from an older lease");
  }

  @Test
  void whoHasLedAnEpochOfAnothersFollowsNobodyWithItsSerials() {
    Lease next = lease(10).heldBy("b").inSync(B, C).build().after(withOneMore(50));

    Play a = Play.started(A, Play.SETTINGS, Memory.of(BLIND)).sees(next);

    assertThat(a.standing().mayConfirm("b", 10)).isEqualTo(MayConfirm.NOT_NOW);
    assertThat(a.standing().why()).contains("until its disk is emptied");
  }

  @Test
  void whoHasLedOnlyEpochsOfItsOwnAndAcknowledgedNothingFollows() {
    Lease next = lease(9).heldBy("c").inSync(B, C).build().after(LAST);

    Play a = Play.started(A, Play.SETTINGS, Memory.of(BLIND)).sees(next);

    assertThat(a.standing().mayConfirm("c", 9)).isEqualTo(MayConfirm.YES);
  }

  @Test
  void theEpochsBetweenThoseOfATermAreOfOthers() {
    Lease again = lease(10).heldBy("a").build().after(BLIND);

    assertThat(Lineage.parse(again.lineage().toString())).isEqualTo(again.lineage());
    assertThat(again.sharesEpochsWith(lease(8).heldBy("b").build().after(LAST))).isFalse();
    assertThat(again.sharesEpochsWith(lease(7).heldBy("c").build().after(LAST))).isTrue();
  }

  @Test
  void aMemoryIsAheadOfAnOlderLeaseAndOfWhatComesFromOne() {
    assertThat(Memory.of(LAST).isAheadOf(BACKUP)).isTrue();
    assertThat(Memory.of(LAST).isAheadOf(BLIND)).isTrue();
    assertThat(Memory.of(LAST).isAheadOf(LAST)).isFalse();
    assertThat(Memory.of(LAST).isAheadOf(withOneMore(50))).isFalse();
  }

  @Test
  void aLeaderThatJoinedWhileThisMemberWasAwayIsFollowed() {
    Lease joined = lease(5).heldBy("b").revision(11).build().after(LAST);
    Lease next = lease(7).heldBy("a").build().after(joined);

    assertThat(knowing(LAST).sees(next).standing().mayConfirm(7)).isEqualTo(MayConfirm.YES);
  }

  @Test
  void aForcedFailoverIsFollowed() {
    Play b = knowing(LAST).sees(BLIND).sees(FORCED_ON_A).sees(takenByForce());

    assertThat(b.standing().mayConfirm("a", 109)).isEqualTo(MayConfirm.YES);
    assertThat(knowing(LAST).sees(takenByForce()).standing().mayConfirm("a", 109))
        .as("by one that was down")
        .isEqualTo(MayConfirm.YES);
  }

  private static Lease takenByForce() {
    return Play.started(A, Play.SETTINGS, Memory.of(BLIND))
        .sees(FORCED_ON_A)
        .nobodyKnowsMore()
        .proposal();
  }

  @Test
  void butNotWithSerialsOfAnEpochThatItsHolderHasLedToo() {
    Play there = knowing(withOneMore(50)).sees(FORCED_ON_A).sees(takenByForce());
    Play wasDown = knowing(withOneMore(50)).sees(takenByForce());

    for (Play b : List.of(there, wasDown)) {
      assertThat(b.standing().mayConfirm("a", 109)).isEqualTo(MayConfirm.NOT_NOW);
      assertThat(b.standing().why()).contains("until its disk is emptied");
    }
  }

  @Test
  void aMemberThatHasLostItsDiskIsAnotherLeader() {
    Lease first = lease(6).heldBy("c").inSync(B, OLD_C).build().after(BACKUP);
    Lease again = lease(6).heldBy("c").inSync(A, C).build().after(BACKUP);

    assertThat(again.bypasses(first)).isTrue();
    assertThat(first.bypasses(again.next(again.renewedAt()))).isTrue();
    assertThat(again.sharesEpochsWith(first)).isTrue();
    assertThat(knowing(first).sees(again).standing().mayConfirm("c", 6))
        .isEqualTo(MayConfirm.NOT_NOW);
  }

  @Test
  void deletingTheLeaseIsNoConsent() {
    Play a = Play.started(A, Play.SETTINGS, Memory.of(BLIND)).on(Play.healthy(9)).seesNoLease();

    a.on(new Event.Claimed(claim(B, LAST, 0))).on(new Event.Claimed(claim(C, LAST, 0)));

    assertThat(a.proposes()).isFalse();
    assertThat(a.standing().why()).contains("without knowing of each other");
  }

  @Test
  void aLeaderThatMakesItsLeaseAnewStillSaysWhereItCameFrom() {
    Play a = Play.started(A).sees(BACKUP).nobodyKnowsMore().writeApplied();
    a.on(new Event.Promoted(7)).seesNoLease();

    a.on(new Event.Claimed(claim(B, LAST, 0))).on(new Event.Claimed(claim(C, LAST, 0)));

    assertThat(a.proposal().epoch()).isGreaterThan(7);
    assertThat(a.proposal().bypasses(LAST)).isTrue();
  }

  /** It leaves the annotation as it is, which would seem to skip its epochs. */
  @Test
  void anEpochThatAnEarlierVersionBeganComesFromAny() {
    assertThat(BLIND.withEpoch(8).lineage()).isEqualTo(Lineage.UNKNOWN);
  }

  @Test
  void theLastSixteenTermsAreKeptAndReadAgain() {
    Lease last = BACKUP;
    for (int epoch = 5; epoch < 100; epoch++) {
      last = lease(epoch).heldBy(epoch % 2 == 0 ? "a" : "dns-primary-1").build().after(last);
    }
    assertThat(last.lineage().terms()).hasSize(16);
    assertThat(Lineage.parse(last.lineage().toString())).isEqualTo(last.lineage());
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "",
        "4.10/a/7",
        "4.10/a/x/7,",
        "4/a/x/7",
        "4.10/a/x/7-",
        "4.10/a/x/99999999999999999999"
      })
  void textThatIsNoneSaysNothing(String text) {
    assertThat(Lineage.parse(text)).isEqualTo(Lineage.UNKNOWN);
  }
}
