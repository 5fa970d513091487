package dev.zonekeeper.core;

import java.util.HashMap;
import java.util.Map;

/**
 * The lease as the witness of how far each disk has been. A member numbers the inventories of its
 * data; a disk with a lower number than the lease has for it is an old copy.
 *
 * <p>That an incarnation once had a number stays true, so whoever writes the lease may add what it
 * has heard, and no decision of the election rests on it.
 */
final class Inventories {
  private Inventories() {}

  /** A member that runs on an old copy tells of an old one, until it has found out. */
  static void heard(Turn t, Event.InventoryTaken taken) {
    Map<MemberId, Long> heard = new HashMap<>(t.s.inventories);
    heard.keySet().removeIf(other -> isAnotherLifeOf(taken.member(), other));
    heard.merge(taken.member(), taken.number(), Math::max);
    t.s.inventories = Map.copyOf(heard);
  }

  /** The lease with the last that is known of all that are in sync, or may come to be. */
  static Lease into(Lease lease, Standing s) {
    Map<MemberId, Long> all = new HashMap<>(s.remembered.map(Lease::inventories).orElse(Map.of()));
    s.inventories.forEach((member, number) -> all.merge(member, number, Math::max));
    all.keySet().removeIf(member -> !lease.isInSync(member) && isGone(member, lease, s));
    return lease.withInventories(all);
  }

  private static boolean isGone(MemberId member, Lease lease, Standing s) {
    return !lease.primaries().contains(member.name())
        || s.inventories.keySet().stream().anyMatch(other -> isAnotherLifeOf(member, other));
  }

  private static boolean isAnotherLifeOf(MemberId member, MemberId other) {
    return other.name().equals(member.name()) && !other.equals(member);
  }
}
