package dev.zonekeeper.agent.batch;

import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import org.xbill.DNS.Name;

/**
 * Bounds how many different types a zone is given within an hour. While {@code named} replays a
 * journal a name keeps the types that it has lost, and each change there looks through all of them:
 * with tens of thousands no takeover ends.
 */
final class RareTypes {
  /** All that are in common use have lower numbers, and are not counted. */
  static final int FIRST = 300;

  /** As many as there are for private use (RFC 6895 section 3.1). */
  static final int MOST = 255;

  /** BIND writes a changed zone to its file within a quarter of that. */
  private static final Duration WITHIN = Duration.ofHours(1);

  private final Map<Name, Set<Integer>> given = new HashMap<>();
  private long since;

  /**
   * Whether the zone may get records of these types.
   *
   * @param nanos now, by the clock
   */
  synchronized boolean fit(Name zone, Set<Integer> types, long nanos) {
    if (given.isEmpty() || nanos - since > WITHIN.toNanos()) {
      given.clear();
      since = nanos;
    }
    return with(zone, types).size() <= MOST;
  }

  /** It has got them, or may have. What is refused must not count: it may be any key's. */
  synchronized void count(Name zone, Set<Integer> types) {
    given.put(zone, with(zone, types));
  }

  private Set<Integer> with(Name zone, Set<Integer> types) {
    Set<Integer> all = new HashSet<>(given.getOrDefault(zone, Set.of()));
    types.stream().filter(type -> type >= FIRST).forEach(all::add);
    return all;
  }
}
