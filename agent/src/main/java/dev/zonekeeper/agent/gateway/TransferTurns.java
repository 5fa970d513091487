package dev.zonekeeper.agent.gateway;

import java.time.Duration;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.function.LongSupplier;
import org.xbill.DNS.Name;

/**
 * Has {@code named} work on few transfers at a time. One message can take it 0.2 s, if it has a
 * long record that is chosen so, and an update waits several times for one message of each
 * transfer. One that waits for its client takes no turn once named has filled the buffers.
 * Thread-safe.
 */
final class TransferTurns {
  static final int OF_A_KEY = 2;
  static final int OF_ALL = 4;

  /** To pass a message on takes less, unless the client has yet to read those before. */
  static final Duration PAUSE = Duration.ofMillis(20);

  /** So many long messages named may still make, for the buffers, when nobody reads any more. */
  static final int AHEAD = 6;

  /** named is taken to have made those by then, however slow it was. */
  static final Duration LONGEST_AHEAD = Duration.ofSeconds(5);

  private final LongSupplier nanoTime;

  /** Of each key that has transfers. */
  private final Map<Optional<Name>, Line> lines = new ConcurrentHashMap<>();

  /** In it waits the first of each key's. */
  private final Line all = new Line(OF_ALL);

  TransferTurns(LongSupplier nanoTime) {
    this.nanoTime = nanoTime;
  }

  /** Blocks until a transfer of that key may begin; first come, first served. */
  Turn take(Optional<Name> key) throws InterruptedException {
    Turn turn = new Turn(key, lines.compute(key, (_, line) -> Line.joined(line)));
    try {
      turn.await();
      return turn;
    } catch (InterruptedException e) {
      turn.close();
      throw e;
    }
  }

  /** Of one transfer; to be closed once. */
  final class Turn implements AutoCloseable {
    private final Optional<Name> key;
    private final Line line;
    private volatile Optional<Long> waitsSince = Optional.empty();
    private long askedAt;
    private boolean outlasts;

    /** Nanoseconds that named has lately taken for a message; not those from the buffers. */
    private volatile long forOne;

    private Turn(Optional<Name> key, Line line) {
      this.key = key;
      this.line = line;
    }

    /** It waits for somebody else than named now. */
    void waits() {
      long now = nanoTime.getAsLong();
      forOne = Math.max(now - askedAt, forOne - forOne / AHEAD);
      waitsSince = Optional.of(now);
    }

    /** Its client has gone. named learns that by sending, so the turn outlasts it. */
    void cutOff() {
      outlasts = forOne > PAUSE.toNanos();
    }

    /** That is over. If it took long, this blocks until it has a turn again. */
    void goesOn() throws InterruptedException {
      if (isPaused()) {
        await();
      }
      asksNamed();
    }

    private void asksNamed() {
      askedAt = nanoTime.getAsLong();
      waitsSince = Optional.empty();
    }

    private void await() throws InterruptedException {
      try (var _ = line.awaitRoom();
          var _ = all.awaitRoom()) {
        asksNamed();
        line.begin(this);
        all.begin(this);
      }
    }

    private boolean isPaused() {
      long grace = PAUSE.toNanos() + Math.min(AHEAD * forOne, LONGEST_AHEAD.toNanos());
      return waitsSince.filter(at -> nanoTime.getAsLong() - at >= grace).isPresent();
    }

    @Override
    public void close() {
      all.end(this);
      line.end(this);
      lines.compute(key, (_, its) -> --its.transfers == 0 ? null : its);
    }
  }

  private static final class Line {
    private final int most;
    private final Semaphore first = new Semaphore(1, true);
    private final Set<Turn> begun = new HashSet<>();
    private final Set<Turn> gone = new HashSet<>();

    /** Guarded by its entry in the map. */
    private int transfers;

    /** Nobody else comes to have a turn until it is closed. */
    private interface Room extends AutoCloseable {
      @Override
      void close();
    }

    Line(int most) {
      this.most = most;
    }

    static Line joined(Line there) {
      Line line = there == null ? new Line(OF_A_KEY) : there;
      line.transfers++;
      return line;
    }

    Room awaitRoom() throws InterruptedException {
      first.acquire();
      try {
        awaitFewer();
        return first::release;
      } catch (InterruptedException e) {
        first.release();
        throw e;
      }
    }

    private synchronized void awaitFewer() throws InterruptedException {
      while (atWork() >= most) {
        wait(PAUSE.toMillis());
      }
    }

    private long atWork() {
      gone.removeIf(Turn::isPaused);
      return gone.size() + begun.stream().filter(one -> !one.isPaused()).count();
    }

    synchronized void begin(Turn turn) {
      begun.add(turn);
    }

    synchronized void end(Turn turn) {
      if (begun.remove(turn) && turn.outlasts) {
        gone.add(turn);
      }
      notifyAll();
    }
  }
}
