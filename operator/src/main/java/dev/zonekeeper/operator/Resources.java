package dev.zonekeeper.operator;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.javaoperatorsdk.operator.api.reconciler.EventSourceContext;
import io.javaoperatorsdk.operator.processing.event.ResourceID;
import io.javaoperatorsdk.operator.processing.event.source.EventSource;
import io.javaoperatorsdk.operator.processing.event.source.IndexerResourceCache;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * The resources of all kinds as the API server has them, and the bells of their controllers. Each
 * kind has one controller, which alone writes the status of its resources.
 */
final class Resources {
  private final Map<Class<?>, Kept<?>> kinds = new ConcurrentHashMap<>();
  private final CountDownLatch complete = new CountDownLatch(1);

  private record Kept<R extends HasMetadata>(
      IndexerResourceCache<R> cache, Tombstones tombstones, Bell<R> bell) {
    Stream<R> there(Stream<R> listed) {
      return listed.filter(tombstones::isThere);
    }
  }

  /**
   * Takes a kind in.
   *
   * @param changed see {@link Bell}
   * @return what its controller has to listen to
   */
  <R extends HasMetadata> List<EventSource<?, R>> keep(
      EventSourceContext<R> controller, Consumer<R> changed) {
    IndexerResourceCache<R> cache = controller.getPrimaryCache();
    Tombstones tombstones = new Tombstones(cache::list, InstantSource.system());
    Bell<R> bell = new Bell<>(tombstones, changed);
    kinds.put(controller.getPrimaryResourceClass(), new Kept<>(cache, tombstones, bell));
    return List.of(bell);
  }

  /** Says that all kinds are there, with all that the API server has of them. */
  void areComplete() {
    complete.countDown();
  }

  /** Who looked before would take what is not there yet for deleted. */
  void awaitComplete() throws InterruptedException {
    complete.await();
  }

  @SuppressWarnings("unchecked") // put in so
  private <R extends HasMetadata> Optional<Kept<R>> kind(Class<R> kind) {
    return Optional.ofNullable((Kept<R>) kinds.get(kind));
  }

  <R extends HasMetadata> Stream<R> all(Class<R> kind) {
    return kind(kind).stream().flatMap(kept -> kept.there(kept.cache.list()));
  }

  <R extends HasMetadata> Stream<R> in(String namespace, Class<R> kind) {
    return kind(kind).stream()
        .flatMap(kept ->
            kept.there(kept.cache.list(one -> namespace.equals(one.getMetadata().getNamespace()))));
  }

  /** Those that an index of their cache has under a key. */
  <R extends HasMetadata> Stream<R> by(String index, String key, Class<R> kind) {
    return kind(kind).stream().flatMap(kept -> kept.there(kept.cache.byIndex(index, key).stream()));
  }

  <R extends HasMetadata> Optional<R> find(Class<R> kind, String namespace, String name) {
    return kind(kind)
        .flatMap(kept ->
            kept.cache.get(new ResourceID(name, namespace)).filter(kept.tombstones::isThere));
  }

  /** Has its controller look at it again. */
  void ring(HasMetadata resource) {
    kind(resource.getClass()).ifPresent(kept -> kept.bell.ring(ResourceID.fromResource(resource)));
  }
}
