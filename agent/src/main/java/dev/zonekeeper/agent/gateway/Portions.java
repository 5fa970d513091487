package dev.zonekeeper.agent.gateway;

import java.util.HashMap;
import java.util.Map;

/**
 * Memory for messages, of which each may have only so many times as much as he leaves free: there
 * is always some for the next. Nobody waits for it: he would take the same memory.
 *
 * @param <K> whose a message is
 */
final class Portions<K> {
  private final Map<K, Integer> taken = new HashMap<>();
  private final int times;
  private int free;

  /**
   * @param times 1: the first may have half, a second one half of the rest; 3: three quarters
   */
  Portions(int all, int times) {
    this.times = times;
    this.free = all;
  }

  /** Whether there was room. If so, it has to be given back. */
  synchronized boolean take(K whose, int amount) {
    if (taken.getOrDefault(whose, 0) + amount > (long) times * (free - amount)) {
      return false;
    }
    taken.merge(whose, amount, Integer::sum);
    free -= amount;
    return true;
  }

  synchronized void giveBack(K whose, int amount) {
    taken.computeIfPresent(whose, (_, had) -> had == amount ? null : had - amount);
    free += amount;
  }

  /** Who has the most; somebody given if nobody has any. */
  synchronized K greediest(K otherwise) {
    return taken.entrySet().stream()
        .max(Map.Entry.comparingByValue())
        .map(Map.Entry::getKey)
        .orElse(otherwise);
  }
}
