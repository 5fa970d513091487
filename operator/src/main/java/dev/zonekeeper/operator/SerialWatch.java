package dev.zonekeeper.operator;

import dev.zonekeeper.operator.server.NameServer;
import dev.zonekeeper.operator.server.Serials;
import dev.zonekeeper.operator.server.ServerFailure;
import dev.zonekeeper.operator.server.ServerFailure.Reason;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.xbill.DNS.Name;

/**
 * Asks for the serial of each zone every few seconds, and has those looked at that have another one
 * than they were seen with: somebody may have changed what is declared. Each server is asked by a
 * thread of its own, so that a slow one holds up no other.
 */
final class SerialWatch implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(SerialWatch.class);
  private static final Duration ROUND = Duration.ofSeconds(2);

  /** More for each zone: idle ones shall cost next to nothing, however many there are. */
  private static final Duration PER_ZONE = Duration.ofMillis(2);

  /** So many rounds without an answer are no takeover; the status shall tell of it. */
  private static final int LASTS = 4;

  private final Set<NameServer> beingAsked = ConcurrentHashMap.newKeySet();
  private final Map<String, Watched> zones = new ConcurrentHashMap<>();
  private final Silence silence;
  private Thread thread;

  private record Watched(ZoneContent content, Runnable look, AtomicInteger failures) {}

  /** Asks nobody who is known to be silent. */
  SerialWatch(Silence silence) {
    this.silence = silence;
  }

  /** Begins to ask. */
  void start() {
    thread = Thread.ofVirtual().name("serials").start(this::run);
  }

  /**
   * Watches a zone from now on.
   *
   * @param id of its resource
   */
  void watch(String id, ZoneContent content, Runnable look) {
    zones.putIfAbsent(id, new Watched(content, look, new AtomicInteger()));
  }

  void forget(String id) {
    zones.remove(id);
  }

  private void run() {
    try {
      while (!Thread.interrupted()) {
        Map<NameServer, List<Watched>> byServer = new HashMap<>();
        for (Watched zone : zones.values()) {
          zone.content
              .toBeAsked()
              .ifPresent(
                  server -> byServer.computeIfAbsent(server, _ -> new ArrayList<>()).add(zone));
        }
        byServer.forEach((server, all) -> {
          if (beingAsked.add(server)) {
            Thread.ofVirtual().name("serials-of-one").start(() -> ask(server, all));
          }
        });
        Thread.sleep(ROUND.plus(PER_ZONE.multipliedBy(zones.size())));
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  private void ask(NameServer server, List<Watched> all) {
    try {
      Map<Name, Long> serials =
          silence.isSilent(server)
              ? Map.of()
              : Serials.of(server, all.stream().map(zone -> zone.content.zone()).toList());
      for (Watched zone : all) {
        Long serial = serials.get(zone.content.zone());
        if (serial == null ? isNews(server, zone) : answers(zone, serial)) {
          zone.content.doubt();
          zone.look.run();
        }
      }
    } catch (RuntimeException e) {
      LOG.error("zones could not be watched; they are in the next round", e);
    } finally {
      beingAsked.remove(server);
    }
  }

  private boolean answers(Watched zone, long serial) {
    zone.failures.set(0);
    return zone.content.isNews(serial);
  }

  private boolean isNews(NameServer server, Watched zone) {
    try {
      silence.check(server);
      return answers(zone, server.soa(zone.content.zone()).getSerial());
    } catch (ServerFailure failure) {
      silence.note(server, failure);
      return failure.reason() == Reason.NOT_SERVED || zone.failures.incrementAndGet() == LASTS;
    }
  }

  @Override
  public void close() {
    if (thread != null) {
      thread.interrupt();
    }
  }
}
