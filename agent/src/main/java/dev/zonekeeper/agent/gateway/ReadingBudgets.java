package dev.zonekeeper.agent.gateway;

import dev.zonekeeper.dns.ReadingEffort;
import dev.zonekeeper.dns.Replies;
import dev.zonekeeper.dns.Request;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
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

  /** 2 million steps a second. */
  private static final long NANOS_A_STEP_OF_A_KEY = 500;

  private static final long NANOS_A_STEP_OF_STRANGERS = 2_000;

  /** What is due in that time may be spent at once. */
  private static final long IN_ADVANCE = Duration.ofSeconds(2).toNanos();

  /**
   * Who has no more in hand waits for each answer, and is not turned away whatever it has spent:
   * its next may come before the thread of its last has ended.
   */
  private static final int FEW = 2;

  /** Who was turned away has not that favour for so long. */
  private static final long AS_A_FLOOD = Duration.ofSeconds(1).toNanos();

  /** The right to read a message; closed when its thread has done with it. */
  interface Pass extends AutoCloseable {
    @Override
    void close();
  }

  private static final Optional<Pass> FREE = Optional.of(() -> {});

  private final class Account implements Pass {
    private final long nanosAStep;
    private final AtomicInteger inHand = new AtomicInteger();

    /** When it has earned what it has spent. */
    private volatile long evenAt = nanoTime.getAsLong();

    private volatile long floodsUntil = evenAt;

    Account(Optional<Name> key) {
      this.nanosAStep = key.isPresent() ? NANOS_A_STEP_OF_A_KEY : NANOS_A_STEP_OF_STRANGERS;
    }

    /** One at a time: counting takes long, too, and hundreds would get in meanwhile. */
    synchronized boolean admits(byte[] message) {
      long now = nanoTime.getAsLong();
      long debt = Math.max(0, evenAt - now);
      if (debt < IN_ADVANCE) {
        evenAt = now + debt + nanosAStep * ReadingEffort.of(message, Integer.MAX_VALUE);
      } else if (inHand.get() >= FEW || floodsUntil - now > 0) {
        floodsUntil = now + AS_A_FLOOD;
        return false;
      }
      inHand.incrementAndGet();
      return true;
    }

    boolean takesNoneNow() {
      long now = nanoTime.getAsLong();
      return floodsUntil - now > 0 && evenAt - now >= IN_ADVANCE;
    }

    boolean isIdle() {
      return inHand.get() == 0 && evenAt - nanoTime.getAsLong() < -IN_ADVANCE;
    }

    @Override
    public void close() {
      inHand.decrementAndGet();
    }
  }

  private final Replies replies;
  private final AtLimit limits;
  private final LongSupplier nanoTime;
  private final Map<Optional<Name>, Account> accounts = new HashMap<>();

  ReadingBudgets(Replies replies, AtLimit limits, LongSupplier nanoTime) {
    this.replies = replies;
    this.limits = limits;
    this.nanoTime = nanoTime;
  }

  /** Counts a message, which may be any octets; empty if it is not to be read. */
  Optional<Pass> admit(Request request) {
    byte[] message = request.message();
    if (ReadingEffort.of(message, LITTLE) <= LITTLE) {
      return FREE;
    }
    // To check the signature would be most of what a flood costs.
    Optional<Name> claimed = request.claimedKey();
    if (takesNoneNow(claimed)) {
      return turnedAway(claimed);
    }
    Optional<Name> key = replies.signerOf(request);
    Account account = accountOf(key);
    return account.admits(message) ? Optional.of(account) : turnedAway(key);
  }

  private Optional<Pass> turnedAway(Optional<Name> key) {
    limits.reached(AtLimit.Limit.READING, () -> Gateway.nameOf(key));
    return Optional.empty();
  }

  private synchronized boolean takesNoneNow(Optional<Name> key) {
    Account account = accounts.get(key);
    return account != null && account.takesNoneNow();
  }

  private synchronized Account accountOf(Optional<Name> key) {
    if (!accounts.containsKey(key)) {
      accounts.values().removeIf(Account::isIdle);
    }
    return accounts.computeIfAbsent(key, Account::new);
  }
}
