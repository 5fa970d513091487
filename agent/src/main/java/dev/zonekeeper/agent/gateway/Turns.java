package dev.zonekeeper.agent.gateway;

import dev.zonekeeper.dns.net.NotSentException;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/**
 * Lets so many messages of each through at a time, in the order they came. The others wait without
 * a thread: the stacks of thousands take Java's collector so long that heartbeats are late.
 *
 * @param <K> whose a message is
 */
final class Turns<K> implements Crowd {

  /** What is done in a message's turn. */
  interface Work {
    /**
     * Does it. The turn lasts until the answer is there.
     *
     * @param leave makes room for the next before that
     */
    Answer run(Runnable leave) throws NotSentException, InterruptedException;
  }

  private final int ofEach;
  private final int mostWaiting;

  /** Of those that have messages at work. */
  private final Map<K, Line> lines = new HashMap<>();

  private int atWork;
  private int waiting;

  private final class Line {
    private final K of;
    private final SequencedSet<Turn> waiting = new LinkedHashSet<>();
    private int atWork;

    Line(K of) {
      this.of = of;
    }
  }

  private final class Turn {
    private final Line line;

    /** Completed when it is due, or has waited for too long. */
    private final CompletableFuture<Void> waited = new CompletableFuture<>();

    private volatile boolean isDue;

    Turn(Line line) {
      this.line = line;
    }
  }

  /**
   * @param ofEach how many of one are let through at a time, at least 1
   * @param mostWaiting how many of all may wait
   */
  Turns(int ofEach, int mostWaiting) {
    this.ofEach = ofEach;
    this.mostWaiting = mostWaiting;
  }

  /**
   * Does the work now, or has it done {@linkplain Answer.Later later}.
   *
   * @param atMost how long to wait
   * @param otherwise the answer after that, or if as many wait as may
   */
  Answer take(K whose, Duration atMost, Work work, Supplier<Answer> otherwise)
      throws NotSentException, InterruptedException {
    Optional<Turn> asked = ask(whose);
    if (asked.isEmpty()) {
      return otherwise.get();
    }
    Turn turn = asked.get();
    Runnable leave = () -> leave(turn);
    Answer.Step inTurn = () -> turn.isDue ? work.run(leave) : otherwise.get();
    if (turn.isDue) {
      return Answer.andFinally(inTurn, leave);
    }
    return new Answer.Later(
        turn.waited.completeOnTimeout(null, atMost.toNanos(), TimeUnit.NANOSECONDS),
        () -> Answer.andFinally(inTurn, leave));
  }

  private synchronized Optional<Turn> ask(K whose) {
    Turn turn = new Turn(lines.computeIfAbsent(whose, Line::new));
    if (turn.line.atWork < ofEach) {
      letThrough(turn);
    } else if (waiting < mostWaiting) {
      turn.line.waiting.add(turn);
      waiting++;
    } else {
      return Optional.empty();
    }
    return Optional.of(turn);
  }

  private void letThrough(Turn turn) {
    turn.isDue = true;
    turn.line.atWork++;
    atWork++;
  }

  private void leave(Turn turn) {
    successorOf(turn).ifPresent(next -> next.waited.complete(null));
  }

  /** Takes it out, if it is still there, and lets another through in its place. */
  private synchronized Optional<Turn> successorOf(Turn turn) {
    Line line = turn.line;
    if (!turn.isDue) {
      waiting -= line.waiting.remove(turn) ? 1 : 0;
      return Optional.empty();
    }
    turn.isDue = false;
    line.atWork--;
    atWork--;
    if (line.waiting.isEmpty()) {
      if (line.atWork == 0) {
        lines.remove(line.of);
      }
      return Optional.empty();
    }
    Turn next = line.waiting.removeFirst();
    waiting--;
    letThrough(next);
    return Optional.of(next);
  }

  /** Who has the most, at work and waiting; somebody given if nobody has any. */
  synchronized K greediest(K otherwise) {
    return lines.values().stream()
        .max(Comparator.comparingInt(line -> line.atWork + line.waiting.size()))
        .map(line -> line.of)
        .orElse(otherwise);
  }

  @Override
  public synchronized int inFlight() {
    return atWork;
  }

  @Override
  public synchronized int waiting() {
    return waiting;
  }
}
