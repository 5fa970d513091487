package dev.zonekeeper.agent.commit;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.xbill.DNS.Name;

class TouchedTest {
  private static final Name ZONE = Name.fromConstantString("example.com.");
  private static final Name WWW = Name.fromConstantString("www.example.com.");

  private final Touched touched = new Touched(ZONE);

  @Test
  void a_name_is_touched_until_all_updates_of_it_are_committed() {
    touched.add(Set.of(WWW));
    touched.add(Set.of(WWW));
    touched.remove(Set.of(WWW));
    assertThat(touched.concerns(Set.of(WWW))).isTrue();
    touched.remove(Set.of(WWW));
    assertThat(touched.concerns(Set.of(WWW))).isFalse();
  }

  @Test
  void a_name_decides_whether_a_wildcard_answers_for_those_beside_it() {
    touched.add(Set.of(Name.fromConstantString("x.e.example.com.")));

    assertThat(touched.concerns(Set.of(Name.fromConstantString("y.e.example.com.")))).isTrue();
    assertThat(touched.concerns(Set.of())).isTrue();
    assertThat(touched.concerns(Set.of(WWW, ZONE))).isFalse();
  }

  @Test
  void the_apex_decides_about_all_names_for_it_may_have_a_dname() {
    touched.add(Set.of(ZONE));

    assertThat(touched.concerns(Set.of(WWW))).isTrue();
  }

  /** A client must not fill the memory with names. */
  @Test
  void past_all_measure_every_name_counts_as_touched_until_all_is_committed() {
    touched.add(
        IntStream.rangeClosed(0, 50_000)
            .mapToObj(i -> Name.fromConstantString("a" + i + ".example.com."))
            .collect(Collectors.toSet()));
    touched.add(Set.of(WWW));
    touched.remove(Set.of(WWW));
    assertThat(touched.concerns(Set.of(WWW))).isTrue();
    touched.clear();
    assertThat(touched.concerns(Set.of(WWW))).isFalse();
  }
}
