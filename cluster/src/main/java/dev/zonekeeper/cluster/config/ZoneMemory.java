package dev.zonekeeper.cluster.config;

import dev.zonekeeper.dns.net.Heap;

/** How much memory an agent needs for its zones. It gets that when it is started, and no more. */
public final class ZoneMemory {
  /** What an agent gets beyond {@link #heapMib}, in MiB: see {@link Heap}. */
  public static final int RESERVE_MIB = 128;

  /** With room for zones that are added later. */
  private static final int LEAST_HEAP_MIB = 96;

  /** Measured: what a leader keeps of a zone and four members, with room for its collector. */
  private static final int ZONES_PER_MIB = 64;

  /** What an agent needs for all else. */
  private static final int WITHOUT_ZONES_MIB = 64;

  /**
   * Each is a record of the catalog. Twice as many were too many when all were replaced at once.
   */
  private static final int RIGHTS_PER_MIB = 250;

  private ZoneMemory() {}

  /** The heap for an agent that begins with so many zones, in MiB. */
  public static int heapMib(int zones) {
    return LEAST_HEAP_MIB + zones / ZONES_PER_MIB;
  }

  /**
   * How many zones an agent can have: some 2,000 more than it was started for.
   *
   * @param maxMemory its {@link Heap#planned}, in bytes: the heap but for a thirtieth, which the
   *     serial collector keeps free
   */
  public static int mostZones(long maxMemory) {
    return Math.toIntExact(Math.max(0, heapMibOf(maxMemory) - WITHOUT_ZONES_MIB) * ZONES_PER_MIB);
  }

  /**
   * How many grants, and keys that may transfer them, all zones together can have.
   *
   * @param maxMemory see {@link #mostZones}
   */
  public static long mostRights(long maxMemory) {
    return heapMibOf(maxMemory) * RIGHTS_PER_MIB;
  }

  private static long heapMibOf(long maxMemory) {
    return (maxMemory + maxMemory / 16) >> 20;
  }
}
