package dev.zonekeeper.dns;

/**
 * Finds compression pointers (RFC 1035 section 4.1.4) that lead to pointers for longer than any
 * name needs. BIND follows them from the data of any type of record, and before it looks at a
 * signature: thousands of names behind thousands of pointers take it a third of a second.
 */
public final class PointerChains {
  /** Pointers have 14 bits, and the name that one leads to has 255 octets at most. */
  private static final int REACH = 0x4000 + 255;

  private PointerChains() {}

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
