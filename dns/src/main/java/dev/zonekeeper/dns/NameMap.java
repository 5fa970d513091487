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
 * A map for names that clients choose, in the order in which they came. Anybody can make up
 * thousands with one {@link Name#hashCode}, and a plain map then takes seconds for one message.
 * Nothing can be removed through its iterators.
 */
public final class NameMap<V> extends AbstractMap<Name, V> {
  /** No record: those compare slowly without Java's second compiler. */
  private static final class Key {
    private final Name name;
    private final int digest;

    private Key(Name name) {
      this.name = name;
      this.digest = Long.hashCode(UpdatedNames.digest(name.toWireCanonical()));
    }

    /** Null for what is no name, which is in no such map. */
    static Key of(Object any) {
      return any instanceof Name name ? new Key(name) : null;
    }

    @Override
    public int hashCode() {
      return digest;
    }

    @Override
    public boolean equals(Object any) {
      return any instanceof Key other && name.equals(other.name);
    }
  }

  private final Map<Key, V> entries = new LinkedHashMap<>();

  /** An empty set of the same kind. */
  public static Set<Name> newSet() {
    return Collections.newSetFromMap(new NameMap<>());
  }

  @Override
  public V get(Object name) {
    return entries.get(Key.of(name));
  }

  @Override
  public boolean containsKey(Object name) {
    return entries.containsKey(Key.of(name));
  }

  @Override
  public V put(Name name, V value) {
    return entries.put(Key.of(name), value);
  }

  @Override
  public V remove(Object name) {
    return entries.remove(Key.of(name));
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
        Iterator<Entry<Key, V>> all = entries.entrySet().iterator();
        return new Iterator<>() {
          @Override
          public boolean hasNext() {
            return all.hasNext();
          }

          @Override
          public Entry<Name, V> next() {
            Entry<Key, V> one = all.next();
            return Map.entry(one.getKey().name, one.getValue());
          }
        };
      }
    };
  }
}
