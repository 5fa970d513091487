package dev.zonekeeper.agent.batch;

import static org.assertj.core.api.Assertions.assertThat;

import dev.zonekeeper.agent.named.NamedFixture;
import dev.zonekeeper.dns.ClientUpdate;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.xbill.DNS.DClass;
import org.xbill.DNS.Name;
import org.xbill.DNS.TXTRecord;
import org.xbill.DNS.Update;

/** Where lots are drawn, bounds are missed by chance less than once in a million times. */
class KeptVersionsTest {
  private final Soa zone = new Soa();
  private final AtomicLong now = new AtomicLong();
  private final AtomicInteger loads = new AtomicInteger();
  private final KeptVersions versions =
      new KeptVersions(zone, new ZoneLooks(zone, now::get), Runnable::run, now::get);

  /** 2,000 changes: one lot, whatever is drawn. */
  private final ClientUpdate heavy = addingAndDeleting("x", 1_000);

  @BeforeEach
  void something_refers_to_names() {
    zone.keepsVersions(true);
  }

  @Test
  void changes_that_cancel_each_other_pile_up() throws Exception {
    assertThat(admitted(heavy, 100)).isEqualTo(6);
  }

  @Test
  void where_nothing_refers_to_names_nothing_piles_up_or_is_asked() throws Exception {
    zone.keepsVersions(false);

    assertThat(admitted(heavy, 100)).isEqualTo(100);
    assertThat(zone.questions()).isZero();
  }

  @Test
  void nor_at_other_names_than_those_that_it_refers_to() throws Exception {
    zone.keepsVersionsOf("glue");

    assertThat(admitted(heavy, 100)).isEqualTo(100);
    assertThat(zone.questions()).isZero();
    assertThat(versions.passedBy(NamedFixture.ZONE, heavy.message())).isZero();
    assertThat(admitted(addingAndDeleting("glue", 1_000), 100)).isEqualTo(6);
  }

  @Test
  void the_versions_go_with_the_references() throws Exception {
    admitted(heavy, 6);
    zone.keepsVersions(false);
    admits(adding("other"));
    zone.keepsVersions(true);

    assertThat(admitted(heavy, 100)).isEqualTo(6);
  }

  @Test
  void or_when_the_zone_is_loaded_anew_which_then_has_a_rest() throws Exception {
    zone.onLoad(() -> now.addAndGet(100));
    assertThat(admitted(heavy, 100)).isEqualTo(6);
    assertThat(admitted(heavy, 100)).isEqualTo(6);

    now.addAndGet(299);
    assertThat(admits(heavy)).isFalse();
    now.addAndGet(1);

    assertThat(admits(heavy)).as("has it loaded").isFalse();
    assertThat(admits(heavy)).isTrue();
  }

  @Test
  void those_that_queries_keep_are_waited_out_and_no_zone_is_loaded_for_them() throws Exception {
    zone.keepsVersions(false);
    zone.isQueried(true);
    assertThat(admitted(heavy, 6)).isEqualTo(6);
    assertThat(zone.waitsForQueries()).isZero();
    assertThat(versions.passedBy(NamedFixture.ZONE, heavy.message())).isPositive();

    assertThat(admitted(heavy, 7)).isEqualTo(7);

    assertThat(zone.waitsForQueries()).isOne();
  }

  @Test
  void but_not_those_that_something_else_keeps_too() throws Exception {
    zone.isQueried(true);

    assertThat(admitted(heavy, 100)).isEqualTo(6);
  }

  @Test
  void nor_those_of_a_read_that_lasts() throws Exception {
    zone.keepsVersions(false);
    zone.isReadForLong();

    assertThat(admitted(heavy, 100)).isEqualTo(6);
  }

  @Test
  void a_long_update_counts_once_also_if_the_zone_is_read_only_since_it_began() throws Exception {
    zone.keepsVersions(false);
    admits(heavy);
    zone.isQueried(true);
    versions.areOver(List.of(heavy), KeptVersions.LONG.minusNanos(1));
    assertThat(versions.at(NamedFixture.ZONE, Updates.name("x"))).isZero();

    versions.areOver(List.of(heavy), KeptVersions.LONG);
    long first = versions.at(NamedFixture.ZONE, Updates.name("x"));
    admits(heavy);
    versions.areOver(List.of(heavy), KeptVersions.LONG);

    assertThat(first).isGreaterThanOrEqualTo(2_000);
    assertThat(versions.at(NamedFixture.ZONE, Updates.name("x"))).isEqualTo(first + 2_000);
  }

  @Test
  void meanwhile_other_names_and_small_changes_go_on() throws Exception {
    admitted(heavy, 100);

    assertThat(admits(adding("x"))).isTrue();
    assertThat(admits(Updates.read(Updates.deleting("x")))).isTrue();
    assertThat(admits(heavy)).isFalse();
    assertThat(
            admits(addingAndDeleting("y", 1_000))
                || admits(addingAndDeleting("z", 1_000))
                || admits(addingAndDeleting("w", 1_000)))
        .isTrue();
  }

  @Test
  void small_updates_pile_up_too_but_keep_no_other_key_from_the_name() throws Exception {
    assertThat(admitted(addingAndDeleting("x", 50), 5_000)).isBetween(300, 2_500);
    assertThat(admits(adding("x"))).isFalse();
    assertThat(admits(Updates.ofAnotherKey("x"))).isTrue();
  }

  @Test
  void a_short_update_counts_with_all_that_it_deletes() throws Exception {
    zone.has(
        IntStream.range(0, 2_000)
            .mapToObj(i -> new TXTRecord(Updates.name("x"), DClass.IN, 60, "" + i))
            .toList());

    assertThat(admitted(Updates.read(Updates.deleting("x")), 100)).isEqualTo(6);
  }

  @Test
  void but_not_with_all_that_it_might() throws Exception {
    assertThat(admitted(Updates.read(Updates.deleting("x")), 1_000)).isEqualTo(1_000);
  }

  @Test
  void nor_where_only_a_transfer_tells() throws Exception {
    zone.isHidden();

    assertThat(admitted(Updates.read(Updates.deleting("x")), 1_000)).isEqualTo(1_000);
    assertThat(zone.transfers()).isOne();
  }

  @Test
  void prerequisites_pass_the_versions_too() throws Exception {
    admitted(heavy, 6);
    Update asking = new Update(NamedFixture.ZONE);
    IntStream.range(0, 2_000).forEach(_ -> asking.present(Updates.name("x")));

    assertThat(admits(Updates.read(Updates.signed(asking)))).isFalse();
  }

  @Test
  void those_that_go_together_count_together() throws Exception {
    List<ClientUpdate> both = List.of(heavy, addingAndDeleting("y", 1_000));
    int times = 0;
    while (times < 100 && versions.admit(both, now.get())) {
      times++;
    }

    assertThat(times).isLessThanOrEqualTo(3);
    assertThat(admits(adding("x"), adding("y"))).isTrue();
  }

  @Test
  void each_change_of_the_zone_leaves_versions_at_its_apex() throws Exception {
    admitted(adding("other"), 60_000);

    assertThat(admits(addingAndDeleting("@", 1_000))).isFalse();
  }

  @ParameterizedTest
  @CsvSource({"false, 0, 101", "true, 0, 2", "true, 40960000, 11"})
  void those_of_all_names_are_bounded_by_the_size_of_the_zone_and_by_memory(
      boolean isTight, long octets, int lots) throws Exception {
    zone.keepsVersionsBelowTheApex();
    zone.hasOctets(octets);
    zone.onLoad(loads::incrementAndGet);
    if (isTight) {
      zone.memoryGetsTight();
    }

    assertThat(admittedAtOtherNames(200)).isEqualTo(lots);

    assertThat(loads).hasValue(1);
    assertThat(admits(heavy)).isTrue();
  }

  @Test
  void until_they_are_gone_only_the_key_that_went_beyond_waits() throws Exception {
    zone.keepsVersionsBelowTheApex();
    zone.memoryGetsTight();
    admittedAtOtherNames(200);

    assertThat(admits(adding("x"))).isFalse();
    assertThat(admits(Updates.ofAnotherKey("x"))).isTrue();
  }

  @ParameterizedTest
  @CsvSource({"true, true, 1", "false, true, 0", "true, false, 0"})
  void when_memory_gets_tight_an_update_of_any_zone_has_them_go(
      boolean isTight, boolean areStillKept, int loaded) throws Exception {
    zone.onLoad(loads::incrementAndGet);
    admittedAtOtherNames(10);
    zone.keepsVersions(areStillKept);
    if (isTight) {
      zone.memoryGetsTight();
    }
    Update elsewhere = new Update(Name.fromString("other.invalid."));
    now.addAndGet(KeptVersions.SWEEP_EVERY.toNanos());

    assertThat(admits(Updates.read(Updates.signed(elsewhere)))).isTrue();

    assertThat(loads).hasValue(loaded);
  }

  /** One lot each. */
  private int admittedAtOtherNames(int tries) throws Exception {
    int times = 0;
    while (times < tries && admits(addingAndDeleting("n" + times, 1_000))) {
      times++;
    }
    return times;
  }

  /** How often in a row, of so many tries. */
  private int admitted(ClientUpdate update, int tries) throws Exception {
    int times = 0;
    while (times < tries && admits(update)) {
      times++;
    }
    return times;
  }

  private boolean admits(ClientUpdate... updates) throws Exception {
    return versions.admit(Arrays.asList(updates), now.get());
  }

  private static ClientUpdate adding(String name) {
    return Updates.read(Updates.adding(name));
  }

  private static ClientUpdate addingAndDeleting(String name, int times) {
    return Updates.read(Updates.addingAndDeleting(name, times));
  }
}
