package dev.zonekeeper.agent.batch;

import java.io.IOException;
import java.time.Duration;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.xbill.DNS.Name;

/**
 * Has zones loaded anew in the background, to be rid of their {@link KeptVersions}. That is done
 * for one after the other while updates wait, so each key has one zone in that line, and each zone
 * is in it once. Thread-safe.
 */
final class ReloadTurns {
  private static final Logger LOG = LoggerFactory.getLogger(ReloadTurns.class);

  /** So many times as long as it took a zone is not loaded anew again: it stands still for that. */
  private static final int REST = 3;

  private final NamedZones zones;
  private final Executor background;
  private final LongSupplier nanoTime;
  private final Set<Writer> asking = ConcurrentHashMap.newKeySet();
  private final Map<Name, Lock> ofKeys = new ConcurrentHashMap<>();
  private final Map<Name, Lock> ofZones = new ConcurrentHashMap<>();
  private final Map<Name, Long> restsUntil = new ConcurrentHashMap<>();

  ReloadTurns(NamedZones zones, Executor background, LongSupplier nanoTime) {
    this.zones = zones;
    this.background = background;
    this.nanoTime = nanoTime;
  }

  /**
   * Does nothing if the zone rests, or this key has asked for it already.
   *
   * @param isStillDue asked when it is the zone's turn among those of the key
   * @param then run when it is loaded, before its next update
   */
  void ask(Writer writer, BooleanSupplier isStillDue, Runnable then) {
    Name zone = writer.zone();
    if (rests(zone) || !asking.add(writer)) {
      return;
    }
    background.execute(() -> {
      Lock ofKey = take(ofKeys, writer.key());
      Lock ofZone = take(ofZones, zone);
      try {
        if (!rests(zone) && isStillDue.getAsBoolean()) {
          load(zone, then);
        }
      } finally {
        ofZone.unlock();
        ofKey.unlock();
        asking.remove(writer);
      }
    });
  }

  private static Lock take(Map<Name, Lock> turns, Name name) {
    Lock turn = turns.computeIfAbsent(name, _ -> new ReentrantLock(true));
    turn.lock();
    return turn;
  }

  private boolean rests(Name zone) {
    long now = nanoTime.getAsLong();
    restsUntil.values().removeIf(until -> until - now <= 0);
    return restsUntil.containsKey(zone);
  }

  private void load(Name zone, Runnable then) {
    long begun = nanoTime.getAsLong();
    try {
      rest(zone, zones.loadAnew(zone, then));
      LOG.info("zone {}: loaded anew, as named kept too many versions of its names", zone);
    } catch (IOException e) {
      rest(zone, Duration.ofNanos(nanoTime.getAsLong() - begun));
      LOG.info("zone {}: named keeps its versions for now: {}", zone, e.getMessage());
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
  }

  private void rest(Name zone, Duration took) {
    restsUntil.put(zone, nanoTime.getAsLong() + REST * took.toNanos());
  }
}
