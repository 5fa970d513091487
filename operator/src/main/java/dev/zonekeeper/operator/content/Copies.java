package dev.zonekeeper.operator.content;

import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/**
 * Copies that cannot be changed, for keys that a tenant chooses. Names with one hash code are easy
 * to find, and {@link Set#copyOf} takes quadratic time for them; a {@link HashMap} sorts them.
 */
final class Copies {
  private Copies() {}

  static <T extends Comparable<T>> Set<T> of(Collection<T> all) {
    return Collections.unmodifiableSet(new HashSet<>(all));
  }

  static <K extends Comparable<K>, V> Map<K, V> of(Map<K, V> all) {
    return Collections.unmodifiableMap(new HashMap<>(all));
  }
}
