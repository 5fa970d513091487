package dev.zonekeeper.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.api.Test;

final class RenewalsTest {
  private final Renewals renewals = new Renewals();

  @Test
  void time_in_which_nobody_renews_the_lease_does_not_count() {
    assertThat(renewals.after("a", 0)).isZero();
    assertThat(renewals.after("a", 100)).isZero();
    assertThat(renewals.after("b", 200)).isZero();
    assertThat(renewals.after("b", 300)).isZero();
    assertThat(renewals.after("c", 310)).hasNanos(110);
    assertThat(renewals.after("c", 900)).hasNanos(110);
  }

  @Test
  void nor_does_a_long_time_between_two_changes() {
    long hour = Duration.ofHours(1).toNanos();
    assertThat(renewals.after("a", 0)).isZero();
    assertThat(renewals.after("b", 100)).isZero();
    assertThat(renewals.after("c", hour)).isZero();
    assertThat(renewals.after("d", hour + 5)).hasNanos(5);
  }
}
