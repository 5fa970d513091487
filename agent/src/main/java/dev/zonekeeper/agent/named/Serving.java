package dev.zonekeeper.agent.named;

import dev.zonekeeper.cluster.catalog.ZoneSpec;
import dev.zonekeeper.cluster.config.AnswerOptions;
import dev.zonekeeper.cluster.config.QueryLog;
import dev.zonekeeper.dns.ClusterKeys;
import dev.zonekeeper.dns.Copies;
import dev.zonekeeper.dns.TsigKey;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.xbill.DNS.Name;

/**
 * What a named serves, in either role.
 *
 * @param members what members sign with: each of these keys may transfer every zone, and the first
 *     signs what a follower asks for
 * @param keys those that clients sign with
 * @param queryLog whether it logs each query; empty for no
 * @param options how it answers clients, where they reach it
 * @param respelled zones whose file is named in a second way: named loads a zone anew when the way
 *     changes, and a secondary zone by no other means
 */
public record Serving(
    ClusterKeys members,
    List<ZoneSpec> zones,
    List<TsigKey> keys,
    Optional<QueryLog> queryLog,
    AnswerOptions options,
    Set<Name> respelled) {

  /** Takes copies of the lists. */
  public Serving {
    zones = List.copyOf(zones);
    keys = List.copyOf(keys);
    respelled = Copies.of(respelled);
  }

  /** With all files named in the first way. */
  public Serving(
      ClusterKeys members,
      List<ZoneSpec> zones,
      List<TsigKey> keys,
      Optional<QueryLog> queryLog,
      AnswerOptions options) {
    this(members, zones, keys, queryLog, options, Set.of());
  }

  /** Without a log of queries and options. */
  public Serving(ClusterKeys members, List<ZoneSpec> zones, List<TsigKey> keys) {
    this(members, zones, keys, Optional.empty(), AnswerOptions.NONE);
  }

  /** The same with other zones. */
  public Serving withZones(List<ZoneSpec> others) {
    return new Serving(members, others, keys, queryLog, options, respelled);
  }

  /** The same, with the files of these zones, and of no others, named in the second way. */
  public Serving respelling(Set<Name> names) {
    return new Serving(members, zones, keys, queryLog, options, names);
  }
}
