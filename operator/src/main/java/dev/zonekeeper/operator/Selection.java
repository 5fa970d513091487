package dev.zonekeeper.operator;

import dev.zonekeeper.operator.resource.Bind9Instance;
import dev.zonekeeper.operator.resource.DnsRecord;
import dev.zonekeeper.operator.resource.DnsZone;
import dev.zonekeeper.operator.resource.Kinds;
import dev.zonekeeper.operator.resource.Selected;
import dev.zonekeeper.operator.resource.Selectors;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.javaoperatorsdk.operator.processing.event.source.IndexerResourceCache;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

/** Which records are in which zone, and which zones at which instance. */
final class Selection {
  private static final String BY_ZONE = "zone";

  private Selection() {}

  /** A record that names its zone is in that one alone. */
  static boolean takes(DnsZone zone, DnsRecord<?> record) {
    if (!Objects.equals(namespace(zone), namespace(record)) || record.getSpec() == null) {
      return false;
    }
    String named = record.getSpec().zoneRef();
    if (named != null) {
      return named.equals(zone.getMetadata().getName());
    }
    return isAmong(record, zone.getSpec().recordsFrom(), false);
  }

  /** Whether an instance has the zone, if it is on its cluster: both must want it. */
  static boolean takes(Bind9Instance instance, DnsZone zone) {
    return isAmong(zone, instance.getSpec().zonesFrom(), true)
        && isAmong(instance, zone.getSpec().bind9InstancesFrom(), true);
  }

  private static boolean isAmong(HasMetadata resource, List<Selected> from, boolean ifNotSet) {
    return from == null
        ? ifNotSet
        : from.stream()
            .anyMatch(one -> Selectors.matches(one.selector(), resource.getMetadata().getLabels()));
  }

  /** Has a controller's cache find records by the zone that they name. */
  static <R extends DnsRecord<?>> void index(IndexerResourceCache<R> records) {
    records.addIndexer(
        BY_ZONE,
        record ->
            List.of(
                key(
                    namespace(record),
                    record.getSpec() == null ? null : record.getSpec().zoneRef())));
  }

  private static String key(String namespace, String zoneRef) {
    return namespace + "/" + (zoneRef == null ? "" : zoneRef);
  }

  /**
   * The records of a kind that the zone takes, and those that name a resource which waits for it.
   */
  static <R extends DnsRecord<?>> Stream<R> records(
      DnsZone zone, Class<R> kind, Resources resources) {
    Stream<R> naming =
        Stream.concat(Stream.of(zone), Tenancy.waitingFor(zone, resources))
            .map(one -> one.getMetadata().getName())
            .distinct()
            .flatMap(name -> resources.by(BY_ZONE, key(namespace(zone), name), kind));
    return zone.getSpec().recordsFrom() == null
        ? naming
        : Stream.concat(
            naming,
            resources
                .by(BY_ZONE, key(namespace(zone), null), kind)
                .filter(record -> takes(zone, record)));
  }

  /** The records of a namespace whose addresses shall lead back to their names. */
  static List<DnsRecord<?>> leadingBack(String namespace, Resources resources) {
    return Kinds.RECORDS.stream()
        .<DnsRecord<?>>flatMap(kind -> resources.in(namespace, kind))
        .filter(record -> record.getSpec().reverse())
        .toList();
  }

  /** The zones in which a record's addresses may lead back to its name. */
  static Stream<DnsZone> reverseZones(DnsRecord<?> record, Resources resources) {
    return record.getSpec().reverse()
        ? resources.in(namespace(record), DnsZone.class).filter(ZoneClaims::isReverse)
        : Stream.empty();
  }

  /** The zones that take the record. */
  static Stream<DnsZone> zones(DnsRecord<?> record, Resources resources) {
    String named = record.getSpec() == null ? null : record.getSpec().zoneRef();
    return named == null
        ? resources.in(namespace(record), DnsZone.class).filter(zone -> takes(zone, record))
        : resources.find(DnsZone.class, namespace(record), named).stream()
            .map(zone -> Tenancy.waitsFor(zone, resources).orElse(zone));
  }

  private static String namespace(HasMetadata resource) {
    return resource.getMetadata().getNamespace();
  }
}
