package dev.zonekeeper.agent.named;

import java.util.HashSet;
import java.util.Set;
import org.xbill.DNS.Name;

/**
 * The zones in named's configuration, as far as that is known: while it is given another it may
 * have either.
 *
 * @param surely those that are in both
 * @param perhaps those that are in one at least
 */
record ConfiguredZones(Set<Name> surely, Set<Name> perhaps) {

  static ConfiguredZones of(Set<Name> zones) {
    return new ConfiguredZones(zones, zones);
  }

  /** It has what it had, or these. */
  ConfiguredZones or(Set<Name> others) {
    Set<Name> both = new HashSet<>(surely);
    both.retainAll(others);
    Set<Name> either = new HashSet<>(perhaps);
    either.addAll(others);
    return new ConfiguredZones(both, either);
  }

  boolean isInDoubt(Name zone) {
    return !surely.contains(zone) && perhaps.contains(zone);
  }
}
