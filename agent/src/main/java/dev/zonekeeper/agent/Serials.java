package dev.zonekeeper.agent;

import dev.zonekeeper.agent.follow.LocalZones;
import dev.zonekeeper.cluster.catalog.ZoneSpec;
import java.io.IOException;
import java.util.Collections;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicBoolean;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.xbill.DNS.Name;

/**
 * The serials that named serves, for whoever wants to know how the member is. Of a few zones they
 * are asked for each time. To ask for thousands takes longer than anybody waits, so then the answer
 * is that of an earlier time, and named is asked again meanwhile.
 */
final class Serials {
  private static final Logger LOG = LoggerFactory.getLogger(Serials.class);
  private static final int FEW = 200;

  /** After a look at all zones it rests so many times as long as that took, or 5 s. */
  private static final int REST = 20;

  private static final long LONGEST_REST = 5_000_000_000L;

  /** Anybody may ask, and named drops others' updates with the questions that are too many. */
  static final int LOOKS_AT_ONCE = 4;

  /** What named has told, and when it was asked, by {@link System#nanoTime}. */
  private record Look(long begun, Map<String, Long> serials) {}

  private final LocalZones named;
  private final Semaphore looks = new Semaphore(LOOKS_AT_ONCE, true);
  private final AtomicBoolean asking = new AtomicBoolean();
  private volatile Look last = new Look(System.nanoTime(), Map.of());
  private volatile long notBefore = System.nanoTime();

  Serials(LocalZones named) {
    this.named = named;
  }

  /** By zone, without the last dot; a zone that is not served is left out. */
  Map<String, Long> of(Set<Name> zones) {
    if (zones.size() <= FEW) {
      return fresh(zones);
    }
    if (System.nanoTime() - notBefore >= 0 && asking.compareAndSet(false, true)) {
      Thread.ofVirtual().name("serials").start(() -> askAll(zones));
    }
    return last.serials();
  }

  /** Those who have had to wait share a look that began after they came. */
  private Map<String, Long> fresh(Set<Name> zones) {
    long came = System.nanoTime();
    looks.acquireUninterruptibly();
    try {
      Look known = last;
      return (known.begun() - came > 0 ? known : look(zones)).serials();
    } finally {
      looks.release();
    }
  }

  private Look look(Set<Name> zones) {
    Look look = new Look(System.nanoTime(), ask(zones));
    last = look;
    return look;
  }

  private void askAll(Set<Name> zones) {
    try {
      long begun = look(zones).begun();
      long took = System.nanoTime() - begun;
      notBefore = System.nanoTime() + Math.min(REST * took, LONGEST_REST);
    } finally {
      asking.set(false);
    }
  }

  private Map<String, Long> ask(Set<Name> zones) {
    Map<String, Long> serials = new TreeMap<>();
    try {
      for (Name zone : zones) {
        if (zone.equals(ZoneSpec.CATALOG)) {
          continue;
        }
        named.soa(zone).ifPresent(soa -> serials.put(zone.toString(true), soa.getSerial()));
      }
    } catch (IOException e) {
      LOG.debug("named does not tell all serials", e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
    return Collections.unmodifiableMap(serials);
  }
}
