package dev.zonekeeper.dns;

import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/**
 * Copies that cannot be changed, for keys that a tenant chooses, as names of zones and keys. Names
 * with one hash code are easy to find, and {@link Set#copyOf} takes quadratic time for them; a
 * {@link HashMap} sorts them.
 */
public final class Copies {
  private Copies() {}

  /** In the place of {@link Set#copyOf}. */
  public static <T extends Comparable<T>> Set<T> of(Collection<T> all) {
    return Collections.unmodifiableSet(new HashSet<>(all));
  }

  /** In the place of {@link Map#copyOf}. */
  public static <K extends Comparable<K>, V> Map<K, V> of(Map<K, V> all) {
    return Collections.unmodifiableMap(new HashMap<>(all));
  }
}
