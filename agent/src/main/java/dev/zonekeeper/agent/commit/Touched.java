package dev.zonekeeper.agent.commit;

import dev.zonekeeper.dns.NameMap;
import java.util.Collection;
import java.util.Map;
import java.util.Set;
import org.xbill.DNS.Name;

/**
 * The names of which updates may have changed something that is not committed: an answer about them
 * might be taken back. All is guarded by the zone's lock.
 */
final class Touched {
  /** With more, all names pass for touched: a client may send as many as it likes. */
  private static final int MOST = 50_000;

  private final Name zone;
  private final Map<Name, Integer> names = new NameMap<>();
  private boolean areTooMany;

  Touched(Name zone) {
    this.zone = zone;
  }

  /** An update that asks about these, or changes them, goes to named. */
  void add(Collection<Name> some) {
    if (!areTooMany) {
      some.forEach(name -> names.merge(name, 1, Integer::sum));
      if (names.size() > MOST) {
        areTooMany = true;
        names.clear();
      }
    }
  }

  /** All that it has changed is committed, or it has changed nothing. */
  void remove(Collection<Name> some) {
    some.forEach(name -> names.computeIfPresent(name, (n, times) -> times == 1 ? null : times - 1));
  }

  /** All is committed. */
  void clear() {
    names.clear();
    areTooMany = false;
  }

  /**
   * Whether an answer about one of the names may show something of an update: of the name itself,
   * of what is above it (a delegation, a wildcard), or of what is below it or one of its ancestors.
   * Because of that these exist, and no wildcard answers (RFC 4592 section 2.2.2).
   *
   * @param asked none stands for all
   */
  boolean concerns(Set<Name> asked) {
    return areTooMany
        || asked.isEmpty()
        || asked.stream().anyMatch(name -> names.keySet().stream().anyMatch(t -> shows(name, t)));
  }

  private boolean shows(Name asked, Name touched) {
    if (touched.equals(zone) || asked.equals(zone)) {
      return touched.equals(zone); // a DNAME there hides all (RFC 6672 section 2.4)
    }
    Name at = touched.isWild() ? new Name(touched, 1) : touched;
    return asked.subdomain(new Name(at, Math.max(0, at.labels() - zone.labels() - 1)));
  }
}
