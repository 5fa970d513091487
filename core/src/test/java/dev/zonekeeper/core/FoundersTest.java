package dev.zonekeeper.core;

import static dev.zonekeeper.core.Play.A;
import static dev.zonekeeper.core.Play.B;
import static dev.zonekeeper.core.Play.C;
import static dev.zonekeeper.core.Play.OLD_A;
import static dev.zonekeeper.core.Play.lease;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Two clusters of one name, one after the other. */
class FoundersTest {
  private static final Founders PRESENT = Founders.parse(A.incarnation());
  private static final Founders EARLIER = Founders.parse("x,y");

  @Test
  void theyAreNamedWhenAllOfThePrimarySetAreInSync() {
    assertThat(Play.leader(A, A, B).lease().founders()).isEqualTo(Founders.UNKNOWN);
    assertThat(Play.leader(A, A, B, C).lease().founders()).isEqualTo(PRESENT);
  }

  @Test
  void theyOutliveALeaseThatDoesNotNameThem() {
    Play a =
        ofTheEarlierCluster(A).sees(lease(112).heldBy("a").inSync(A).build()).nobodyKnowsMore();

    assertThat(a.proposal().founders()).isEqualTo(EARLIER);
  }

  @Test
  void aDiskOfAnotherClusterNeitherLeadsNorFollowsWhicheverEpochIsHigher() {
    for (long epoch : new long[] {2, 12, 22}) {
      Play a = ofTheEarlierCluster(OLD_A).sees(present(epoch)).afterMillis(60_000);

      assertThat(a.role()).isEqualTo(new Role.Following());
      assertThat(a.did()).doesNotContain(new Action.AskClaims());
      assertThat(a.standing().leaderName()).isEmpty();
      assertThat(a.standing().why()).contains("its disk is of another cluster");
    }
  }

  @Test
  void whoIsNamedAsAFounderOnceMoreIsNoStranger() {
    Play a = ofTheEarlierCluster(A).sees(present(22));

    assertThat(a.standing().leaderName()).contains("b");
    assertThat(a.standing().memory().founders()).isEqualTo(PRESENT);
  }

  /** Else two leaders would write over each other for ever. */
  @Test
  void aLeaderDoesNotWriteOverTheLeaseOfAnotherCluster() {
    Play a = Play.leader(A, A, B, C).afterMillis(1_000);
    Lease other = lease(2).heldBy("b").build().withFounders(EARLIER);

    a.on(new Event.WriteConflict(Optional.of(a.seen(other))));

    assertThat(a.role()).isEqualTo(new Role.Demoting());
  }

  private static Lease present(long epoch) {
    return lease(epoch).heldBy("b").inSync(A, B, C).build().withFounders(PRESENT);
  }

  private static Play ofTheEarlierCluster(MemberId disk) {
    Lease kept = lease(12).inSync(disk).primaries("a").build().withFounders(EARLIER);
    return Play.started(disk, Play.SETTINGS, Memory.of(kept));
  }
}
