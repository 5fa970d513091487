package dev.zonekeeper.operator;

import io.fabric8.kubernetes.api.model.HasMetadata;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;

/**
 * Places for work that may take long, such as that with the servers that somebody else runs: who
 * has much of it must not take the threads of all zones, nor all places from other namespaces.
 */
final class Shares {
  /** The reason of who must wait for a place. */
  static final String WAITING = "Waiting";

  private static final int AT_A_TIME = 24;
  private static final int OF_ONE_NAMESPACE = 8;

  /** Should all who were called not come. */
  private static final Duration AT_THE_LATEST = Duration.ofSeconds(30);

  private final Resources resources;
  private final int places;
  private final int ofOneNamespace;
  private final SequencedMap<String, HasMetadata> waiting = new LinkedHashMap<>();

  /** The namespace of each who has a place. */
  private final List<String> taken = new ArrayList<>();

  Shares(Resources resources) {
    this(resources, AT_A_TIME);
  }

  Shares(Resources resources, int places) {
    this(resources, places, OF_ONE_NAMESPACE);
  }

  Shares(Resources resources, int places, int ofOneNamespace) {
    this.resources = resources;
    this.ofOneNamespace = ofOneNamespace;
    this.places = places;
  }

  /** Something that needs a place. */
  @FunctionalInterface
  interface Deed<T, E extends Exception> {
    T run() throws NotReady, E;
  }

  /**
   * Does it if there is a place.
   *
   * @param resource is looked at again when it is its turn
   * @throws NotReady there is none now
   */
  <T, E extends Exception> T with(HasMetadata resource, Deed<T, E> deed) throws NotReady, E {
    enter(resource);
    try {
      return deed.run();
    } finally {
      leave(resource).ifPresent(resources::ring);
    }
  }

  synchronized void enter(HasMetadata resource) throws NotReady {
    if (!hasPlace(resource)) {
      waiting.put(resource.getMetadata().getUid(), resource);
      throw new NotReady(WAITING, "others have their turn", AT_THE_LATEST);
    }
    waiting.remove(resource.getMetadata().getUid());
    taken.add(resource.getMetadata().getNamespace());
  }

  private boolean hasPlace(HasMetadata resource) {
    return taken.size() < places
        && Collections.frequency(taken, resource.getMetadata().getNamespace()) < ofOneNamespace;
  }

  /** Returns who has waited longest, of those who may come now. Namespaces take turns. */
  synchronized Optional<HasMetadata> leave(HasMetadata resource) {
    String namespace = resource.getMetadata().getNamespace();
    taken.remove(namespace);
    for (HasMetadata one : List.copyOf(waiting.values())) {
      if (one.getMetadata().getNamespace().equals(namespace)) {
        waiting.putLast(one.getMetadata().getUid(), one);
      }
    }
    Optional<HasMetadata> next = waiting.values().stream().filter(this::hasPlace).findFirst();
    next.ifPresent(one -> waiting.remove(one.getMetadata().getUid()));
    return next;
  }
}
