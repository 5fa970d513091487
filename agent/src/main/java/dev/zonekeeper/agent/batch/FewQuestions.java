package dev.zonekeeper.agent.batch;

import dev.zonekeeper.dns.net.NotSentException;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;
import org.xbill.DNS.Name;
import org.xbill.DNS.SOARecord;

/**
 * Lets few questions be at {@code named} at a time; the others wait in turn. What does not fit into
 * named's socket is dropped, whoever's it is.
 */
final class FewQuestions implements NamedZones {
  private static final Duration LONGEST_WAIT = Duration.ofSeconds(5);

  private final NamedZones zones;
  private final Semaphore places;

  /** Transfers are read in turn, a message of each: together they would hold up heartbeats. */
  private final Lock reading = new ReentrantLock(true);

  FewQuestions(NamedZones zones, int atOnce) {
    this.places = new Semaphore(atOnce, true);
    this.zones = zones;
  }

  @Override
  public Optional<SOARecord> soa(Name zone) throws IOException, InterruptedException {
    takePlace();
    try {
      return zones.soa(zone);
    } finally {
      places.release();
    }
  }

  @Override
  public Optional<byte[]> at(Name zone, Name owner, int type)
      throws IOException, InterruptedException {
    takePlace();
    try {
      return zones.at(zone, owner, type);
    } finally {
      places.release();
    }
  }

  @Override
  public long octets(Name zone) {
    return zones.octets(zone);
  }

  @Override
  public boolean hasLongRecords(Name zone) {
    return zones.hasLongRecords(zone);
  }

  @Override
  public void transfer(Name zone, Consumer<byte[]> onMessage) throws IOException {
    zones.transfer(
        zone,
        message -> {
          reading.lock();
          try {
            onMessage.accept(message);
          } finally {
            reading.unlock();
          }
        });
  }

  private void takePlace() throws NotSentException, InterruptedException {
    if (!places.tryAcquire(LONGEST_WAIT.toNanos(), TimeUnit.NANOSECONDS)) {
      throw new NotSentException("named took no more questions for " + LONGEST_WAIT);
    }
  }
}
