package dev.zonekeeper.agent.gateway;

import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;
import java.util.function.Predicate;

/**
 * Remembers whose questions {@code named} has lately been slow to answer. One may take it a
 * thousand times as long as another, on a thread that does updates, too, and no question shows
 * that. Thread-safe.
 *
 * @param <K> what is to blame: a zone, a key
 */
public final class SlowAnswers<K> {
  /** From this time on an answer is slow. */
  public static final Duration SLOW = Duration.ofMillis(50);

  /** It is remembered for so many times what it took: the machine may have been to blame. */
  public static final int REMEMBERED = 200;

  /** The same of one that did not come; that is seldom the question's fault. */
  private static final int REMEMBERED_IF_NONE = 10;

  /** For how long anything is remembered at most. */
  static final Duration LATELY = Duration.ofMinutes(10);

  /** To find so many records takes a few lookups. */
  public static final int PLAIN = 4;

  private static final Duration LONGEST_REST = Duration.ofSeconds(2);

  private final Predicate<byte[]> isPlain;
  private final LongSupplier nanoTime;
  private final AtomicLong lastSlowAt;
  private final Map<K, Long> costlyUntil = new ConcurrentHashMap<>();

  /**
   * Makes it.
   *
   * @param isPlain of an answer: if it is late, it has waited behind something else
   * @param nanoTime like {@link System#nanoTime}
   */
  public SlowAnswers(Predicate<byte[]> isPlain, LongSupplier nanoTime) {
    this.isPlain = isPlain;
    this.nanoTime = nanoTime;
    this.lastSlowAt = new AtomicLong(nanoTime.getAsLong());
  }

  /** Whether it is remembered. */
  public boolean isCostly(K whose) {
    long now = nanoTime.getAsLong();
    return costlyUntil.computeIfPresent(whose, (_, end) -> end - now > 0 ? end : null) != null;
  }

  /**
   * A question is over. The time until the slow answer before it has come is that one's: it has
   * only waited meanwhile.
   *
   * @param sentAt by the clock
   * @param answer empty: none has come
   * @param leave gives its place back; after a slow answer that waits for twice the time, 2 s at
   *     most, on another thread
   */
  public void done(K whose, long sentAt, Optional<byte[]> answer, Runnable leave) {
    long now = nanoTime.getAsLong();
    long took = now - sentAt;
    long own =
        took < SLOW.toNanos() || answer.filter(isPlain).isPresent()
            ? 0
            : Math.min(took, now - lastSlowAt.getAndSet(now));
    if (own < SLOW.toNanos()) {
      leave.run();
      return;
    }
    remember(whose, Duration.ofNanos(own * (answer.isEmpty() ? REMEMBERED_IF_NONE : REMEMBERED)));
    long rest = Math.min(2 * took, LONGEST_REST.toNanos());
    CompletableFuture.delayedExecutor(rest, TimeUnit.NANOSECONDS, Thread::startVirtualThread)
        .execute(leave);
  }

  void remember(K whose, Duration time) {
    long until = nanoTime.getAsLong() + Math.min(time.toNanos(), LATELY.toNanos());
    costlyUntil.merge(whose, until, (a, b) -> a - b > 0 ? a : b);
  }
}
