package dev.zonekeeper.agent;

import dev.zonekeeper.dns.net.Heap;
import java.lang.management.ManagementFactory;
import java.lang.management.MemoryPoolMXBean;
import java.time.Duration;

/**
 * Keeps garbage out of the {@linkplain Heap reserve}. The serial collector looks at old objects
 * only when there is no room for more, so each agent would come to hold all that it may.
 */
final class HeapReserve {
  private static final Duration LOOK_EVERY = Duration.ofMillis(500);

  private HeapReserve() {}

  /** Looks until interrupted, if there is a reserve. */
  static void keepFree() throws InterruptedException {
    for (MemoryPoolMXBean pool : ManagementFactory.getMemoryPoolMXBeans()) {
      if (pool.getName().equals("Tenured Gen") && Long.getLong(Heap.RESERVE, 0) > 0) {
        keepFree(pool);
      }
    }
  }

  private static void keepFree(MemoryPoolMXBean old) throws InterruptedException {
    while (!Thread.interrupted()) {
      Thread.sleep(LOOK_EVERY);
      if (isDue(old.getUsage().getUsed(), old.getCollectionUsage().getUsed(), Heap.planned())) {
        System.gc();
      }
    }
  }

  /**
   * As it would be without a reserve, when old objects have two thirds; later while much is alive.
   *
   * @param alive after the last collection
   */
  static boolean isDue(long used, long alive, long planned) {
    return used > Math.max(planned * 2 / 3, alive * 2);
  }
}
