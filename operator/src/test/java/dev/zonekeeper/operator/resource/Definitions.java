package dev.zonekeeper.operator.resource;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLFactory;
import com.fasterxml.jackson.dataformat.yaml.YAMLGenerator;
import io.fabric8.crd.generator.annotation.AdditionalPrinterColumn;
import io.fabric8.crdv2.generator.CRDGenerator;
import io.fabric8.kubernetes.api.model.HasMetadata;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.stream.Stream;

/** The CustomResourceDefinitions as they follow from the types. */
final class Definitions {
  private static final ObjectMapper YAML =
      new ObjectMapper(
          new YAMLFactory()
              .enable(YAMLGenerator.Feature.MINIMIZE_QUOTES)
              .disable(YAMLGenerator.Feature.WRITE_DOC_START_MARKER)
              .disable(YAMLGenerator.Feature.SPLIT_LINES));

  private Definitions() {}

  /** By the plurals of the kinds, in the order of {@link Kinds}. */
  static Map<String, ObjectNode> all() throws IOException {
    Path folder = Files.createTempDirectory("definitions");
    Map<String, ObjectNode> definitions = new LinkedHashMap<>();
    try {
      for (Class<? extends HasMetadata> kind : Kinds.all()) {
        var _ =
            new CRDGenerator()
                .customResourceClasses(kind)
                .forCRDVersions("v1")
                .inOutputDir(folder.toFile())
                .generate();
        Path made;
        try (Stream<Path> list = Files.list(folder)) {
          made = list.findFirst().orElseThrow();
        }
        ObjectNode definition = (ObjectNode) YAML.readTree(made.toFile());
        Files.delete(made);
        ObjectNode version = (ObjectNode) definition.at("/spec/versions/0");
        version.set("additionalPrinterColumns", columns(kind));
        ObjectNode schema = (ObjectNode) version.at("/schema/openAPIV3Schema");
        schema.putArray("required").add("spec");
        // A newer operator may say more than definitions that nobody has brought up to date.
        if (schema.at("/properties/status") instanceof ObjectNode status) {
          status.put("x-kubernetes-preserve-unknown-fields", true);
        }
        describe(schema);
        schema.findValues("selector").forEach(Definitions::refuseTypos);
        definitions.put(HasMetadata.getPlural(kind), definition);
      }
    } finally {
      Files.delete(folder);
    }
    return definitions;
  }

  /** As a manifest. */
  static String yaml(ObjectNode definition) throws IOException {
    return YAML.writeValueAsString(definition);
  }

  /** In the order of the type, and the age at the end: the generator sorts them. */
  private static ArrayNode columns(Class<?> kind) {
    ArrayNode columns = YAML.createArrayNode();
    for (AdditionalPrinterColumn column :
        kind.getAnnotationsByType(AdditionalPrinterColumn.class)) {
      columns
          .addObject()
          .put("name", column.name())
          .put("type", "string")
          .put("jsonPath", column.jsonPath())
          .put("priority", column.priority());
    }
    columns
        .addObject()
        .put("name", "Age")
        .put("type", "date")
        .put("jsonPath", ".metadata.creationTimestamp");
    return columns;
  }

  /** Kubernetes' type of a label selector takes any word for an operator, and In of nothing. */
  private static void refuseTypos(JsonNode selector) {
    if (selector.at("/properties/matchExpressions/items") instanceof ObjectNode requirement) {
      requirement.putArray("required").add("key").add("operator");
      Selectors.OPERATORS.forEach(requirement.withArray("/properties/operator/enum")::add);
      ArrayNode either = requirement.putArray("anyOf");
      ObjectNode withValues = either.addObject();
      withValues.putArray("required").add("values");
      withValues.withObject("/properties/values").put("minItems", 1);
      Selectors.WITHOUT_VALUES.forEach(
          either.addObject().withArray("/properties/operator/enum")::add);
    }
  }

  /** Whole numbers as such, and those of 64 bits as what they are. */
  private static void describe(JsonNode schema) {
    if (schema instanceof ObjectNode object && object.path("type").asText().equals("integer")) {
      for (String bound : new String[] {"minimum", "maximum"}) {
        if (object.has(bound)) {
          object.put(bound, object.get(bound).asLong());
        }
      }
    }
    schema.forEach(Definitions::describe);
  }
}
