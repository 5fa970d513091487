package dev.zonekeeper.dns;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class CopiesTest {
  private static final int KEYS = 2_000;

  private int comparisons;

  @Test
  void keysWithOneHashCodeAreNotComparedEachWithEach() {
    List<Colliding> keys = IntStream.range(0, KEYS).mapToObj(Colliding::new).toList();
    Map<Colliding, Integer> numbers =
        keys.stream().collect(Collectors.toMap(k -> k, k -> k.number));
    comparisons = 0;

    Set<Colliding> set = Copies.of(keys);
    Map<Colliding, Integer> map = Copies.of(numbers);

    assertThat(keys).allMatch(key -> set.contains(key) && map.get(key) == key.number);
    assertThat(comparisons).isLessThan(KEYS * KEYS / 10);
  }

  private final class Colliding implements Comparable<Colliding> {
    private final int number;

    Colliding(int number) {
      this.number = number;
    }

    @Override
    public int compareTo(Colliding other) {
      comparisons++;
      return Integer.compare(number, other.number);
    }

    @Override
    public boolean equals(Object any) {
      return any instanceof Colliding other && compareTo(other) == 0;
    }

    @Override
    public int hashCode() {
      return 0;
    }
  }
}
