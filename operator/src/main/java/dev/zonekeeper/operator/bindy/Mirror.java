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
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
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

  /**
   * One of ours as it is known here.
   *
   * @param resource null: it is not there
   * @param isLatest false: it has been changed since, or has to be
   */
  record Seen(GenericKubernetesResource resource, boolean isLatest) {
    JsonNode status() {
      return resource == null
          ? JSON.createObjectNode()
          : JSON.valueToTree(resource.getAdditionalProperties().get("status"));
    }

    /** Missing while it is about an earlier spec. */
    JsonNode ready(JsonNode status) {
      boolean isAboutIt =
          resource != null
              && isLatest
              && status.path("observedGeneration").asLong()
                  == resource.getMetadata().getGeneration();
      return isAboutIt ? status.path("conditions").path(0) : JSON.missingNode();
    }
  }

  Mirror(KubernetesClient client, InstantSource clock) {
    this.client = client;
    this.clock = clock;
  }

  /**
   * Tells those of a namespace for which there is news.
   *
   * @return false: they may be more than its share of a round
   */
  boolean tell(
      List<Foreign> all,
      Translation translation,
      Map<String, String> cannot,
      Function<Made, Seen> find) {
    Map<Foreign, Set<Made>> madeOf = new HashMap<>();
    for (Made made : translation.made()) {
      made.by().forEach(by -> madeOf.computeIfAbsent(by, _ -> new LinkedHashSet<>()).add(made));
    }
    int told = 0;
    for (Foreign one : all) {
      List<Made> made = List.copyOf(madeOf.getOrDefault(one, Set.of()));
      if (tell(one, made, cannot.get(one.uid()), find) && ++told == Attempts.SHARE) {
        return false;
      }
    }
    return true;
  }

  /** Returns whether something was written. */
  private boolean tell(Foreign one, List<Made> made, String cannot, Function<Made, Seen> find) {
    try {
      boolean isReleased = release(one);
      if (one.resource().isMarkedForDeletion()) {
        return isReleased;
      }
      ObjectNode before =
          JSON.valueToTree(one.resource().getAdditionalProperties().get("status"))
                  instanceof ObjectNode found
              ? found
              : JSON.createObjectNode();
      ObjectNode next = status(one, made, cannot, find, before);
      return (isNews(next, before) && write(one, next)) || isReleased;
    } catch (KubernetesClientException e) {
      LOG.info("the status of {} {} is told later: {}", one.kind(), one.name(), e.getMessage());
      return false;
    }
  }

  /** Fields that Bindy has left there do not count, nor in how many bits a number is kept. */
  private static boolean isNews(ObjectNode next, ObjectNode before) {
    Comparator<JsonNode> asWritten = Comparator.comparing(JsonNode::toString);
    return !next.propertyStream()
        .allMatch(field -> field.getValue().equals(asWritten, before.path(field.getKey())));
  }

  /** Nobody is there any more who would take them off, and a deletion would wait for ever. */
  private boolean release(Foreign one) {
    boolean isHeld =
        one.resource().getFinalizers().stream().anyMatch(f -> f.startsWith(THEIR_FINALIZERS));
    if (isHeld) {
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
    return isHeld;
  }

  private ObjectNode status(
      Foreign one, List<Made> made, String cannot, Function<Made, Seen> find, ObjectNode before) {
    boolean isReady = cannot == null && !made.isEmpty();
    String reason = cannot == null ? "ReconcileSucceeded" : "NotTranslated";
    String message = cannot == null ? "it is as declared" : cannot;
    ObjectNode status = JSON.createObjectNode();
    for (Made ours : made) {
      Seen there = find.apply(ours);
      JsonNode its = there.status();
      JsonNode ready = there.ready(its);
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

  /** Returns whether that has changed it: a definition may drop fields. */
  private boolean write(Foreign one, ObjectNode status) {
    ObjectNode patch = JSON.createObjectNode();
    patch.set("status", status);
    GenericKubernetesResource now =
        client
            .resource(one.resource())
            .subresource("status")
            .patch(PatchContext.of(PatchType.JSON_MERGE), patch.toString());
    return !now.getMetadata()
        .getResourceVersion()
        .equals(one.resource().getMetadata().getResourceVersion());
  }
}
