package dev.zonekeeper.elect;

import static org.assertj.core.api.Assertions.assertThat;

import dev.zonekeeper.core.Lease;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** In a simulation, with many seeds. One that fails is named, and fails again. */
class CandidateTest {
  private static final Duration LEASE = Duration.ofSeconds(15);
  private static final int SEEDS = Integer.getInteger("elect.seeds", 1_000);

  @Test
  void never_do_two_programs_run_whatever_happens_to_replicas_and_lease() {
    for (int seed = 0; seed < SEEDS; seed++) {
      World world = new World(seed, 3);
      world.run(Duration.ofMinutes(5), Duration.ZERO);
      assertThat(world.wrong()).as("seed " + seed).isEqualTo(Optional.empty());
    }
  }

  @Test
  void who_loses_the_lease_has_the_time_that_it_wrote_there() {
    World world = new World(1, 2);
    Duration longer = Duration.ofSeconds(60);
    world.write(
        Optional.of(
            new Lease(
                Optional.of("old"), 5, 1, Instant.EPOCH, longer, Set.of(), Optional.empty())));
    world.run(Duration.ZERO, Duration.ofSeconds(5));

    world.write(Optional.empty());
    world.run(Duration.ZERO, Duration.ofSeconds(55));
    assertThat(world.running()).isEmpty();

    world.run(Duration.ZERO, Duration.ofSeconds(15));
    assertThat(world.running()).hasSize(1);
  }

  /**
   * Whoever was not there before would begin with the first term, and a shared volume refuse it.
   */
  @Test
  void terms_go_on_after_somebody_has_made_the_lease_anew() {
    World world = new World(1, 2);
    world.write(
        Optional.of(
            new Lease(Optional.of("old"), 5, 1, Instant.EPOCH, LEASE, Set.of(), Optional.empty())));
    world.run(Duration.ZERO, Duration.ofSeconds(5));

    world.write(Optional.of(Candidate.free(Instant.EPOCH).withDuration(LEASE)));
    world.run(Duration.ZERO, Duration.ofSeconds(5));
    assertThat(world.term()).isEqualTo(5);

    world.run(Duration.ZERO, Duration.ofSeconds(20));
    assertThat(world.running()).hasSize(1);
    assertThat(world.term()).isEqualTo(6);
  }

  /** Another one has begun the term that it was trying for, and may still work. */
  @Test
  void its_name_in_a_term_that_it_did_not_begin_does_not_make_the_lease_its_own() {
    World world = new World(1, 1);
    world.write(Optional.of(Candidate.free(Instant.EPOCH)));
    world.cutOffAll(true);
    world.run(Duration.ZERO, Duration.ofSeconds(5));

    world.write(
        Optional.of(
            new Lease(
                Optional.of(world.firstIdentity()),
                2,
                1,
                Instant.EPOCH.plusSeconds(99),
                LEASE,
                Set.of(),
                Optional.empty())));
    world.cutOffAll(false);
    world.run(Duration.ZERO, Duration.ofSeconds(14));
    assertThat(world.running()).isEmpty();

    world.run(Duration.ZERO, Duration.ofSeconds(6));
    assertThat(world.running()).hasSize(1);
  }

  /** Another one has begun that term, and may still work. */
  @Test
  void a_leader_that_finds_its_name_in_a_later_term_ends() {
    World world = new World(1, 1);
    world.run(Duration.ZERO, Duration.ofSeconds(30));
    long later = world.term() + 1;

    world.write(Optional.of(world.lease().withEpoch(later)));
    world.run(Duration.ZERO, Duration.ofSeconds(10));

    assertThat(world.running()).isEmpty();
    assertThat(world.term()).isEqualTo(later);
  }

  @Test
  void a_slow_renewal_is_not_blamed_on_what_runs_the_program() {
    World world = new World(1, 1);
    world.run(Duration.ZERO, Duration.ofSeconds(30));

    world.answerLate(Duration.ofSeconds(3));
    world.run(Duration.ZERO, Duration.ofSeconds(10));

    assertThat(world.said()).noneMatch(line -> line.contains("is not renewed"));
    assertThat(world.running()).hasSize(1);
  }

  @Test
  void nobody_begins_by_a_choice_that_is_out_of_date() {
    World world = new World(1, 1);
    world.objectUnheard();

    world.run(Duration.ZERO, Duration.ofMinutes(1));

    assertThat(world.running()).isEmpty();
  }

  @Test
  void when_all_is_well_again_one_leads() {
    for (int seed = 0; seed < SEEDS / 4; seed++) {
      World world = new World(seed, 3);
      world.run(Duration.ofMinutes(2), Duration.ofMinutes(3));
      assertThat(world.running()).as("seed " + seed).hasSize(1);
    }
  }

  @Test
  void an_edit_of_the_duration_does_not_shorten_the_time_that_the_holder_has() {
    World world = new World(1, 2);
    Lease held =
        new Lease(Optional.of("old"), 5, 1, Instant.EPOCH, LEASE, Set.of(), Optional.empty());
    world.write(Optional.of(held.withDuration(Duration.ofSeconds(60))));
    world.run(Duration.ZERO, Duration.ofSeconds(5));

    world.write(Optional.of(held));
    world.run(Duration.ZERO, Duration.ofSeconds(55));
    assertThat(world.running()).isEmpty();

    world.run(Duration.ZERO, Duration.ofSeconds(15));
    assertThat(world.running()).hasSize(1);
    assertThat(world.said())
        .anyMatch(line -> line.endsWith("leads, term 6; nothing was heard of old for 60 s"));
  }

  @Test
  void who_gets_no_answers_to_its_writes_lets_another_one_lead() {
    for (int seed = 0; seed < SEEDS / 10; seed++) {
      World world = new World(seed, 2);
      world.deafenTheNextTaker();
      world.run(Duration.ZERO, Duration.ofMinutes(1));
      assertThat(world.running()).as("seed " + seed).hasSize(1);
    }
  }

  @Test
  void who_gets_no_answers_lets_one_lead_whose_lease_lasts_longer() {
    for (int seed = 0; seed < SEEDS / 10; seed++) {
      World world = new World(seed, 1);
      world.deafenTheNextTaker();
      world.run(Duration.ZERO, Duration.ofMinutes(1));

      world.add(Duration.ofMinutes(2));
      world.run(Duration.ZERO, Duration.ofMinutes(1));
      assertThat(world.running()).as("seed " + seed).hasSize(1);
    }
  }

  @Test
  void a_leader_that_was_cut_off_waits_for_the_next_one_no_longer_than_the_lease_lasts() {
    World world = new World(1, 2);
    world.run(Duration.ZERO, Duration.ofSeconds(30));
    long term = world.term();

    world.cutOffTheLeader();
    world.run(Duration.ZERO, Duration.ofSeconds(30));

    assertThat(world.term()).isEqualTo(term + 1);
    assertThat(world.said()).noneMatch(line -> line.contains("may be silent for"));
  }

  @Test
  void the_leader_stays_however_wall_clocks_are_set() {
    World world = new World(1, 3);
    world.run(Duration.ZERO, Duration.ofSeconds(30));
    long term = world.term();

    for (int i = 0; i < 20; i++) {
      world.setClocks();
      world.run(Duration.ZERO, Duration.ofSeconds(20));
      assertThat(world.running()).hasSize(1);
      assertThat(world.term()).isEqualTo(term);
    }
  }

  @Test
  void who_is_written_into_the_lease_by_hand_does_not_begin_at_once() {
    World world = new World(1, 1);
    world.run(Duration.ZERO, Duration.ofSeconds(30));
    Lease next = world.lease().withEpoch(world.term() + 1);
    world.write(
        Optional.of(next.withHolder(Optional.of("other")).withDuration(Duration.ofMinutes(1))));
    world.run(Duration.ZERO, Duration.ofSeconds(20));

    world.write(Optional.of(next));
    world.run(Duration.ZERO, Duration.ofSeconds(5));

    assertThat(world.running()).isEmpty();
  }

  @Test
  void after_an_outage_the_one_that_led_leads_again() {
    for (int seed = 0; seed < SEEDS / 10; seed++) {
      World world = new World(seed, 3);
      world.run(Duration.ZERO, Duration.ofSeconds(30));
      World.Replica leader = world.running().getFirst();

      world.outage(Duration.ofSeconds(30));
      world.run(Duration.ZERO, Duration.ofSeconds(10));

      assertThat(world.running()).as("seed " + seed).containsExactly(leader);
    }
  }

  @Test
  void also_if_the_outage_ends_just_as_its_program_does() {
    for (int millis = 8_000; millis < 15_000; millis += 20) {
      World world = new World(millis, 3);
      world.haveProgramsEndAtOnce();
      world.run(Duration.ZERO, Duration.ofSeconds(30));
      World.Replica leader = world.running().getFirst();

      world.outage(Duration.ofMillis(millis));
      world.run(Duration.ZERO, Duration.ofSeconds(20));

      assertThat(world.running()).as(millis + " ms").containsExactly(leader);
    }
  }

  @Test
  void also_if_a_renewal_is_answered_just_after_its_program_was_ended() {
    for (int seed = 0; seed < 100; seed++) {
      World world = new World(seed, 3);
      world.haveProgramsEndAtOnce();
      world.run(Duration.ZERO, Duration.ofSeconds(30));
      World.Replica leader = world.running().getFirst();
      long term = world.term();

      world.answerLate(Duration.ofMillis(8_500));
      world.run(Duration.ZERO, Duration.ofSeconds(30));

      assertThat(world.term()).isGreaterThan(term);
      assertThat(world.running()).as("seed " + seed).containsExactly(leader);
    }
  }

  @Test
  void the_last_leader_keeps_its_label_until_another_one_leads_also_after_a_restart() {
    for (boolean restarts : new boolean[] {false, true}) {
      World world = new World(1, 1);
      world.run(Duration.ZERO, Duration.ofSeconds(30));
      World.Replica leader = world.running().getFirst();

      world.cutOffTheLeader();
      if (restarts) {
        leader.restart();
      }
      world.run(Duration.ZERO, Duration.ofMinutes(2));
      assertThat(leader.wouldKeepALabel()).isTrue();

      world.add(Duration.ofSeconds(15));
      world.run(Duration.ZERO, Duration.ofSeconds(30));
      assertThat(leader.wouldKeepALabel()).isFalse();
    }
  }

  @Test
  void outages_that_come_again_and_again_do_not_keep_the_lease_for_one_that_is_gone() {
    World world = new World(1, 2);
    world.run(Duration.ZERO, Duration.ofSeconds(30));
    long term = world.term();
    world.cutOffTheLeader();

    for (int i = 0; i < 6; i++) {
      world.outage(Duration.ofSeconds(3));
      world.run(Duration.ZERO, Duration.ofSeconds(3));
    }

    assertThat(world.term()).isGreaterThan(term);
  }
}
