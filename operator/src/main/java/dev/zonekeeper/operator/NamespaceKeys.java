package dev.zonekeeper.operator;

import dev.zonekeeper.cluster.config.Additions;
import dev.zonekeeper.cluster.config.ClusterFile;
import dev.zonekeeper.operator.cluster.ClusterWishes;
import dev.zonekeeper.operator.resource.UpdateKey;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The keys at a cluster that are named after the namespace of a resource. */
final class NamespaceKeys {
  /** Of the cluster's ConfigMap, which has 1 MiB for all. */
  private static final int SHARE = 64 << 10;

  /** What a key takes there without its name and its rules, and a rule without its words; about. */
  private static final int OF_A_KEY = 200;

  private static final int OF_A_RULE = 60;

  private final UpdateKey resource;
  private final List<Additions.Key> all;

  NamespaceKeys(UpdateKey resource, List<Additions.Key> ofTheCluster) {
    String end = "." + resource.getMetadata().getNamespace();
    this.resource = resource;
    this.all = ofTheCluster.stream().filter(key -> name(key).endsWith(end)).toList();
  }

  private static String name(Additions.Key key) {
    return key.name().toString(true);
  }

  /** The names of those that were made for this resource, or for one of its name before. */
  List<String> own() {
    return all.stream()
        .filter(ClusterWishes::isMadeHere)
        .map(NamespaceKeys::name)
        .filter(name -> Rotation.isOf(resource, name))
        .toList();
  }

  /** The rights that the resource has. */
  Stream<ClusterFile.Grant> given() {
    return all.stream()
        .filter(key -> ClusterWishes.isMadeHere(key) && Rotation.isOf(resource, name(key)))
        .flatMap(key -> key.grants().stream());
  }

  /** Those of the rights that the resource has already. */
  List<ClusterFile.Grant> thoseGiven(List<ClusterFile.Grant> grants) {
    Set<ClusterFile.Grant> given = given().collect(Collectors.toSet());
    return grants.stream().filter(given::contains).distinct().toList();
  }

  /** Whether the cluster has a key of that name for itself. */
  boolean isTaken(String name) {
    return all.stream()
        .anyMatch(key -> name(key).equalsIgnoreCase(name) && !ClusterWishes.isMadeHere(key));
  }

  /**
   * Sees to it that the namespace leaves room for others. Rights can always be given up.
   *
   * @param grants those that the resource asks for
   * @throws NotReady it would not
   */
  void checkShare(List<ClusterFile.Grant> grants) throws NotReady {
    long others = 0;
    long before = 0;
    String own = resource.getMetadata().getName();
    for (Additions.Key key : all) {
      if (Rotation.isOf(resource, name(key))) {
        before = Math.max(before, octets(own, key.grants()));
      } else {
        others += octets(name(key), key.grants());
      }
    }
    long asked = octets(own, grants);
    if (asked > before && others + asked > SHARE) {
      throw new NotReady(
          "TooManyRights",
          "grants: the keys of this namespace would take %d KiB at a cluster that others share, and may take %d; subdomains need less than names"
              .formatted((others + asked) >> 10, SHARE >> 10));
    }
  }

  /** The name stands there twice: it is in that of the key's file. */
  private static long octets(String name, List<ClusterFile.Grant> grants) {
    return OF_A_KEY
        + 2L * name.length()
        + grants.stream()
            .mapToLong(grant -> OF_A_RULE + grant.zone().length() + grant.rule().length())
            .sum();
  }
}
