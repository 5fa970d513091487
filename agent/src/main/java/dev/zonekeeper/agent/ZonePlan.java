package dev.zonekeeper.agent;

import dev.zonekeeper.agent.batch.Rights;
import dev.zonekeeper.agent.named.Serving;
import dev.zonekeeper.cluster.catalog.Catalog;
import dev.zonekeeper.cluster.catalog.Grant;
import dev.zonekeeper.cluster.catalog.ZoneSpec;
import dev.zonekeeper.cluster.config.ClusterFile;
import dev.zonekeeper.core.ZoneSerials;
import dev.zonekeeper.dns.ClusterKeys;
import dev.zonekeeper.dns.TsigKey;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.xbill.DNS.Name;

/**
 * What a named is to serve: the zones of a catalog, and the catalog itself, with the keys, the
 * query log and the options of the cluster file.
 *
 * @param ids of all zones, by name
 * @param writers of each zone: asked for each update
 */
record ZonePlan(Serving serving, Map<Name, String> ids, Map<Name, Writers> writers) {
  /** named compares so many characters of a rule in the time in which it passes one over. */
  private static final int CHARACTERS_PER_RULE = 3;

  /** The same of the name of its key. */
  private static final int OCTETS_PER_RULE = 32;

  /**
   * The keys that the rules of a zone name, and what these count as: see {@link Rights#rules}.
   *
   * @param keys each with how much more its own count for it
   */
  record Writers(Map<Name, Integer> keys, int rules) {
    static final Writers NONE = new Writers(Map.of(), 0);
  }

  /**
   * Makes it.
   *
   * @param members what members sign with
   * @param keys those of the clients; what the others of the cluster file may do does not matter
   */
  static ZonePlan of(
      Catalog catalog, ClusterFile cluster, ClusterKeys members, List<TsigKey> keys) {
    List<ZoneSpec> zones = new ArrayList<>();
    zones.add(new ZoneSpec(ZoneSpec.CATALOG, List.of(), List.copyOf(transferAll(cluster))));
    // In one order: another would be another configuration, for named to read.
    catalog.specs().stream().sorted(Comparator.comparing(ZoneSpec::zone)).forEach(zones::add);
    return new ZonePlan(
        new Serving(members, zones, keys, cluster.queryLog(), cluster.options()),
        zones.stream().collect(Collectors.toMap(ZoneSpec::zone, ZoneSpec::id)),
        zones.stream().collect(Collectors.toMap(ZoneSpec::zone, ZonePlan::writersOf)));
  }

  private static Writers writersOf(ZoneSpec zone) {
    return new Writers(
        zone.grants().stream()
            .collect(
                Collectors.toMap(
                    Grant::key,
                    grant -> grant.rule().length() / CHARACTERS_PER_RULE,
                    Integer::sum)),
        zone.grants().stream().mapToInt(grant -> 1 + grant.key().length() / OCTETS_PER_RULE).sum());
  }

  /**
   * The zones that a cluster file asks for, with who may change and who may transfer them. Where it
   * does not say which zone of a name it means, it is the first.
   */
  static Map<Name, ZoneSpec> wished(ClusterFile cluster) {
    Map<Name, List<Grant>> grants = new HashMap<>();
    Map<Name, Set<Name>> transferKeys = new HashMap<>();
    for (ClusterFile.Key key : cluster.keys()) {
      for (ClusterFile.Grant grant : key.grants()) {
        grants
            .computeIfAbsent(grant.zone(), zone -> new ArrayList<>())
            .add(new Grant(key.name(), grant.rule()));
        if (key.transfer()) {
          transferKeys.computeIfAbsent(grant.zone(), zone -> new TreeSet<>()).add(key.name());
        }
      }
    }
    Set<Name> all = transferAll(cluster);
    Map<Name, ZoneSpec> zones = new HashMap<>();
    for (ClusterFile.Zone zone : cluster.zones()) {
      Set<Name> mayTransfer = new TreeSet<>(all);
      mayTransfer.addAll(transferKeys.getOrDefault(zone.name(), Set.of()));
      zones.put(
          zone.name(),
          new ZoneSpec(
              zone.name(),
              zone.id().orElse(ZoneSpec.FIRST),
              ZoneSerials.Counted.PLAIN,
              grants.getOrDefault(zone.name(), List.of()),
              List.copyOf(mayTransfer)));
    }
    return zones;
  }

  private static Set<Name> transferAll(ClusterFile cluster) {
    return cluster.keys().stream()
        .filter(ClusterFile.Key::transfersAll)
        .map(ClusterFile.Key::name)
        .collect(Collectors.toCollection(TreeSet::new));
  }

  /** The zones, the catalog among them. */
  List<ZoneSpec> zones() {
    return serving.zones();
  }

  /** The names of the zones, that of the catalog among them. */
  Set<Name> names() {
    return ids.keySet();
  }

  /** Those of the plan that there is when they are asked. */
  static Rights rightsOf(Supplier<ZonePlan> plan) {
    return new Rights() {
      @Override
      public boolean has(Name key, Name zone) {
        return plan.get().writers.getOrDefault(zone, Writers.NONE).keys.containsKey(key);
      }

      @Override
      public int rules(Name key, Name zone) {
        Writers its = plan.get().writers.getOrDefault(zone, Writers.NONE);
        return its.rules + its.keys.getOrDefault(key, 0);
      }
    };
  }

  /** Those zones that the other plan has, too, with the same id. */
  List<ZoneSpec> zonesAlsoIn(ZonePlan other) {
    return zones().stream().filter(zone -> zone.id().equals(other.ids.get(zone.zone()))).toList();
  }

  /** The ids of those zones whose name is not that of another zone in the other plan. */
  Map<Name, String> idsThatReplaceNoneOf(ZonePlan other) {
    Map<Name, String> left = new HashMap<>(ids);
    left.entrySet()
        .removeIf(zone ->
            !other.ids.getOrDefault(zone.getKey(), zone.getValue()).equals(zone.getValue()));
    return left;
  }
}
