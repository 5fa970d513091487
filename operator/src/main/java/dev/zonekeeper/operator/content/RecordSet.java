package dev.zonekeeper.operator.content;

import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import org.xbill.DNS.Record;

/**
 * All records of one name and type. Two are equal when no client could tell them apart.
 *
 * @param ttl in seconds; one for all of them (RFC 2181 5.2)
 */
public record RecordSet(long ttl, Set<Record> records) {
  /** Takes a copy; the records' own TTLs do not count. */
  public RecordSet {
    records = Set.copyOf(records);
  }

  /** This without those records; empty if none is left. */
  Optional<RecordSet> without(Predicate<Record> those) {
    Set<Record> left = new LinkedHashSet<>(records);
    left.removeIf(those);
    return left.isEmpty() ? Optional.empty() : Optional.of(new RecordSet(ttl, left));
  }

  /** This with more records, and the same TTL. */
  RecordSet and(Collection<Record> more) {
    Set<Record> all = new LinkedHashSet<>(records);
    all.addAll(more);
    return new RecordSet(ttl, all);
  }
}
