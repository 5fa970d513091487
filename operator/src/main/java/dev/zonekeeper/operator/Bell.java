package dev.zonekeeper.operator;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.javaoperatorsdk.operator.processing.event.Event;
import io.javaoperatorsdk.operator.processing.event.ResourceID;
import io.javaoperatorsdk.operator.processing.event.source.AbstractEventSource;
import io.javaoperatorsdk.operator.processing.event.source.ResourceEventAware;
import java.util.Objects;
import java.util.Set;
import java.util.function.Consumer;

/**
 * Has a resource looked at because of another one, and tells the others when one of this kind has
 * changed.
 */
final class Bell<R extends HasMetadata> extends AbstractEventSource<Void, R>
    implements ResourceEventAware<R> {
  private final Tombstones tombstones;
  private final Consumer<R> changed;

  /**
   * For the resources of one controller.
   *
   * @param changed is given each as it was and as it is, when it is new, gone, or has another spec
   *     or other labels; must not block
   */
  Bell(Tombstones tombstones, Consumer<R> changed) {
    super(Void.class);
    this.tombstones = tombstones;
    this.changed = changed;
  }

  void ring(ResourceID id) {
    if (isRunning()) {
      getEventHandler().handleEvent(new Event(id));
    }
  }

  @Override
  public void onResourceCreated(R resource) {
    tombstones.created(resource);
    changed.accept(resource);
  }

  @Override
  public void onResourceUpdated(R now, R before) {
    if (isAnother(now, before)) {
      changed.accept(before);
      changed.accept(now);
    }
  }

  /** Not one that has but another status. */
  static boolean isAnother(HasMetadata now, HasMetadata before) {
    return !Objects.equals(now.getMetadata().getGeneration(), before.getMetadata().getGeneration())
        || !Objects.equals(now.getMetadata().getLabels(), before.getMetadata().getLabels())
        || !Objects.equals(
            now.getMetadata().getAnnotations(), before.getMetadata().getAnnotations())
        || now.isMarkedForDeletion() != before.isMarkedForDeletion();
  }

  @Override
  public void onResourceDeleted(R resource) {
    tombstones.deleted(resource);
    changed.accept(resource);
  }

  @Override
  public Set<Void> getSecondaryResources(R primary) {
    return Set.of();
  }
}
