package dev.zonekeeper.operator.bindy;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.zonekeeper.operator.bindy.Translation.Made;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import java.time.InstantSource;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Writes into the status of Bindy's resources how those are that were made of them. */
final class Mirror {
  private static final Logger LOG = LoggerFactory.getLogger(Mirror.class);
  private static final ObjectMapper JSON = new ObjectMapper();
  private static final String THEIR_FINALIZERS = "bindy.firestoned.io/";

  private final KubernetesClient client;
  private final InstantSource clock;

  Mirror(KubernetesClient client, InstantSource clock) {
    this.client = client;
    this.clock = clock;
  }

  /** Tells one, if there is news. */
  void tell(
      Foreign one,
      Translation translation,
      Map<String, String> cannot,
      Function<Made, GenericKubernetesResource> find) {
    try {
      release(one);
      if (one.resource().isMarkedForDeletion()) {
        return;
      }
      List<Made> made =
          translation.made().stream().filter(ours -> ours.by().contains(one)).toList();
      ObjectNode before =
          JSON.valueToTree(one.resource().getAdditionalProperties().get("status"))
                  instanceof ObjectNode found
              ? found
              : JSON.createObjectNode();
      ObjectNode next = status(one, made, cannot.get(one.uid()), find, before);
      if (!next.equals(before)) {
        write(one, next);
      }
    } catch (KubernetesClientException e) {
      LOG.info("the status of {} {} is told later: {}", one.kind(), one.name(), e.getMessage());
    }
  }

  /** Nobody is there any more who would take them off, and a deletion would wait for ever. */
  private void release(Foreign one) {
    if (one.resource().getFinalizers().stream().anyMatch(f -> f.startsWith(THEIR_FINALIZERS))) {
      var _ =
          client
              .resource(one.resource())
              .edit(resource -> {
                resource
                    .getMetadata()
                    .getFinalizers()
                    .removeIf(f -> f.startsWith(THEIR_FINALIZERS));
                return resource;
              });
    }
  }

  private ObjectNode status(
      Foreign one,
      List<Made> made,
      String cannot,
      Function<Made, GenericKubernetesResource> find,
      ObjectNode before) {
    boolean isReady = cannot == null && !made.isEmpty();
    String reason = cannot == null ? "ReconcileSucceeded" : "NotTranslated";
    String message = cannot == null ? "it is as declared" : cannot;
    ObjectNode status = JSON.createObjectNode();
    for (Made ours : made) {
      GenericKubernetesResource there = find.apply(ours);
      JsonNode its =
          there == null
              ? JSON.createObjectNode()
              : JSON.valueToTree(there.getAdditionalProperties().get("status"));
      JsonNode ready = its.path("conditions").path(0);
      if (isReady && !ready.path("status").asText().equals("True")) {
        isReady = false;
        reason = ready.path("reason").asText("Progressing");
        message = ready.path("message").asText("it is being made");
      }
      if (ours.kind().equals(one.kind())) {
        columns(one, its, status);
      }
    }
    ArrayNode conditions = status.putArray("conditions");
    conditions.add(condition(before, "Ready", isReady, reason, message));
    List<String> ignored = new ArrayList<>(one.ignored());
    conditions.add(
        condition(
            before,
            "Translated",
            cannot == null,
            ignored.isEmpty() ? "Complete" : "FieldsIgnored",
            ignored.isEmpty()
                ? "all fields have a meaning here"
                : "these fields have no meaning here: " + String.join(", ", ignored)));
    status.put("observedGeneration", one.resource().getMetadata().getGeneration());
    return status;
  }

  /** What {@code kubectl get} shows. */
  private static void columns(Foreign one, JsonNode ours, ObjectNode status) {
    if (one.kind().equals("DNSZone")) {
      status.put("recordsCount", ours.path("recordsCount").asInt());
    } else if (ours.hasNonNull("zone")) {
      status.putObject("zoneRef").put("zoneName", ours.get("zone").asText());
    }
    List<String> addresses =
        one.texts("ipv4Addresses", "ipv4Address", "ipv4", "ipv6Addresses", "ipv6Address", "ipv6");
    if (!addresses.isEmpty()) {
      status.put("addresses", String.join(",", addresses));
    }
  }

  private ObjectNode condition(
      JsonNode before, String type, boolean holds, String reason, String message) {
    String status = holds ? "True" : "False";
    String since = clock.instant().truncatedTo(ChronoUnit.SECONDS).toString();
    for (JsonNode last : before.path("conditions")) {
      if (last.path("type").asText().equals(type)
          && last.path("status").asText().equals(status)
          && last.hasNonNull("lastTransitionTime")) {
        since = last.get("lastTransitionTime").asText();
      }
    }
    return JSON.createObjectNode()
        .put("type", type)
        .put("status", status)
        .put("reason", reason)
        .put("message", message)
        .put("lastTransitionTime", since);
  }

  private void write(Foreign one, ObjectNode status) {
    ObjectNode patch = JSON.createObjectNode();
    patch.set("status", status);
    var _ =
        client
            .resource(one.resource())
            .subresource("status")
            .patch(PatchContext.of(PatchType.JSON_MERGE), patch.toString());
  }
}
