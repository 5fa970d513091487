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
    /** When it has earned what it has spent. */
    private long evenAt = nanoTime.getAsLong();

    private long floodsUntil = evenAt;
    private int inHand;

    long debt() {
      return Math.max(0, evenAt - nanoTime.getAsLong());
    }

    @Override
    public void close() {
      synchronized (ReadingBudgets.this) {
        inHand--;
      }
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
    Optional<Name> key = replies.signerOf(request);
    Optional<Account> account = enter(key);
    if (account.isEmpty()) {
      limits.reached(AtLimit.Limit.READING, () -> Gateway.nameOf(key));
      return Optional.empty();
    }
    long price = key.isPresent() ? NANOS_A_STEP_OF_A_KEY : NANOS_A_STEP_OF_STRANGERS;
    spend(account.get(), price * ReadingEffort.of(message, Integer.MAX_VALUE));
    return Optional.of(account.get());
  }

  private synchronized Optional<Account> enter(Optional<Name> key) {
    if (!accounts.containsKey(key)) {
      accounts.values().removeIf(one -> one.inHand == 0 && one.debt() == 0);
    }
    Account account = accounts.computeIfAbsent(key, _ -> new Account());
    long now = nanoTime.getAsLong();
    if (account.debt() >= IN_ADVANCE && (account.inHand >= FEW || account.floodsUntil - now > 0)) {
      account.floodsUntil = now + AS_A_FLOOD;
      return Optional.empty();
    }
    account.inHand++;
    return Optional.of(account);
  }

  /** What is read as a favour adds nothing to a debt, or that would have no end. */
  private synchronized void spend(Account account, long nanos) {
    long debt = account.debt();
    if (debt < IN_ADVANCE) {
      account.evenAt = nanoTime.getAsLong() + debt + nanos;
    }
  }
}
