package dev.zonekeeper.agent;

import dev.zonekeeper.agent.named.BadConfiguration;
import dev.zonekeeper.agent.named.Refused;
import dev.zonekeeper.cluster.catalog.Catalog;
import dev.zonekeeper.cluster.catalog.CatalogZone;
import dev.zonekeeper.cluster.catalog.ZoneSpec;
import dev.zonekeeper.cluster.config.ClusterFile;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.xbill.DNS.Name;

/** What the cluster file asks of zones and was not done, each until it asks for something else. */
final class RefusedZones {
  private static final Logger LOG = LoggerFactory.getLogger(RefusedZones.class);

  private record Refusal(
      ClusterFile.Zone zone,
      ZoneSpec rights,
      Optional<SeedStamp> seed,
      String why,
      Predicate<Name> isSpared) {
    /** Whether the file still asks for just that. */
    boolean isOf(Wish wish) {
      return zone.equals(wish.zones().get(zone.name()))
          && rights.equals(wish.rights().get(zone.name()))
          && seed.map(SeedStamp::holds).orElse(true);
    }
  }

  private final MemberParts parts;
  private final NamedKeeper named;
  private final Map<Name, Refusal> refused = new ConcurrentHashMap<>();
  private final Map<Name, SeedStamp> tried = new HashMap<>();

  RefusedZones(MemberParts parts, NamedKeeper named) {
    this.parts = parts;
    this.named = named;
  }

  /** If the zone is refused next, that is for what its seed says now. */
  void tries(Name zone, Path seed) {
    tried.put(zone, SeedStamp.of(seed));
  }

  /** Those that were tried and not refused are made. */
  void triesNoMore() {
    tried.clear();
  }

  void add(Name zone, String why, Wish wish) {
    add(zone, why, wish, _ -> false);
  }

  private void add(Name zone, String why, Wish wish, Predicate<Name> isSpared) {
    LOG.error("zone {} is not what the cluster file asks for: {}", zone, why);
    Optional<SeedStamp> seed = Optional.ofNullable(tried.get(zone));
    refused.put(
        zone, new Refusal(wish.zones().get(zone), wish.rights().get(zone), seed, why, isSpared));
  }

  boolean contains(Name zone) {
    return refused.containsKey(zone);
  }

  /** Whether what is refused of this wish for that zone are the rules of other keys. */
  Predicate<Name> sparedKeys(Name zone, Wish wish) {
    Refusal refusal = refused.get(zone);
    return refusal != null && refusal.isOf(wish) ? refusal.isSpared : _ -> false;
  }

  void forgetAll() {
    refused.clear();
  }

  /** What is asked for in another way is tried again. */
  void keepThoseOf(Wish wish) {
    refused.values().removeIf(refusal -> !refusal.isOf(wish));
  }

  /** Those changes that named takes; the others are refused in its words. */
  List<CatalogZone> takenByNamed(Catalog now, List<CatalogZone> changes, Wish wish)
      throws IOException, BadConfiguration, InterruptedException {
    if (changes.isEmpty()) {
      return changes;
    }
    Refused verdict = named.refused(parts.plan(now.with(changes), wish.file()));
    Map<Name, String> no = verdict.all();
    no.entrySet().removeAll(named.refusedRules().entrySet()); // it does without them already
    List<CatalogZone> accepted = new ArrayList<>();
    for (CatalogZone change : changes) {
      if (no.containsKey(change.name())) {
        add(
            change.name(),
            "named refuses it: " + no.get(change.name()),
            wish,
            key -> verdict.spares(change.name(), key));
      } else {
        accepted.add(change);
      }
    }
    return accepted;
  }

  /** Why, by the names of the zones; also of those that named serves without one of their rules. */
  Map<String, String> reasons() {
    Map<String, String> why = new TreeMap<>();
    named
        .refusedRules()
        .forEach(
            (zone, words) -> why.put(zone.toString(true), "named refuses a rule of it: " + words));
    refused.forEach((zone, refusal) -> why.put(zone.toString(true), refusal.why));
    return why;
  }
}
