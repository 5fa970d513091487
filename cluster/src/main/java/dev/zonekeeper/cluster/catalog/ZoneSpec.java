package dev.zonekeeper.cluster.catalog;

import dev.zonekeeper.core.ZoneSerials;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.xbill.DNS.Name;

/**
 * A zone as {@code named} is to serve it.
 *
 * @param zone the absolute name of the zone
 * @param id which zone of that name: one that was removed and made again has another id, another
 *     file, and nothing in common with the first
 * @param serials how its serials are made
 * @param grants who may change what, by key; of one key's BIND takes the first that matches
 * @param transferKeys the keys that may transfer the zone besides the cluster key
 */
public record ZoneSpec(
    Name zone, String id, ZoneSerials serials, List<Grant> grants, List<Name> transferKeys) {
  /** The zone that says which zones there are. Only members, and who may transfer it, see it. */
  public static final Name CATALOG = Name.fromConstantString("catalog.zonekeeper.");

  /** Of a zone that was made before zones had ids. */
  public static final String FIRST = "0";

  /** Takes copies of the lists. */
  public ZoneSpec {
    if (!zone.isAbsolute()) {
      throw new IllegalArgumentException("zone name " + zone + " is not absolute");
    }
    grants = grants.stream().sorted(Comparator.comparing(Grant::key)).toList();
    transferKeys = List.copyOf(transferKeys);
  }

  /** The first zone of that name. */
  public ZoneSpec(Name zone, List<Grant> grants, List<Name> transferKeys) {
    this(zone, FIRST, ZoneSerials.Counted.PLAIN, grants, transferKeys);
  }

  /** The same rights for another zone of that name. */
  public ZoneSpec withId(String another) {
    return new ZoneSpec(zone, another, serials, grants, transferKeys);
  }

  /** The same zone with serials that are made in another way. */
  public ZoneSpec withSerials(ZoneSerials others) {
    return new ZoneSpec(zone, id, others, grants, transferKeys);
  }

  /** The same zone for these keys to transfer. */
  public ZoneSpec withTransferKeys(List<Name> others) {
    return new ZoneSpec(zone, id, serials, grants, others);
  }

  /** The same zone with the rights of the other. */
  public ZoneSpec withRightsOf(ZoneSpec other) {
    return new ZoneSpec(zone, id, serials, other.grants, other.transferKeys);
  }

  /** The same zone, in which those keys have the rights that they have in the other. */
  public ZoneSpec withRightsOf(ZoneSpec other, Predicate<Name> keys) {
    return new ZoneSpec(
        zone,
        id,
        serials,
        Stream.concat(
                other.grants.stream().filter(grant -> keys.test(grant.key())),
                grants.stream().filter(grant -> !keys.test(grant.key())))
            .toList(),
        Stream.concat(
                other.transferKeys.stream().filter(keys),
                transferKeys.stream().filter(keys.negate()))
            .toList());
  }

  /** The same zone without the rights of keys that have none in the other. */
  public ZoneSpec withoutRightsThatEnd(ZoneSpec other) {
    Set<Name> left = other.grants.stream().map(Grant::key).collect(Collectors.toSet());
    return new ZoneSpec(
        zone,
        id,
        serials,
        grants.stream().filter(grant -> left.contains(grant.key())).toList(),
        transferKeys.stream().filter(other.transferKeys::contains).toList());
  }

  /** Whether nobody may change it: it was signed elsewhere. */
  public boolean isStatic() {
    return serials instanceof ZoneSerials.Fixed;
  }

  /** Whether the same keys may do the same in the other. */
  public boolean hasRightsOf(ZoneSpec other) {
    return grants.equals(other.grants) && transferKeys.equals(other.transferKeys);
  }
}
