package dev.zonekeeper.dns;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.xbill.DNS.Record;
import org.xbill.DNS.Section;

class DeltaTest {
  private static final Record A = Samples.txt("a.example.com.", 60, "a");
  private static final Record B = Samples.txt("b.example.com.", 60, "b");

  @Test
  void what_was_added_and_removed_again_disappears() {
    Delta net =
        Delta.condense(
            List.of(delta(1, 2, List.of(), List.of(A, B)), delta(2, 3, List.of(A), List.of())));

    assertThat(net).isEqualTo(delta(1, 3, List.of(), List.of(B)));
  }

  @Test
  void what_was_removed_and_added_again_disappears() {
    Delta net =
        Delta.condense(
            List.of(delta(1, 2, List.of(A, B), List.of()), delta(2, 3, List.of(), List.of(A))));

    assertThat(net).isEqualTo(delta(1, 3, List.of(B), List.of()));
  }

  @Test
  void a_change_of_ttl_remains_and_one_there_and_back_does_not() {
    Record longer = Samples.txt("a.example.com.", 600, "a");
    Delta up = delta(1, 2, List.of(A), List.of(longer));
    Delta down = delta(2, 3, List.of(longer), List.of(A));

    assertThat(Delta.condense(List.of(up))).isEqualTo(up);
    assertThat(Delta.condense(List.of(up, down))).isEqualTo(delta(1, 3, List.of(), List.of()));
  }

  @Test
  void owners_are_the_same_in_any_case_and_data_is_not() {
    Record capital = Samples.txt("A.EXAMPLE.com.", 60, "a");
    Record other = Samples.txt("a.example.com.", 60, "A");

    assertThat(
            Delta.condense(
                List.of(
                    delta(1, 2, List.of(), List.of(A)), delta(2, 3, List.of(capital), List.of()))))
        .isEqualTo(delta(1, 3, List.of(), List.of()));
    assertThat(Delta.condense(List.of(delta(1, 2, List.of(A), List.of(other)))).removed())
        .containsExactly(A);
  }

  /** BIND may have added one form and removed the other: then the net effect is nothing. */
  @Test
  void changes_that_together_change_the_case_of_letters_alone_stay_apart() {
    Record other = Samples.txt("a.example.com.", 60, "A");
    Delta first = delta(1, 2, List.of(), List.of(A));
    Delta second = delta(2, 3, List.of(other), List.of());
    Delta third = delta(2, 3, List.of(A), List.of());

    assertThat(Delta.condense(List.of(first, second), 10_000)).containsExactly(first, second);
    assertThat(Delta.condense(List.of(first, third), 10_000)).hasSize(1);
    Delta more = delta(3, 4, List.of(), List.of(B));
    Delta last = delta(4, 5, List.of(B), List.of());
    assertThat(Delta.condense(List.of(first, second, more, last), 10_000))
        .containsExactly(first, second, delta(3, 5, List.of(), List.of()));
  }

  /**
   * BIND writes nothing into its journal when a record is replaced by another spelling of it, so
   * each may be removed in another than it was added in.
   */
  @Test
  void a_record_that_comes_and_goes_in_two_spellings_is_there_if_it_came_last() {
    List<Record> spellings = List.of(A, Samples.txt("a.example.com.", 60, "A"));
    for (int history = 2; history < 1 << 9; history++) { // a bit for each change, below the highest
      for (int before = 0; before <= 1; before++) {
        List<Delta> journal = new ArrayList<>();
        int there = before;
        for (int bits = history; bits > 1; bits >>= 1) {
          List<Record> one = List.of(spellings.get(bits & 1));
          int from = journal.size() + 1;
          journal.add(
              there == 1
                  ? delta(from, from + 1, one, List.of())
                  : delta(from, from + 1, List.of(), one));
          there = 1 - there;
        }

        int atMember = before;
        for (Delta step : Delta.condense(journal, 10_000)) {
          assertThat(step.removed().size()).isLessThanOrEqualTo(atMember);
          atMember += step.added().size() - step.removed().size();
          assertThat(atMember).isLessThanOrEqualTo(1);
        }
        assertThat(atMember).as("after %s", journal).isEqualTo(there);
      }
    }
  }

  @Test
  void deltas_with_a_gap_or_of_two_zones_or_none_are_refused() {
    assertThatIllegalArgumentException()
        .isThrownBy(() ->
            Delta.condense(
                List.of(delta(1, 2, List.of(), List.of(A)), delta(3, 4, List.of(), List.of(B)))))
        .withMessageContaining("from serial 2, found")
        .withMessageContaining("from serial 3");
    Delta elsewhere =
        new Delta(
            Samples.name("example.org."), Samples.soa(2), Samples.soa(3), List.of(), List.of());
    assertThatIllegalArgumentException()
        .isThrownBy(() -> Delta.condense(List.of(delta(1, 2, List.of(), List.of(A)), elsewhere)));
    assertThatIllegalArgumentException().isThrownBy(() -> Delta.condense(List.of()));
  }

  @Test
  void many_changes_become_few_steps_that_are_small_enough() {
    Delta first = delta(1, 2, List.of(), List.of(A));
    Delta second = delta(2, 3, List.of(A), List.of());
    Delta third = delta(3, 4, List.of(), List.of(B));
    int octets = A.toWire(Section.ANSWER).length;

    assertThat(Delta.condense(List.of(first, second, third), 2 * octets))
        .containsExactly(delta(1, 3, List.of(), List.of()), third);
    assertThat(Delta.condense(List.of(first, second, third), octets - 1))
        .containsExactly(first, second, third);
    assertThat(Delta.condense(List.of(), octets)).isEmpty();
  }

  @Test
  void the_order_of_an_ixfr_is_new_soa_old_soa_removed_new_soa_added_new_soa() {
    assertThat(Delta.inTransferOrder(List.of(delta(1, 2, List.of(A), List.of(B)))))
        .containsExactly(Samples.soa(2), Samples.soa(1), A, Samples.soa(2), B, Samples.soa(2));
  }

  @Test
  void several_changes_stay_apart_between_the_first_and_the_last_soa() {
    Delta first = delta(1, 2, List.of(), List.of(A));
    Delta second = delta(2, 3, List.of(A), List.of(B));

    assertThat(Delta.inTransferOrder(List.of(first, second)))
        .containsExactly(
            Samples.soa(3),
            Samples.soa(1),
            Samples.soa(2),
            A,
            Samples.soa(2),
            A,
            Samples.soa(3),
            B,
            Samples.soa(3));
  }

  private static Delta delta(long from, long to, List<Record> removed, List<Record> added) {
    return new Delta(Samples.ZONE, Samples.soa(from), Samples.soa(to), removed, added);
  }
}
