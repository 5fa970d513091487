package dev.zonekeeper.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;

import dev.zonekeeper.cluster.config.Additions;
import dev.zonekeeper.cluster.config.ClusterFile;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.xbill.DNS.Name;

class RemovalsTest {
  private static final Name ZONE = Name.fromConstantString("example.org.");
  private static final Additions FIRST = withId(Optional.of("1"));
  private static final Additions SECOND = withId(Optional.of("2"));
  private static final Additions OTHER =
      new Additions(
          List.of(
              new ClusterFile.Zone(Name.fromConstantString("other."), Optional.empty(), List.of())),
          List.of());

  private final Removals removals = new Removals();

  @Test
  void a_zone_that_was_removed_or_replaced_is_meant_to_go() {
    see(FIRST, "");
    see(SECOND, Removals.after("", FIRST, SECOND));
    assertThat(removals.unmeant()).isEmpty();

    String notes = Removals.after("", SECOND, Additions.NONE);
    see(Additions.NONE, Removals.after(notes, Additions.NONE, Additions.NONE));
    assertThat(removals.unmeant()).isEmpty();
  }

  @Test
  void an_older_list_takes_none_away_whatever_it_says_of_an_earlier_zone_of_that_name() {
    see(SECOND, "");

    see(Additions.NONE, Removals.after("", FIRST, Additions.NONE));
    assertThat(removals.unmeant()).containsExactly(ZONE);
    see(FIRST, "");
    assertThat(removals.unmeant()).containsExactly(ZONE);
  }

  @Test
  void a_removal_by_an_earlier_version_does_not_keep_the_next_zone_of_that_name() {
    see(FIRST, "");
    see(Additions.NONE, "");
    see(SECOND, "");

    see(Additions.NONE, Removals.after("", SECOND, Additions.NONE));

    assertThat(removals.unmeant()).isEmpty();
  }

  @Test
  void one_that_was_kept_can_be_removed_as_zone_remove_does_it() {
    see(FIRST, "");
    see(Additions.NONE, "");

    Additions any = withId(Optional.empty());
    see(any, "");
    see(Additions.NONE, Removals.after("", any, Additions.NONE));

    assertThat(removals.unmeant()).isEmpty();
  }

  @Test
  void the_note_goes_when_the_same_zone_is_asked_for_again() {
    String notes = Removals.after("", FIRST, Additions.NONE);

    assertThat(Removals.after(notes, Additions.NONE, FIRST)).isEqualTo("#2");
  }

  @Test
  void nor_does_it_count_when_it_comes_back_with_a_backup_whatever_is_changed_in_that() {
    String backup = Removals.after("", FIRST, Additions.NONE);
    see(FIRST, Removals.after(backup, Additions.NONE, FIRST));

    see(OTHER, Removals.after(Removals.after(backup, Additions.NONE, OTHER), OTHER, OTHER));

    assertThat(removals.unmeant()).containsExactly(ZONE);
  }

  @Test
  void a_note_of_an_earlier_version_counts() {
    String notes = Removals.after("", Additions.NONE, FIRST);
    see(FIRST, notes);
    String note = Removals.after("", FIRST, Additions.NONE).lines().toList().getLast();

    see(Additions.NONE, note + "\n" + notes);

    assertThat(removals.unmeant()).isEmpty();
  }

  @Test
  void one_that_the_values_have_had_is_not_replaced_when_they_lose_it_and_can_be_removed() {
    removals.see(FIRST, List.of(), Set.of(ZONE));

    see(FIRST, "");
    assertThat(removals.unmeant()).containsExactly(ZONE);

    see(Additions.NONE, Removals.after("", FIRST, Additions.NONE));
    assertThat(removals.unmeant()).isEmpty();
  }

  private void see(Additions list, String notes) {
    removals.see(list, notes.lines().toList(), Set.of());
  }

  private static Additions withId(Optional<String> id) {
    return new Additions(
        List.of(new ClusterFile.Zone(id, ZONE, Optional.empty(), List.of())), List.of());
  }
}
