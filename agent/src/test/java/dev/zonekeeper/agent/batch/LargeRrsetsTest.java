package dev.zonekeeper.agent.batch;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.xbill.DNS.DClass;
import org.xbill.DNS.Name;
import org.xbill.DNS.PTRRecord;
import org.xbill.DNS.Record;
import org.xbill.DNS.TXTRecord;
import org.xbill.DNS.Update;

class LargeRrsetsTest {
  /** An update with so many records is always looked at. */
  private static final int MANY = 128;

  private static final int ENDLESS = 5_000;

  /** The zones are z, z.z and so on. */
  private static final String IN_ALL_ZONES = ".z".repeat(8);

  /** 32 KiB. */
  private static final Record LARGE =
      new TXTRecord(
          Updates.name("large" + IN_ALL_ZONES),
          DClass.IN,
          60,
          Collections.nCopies(128, "x".repeat(255)));

  private final Soa zone = new Soa();
  private boolean hasRights = true;
  private long now;
  private final KeptVersions versions =
      new KeptVersions(zone, new ZoneLooks(zone, () -> now), Runnable::run, () -> now);
  private final LargeRrsets limit = new LargeRrsets(zone, versions, (_, _) -> hasRights, () -> now);

  @BeforeEach
  void a_zone_with_a_large_rrset() {
    zone.has(List.of(LARGE));
  }

  @Test
  void each_has_half_of_what_is_left_and_the_last_still_something() throws Exception {
    int[] each = new int[8];
    for (int i = 0; i < each.length; i++) {
      each[i] = admitted(deleting("z" + ".z".repeat(i), text("large"), MANY));
    }

    assertThat(each).containsExactly(2048, 1024, 512, 256, 128, 64, 32, 32);
  }

  /** 200 changes are few for any zone; 200 copies of 32 KiB are not. */
  @ParameterizedTest
  @CsvSource({"large, large, 1", "small, small, 0", "large, other, 0"})
  void copies_that_named_keeps_weigh_by_their_size(String changed, String kept, int loaded)
      throws Exception {
    AtomicInteger loads = new AtomicInteger();
    zone.onLoad(Duration.ZERO, loads::incrementAndGet);
    zone.keepsVersionsOf(kept + IN_ALL_ZONES);
    assertThat(admits(deleting("z", text(changed), 200), 0)).isTrue();

    zone.takesMemory(0.4);
    versions.admit(List.of(Updates.read(Updates.adding("x"))), KeptVersions.SWEEP_EVERY.toNanos());

    assertThat(loads).hasValue(loaded);
  }

  @Test
  void who_has_had_his_share_can_change_small_ones_and_delete_large_ones() throws Exception {
    assertThat(admitted(Updates.adding("large" + IN_ALL_ZONES))).isLessThan(ENDLESS);

    assertThat(admits(Updates.adding("small"), 0)).isTrue();
    assertThat(admits(Updates.deleting("large" + IN_ALL_ZONES), 0)).isTrue();
  }

  @Test
  void a_batch_that_comes_again_in_halves_counts_once() throws Exception {
    byte[] update = deleting("z", text("large"), MANY);
    for (int i = 0; i < 10; i++) {
      admits(update, 0);
      limit.takeBack(List.of(Updates.read(update)));
    }

    assertThat(admitted(update)).isEqualTo(2048);
  }

  @Test
  void there_is_more_when_named_has_written_the_zone() throws Exception {
    byte[] update = deleting("z", text("large"), MANY);
    admitted(update);

    assertThat(admits(update, LargeRrsets.PERIOD.toNanos())).isFalse();
    assertThat(admits(update, LargeRrsets.PERIOD.toNanos() + 1)).isTrue();
  }

  @Test
  void one_update_may_not_take_all_at_once() throws Exception {
    assertThat(admits(deleting("z", text("large"), 2048), 0)).isTrue();
    assertThat(admits(deleting("z", text("large"), 2049), 0)).isFalse();
  }

  @Test
  void an_rrset_counts_that_the_same_update_makes_large() throws Exception {
    zone.has(List.of());
    Update update = new Update(Updates.name("z"));
    update.add(LARGE);
    Collections.nCopies(2049, text("large")).forEach(update::delete);

    assertThat(admits(Updates.signed(update), 0)).isFalse();
  }

  @Test
  void a_record_with_another_ttl_has_all_others_deleted_and_added() throws Exception {
    Update same = new Update(Updates.name("z"));
    Update inTurn = new Update(Updates.name("z"));
    for (int i = 0; i < MANY; i++) {
      same.add(new TXTRecord(LARGE.getName(), DClass.IN, 60, "t" + i));
      inTurn.add(new TXTRecord(LARGE.getName(), DClass.IN, 60 + i % 2, "t" + i));
    }

    assertThat(admits(Updates.signed(same), 0)).isTrue();
    assertThat(admits(Updates.signed(inTurn), 0)).isFalse();
  }

  @Test
  void names_count_as_they_are_without_compression() throws Exception {
    String tail = ("." + "x".repeat(55)).repeat(4);
    Name owner = Updates.name("large" + IN_ALL_ZONES);
    List<PTRRecord> records =
        IntStream.range(0, 100)
            .mapToObj(i -> new PTRRecord(owner, DClass.IN, 60, Updates.name(i + tail)))
            .toList();
    zone.has(records);

    assertThat(admits(deleting("z", records.getFirst(), 3_000), 0)).isFalse();
  }

  @Test
  void what_no_answer_shows_is_looked_up_in_the_zone() throws Exception {
    zone.isHidden();

    assertThat(admitted(deleting("z", text("small"), MANY))).isEqualTo(ENDLESS);
    assertThat(admitted(deleting("z", text("large"), MANY))).isEqualTo(1024);
  }

  @Test
  void what_named_is_too_slow_to_tell_counts_as_large_and_only_then_is_the_zone_transferred()
      throws Exception {
    admits(deleting("z", text("large"), MANY), 0);
    zone.hasOctets(2 << 20);
    zone.onQuestion(() -> now += 2 * Questions.PATIENCE.toNanos());
    Update ofTwo = new Update(Updates.name("z"));
    ofTwo.add(new Record[] {text("a"), text("b")});

    int guessed = 0;
    for (; guessed < ENDLESS && zone.transfers() == 0; guessed++) {
      assertThat(admits(Updates.signed(ofTwo), 0)).isTrue();
    }

    assertThat(guessed).as("64 KiB each, of 64 MiB").isBetween(1_020, 1_030);
  }

  @Test
  void a_name_outside_the_zone_is_left_to_named() throws Exception {
    zone.isHidden();
    Record elsewhere = text("a").withName(Name.fromConstantString("elsewhere.invalid."));

    assertThat(admitted(deleting("z", elsewhere, MANY))).isEqualTo(ENDLESS);
    assertThat(zone.questions() + zone.transfers()).isZero();
  }

  @Test
  void who_has_no_rights_takes_nothing() throws Exception {
    hasRights = false;

    assertThat(admitted(deleting("z", text("large"), MANY))).isEqualTo(ENDLESS);
  }

  private int admitted(byte[] update) throws Exception {
    int times = 0;
    while (times < ENDLESS && admits(update, 0)) {
      times++;
    }
    return times;
  }

  private boolean admits(byte[] update, long nanos) throws Exception {
    return limit.admit(List.of(Updates.read(update)), nanos);
  }

  private static Record text(String owner) {
    return new TXTRecord(Updates.name(owner + IN_ALL_ZONES), DClass.IN, 60, "t");
  }

  private static byte[] deleting(String zone, Record record, int times) {
    Update update = new Update(Updates.name(zone));
    Collections.nCopies(times, record).forEach(update::delete);
    return Updates.signed(update);
  }
}
