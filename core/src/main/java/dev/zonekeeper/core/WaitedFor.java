package dev.zonekeeper.core;

import dev.zonekeeper.core.Standing.Heard;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;

/** Whom the leader's commits wait for, while the in-sync set changes. */
final class WaitedFor {
  /** So many times the silence limit has a member to keep a removal. */
  private static final int PATIENCE = 3;

  private WaitedFor() {}

  /** The lease that this member holds names others in sync now. */
  static void leaseNames(Turn t, Set<MemberId> before, Lease now) {
    Set<MemberId> leaving = new HashSet<>(before);
    leaving.removeAll(now.inSync());
    if (!leaving.isEmpty()) {
      t.s.removedIn = now.edition();
      t.s.removedAt = t.now.elapsed();
    }
    leaving.addAll(t.s.leaving);
    leaving.removeAll(now.inSync());
    t.s.leaving = Set.copyOf(leaving);
  }

  /**
   * Whether the copy of the lease on its disk names nobody of this term who is not in sync any
   * more. If the lease is deleted, it is made anew from the newest copy: so any disk that is left
   * of the in-sync set has one that names only members that hold what was acknowledged.
   */
  static boolean hasKeptRemovals(Turn t, MemberId member) {
    Heard heard = t.s.followers.get(member.name());
    return heard != null && heard.id().equals(member) && !heard.kept().isOlderThan(t.s.removedIn);
  }

  /** Its own disk counts, too: it may be the only one that is left. */
  private static boolean hasKeptRemovals(Turn t) {
    return !t.s.keptEdition().isOlderThan(t.s.removedIn);
  }

  /** The others in sync that have not. */
  private static Set<MemberId> notKeptBy(Turn t) {
    Set<MemberId> members = new HashSet<>(t.s.inSync());
    members.removeIf(member -> member.equals(t.s.self) || hasKeptRemovals(t, member));
    return members;
  }

  /**
   * Those for whose sake commits have waited too long for one that was taken out: they have to go,
   * too. They would never be seen to lag, as no update is taken meanwhile that they could confirm.
   */
  static Set<MemberId> overdue(Turn t) {
    boolean isLate =
        !t.s.leaving.isEmpty()
            && t.now.isAtOrAfter(
                t.s.removedAt.plus(t.s.settings.silenceLimit().multipliedBy(PATIENCE)));
    return isLate ? notKeptBy(t) : Set.of();
  }

  private static void letGo(Turn t) {
    if (hasKeptRemovals(t) && notKeptBy(t).isEmpty()) {
      t.s.leaving = Set.of();
    }
  }

  /**
   * Commits wait for whoever the lease names, or named until lately, whoever a change of it under
   * way may name, and whoever joins: waiting begins before the lease is written and ends when it is
   * written and kept.
   */
  static void tell(Turn t) {
    letGo(t);
    Set<MemberId> members = new HashSet<>(t.s.inSync());
    members.addAll(t.s.leaving);
    members.addAll(t.s.joining.keySet());
    members.addAll(t.s.doubtful);
    if (!hasKeptRemovals(t)) {
      t.s.kept.lease().ifPresent(l -> members.addAll(l.inSync()));
    }
    t.s.pending.ifPresent(p -> members.addAll(p.next().inSync()));
    members.remove(t.s.self);
    Action.WaitFor waitFor = new Action.WaitFor(Set.copyOf(members), t.s.requiredInSync());
    if (!t.s.waitsFor.equals(Optional.of(waitFor))) {
      t.s.waitsFor = Optional.of(waitFor);
      t.act(waitFor);
    }
  }
}
