package dev.zonekeeper.dns;

/**
 * What it takes to read a request, here or for {@code named}, in steps: one for each label and each
 * compression pointer (RFC 1035 section 4.1.4) that its names lead to, ten for a record, one for
 * four octets. A question of n labels counts as n²/8, for its zone is looked for among all ends of
 * its name. A usual update has a hundred, one of 64 KiB can have millions.
 */
public final class ReadingEffort {
  private static final int OF_A_RECORD = 10;
  private static final int OCTETS_A_STEP = 4;

  private ReadingEffort() {}

  /**
   * Counts them; 0 for what is no request, for nobody follows its names.
   *
   * @param message any octets
   * @param ofInterest counting ends soon after that many
   */
  public static int of(byte[] message, int ofInterest) {
    if (message.length < Wire.HEADER || Wire.isResponse(message)) {
      return 0;
    }
    int labels = ofName(message, Wire.HEADER);
    int steps = message.length / OCTETS_A_STEP + labels * labels / 8;
    RecordCursor record = new RecordCursor(message);
    while (steps <= ofInterest && record.next()) {
      steps += OF_A_RECORD + ofName(message, record.start()) + NamesInData.steps(message, record);
    }
    return steps;
  }

  /** Those of the name at that place, as far as it is one. */
  static int ofName(byte[] message, int at) {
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
}
