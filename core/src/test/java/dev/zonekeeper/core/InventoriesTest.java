package dev.zonekeeper.core;

import static dev.zonekeeper.core.Play.A;
import static dev.zonekeeper.core.Play.B;
import static dev.zonekeeper.core.Play.C;
import static dev.zonekeeper.core.Play.OLD_C;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import org.junit.jupiter.api.Test;

/** What the lease tells of how far each disk has been. */
final class InventoriesTest {
  private static Map<MemberId, Long> afterHearing(Play leader, MemberId member, long number) {
    assertThat(leader.on(new Event.InventoryTaken(member, number)).proposes()).isFalse();
    return leader.afterMillis(1000).writeApplied().lease().inventories();
  }

  @Test
  void the_next_renewal_has_what_was_heard_and_an_old_copy_does_not_take_it_back() {
    Play leader = Play.leader(A, A, B, C);
    assertThat(afterHearing(leader, B, 9)).isEqualTo(Map.of(B, 9L));
    assertThat(afterHearing(leader, B, 4)).isEqualTo(Map.of(B, 9L));
  }

  @Test
  void a_former_incarnation_stays_only_while_it_is_in_sync() {
    Play with = Play.leader(A, A, B, OLD_C);
    afterHearing(with, OLD_C, 9);
    assertThat(afterHearing(with, C, 1)).isEqualTo(Map.of(OLD_C, 9L, C, 1L));

    Play without = Play.leader(A, A, B);
    afterHearing(without, OLD_C, 9);
    assertThat(afterHearing(without, C, 1)).isEqualTo(Map.of(C, 1L));
  }

  @Test
  void who_takes_over_keeps_those_of_the_primary_set() {
    Lease free =
        Play.lease(6)
            .released()
            .inSync(B, C)
            .build()
            .withInventories(Map.of(A, 9L, new MemberId("removed", "1"), 3L));
    assertThat(Play.follower(B, free).nobodyKnowsMore().proposal().inventories())
        .isEqualTo(Map.of(A, 9L));
  }
}
