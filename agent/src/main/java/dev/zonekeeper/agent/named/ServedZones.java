package dev.zonekeeper.agent.named;

import java.util.HashSet;
import java.util.Set;
import org.xbill.DNS.Name;

/**
 * The zones that named has, or may have while it reads which there are.
 *
 * @param mostLabels of the longest; a client's name may have far more, and those need no look
 */
record ServedZones(Set<Name> zones, int mostLabels) {
  ServedZones(Set<Name> zones) {
    this(zones, zones.stream().mapToInt(Name::labels).max().orElse(0));
  }

  ServedZones and(Set<Name> more) {
    Set<Name> either = new HashSet<>(zones);
    either.addAll(more);
    return new ServedZones(either);
  }

  /** Whether the owner belongs to one of them that lies below the given zone. */
  boolean haveBelow(Name zone, Name owner) {
    for (int labels = Math.min(owner.labels(), mostLabels); labels > zone.labels(); labels--) {
      if (zones.contains(new Name(owner, owner.labels() - labels))) {
        return true;
      }
    }
    return false;
  }
}
