package dev.zonekeeper.agent.commit;

import dev.zonekeeper.dns.net.Heap;

/**
 * The memory that remembered changes of all zones may take together: a client with large records
 * must not take that of the others.
 */
public final class Room {
  /** What part of the heap it is. */
  private static final int PART = 8;

  private long left;

  Room(long octets) {
    this.left = octets;
  }

  /** As much as this process can spare. */
  public static Room ofHeap() {
    return new Room(Heap.planned() / PART);
  }

  /** Takes some, if there is as much. */
  synchronized boolean take(long octets) {
    boolean isThere = octets <= left;
    if (isThere) {
      left -= octets;
    }
    return isThere;
  }

  /** Gives back what was taken. */
  synchronized void give(long octets) {
    left += octets;
  }
}
