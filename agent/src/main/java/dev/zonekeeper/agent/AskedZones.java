package dev.zonekeeper.agent;

import dev.zonekeeper.cluster.catalog.Catalog;
import dev.zonekeeper.cluster.catalog.ZoneSpec;
import java.util.Collection;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.xbill.DNS.Name;

/**
 * The zones that a cluster file has asked for while this member had them. Only these may go when a
 * file lacks them: one that never had a zone may be older than the zone, since on Kubernetes each
 * member gets it at another time.
 */
final class AskedZones {
  private record Asked(Name zone, String id) {}

  private final Set<Asked> asked = new HashSet<>();
  private final KeptZones kept = new KeptZones();
  private final Supplier<Wish> current;
  private final Supplier<Set<Name>> lackedByMistake;

  /** Zones that this member has seen a file lack, for as long as they may be marked as kept. */
  private final Set<Name> lacked = new HashSet<>();

  private final Revisions revisions = new Revisions();

  /**
   * What the file of now does to the zones.
   *
   * @param gone those that it takes away
   * @param kept those that stay though it does: see {@link KeptZones}
   * @param marks what the catalog shall say of kept zones
   */
  record Verdict(Wish wish, Set<Name> gone, Set<Name> kept, Map<Name, Integer> marks) {}

  /**
   * @param current asked in each step: a file that was read before a wait may be an old one
   * @param lackedByMistake zones that the file may lack though nobody has taken them out
   */
  AskedZones(Supplier<Wish> current, Supplier<Set<Name>> lackedByMistake) {
    this.current = current;
    this.lackedByMistake = lackedByMistake;
  }

  /** Takes note of those among the zones that are asked for. */
  synchronized void add(Collection<ZoneSpec> zones) {
    add(zones, current.get());
  }

  /** Takes note of zones that are made for a file, whatever has come after it. */
  synchronized void add(Collection<ZoneSpec> zones, Wish wish) {
    zones.stream()
        .filter(wish::isFor)
        .forEach(zone -> asked.add(new Asked(zone.zone(), zone.id())));
  }

  /**
   * Takes note of the file. One that says nothing, or that a rollback has brought back, does not
   * mean to take zones away. Nor do those that follow it, for they may be made from it.
   */
  synchronized Verdict judge(Catalog now) {
    Wish wish = current.get();
    Set<Name> mine = asked.stream().map(Asked::zone).collect(Collectors.toSet());
    if (revisions.isBroughtBack(wish.file().revision()) || wish.saysNothing()) {
      kept.addAll(
          names(now, zone -> mine.contains(zone.zone()) && !wish.zones().containsKey(zone.zone())));
    }
    kept.addAll(lackedByMistake.get());
    // Another zone of its name is not one that was kept, named again.
    Set<Name> marked = now.kept().keySet();
    Set<Name> stay =
        names(
            now,
            zone ->
                !wish.isFor(zone) && (marked.contains(zone.zone()) || kept.contains(zone.zone())));
    Set<Name> named = new HashSet<>(wish.zones().keySet());
    named.removeAll(stay);
    // One that would be replaced loses its records as one that is removed does.
    named.removeAll(names(now, zone -> !wish.isFor(zone) && !zone.isStatic()));
    stay.addAll(kept.after(now.names(), named, mine));
    // None is given up for another of its name that could not begin: its seed may be long gone.
    Set<Name> gone =
        names(
            now,
            zone ->
                !wish.isFor(zone)
                    && !wish.lacksSeedOf(zone.zone())
                    && asked.contains(new Asked(zone.zone(), zone.id())));
    gone.removeAll(stay);
    // What this member does not take away takes updates meanwhile: so no other may do that later.
    // But a file with revisions that lacks a zone may be about to be followed by one that has it.
    stay.addAll(
        names(
            now,
            zone ->
                !wish.isFor(zone)
                    && !gone.contains(zone.zone())
                    && (wish.zones().containsKey(zone.zone())
                        ? !zone.isStatic()
                        : revisions.highest() == 0)));
    return new Verdict(wish, gone, stay, marks(now, wish, stay));
  }

  /** A mark goes with a file that names the zone again, not with one that still does. */
  private Map<Name, Integer> marks(Catalog now, Wish wish, Set<Name> stay) {
    Map<Name, Integer> marks = now.kept();
    lacked.retainAll(marks.keySet());
    lacked.addAll(names(now, zone -> !wish.isFor(zone)));
    marks
        .entrySet()
        .removeIf(mark ->
            !stay.contains(mark.getKey())
                && (mark.getValue() == 0
                    || wish.file().revision() > mark.getValue()
                    || lacked.contains(mark.getKey())));
    stay.forEach(zone -> marks.putIfAbsent(zone, revisions.highest()));
    return marks;
  }

  private static Set<Name> names(Catalog catalog, Predicate<ZoneSpec> which) {
    return catalog.specs().stream()
        .filter(which)
        .map(ZoneSpec::zone)
        .collect(Collectors.toCollection(HashSet::new));
  }
}
