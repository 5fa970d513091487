package dev.zonekeeper.operator.content;

import java.util.Collection;
import java.util.Collections;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Predicate;
import org.xbill.DNS.Record;

/**
 * All records of one name and type. Two are equal when no client could tell them apart.
 *
 * @param ttl in seconds; one for all of them (RFC 2181 5.2)
 */
public record RecordSet(long ttl, Set<Record> records) {
  /** Takes a copy, sorted: many records have one hash code. Their own TTLs do not count. */
  public RecordSet {
    records = Collections.unmodifiableSortedSet(sorted(records));
  }

  static SortedSet<Record> sorted(Collection<Record> records) {
    SortedSet<Record> all = new TreeSet<>();
    all.addAll(records);
    return all;
  }

  /** This without those records; empty if none is left. */
  Optional<RecordSet> without(Predicate<Record> those) {
    Set<Record> left = sorted(records);
    left.removeIf(those);
    return left.isEmpty() ? Optional.empty() : Optional.of(new RecordSet(ttl, left));
  }

  /** This with more records, and the same TTL. */
  RecordSet and(Collection<Record> more) {
    Set<Record> all = sorted(records);
    all.addAll(more);
    return new RecordSet(ttl, all);
  }
}
