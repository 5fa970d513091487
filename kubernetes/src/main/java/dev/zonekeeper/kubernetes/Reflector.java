package dev.zonekeeper.kubernetes;

import dev.zonekeeper.dns.Copies;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.KubernetesResourceList;
import io.fabric8.kubernetes.api.model.ListOptionsBuilder;
import io.fabric8.kubernetes.client.Watch;
import io.fabric8.kubernetes.client.Watcher;
import io.fabric8.kubernetes.client.WatcherException;
import io.fabric8.kubernetes.client.dsl.FilterWatchListDeletable;
import java.io.Closeable;
import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Some objects of the API server as they are now: by a watch, and by a list now and then, because a
 * watch whose connection is dead says nothing. While the API server is away they are as they were
 * last.
 *
 * <p>A watch ends only when there is a newer list. When lists are refused, because the service
 * account was deleted, the watch goes on that was begun before: for half an hour or more ({@code
 * --min-request-timeout} of kube-apiserver) pods that come back elsewhere are found.
 *
 * <p>A list without a version is what holds, whichever of several API servers answers it, and a
 * watch tells what came after its list. So nothing older ever takes the place of something newer,
 * unless the API server's own store was set back: then that is what holds.
 *
 * @param <T> the kind of object
 * @param <V> what is of interest of one
 */
final class Reflector<T extends HasMetadata, V> implements Closeable {
  private static final Logger LOG = LoggerFactory.getLogger(Reflector.class);
  static final Duration LIST_AGAIN = Duration.ofSeconds(15);
  private static final Duration FIRST_PAUSE = Duration.ofMillis(200);
  private static final Duration LONGEST_PAUSE = Duration.ofSeconds(2);

  private final Api api;
  private final String what;
  private final Supplier<FilterWatchListDeletable<T, ? extends KubernetesResourceList<T>, ?>>
      selected;
  private final Function<T, V> ofInterest;
  private final Duration listAgain;
  private final List<Runnable> listeners = new CopyOnWriteArrayList<>();
  private final Thread thread;
  private volatile Map<String, V> objects = Map.of();
  private volatile boolean answered;
  private boolean reportedAway;

  /**
   * Does nothing yet.
   *
   * @param what in words, for the log: {@code "the pods of demo"}
   * @param selected the objects
   * @param listAgain how long a watch is believed that says nothing
   */
  Reflector(
      Api api,
      String what,
      Supplier<FilterWatchListDeletable<T, ? extends KubernetesResourceList<T>, ?>> selected,
      Function<T, V> ofInterest,
      Duration listAgain) {
    this.api = api;
    this.what = what;
    this.selected = selected;
    this.ofInterest = ofInterest;
    this.listAgain = listAgain;
    this.thread = Thread.ofVirtual().name("reflector").unstarted(this::follow);
  }

  /**
   * Has the callback called whenever an object has changed, or the API server answers again; it
   * must not block.
   */
  void onChange(Runnable listener) {
    listeners.add(listener);
  }

  /** Begins to follow them; returns at once. */
  void start() {
    thread.start();
  }

  /** The objects by name; none before the API server has answered. */
  Map<String, V> now() {
    return objects;
  }

  /** Whether the API server has answered when it was asked last. */
  boolean isAnswered() {
    return answered;
  }

  /**
   * Objects at one moment.
   *
   * @param version what a watch goes on from
   */
  record Listed<V>(Map<String, V> objects, String version) {}

  /** Asks the API server now. */
  Listed<V> list() throws IOException {
    KubernetesResourceList<T> list = api.call("list " + what, () -> selected.get().list());
    Map<String, V> found = new HashMap<>();
    for (T object : list.getItems()) {
      found.put(object.getMetadata().getName(), ofInterest.apply(object));
    }
    return new Listed<>(found, list.getMetadata().getResourceVersion());
  }

  private void follow() {
    Pause pause = new Pause(FIRST_PAUSE, LONGEST_PAUSE);
    Optional<Listed<V>> newer = Optional.empty();
    try {
      while (!Thread.interrupted()) {
        try {
          Listed<V> listed = newer.isPresent() ? newer.get() : list();
          newer = Optional.empty();
          replace(listed.objects);
          seenAgain();
          newer = watchFrom(listed.version);
          if (newer.isPresent()) {
            pause.shorten();
            continue;
          }
        } catch (IOException | RuntimeException e) {
          notSeen(e);
        }
        pause.take();
      }
    } catch (InterruptedException e) {
      LOG.debug("{}: not watched any more", what);
    }
  }

  private void notSeen(Exception e) {
    answered = false;
    if (!reportedAway) {
      LOG.warn("{}: not seen now, and taken to be as before: {}", what, e.getMessage());
      reportedAway = true;
    }
  }

  private void seenAgain() {
    if (reportedAway) {
      LOG.info("{}: seen again", what);
      reportedAway = false;
    }
  }

  /** Watches until there is a newer list; empty when the watch ended before. */
  private Optional<Listed<V>> watchFrom(String resourceVersion)
      throws IOException, InterruptedException {
    Listener listener = new Listener();
    var options = new ListOptionsBuilder().withResourceVersion(resourceVersion).build();
    try (Watch _ = api.call("watch " + what, () -> selected.get().watch(options, listener))) {
      Duration next = listAgain;
      while (!listener.over.await(next.toNanos(), TimeUnit.NANOSECONDS)) {
        Optional<Listed<V>> newer = listInPlaceOf(listener);
        if (newer.isPresent()) {
          return newer;
        }
        next = LONGEST_PAUSE;
      }
      return Optional.empty();
    } finally {
      listener.deaf = true;
    }
  }

  /** Empty, too, when the watch has told something meanwhile: that may be newer than the list. */
  private Optional<Listed<V>> listInPlaceOf(Listener watch) {
    watch.hasSpoken = false;
    try {
      Listed<V> listed = list();
      synchronized (this) {
        watch.deaf = !watch.hasSpoken;
      }
      return watch.deaf ? Optional.of(listed) : Optional.empty();
    } catch (IOException | RuntimeException e) {
      notSeen(e);
      return Optional.empty();
    }
  }

  private synchronized void replace(Map<String, V> found) {
    boolean isNew = !answered || !found.equals(objects);
    objects = Copies.of(found);
    answered = true; // after the objects: who reads it first has none from before
    if (isNew) {
      listeners.forEach(Runnable::run);
    }
  }

  private synchronized void changed(Listener by, Watcher.Action action, T object) {
    if (by.deaf) {
      return;
    }
    by.hasSpoken = true;
    Map<String, V> next = new HashMap<>(objects);
    String name = object.getMetadata().getName();
    switch (action) {
      case ADDED, MODIFIED -> next.put(name, ofInterest.apply(object));
      case DELETED -> next.remove(name);
      case BOOKMARK, ERROR -> LOG.trace("{}", action);
    }
    replace(next);
  }

  /** Hears one watch until it is over. */
  private final class Listener implements Watcher<T> {
    private final CountDownLatch over = new CountDownLatch(1);
    private volatile boolean deaf;
    private volatile boolean hasSpoken;

    @Override
    public void eventReceived(Action action, T object) {
      if (object != null) {
        changed(this, action, object);
      }
    }

    @Override
    public void onClose() {
      over.countDown();
    }

    @Override
    public void onClose(WatcherException cause) {
      LOG.debug("{}: the watch ended: {}", what, cause.getMessage());
      over.countDown();
    }
  }

  @Override
  public void close() {
    thread.interrupt();
  }
}
