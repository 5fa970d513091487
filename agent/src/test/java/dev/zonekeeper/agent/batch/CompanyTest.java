package dev.zonekeeper.agent.batch;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class CompanyTest {
  private final Refusals refusals = new Refusals();
  private final List<Waiting> line = new ArrayList<>();

  @Test
  void updates_of_names_that_are_apart_go_together() {
    Waiting a = waits(Updates.adding("a"));
    Waiting b = waits(Updates.adding("b", "c"));

    assertThat(next()).containsExactly(a, b);
  }

  @Test
  void who_meets_a_name_of_one_before_waits_and_so_does_who_comes_after_that() {
    Waiting a = waits(Updates.adding("a"));
    Waiting meetsA = waits(Updates.adding("A", "b"));
    Waiting meetsThat = waits(Updates.adding("b"));
    Waiting c = waits(Updates.adding("c"));

    assertThat(next()).containsExactly(a, c);
    line.removeAll(List.of(a, c));
    assertThat(next()).containsExactly(meetsA);
    line.remove(meetsA);
    assertThat(next()).containsExactly(meetsThat);
  }

  @Test
  void a_name_above_or_below_is_not_apart() {
    Waiting first = waits(Updates.adding("a.b"));
    waits(Updates.adding("b"));
    waits(Updates.adding("x.a.b"));
    waits(Updates.adding("*.b"));
    Waiting sibling = waits(Updates.adding("c.d"));

    assertThat(next()).containsExactly(first, sibling);
  }

  @Test
  void an_update_of_the_zones_own_name_has_no_company_and_lets_the_others_go_between() {
    Waiting top = waits(Updates.adding("@"));
    Waiting a = waits(Updates.adding("a"));

    assertThat(next()).containsExactly(top);
    line.remove(top);
    waits(Updates.adding("@"));
    assertThat(Company.of(line, true, refusals)).containsExactly(a);
  }

  @Test
  void those_that_were_refused_together_come_again_in_halves_and_at_last_alone() {
    for (int i = 0; i < 8; i++) {
      waits(Updates.adding("h" + i));
    }

    line.forEach(one -> one.refusedAmong(8));
    assertThat(next()).isEqualTo(line.subList(0, 4));
    line.forEach(one -> one.refusedAmong(4));
    assertThat(next()).isEqualTo(line.subList(0, 2));
    line.forEach(one -> one.refusedAmong(2));
    assertThat(next()).isEqualTo(line.subList(0, 1));
  }

  @Test
  void a_kind_that_is_always_refused_no_longer_spoils_the_company_of_others() {
    Waiting refused = waits(Updates.claiming("taken"));
    Waiting a = waits(Updates.adding("a"));
    Waiting b = waits(Updates.adding("b"));
    assertThat(next()).containsExactly(refused, a, b);

    for (int i = 0; i < 20; i++) {
      refusals.refused(refused.update());
    }

    assertThat(next()).containsExactly(refused);
    assertThat(Company.of(line, true, refusals)).containsExactly(a, b);
  }

  @Test
  void nor_does_one_with_thousands_of_labels_keep_others_from_passing() {
    String deep = ".a".repeat(110) + ".x";
    Waiting refused =
        waits(
            Updates.adding(IntStream.range(0, 40).mapToObj(i -> i + deep).toArray(String[]::new)));
    Waiting a = waits(Updates.adding("a"));
    waits(Updates.adding("7" + deep));
    Waiting b = waits(Updates.removing("b"));
    for (int i = 0; i < 20; i++) {
      refusals.refused(refused.update());
      refusals.taken(a.update());
      refusals.taken(b.update());
    }

    assertThat(Company.of(line, true, refusals)).containsExactly(a, b);
  }

  @Test
  void a_kind_that_was_refused_and_is_taken_again_gets_its_company_back() {
    Waiting once = waits(Updates.claiming("a"));
    Waiting other = waits(Updates.adding("b"));
    for (int i = 0; i < 100; i++) {
      refusals.refused(once.update());
    }
    for (int i = 0; i < 100; i++) {
      refusals.taken(once.update());
    }

    assertThat(next()).containsExactly(once, other);
  }

  @Test
  void a_message_never_has_more_than_fits() {
    String longest = "x".repeat(60) + "." + "y".repeat(60) + "." + "z".repeat(60);
    for (int i = 0; i < 450; i++) {
      waits(Updates.removing("a%d.%s".formatted(i, longest), "b%d".formatted(i)));
    }

    int octets = next().stream().mapToInt(one -> one.update().size()).sum();

    assertThat(octets).isBetween(60_000, 65_535);
  }

  /** Who deletes a name may delete 10,000 records. */
  @Test
  void those_that_may_change_too_many_records_together_do_not_go_together() {
    for (int i = 0; i < 25; i++) {
      waits(Updates.deleting("h" + i));
    }

    assertThat(next()).isEqualTo(line.subList(0, 10));
  }

  private List<Waiting> next() {
    return Company.of(line, false, refusals);
  }

  private Waiting waits(byte[] message) {
    Waiting one = new Waiting(Updates.read(message), Duration.ofSeconds(1), (station, at) -> {});
    line.add(one);
    return one;
  }
}
