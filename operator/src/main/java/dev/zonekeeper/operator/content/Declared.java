package dev.zonekeeper.operator.content;

import dev.zonekeeper.dns.Copies;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.xbill.DNS.Name;
import org.xbill.DNS.Type;

/**
 * All that resources declare for a zone, put together: records of one name and type are one set,
 * whoever has declared them. Of two claims that cannot both be, the first one holds.
 *
 * @param sets what the zone shall have
 * @param by who has declared each set
 * @param refused by claimant, why its records are not among them
 * @param inDoubt sets of which nobody knows now what they shall be: they stay as they are
 */
public record Declared(
    Map<SetKey, RecordSet> sets,
    Map<SetKey, Set<String>> by,
    Map<String, Refusal> refused,
    Set<SetKey> inDoubt) {

  public Declared {
    sets = Copies.of(sets);
    by = Copies.of(by);
    refused = Copies.of(refused);
    inDoubt = Copies.of(inDoubt);
  }

  /** Puts them together; the first ones count most. */
  public static Declared of(Name zone, List<Claim> claims) {
    return of(zone, claims, Set.of());
  }

  /**
   * The same where some cannot be read.
   *
   * @param inDoubt what those would be about
   */
  public static Declared of(Name zone, List<Claim> claims, Set<SetKey> inDoubt) {
    Builder builder = new Builder(zone);
    claims.forEach(builder::add);
    builder.sets.keySet().removeAll(inDoubt);
    return new Declared(builder.sets, builder.by, builder.refused, inDoubt);
  }

  /** The names of all sets. */
  public Set<Name> names() {
    Set<Name> names = new HashSet<>();
    sets.keySet().forEach(key -> names.add(key.name()));
    return names;
  }

  private static final class Builder {
    /** No message has room for more. */
    private static final int MOST_OF_A_SET = 5_000;

    private final Name zone;
    private final Map<SetKey, RecordSet> sets = new TreeMap<>();
    private final Map<SetKey, Set<String>> by = new HashMap<>();
    private final Map<String, Refusal> refused = new HashMap<>();

    /** Those of each name: whether one is an alias can be seen without a look at all. */
    private final Map<Name, Set<Integer>> types = new HashMap<>();

    Builder(Name zone) {
      this.zone = zone;
    }

    void add(Claim claim) {
      Optional<Refusal> no = against(claim);
      if (no.isPresent()) {
        refused.put(claim.by(), no.get());
        return;
      }
      SetKey key = claim.key();
      sets.merge(
          key,
          new RecordSet(claim.ttl(), RecordSet.sorted(claim.records())),
          (there, more) -> there.and(more.records()));
      by.computeIfAbsent(key, _ -> new HashSet<>()).add(claim.by());
      types.computeIfAbsent(key.name(), _ -> new HashSet<>()).add(key.type());
    }

    /** An alias is the only record of its name (RFC 1034 3.6.2). */
    private Optional<Refusal> against(Claim claim) {
      SetKey key = claim.key();
      Set<Integer> there = types.getOrDefault(key.name(), Set.of());
      if (key.type() == Type.CNAME) {
        if (key.name().equals(zone)) {
          return Optional.of(
              new Refusal(
                  "Conflict",
                  "the zone's own name cannot be an alias (CNAME): it has SOA and NS records"));
        }
        if (!there.isEmpty() && !there.equals(Set.of(Type.CNAME))) {
          return conflict(key, there.iterator().next());
        }
      } else if (there.contains(Type.CNAME)) {
        return conflict(key, Type.CNAME);
      }
      RecordSet same = sets.get(key);
      if (key.isSingleton() && same != null && !same.records().containsAll(claim.records())) {
        return conflict(key, "a name has one such record");
      }
      int records = claim.records().size() + (same == null ? 0 : same.records().size());
      if (records > MOST_OF_A_SET) {
        return Optional.of(
            new Refusal(
                "Refused", "%d records of %s are too many for one update".formatted(records, key)));
      }
      return Optional.empty();
    }

    private Optional<Refusal> conflict(SetKey key, int type) {
      return conflict(
          new SetKey(key.name(), type), "an alias (CNAME) is the only record of its name");
    }

    private Optional<Refusal> conflict(SetKey older, String rule) {
      String who = String.join(", ", by.get(older).stream().sorted().toList());
      return Optional.of(
          new Refusal(
              "Conflict", "%s, which was first, declares %s, and %s".formatted(who, older, rule)));
    }
  }
}
