package dev.zonekeeper.agent.batch;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.zonekeeper.agent.gateway.NotCommittedException;
import dev.zonekeeper.dns.ClientUpdate;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class RewritesTest {
  private static final long MIB = 1 << 20;

  private final ClientUpdate greedy = Updates.read(Updates.adding("a"));
  private final ClientUpdate other = Updates.ofAnotherKey();
  private final List<String> held = new ArrayList<>();

  /** Written in 16 s; each MiB of journal costs 4 s. */
  private long file = 64 * MIB;

  private long journal;
  private long now = -5;
  private final Rewrites rewrites = new Rewrites(_ -> file, _ -> journal, held::add, () -> now);

  @Test
  void a_key_may_cause_one_writing_of_the_file_at_once() throws Exception {
    writes(greedy, 4 * MIB);

    assertThat(rewrites.pauseBefore(greedy)).isZero();
    assertThat(held).isEmpty();
  }

  @Test
  void beyond_that_it_waits_as_long_as_its_part_of_the_file_takes() throws Exception {
    writes(greedy, 4 * MIB);
    writes(greedy, MIB / 4);

    assertThat(rewrites.pauseBefore(greedy)).isEqualTo(Duration.ofSeconds(1));
    assertThat(held).singleElement().asString().contains(greedy.key().name().toString());
  }

  @Test
  void one_that_would_wait_long_is_told_when_to_come_again() throws Exception {
    writes(greedy, 4 * MIB);
    writes(greedy, 2 * MIB);

    assertThatThrownBy(() -> rewrites.pauseBefore(greedy))
        .isInstanceOf(NotCommittedException.class)
        .hasMessageEndingWith("try again in 9 s");

    now += Duration.ofSeconds(8).toNanos();

    assertThat(rewrites.pauseBefore(greedy)).isZero();
  }

  @Test
  void another_key_of_the_same_zone_does_not_wait_for_it() throws Exception {
    writes(greedy, 4 * MIB);
    writes(greedy, 4 * MIB);
    writes(other, 1_000);

    assertThat(rewrites.pauseBefore(other)).isZero();
  }

  @Test
  void two_that_owe_have_half_each_until_one_has_paid() throws Exception {
    writes(greedy, 4 * MIB);
    writes(other, MIB);
    writes(greedy, MIB / 8);

    assertThat(rewrites.pauseBefore(greedy)).isEqualTo(Duration.ofSeconds(1));

    now += Duration.ofSeconds(9).toNanos();
    writes(greedy, 2 * MIB + MIB / 8);

    assertThat(rewrites.pauseBefore(greedy)).isEqualTo(Duration.ofMillis(500));
  }

  @Test
  void a_rest_saves_up_no_more_than_one_writing() throws Exception {
    writes(greedy, MIB);
    now += Duration.ofDays(1).toNanos();
    writes(greedy, 4 * MIB);
    writes(greedy, MIB / 4);

    assertThat(rewrites.pauseBefore(greedy)).isEqualTo(Duration.ofSeconds(1));
  }

  @Test
  void one_update_costs_one_writing_at_most_and_a_shortened_journal_pays_nothing_back()
      throws Exception {
    writes(greedy, 60 * MIB);
    writes(greedy, -50 * MIB);
    writes(greedy, MIB / 4);

    assertThat(rewrites.pauseBefore(greedy)).isEqualTo(Duration.ofSeconds(1));
  }

  @Test
  void small_zones_are_not_counted() throws Exception {
    file = 4 * MIB;
    for (int i = 0; i < 100; i++) {
      writes(greedy, 4 * MIB);
    }

    assertThat(rewrites.pauseBefore(greedy)).isZero();
  }

  private void writes(ClientUpdate update, long octets) {
    try (var _ = rewrites.meter(update)) {
      journal += octets;
    }
  }
}
