package dev.zonekeeper.dns;

import java.security.SecureRandom;
import java.util.Arrays;
import java.util.Optional;
import java.util.Set;
import org.xbill.DNS.Name;

/** The names that an UPDATE asks about in its prerequisites, or changes (RFC 2136 section 2). */
public final class UpdatedNames {
  /** An owner that is the root, type, class, TTL, and the length of no data. */
  private static final int SMALLEST_RECORD = 11;

  /** Clients choose names, and do not know this. */
  private static final long SEED = new SecureRandom().nextLong();

  /** Odd, and of no pattern: 2^64 divided by the golden ratio. */
  private static final long SCATTER = 0x9E37_79B9_7F4A_7C15L;

  private UpdatedNames() {}

  /** How many there are at most, as far as can be told without reading them. */
  public static int atMost(byte[] update) {
    int records = Wire.u16(update, Wire.ANSWERS_AT) + Wire.u16(update, Wire.AUTHORITY_AT);
    return Math.min(records, update.length / SMALLEST_RECORD);
  }

  /** How many {@code named} may have to make for it: one more for each label {@code *}. */
  public static int madeAtMost(byte[] update) {
    int names = atMost(update);
    for (int at = Wire.HEADER + 1; at < update.length; at++) {
      if (update[at] == '*' && update[at - 1] == 1) {
        names++;
      }
    }
    return names;
  }

  /** The first name in a message, which of an UPDATE is its zone; empty if it cannot be read. */
  public static Optional<Name> zone(byte[] update) {
    return Optional.ofNullable(Wire.name(update, Wire.HEADER));
  }

  /** Reads them from a message that {@link Peek} found readable. */
  public static Set<Name> in(byte[] update) {
    Set<Name> names = NameMap.newSet();
    RecordCursor cursor = new RecordCursor(update);
    while (cursor.next() && cursor.section() != RecordCursor.ADDITIONAL) {
      Name owner = cursor.owner();
      if (owner != null) {
        names.add(owner);
      }
    }
    return names;
  }

  /**
   * A number for each, for who keeps those of thousands of updates: the same for the same name in
   * any case (RFC 4343) as long as this process runs, and hardly ever for another.
   */
  public static long[] digests(byte[] update) {
    return digests(update, RecordCursor.ANSWER);
  }

  /** The same of only those that it changes. */
  public static long[] digestsOfChanged(byte[] update) {
    return digests(update, RecordCursor.AUTHORITY);
  }

  private static long[] digests(byte[] update, int firstSection) {
    long[] all = new long[atMost(update)];
    int count = 0;
    RecordCursor cursor = new RecordCursor(update);
    while (cursor.next() && cursor.section() != RecordCursor.ADDITIONAL) {
      byte[] owner = cursor.section() < firstSection ? null : cursor.ownerOctets();
      if (owner != null) {
        all[count++] = digest(owner);
      }
    }
    Arrays.sort(all, 0, count);
    int distinct = 0;
    for (int i = 0; i < count; i++) {
      if (i == 0 || all[i] != all[i - 1]) {
        all[distinct++] = all[i];
      }
    }
    return distinct == all.length ? all : Arrays.copyOf(all, distinct);
  }

  static long digest(byte[] name) {
    long digest = SEED;
    for (byte octet : name) {
      digest = (digest ^ (octet >= 'A' && octet <= 'Z' ? octet + 'a' - 'A' : octet)) * SCATTER;
      digest ^= digest >>> 29;
    }
    return digest;
  }
}
