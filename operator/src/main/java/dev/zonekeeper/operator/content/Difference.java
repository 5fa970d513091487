package dev.zonekeeper.operator.content;

import dev.zonekeeper.dns.Copies;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import org.xbill.DNS.Name;
import org.xbill.DNS.Type;

/**
 * What is to be changed in a zone so that it has what is declared. Records that nobody declares
 * stay as they are.
 *
 * @param changes by name, and of one name what goes before what comes
 * @param inTheWay declared sets that cannot be beside a record that somebody else has put there
 */
public record Difference(List<Change> changes, Map<SetKey, Refusal> inTheWay) {
  public Difference {
    changes = List.copyOf(changes);
    inTheWay = Copies.of(inTheWay);
  }

  /**
   * A record set that becomes another one.
   *
   * @param from empty: there is none
   * @param to empty: it goes
   * @param isOwn whether it is to be so whatever somebody else has put there meanwhile
   */
  public record Change(
      SetKey key, Optional<RecordSet> from, Optional<RecordSet> to, boolean isOwn) {}

  /**
   * Compares.
   *
   * @param zone its name
   * @param before what was declared the last time: what is not any more goes
   * @param takesOver which sets may take the place of records that somebody else has put there
   * @param now covers the names of both
   */
  public static Difference of(
      Name zone, Declared declared, Kept before, Predicate<SetKey> takesOver, ZoneCopy now) {
    Map<Name, List<Change>> changes = new TreeMap<>();
    Set<SetKey> gone = new HashSet<>(before.sets());
    gone.removeAll(declared.sets().keySet());
    gone.removeAll(declared.inDoubt());
    gone.remove(new SetKey(zone, Type.NS)); // a zone without name servers is none
    for (SetKey key : List.copyOf(gone)) {
      Optional<RecordSet> there = Optional.ofNullable(now.at(key));
      Optional<RecordSet> ofOthers = there.flatMap(set -> set.without(before::has));
      if (!ofOthers.equals(there)) {
        put(changes, new Change(key, there, ofOthers, true));
      }
      ofOthers.ifPresent(_ -> gone.remove(key));
    }
    Map<SetKey, Refusal> inTheWay = new HashMap<>();
    for (var set : declared.sets().entrySet()) {
      SetKey key = set.getKey();
      boolean isOwn = before.sets().contains(key) || takesOver.test(key);
      Optional<Refusal> no =
          against(key, gone, now)
              .or(() -> isOwn ? Optional.empty() : others(key, set.getValue(), now));
      if (no.isPresent()) {
        inTheWay.put(key, no.get());
      } else if (!set.getValue().equals(now.at(key))) {
        put(
            changes,
            new Change(key, Optional.ofNullable(now.at(key)), Optional.of(set.getValue()), isOwn));
      }
    }
    return new Difference(changes.values().stream().flatMap(List::stream).toList(), inTheWay);
  }

  private static void put(Map<Name, List<Change>> changes, Change change) {
    changes.computeIfAbsent(change.key().name(), _ -> new ArrayList<>()).add(change);
  }

  /** What is there and is not declared would be lost. */
  private static Optional<Refusal> others(SetKey key, RecordSet declared, ZoneCopy now) {
    RecordSet there = now.at(key);
    if (there == null || declared.records().containsAll(there.records())) {
      return Optional.empty();
    }
    return Optional.of(
        new Refusal(
            "NameInUse",
            "the zone has other records of %s, which no resource declares and which would be lost: declare them, too, or take them away, or let this one take over (annotation zonekeeper.dev/take-over: \"true\")"
                .formatted(key)));
  }

  /**
   * Servers ignore what would be beside an alias, and an alias beside others (RFC 2136 3.4.2.2).
   */
  private static Optional<Refusal> against(SetKey key, Set<SetKey> gone, ZoneCopy now) {
    Set<Integer> others = now.typesAt(key.name());
    others.remove(key.type());
    others.removeIf(type -> gone.contains(new SetKey(key.name(), type)));
    if (key.type() != Type.CNAME) {
      others.retainAll(Set.of(Type.CNAME));
    }
    return others.isEmpty()
        ? Optional.empty()
        : Optional.of(
            new Refusal(
                "NameInUse",
                "the zone has %s, which no resource declares, and an alias (CNAME) is the only record of its name"
                    .formatted(new SetKey(key.name(), Collections.min(others)))));
  }
}
