package dev.zonekeeper.dns;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Arrays;
import org.xbill.DNS.Name;

/**
 * The names that were read last. An update is read several times on its way, and its zone and key
 * are those of the one before: to make each anew took a third of all memory that an update takes.
 */
final class RecentNames {

  /** Its fields are final, so threads may hand it to each other without a lock. */
  @SuppressWarnings("ArrayRecordComponent") // never compared
  private record Read(byte[] wire, Name name) {}

  private static final int PLACES = 509;
  private static final Read[] RECENT = new Read[PLACES];

  private RecentNames() {}

  /**
   * The name of these octets, in just their case.
   *
   * @param wire a whole name without pointers, which nobody changes any more
   */
  static Name of(byte[] wire) {
    int place = Math.floorMod(Arrays.hashCode(wire), PLACES);
    Read read = RECENT[place];
    if (read == null || !Arrays.equals(read.wire, wire)) {
      try {
        read = new Read(wire, new Name(wire));
      } catch (IOException e) {
        throw new UncheckedIOException("a name checked before: " + Arrays.toString(wire), e);
      }
      RECENT[place] = read;
    }
    return read.name;
  }
}
