package dev.zonekeeper.operator.content;

import org.xbill.DNS.Record;
import org.xbill.DNS.Section;

/** What is held of one zone that a server sends: it may send for ever. */
public final class Room {
  private static final int MOST_OCTETS = 32 << 20;

  private long octets;

  /**
   * Counts a record.
   *
   * @throws IllegalArgumentException there is no room for it
   */
  public void take(Record record) {
    octets += record.toWire(Section.ANSWER).length;
    if (octets > MOST_OCTETS) {
      throw new IllegalArgumentException(
          "the server has more than %d MiB of records for the zone".formatted(MOST_OCTETS >> 20));
    }
  }
}
