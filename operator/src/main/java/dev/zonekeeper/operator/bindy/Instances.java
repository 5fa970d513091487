package dev.zonekeeper.operator.bindy;

import com.fasterxml.jackson.databind.JsonNode;
import dev.zonekeeper.operator.resource.Selectors;
import io.fabric8.kubernetes.api.model.LabelSelector;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/**
 * The clusters that Bindy's instances make here. There, each instance is a server by itself; here,
 * those that belong together are members of one cluster: those of one Bind9Cluster, and those
 * without one that have the same {@code region}.
 */
final class Instances {
  private static final String ROLE = "bindy.firestoned.io/role";
  private static final String CLUSTER = "bindy.firestoned.io/cluster";

  /** One that Bindy would have made or been given, by which zones select their servers. */
  private record Instance(Foreign by, String cluster, Map<String, String> labels) {
    boolean isAmong(List<LabelSelector> selectors) {
      return selectors.stream().anyMatch(selector -> Selectors.matches(selector, labels));
    }
  }

  /**
   * The size of a cluster, and who has asked for it.
   *
   * @param storage null: nobody says anything of it
   */
  record Wanted(String name, int primaries, int secondaries, JsonNode storage, List<Foreign> by) {}

  private final Map<String, Wanted> clusters = new TreeMap<>();
  private final List<Instance> instances = new ArrayList<>();

  /** Those with primaryServers and no primary here: they are of no cluster. */
  private final List<Instance> followers = new ArrayList<>();

  /** Reads those of a namespace. */
  Instances(List<Foreign> all) {
    for (Foreign cluster : of(all, "Bind9Cluster")) {
      addOwn(cluster, "primary");
      addOwn(cluster, "secondary");
    }
    Map<String, List<Foreign>> byRegion = new TreeMap<>();
    for (Foreign instance : of(all, "Bind9Instance")) {
      Optional<String> cluster = instance.text("clusterRef");
      if (cluster.isPresent()) {
        add(instance, cluster.get(), role(instance));
      } else {
        byRegion
            .computeIfAbsent(instance.labels().getOrDefault("region", ""), _ -> new ArrayList<>())
            .add(instance);
      }
    }
    byRegion.values().forEach(this::addGroup);
    instances.stream()
        .filter(one ->
            clusters.get(one.cluster).primaries == 0 && !one.by.texts("primaryServers").isEmpty())
        .forEach(followers::add);
    instances.removeAll(followers);
  }

  private static List<Foreign> of(List<Foreign> all, String kind) {
    return all.stream()
        .filter(one -> one.kind().equals(kind))
        .sorted(Comparator.comparing(Foreign::name))
        .toList();
  }

  /** The instances that a cluster makes by itself: none, unless it says how many. */
  private void addOwn(Foreign cluster, String role) {
    JsonNode wanted = cluster.field(role);
    int replicas = wanted.path("replicas").asInt(0);
    merge(cluster.name(), role, replicas, null, cluster);
    Map<String, String> labels = new TreeMap<>();
    wanted
        .path("labels")
        .properties()
        .forEach(label -> labels.put(label.getKey(), label.getValue().asText()));
    labels.put("bindy.firestoned.io/managed-by", "Bind9Cluster");
    if (replicas > 0) {
      know(cluster, cluster.name(), role, labels);
    }
  }

  private void addGroup(List<Foreign> group) {
    // Named like its first primary: manifests refer to that name.
    String cluster =
        group.stream()
            .filter(one -> role(one).equals("primary"))
            .findFirst()
            .orElse(group.getFirst())
            .name();
    group.forEach(instance -> add(instance, cluster, role(instance)));
  }

  private void add(Foreign instance, String cluster, String role) {
    merge(
        cluster, role, instance.number("replicas").orElse(1), instance.field("storage"), instance);
    know(instance, cluster, role, instance.labels());
  }

  private void know(Foreign by, String cluster, String role, Map<String, String> labels) {
    Map<String, String> all = new TreeMap<>(labels);
    all.put("app.kubernetes.io/part-of", "bindy");
    all.put(CLUSTER, cluster);
    all.put(ROLE, role);
    instances.add(new Instance(by, cluster, all));
  }

  private void merge(String cluster, String role, int replicas, JsonNode storage, Foreign by) {
    boolean isPrimary = role.equals("primary");
    Wanted more =
        new Wanted(
            cluster,
            isPrimary ? replicas : 0,
            isPrimary ? 0 : replicas,
            storage != null && storage.isObject() ? storage : null,
            List.of(by));
    clusters.merge(
        cluster,
        more,
        (there, next) -> {
          Set<Foreign> all = new LinkedHashSet<>(there.by);
          all.addAll(next.by);
          return new Wanted(
              cluster,
              there.primaries + next.primaries,
              there.secondaries + next.secondaries,
              there.storage == null ? next.storage : there.storage,
              List.copyOf(all));
        });
  }

  /** As it is said, or else by its labels, or its name: primary. */
  static String role(Foreign instance) {
    Map<String, String> labels = instance.labels();
    String said =
        instance
            .text("role")
            .or(() ->
                List.of("dns-role", "role", ROLE).stream()
                    .filter(labels::containsKey)
                    .map(labels::get)
                    .findFirst())
            .orElse(instance.name().startsWith("secondary") ? "secondary" : "primary");
    return said.toLowerCase(Locale.ROOT).startsWith("sec") ? "secondary" : "primary";
  }

  /** All of them; one without primaries runs nothing. */
  List<Wanted> clusters() {
    return List.copyOf(clusters.values());
  }

  /** The clusters whose instances one of the selectors is for. */
  List<String> selected(List<LabelSelector> selectors) {
    return instances.stream()
        .filter(one -> one.isAmong(selectors))
        .map(Instance::cluster)
        .distinct()
        .toList();
  }

  /** The cluster that is meant by its own name, or by that of one of its instances. */
  String clusterOf(String name) {
    return clusters.containsKey(name)
        ? name
        : instances.stream()
            .filter(one -> one.by.name().equals(name))
            .map(Instance::cluster)
            .findFirst()
            .orElse(name);
  }

  /** The secondaries of primaries that are elsewhere. */
  List<Foreign> followers() {
    return followers.stream().map(Instance::by).toList();
  }

  /** Those of them that a zone is for: by their name, that of their cluster, or their labels. */
  List<Foreign> followers(Optional<String> named, List<LabelSelector> selectors) {
    return followers.stream()
        .filter(one ->
            one.isAmong(selectors)
                || named
                    .filter(name ->
                        name.equals(one.by.name()) || one.by.text("clusterRef").equals(named))
                    .isPresent())
        .map(Instance::by)
        .toList();
  }
}
