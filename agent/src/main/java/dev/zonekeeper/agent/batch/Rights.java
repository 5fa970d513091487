package dev.zonekeeper.agent.batch;

import org.xbill.DNS.Name;

/** The {@code update-policy} of the zones, as far as the way to {@code named} depends on it. */
@FunctionalInterface
public interface Rights {
  /** Whether the key may change anything in the zone. */
  boolean has(Name key, Name zone);

  /**
   * As how many the rules of the zone count for that key. One of another key counts once, as a
   * rule; of its own named compares names and types, too.
   */
  default int rules(Name key, Name zone) {
    return 0;
  }
}
