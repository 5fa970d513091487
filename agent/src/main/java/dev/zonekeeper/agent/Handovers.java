package dev.zonekeeper.agent;

import java.util.HashMap;
import java.util.Map;

/**
 * In which lives of another member this one has handed it the lead, for one reason. To have asked
 * for that counts only when the term is over: the election drops a request for a member that it has
 * not yet heard to be ready.
 */
final class Handovers {
  /** Or one that dies of each takeover would get the lead for ever. */
  private static final int MOST_LIVES = 3;

  private final Map<String, Long> askedIn = new HashMap<>();

  /** This member leads that epoch, and has asked that the other take over. */
  void asked(String life, long epoch) {
    askedIn.putIfAbsent(life, epoch);
  }

  /** Whether the other has had the lead in that life, before this epoch. */
  boolean had(String life, long epoch) {
    return askedIn.getOrDefault(life, epoch) != epoch;
  }

  /** Whether it has had it at all, before this epoch. */
  boolean hadAny(long epoch) {
    return before(epoch) > 0;
  }

  /** Whether it gets it no more, in whatever life. */
  boolean areUsedUp(long epoch) {
    return before(epoch) >= MOST_LIVES;
  }

  private long before(long epoch) {
    return askedIn.values().stream().filter(asked -> asked != epoch).count();
  }
}
