package dev.zonekeeper.core;

import java.util.Collections;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Which cluster a lease or a disk is of. One that is begun anew has the names of the one before,
 * and counts its epochs and serials from the start, so neither tells them apart.
 *
 * <p>It is no number that somebody draws: an earlier version, or a forced failover, writes a lease
 * without it, and a leader that names the founders once more must not make strangers of the others.
 *
 * @param disks the incarnations of the primary set when all of it was first in sync; none before
 */
public record Founders(Set<String> disks) {
  /** Of a lease that does not say. It may be of any cluster. */
  public static final Founders UNKNOWN = new Founders(Set.of());

  public Founders {
    disks = Set.copyOf(disks);
  }

  /** Reads what {@link #toString} gives; any text is taken. */
  public static Founders parse(String text) {
    return new Founders(
        Stream.of(text.split(",", -1))
            .map(String::strip)
            .filter(disk -> !disk.isEmpty())
            .collect(Collectors.toSet()));
  }

  /** Those of a cluster that has none yet, and writes this lease. */
  static Founders foundedBy(Lease lease) {
    return lease.inSyncNames().containsAll(lease.primaries())
        ? new Founders(
            lease.inSync().stream().map(MemberId::incarnation).collect(Collectors.toSet()))
        : UNKNOWN;
  }

  Founders orElse(Founders others) {
    return disks.isEmpty() ? others : this;
  }

  /**
   * Whether a disk is known to be of another cluster than this one.
   *
   * @param its the founders that it has kept
   */
  public boolean areForeignTo(String incarnation, Founders its) {
    return !disks.isEmpty()
        && !its.disks.isEmpty()
        && !disks.contains(incarnation)
        && !overlap(its);
  }

  /** Whether both are known to be of one cluster. */
  boolean overlap(Founders others) {
    return !Collections.disjoint(disks, others.disks);
  }

  /** With commas between them. */
  @Override
  public String toString() {
    return String.join(",", new TreeSet<>(disks));
  }
}
