package dev.zonekeeper.agent.gateway;

import java.util.HashMap;
import java.util.Map;

/**
 * Memory for messages, of which each may have as much as is left free: the first half, a second one
 * half of the rest, and so on. Nobody waits for it: he would take the same memory.
 *
 * @param <K> whose a message is
 */
final class Octets<K> {
  private final Map<K, Integer> taken = new HashMap<>();
  private int free;

  Octets(int all) {
    this.free = all;
  }

  /** Whether there was room. If so, it has to be given back. */
  synchronized boolean take(K whose, int octets) {
    if (taken.getOrDefault(whose, 0) + octets > free - octets) {
      return false;
    }
    taken.merge(whose, octets, Integer::sum);
    free -= octets;
    return true;
  }

  synchronized void giveBack(K whose, int octets) {
    taken.computeIfPresent(whose, (_, had) -> had == octets ? null : had - octets);
    free += octets;
  }

  /** Who has the most; somebody given if nobody has any. */
  synchronized K greediest(K otherwise) {
    return taken.entrySet().stream()
        .max(Map.Entry.comparingByValue())
        .map(Map.Entry::getKey)
        .orElse(otherwise);
  }
}
