package dev.zonekeeper.agent.gateway;

import dev.zonekeeper.dns.ReadingEffort;
import dev.zonekeeper.dns.Replies;
import dev.zonekeeper.dns.Request;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.LongSupplier;
import org.xbill.DNS.Name;

/**
 * Bounds the {@linkplain ReadingEffort effort} that the messages of a key take of a gateway and of
 * named, and those without one together. It is asked before they are read: what is refused then
 * never waits for a seat, and thousands at once would leave heartbeats no processor. Thread-safe.
 */
final class ReadingBudgets {

  /** A message with no more is not counted: to turn it away would cost about as much. */
  private static final int LITTLE = 400;

  /** 4 million steps a second. */
  private static final long NANOS_A_STEP_OF_A_KEY = 250;

  private static final long NANOS_A_STEP_OF_STRANGERS = 1_000;

  /** What is due in that time may be spent at once. */
  private static final long IN_ADVANCE = Duration.ofSeconds(1).toNanos();

  private final Replies replies;
  private final AtLimit limits;
  private final LongSupplier nanoTime;

  /** The time at which each has earned what it has spent. */
  private final Map<Optional<Name>, Long> evenAt = new HashMap<>();

  ReadingBudgets(Replies replies, AtLimit limits, LongSupplier nanoTime) {
    this.replies = replies;
    this.limits = limits;
    this.nanoTime = nanoTime;
  }

  /** Whether it may be read; it is counted then. It may be any octets. */
  boolean admits(Request request) {
    byte[] message = request.message();
    if (ReadingEffort.of(message, LITTLE) <= LITTLE) {
      return true;
    }
    Optional<Name> key = replies.signerOf(request);
    if (!hasSomeLeft(key)) {
      limits.reached(AtLimit.Limit.READING, () -> Gateway.nameOf(key));
      return false;
    }
    long price = key.isPresent() ? NANOS_A_STEP_OF_A_KEY : NANOS_A_STEP_OF_STRANGERS;
    spend(key, price * ReadingEffort.of(message, Integer.MAX_VALUE));
    return true;
  }

  private synchronized boolean hasSomeLeft(Optional<Name> key) {
    long now = nanoTime.getAsLong();
    return evenAt.getOrDefault(key, now) - now < IN_ADVANCE;
  }

  private synchronized void spend(Optional<Name> key, long nanos) {
    long now = nanoTime.getAsLong();
    if (!evenAt.containsKey(key)) {
      evenAt.values().removeIf(then -> then - now < 0);
    }
    evenAt.put(key, now + Math.max(0, evenAt.getOrDefault(key, now) - now) + nanos);
  }
}
