package dev.zonekeeper.agent;

import dev.zonekeeper.cluster.catalog.Catalog;
import dev.zonekeeper.cluster.catalog.CatalogZone;
import dev.zonekeeper.cluster.catalog.ZoneSpec;
import java.util.Collection;
import java.util.HashSet;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import org.xbill.DNS.Name;

/**
 * The zones that a cluster file has asked for while this member had them. Only these may go when a
 * file lacks them: one that never had a zone may be older than the zone, since on Kubernetes each
 * member gets it at another time.
 */
final class AskedZones {
  private record Asked(Name zone, String id) {}

  private final Set<Asked> asked = ConcurrentHashMap.newKeySet();
  private final KeptZones kept = new KeptZones();
  private int revision;

  /** Takes note of those among the zones that are asked for. */
  void add(Collection<ZoneSpec> zones, Wish wish) {
    zones.stream()
        .filter(wish::isFor)
        .forEach(zone -> asked.add(new Asked(zone.zone(), zone.id())));
  }

  /**
   * Takes note of the next file. One that says nothing, or that a rollback has brought back, does
   * not mean to take zones away. Nor do those that follow it, for they may be made from it.
   */
  synchronized void next(Wish wish, Catalog now) {
    if (wish.saysNothing()) {
      asked.clear();
    } else if (wish.file().revision() < revision) {
      asked.removeIf(zone -> !wish.zones().containsKey(zone.zone()));
    }
    revision = wish.file().revision();
    seenKept(now, wish);
  }

  /**
   * Zones that were asked for once, and are no more. None is given up for another of its name that
   * could not begin: its seed may be long gone.
   */
  Set<Name> unwanted(Catalog now, Wish wish) {
    return now.zones().values().stream()
        .map(CatalogZone::spec)
        .filter(zone -> !wish.isFor(zone) && !wish.lacksSeedOf(zone.zone()))
        .filter(zone -> asked.contains(new Asked(zone.zone(), zone.id())))
        .map(ZoneSpec::zone)
        .collect(Collectors.toSet());
  }

  /**
   * Those that stay though the file takes them away: see {@link KeptZones}. The catalog tells of
   * files that this member has missed.
   */
  Set<Name> kept(Catalog now, Wish wish) {
    Set<Name> all = new HashSet<>(now.kept());
    all.removeAll(wish.zones().keySet());
    all.addAll(seenKept(now, wish));
    return all;
  }

  private Set<Name> seenKept(Catalog now, Wish wish) {
    return kept.after(
        now.names(),
        wish.zones().keySet(),
        asked.stream().map(Asked::zone).collect(Collectors.toSet()));
  }
}
