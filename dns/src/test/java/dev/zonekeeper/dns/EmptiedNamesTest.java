package dev.zonekeeper.dns;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatNoException;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.xbill.DNS.DClass;
import org.xbill.DNS.DSRecord;
import org.xbill.DNS.NSRecord;
import org.xbill.DNS.Record;
import org.xbill.DNS.Update;

class EmptiedNamesTest {
  private static final Record A = Samples.txt("a.example.com.", 60, "a");
  private static final Record B = Samples.txt("b.example.com.", 60, "b");

  private final Update update = new Update(Samples.ZONE);

  @Test
  void a_name_that_loses_records_counts_once_and_not_if_it_gets_one() {
    Record other = Samples.txt("A.example.com.", 60, "other");

    assertThat(emptiedBy(List.of(A, other, B), List.of())).isEqualTo(2);
    assertThat(emptiedBy(List.of(A, B), List.of(other))).isOne();
  }

  @Test
  void also_in_a_change_that_is_too_large_to_be_kept() {
    List<Record> ballast = Collections.nCopies(TransferReader.MAX_KEPT_RECORDS, B);

    assertThat(emptiedBy(List.of(A, B), ballast)).isOne();
  }

  @Test
  void a_whole_zone_may_have_lost_any_number() throws IOException {
    TransferReader reader = TransferReader.ofIxfr(Samples.ZONE, 1);

    reader.takeAll(List.of(Samples.soa(2), A, Samples.soa(2)));

    assertThat(reader.namesEmptied()).isEqualTo(Integer.MAX_VALUE);
  }

  @Test
  void each_asterisk_is_a_name_more() {
    assertThat(emptiedBy(List.of(Samples.txt("*.x.*.*y.example.com.", 60, "")), List.of()))
        .isEqualTo(3);
  }

  @Test
  void a_name_counts_with_the_square_of_its_labels_in_eights() {
    assertThat(emptiedBy(List.of(Samples.txt("x.".repeat(5) + "example.com.", 60, "")), List.of()))
        .isOne();
    assertThat(
            emptiedBy(
                List.of(Samples.txt("*." + "x.".repeat(5) + "example.com.", 60, "")), List.of()))
        .isEqualTo(2 * 2 * 2);
  }

  /** Anybody may delete what is not there, and must not end others' transfers by that. */
  @Test
  void within_an_update_a_deletion_counts_only_after_an_addition() {
    update.delete(A);
    update.delete(B.getName());
    update.add(B);
    assertThat(emptiedWithin()).isZero();

    update.delete(B);
    assertThat(emptiedWithin()).isOne();
  }

  @Test
  void a_name_is_filled_again_only_by_what_named_cannot_ignore() {
    Record wildcard = Samples.txt("*.example.com.", 60, "");
    update.add(wildcard);
    update.delete(wildcard.getName());
    update.add(new NSRecord(wildcard.getName(), DClass.IN, 60, A.getName()));
    assertThat(emptiedWithin()).isEqualTo(2);

    update.add(wildcard);
    assertThat(emptiedWithin()).isZero();
  }

  @Test
  void a_ds_record_may_go_without_a_deletion() {
    update.add(new DSRecord(A.getName(), DClass.IN, 60, 1, 13, 2, new byte[32]));

    assertThat(emptiedWithin()).isOne();
  }

  private static long emptiedBy(List<Record> removed, List<Record> added) {
    TransferReader reader = TransferReader.ofIxfr(Samples.ZONE, 1);
    List<Record> all = new ArrayList<>(List.of(Samples.soa(2), Samples.soa(1)));
    all.addAll(removed);
    all.add(Samples.soa(2));
    all.addAll(added);
    all.add(Samples.soa(2));
    assertThatNoException().isThrownBy(() -> reader.takeAll(all));
    return reader.namesEmptied();
  }

  private int emptiedWithin() {
    return EmptiedNames.within(update.toWire());
  }
}
