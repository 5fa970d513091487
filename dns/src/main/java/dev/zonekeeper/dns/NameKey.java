package dev.zonekeeper.dns;

import org.xbill.DNS.Name;

/**
 * A name that a client has chosen, as the key of a hash table or a part of one. Anybody can make up
 * thousands with one {@link Name#hashCode}; this one's depends on a secret of the process.
 */
public final class NameKey {
  private final Name name;
  private final int digest;

  /** Equal to that of the same name in any case (RFC 4343). */
  public NameKey(Name name) {
    this.name = name;
    this.digest = Long.hashCode(UpdatedNames.digest(name.toWireCanonical()));
  }

  /** As it was given. */
  public Name name() {
    return name;
  }

  @Override
  public int hashCode() {
    return digest;
  }

  @Override
  public boolean equals(Object any) {
    return any instanceof NameKey other && name.equals(other.name);
  }

  @Override
  public String toString() {
    return name.toString();
  }
}
