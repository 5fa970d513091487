package dev.zonekeeper.agent.batch;

import dev.zonekeeper.dns.ClientUpdate;
import dev.zonekeeper.dns.net.NotSentException;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.xbill.DNS.Name;

/**
 * So many places for each key. Its other updates wait among themselves, and so are not ahead of
 * other keys' in the lines that all stand in. Thread-safe.
 */
final class PlacesOfKeys {
  private static final Duration LONGEST_WAIT = Duration.ofSeconds(5);

  /** Closed once. */
  interface Place extends AutoCloseable {
    Place NONE = () -> {};

    @Override
    void close();
  }

  private final int each;
  private final String what;
  private final Map<Name, Semaphore> places = new ConcurrentHashMap<>();

  /**
   * @param what the updates that take one, for a client that has waited in vain
   */
  PlacesOfKeys(int each, String what) {
    this.each = each;
    this.what = what;
  }

  /** Waits for one of its key. */
  Place take(ClientUpdate update) throws NotSentException, InterruptedException {
    return take(update, 1);
  }

  /** Waits for so many; for none it does not wait, whoever else does. */
  Place take(ClientUpdate update, int count) throws NotSentException, InterruptedException {
    if (count == 0) {
      return Place.NONE;
    }
    Semaphore own = places.computeIfAbsent(update.key().name(), _ -> new Semaphore(each, true));
    if (!own.tryAcquire(count, LONGEST_WAIT.toNanos(), TimeUnit.NANOSECONDS)) {
      throw new NotSentException("the key has too many " + what);
    }
    return () -> own.release(count);
  }
}
