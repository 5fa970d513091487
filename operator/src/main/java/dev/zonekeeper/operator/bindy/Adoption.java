package dev.zonekeeper.operator.bindy;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.ManagedFieldsEntry;
import java.util.Map;
import java.util.Objects;

/** Tells whether a resource that was made of one of Bindy's has become somebody's own. */
final class Adoption {
  private static final String LAST_APPLIED = "kubectl.kubernetes.io/last-applied-configuration";
  private static final String HELM_RELEASE = "meta.helm.sh/release-name";

  private Adoption() {}

  /** Who takes {@link Translation#FROM} away has it for good. */
  static boolean hasLabel(HasMetadata ours) {
    Map<String, String> labels = ours.getMetadata().getLabels();
    return labels != null && labels.containsKey(Translation.FROM);
  }

  /**
   * Whether somebody has applied a manifest of it that lacks the label. That leaves the label on:
   * no apply removes a field of another manager.
   */
  static boolean isDeclared(HasMetadata ours) {
    Map<String, String> annotations =
        Objects.requireNonNullElse(ours.getMetadata().getAnnotations(), Map.of());
    return annotations.containsKey(HELM_RELEASE)
        || !annotations.getOrDefault(LAST_APPLIED, Translation.FROM).contains(Translation.FROM)
        || ours.getMetadata().getManagedFields().stream()
            .anyMatch(Adoption::isManifestWithoutLabel);
  }

  private static boolean isManifestWithoutLabel(ManagedFieldsEntry entry) {
    if (!"Apply".equals(entry.getOperation()) || entry.getFieldsV1() == null) {
      return false;
    }
    Map<String, Object> fields = entry.getFieldsV1().getAdditionalProperties();
    return fields.containsKey("f:spec")
        && !String.valueOf(fields.get("f:metadata")).contains(Translation.FROM);
  }
}
