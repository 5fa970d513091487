package dev.zonekeeper.agent.batch;

import org.xbill.DNS.Name;

/** The {@code update-policy} of the zones, as far as the way to {@code named} depends on it. */
@FunctionalInterface
public interface Rights {
  /** Whether the key may change anything in the zone. */
  boolean has(Name key, Name zone);

  /** How many rules the zone has, of all keys together. */
  default int rules(Name zone) {
    return 0;
  }
}
