package dev.zonekeeper.operator;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.fabric8.kubernetes.client.CustomResource;
import io.fabric8.kubernetes.client.utils.Serialization;
import io.javaoperatorsdk.operator.api.config.Cloner;

/**
 * The copy of a resource that a controller gets. Specs and statuses are never changed, so it need
 * not go through JSON.
 */
final class ShallowCopy implements Cloner {
  @Override
  @SuppressWarnings("unchecked") // of the same class
  public <R extends HasMetadata> R clone(R resource) {
    if (!(resource instanceof CustomResource<?, ?> ours)) {
      return Serialization.clone(resource);
    }
    try {
      CustomResource<Object, Object> copy = ours.getClass().getConstructor().newInstance();
      copy.setMetadata(new ObjectMetaBuilder(ours.getMetadata()).build());
      copy.setSpec(ours.getSpec());
      copy.setStatus(ours.getStatus());
      return (R) copy;
    } catch (ReflectiveOperationException e) {
      throw new IllegalStateException(e);
    }
  }
}
