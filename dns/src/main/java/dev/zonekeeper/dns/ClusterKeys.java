package dev.zonekeeper.dns;

import java.util.List;
import java.util.Optional;
import org.xbill.DNS.Name;

/**
 * What the members of a cluster sign with among themselves: one key, and more while it is being
 * changed. A member signs with the first and takes each. So two members understand each other as
 * long as each has the first key of the other.
 *
 * @param all the first one first, at least one; their names differ, for {@code named} has them, too
 */
public record ClusterKeys(List<TsigKey> all) {
  /** Octets of a TSIG record with HMAC-SHA256 and a name of 62 characters. */
  private static final int LONGEST_SIGNATURE = 135;

  /** Takes a copy of the list. */
  public ClusterKeys {
    all = all.stream().distinct().toList();
    if (all.isEmpty()) {
      throw new IllegalArgumentException("expected a key, found none");
    }
    KeyRing.of(all);
  }

  /**
   * By how many characters the key's name is too long for members; 0 if it is not. BIND asks for
   * changes (RFC 1995 section 3) in 512 octets or not at all, and the names of a zone's SOA record
   * may take all that its signature leaves.
   */
  public static int excess(TsigKey key) {
    return Math.max(0, TsigChain.overhead(key) - LONGEST_SIGNATURE);
  }

  /** The key that this member signs with. */
  public TsigKey first() {
    return all.getFirst();
  }

  /** The key of that name, whatever its case. */
  public Optional<TsigKey> find(Name name) {
    for (TsigKey key : all) {
      if (key.name().equals(name)) {
        return Optional.of(key);
      }
    }
    return Optional.empty();
  }
}
