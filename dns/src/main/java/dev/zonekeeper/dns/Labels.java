package dev.zonekeeper.dns;

/** Counts in the octets of a name without pointers (RFC 1035 section 3.1). */
final class Labels {
  private Labels() {}

  /** How many labels it has, without that of the root. */
  static int of(byte[] name) {
    int labels = 0;
    for (int at = 0; name[at] != 0; at += name[at] + 1) {
      labels++;
    }
    return labels;
  }

  /** How many of them are {@code *}. */
  static int asterisks(byte[] name) {
    int asterisks = 0;
    for (int at = 0; name[at] != 0; at += name[at] + 1) {
      if (name[at] == 1 && name[at + 1] == '*') {
        asterisks++;
      }
    }
    return asterisks;
  }
}
