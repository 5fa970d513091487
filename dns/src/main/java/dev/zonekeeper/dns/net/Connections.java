package dev.zonekeeper.dns.net;

import static java.util.Comparator.comparing;
import static java.util.Comparator.comparingInt;
import static java.util.function.Predicate.not;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.ToIntFunction;
import java.util.stream.Stream;

/**
 * The TCP connections of a port, and which goes when there is no room for more, or no memory: one
 * of the {@link Network} that holds the most. So who takes without end takes from itself alone, and
 * the others keep what they have. Thread-safe.
 */
final class Connections<T extends Connections.Held> {

  /** A connection that is there. */
  interface Held {
    Network network();

    /** Whether nothing that has come in whole waits for an answer, and no answer to be read. */
    boolean isIdle();

    /** Whether the handler has {@linkplain Exchange#note noted} who the client is. */
    boolean isKnown();

    /** When a message or an answer last passed, by {@link System#nanoTime}. */
    long lastActive();
  }

  private final Map<Network, Set<T>> networks = new HashMap<>();
  private int size;

  synchronized void add(T connection) {
    networks.computeIfAbsent(connection.network(), _ -> new HashSet<>()).add(connection);
    size++;
  }

  /** If it is still there. */
  synchronized void remove(T connection) {
    Set<T> own = networks.get(connection.network());
    if (own != null && own.remove(connection)) {
      size--;
      if (own.isEmpty()) {
        networks.remove(connection.network());
      }
    }
  }

  synchronized int size() {
    return size;
  }

  /** A copy. */
  synchronized List<T> all() {
    return held().toList();
  }

  /**
   * Whose place a newcomer takes: of those that are idle, if there are any, the one that has been
   * silent for longest. Nobody is displaced for a network that would then hold as many, but an idle
   * one for a network that holds none. Known ones neither count nor go while there are others.
   *
   * @return empty: nobody's, it has to go itself
   */
  synchronized Optional<T> displacedBy(Network newcomer) {
    Predicate<T> counts = held().allMatch(Held::isKnown) ? _ -> true : not(Held::isKnown);
    ToIntFunction<Set<T>> count = own -> count(own, counts);
    int own = count.applyAsInt(networks.getOrDefault(newcomer, Set.of()));
    Set<T> largest = largest(count, own + 1);
    Stream<T> candidates =
        largest.isEmpty() && own == 0 ? held().filter(Held::isIdle) : largest.stream();
    long now = System.nanoTime();
    return candidates
        .filter(counts)
        .max(comparing(Held::isIdle).thenComparingLong(one -> now - one.lastActive()));
  }

  /** Without a stream: all others wait to be accepted meanwhile. */
  private int count(Set<T> some, Predicate<T> counts) {
    int count = 0;
    for (T one : some) {
      count += counts.test(one) ? 1 : 0;
    }
    return count;
  }

  private Stream<T> held() {
    return networks.values().stream().flatMap(Set::stream);
  }

  /**
   * Of the network that holds the most bytes, the one with the most; empty: nobody holds any. Known
   * ones neither count nor go while others hold some.
   */
  synchronized Optional<T> withMost(ToIntFunction<T> bytes) {
    return ofLargest(one -> one.isKnown() ? 0 : bytes.applyAsInt(one)).or(() -> ofLargest(bytes));
  }

  private Optional<T> ofLargest(ToIntFunction<T> bytes) {
    return largest(own -> own.stream().mapToInt(bytes).sum(), 0).stream().max(comparingInt(bytes));
  }

  private Set<T> largest(ToIntFunction<Set<T>> amount, int above) {
    Set<T> largest = Set.of();
    int most = above;
    for (Set<T> network : networks.values()) {
      int its = amount.applyAsInt(network);
      if (its > most) {
        most = its;
        largest = network;
      }
    }
    return largest;
  }
}
