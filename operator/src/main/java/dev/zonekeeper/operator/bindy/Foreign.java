package dev.zonekeeper.operator.bindy;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * A resource of Bindy's as somebody has written it: manifests are in use that its own definitions
 * refuse. Which fields were read is noted, so that the others can be named.
 */
final class Foreign {
  /** The oldest first; two of one second by their names. */
  static final Comparator<Foreign> BY_AGE =
      Comparator.<Foreign, String>comparing(
              one -> String.valueOf(one.resource.getMetadata().getCreationTimestamp()))
          .thenComparing(Foreign::name);

  private static final int DEEPEST = 50;
  private static final ObjectMapper JSON = new ObjectMapper();

  private final GenericKubernetesResource resource;
  private final ObjectNode spec;
  private final Set<String> read = new TreeSet<>();
  private final Set<String> partsIgnored = new TreeSet<>();

  Foreign(GenericKubernetesResource resource) {
    this.resource = resource;
    this.spec =
        JSON.valueToTree(resource.getAdditionalProperties().get("spec")) instanceof ObjectNode found
            ? found
            : JSON.createObjectNode();
  }

  /** Whether to read it would use up the stack: the API server takes 10,000 levels. */
  static boolean isTooDeep(GenericKubernetesResource resource) {
    return isDeeperThan(DEEPEST, resource.getAdditionalProperties());
  }

  private static boolean isDeeperThan(int levels, Object value) {
    return switch (value) {
      case Map<?, ?> fields -> isDeeperThan(levels, fields.values());
      case Collection<?> all ->
          levels == 0 || all.stream().anyMatch(one -> isDeeperThan(levels - 1, one));
      case null, default -> false;
    };
  }

  GenericKubernetesResource resource() {
    return resource;
  }

  String kind() {
    return resource.getKind();
  }

  String name() {
    return resource.getMetadata().getName();
  }

  String namespace() {
    return Objects.requireNonNullElse(resource.getMetadata().getNamespace(), "");
  }

  String uid() {
    return resource.getMetadata().getUid();
  }

  Map<String, String> labels() {
    Map<String, String> labels = resource.getMetadata().getLabels();
    return labels == null ? Map.of() : new TreeMap<>(labels);
  }

  /** A field; missing if it is not there, or null. */
  JsonNode field(String name) {
    read.add(name);
    JsonNode field = spec.path(name);
    return field.isNull() ? spec.path("") : field;
  }

  /** The first of these that says something, as a text. */
  Optional<String> text(String... names) {
    Optional<String> found = Optional.empty();
    for (String name : names) {
      JsonNode field = field(name);
      if (found.isEmpty() && field.isValueNode() && !field.asText().isEmpty()) {
        found = Optional.of(field.asText());
      }
    }
    return found;
  }

  /** The first of these that says something, be it one text or a list. */
  List<String> texts(String... names) {
    List<String> found = new ArrayList<>();
    for (String name : names) {
      JsonNode field = field(name);
      if (found.isEmpty()) {
        if (field.isArray()) {
          field.forEach(one -> found.add(one.asText()));
        } else if (field.isValueNode()) {
          found.add(field.asText());
        }
      }
    }
    return found;
  }

  /** A number; empty if it is none. */
  Optional<Integer> number(String name) {
    JsonNode field = field(name);
    return field.canConvertToInt() ? Optional.of(field.asInt()) : Optional.empty();
  }

  /** Notes that a part of a field that was read has no meaning here. */
  void ignore(String path) {
    partsIgnored.add(path);
  }

  /** The fields that say something and were not read, and then such parts. */
  List<String> ignored() {
    List<String> left = new ArrayList<>();
    for (Map.Entry<String, JsonNode> field : spec.properties()) {
      boolean isEmpty =
          field.getValue().isNull()
              || (field.getValue().isContainerNode() && field.getValue().isEmpty());
      if (!isEmpty && !read.contains(field.getKey())) {
        left.add(field.getKey());
      }
    }
    left.addAll(partsIgnored);
    return left;
  }
}
