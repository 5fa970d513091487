package dev.zonekeeper.agent.gateway;

import dev.zonekeeper.dns.UpdatedNames;
import dev.zonekeeper.dns.net.ServerLimits;
import java.net.InetAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import java.util.function.Function;
import java.util.function.Supplier;
import org.xbill.DNS.Name;

/**
 * Seats for the messages that a gateway has under way, whichever port they came in at and whatever
 * they wait for. Each may have a thread, some 8 KB: all together take half of the heap's reserve,
 * and are fewer than a port handles, so members still hear each other.
 *
 * <p>A key may have three times as many as it leaves free, and so may an address of what no key of
 * ours has signed. To tell whose a message is takes a signature's time, so the first few are not
 * asked.
 *
 * <p>Long messages need room for their octets, too, and large updates for their names at the
 * leader.
 */
final class WaitingRoom {
  private static final int OF_ANYBODY = 256;
  private static final int OF_KEYS = 6_400;
  private static final int UPDATES_OF_STRANGERS = 240;
  private static final int QUERIES_OF_STRANGERS = 2_000;
  private static final int TIMES = 3;

  /**
   * In large updates of one key that are under way, and a third more in those of all keys: some
   * 5,000 fit into one message. What is beyond waits.
   */
  private static final int MOST_NAMES_OF_A_KEY = 37_500;

  /** Of those in updates that no key of ours has signed. */
  private static final int MOST_NAMES_OF_STRANGERS = 10_000;

  /** An update with no more is not large. */
  private static final int FEW_NAMES = 4;

  /** Large updates that wait for room: they take memory, too. */
  private static final int MOST_WAITING = 128;

  private static final int MOST_WAITING_OF_A_KEY = 16;
  private static final long MOST_WAITING_BYTES = 32 << 20;

  /**
   * Of one key's long messages that are under way, and twice as many of all: the server has four
   * times as many for all messages, and refuses others when they are taken, those of members too.
   */
  private static final int MOST_OCTETS_OF_A_KEY = ServerLimits.DEFAULT.inFlightBytes() / 4;

  /** A message with no more is not long: their number bounds what those take. */
  private static final int FEW_OCTETS = 512;

  /** A message is turned away; the text is for its client. */
  static final class NoRoomException extends Exception {
    NoRoomException(String why) {
      super(why, null, false, false); // a flood has many
    }
  }

  private final Semaphore ofAnybody = new Semaphore(OF_ANYBODY);
  private final Portions<Optional<Name>> ofKeys = new Portions<>(OF_KEYS, TIMES);
  private final Portions<InetAddress> updatesOfStrangers =
      new Portions<>(UPDATES_OF_STRANGERS, TIMES);
  private final Portions<InetAddress> queriesOfStrangers =
      new Portions<>(QUERIES_OF_STRANGERS, TIMES);
  private final Shares<Optional<Name>> largeUpdates =
      new Shares<>(MOST_NAMES_OF_A_KEY, MOST_WAITING_OF_A_KEY, MOST_WAITING, MOST_WAITING_BYTES);
  private final Shares<Optional<Name>> largeUpdatesOfStrangers =
      new Shares<>(
          MOST_NAMES_OF_STRANGERS, MOST_WAITING_OF_A_KEY, MOST_WAITING, MOST_WAITING_BYTES);

  private final Portions<Optional<Name>> longMessages = new Portions<>(2 * MOST_OCTETS_OF_A_KEY, 1);
  private final Portions<Optional<Name>> longMessagesOfStrangers =
      new Portions<>(MOST_OCTETS_OF_A_KEY / 2, 1);

  private final AtLimit limits;

  WaitingRoom(AtLimit limits) {
    this.limits = limits;
  }

  /**
   * One that has taken nothing yet.
   *
   * @param signer the key of ours that has signed the message
   */
  Seat seat(byte[] message, Supplier<Optional<Name>> signer) {
    return new Seat(message, signer);
  }

  /** The room that one message takes, until it is closed. For one thread at a time. */
  final class Seat implements AutoCloseable {
    private final byte[] message;
    private final Supplier<Optional<Name>> signer;
    private final List<Runnable> toGiveBack = new ArrayList<>(1);
    private boolean hasNames;

    private Seat(byte[] message, Supplier<Optional<Name>> signer) {
      this.message = message;
      this.signer = signer;
    }

    void takeForUpdate(InetAddress from) throws NoRoomException {
      sit(from, updatesOfStrangers);
      takeOctets();
    }

    void takeForQuery(InetAddress from) throws NoRoomException {
      sit(from, queriesOfStrangers);
      takeOctets();
    }

    /** All that a message of a member needs. */
    void takeOctets() throws NoRoomException {
      if (message.length <= FEW_OCTETS) {
        return;
      }
      Optional<Name> key = signer.get();
      Portions<Optional<Name>> room = key.isPresent() ? longMessages : longMessagesOfStrangers;
      if (!room.take(key, message.length)) {
        limits.reached(AtLimit.Limit.OCTETS, () -> Gateway.nameOf(room.greediest(key)));
        throw new NoRoomException("too many octets of long messages are under way");
      }
      toGiveBack.add(() -> room.giveBack(key, message.length));
    }

    private void sit(InetAddress from, Portions<InetAddress> ofStrangers) throws NoRoomException {
      if (ofAnybody.tryAcquire()) {
        toGiveBack.add(ofAnybody::release);
        return;
      }
      Optional<Name> key = signer.get();
      if (key.isPresent()) {
        sitAs(key, ofKeys, Gateway::nameOf);
      } else {
        sitAs(from, ofStrangers, address -> "address " + address.getHostAddress());
      }
    }

    private <K> void sitAs(K who, Portions<K> seats, Function<K, String> inWords)
        throws NoRoomException {
      if (!seats.take(who, 1)) {
        limits.reached(AtLimit.Limit.MESSAGES, () -> inWords.apply(seats.greediest(who)));
        throw new NoRoomException("too many messages of this key or address are under way");
      }
      toGiveBack.add(() -> seats.giveBack(who, 1));
    }

    /**
     * Takes room for the names of a large update, unless it has that. Nothing else is waited for
     * here.
     *
     * @param patience how long to wait for that of its key, and again for that of all
     */
    boolean findsRoomForNames(Duration patience) throws InterruptedException {
      int names = UpdatedNames.atMost(message);
      if (hasNames || names <= FEW_NAMES) {
        return true;
      }
      Optional<Name> key = signer.get();
      Shares<Optional<Name>> room = key.isPresent() ? largeUpdates : largeUpdatesOfStrangers;
      try {
        toGiveBack.add(room.enter(key, names, message.length, patience)::close);
        hasNames = true;
      } catch (Admission.QueueFullException e) {
        limits.reached(AtLimit.Limit.LARGE_UPDATES, () -> Gateway.nameOf(room.greediest(key)));
      }
      return hasNames;
    }

    @Override
    public void close() {
      toGiveBack.forEach(Runnable::run);
    }
  }
}
