package dev.zonekeeper.operator;

import dev.zonekeeper.operator.cluster.ClusterWishes;
import dev.zonekeeper.operator.resource.DnsZone;
import dev.zonekeeper.operator.resource.DnsZoneStatus;
import java.util.Optional;

/** Which of the zones that have had a name is that of a resource. */
final class ZoneIds {
  /**
   * Annotation of a zone: the id of the one that it goes on with, or what {@link #insteadOf} makes.
   */
  static final String ANNOTATION = "zonekeeper.dev/zone-id";

  private static final int ANEW_DIGITS = 8;

  private ZoneIds() {}

  /** A zone that is made again is another one, and begins without the data of the first. */
  static String of(DnsZone zone) {
    return inherited(zone).orElseGet(() -> zone.getMetadata().getUid().replace("-", ""));
  }

  /** That of another resource's zone which it goes on with, also when the annotation is gone. */
  static Optional<String> inherited(DnsZone zone) {
    return annotation(zone)
        .filter(ClusterWishes::isOfResource)
        .or(() -> Optional.ofNullable(zone.getStatus()).map(DnsZoneStatus::zoneId))
        .filter(ClusterWishes::isOfResource);
  }

  /** Whether it names another resource's zone as its own. */
  static boolean goesOn(DnsZone zone) {
    return annotation(zone).filter(ClusterWishes::isOfResource).isPresent();
  }

  /**
   * Whether it names another zone than that as its own, or asks to begin anew in that one's place.
   * To have asked so of an earlier one says nothing: it stays in the manifest.
   */
  static boolean wantsAnotherThan(String id, DnsZone zone) {
    return annotation(zone)
        .filter(said -> goesOn(zone) ? !said.equals(id) : said.equals(insteadOf(id)))
        .isPresent();
  }

  static Optional<String> annotation(DnsZone zone) {
    return Optional.ofNullable(zone.getMetadata().getAnnotations()).map(all -> all.get(ANNOTATION));
  }

  /** The annotation that asks for a new zone in the place of the one with that id. */
  static String insteadOf(String id) {
    return "new-" + id.substring(0, ANEW_DIGITS);
  }
}
