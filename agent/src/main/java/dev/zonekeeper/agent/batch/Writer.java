package dev.zonekeeper.agent.batch;

import dev.zonekeeper.dns.ClientUpdate;
import org.xbill.DNS.Name;

/** A key in one zone: whom the costs of updates are charged to. */
record Writer(Name key, Name zone) {
  static Writer of(ClientUpdate update) {
    return new Writer(update.key().name(), update.zone());
  }
}
