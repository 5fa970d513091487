package dev.zonekeeper.core;

import java.util.Optional;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * How the leader brings the primary set to what its cluster file asks for: one member with each
 * change of the lease.
 *
 * <p>Somebody who was never heard does not come in: it would count in every majority, and be waited
 * for when the lease is lost. Nobody goes while too few would be in sync without it. The leader
 * itself hands over first, and the next one takes it out.
 */
final class Membership {
  private Membership() {}

  /** The next set, if there is anything to change that can be changed now. */
  static Optional<PrimarySet> next(Turn t, Lease lease) {
    PrimarySet now = PrimarySet.of(lease, t.s.settings);
    for (String wanted : new TreeSet<>(t.s.settings.wantedPrimaries())) {
      if (!now.contains(wanted)
          && t.s.followers.containsKey(wanted)
          && hasEnough(t, lease, now.with(wanted))) {
        return Optional.of(now.with(wanted));
      }
    }
    for (String member : new TreeSet<>(now.names())) {
      boolean isWanted = t.s.settings.wantedPrimaries().contains(member);
      if (!isWanted && !member.equals(t.s.self.name()) && canGo(t, lease, member)) {
        return Optional.of(now.without(member));
      }
    }
    return Optional.empty();
  }

  /** Whether that member is in the set, or shall come in. */
  static boolean isToBe(Turn t, String member) {
    return t.s.primarySet().contains(member) || t.s.settings.wantedPrimaries().contains(member);
  }

  /** A larger set may need more in sync: who comes in has all data before, or writes would stop. */
  private static boolean hasEnough(Turn t, Lease lease, PrimarySet next) {
    long near = t.s.joining.values().stream().filter(covered -> covered).count();
    int required = next.required(t.s.settings.minInSync());
    return required == t.s.requiredInSync() || lease.inSync().size() + near >= required;
  }

  /**
   * By what is wanted in the end: a set that is small on the way does not make do with less. Of
   * those that stay only who is up counts: where nobody writes, a dead one is in sync for long.
   */
  private static boolean canGo(Turn t, Lease lease, String member) {
    long left =
        lease.inSync().stream()
            .filter(id -> !id.name().equals(member))
            .filter(id -> id.equals(t.s.self) || Followers.isUp(t, id))
            .count();
    Settings wishes = t.s.settings;
    int required = new PrimarySet(wishes.wantedPrimaries()).required(wishes.minInSync());
    return lease.inSyncNames().contains(member)
        ? left >= required
        : t.s.primaries().size() > required;
  }

  /** The lease with that set: in a new epoch, and nobody else is in sync. */
  static Lease change(Turn t, Lease lease, PrimarySet next) {
    PrimarySet before = PrimarySet.of(lease, t.s.settings);
    long above = Math.max(lease.epoch(), t.s.knownEpoch);
    return lease
        .withPrimaries(next.names())
        .withInSync(
            lease.inSync().stream()
                .filter(id -> next.contains(id.name()))
                .collect(Collectors.toSet()))
        .withEpoch(next.nextEpochOf(t.s.self.name(), above, before));
  }
}
