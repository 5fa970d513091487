package dev.zonekeeper.dns.net;

/**
 * Tells what may have waited in a socket while this process stood still, be it datagrams or
 * connections: a stranger can put so many before one that it is read long after that. For the
 * thread that reads the socket.
 */
final class Backlog {

  /** How long the reader waits at a time: less than a standstill, so that it looks after one. */
  static final int PATIENCE_MILLIS = 3_000;

  private final Wakefulness wakefulness;
  private final long room;
  private int standstills;
  private long old;

  /**
   * @param room how much the system keeps at most, in any unit
   */
  Backlog(Wakefulness wakefulness, long room) {
    this.wakefulness = wakefulness;
    this.room = room;
    this.standstills = wakefulness.standstills();
  }

  /** If so, the reader is to look whether the socket {@link #wasEmpty}, and not to wait. */
  boolean mayHoldOld() {
    int now = wakefulness.standstills();
    if (now != standstills) {
      standstills = now;
      old = room;
    }
    return old > 0;
  }

  /** Nothing was in it at some time after {@link #mayHoldOld} was asked last. */
  void wasEmpty() {
    old = 0;
  }

  /**
   * One has been read.
   *
   * @param size what it has taken of the room, at least
   */
  boolean mayHaveWaited(int size) {
    boolean may = mayHoldOld();
    old = Math.max(0, old - size);
    return may;
  }
}
