package dev.zonekeeper.operator;

import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.fabric8.kubernetes.client.CustomResource;
import io.javaoperatorsdk.operator.api.reconciler.Context;
import io.javaoperatorsdk.operator.api.reconciler.ResourceOperations.Options;
import io.javaoperatorsdk.operator.api.reconciler.UpdateControl;

/** How a status is written. */
final class Statuses {
  private Statuses() {}

  /**
   * Has the whole status written and nothing else; whoever has changed the spec meanwhile is not in
   * the way.
   *
   * @param resource the controller's own copy
   */
  static <T, R extends CustomResource<?, T>> UpdateControl<R> patch(R resource, T status) {
    R only = only(resource, status);
    return UpdateControl.patchStatus(only);
  }

  /**
   * The same before the controller goes on. No event is held back for it: that could be one of
   * somebody else's edit.
   */
  static <T, R extends CustomResource<?, T>> void writeNow(
      R resource, T status, Context<R> context) {
    var _ =
        context
            .resourceOperations()
            .serverSideApplyPrimaryStatus(only(resource, status), Options.cacheOnly());
  }

  /** The resource with its name and this status alone. */
  private static <T, R extends CustomResource<?, T>> R only(R resource, T status) {
    resource.setMetadata(
        new ObjectMetaBuilder()
            .withName(resource.getMetadata().getName())
            .withNamespace(resource.getMetadata().getNamespace())
            .withUid(resource.getMetadata().getUid())
            .build());
    resource.setSpec(null);
    resource.setStatus(status);
    return resource;
  }
}
