package dev.zonekeeper.agent.gateway;

import java.net.InetAddress;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import java.util.function.Supplier;
import org.xbill.DNS.Name;

/**
 * Seats for the messages that a gateway has under way, whichever port they came in at and whatever
 * they wait for. Each has a thread, some 5 KB: all together take half of the smallest heap, and are
 * fewer than a port handles, so members still hear each other.
 *
 * <p>A key may have three times as many as it leaves free, and so may an address of what no key of
 * ours has signed. To tell whose a message is takes a signature's time, so the first few are not
 * asked.
 */
final class WaitingRoom {
  private static final int OF_ANYBODY = 256;
  private static final int OF_KEYS = 6_400;
  private static final int UPDATES_OF_STRANGERS = 240;
  private static final int QUERIES_OF_STRANGERS = 2_000;
  private static final int TIMES = 3;

  /** Closed when the message has its answer. */
  interface Seat extends AutoCloseable {
    @Override
    void close();
  }

  private final Semaphore ofAnybody = new Semaphore(OF_ANYBODY);
  private final Portions<String> ofKeys = new Portions<>(OF_KEYS, TIMES);
  private final Portions<String> updatesOfStrangers = new Portions<>(UPDATES_OF_STRANGERS, TIMES);
  private final Portions<String> queriesOfStrangers = new Portions<>(QUERIES_OF_STRANGERS, TIMES);
  private final AtLimit limits;

  WaitingRoom(AtLimit limits) {
    this.limits = limits;
  }

  /**
   * A seat, at once or not at all.
   *
   * @param key that of ours which has signed the message
   */
  Optional<Seat> enter(Supplier<Optional<Name>> key, InetAddress from, boolean isUpdate) {
    if (ofAnybody.tryAcquire()) {
      return Optional.of(ofAnybody::release);
    }
    Optional<Name> signer = key.get();
    return signer.isPresent()
        ? take(ofKeys, Gateway.nameOf(signer))
        : take(
            isUpdate ? updatesOfStrangers : queriesOfStrangers, "address " + from.getHostAddress());
  }

  private Optional<Seat> take(Portions<String> seats, String who) {
    if (seats.take(who, 1)) {
      return Optional.of(() -> seats.giveBack(who, 1));
    }
    limits.reached(AtLimit.Limit.MESSAGES, () -> seats.greediest(who));
    return Optional.empty();
  }
}
