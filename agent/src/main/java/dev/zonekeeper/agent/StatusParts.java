package dev.zonekeeper.agent;

import dev.zonekeeper.cluster.catalog.ZoneSpec;
import dev.zonekeeper.cluster.status.ClusterFileStatus;
import dev.zonekeeper.cluster.status.HeldBack;
import dev.zonekeeper.cluster.status.MemberStatus;
import dev.zonekeeper.core.MemberId;
import dev.zonekeeper.core.ZoneSerial;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import org.xbill.DNS.Name;

/** Puts a member's status together. */
final class StatusParts {
  private static final String REFUSED =
      "its named does not take changes that the member has confirmed; its log says why";

  private StatusParts() {}

  static MemberStatus of(
      MemberParts parts,
      NamedKeeper named,
      String role,
      String why,
      long epoch,
      Optional<String> leader,
      List<String> inSync,
      Map<Name, ZoneSerial> committed,
      Map<Name, MemberZones.Lacking> lacking,
      Set<Name> refused,
      ClusterFileStatus clusterFile,
      List<HeldBack> heldBack,
      Duration lag) {
    boolean healthy = named.isHealthy();
    Map<String, Long> serials = new TreeMap<>();
    if (healthy) {
      serials.putAll(parts.serials().of(named.zones()));
    }
    lacking.keySet().forEach(zone -> serials.remove(zone.toString(true)));
    Map<String, String> notServed = new TreeMap<>();
    for (Name zone : refused) {
      serials.remove(zone.toString(true));
      notServed.put(zone.toString(true), REFUSED);
    }
    for (Name zone : healthy ? named.zones() : Set.<Name>of()) {
      String name = zone.toString(true);
      if (!serials.containsKey(name)) {
        named
            .error(zone)
            .or(() -> Optional.ofNullable(lacking.get(zone)).map(MemberZones.Lacking::why))
            .ifPresent(reason -> notServed.putIfAbsent(name, reason));
      }
    }
    Map<String, Long> lines = new TreeMap<>();
    committed.forEach((zone, serial) -> lines.put(zone.toString(true), serial.value()));
    lines.remove(ZoneSpec.CATALOG.toString(true));
    return new MemberStatus(
        parts.member(),
        role,
        healthy,
        OptionalLong.of(ProcessHandle.current().pid()),
        parts.server().pid(),
        why,
        parts.home().id().incarnation(),
        epoch,
        leader.orElse(null),
        inSync,
        parts.cluster().current().minInSync(),
        serials,
        notServed,
        lastHeldBy(lacking),
        lines,
        clusterFile,
        heldBack,
        lag.toMillis());
  }

  private static Map<String, List<String>> lastHeldBy(Map<Name, MemberZones.Lacking> lacking) {
    Map<String, List<String>> members = new TreeMap<>();
    lacking.forEach((zone, lack) ->
        members.put(
            zone.toString(true),
            lack.lastHeldBy().stream().map(MemberId::toString).sorted().toList()));
    return members;
  }
}
