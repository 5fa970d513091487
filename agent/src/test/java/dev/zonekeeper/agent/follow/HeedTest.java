package dev.zonekeeper.agent.follow;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Optional;
import java.util.OptionalLong;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.xbill.DNS.Name;

class HeedTest {
  private static final Name ZONE = Name.fromConstantString("example.com.");

  private final FakeZones named = new FakeZones();
  private boolean follows = true;
  private final Heed heed = new Heed(named, () -> follows);

  @BeforeEach
  void serve() {
    named.serial = OptionalLong.of(1);
  }

  @Test
  void a_named_that_is_told_again_and_again_and_does_nothing_has_none() throws Exception {
    tell(Heed.NOTIFIES - 1);
    assertThat(heed.isGone()).isFalse();

    tell(1);
    assertThat(heed.isGone()).isTrue();
  }

  @Test
  void one_that_asks_now_and_then_has() throws Exception {
    tell(Heed.NOTIFIES - 1);
    heed.at((_, _) -> {}).handle(new byte[0], null);
    tell(Heed.NOTIFIES - 1);

    assertThat(heed.isGone()).isFalse();
  }

  @Test
  void so_has_one_that_gets_a_long_transfer() throws Exception {
    heed.at((_, _) -> tell(Heed.NOTIFIES)).handle(new byte[0], null);

    assertThat(heed.isGone()).isFalse();
  }

  @Test
  void and_one_that_slowly_applies_what_it_has_got() throws Exception {
    tell(Heed.NOTIFIES - 1);
    named.serial = OptionalLong.of(2);
    tell(Heed.NOTIFIES - 1);

    assertThat(heed.isGone()).isFalse();
  }

  @Test
  void a_zone_that_it_still_loads_does_not_count() throws Exception {
    named.serial = OptionalLong.empty();
    tell(Heed.NOTIFIES);

    assertThat(heed.isGone()).isFalse();
  }

  @Test
  void nor_does_what_the_named_of_a_leader_is_told() throws Exception {
    follows = false;
    tell(Heed.NOTIFIES);

    assertThat(heed.isGone()).isFalse();
  }

  private void tell(int times) throws Exception {
    for (int i = 0; i < times; i++) {
      heed.notifyOf(ZONE, Optional.empty());
      heed.soa(ZONE);
    }
  }
}
