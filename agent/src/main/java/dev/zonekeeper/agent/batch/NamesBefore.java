package dev.zonekeeper.agent.batch;

import dev.zonekeeper.dns.NameMap;
import java.util.Set;
import org.xbill.DNS.Name;

/**
 * The names that updates ask about or change which come before others. Those are apart from them
 * when none of their names is the same, above, or below. To be the same would be enough for what an
 * update does at a name; but {@code named} also refuses a change after which a name server of the
 * zone has no address, and that depends on delegations, DNAMEs and wildcards above it.
 */
final class NamesBefore {
  private final Name zone;
  private final int zoneLabels;
  private final Set<Name> names = NameMap.newSet();
  private final Set<Name> above = NameMap.newSet();

  NamesBefore(Name zone) {
    this.zone = zone;
    this.zoneLabels = zone.labels();
  }

  void add(Set<Name> some) {
    for (Name name : some) {
      Name at = place(name);
      names.add(at);
      while (at.labels() > zoneLabels) {
        at = parent(at);
        if (!above.add(at)) {
          break; // and all above that
        }
      }
    }
  }

  boolean areApartFrom(Set<Name> some) {
    for (Name name : some) {
      Name at = place(name);
      if (above.contains(at) || names.contains(at)) {
        return false;
      }
      while (at.labels() > zoneLabels) {
        at = parent(at);
        if (names.contains(at)) {
          return false;
        }
      }
    }
    return true;
  }

  /** Most names are right below the zone. One outside of it is refused in any company. */
  private Name parent(Name name) {
    return name.labels() == zoneLabels + 1 ? zone : new Name(name, 1);
  }

  /** A wildcard speaks for all that is below the name without the asterisk (RFC 4592). */
  private static Name place(Name name) {
    return name.isWild() ? new Name(name, 1) : name;
  }
}
