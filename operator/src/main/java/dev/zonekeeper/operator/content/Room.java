package dev.zonekeeper.operator.content;

import org.xbill.DNS.Record;
import org.xbill.DNS.Section;

/** What is held of one zone that a server sends: it may send for ever. */
public final class Room {
  /** What a record takes in memory beside its octets, about. */
  private static final int OF_A_RECORD = 200;

  private final long most;
  private long octets;

  /** With so many octets of memory. */
  public Room(long most) {
    this.most = most;
  }

  /**
   * Counts a record.
   *
   * @throws IllegalArgumentException there is no room for it
   */
  public void take(Record record) {
    octets += OF_A_RECORD + record.toWire(Section.ANSWER).length;
    if (octets > most) {
      throw new IllegalArgumentException(
          "the records that the server has for the zone take more than %d MiB of memory"
              .formatted(most >> 20));
    }
  }
}
