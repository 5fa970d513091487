package dev.zonekeeper.agent;

import dev.zonekeeper.cluster.catalog.ZoneSpec;
import dev.zonekeeper.cluster.config.ClusterFile;
import java.nio.file.Files;
import java.security.SecureRandom;
import java.util.HexFormat;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.xbill.DNS.Name;

/**
 * What one cluster file asks for.
 *
 * @param zones those that it names
 * @param rights the same zones, with who may change and who may transfer them
 */
record Wish(ClusterFile file, Map<Name, ClusterFile.Zone> zones, Map<Name, ZoneSpec> rights) {
  private static final int OCTETS_OF_A_RIGHT = 80;

  private static final SecureRandom RANDOM = new SecureRandom();

  static Wish of(ClusterFile file) {
    return new Wish(
        file,
        file.zones().stream().collect(Collectors.toMap(ClusterFile.Zone::name, zone -> zone)),
        ZonePlan.wished(file));
  }

  /** A program has written it that knows nothing of its lists, or a person in a hurry. */
  boolean saysNothing() {
    return zones.isEmpty() && file.keys().isEmpty();
  }

  /** Of all zones together: grants, and keys that may transfer. A long one counts as several. */
  long numberOfRights() {
    return rights.values().stream()
        .flatMapToInt(zone ->
            IntStream.concat(
                zone.grants().stream()
                    .mapToInt(one -> one.key().toString().length() + one.rule().length()),
                zone.transferKeys().stream().mapToInt(key -> key.toString().length())))
        .mapToLong(octets -> Math.ceilDiv(octets, OCTETS_OF_A_RIGHT))
        .sum();
  }

  /** Whether it asks for this very zone, and not for another one of its name. */
  boolean isFor(ZoneSpec zone) {
    ClusterFile.Zone asked = zones.get(zone.zone());
    return asked != null
        && asked.id().map(id -> (zone.id() + "-").startsWith(id + "-")).orElse(true);
  }

  /**
   * The zone, with an id that was never used before, even if the same one is asked for once more.
   */
  ZoneSpec anew(Name zone) {
    String own = HexFormat.of().toHexDigits(RANDOM.nextLong());
    ClusterFile.Zone asked = zones.get(zone);
    return rights
        .get(zone)
        .withId(asked.id().or(asked::idIfMade).map(id -> id + "-" + own).orElse(own));
  }

  /** Whether it names that zone, and has no seed that it could begin from. */
  boolean lacksSeedOf(Name zone) {
    return zones.containsKey(zone) && zones.get(zone).seed().filter(Files::isReadable).isEmpty();
  }
}
