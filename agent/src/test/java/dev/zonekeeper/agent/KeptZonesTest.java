package dev.zonekeeper.agent;

import static java.util.stream.Collectors.toSet;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.Set;
import org.junit.jupiter.api.Test;
import org.xbill.DNS.Name;

/** Each letter is a zone. */
final class KeptZonesTest {
  private final KeptZones kept = new KeptZones();

  private static Set<Name> zones(String letters) {
    return letters.chars().mapToObj(c -> Name.fromConstantString((char) c + ".")).collect(toSet());
  }

  private Set<Name> after(String present, String named, String asked) {
    return kept.after(zones(present), zones(named), zones(asked));
  }

  @Test
  void one_that_is_named_again_may_go_and_the_others_stay() {
    assertThat(after("abcd", "d", "abcd")).isEqualTo(zones("abc"));
    assertThat(after("abcd", "ad", "abcd")).isEqualTo(zones("bc"));
    assertThat(after("abcd", "d", "abcd")).isEqualTo(zones("bc"));
  }

  @Test
  void one_counts_that_this_member_has_never_seen_in_a_file() {
    assertThat(after("abd", "d", "abd")).isEmpty();
    assertThat(after("abcd", "d", "abd")).isEqualTo(zones("abc"));
  }

  @Test
  void those_that_the_file_lacked_before_keep_no_other_from_going() {
    assertThat(after("abcde", "de", "de")).isEmpty();
    assertThat(after("abcde", "e", "de")).isEmpty();
  }

  @Test
  void nor_do_they_make_most_of_the_others_seem_few() {
    assertThat(after("abcdefghi", "fghi", "fghi")).isEmpty();
    assertThat(after("abcdefghi", "i", "fghi")).isEqualTo(zones("fgh"));
  }
}
