package dev.zonekeeper.control;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.zonekeeper.cluster.catalog.ZoneSpec;
import dev.zonekeeper.cluster.config.ClusterFile;
import dev.zonekeeper.cluster.status.ClusterFileStatus;
import dev.zonekeeper.cluster.status.MemberStatus;
import dev.zonekeeper.core.Lease;
import dev.zonekeeper.core.MemberId;
import dev.zonekeeper.core.ZoneSerial;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;
import org.xbill.DNS.Name;

/**
 * The whole cluster at one moment.
 *
 * @param file what it shall be; while that cannot be used, the last that could
 * @param notUsed why it cannot, if so
 * @param lease if there is one
 * @param members all that the file names, in its order
 */
public record ClusterStatus(
    ClusterFile file, Optional<String> notUsed, Optional<Lease> lease, List<MemberStatus> members) {
  private static final ObjectMapper JSON = new ObjectMapper();

  /**
   * One zone.
   *
   * @param serial what the leader's name server serves; without a leader, the highest anywhere;
   *     null when nobody tells
   * @param committed what all in-sync members hold, as the leader knows it; null when nobody leads
   */
  public record ZoneStatus(String name, Long serial, Long committed) {}

  /** Takes a copy of the list. */
  public ClusterStatus {
    members = List.copyOf(members);
  }

  /** That of the lease; the highest any member knows when there is no lease; 0 when none. */
  public long epoch() {
    return lease
        .map(Lease::epoch)
        .orElseGet(() -> members.stream().mapToLong(MemberStatus::epoch).max().orElse(0));
  }

  /** The member that takes writes now; nobody while an election is under way. */
  public Optional<String> leader() {
    return leading().map(MemberStatus::name);
  }

  /** Why there is no {@link #leader}, as a clause: one may lead, and be too busy to say so. */
  public String whyNoLeader() {
    return silentHolder()
        .map(member -> "%s holds the lease, but %s".formatted(member.name(), member.why()))
        .orElse("nobody leads now");
  }

  /** Who holds the lease, and runs, and has not answered. */
  Optional<MemberStatus> silentHolder() {
    return members.stream()
        .filter(member -> !member.answers() && member.agentPid() != null)
        .filter(member -> lease.filter(l -> l.isHeldBy(member.name())).isPresent())
        .findFirst();
  }

  private Optional<MemberStatus> leading() {
    return members.stream()
        .filter(MemberStatus::leads)
        .max((a, b) -> Long.compare(a.epoch(), b.epoch()));
  }

  /** The names in the lease's in-sync set. */
  public List<String> inSync() {
    return lease.map(l -> List.copyOf(l.inSyncNames())).orElse(List.of());
  }

  /** Those of them that do not say themselves that they have other data by now. */
  public List<String> stillInSync() {
    List<String> names = new ArrayList<>(inSync());
    members.stream()
        .filter(member -> member.answers() && !isInSync(member))
        .forEach(member -> names.remove(member.name()));
    return names;
  }

  /** Those of them that are up, in the order of the file. */
  List<String> inSyncAndUp() {
    return members.stream()
        .filter(member -> member.healthy() && isInSync(member))
        .map(MemberStatus::name)
        .toList();
  }

  /** Whether that very member is in sync, and not the one that had its name before. */
  public boolean isInSync(MemberStatus member) {
    return member.answers()
        && lease
            .filter(l -> l.isInSync(new MemberId(member.name(), member.incarnation())))
            .isPresent();
  }

  /** Whether no agent runs. One that is there and does not answer may go on at any moment. */
  boolean isDown() {
    return members.stream().noneMatch(member -> member.answers() || member.agentPid() != null);
  }

  /** Why no change can be made now, in a sentence; empty when one can. */
  Optional<String> takesNoChanges() {
    if (leader().isEmpty()) {
      return Optional.of("nobody leads");
    }
    List<String> up = inSyncAndUp();
    return up.size() >= file.minInSync()
        ? Optional.empty()
        : Optional.of(
            "changes need %d members in sync, and there is only %s"
                .formatted(file.minInSync(), up.isEmpty() ? "none" : String.join(", ", up)));
  }

  /** All zones that the file names. */
  public List<ZoneStatus> zones() {
    List<MemberStatus> asked = leading().map(List::of).orElse(members);
    return file.zones().stream()
        .map(zone -> zone.name().toString(true))
        .map(zone ->
            new ZoneStatus(
                zone,
                highest(asked, MemberStatus::serials, zone),
                highest(asked, MemberStatus::committed, zone)))
        .toList();
  }

  /** The names of those, and then of zones that the leader serves though the file lacks them. */
  public List<String> zoneNames() {
    return Stream.concat(
            zones().stream().map(ZoneStatus::name),
            leading().stream().flatMap(leader -> leader.serials().keySet().stream()).sorted())
        .filter(zone -> !zone.equals(ZoneSpec.CATALOG.toString(true)))
        .distinct()
        .toList();
  }

  private static Long highest(
      List<MemberStatus> members, Function<MemberStatus, Map<String, Long>> serials, String zone) {
    return members.stream()
        .map(member -> serials.apply(member).get(zone))
        .filter(Objects::nonNull)
        .max(Comparator.naturalOrder())
        .orElse(null);
  }

  /** The member of that name; there must be one. */
  public MemberStatus member(String name) {
    return members.stream().filter(m -> m.name().equals(name)).findFirst().orElseThrow();
  }

  /**
   * The member that a command has begun to do something with.
   *
   * @throws OperationFailed not done: somebody has taken it out meanwhile
   */
  MemberStatus stillThere(String name) throws OperationFailed {
    if (file.member(name).isEmpty()) {
      throw OperationFailed.notDone(name + " was taken out of the cluster file meanwhile");
    }
    return member(name);
  }

  /** What is missing until the cluster is whole, in a sentence; empty when nothing is. */
  public Optional<String> missing() {
    for (MemberStatus member : members) {
      if (!member.healthy()) {
        return missingAt(member);
      }
    }
    if (leader().isEmpty()) {
      return Optional.of("no leader yet: " + members.getFirst().why());
    }
    return members.stream().flatMap(member -> missingAt(member).stream()).findFirst();
  }

  /** What is missing until one member has all data, in a sentence; empty when nothing is. */
  public Optional<String> missingAt(String name) throws OperationFailed {
    return missingAt(stillThere(name));
  }

  private Optional<String> missingAt(MemberStatus member) {
    String name = member.name();
    if (!member.healthy()) {
      return Optional.of(name + " is not healthy: " + member.why());
    }
    if (member.mayLead() && !isInSync(member)) {
      return Optional.of(
          file.primaries().stream().anyMatch(one -> one.name().equals(name))
              ? name + " is not in sync yet: " + member.why()
              : name
                  + " runs as a primary; restart it, and it is the secondary that the cluster file asks for");
    }
    Set<String> nowhere = new HashSet<>(refused().keySet());
    leading().ifPresent(leader -> nowhere.addAll(leader.notServed().keySet()));
    return file.zones().stream()
        .map(zone -> zone.name().toString(true))
        .filter(zone -> !nowhere.contains(zone) && !member.serials().containsKey(zone))
        .findFirst()
        .map(zone -> notServed(member, zone));
  }

  /** Who does not serve the zone yet, in a sentence; members that are down are not counted. */
  public Optional<String> missing(String zone) {
    return members.stream()
        .filter(member -> member.answers() && !member.serials().containsKey(zone))
        .findFirst()
        .map(member -> notServed(member, zone));
  }

  private static String notServed(MemberStatus member, String zone) {
    String why = member.notServed().get(zone);
    return why == null
        ? member.name() + " does not serve " + zone + " yet: " + member.why()
        : member.name() + " cannot serve " + zone + ": " + why;
  }

  /**
   * For each zone that somebody cannot load: who, why, and what to do.
   *
   * @return sentences, in the order of the members
   */
  public List<String> damaged() {
    return members.stream()
        .flatMap(member ->
            member.notServed().keySet().stream()
                .map(zone -> notServed(member, zone) + ". " + remedy(member, zone)))
        .toList();
  }

  /**
   * A zone that the leader does without, whose last state the member may have, and no other that
   * serves it now.
   */
  public Optional<String> zoneLastHeldBy(String name) {
    return members.stream()
        .flatMap(member -> member.lastHeldBy().entrySet().stream())
        .filter(zone -> isNamedIn(zone.getValue(), name))
        .filter(zone ->
            members.stream()
                .filter(other -> !other.name().equals(name) && isStillOneOf(zone.getValue(), other))
                .noneMatch(other -> other.serials().containsKey(zone.getKey())))
        .map(Map.Entry::getKey)
        .findFirst();
  }

  private String remedy(MemberStatus member, String zone) {
    if (!member.leads()) {
      return leading().filter(leader -> leader.serials().containsKey(zone)).isPresent()
          ? "It keeps asking the leader for it. If this stays, see that its disk has room, and that its BIND is the leader's version"
          : "It gets it from the leader once that serves it";
    }
    List<String> holders = member.lastHeldBy().getOrDefault(zone, List.of());
    List<MemberStatus> others =
        members.stream()
            .filter(other -> !other.equals(member))
            .filter(other -> holders.isEmpty() ? other.mayLead() : isNamedIn(holders, other.name()))
            .toList();
    Optional<MemberStatus> away = others.stream().filter(other -> !other.answers()).findFirst();
    if (away.isPresent()) {
      return away.get().name() + " is down and may have it: bring that back first";
    }
    return others.stream()
        .filter(other -> other.serials().containsKey(zone))
        .filter(other -> holders.isEmpty() || isStillOneOf(holders, other))
        .reduce((one, other) -> serialOf(zone, other).isAfter(serialOf(zone, one)) ? other : one)
        .map(
            other -> other.name() + " can: give it the lead (switchover --to " + other.name() + ")")
        .or(() ->
            others.stream()
                .filter(other -> other.serials().containsKey(zone))
                .findFirst()
                .map(other ->
                    other.name()
                        + " had its last state, and has a copy, but is another incarnation now: check that copy, and add the zone from it (docs/operations/bad-configuration.md)"))
        .or(() ->
            holders.stream()
                .map(holder -> holder.replaceFirst("/.*", ""))
                .filter(name -> file.member(name).isEmpty())
                .findFirst()
                .map(name ->
                    name
                        + " may have it, and is not in the cluster file any more: name it there again, or add the zone from its files"))
        .orElse(
            "Nobody who may have its last state can: mend its files and restart that member, or take the zone out, and add it from a good copy (zone remove, zone add --file)");
  }

  private static boolean isNamedIn(List<String> holders, String name) {
    return holders.stream().anyMatch(holder -> (holder + "/").startsWith(name + "/"));
  }

  /** An earlier version tells only their names. */
  private static boolean isStillOneOf(List<String> holders, MemberStatus member) {
    return holders.contains(member.name() + "/" + member.incarnation())
        || holders.contains(member.name());
  }

  private static ZoneSerial serialOf(String zone, MemberStatus member) {
    return new ZoneSerial(member.serials().get(zone));
  }

  /** What the cluster file asks for and cannot be, by zone, and why. */
  public Map<String, String> refused() {
    return carriedOut().map(ClusterFileStatus::refused).orElse(Map.of());
  }

  /** Those of {@link #refused} that are there: only rights in them are refused. */
  List<String> servedAllTheSame() {
    return carriedOut().map(ClusterFileStatus::servedAllTheSame).orElse(List.of());
  }

  /** Whether the leader says that the zone takes no updates. */
  boolean isSignedElsewhere(String zone) {
    return carriedOut().filter(done -> done.signedElsewhere().contains(zone)).isPresent();
  }

  /** Whether the leader goes on with the zone, and says so, though the cluster file lacks it. */
  boolean keeps(Name zone) {
    return file.zone(zone).isEmpty()
        && carriedOut().map(ClusterFileStatus::waitsFor).isPresent()
        && leading().filter(one -> one.committed().containsKey(zone.toString(true))).isPresent();
  }

  /** Why nobody does what the cluster file asks for, or not yet, in a sentence. */
  public Optional<String> waitsFor() {
    return notUsed
        .or(this::holderWithoutPlace)
        .or(() -> carriedOut().map(ClusterFileStatus::waitsFor));
  }

  /** It may well lead, and cannot be asked. */
  private Optional<String> holderWithoutPlace() {
    return lease
        .flatMap(Lease::holder)
        .filter(holder -> leader().isEmpty() && file.member(holder).isEmpty())
        .map(holder ->
            holder
                + " has the lease, and the cluster file names it no more; if it has to stay, put it back");
  }

  /** See {@link ClusterFileStatus#step}. */
  Optional<String> step() {
    return carriedOut().map(ClusterFileStatus::step);
  }

  private Optional<ClusterFileStatus> carriedOut() {
    return leading().map(MemberStatus::clusterFile);
  }

  /**
   * Whether the leader has done all that this cluster file asks for, but for what it has refused.
   *
   * @return what it waits for, in a sentence; empty when it has, or when no member is up that could
   */
  public Optional<String> notCarriedOut(ClusterFile wanted) {
    if (isDown()) {
      return Optional.empty();
    }
    if (leader().isEmpty()) {
      return Optional.of("nobody leads");
    }
    if (carriedOut().filter(done -> done.carriedOut().equals(wanted.digest())).isPresent()) {
      return Optional.empty();
    }
    return Optional.of(
        leader().get()
            + " has not done it yet"
            + step().or(this::waitsFor).map(why -> ": " + why).orElse(""));
  }

  /** The form that scripts depend on. */
  public ObjectNode json() {
    ObjectNode json = JSON.createObjectNode();
    json.put("cluster", file.name()).put("epoch", epoch()).put("leader", leader().orElse(null));
    json.set("inSync", JSON.valueToTree(inSync()));
    json.put("minInSync", file.minInSync()).put("keyFile", keyFile());
    json.set("zones", JSON.valueToTree(zones()));
    json.set("members", JSON.valueToTree(members));
    return json;
  }

  /** The first of the clients' keys, or null. */
  private String keyFile() {
    return file.keys().stream()
        .findFirst()
        .map(ClusterFile.Key::file)
        .map(Path::toString)
        .orElse(null);
  }
}
