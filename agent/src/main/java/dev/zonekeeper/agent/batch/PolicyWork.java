package dev.zonekeeper.agent.batch;

import dev.zonekeeper.dns.ClientUpdate;
import java.util.List;

/**
 * What it takes {@code named} to judge updates in a zone with many rules: for each record it goes
 * through them one by one, until one fits.
 */
final class PolicyWork {
  /** To go through so many takes as long as to change a record. */
  static final int RULES_PER_RECORD = 2_000;

  private final Rights rights;

  PolicyWork(Rights rights) {
    this.rights = rights;
  }

  /**
   * As how many records it counts at worst, for those that go as one. {@link LargeChanges} lets
   * through none that is judged more often than its most.
   */
  int of(List<ClientUpdate> updates) {
    int rules = rights.rules(updates.getFirst().key().name(), updates.getFirst().zone());
    long checks = updates.stream().mapToLong(ClientUpdate::policyChecks).sum();
    return (int) (Math.min(checks, LargeChanges.MOST) * rules / RULES_PER_RECORD);
  }

  /** Whether it would hold up other zones. */
  boolean isTooMuch(List<ClientUpdate> updates) {
    return of(updates) > LargeChanges.MOST;
  }
}
