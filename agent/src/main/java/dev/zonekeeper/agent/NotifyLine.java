package dev.zonekeeper.agent;

import java.net.InetSocketAddress;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.SequencedMap;
import java.util.SequencedSet;
import org.xbill.DNS.Name;

/**
 * The NOTIFY messages that are due. Zones take turns, however many secondaries each has. What is
 * committed while one waits, or is on its way, is one more at most. Thread-safe.
 */
final class NotifyLine {
  record Errand(Name zone, InetSocketAddress target) {}

  private final SequencedMap<Name, SequencedSet<Errand>> due = new LinkedHashMap<>();

  /** With whether it is due again. */
  private final Map<Errand, Boolean> underWay = new HashMap<>();

  synchronized void add(Errand errand) {
    if (underWay.replace(errand, true) == null) {
      due.computeIfAbsent(errand.zone, _ -> new LinkedHashSet<>()).add(errand);
      notifyAll();
    }
  }

  /** Blocks until one is due. It is under way until {@link #done}. */
  synchronized Errand next() throws InterruptedException {
    while (due.isEmpty()) {
      wait();
    }
    SequencedSet<Errand> ofZone = due.pollFirstEntry().getValue();
    Errand errand = ofZone.removeFirst();
    if (!ofZone.isEmpty()) {
      due.putLast(errand.zone, ofZone);
    }
    underWay.put(errand, false);
    return errand;
  }

  synchronized void done(Errand errand) {
    if (underWay.remove(errand)) {
      add(errand);
    }
  }
}
