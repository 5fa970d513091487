package dev.zonekeeper.elect;

import java.util.function.BooleanSupplier;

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

  /** The lease of this term has run out, and its holder may not take it again. */
  default void abandoned(long term) {}
}
