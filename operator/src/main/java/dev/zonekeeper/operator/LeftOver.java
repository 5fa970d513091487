package dev.zonekeeper.operator;

import dev.zonekeeper.operator.resource.DnsZone;
import dev.zonekeeper.operator.server.NameServer;
import dev.zonekeeper.operator.server.ServerFailure;
import dev.zonekeeper.operator.server.ServerFailure.Reason;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.xbill.DNS.Name;

/**
 * Zones that a cluster serves though nobody asks for them. Members take one away within a moment,
 * but not if they did not run when its resource was deleted, or took that for an accident.
 */
final class LeftOver {
  private static final Duration SOON = Duration.ofSeconds(1);
  private static final Duration LATER = Duration.ofSeconds(5);
  private static final Duration GOES_WITHIN = Duration.ofSeconds(15);

  private final Events events;
  private final InstantSource clock;
  private final Map<String, Instant> servedSince = new ConcurrentHashMap<>();

  LeftOver(Events events, InstantSource clock) {
    this.events = events;
    this.clock = clock;
  }

  /**
   * Whether there is one of the name that a resource asks for, and stays.
   *
   * @param isGiven whether the resource may have what the cluster has for itself
   * @throws NotReady it may go yet, and what is written would go with it; or it is not for this
   *     resource
   */
  boolean stays(DnsZone zone, Name name, NameServer server, boolean isGiven)
      throws NotReady, ServerFailure {
    Instant now = clock.instant();
    String uid = zone.getMetadata().getUid();
    Instant since = Objects.requireNonNullElse(servedSince.remove(uid), now);
    if (!isServed(name, server)) {
      return false;
    }
    servedSince.put(uid, since);
    if (since.plus(GOES_WITHIN).isAfter(now)) {
      throw new NotReady(
          "ZoneNotServed", "the zone that had this name before is still served", SOON);
    }
    if (!isGiven) {
      throw new NotReady(
          "ZoneTaken",
          "the cluster has kept the zone that had this name before: to go on with it the provider must give it by name (tenants: zones); \"zonekeeper zone remove\" takes it away with its records");
    }
    servedSince.remove(uid);
    events.tell(
        zone,
        true,
        "ZoneKept",
        "the cluster has kept the zone that had this name before; it is taken as it is, and stays when this resource is deleted");
    return true;
  }

  /**
   * A zone right below one would take names out of it.
   *
   * @param asked the zones that are asked for
   * @throws NotReady there is one
   */
  static void checkNoneAbove(Name name, Set<Name> asked, NameServer server)
      throws NotReady, ServerFailure {
    for (int labels = 1; labels < name.labels(); labels++) {
      Name above = new Name(name, labels);
      if (asked.contains(above)) {
        return;
      }
      if (isServed(above, server)) {
        throw new NotReady(
            "ZoneTaken",
            "it lies within %s, which the cluster has kept".formatted(above.toString(true)),
            LATER);
      }
    }
  }

  private static boolean isServed(Name name, NameServer server) throws ServerFailure {
    try {
      var _ = server.soa(name);
      return true;
    } catch (ServerFailure failure) {
      if (failure.reason() == Reason.NOT_SERVED) {
        return false;
      }
      throw failure;
    }
  }
}
