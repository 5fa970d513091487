package dev.zonekeeper.operator.bindy;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.zonekeeper.operator.resource.ApiGroup;
import io.fabric8.kubernetes.api.model.LabelSelector;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.xbill.DNS.Name;
import org.xbill.DNS.TextParseException;

/**
 * What Bindy's resources of one namespace mean here.
 *
 * @param made our resources
 * @param cannot by the uid of one of Bindy's, why nothing comes of it
 */
record Translation(List<Made> made, Map<String, String> cannot) {
  /** Label of ours: they come from here, and go when nothing asks for them any more. */
  static final String FROM = "zonekeeper.dev/from";

  /** Labels that are not copied: their tools delete what has them and is in none of their files. */
  private static final List<String> OF_PRUNERS =
      List.of("applyset.kubernetes.io/", "kapp.k14s.io/");

  /** The kind that records become which stand in their zone. */
  static final String INLINE = "DNSRecordSet";

  /** Label of a record that names its zone: the zone's resource. */
  static final String ZONE = "zonekeeper.dev/of-zone";

  private static final ObjectMapper JSON = new ObjectMapper();

  /**
   * One of our resources.
   *
   * @param by those that it comes from
   */
  record Made(ObjectNode manifest, List<Foreign> by) {
    String kind() {
      return manifest.path("kind").asText();
    }

    String namespace() {
      return manifest.at("/metadata/namespace").asText();
    }

    String name() {
      return manifest.at("/metadata/name").asText();
    }

    String key() {
      return Translation.key(kind(), namespace(), name());
    }

    /** Those of them without which it goes: an instance outlives each of its zones. */
    List<Foreign> sources() {
      return kind().equals("Bind9Instance") ? by.subList(0, 1) : by;
    }

    /**
     * The labels that it keeps of those that it has now. A record stays in its zone while it names
     * one that Bindy has no resource for: ours may have outlasted that.
     */
    Map<String, String> keptOf(Map<String, String> now) {
      boolean stays =
          kind().endsWith("Record")
              && zoneNamedBy(by.getFirst()).isPresent()
              && zone().isEmpty()
              && now.containsKey(ZONE);
      return stays ? Map.of(ZONE, now.get(ZONE)) : Map.of();
    }

    /** Whether an inline record has a type that can be declared, and a name in its zone. */
    boolean namesASet() {
      String name = manifest.at("/spec/name").asText();
      String type = manifest.at("/spec/type").asText();
      try {
        var _ =
            dev.zonekeeper.operator.content.Claim.key(
                Name.fromString(Translator.zoneName(by.getFirst()), Name.root), name, type);
        return name.matches(ApiGroup.NAME_PATTERN) && type.matches(ApiGroup.TYPE_PATTERN);
      } catch (IllegalArgumentException | TextParseException _) {
        return false;
      }
    }

    /** The zone that a record is put in, by the name of Bindy's resource. */
    Optional<String> zone() {
      return Optional.ofNullable(manifest.at("/metadata/labels").path(ZONE).textValue());
    }

    Made in(String zone) {
      ObjectNode same = manifest.deepCopy();
      ((ObjectNode) same.at("/metadata/labels")).put(ZONE, zone);
      return new Made(same, by);
    }

    Made called(String name) {
      ObjectNode same = manifest.deepCopy();
      ((ObjectNode) same.get("metadata")).put("name", name);
      return new Made(same, by);
    }
  }

  /**
   * Translates a namespace.
   *
   * @param providers the names of those that namespaces share
   * @param zoneNames by the name of Bindy's resource, those of the zones that are there: they stay,
   *     whatever it asks for now
   */
  static Translation of(
      String namespace, List<Foreign> all, Set<String> providers, Map<String, String> zoneNames) {
    return new Translator(namespace, all, providers, zoneNames).translate();
  }

  /**
   * Translates those that are of no namespace; {@code home} is where they are if they do not say.
   */
  static Translation ofProviders(List<Foreign> all, String home) {
    List<Made> made = new ArrayList<>();
    for (Foreign provider : all) {
      String namespace = provider.text("namespace").orElse(home);
      ObjectNode cluster = manifest("Bind9Cluster", namespace, provider.name(), Map.of());
      cluster.set(
          "spec",
          Servers.cluster(
              new Instances.Wanted(
                  provider.name(),
                  Math.max(1, replicas(provider, "primary")),
                  replicas(provider, "secondary"),
                  null,
                  List.of(provider))));
      made.add(new Made(cluster, List.of(provider)));
      ObjectNode shared = manifest("ClusterBind9Provider", "", provider.name(), Map.of());
      shared
          .putObject("spec")
          .put("namespace", namespace)
          .put("clusterRef", provider.name())
          .putArray("tenants")
          .addObject()
          .putArray("namespaces")
          .add("*");
      made.add(new Made(shared, List.of(provider)));
    }
    return new Translation(made, Map.of());
  }

  /** What tells a resource from all others; one of no namespace has an empty one. */
  static String key(String kind, String namespace, String name) {
    return kind + "/" + namespace + "/" + name;
  }

  private static Optional<String> zoneNamedBy(Foreign record) {
    return record.text("zoneRef", "zone");
  }

  private static int replicas(Foreign cluster, String role) {
    return cluster.field(role).path("replicas").asInt(0);
  }

  static void copy(JsonNode from, ObjectNode to, String... fields) {
    for (String field : fields) {
      if (from.hasNonNull(field)) {
        to.set(field, from.get(field));
      }
    }
  }

  private static ObjectNode manifest(
      String kind, String namespace, String name, Map<String, String> labels) {
    ObjectNode manifest =
        JSON.createObjectNode()
            .put("apiVersion", ApiGroup.NAME + "/" + ApiGroup.VERSION)
            .put("kind", kind);
    ObjectNode metadata = manifest.putObject("metadata").put("name", name);
    if (!namespace.isEmpty()) {
      metadata.put("namespace", namespace);
    }
    ObjectNode all = metadata.putObject("labels");
    labels.forEach((label, value) -> {
      if (OF_PRUNERS.stream().noneMatch(label::startsWith)) {
        all.put(label, value);
      }
    });
    all.put(FROM, "bindy");
    return manifest;
  }

  private static final class Translator {
    private final String namespace;
    private final List<Foreign> all;
    private final Set<String> providers;
    private final Map<String, String> zoneNames;
    private final Instances instances;
    private final Map<Foreign, List<Foreign>> followed = new HashMap<>();
    private final List<Made> made = new ArrayList<>();
    private final Map<String, String> cannot = new TreeMap<>();

    Translator(
        String namespace, List<Foreign> all, Set<String> providers, Map<String, String> zoneNames) {
      this.zoneNames = zoneNames;
      this.namespace = namespace;
      this.all = all;
      this.providers = providers;
      this.instances = new Instances(all);
    }

    Translation translate() {
      instances.clusters().forEach(this::cluster);
      for (Foreign one : all) {
        try {
          switch (one.kind()) {
            case "Bind9Cluster", "Bind9Instance" -> {}
            case "DNSZone" -> zone(one);
            default -> record(one);
          }
        } catch (IllegalArgumentException wrong) {
          cannot.put(one.uid(), "it is not as Bindy takes it: " + wrong.getMessage());
        }
      }
      instances.followers().forEach(this::follower);
      return new Translation(made, cannot);
    }

    private void cluster(Instances.Wanted wanted) {
      if (wanted.primaries() > 0) {
        ObjectNode manifest = manifest("Bind9Cluster", namespace, wanted.name(), Map.of());
        made.add(new Made(manifest.set("spec", Servers.cluster(wanted)), wanted.by()));
        return;
      }
      String why =
          wanted.secondaries() == 0
              ? "no instance is asked for, so nothing runs"
              : "secondaries need a primary of the same cluster or region, or primaryServers";
      wanted.by().stream()
          .filter(one -> !instances.followers().contains(one))
          .forEach(one -> cannot.put(one.uid(), why));
    }

    private void follower(Foreign instance) {
      List<Foreign> zones = followed.getOrDefault(instance, List.of());
      if (zones.isEmpty()) {
        cannot.put(
            instance.uid(), "no DNSZone is for it, so it has nothing to get from primaryServers");
        return;
      }
      ObjectNode manifest =
          manifest("Bind9Instance", namespace, instance.name(), instance.labels());
      manifest.set(
          "spec",
          Servers.follower(instance, zones.stream().map(Translator::zoneName).sorted().toList()));
      made.add(new Made(manifest, Stream.concat(Stream.of(instance), zones.stream()).toList()));
    }

    private void zone(Foreign zone) {
      inlineRecords(zone);
      Optional<String> named = zone.text("clusterRef", "instanceRef");
      List<LabelSelector> selectors = selectors(zone);
      List<Foreign> followers = instances.followers(named, selectors);
      followers.forEach(one -> followed.computeIfAbsent(one, _ -> new ArrayList<>()).add(zone));
      boolean isElsewhere =
          zone.text("zoneType", "type")
              .filter(type -> !type.equalsIgnoreCase("primary"))
              .isPresent();
      Map<String, Boolean> targets =
          isElsewhere
              ? Map.of()
              : targets(
                  zone,
                  named.filter(name -> instances.followers(Optional.of(name), List.of()).isEmpty()),
                  selectors);
      if (targets.isEmpty() && followers.isEmpty()) {
        cannot.put(
            zone.uid(),
            isElsewhere
                ? "a zone whose primary is elsewhere needs an instance with primaryServers"
                : "it names no cluster, and its selectors are for none (bind9InstancesFrom)");
      }
      for (Map.Entry<String, Boolean> target : targets.entrySet()) {
        String name = targets.size() == 1 ? zone.name() : zone.name() + "-" + target.getKey();
        ObjectNode manifest = manifest("DNSZone", namespace, name, zone.labels());
        ObjectNode spec = manifest.putObject("spec");
        spec.put("zoneName", zoneName(zone))
            .put(target.getValue() ? "clusterProviderRef" : "clusterRef", target.getKey())
            .put("ttl", zone.number("ttl").orElse(3600));
        head(zone, spec);
        records(zone, spec);
        made.add(new Made(manifest, List.of(zone)));
      }
    }

    private void inlineRecords(Foreign zone) {
      Map<String, Integer> seen = new TreeMap<>();
      for (JsonNode one : zone.field("records")) {
        String owner = one.path("name").asText("").isEmpty() ? "@" : one.path("name").asText();
        String type = one.path("type").asText().toUpperCase(Locale.ROOT);
        String name = Names.ofResource(zone.name(), owner, type);
        int number = seen.merge(name, 1, Integer::sum);
        ObjectNode manifest =
            manifest(
                INLINE,
                namespace,
                number == 1 ? name : name + "-" + number,
                Map.of(ZONE, zone.name()));
        ObjectNode spec = manifest.putObject("spec").put("name", owner).put("type", type);
        copy(one, spec, "ttl", "values");
        made.add(new Made(manifest, List.of(zone)));
      }
    }

    private static String zoneName(Foreign zone) {
      return Names.relative(zone.text("zoneName").orElse(zone.name()));
    }

    /** The clusters that a zone is on; true: one that namespaces share. */
    private Map<String, Boolean> targets(
        Foreign zone, Optional<String> named, List<LabelSelector> selectors) {
      Map<String, Boolean> targets = new LinkedHashMap<>();
      zone.text("clusterProviderRef", "globalClusterRef")
          .ifPresent(name -> targets.put(name, true));
      named
          .map(instances::clusterOf)
          .ifPresent(name -> {
            boolean isHere = instances.clusters().stream().anyMatch(one -> one.name().equals(name));
            targets.put(name, !isHere && providers.contains(name));
          });
      instances.selected(selectors).forEach(name -> targets.putIfAbsent(name, false));
      return targets;
    }

    private static List<LabelSelector> selectors(Foreign zone) {
      List<JsonNode> selectors = new ArrayList<>();
      zone.field("bind9InstancesFrom").forEach(one -> selectors.add(selector(one)));
      if (zone.field("instanceSelector").isObject()) {
        selectors.add(zone.field("instanceSelector"));
      }
      return selectors.stream().map(one -> JSON.convertValue(one, LabelSelector.class)).toList();
    }

    private static JsonNode selector(JsonNode from) {
      return from.has("selector") ? from.get("selector") : from.path("labelSelector");
    }

    private static void head(Foreign zone, ObjectNode spec) {
      JsonNode soa = zone.field("soaRecord");
      ObjectNode ours = JSON.createObjectNode();
      String primary = soa.path("primaryNs").asText(soa.path("primaryNS").asText(""));
      if (!primary.isEmpty()) {
        ours.put("primaryNs", Names.absolute(primary));
      }
      if (soa.hasNonNull("adminEmail")) {
        ours.put("adminEmail", soa.get("adminEmail").asText());
      }
      copy(soa, ours, "refresh", "retry", "expire", "negativeTtl");
      if (!ours.isEmpty()) {
        spec.set("soaRecord", ours);
      }
      Map<String, ObjectNode> servers = new LinkedHashMap<>();
      if (!primary.isEmpty()) {
        servers.put(Names.absolute(primary), server(primary));
      }
      for (JsonNode one : zone.field("nameServers")) {
        ObjectNode server = server(one.path("hostname").asText());
        copy(one, server, "ipv4Address", "ipv6Address");
        servers.put(server.get("hostname").asText(), server);
      }
      zone.field("nameServerIps")
          .properties()
          .forEach(one ->
              servers.put(
                  Names.absolute(one.getKey()),
                  server(one.getKey()).put("ipv4Address", one.getValue().asText())));
      if (!servers.isEmpty()) {
        ArrayNode list = spec.putArray("nameServers");
        servers.values().forEach(list::add);
      }
    }

    private static ObjectNode server(String name) {
      return JSON.createObjectNode().put("hostname", Names.absolute(name));
    }

    private static void records(Foreign zone, ObjectNode spec) {
      ArrayNode from = spec.putArray("recordsFrom");
      for (JsonNode one : zone.field("recordsFrom")) {
        from.addObject().set("selector", selector(one));
      }
      // Not by FROM, too: that is another one when Bindy's definitions are gone.
      from.addObject().putObject("selector").putObject("matchLabels").put(ZONE, zone.name());
    }

    private void record(Foreign record) {
      Map<String, String> labels = new TreeMap<>(record.labels());
      Optional<String> zone = zoneNamedBy(record);
      if (zone.isPresent()) {
        String named = Names.relative(zone.get());
        all.stream()
            .filter(one -> one.kind().equals("DNSZone"))
            .filter(one ->
                one.name().equals(named)
                    || zoneNames.getOrDefault(one.name(), zoneName(one)).equals(named))
            .min(Foreign.BY_AGE) // a younger one of the same zone is refused
            .ifPresent(one -> labels.put(ZONE, one.name()));
      }
      ObjectNode manifest = manifest(record.kind(), namespace, record.name(), labels);
      made.add(new Made(manifest.set("spec", Records.spec(record)), List.of(record)));
    }
  }
}
