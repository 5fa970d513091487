package dev.zonekeeper.elect.kubernetes;

import com.fasterxml.jackson.core.JsonParser;
import dev.zonekeeper.elect.Json;
import dev.zonekeeper.elect.Log;
import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.time.Duration;
import java.util.Optional;

/**
 * One object, by its name: what the API server said of it last. A watch costs the server nothing
 * while nothing changes; it is begun anew again and again, since nobody is told of a connection
 * that leads nowhere.
 */
final class Watched implements Closeable {
  /** The server may be late with the end of a watch, by this part of its time. */
  private static final int LATE = 6;

  private final Api api;
  private final String collection;
  private final String selector;
  private final Duration atMost;
  private final Duration retry;
  private final Runnable onChange;
  private final Log log;

  private Optional<Json> latest = Optional.empty();
  private boolean known;
  private Optional<IOException> outage = Optional.empty();
  private boolean closed;
  private Optional<InputStream> stream = Optional.empty();
  private long began;
  private long heard = System.nanoTime();

  /** The last version that the watch has told of. */
  private volatile String told = "";

  /**
   * Watches nothing yet.
   *
   * @param collection its path in the API
   * @param atMost how long one watch lasts
   * @param retry how long to wait after a failure
   */
  Watched(
      Api api,
      String collection,
      String name,
      Duration atMost,
      Duration retry,
      Runnable onChange,
      Log log) {
    this.api = api;
    this.collection = collection;
    this.selector = "fieldSelector=metadata.name%3D" + name;
    this.atMost = atMost;
    this.retry = retry;
    this.onChange = onChange;
    this.log = log;
  }

  void start() {
    Thread.ofPlatform().daemon().name("watch").start(this::run);
  }

  /** Whether anything was heard of it yet, be it that there is no such object. */
  synchronized boolean isKnown() {
    return known;
  }

  synchronized Optional<Json> latest() {
    return latest;
  }

  /** Why the server was not reached when a watch was to begin, unless it was heard since. */
  synchronized Optional<IOException> outage() {
    return outage;
  }

  /** It was read by another way. */
  synchronized void learn(Optional<Json> object) {
    latest = object;
    known = true;
    outage = Optional.empty();
  }

  /** Ends a watch that should have ended by itself. */
  synchronized void tend() {
    if (System.nanoTime() - began > atMost.plus(atMost.dividedBy(LATE)).toNanos()) {
      endWatch();
    }
  }

  /**
   * Asks, if the watch has said nothing for so long, and ends it if it has missed something. After
   * packets were lost a connection may stay silent for as long again, while a new one works. One
   * that is right is kept: there may be no new one.
   */
  void checkIfSilentFor(Duration time) {
    synchronized (this) {
      if (System.nanoTime() - heard < time.toNanos()) {
        return;
      }
      heard = System.nanoTime();
    }
    try {
      if (!versionOf(read()).equals(told)) {
        endWatch();
      }
    } catch (IOException e) {
      // A new watch would fare no better.
    }
  }

  private static String versionOf(Optional<Json> object) {
    return object.map(it -> it.get("metadata").get("resourceVersion").text()).orElse("");
  }

  private synchronized void endWatch() {
    stream.ifPresent(open -> {
      try {
        open.close();
      } catch (IOException e) {
        // It is not read any more either way.
      }
    });
    stream = Optional.empty();
  }

  private synchronized boolean wasEnded() {
    return stream.isEmpty();
  }

  private void run() {
    try {
      while (!isClosed()) {
        try {
          watch();
        } catch (IOException e) {
          if (!isClosed()) {
            log.fails(collection + " cannot be watched: " + e.getMessage());
          }
          Thread.sleep(retry);
        }
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  /** As it is now, whatever the watch has heard. */
  Optional<Json> read() throws IOException {
    return objectIn(list());
  }

  private Json list() throws IOException {
    return api.read(collection + "?" + selector);
  }

  private static Optional<Json> objectIn(Json list) {
    return list.get("items").items().stream().findFirst();
  }

  private Json listToWatchFrom() throws IOException {
    try {
      return list();
    } catch (IOException e) {
      synchronized (this) {
        outage = e instanceof Refused ? Optional.empty() : Optional.of(e);
      }
      onChange.run();
      throw e;
    }
  }

  private void watch() throws IOException {
    Json list = listToWatchFrom();
    take(objectIn(list));
    String from = list.get("metadata").get("resourceVersion").text();
    String query =
        "?watch=true&timeoutSeconds=%d&resourceVersion=%s&%s"
            .formatted(atMost.toSeconds(), from, selector);
    follow(opened(api.watch(collection + query)));
  }

  private void follow(InputStream open) throws IOException {
    try (open;
        JsonParser events = Json.FACTORY.createParser(open)) {
      log.works();
      while (true) {
        Json event = Json.next(events);
        switch (event.get("type").text()) {
          case "ADDED", "MODIFIED" -> take(Optional.of(event.get("object")));
          case "DELETED" -> take(Optional.empty());
          default -> {
            return; // the end, or it cannot go on from there: the list says how things are
          }
        }
      }
    } catch (IOException e) {
      if (!wasEnded()) {
        throw e;
      }
    }
  }

  /** Before a parser is made, which waits for the first bytes: there may never be any. */
  private synchronized InputStream opened(InputStream open) {
    stream = Optional.of(open);
    began = System.nanoTime();
    return open;
  }

  private void take(Optional<Json> object) {
    synchronized (this) {
      heard = System.nanoTime();
      told = versionOf(object);
      learn(object);
    }
    onChange.run();
  }

  private synchronized boolean isClosed() {
    return closed;
  }

  @Override
  public void close() {
    synchronized (this) {
      closed = true;
    }
    endWatch();
  }
}
