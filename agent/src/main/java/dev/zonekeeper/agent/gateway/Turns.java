package dev.zonekeeper.agent.gateway;

import dev.zonekeeper.dns.net.NotSentException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/**
 * Lets so many messages of each through at a time, and so many of each group, in the order they
 * came. The others wait without a thread: the stacks of thousands take Java's collector so long
 * that heartbeats are late. For the same reason it adds few frames to those at work.
 *
 * @param <K> whose a message is
 * @param <G> what several of these belong to
 */
final class Turns<K, G> implements Crowd {

  /** What is done in a message's turn. */
  interface Work {
    /**
     * Does all of it.
     *
     * @param leave makes room for the next before that
     */
    Answer run(Runnable leave) throws NotSentException, InterruptedException;
  }

  private final Lines<K> ofEach;

  /** A turn stands here once it is through the other. */
  private final Lines<G> ofGroups;

  private final int mostWaiting;
  private int atWork;
  private int waiting;

  private enum Stage {
    IN_OWN_LINE,
    IN_LINE_OF_GROUP,
    DUE,
    GONE
  }

  private final class Turn {
    private final K whose;
    private final G group;

    /** Completed when it is due, or has waited for too long. */
    private final CompletableFuture<Void> waited = new CompletableFuture<>();

    private volatile Stage stage = Stage.IN_OWN_LINE;

    Turn(K whose, G group) {
      this.whose = whose;
      this.group = group;
    }
  }

  private final class Line {
    private final SequencedSet<Turn> waiting = new LinkedHashSet<>();
    private int through;

    int size() {
      return through + waiting.size();
    }
  }

  /** One for each that has turns. */
  private final class Lines<T> {
    private final int mostThrough;
    private final Map<T, Line> lines = new HashMap<>();

    Lines(int mostThrough) {
      this.mostThrough = mostThrough;
    }

    /** If not, it waits here. */
    boolean letsThrough(T of, Turn turn) {
      Line line = lines.computeIfAbsent(of, _ -> new Line());
      if (line.through < mostThrough) {
        line.through++;
        return true;
      }
      line.waiting.add(turn);
      return false;
    }

    /** Takes it out, and returns the one that is through in its place. */
    Optional<Turn> successorOf(T of, Turn turn) {
      Line line = lines.get(of);
      if (!line.waiting.isEmpty()) {
        return line.waiting.remove(turn)
            ? Optional.empty()
            : Optional.of(line.waiting.removeFirst());
      }
      if (--line.through == 0) {
        lines.remove(of);
      }
      return Optional.empty();
    }
  }

  /**
   * @param ofEach how many of one are let through at a time, at least 1
   * @param ofAGroup the same of a group
   * @param mostWaiting how many of all may wait
   */
  Turns(int ofEach, int ofAGroup, int mostWaiting) {
    this.ofEach = new Lines<>(ofEach);
    this.ofGroups = new Lines<>(ofAGroup);
    this.mostWaiting = mostWaiting;
  }

  /**
   * Does the work now, or has it done {@linkplain Answer.Later later}.
   *
   * @param atMost how long to wait
   * @param otherwise the answer after that, or if as many wait as may
   */
  Answer take(K whose, G group, Duration atMost, Work work, Supplier<Answer> otherwise)
      throws NotSentException, InterruptedException {
    Turn turn = new Turn(whose, group);
    if (!hasToWait(turn)) {
      return end(turn, work, otherwise);
    }
    return new Answer.Later(
        turn.waited.completeOnTimeout(null, atMost.toNanos(), TimeUnit.NANOSECONDS),
        () -> end(turn, work, otherwise));
  }

  private Answer end(Turn turn, Work work, Supplier<Answer> otherwise)
      throws NotSentException, InterruptedException {
    try {
      return turn.stage == Stage.DUE ? work.run(() -> leave(turn)) : otherwise.get();
    } finally {
      leave(turn);
    }
  }

  /** Puts it in line; it has not to wait if it is due, or may not. */
  private synchronized boolean hasToWait(Turn turn) {
    waiting++;
    if (ofEach.letsThrough(turn.whose, turn) && isDueInGroup(turn)) {
      return false;
    }
    if (waiting > mostWaiting) {
      leave(turn); // it is the last, so nobody is woken
    }
    return turn.stage != Stage.GONE;
  }

  private boolean isDueInGroup(Turn turn) {
    turn.stage = Stage.IN_LINE_OF_GROUP;
    if (ofGroups.letsThrough(turn.group, turn)) {
      makeDue(turn);
    }
    return turn.stage == Stage.DUE;
  }

  private void makeDue(Turn turn) {
    turn.stage = Stage.DUE;
    waiting--;
    atWork++;
  }

  private void leave(Turn turn) {
    if (turn.stage != Stage.GONE) {
      for (Turn next : successorsOf(turn)) {
        next.waited.complete(null);
      }
    }
  }

  /** Takes it out, if it is still there, and returns those that are due now. */
  private synchronized List<Turn> successorsOf(Turn turn) {
    Stage was = turn.stage;
    turn.stage = Stage.GONE;
    List<Turn> due = new ArrayList<>();
    switch (was) {
      case GONE -> {
        return due;
      }
      case DUE -> atWork--;
      case IN_OWN_LINE, IN_LINE_OF_GROUP -> waiting--;
    }
    if (was != Stage.IN_OWN_LINE) {
      Optional<Turn> ofGroup = ofGroups.successorOf(turn.group, turn);
      if (ofGroup.isPresent()) {
        makeDue(ofGroup.get());
        due.add(ofGroup.get());
      }
    }
    Optional<Turn> ofSame = ofEach.successorOf(turn.whose, turn);
    if (ofSame.isPresent() && isDueInGroup(ofSame.get())) {
      due.add(ofSame.get());
    }
    return due;
  }

  /** Who has the most, at work and waiting; somebody given if nobody has any. */
  synchronized K greediest(K otherwise) {
    return ofEach.lines.entrySet().stream()
        .max(Comparator.comparingInt(line -> line.getValue().size()))
        .map(Map.Entry::getKey)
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
