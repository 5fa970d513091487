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
 * Has {@code named} work on few transfers of one key at a time. One message can take it 0.2 s, if
 * the names in it are chosen so, and an update waits several times for one message of each
 * transfer. One that waits for its client takes no turn meanwhile. Thread-safe.
 */
final class TransferTurns {
  static final int OF_A_KEY = 2;

  /** To pass a message on takes less, unless the client has yet to read those before. */
  static final Duration PAUSE = Duration.ofMillis(20);

  private final LongSupplier nanoTime;

  /** Of each key that has transfers. */
  private final Map<Optional<Name>, Line> lines = new ConcurrentHashMap<>();

  TransferTurns(LongSupplier nanoTime) {
    this.nanoTime = nanoTime;
  }

  /** Blocks until a transfer of that key may begin; first come, first served. */
  Turn take(Optional<Name> key) throws InterruptedException {
    Turn turn = new Turn(key, lines.compute(key, (_, line) -> Line.joined(line)));
    try {
      turn.line.await(turn);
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

    private Turn(Optional<Name> key, Line line) {
      this.key = key;
      this.line = line;
    }

    /** It waits for somebody else than named now. */
    void waits() {
      waitsSince = Optional.of(nanoTime.getAsLong());
    }

    /** That is over. If it took long, this blocks until it has a turn again. */
    void goesOn() throws InterruptedException {
      if (isPaused()) {
        line.await(this);
      }
      waitsSince = Optional.empty();
    }

    private boolean isPaused() {
      return waitsSince.filter(at -> nanoTime.getAsLong() - at >= PAUSE.toNanos()).isPresent();
    }

    @Override
    public void close() {
      line.end(this);
      lines.compute(key, (_, its) -> --its.transfers == 0 ? null : its);
    }
  }

  private static final class Line {
    private final Semaphore first = new Semaphore(1, true);
    private final Set<Turn> begun = new HashSet<>();

    /** Guarded by its entry in the map. */
    private int transfers;

    static Line joined(Line there) {
      Line line = there == null ? new Line() : there;
      line.transfers++;
      return line;
    }

    void await(Turn turn) throws InterruptedException {
      first.acquire();
      try {
        begin(turn);
      } finally {
        first.release();
      }
    }

    private synchronized void begin(Turn turn) throws InterruptedException {
      while (begun.stream().filter(one -> !one.isPaused()).count() >= OF_A_KEY) {
        wait(PAUSE.toMillis());
      }
      turn.waitsSince = Optional.empty();
      begun.add(turn);
    }

    synchronized void end(Turn turn) {
      begun.remove(turn);
      notifyAll();
    }
  }
}
