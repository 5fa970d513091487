package dev.zonekeeper.operator;

import dev.zonekeeper.operator.content.Claim;
import dev.zonekeeper.operator.content.Declared;
import dev.zonekeeper.operator.content.Refusal;
import dev.zonekeeper.operator.content.SetKey;
import dev.zonekeeper.operator.resource.DnsRecord;
import dev.zonekeeper.operator.resource.DnsZone;
import dev.zonekeeper.operator.resource.DnsZoneSpec.NameServer;
import dev.zonekeeper.operator.resource.Kinds;
import dev.zonekeeper.operator.resource.RecordSpec;
import dev.zonekeeper.operator.resource.Selectors;
import java.net.InetAddress;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import org.xbill.DNS.Name;
import org.xbill.DNS.ReverseMap;
import org.xbill.DNS.TextParseException;
import org.xbill.DNS.Type;

/**
 * All that the resources of a namespace declare for a zone.
 *
 * @param records those of the zone, the oldest first
 * @param addresses the records whose addresses may lead back to their names in this zone
 * @param claims the zone's own, then the records', then those of addresses that lead back to names
 * @param unreadable why a record declares nothing, by its {@linkplain #by name}
 * @param unclear what leads back to a name that cannot be read
 */
record ZoneClaims(
    List<DnsRecord<?>> records,
    List<DnsRecord<?>> addresses,
    List<Claim> claims,
    Map<String, Refusal> unreadable,
    Set<SetKey> unclear) {
  /** Who declares the zone's name servers. */
  static final String OF_ZONE = "nameServers";

  /** What the TTL is that nobody has set. */
  private static final int TTL = 3600;

  private static final List<Name> REVERSE =
      List.of(Name.fromConstantString("in-addr.arpa."), Name.fromConstantString("ip6.arpa."));

  /** The one that was first wins; two of one second are told apart by their names. */
  private static final Comparator<DnsRecord<?>> BY_AGE =
      Comparator.<DnsRecord<?>, String>comparing(
              record -> record.getMetadata().getCreationTimestamp())
          .thenComparing(ZoneClaims::by);

  /** Who declares something, in words. */
  static String by(DnsRecord<?> record) {
    return record.getKind() + " " + record.getMetadata().getName();
  }

  /**
   * The zone's name, absolute and in lower case.
   *
   * @throws IllegalArgumentException it is no domain name
   */
  static Name name(DnsZone zone) {
    String text = zone.getSpec().zoneName();
    try {
      return Name.fromString(text.toLowerCase(Locale.ROOT), Name.root);
    } catch (TextParseException wrong) {
      throw new IllegalArgumentException(
          "zoneName: \"%s\" is no domain name: %s".formatted(text, wrong.getMessage()), wrong);
    }
  }

  /** Whether it has the names of addresses. */
  static boolean isReverse(Name zone) {
    return REVERSE.stream().anyMatch(zone::subdomain);
  }

  /** The same of a resource; not of one whose name is none. */
  static boolean isReverse(DnsZone zone) {
    try {
      return isReverse(name(zone));
    } catch (IllegalArgumentException noName) {
      return false;
    }
  }

  /**
   * Collects them.
   *
   * @throws IllegalArgumentException it is not known which records are the zone's
   */
  static ZoneClaims of(DnsZone zone, Name name, Resources resources) {
    if (zone.getSpec().recordsFrom() != null) {
      zone.getSpec().recordsFrom().forEach(one -> Selectors.check("recordsFrom", one.selector()));
    }
    String namespace = zone.getMetadata().getNamespace();
    List<DnsRecord<?>> records = new ArrayList<>();
    for (Class<? extends DnsRecord<?>> kind : Kinds.RECORDS) {
      Selection.records(zone, kind, resources).forEach(records::add);
    }
    records.sort(BY_AGE);
    Collector collector = new Collector(name, ttl(zone));
    if (zone.getSpec().nameServers() != null) {
      zone.getSpec().nameServers().forEach(collector::add);
    }
    records.forEach(collector::add);
    List<DnsRecord<?>> addresses = List.of();
    if (isReverse(name)) {
      List<DnsZone> forward = resources.in(namespace, DnsZone.class).toList();
      addresses = Selection.leadingBack(namespace, resources);
      addresses.forEach(one -> collector.addReverse(one, forward));
    }
    return new ZoneClaims(
        records, addresses, collector.claims, collector.unreadable, collector.unclear);
  }

  private static int ttl(DnsZone zone) {
    return zone.getSpec().ttl() == null ? TTL : zone.getSpec().ttl();
  }

  /**
   * Puts them together. A mistake in a record that was good takes nothing out of the zone: what it
   * was about stays as it is. Nor does a claim for another type at the name of what is there.
   */
  Declared declared(Name zone, ZoneContent content) {
    Set<SetKey> nobodys = new HashSet<>(content.kept().sets());
    claims.forEach(claim -> nobodys.remove(claim.key()));
    Set<SetKey> doubtful = new HashSet<>(unclear);
    for (DnsRecord<?> record : records) {
      String by = by(record);
      if (unreadable.containsKey(by) && wasAnother(record)) {
        doubtful.addAll(content.partOf(by, () -> mayHaveHad(zone, record, nobodys)));
      }
    }
    Set<SetKey> there = content.kept().sets();
    Comparator<Claim> newOnesLast = Comparator.comparing(claim -> !there.contains(claim.key()));
    return Declared.of(zone, claims.stream().sorted(newOnesLast).toList(), doubtful);
  }

  /** What has never been changed never was in the zone. */
  private static boolean wasAnother(DnsRecord<?> record) {
    return record.getMetadata().getGeneration() > 1;
  }

  /** Its name or type may have changed with the mistake. */
  private static Set<SetKey> mayHaveHad(Name zone, DnsRecord<?> record, Set<SetKey> nobodys) {
    try {
      SetKey key = Claim.key(zone, record.getSpec().name(), record.getSpec().type());
      Set<SetKey> keys = new HashSet<>(nobodys.contains(key) ? Set.of() : nobodys);
      keys.add(key);
      return keys;
    } catch (IllegalArgumentException unknown) {
      return nobodys;
    }
  }

  private static final class Collector {
    private final Name zone;
    private final int ttl;
    private final List<Claim> claims = new ArrayList<>();
    private final Map<String, Refusal> unreadable = new HashMap<>();
    private final Set<SetKey> unclear = new HashSet<>();

    Collector(Name zone, int ttl) {
      this.zone = zone;
      this.ttl = ttl;
    }

    private void add(NameServer server) {
      claims.add(Claim.of(OF_ZONE, zone, "@", "NS", ttl, List.of(server.hostname())));
      if (server.ipv4Address() != null) {
        claims.add(
            Claim.of(OF_ZONE, zone, server.hostname(), "A", ttl, List.of(server.ipv4Address())));
      }
      if (server.ipv6Address() != null) {
        claims.add(
            Claim.of(OF_ZONE, zone, server.hostname(), "AAAA", ttl, List.of(server.ipv6Address())));
      }
    }

    private void add(DnsRecord<?> record) {
      RecordSpec spec = record.getSpec();
      try {
        claims.add(
            Claim.of(
                by(record),
                zone,
                spec.name(),
                spec.type(),
                spec.ttl() == null ? ttl : spec.ttl(),
                spec.data()));
      } catch (IllegalArgumentException wrong) {
        unreadable.put(by(record), new Refusal("InvalidRecord", wrong.getMessage()));
      }
    }

    /** Of those of its addresses that are in this zone. */
    private void addReverse(DnsRecord<?> record, List<DnsZone> forward) {
      for (DnsZone at : forward) {
        if (!Selection.takes(at, record)) {
          continue;
        }
        for (String address : record.getSpec().data()) {
          addReverse(record, address, at);
        }
      }
    }

    private void addReverse(DnsRecord<?> record, String address, DnsZone at) {
      Name owner;
      try {
        owner = ReverseMap.fromAddress(InetAddress.ofLiteral(address));
      } catch (IllegalArgumentException _) {
        return; // the record's own zone says so
      }
      if (!owner.subdomain(zone)) {
        return;
      }
      try {
        Name target = Claim.owner(record.getSpec().name(), name(at));
        claims.add(Claim.reverse(by(record), owner, target, ttl));
      } catch (IllegalArgumentException _) {
        if (wasAnother(record)) {
          unclear.add(new SetKey(owner, Type.PTR));
        }
      }
    }
  }
}
