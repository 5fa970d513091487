package dev.zonekeeper.dns;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.xbill.DNS.Name;

class NameMapTest {
  @Test
  void a_name_is_the_same_in_any_case() {
    Map<Name, Integer> map = new NameMap<>();
    map.merge(Name.fromConstantString("Www.example."), 1, Integer::sum);
    map.merge(Name.fromConstantString("wwW.EXAMPLE."), 1, Integer::sum);

    assertThat(map.values()).containsExactly(2);
    assertThat(map.remove(Name.fromConstantString("www.example."))).isEqualTo(2);
    assertThat(map).isEmpty();
  }

  @Test
  void names_with_one_hash_code_are_not_compared_with_each_other() {
    AtomicInteger compared = new AtomicInteger();
    Set<Name> names = NameMap.newSet();
    for (int i = 0; i < 1_000; i++) {
      names.add(
          new Name(Name.fromConstantString(i + ".example."), 0) {
            @Override
            public int hashCode() {
              return 1;
            }

            @Override
            public boolean equals(Object other) {
              compared.incrementAndGet();
              return super.equals(other);
            }
          });
    }

    assertThat(compared).hasValueLessThan(10);
    assertThat(names).hasSize(1_000);
  }
}
