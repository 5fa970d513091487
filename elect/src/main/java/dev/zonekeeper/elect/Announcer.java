package dev.zonekeeper.elect;

import java.util.function.BooleanSupplier;
import java.util.function.Predicate;

/** Tells others who leads. All methods return at once. */
public interface Announcer {
  /** Tells nobody. */
  Announcer NONE =
      new Announcer() {
        @Override
        public void leads(long term, BooleanSupplier still) {}

        @Override
        public void follows(String why) {}
      };

  /**
   * This replica leads.
   *
   * @param still whether that is true at the moment: to be asked before each word of it, since the
   *     process may have stood still
   */
  void leads(long term, BooleanSupplier still);

  /** This replica does not lead. */
  void follows(String why);

  /**
   * It has seen the lease for the first time, or its term ends for want of a renewal. The others
   * may not be able to write the lease either, and then nobody comes after the last leader.
   */
  default void knowsOfNoLeader() {}

  /** Another replica was seen to renew the lease. */
  default void anotherLeads() {}

  /**
   * The lease has run out, and this replica may not take it. Said again while that lasts.
   *
   * @param isExcluded whether the replica of that name may not either
   */
  default void nobodyLeads(long lastTerm, Predicate<String> isExcluded) {}
}
