package dev.zonekeeper.agent.gateway;

import dev.zonekeeper.dns.AliasedAnswer;
import java.io.IOException;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.function.LongSupplier;
import org.xbill.DNS.Name;

/**
 * Knows in which zones something may refer to names inside {@code named}, which frees no version of
 * a name's RRsets meanwhile: a client's transfer does while it lasts, and the glue of a referral
 * until the zone has changed. Thread-safe.
 */
public final class References {
  /** named does not let go at once. It takes some milliseconds as a rule. */
  static final Duration LINGERS = Duration.ofSeconds(1);

  /** The serial that named has of a zone now; empty if it does not serve it. */
  @FunctionalInterface
  public interface Serial {
    Optional<Long> read() throws IOException, InterruptedException;
  }

  /** What is known since the last referral. */
  private sealed interface Glue {}

  private record Given(long at) implements Glue {}

  private record OfSerial(long serial) implements Glue {}

  private record Outdated(long at) implements Glue {}

  private record Transfers(int open, long lastEndedAt) {}

  /** Anybody's update may cause one, and each may be a question to named. */
  private final Semaphore looks = new Semaphore(2);

  private final LongSupplier nanoTime;
  private final Map<Name, Glue> glue = new ConcurrentHashMap<>();
  private final Map<Name, Transfers> transfers = new ConcurrentHashMap<>();

  /**
   * Makes it.
   *
   * @param nanoTime like {@link System#nanoTime}
   */
  public References(LongSupplier nanoTime) {
    this.nanoTime = nanoTime;
  }

  /** named has given this answer from that zone. For the root it makes glue of its NS records. */
  public void answered(Name zone, byte[] answer) {
    if (zone.equals(Name.root) || AliasedAnswer.mayBeReferral(answer)) {
      glue.put(zone, new Given(nanoTime.getAsLong()));
    }
  }

  void transferBegins(Name zone) {
    transfers.values().removeIf(this::areOver); // clients choose the names
    transfers.compute(zone, (_, its) -> new Transfers(its == null ? 1 : its.open + 1, 0));
  }

  void transferEnds(Name zone) {
    transfers.computeIfPresent(zone, (_, its) -> new Transfers(its.open - 1, nanoTime.getAsLong()));
  }

  /** Whether there may be some. It takes three such questions to see that glue is gone. */
  public boolean mayExist(Name zone, Serial serial) throws IOException, InterruptedException {
    Transfers its = transfers.get(zone);
    if (its != null && !areOver(its)) {
      return true;
    }
    if (glue.containsKey(zone) && looks.tryAcquire()) {
      try {
        lookAtGlue(zone, serial);
      } finally {
        looks.release();
      }
    }
    return glue.containsKey(zone);
  }

  private void lookAtGlue(Name zone, Serial serial) throws IOException, InterruptedException {
    Glue known = glue.get(zone);
    switch (known) {
      case null -> {}
      case Given _ -> serial.read().ifPresent(now -> glue.replace(zone, known, new OfSerial(now)));
      case OfSerial(long then) ->
          serial
              .read()
              .filter(now -> now != then)
              .ifPresent(_ -> glue.replace(zone, known, new Outdated(nanoTime.getAsLong())));
      case Outdated(long at) -> {
        if (isLongAgo(at)) {
          glue.remove(zone, known);
        }
      }
    }
  }

  private boolean areOver(Transfers its) {
    return its.open == 0 && isLongAgo(its.lastEndedAt);
  }

  private boolean isLongAgo(long at) {
    return nanoTime.getAsLong() - at >= LINGERS.toNanos();
  }
}
