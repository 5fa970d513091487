package dev.zonekeeper.dns.net;

import java.net.Inet6Address;
import java.net.InetAddress;
import java.nio.ByteBuffer;

/**
 * What counts as one client: an IPv4 address, or the first 64 bits of an IPv6 address. Who has one
 * of these has them all.
 */
record Network(boolean isIpv6, long bits) implements Comparable<Network> {

  static Network of(InetAddress address) {
    ByteBuffer octets = ByteBuffer.wrap(address.getAddress());
    return address instanceof Inet6Address
        ? new Network(true, octets.getLong())
        : new Network(false, octets.getInt());
  }

  /** So a hash table stays fast where a sender chooses addresses that collide. */
  @Override
  public int compareTo(Network other) {
    return isIpv6 == other.isIpv6
        ? Long.compare(bits, other.bits)
        : Boolean.compare(isIpv6, other.isIpv6);
  }
}
