package dev.zonekeeper.dns;

/**
 * Finds compression pointers (RFC 1035 section 4.1.4) that lead to pointers for longer than any
 * name needs. BIND follows them from the data of any type of record, and before it looks at a
 * signature: thousands of names behind thousands of pointers take it a third of a second.
 */
public final class PointerChains {
  /** Pointers have 14 bits, and the name that one leads to has 255 octets at most. */
  private static final int REACH = 0x4000 + 255;

  /** Twenty for each of as many names as a message can have; it could be twelve times as many. */
  private static final int MANY_STEPS = 100_000;

  private PointerChains() {}

  /**
   * Whether more than 100,000 labels and pointers have to be followed to read the names of its
   * records. No more are followed to find that out.
   *
   * @param message at least a header
   */
  public static boolean areCostly(byte[] message) {
    int steps = 0;
    RecordCursor record = new RecordCursor(message);
    while (steps <= MANY_STEPS && record.next()) {
      steps += steps(message, record.start()) + NamesInData.steps(message, record);
    }
    return steps > MANY_STEPS;
  }

  /** Those of the name at that place, as far as it is one. */
  static int steps(byte[] message, int at) {
    int steps = 0;
    for (int here = at; here + 1 < message.length && steps < Wire.MAX_NAME; steps++) {
      int length = Wire.u8(message, here);
      if (length == 0) {
        break;
      }
      here = length >= 0xC0 ? Wire.u16(message, here) & 0x3FFF : here + 1 + length;
    }
    return steps;
  }

  /**
   * Whether a name, wherever it began, would take more than 127 jumps within the reach of pointers.
   * Data that is no name has no such chain unless somebody has built it. A client can build one
   * that shows only at another place in a message: so this is for what he sends, and not for
   * messages in which members pass his records on.
   */
  public static boolean areTooLong(byte[] message) {
    int end = Math.min(message.length, REACH);
    if (end <= 2 * Wire.MAX_JUMPS) {
      return false;
    }
    short[] targets = targets(message, end);
    byte[] jumps = new byte[end];
    for (int at = 0; at < end; at++) {
      int target = targets[at];
      if (target < at) {
        if (jumps[target] == Wire.MAX_JUMPS) {
          return true;
        }
        jumps[at] = (byte) (jumps[target] + 1);
      }
    }
    return false;
  }

  /**
   * For each place, where a name that began there would jump first; {@code end} if it would not.
   */
  private static short[] targets(byte[] message, int end) {
    short[] targets = new short[end];
    for (int at = end - 1; at >= 0; at--) {
      int length = Wire.u8(message, at);
      int next = at + 1 + length;
      if (length >= 0xC0 && at + 2 <= end) {
        targets[at] = (short) (Wire.u16(message, at) & 0x3FFF);
      } else {
        targets[at] = length > 0 && length < 64 && next < end ? targets[next] : (short) end;
      }
    }
    return targets;
  }
}
