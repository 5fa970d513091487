package dev.zonekeeper.agent.batch;

import dev.zonekeeper.dns.ClientUpdate;
import java.time.Duration;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongSupplier;

/**
 * Has the updates of a key in a zone go alone for a while after a batch of them was looked at for
 * long, and in vain. Each half of it would be looked at for as long, until all its updates are
 * late, and then the next batch. For each zone to be used by one thread at a time.
 */
final class BatchPauses {
  static final Duration PAUSE = Duration.ofSeconds(10);

  private final LongSupplier nanoTime;
  private final Set<Writer> lastWasLong = ConcurrentHashMap.newKeySet();
  private final Map<Writer, Long> until = new ConcurrentHashMap<>();

  BatchPauses(LongSupplier nanoTime) {
    this.nanoTime = nanoTime;
  }

  /** Whether those of its key and zone go alone now. */
  boolean holdFor(ClientUpdate update) {
    long now = nanoTime.getAsLong();
    until.values().removeIf(end -> end - now <= 0);
    return until.containsKey(Writer.of(update));
  }

  /**
   * The look at the batch that it is in is over.
   *
   * @param begun by the clock
   */
  void lookedAt(ClientUpdate update, long begun) {
    if (nanoTime.getAsLong() - begun >= Questions.PATIENCE.toNanos()) {
      lastWasLong.add(Writer.of(update));
    } else {
      lastWasLong.remove(Writer.of(update));
    }
  }

  /** That batch comes again. */
  void wasInVain(ClientUpdate update) {
    Writer writer = Writer.of(update);
    if (lastWasLong.remove(writer)) {
      until.put(writer, nanoTime.getAsLong() + PAUSE.toNanos());
    }
  }
}
