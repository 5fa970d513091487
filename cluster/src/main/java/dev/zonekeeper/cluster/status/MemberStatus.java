package dev.zonekeeper.cluster.status;

import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyOrder;
import dev.zonekeeper.cluster.config.ClusterFile;
import dev.zonekeeper.dns.net.Addresses;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.TreeMap;

/**
 * What a member says of itself at {@code /status}, or how it looks from outside when it says
 * nothing. Stable: scripts depend on it.
 *
 * @param kind {@code primary} or {@code secondary}
 * @param role {@link #LEADER}, {@link #STANDBY} or {@link #SECONDARY}
 * @param healthy its named answers
 * @param agentPid null when it does not run
 * @param namedPid null when it does not run
 * @param why one sentence: why it is what it is
 * @param alsoAt other addresses of the member, at which these three ports are open, too
 * @param incarnation null when the member says nothing
 * @param epoch the highest that it has heard of; 0 for none
 * @param leader the leader as this member knows it, or null
 * @param serials what its named serves, by zone
 * @param notServed what its named cannot load, by zone, and why
 * @param lastHeldBy on the leader: of the zones that it leads without, the members that may have
 *     the last state, as {@code name/incarnation}
 * @param committed on the leader: the last committed serial, by zone
 * @param clusterFile on the leader: how far it is with what the cluster file asks for; else null
 * @param heldBack whom it has held back at a limit in the last minute
 * @param lagMillis on a follower: how long ago it has last held all that it was asked to hold, 0
 *     when it does now; null when the member says nothing
 */
@JsonPropertyOrder(alphabetic = false)
@JsonInclude(JsonInclude.Include.ALWAYS)
@JsonIgnoreProperties(ignoreUnknown = true)
public record MemberStatus(
    String name,
    String kind,
    String role,
    boolean healthy,
    Long agentPid,
    Long namedPid,
    String why,
    String dns,
    String peer,
    String http,
    List<String> alsoAt,
    String incarnation,
    long epoch,
    String leader,
    List<String> inSync,
    int minInSync,
    Map<String, Long> serials,
    Map<String, String> notServed,
    Map<String, List<String>> lastHeldBy,
    Map<String, Long> committed,
    ClusterFileStatus clusterFile,
    List<HeldBack> heldBack,
    Long lagMillis) {
  /** The role of the member that takes writes. */
  public static final String LEADER = "leader";

  /** The role of a member that may take over, or could if it were in sync. */
  public static final String STANDBY = "standby";

  /** The role of a member that only answers queries. */
  public static final String SECONDARY = "secondary";

  /** Members of other versions may leave something out. */
  @JsonCreator
  public MemberStatus {
    alsoAt = alsoAt == null ? List.of() : List.copyOf(alsoAt);
    inSync = inSync == null ? List.of() : List.copyOf(inSync);
    serials = serials == null ? Map.of() : new TreeMap<>(serials);
    notServed = notServed == null ? Map.of() : new TreeMap<>(notServed);
    lastHeldBy = lastHeldBy == null ? Map.of() : new TreeMap<>(lastHeldBy);
    committed = committed == null ? Map.of() : new TreeMap<>(committed);
    heldBack = heldBack == null ? List.of() : List.copyOf(heldBack);
  }

  /** Of a member at its place in the cluster. */
  public MemberStatus(
      ClusterFile.Member member,
      String role,
      boolean healthy,
      OptionalLong agentPid,
      OptionalLong namedPid,
      String why,
      String incarnation,
      long epoch,
      String leader,
      List<String> inSync,
      int minInSync,
      Map<String, Long> serials,
      Map<String, String> notServed,
      Map<String, List<String>> lastHeldBy,
      Map<String, Long> committed,
      ClusterFileStatus clusterFile,
      List<HeldBack> heldBack,
      Long lagMillis) {
    this(
        member.name(),
        member.kind().word(),
        role,
        healthy,
        orNull(agentPid),
        orNull(namedPid),
        why,
        Addresses.format(member.dns()),
        Addresses.format(member.peer()),
        Addresses.format(member.http()),
        member.alsoAt().stream().map(Addresses::format).toList(),
        incarnation,
        epoch,
        leader,
        inSync,
        minInSync,
        serials,
        notServed,
        lastHeldBy,
        committed,
        clusterFile,
        heldBack,
        lagMillis);
  }

  private static Long orNull(OptionalLong value) {
    return value.isPresent() ? Long.valueOf(value.getAsLong()) : null;
  }

  /**
   * A member whose agent does not answer.
   *
   * @param agentPid empty when it does not run, or cannot be seen
   * @param namedPid the same
   */
  public static MemberStatus silent(
      ClusterFile.Member member, OptionalLong agentPid, OptionalLong namedPid, String why) {
    return new MemberStatus(
        member,
        member.kind() == ClusterFile.Kind.PRIMARY ? STANDBY : SECONDARY,
        false,
        agentPid,
        namedPid,
        why,
        null,
        0,
        null,
        List.of(),
        0,
        Map.of(),
        Map.of(),
        Map.of(),
        Map.of(),
        null,
        List.of(),
        null);
  }

  /** Whether it takes writes as far as it knows. */
  public boolean leads() {
    return healthy && role.equals(LEADER);
  }

  /** Whether it may lead, if it is in sync. */
  public boolean mayLead() {
    return !role.equals(SECONDARY);
  }

  /** Whether its agent answers. */
  public boolean answers() {
    return incarnation != null;
  }
}
