package dev.zonekeeper.dns;

import java.util.AbstractMap;
import java.util.AbstractSet;
import java.util.Collections;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import org.xbill.DNS.Name;

/**
 * A map for names that clients choose, in the order in which they came. A plain map may take
 * seconds for one message: see {@link NameKey}. Nothing can be removed through its iterators.
 */
public final class NameMap<V> extends AbstractMap<Name, V> {
  private final Map<NameKey, V> entries = new LinkedHashMap<>();

  /** An empty set of the same kind. */
  public static Set<Name> newSet() {
    return Collections.newSetFromMap(new NameMap<>());
  }

  /** Null for what is no name, which is in no such map. */
  private static NameKey keyOf(Object any) {
    return any instanceof Name name ? new NameKey(name) : null;
  }

  @Override
  public V get(Object name) {
    return entries.get(keyOf(name));
  }

  @Override
  public boolean containsKey(Object name) {
    return entries.containsKey(keyOf(name));
  }

  @Override
  public V put(Name name, V value) {
    return entries.put(keyOf(name), value);
  }

  @Override
  public V remove(Object name) {
    return entries.remove(keyOf(name));
  }

  @Override
  public void clear() {
    entries.clear();
  }

  @Override
  public int size() {
    return entries.size();
  }

  @Override
  public Set<Entry<Name, V>> entrySet() {
    return new AbstractSet<>() {
      @Override
      public int size() {
        return entries.size();
      }

      @Override
      public Iterator<Entry<Name, V>> iterator() {
        Iterator<Entry<NameKey, V>> all = entries.entrySet().iterator();
        return new Iterator<>() {
          @Override
          public boolean hasNext() {
            return all.hasNext();
          }

          @Override
          public Entry<Name, V> next() {
            Entry<NameKey, V> one = all.next();
            return Map.entry(one.getKey().name(), one.getValue());
          }
        };
      }
    };
  }
}
