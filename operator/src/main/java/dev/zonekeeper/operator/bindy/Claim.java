package dev.zonekeeper.operator.bindy;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.util.Locale;

/** Whether a resource that was made of one of Bindy's has become somebody's own. */
enum Claim {
  /** It has not. */
  NONE,
  /**
   * Somebody has applied a manifest of it that lacks {@link Translation#FROM}. That leaves the
   * label on: no apply removes a field of another manager.
   */
  DECLARED,
  /** The label is gone, or the resource is. */
  TAKEN;

  private static final ObjectMapper JSON = new ObjectMapper();
  private static final String LAST_APPLIED = "kubectl.kubernetes.io/last-applied-configuration";
  private static final String HELM_RELEASE = "meta.helm.sh/release-name";

  /** Asks the API server, and for the text: the client leaves the managers of fields out. */
  static Claim on(HasMetadata ours, KubernetesClient client) {
    String namespace = ours.getMetadata().getNamespace();
    String text =
        client.raw(
            "/apis/%s/%s%ss/%s"
                .formatted(
                    ours.getApiVersion(),
                    namespace == null ? "" : "namespaces/" + namespace + "/",
                    ours.getKind().toLowerCase(Locale.ROOT),
                    ours.getMetadata().getName()));
    try {
      return text == null ? TAKEN : in(JSON.readTree(text).path("metadata"));
    } catch (JsonProcessingException tooDeep) {
      return DECLARED; // it has fields that were not made here
    }
  }

  private static Claim in(JsonNode metadata) {
    if (!metadata.path("labels").has(Translation.FROM)) {
      return TAKEN;
    }
    JsonNode annotations = metadata.path("annotations");
    boolean isDeclared =
        annotations.has(HELM_RELEASE)
            || !annotations.path(LAST_APPLIED).asText(Translation.FROM).contains(Translation.FROM)
            || metadata.path("managedFields").valueStream().anyMatch(Claim::isManifestWithoutLabel);
    return isDeclared ? DECLARED : NONE;
  }

  private static boolean isManifestWithoutLabel(JsonNode manager) {
    JsonNode fields = manager.path("fieldsV1");
    return manager.path("operation").asText().equals("Apply")
        && fields.has("f:spec")
        && !fields.at("/f:metadata/f:labels").has("f:" + Translation.FROM);
  }
}
