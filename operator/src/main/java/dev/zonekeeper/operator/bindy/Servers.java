package dev.zonekeeper.operator.bindy;

import static dev.zonekeeper.operator.bindy.Translation.copy;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.zonekeeper.cluster.config.AnswerOptions;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/** The specs that Bindy's clusters and instances have here. */
final class Servers {
  private Servers() {}

  /** What a cluster says counts before what its instances say. */
  static ObjectNode cluster(Instances.Wanted wanted) {
    ObjectNode spec = JsonNodeFactory.instance.objectNode();
    spec.putObject("primary").put("replicas", wanted.primaries());
    spec.putObject("secondary").put("replicas", wanted.secondaries());
    for (Foreign one : wanted.by().reversed()) {
      if (one.kind().equals("Bind9Instance")) {
        placement(spec.withObjectProperty(Instances.role(one)), one.field("placement"));
      } else {
        for (String role : List.of("primary", "secondary")) {
          service(spec.withObjectProperty(role), one.field(role));
          placement(spec.withObjectProperty(role), one.field(role).path("placement"));
        }
      }
      if (wanted.secondaries() > 0) {
        options(spec.withObjectProperty("secondary"), one);
      }
    }
    if (wanted.storage() != null) {
      storage(spec, wanted.storage());
    }
    return spec;
  }

  /** Secondaries of primaries that are elsewhere. */
  static ObjectNode follower(Foreign instance, List<String> zones) {
    ObjectNode spec =
        JsonNodeFactory.instance
            .objectNode()
            .put("replicas", instance.number("replicas").orElse(1));
    instance.texts("primaryServers").forEach(spec.putArray("primaryServers")::add);
    zones.forEach(spec.putArray("zones")::add);
    placement(spec, instance.field("placement"));
    options(spec, instance);
    return spec;
  }

  private static void service(ObjectNode wanted, JsonNode said) {
    JsonNode service = said.path("service");
    if (!service.isObject()) {
      return;
    }
    ObjectNode ours = wanted.putObject("service");
    copy(service, ours, "annotations");
    JsonNode fields = service.path("spec").isObject() ? service.path("spec") : service;
    copy(
        fields,
        ours,
        "type",
        "externalTrafficPolicy",
        "loadBalancerIP",
        "loadBalancerSourceRanges");
    if (service.has("type")) {
      ours.put("type", service.path("type").asText());
    }
    if (ours.path("type").asText("ClusterIP").equals("ClusterIP")) {
      ours.remove(List.of("externalTrafficPolicy", "loadBalancerIP", "loadBalancerSourceRanges"));
    }
  }

  private static void placement(ObjectNode wanted, JsonNode said) {
    if (said.path("spread").isArray()) {
      ArrayNode spread = wanted.putObject("placement").putArray("spread");
      said.get("spread")
          .forEach(one ->
              copy(
                  one,
                  spread.addObject(),
                  "topologyKey",
                  "maxSkew",
                  "whenUnsatisfiable",
                  "minDomains"));
    }
  }

  /**
   * Those that secondaries take here; one that they do not would keep the whole cluster from being
   * made.
   */
  private static void options(ObjectNode wanted, Foreign from) {
    for (String field : List.of("global", "config")) {
      Map<String, String> said = new TreeMap<>();
      for (Map.Entry<String, JsonNode> one : from.field(field).properties()) {
        JsonNode value = one.getValue();
        if (one.getKey().equals("options")) {
          said.putAll(statements(value));
        } else if (one.getKey().equals("rateLimit") && value.hasNonNull("responsesPerSecond")) {
          said.put(
              "rate-limit",
              "{ responses-per-second %d; }".formatted(value.get("responsesPerSecond").asLong()));
        } else if (!value.isNull() && !(one.getKey().equals("recursion") && !value.asBoolean())) {
          from.ignore(field + "." + one.getKey());
        }
      }
      AnswerOptions options = new AnswerOptions(said);
      options
          .usable()
          .forEach((name, value) -> wanted.withObjectProperty("options").put(name, value));
      options.refused().keySet().forEach(name -> from.ignore(field + ".options." + name));
    }
  }

  /** By name: of a map, a list of statements, or a text with one in each line. */
  private static Map<String, String> statements(JsonNode options) {
    Stream<String> lines =
        options.isObject()
            ? options.propertyStream().map(one -> one.getKey() + " " + one.getValue().asText())
            : options.isArray()
                ? options.valueStream().map(JsonNode::asText)
                : options.asText("").lines();
    Map<String, String> all = new TreeMap<>();
    lines
        .map(line -> line.strip().replaceFirst(";$", "").split("\\s+", 2))
        .filter(words -> !words[0].isEmpty())
        .forEach(words -> all.put(words[0], words.length > 1 ? words[1] : ""));
    return all;
  }

  private static void storage(ObjectNode spec, JsonNode storage) {
    JsonNode claim =
        storage.path("persistentVolumeClaim").isObject()
            ? storage.path("persistentVolumeClaim")
            : storage;
    ObjectNode ours = spec.objectNode();
    copy(claim, ours, "size", "storageClassName");
    if (!ours.isEmpty()) {
      spec.set("storage", ours);
    }
  }
}
