package dev.zonekeeper.agent.batch;

import static org.assertj.core.api.Assertions.assertThat;

import dev.zonekeeper.agent.named.NamedFixture;
import dev.zonekeeper.dns.ClientUpdate;
import java.time.Duration;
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
    zone.onLoad(Duration.ofNanos(100), () -> {});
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
  @CsvSource({
    "0, 2, 0.07, 1",
    "0, 1, 0.07, 0",
    "40960000, 11, 0.07, 1",
    "40960000, 9, 0.07, 0",
    "0, 200, 0.06, 0"
  })
  void those_of_all_names_go_if_they_are_many_for_their_zone_and_memory_has_grown(
      long octets, int lots, double growth, int loaded) throws Exception {
    zone.keepsVersionsBelowTheApex();
    zone.hasOctets(octets);
    zone.takesMemory(0.4);
    pileUp(lots);

    zone.takesMemory(0.4 + growth);

    assertThat(loadsByASweep()).isEqualTo(loaded);
  }

  @Test
  void it_has_grown_from_the_least_that_it_was_meanwhile() throws Exception {
    zone.takesMemory(0.4);
    pileUp(10);
    zone.takesMemory(0.3);
    assertThat(loadsByASweep()).isZero();

    zone.takesMemory(0.4);

    assertThat(loadsByASweep()).isOne();
  }

  @Test
  void no_zone_is_loaded_for_those_that_are_gone() throws Exception {
    pileUp(10);
    zone.keepsVersions(false);
    zone.takesMemory(0.4);

    assertThat(loadsByASweep()).isZero();
  }

  /** Anybody can ask for both. */
  @Test
  void nor_for_those_that_queries_have_kept_beside_some_glue() throws Exception {
    zone.keepsVersionsOf("glue");
    admits(addingAndDeleting("glue", 1_000));
    zone.isQueried(true);
    pileUp(10);

    zone.takesMemory(0.4);

    assertThat(loadsByASweep()).isZero();
  }

  @Test
  void until_they_are_gone_the_key_that_goes_on_waits_but_only_after_a_refusal() throws Exception {
    pileUp(10);
    zone.takesMemory(0.4);
    admits(heavy);
    assertThat(admits(adding("x"))).isTrue();

    versions.mayBeTakenBack(NamedFixture.ZONE);

    assertThat(admits(adding("x"))).isFalse();
    assertThat(admits(Updates.ofAnotherKey("x"))).isTrue();
  }

  /** Each at another name. */
  private void pileUp(int lots) throws Exception {
    for (int i = 0; i < lots; i++) {
      assertThat(admits(addingAndDeleting("n" + i, 1_000))).isTrue();
    }
  }

  private int loadsByASweep() throws Exception {
    AtomicInteger loads = new AtomicInteger();
    zone.onLoad(Duration.ZERO, loads::incrementAndGet);
    now.addAndGet(KeptVersions.SWEEP_EVERY.toNanos());
    admits(Updates.read(Updates.signed(new Update(Name.fromString("other.invalid.")))));
    return loads.get();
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
