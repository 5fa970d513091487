package dev.zonekeeper.agent.follow;

import dev.zonekeeper.dns.net.Handler;
import java.io.IOException;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import org.xbill.DNS.Name;
import org.xbill.DNS.SOARecord;

/**
 * Whether named still does something about what it is told. One whose timers stand still answers
 * queries and every NOTIFY, and never asks for a change again. NOTIFYs are counted, not seconds: an
 * agent that stood still itself has seen nothing.
 */
public final class Heed implements LocalZones {
  /** Of one zone, in a row: 15 s or more. */
  static final int NOTIFIES = 50;

  /** How often named was told of a zone that it serves, and at which serial it was last. */
  private record Told(int times, Optional<Long> serial) {}

  private final LocalZones named;
  private final BooleanSupplier follows;
  private final Map<Name, Told> inVain = new ConcurrentHashMap<>();
  private final AtomicInteger questions = new AtomicInteger();

  /**
   * Watches what is said to that named.
   *
   * @param follows whether another member leads
   */
  public Heed(LocalZones named, BooleanSupplier follows) {
    this.named = named;
    this.follows = follows;
  }

  /** The handler of the upstream port, watched too. */
  public Handler at(Handler upstream) {
    return (message, exchange) -> {
      questions.incrementAndGet();
      forget();
      try {
        upstream.handle(message, exchange);
      } finally {
        questions.decrementAndGet();
      }
    };
  }

  /** Whether it was told again and again, and has neither asked for any zone nor got on in one. */
  public boolean isGone() {
    return inVain.values().stream().anyMatch(told -> told.times >= NOTIFIES);
  }

  /** What it was told until now does not count. */
  public void forget() {
    inVain.clear();
  }

  @Override
  public void notifyOf(Name zone, Optional<SOARecord> newer)
      throws IOException, InterruptedException {
    named.notifyOf(zone, newer);
    if (questions.get() == 0 && follows.getAsBoolean()) {
      inVain.merge(
          zone, new Told(1, Optional.empty()), (told, _) -> new Told(told.times + 1, told.serial));
    }
  }

  @Override
  public Optional<SOARecord> soa(Name zone) throws IOException, InterruptedException {
    Optional<SOARecord> soa = named.soa(zone);
    Optional<Long> serial = soa.map(SOARecord::getSerial);
    Told told = inVain.get(zone);
    if (serial.isEmpty()) {
      inVain.remove(zone); // it may be loading it
    } else if (told != null && told.serial.isEmpty()) {
      inVain.replace(zone, told, new Told(told.times, serial));
    } else if (told != null && !told.serial.equals(serial)) {
      forget();
    }
    return soa;
  }

  @Override
  public void retransfer(Name zone) throws IOException, InterruptedException {
    named.retransfer(zone);
  }

  @Override
  public boolean hasData(Name zone) {
    return named.hasData(zone);
  }

  @Override
  public long fileSize(Name zone) {
    return named.fileSize(zone);
  }

  @Override
  public long save(Name zone, Duration atMost) throws IOException, InterruptedException {
    return named.save(zone, atMost);
  }
}
