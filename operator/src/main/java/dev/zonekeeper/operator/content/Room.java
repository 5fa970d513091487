package dev.zonekeeper.operator.content;

import java.util.Set;
import org.xbill.DNS.Record;
import org.xbill.DNS.Type;

/** What is held of one zone that a server sends: it may send for ever. */
public final class Room {
  /** The most for any zone: half a million small records. */
  public static final long LARGEST = 128 << 20;

  /** What a record takes in memory beside its name and its data, about. */
  private static final int OF_A_RECORD = 210;

  /** They stay as they are: they are small, and messages compress their names (RFC 3597 4). */
  private static final Set<Integer> WITH_NAMES =
      Set.of(Type.SOA, Type.NS, Type.CNAME, Type.MX, Type.PTR);

  private final long most;
  private long octets;

  /** With so many octets of memory. */
  public Room(long most) {
    this.most = most;
  }

  /**
   * Counts a record.
   *
   * @return an equal one, in the form in which it is to be held
   * @throws IllegalArgumentException there is no room for it
   */
  public Record take(Record record) {
    PackedRecord packed = new PackedRecord(record);
    octets += OF_A_RECORD + record.getName().length() + packed.octets();
    if (octets > most) {
      throw new IllegalArgumentException(
          "the records that the server has for the zone take more than %d MiB of memory"
              .formatted(most >> 20));
    }
    return WITH_NAMES.contains(record.getType()) ? record : packed;
  }
}
