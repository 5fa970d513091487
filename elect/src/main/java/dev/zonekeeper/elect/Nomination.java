package dev.zonekeeper.elect;

import java.util.Optional;

/** Who may lead at all, before the lease decides. */
@FunctionalInterface
public interface Nomination {
  /** Everybody. */
  Nomination OPEN = Optional::empty;

  /** Why this replica must not lead now; empty if it may. */
  Optional<String> objection();

  /** The same before a term begins: not by what was heard last, which may be long ago. */
  default Optional<String> objectionAfterAsking() {
    return objection();
  }

  /** Whether it is known that the replica of that name must not lead. */
  default boolean excludes(String name) {
    return false;
  }

  /** Whether this replica has got at what this goes by, whatever that says. */
  default boolean isSetUp() {
    return true;
  }

  /** Who may lead by this and by the other. */
  default Nomination and(Nomination other) {
    Nomination first = this;
    return new Nomination() {
      @Override
      public boolean isSetUp() {
        return first.isSetUp() && other.isSetUp();
      }

      @Override
      public boolean excludes(String name) {
        return first.excludes(name) || other.excludes(name);
      }

      @Override
      public Optional<String> objection() {
        return first.objection().or(other::objection);
      }

      @Override
      public Optional<String> objectionAfterAsking() {
        return first.objectionAfterAsking().or(other::objectionAfterAsking);
      }
    };
  }
}
