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
import java.util.function.Predicate;
import org.xbill.DNS.Name;
import org.xbill.DNS.SOARecord;
import org.xbill.DNS.Section;

/**
 * Lets few questions be at {@code named} at a time; the others wait in turn. What does not fit into
 * named's socket is dropped, whoever's it is. Keys whose questions have lately been {@linkplain
 * SlowAnswers slow} share two places, and each gets one at most: it may have been blamed wrongly,
 * and must not wait for the one that is to blame.
 */
final class FewQuestions implements NamedZones {
  static final int OF_A_KEY = 2;

  private static final Duration LONGEST_WAIT = Duration.ofSeconds(5);

  private final NamedZones zones;
  private final Semaphore places;
  private final Map<Name, Semaphore> ofKeys = new ConcurrentHashMap<>();
  private final Semaphore ofCostlyKeys = new Semaphore(2, true);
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
    boolean isCostly = slow.isCostly(key);
    int count = isCostly ? OF_A_KEY : 1;
    Semaphore lane = isCostly ? ofCostlyKeys : places;
    if (!own.tryAcquire(count, patience.toNanos(), TimeUnit.NANOSECONDS)) {
      return Optional.empty();
    }
    boolean hasPlace = false;
    try {
      hasPlace = lane.tryAcquire(deadline - nanoTime.getAsLong(), TimeUnit.NANOSECONDS);
    } finally {
      if (!hasPlace) {
        own.release(count);
      }
    }
    if (!hasPlace) {
      return Optional.empty();
    }
    long sentAt = nanoTime.getAsLong();
    Optional<byte[]> answer = Optional.empty();
    try {
      answer = zones.at(zone, owner, type);
      return answer;
    } finally {
      slow.done(
          key,
          sentAt,
          answer,
          () -> {
            lane.release();
            own.release(count);
          });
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

  /** Without a place: it is asked for each batch, and has few questions for named. */
  @Override
  public Optional<Predicate<Name>> withVersions(Name zone)
      throws IOException, InterruptedException {
    return zones.withVersions(zone);
  }

  @Override
  public boolean isBeingRead(Name zone) {
    return zones.isBeingRead(zone);
  }

  @Override
  public boolean awaitReads(Name zone) throws InterruptedException {
    return zones.awaitReads(zone);
  }

  @Override
  public double memoryTaken() {
    return zones.memoryTaken();
  }

  @Override
  public Duration loadAnew(Name zone, Runnable then) throws IOException, InterruptedException {
    return zones.loadAnew(zone, then);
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
