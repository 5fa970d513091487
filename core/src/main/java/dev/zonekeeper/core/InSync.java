package dev.zonekeeper.core;

import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** How the in-sync set changes. It is a plain set; these are the rules for it. */
final class InSync {
  private InSync() {}

  /** The set without the member of that name, unless that is {@code self}. */
  static Set<MemberId> without(Set<MemberId> inSync, Optional<String> name, MemberId self) {
    Set<MemberId> next = new HashSet<>(inSync);
    next.removeIf(m -> name.isPresent() && m.name().equals(name.get()) && !m.equals(self));
    return next;
  }

  /** The set and those others of whom it has no incarnation. */
  static Set<MemberId> with(Set<MemberId> inSync, Set<MemberId> others) {
    Set<MemberId> next = new HashSet<>(others);
    next.removeIf(other -> inSync.stream().anyMatch(m -> m.name().equals(other.name())));
    next.addAll(inSync);
    return next;
  }

  /**
   * The set a leader wants: without those that lag, with those that are covered. A member that
   * joins replaces an older incarnation of itself. If that left too few for any commit, nobody is
   * removed: it would help nobody, and each member of the set is one more that may take over. But
   * none that lags stays when another comes in: it may not know which zones that one lacks.
   */
  static Set<MemberId> wanted(
      Set<MemberId> inSync,
      Set<MemberId> lagging,
      Map<MemberId, Boolean> joining,
      MemberId self,
      int required) {
    Set<MemberId> grown = new HashSet<>(inSync);
    joining.forEach((member, covered) -> {
      if (covered) {
        grown.removeIf(m -> m.name().equals(member.name()));
        grown.add(member);
      }
    });
    boolean joins = !inSync.containsAll(grown);
    grown.add(self);
    Set<MemberId> shrunk = new HashSet<>(grown);
    shrunk.removeAll(lagging);
    shrunk.add(self);
    return shrunk.size() >= required || joins ? shrunk : grown;
  }
}
