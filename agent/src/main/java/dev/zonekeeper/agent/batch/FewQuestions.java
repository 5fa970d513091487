package dev.zonekeeper.agent.batch;

import dev.zonekeeper.agent.gateway.SlowAnswers;
import dev.zonekeeper.dns.Replies;
import dev.zonekeeper.dns.net.NotSentException;
import java.io.IOException;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.xbill.DNS.Name;
import org.xbill.DNS.SOARecord;
import org.xbill.DNS.Section;

/**
 * Lets few questions be at {@code named} at a time; the others wait in turn. What does not fit into
 * named's socket is dropped, whoever's it is. Keys whose questions have lately been {@linkplain
 * SlowAnswers slow} share one place.
 */
final class FewQuestions implements NamedZones {
  static final int OF_A_KEY = 2;

  private static final Duration LONGEST_WAIT = Duration.ofSeconds(5);

  private final NamedZones zones;
  private final Semaphore places;
  private final Map<Name, Semaphore> ofKeys = new ConcurrentHashMap<>();
  private final Semaphore ofCostlyKeys = new Semaphore(1, true);
  private final SlowAnswers<Name> slow;
  private final LongSupplier nanoTime;

  /** Transfers are read in turn, a message of each: together they would hold up heartbeats. */
  private final Lock reading = new ReentrantLock(true);

  FewQuestions(NamedZones zones, int atOnce, LongSupplier nanoTime) {
    this.places = new Semaphore(atOnce, true);
    this.zones = zones;
    this.slow = new SlowAnswers<>(FewQuestions::isPlain, nanoTime);
    this.nanoTime = nanoTime;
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
  public Optional<byte[]> at(Name key, Name zone, Name owner, int type, Duration patience)
      throws IOException, InterruptedException {
    long deadline = nanoTime.getAsLong() + patience.toNanos();
    Semaphore own = ofKeys.computeIfAbsent(key, _ -> new Semaphore(OF_A_KEY, true));
    if (!own.tryAcquire(patience.toNanos(), TimeUnit.NANOSECONDS)) {
      return Optional.empty();
    }
    try {
      Semaphore lane = slow.isCostly(key) ? ofCostlyKeys : places;
      if (!lane.tryAcquire(deadline - nanoTime.getAsLong(), TimeUnit.NANOSECONDS)) {
        return Optional.empty();
      }
      long sentAt = nanoTime.getAsLong();
      Optional<byte[]> answer = Optional.empty();
      try {
        answer = zones.at(zone, owner, type);
        return answer;
      } finally {
        slow.done(key, sentAt, answer, lane::release);
      }
    } finally {
      own.release();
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

  /**
   * Referrals are what is costly, by the lookups of their name servers. An answer without even an
   * SOA record stands for a long one about a name that is not there, which may have been such.
   */
  static boolean isPlain(byte[] answer) {
    return Replies.records(answer, Section.AUTHORITY) <= SlowAnswers.PLAIN
        && Replies.records(answer, Section.ANSWER, Section.AUTHORITY) > 0;
  }

  private void takePlace() throws NotSentException, InterruptedException {
    if (!places.tryAcquire(LONGEST_WAIT.toNanos(), TimeUnit.NANOSECONDS)) {
      throw new NotSentException("named took no more questions for " + LONGEST_WAIT);
    }
  }
}
