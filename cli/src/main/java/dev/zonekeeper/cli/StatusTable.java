package dev.zonekeeper.cli;

import dev.zonekeeper.cluster.config.ClusterFile;
import dev.zonekeeper.cluster.status.HeldBack;
import dev.zonekeeper.cluster.status.MemberStatus;
import dev.zonekeeper.control.ClusterStatus;
import dev.zonekeeper.dns.net.Addresses;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/** A cluster's status for people. */
final class StatusTable {
  private static final int ZONES_SHOWN = 10;

  private StatusTable() {}

  /** A member counts from when it has come into the primary set. */
  private static String needed(ClusterStatus status) {
    int wished = status.file().minInSync();
    int members = status.lease().map(lease -> lease.primaries().size()).orElse(0);
    return members == 0 || members >= wished
        ? "at least %d needed".formatted(wished)
        : "ONLY %d needed, not %d, until more members have caught up".formatted(members, wished);
  }

  static String render(ClusterStatus status) {
    StringBuilder text = new StringBuilder();
    text.append(
        "Cluster %s, epoch %d, %s, in sync: %s (%s)%n"
            .formatted(
                status.file().name(),
                status.epoch(),
                status.leader().map(name -> name + " leads").orElse("nobody leads"),
                status.stillInSync().isEmpty() ? "nobody" : String.join(" ", status.stillInSync()),
                needed(status)));
    text.append('\n').append(columns(members(status)));
    text.append('\n').append(columns(zones(status)));
    if (status.zones().size() > ZONES_SHOWN) {
      text.append("and %d more zones%n".formatted(status.zones().size() - ZONES_SHOWN));
    }
    status
        .refused()
        .forEach((zone, why) ->
            text.append("%n%s is not as the cluster file asks: %s%n".formatted(zone, why)));
    status
        .waitsFor()
        .ifPresent(why ->
            text.append(
                "%nThe cluster is not yet what the cluster file asks for: %s%n".formatted(why)));
    status.damaged().forEach(sentence -> text.append("%n%s%n".formatted(sentence)));
    for (MemberStatus member : status.members()) {
      for (HeldBack held : member.heldBack()) {
        text.append("%n%s holds back %s: %s%n".formatted(member.name(), held.who(), held.why()));
      }
    }
    return text.toString();
  }

  private static List<List<String>> members(ClusterStatus status) {
    List<List<String>> rows = new ArrayList<>();
    rows.add(List.of("MEMBER", "ROLE", "HEALTHY", "IN SYNC", "DNS", "LAG", "WHY"));
    for (MemberStatus member : status.members()) {
      rows.add(
          List.of(
              member.name(),
              member.role(),
              member.healthy() ? "yes" : "NO",
              inSync(status, member),
              status
                  .file()
                  .member(member.name())
                  .orElseThrow()
                  .everywhere(ClusterFile.Member::dns)
                  .stream()
                  .map(Addresses::format)
                  .collect(Collectors.joining(" ")),
              shown(member.lagMillis(), " ms"),
              member.why()));
    }
    return rows;
  }

  private static String inSync(ClusterStatus status, MemberStatus member) {
    if (status.stillInSync().contains(member.name())) {
      return "yes";
    }
    return member.mayLead() ? "NO" : "-";
  }

  private static List<List<String>> zones(ClusterStatus status) {
    List<List<String>> rows = new ArrayList<>();
    rows.add(List.of("ZONE", "SERIAL", "COMMITTED"));
    status.zones().stream()
        .limit(ZONES_SHOWN)
        .forEach(zone ->
            rows.add(List.of(zone.name(), shown(zone.serial(), ""), shown(zone.committed(), ""))));
    return rows;
  }

  private static String shown(Long value, String unit) {
    return value == null ? "-" : value + unit;
  }

  /** Pads all columns but the last. */
  private static String columns(List<List<String>> rows) {
    StringBuilder text = new StringBuilder();
    for (List<String> row : rows) {
      for (int column = 0; column < row.size(); column++) {
        int at = column;
        int width = rows.stream().mapToInt(r -> r.get(at).length()).max().orElse(0);
        boolean last = column == row.size() - 1;
        text.append(
            last
                ? row.get(column)
                : (row.get(column) + " ".repeat(width)).substring(0, width) + "  ");
      }
      text.append('\n');
    }
    return text.toString();
  }
}
