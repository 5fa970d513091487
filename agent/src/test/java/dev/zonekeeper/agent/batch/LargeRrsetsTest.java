package dev.zonekeeper.agent.batch;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Collections;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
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

  /** 32 KiB. */
  private static final Record LARGE =
      new TXTRecord(
          Updates.name("large"), DClass.IN, 60, Collections.nCopies(128, "x".repeat(255)));

  private final Soa zone = new Soa();
  private boolean hasRights = true;
  private final LargeRrsets limit = new LargeRrsets(zone, (_, _) -> hasRights, () -> 0);

  @BeforeEach
  void a_zone_with_a_large_rrset() {
    zone.has(List.of(LARGE));
  }

  @Test
  void each_has_half_of_what_is_left_and_the_last_still_something() throws Exception {
    int[] each = new int[8];
    for (int i = 0; i < each.length; i++) {
      each[i] = admitted(deleting("z" + i, text("large"), MANY));
    }

    assertThat(each).containsExactly(2048, 1024, 512, 256, 128, 64, 32, 32);
  }

  @Test
  void who_has_had_his_share_can_change_small_ones_and_delete_large_ones() throws Exception {
    assertThat(admitted(Updates.adding("large"))).isLessThan(ENDLESS);

    assertThat(admits(Updates.adding("small"), 0)).isTrue();
    assertThat(admits(Updates.deleting("large"), 0)).isTrue();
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
    Name owner = Updates.name("large");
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
    return new TXTRecord(Updates.name(owner), DClass.IN, 60, "t");
  }

  private static byte[] deleting(String zone, Record record, int times) {
    Update update = new Update(Updates.name(zone));
    Collections.nCopies(times, record).forEach(update::delete);
    return Updates.signed(update);
  }
}
