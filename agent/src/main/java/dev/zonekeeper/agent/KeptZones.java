package dev.zonekeeper.agent;

import dev.zonekeeper.dns.Copies;
import java.util.Collections;
import java.util.HashSet;
import java.util.Set;
import org.xbill.DNS.Name;

/**
 * A cluster file that takes most zones away at once does not mean it. Each of them stays, whatever
 * the file adds later and whoever leads then, until the file has named that one again.
 */
final class KeptZones {
  /** Fewer than these may go at once, though they are most of the zones. */
  private static final int FEW = 3;

  private final Set<Name> kept = new HashSet<>();

  /** What the file lacked when it took nothing away: these do not count as taken with the next. */
  private final Set<Name> leftOver = new HashSet<>();

  /** These stay for another reason. */
  synchronized void addAll(Set<Name> zones) {
    kept.addAll(zones);
  }

  synchronized boolean contains(Name zone) {
    return kept.contains(zone);
  }

  /**
   * Takes note of a file.
   *
   * @param present the zones of the cluster
   * @param named those that the file names
   * @param asked those that this member has seen in a file. It may have missed one with others
   * @return the zones that stay though the file does not name them
   */
  synchronized Set<Name> after(Set<Name> present, Set<Name> named, Set<Name> asked) {
    Set<Name> taken = new HashSet<>(present);
    taken.removeAll(named);
    kept.retainAll(taken);
    leftOver.retainAll(taken);
    taken.removeAll(kept);
    taken.removeAll(leftOver);
    if (Collections.disjoint(taken, asked)) {
      leftOver.addAll(taken);
    } else if (taken.size() >= FEW
        && taken.size() > present.stream().filter(named::contains).count()) {
      kept.addAll(taken);
    }
    return Copies.of(kept);
  }
}
