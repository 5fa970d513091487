package dev.zonekeeper.operator;

import dev.zonekeeper.operator.resource.Conditions;
import io.fabric8.kubernetes.api.model.Condition;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.fabric8.kubernetes.client.CustomResource;
import io.javaoperatorsdk.operator.api.reconciler.Context;
import io.javaoperatorsdk.operator.api.reconciler.ResourceOperations.Options;
import io.javaoperatorsdk.operator.api.reconciler.UpdateControl;
import java.util.Set;

/** How a status is written, and what is told of it. */
final class Statuses {
  /** Reasons that do not pass by themselves: somebody has to change something. */
  private static final Set<String> TO_BE_MENDED =
      Set.of(
          "Conflict",
          "DuplicateZone",
          "External",
          "ImportFailed",
          "Invalid",
          "InvalidRecord",
          "KeyNotFound",
          "LeftBehind",
          "NameInUse",
          "NameTaken",
          "NotAllowed",
          "NotTaken",
          "OnAnotherCluster",
          "Refused",
          "SecretTaken",
          "ZoneTaken");

  private final Events events;

  Statuses(Events events) {
    this.events = events;
  }

  /**
   * Has the whole status written if it is another one, and nothing else; whoever has changed the
   * spec meanwhile is not in the way.
   *
   * @param resource the controller's own copy
   */
  <T extends Conditions.Holder, R extends CustomResource<?, T>> UpdateControl<R> next(
      R resource, T status) {
    if (status.equals(resource.getStatus())) {
      return UpdateControl.noUpdate();
    }
    tell(resource, resource.getStatus(), status);
    return UpdateControl.patchStatus(only(resource, status));
  }

  /**
   * Writes it for kinds of which there are thousands: it costs the API server less, but fails, and
   * is tried again, when somebody has changed the resource meanwhile.
   */
  <T extends Conditions.Holder, R extends CustomResource<?, T>> void replace(
      R resource, T status, Context<R> context) {
    T before = resource.getStatus();
    if (!status.equals(before)) {
      resource.setStatus(status);
      var _ = context.resourceOperations().updatePrimaryStatus(resource);
      tell(resource, before, status);
    }
  }

  /** Not all that becomes ready: there would be thousands of events at once. */
  private void tell(HasMetadata resource, Conditions.Holder before, Conditions.Holder now) {
    String was = Conditions.find(before, Conditions.READY).map(Condition::getReason).orElse("");
    Condition ready = Conditions.find(now, Conditions.READY).orElseThrow();
    boolean isReady = ready.getStatus().equals("True");
    if (!was.equals(ready.getReason())
        && TO_BE_MENDED.contains(isReady ? was : ready.getReason())) {
      events.tell(resource, !isReady, ready.getReason(), ready.getMessage());
    }
  }

  /**
   * Writes a status before the controller goes on. No event is held back for it: that could be one
   * of somebody else's edit.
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
