package dev.zonekeeper.operator;

import io.fabric8.kubernetes.api.model.HasMetadata;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Resources of one kind that were deleted. The SDK's cache also takes in the answers to our own
 * writes; one that comes just after the news of the deletion is listed by it from then on.
 */
final class Tombstones {
  /** No answer comes later. */
  private static final Duration LATE = Duration.ofMinutes(1);

  private final Supplier<Stream<? extends HasMetadata>> listed;
  private final InstantSource clock;
  private final Map<String, Instant> since = new ConcurrentHashMap<>();
  private Instant tidied;

  /**
   * @param listed all that the cache lists
   */
  Tombstones(Supplier<Stream<? extends HasMetadata>> listed, InstantSource clock) {
    this.listed = listed;
    this.clock = clock;
    this.tidied = clock.instant();
  }

  boolean isThere(HasMetadata resource) {
    return !since.containsKey(id(resource));
  }

  /** It may have been deleted before, if the API server's store was restored. */
  void created(HasMetadata resource) {
    since.remove(id(resource));
  }

  synchronized void deleted(HasMetadata resource) {
    Instant now = clock.instant();
    since.put(id(resource), now);
    Instant longAgo = now.minus(LATE);
    if (tidied.isBefore(longAgo)) {
      Set<String> still = listed.get().map(Tombstones::id).collect(Collectors.toSet());
      since
          .entrySet()
          .removeIf(one -> one.getValue().isBefore(longAgo) && !still.contains(one.getKey()));
      tidied = now;
    }
  }

  private static String id(HasMetadata resource) {
    return resource.getMetadata().getUid();
  }
}
