package dev.zonekeeper.e2e;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/**
 * A place in a resource where its definition takes a text.
 *
 * @param path names of fields, {@link #ITEM} for one of a list, and last of a map {@link #KEY} or
 *     {@link #VALUE}
 */
record TextField(List<String> path) {
  private static final String ITEM = "[]";
  private static final String KEY = "{key}";
  private static final String VALUE = "{value}";

  /** All that the spec of a kind has. */
  static List<TextField> of(String plural) throws IOException {
    JsonNode definition =
        ChartRelease.yaml(
            Files.readString(
                Repository.root().resolve("deploy/operator/crds/" + plural + ".yaml")));
    return new TextField(List.of("spec"))
        .within(definition.at("/spec/versions/0/schema/openAPIV3Schema/properties/spec"))
        .toList();
  }

  private Stream<TextField> within(JsonNode schema) {
    if (schema.has("properties")) {
      return schema
          .get("properties")
          .propertyStream()
          .flatMap(field -> then(field.getKey()).within(field.getValue()));
    }
    if (schema.has("items")) {
      return then(ITEM).within(schema.get("items"));
    }
    if (schema.has("additionalProperties")) {
      return Stream.of(then(KEY), then(VALUE));
    }
    return schema.path("type").asText().matches("integer|boolean") ? Stream.of() : Stream.of(this);
  }

  private TextField then(String step) {
    return new TextField(Stream.concat(path.stream(), Stream.of(step)).toList());
  }

  /** What its field is called. */
  String name() {
    return path.reversed().stream()
        .filter(step -> !Set.of(ITEM, KEY, VALUE).contains(step))
        .findFirst()
        .orElseThrow();
  }

  /** How much of the way to it a manifest has. */
  int depthIn(JsonNode manifest) {
    int depth = 0;
    JsonNode at = manifest;
    for (String step : path) {
      at = at.isArray() ? at.path(0) : at.path(step);
      depth += at.isMissingNode() ? 0 : 1;
    }
    return depth;
  }

  /** The same manifest with a text at this place; a map that has an entry there keeps its key. */
  JsonNode setIn(JsonNode manifest, String text) {
    return with(manifest, path, text);
  }

  private static JsonNode with(JsonNode there, List<String> rest, String text) {
    JsonNodeFactory json = JsonNodeFactory.instance;
    if (rest.isEmpty()) {
      return json.textNode(text);
    }
    List<String> further = rest.subList(1, rest.size());
    ObjectNode object = there instanceof ObjectNode found ? found.deepCopy() : json.objectNode();
    return switch (rest.getFirst()) {
      case ITEM -> json.arrayNode().add(with(there.path(0), further, text));
      case KEY -> object.put(text, "1");
      case VALUE ->
          object.put(object.propertyStream().map(Map.Entry::getKey).findFirst().orElse("a"), text);
      case String field -> object.set(field, with(there.path(field), further, text));
    };
  }

  @Override
  public String toString() {
    return String.join(".", path);
  }
}
