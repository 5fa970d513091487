package dev.zonekeeper.control;

import dev.zonekeeper.cluster.status.MemberStatus;
import dev.zonekeeper.core.ZoneSerial;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/** What would be lost if a member led with what it has, as far as anybody can tell. */
public final class Loss {
  private static final int ZONES_NAMED = 5;

  private Loss() {}

  /** In one line: who has more and of which zones, and who may have had more and cannot say. */
  public static String inWords(ClusterStatus status, String leader) {
    MemberStatus chosen = status.member(leader);
    if (!chosen.healthy()) {
      return leader + " does not say what it has";
    }
    Stream<String> ofMembers =
        status.members().stream()
            .filter(other -> !other.equals(chosen))
            .flatMap(other ->
                Stream.of(
                    more(other, chosen).or(() -> apart(other, chosen)),
                    untold(status, other, chosen)))
            .flatMap(Optional::stream);
    List<String> losses = Stream.concat(ofMembers, unasked(status, chosen)).toList();
    return losses.isEmpty()
        ? "no member is known to have more than " + leader
        : String.join("; ", losses);
  }

  private static Optional<String> more(MemberStatus other, MemberStatus chosen) {
    List<String> zones =
        other.serials().entrySet().stream()
            .filter(zone -> isLater(zone.getValue(), chosen.serials().get(zone.getKey())))
            .map(zone ->
                "%s up to serial %d (%s has %s)"
                    .formatted(
                        zone.getKey(),
                        zone.getValue(),
                        chosen.name(),
                        Objects.toString(chosen.serials().get(zone.getKey()), "none")))
            .toList();
    return zones.isEmpty() ? Optional.empty() : Optional.of(other.name() + " has " + some(zones));
  }

  /**
   * Where the cluster has gone two ways, a later serial does not include an earlier one. Who does
   * not follow the lease in the store names nobody in sync.
   */
  private static Optional<String> apart(MemberStatus other, MemberStatus chosen) {
    boolean isOfAnotherEpoch =
        other.serials().entrySet().stream()
            .anyMatch(zone ->
                !new ZoneSerial(zone.getValue())
                    .isOfEpochOf(new ZoneSerial(chosen.serials().get(zone.getKey()))));
    boolean mayBeApart =
        other.inSync().isEmpty() != chosen.inSync().isEmpty()
            || (other.inSync().isEmpty() && isOfAnotherEpoch);
    return mayBeApart && other.mayLead() && !other.serials().isEmpty()
        ? Optional.of(
            "%s may have gone on without knowing of %s (see the status), and have updates that no serial tells of"
                .formatted(other.name(), chosen.name()))
        : Optional.empty();
  }

  private static boolean isLater(long serial, Long than) {
    return than == null || new ZoneSerial(serial).isAfter(new ZoneSerial(than));
  }

  /** Without a lease any primary may have been in sync. */
  private static Optional<String> untold(
      ClusterStatus status, MemberStatus other, MemberStatus chosen) {
    if (status.lease().isEmpty()) {
      return other.mayLead() && !other.healthy()
          ? Optional.of(other.name() + " does not say what it has, and there is no lease to tell")
          : Optional.empty();
    }
    boolean tells = other.healthy() && status.isInSync(other);
    if (tells || status.isInSync(chosen) || !status.inSync().contains(other.name())) {
      return Optional.empty();
    }
    return Optional.of(
        "%s had all that was acknowledged since %s was last in sync, and %s"
            .formatted(
                other.name(),
                chosen.name(),
                other.answers() && !status.isInSync(other)
                    ? "has lost its data"
                    : "does not say what that is"));
  }

  private static Stream<String> unasked(ClusterStatus status, MemberStatus chosen) {
    return status.inSync().stream()
        .filter(_ -> !status.isInSync(chosen))
        .filter(name -> status.members().stream().noneMatch(one -> one.name().equals(name)))
        .map(name ->
            "%s had all that was acknowledged since %s was last in sync, and the cluster file does not name it"
                .formatted(name, chosen.name()));
  }

  private static String some(List<String> zones) {
    String named = String.join(", ", zones.subList(0, Math.min(ZONES_NAMED, zones.size())));
    return zones.size() > ZONES_NAMED
        ? "%s and more of %d other zones".formatted(named, zones.size() - ZONES_NAMED)
        : named;
  }
}
