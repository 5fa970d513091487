package dev.zonekeeper.agent.named;

import dev.zonekeeper.dns.Copies;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.xbill.DNS.Name;

/**
 * What named refuses and does without, in its own words.
 *
 * @param options how it should answer clients, by the option's name
 * @param rules zones with an update policy that lacks a rule: its client gets REFUSED
 * @param zones zones that are not served at all
 * @param keys whose rules they are, by zone
 */
public record Refused(
    Map<String, String> options,
    Map<Name, String> rules,
    Map<Name, String> zones,
    Map<Name, Set<Name>> keys) {
  static final Refused NOTHING = new Refused(Map.of(), Map.of(), Map.of(), Map.of());

  /** Takes copies. */
  public Refused {
    options = Copies.of(options);
    rules = Copies.of(rules);
    zones = Copies.of(zones);
    keys = Copies.of(keys);
  }

  /** Each zone of which anything is refused. */
  public Map<Name, String> all() {
    Map<Name, String> all = new TreeMap<>(rules);
    all.putAll(zones);
    return all;
  }

  /** Whether named takes what that key may do in that zone. */
  public boolean spares(Name zone, Name key) {
    return !zones.containsKey(zone) && !keys.getOrDefault(zone, Set.of()).contains(key);
  }

  /** This, and the zones that the other does without. */
  public Refused andZonesOf(Refused other) {
    Map<Name, String> both = new TreeMap<>(other.zones);
    both.putAll(zones);
    return new Refused(options, rules, both, keys);
  }
}
