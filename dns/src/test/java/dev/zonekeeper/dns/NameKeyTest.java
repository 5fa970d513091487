package dev.zonekeeper.dns;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.xbill.DNS.Name;

class NameKeyTest {
  @Test
  void names_with_one_hash_code_have_many() {
    List<String> labels = List.of("");
    for (int i = 0; i < 5; i++) {
      labels = labels.stream().flatMap(l -> Stream.of(l + "0z", l + "1q", l + "2h")).toList();
    }
    List<Name> names = labels.stream().map(label -> Name.fromConstantString(label + ".")).toList();

    assertThat(names.stream().map(Name::hashCode).distinct()).hasSize(1);
    assertThat(names.stream().map(name -> new NameKey(name).hashCode()).distinct())
        .hasSizeGreaterThan(200);
  }

  @Test
  void the_case_of_letters_is_no_difference() {
    NameKey upper = new NameKey(Name.fromConstantString("EXAMPLE."));

    assertThat(new NameKey(Name.fromConstantString("example.")))
        .isEqualTo(upper)
        .hasSameHashCodeAs(upper);
  }
}
