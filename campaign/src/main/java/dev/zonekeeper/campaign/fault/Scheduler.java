package dev.zonekeeper.campaign.fault;

import dev.zonekeeper.campaign.check.Anomaly;
import java.io.IOException;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.function.Consumer;

/**
 * Does one fault after the other until time is up. Which, to whom, and for how long is drawn from
 * the seed; each kind comes once before any comes again. Some happen within another. Sometimes it
 * waits until the servers are whole before the next, sometimes it does not. Or it does what the
 * {@link Timeline} of another campaign says.
 */
public final class Scheduler {
  private static final Duration MOST_PAUSE = Duration.ofMillis(1500);
  private static final Duration LOOK_AGAIN = Duration.ofMillis(250);
  private static final int WAITS_PERCENT = 60;
  private static final int SECOND_PERCENT = 25;

  private final Subject subject;
  private final List<FaultKind> kinds;
  private final long seed;
  private final Random random;
  private final Consumer<String> progress;
  private final List<Fault> done = Collections.synchronizedList(new ArrayList<>());
  private final List<Anomaly> anomalies = Collections.synchronizedList(new ArrayList<>());
  private final List<FaultKind> bag = new ArrayList<>();
  private final List<Timeline.Step> steps = new ArrayList<>();
  private long originNanos;

  /** A fault that is not undone yet. */
  private record Open(FaultKind kind, Injection injection, long startNanos) {}

  /**
   * A scheduler.
   *
   * @param kinds what to do, at least one
   * @param progress is told what is done
   */
  public Scheduler(Subject subject, List<FaultKind> kinds, long seed, Consumer<String> progress) {
    this.subject = subject;
    this.kinds = List.copyOf(kinds);
    this.seed = seed;
    this.random = new Random(seed);
    this.progress = progress;
  }

  /** What has been done and undone so far, by the time of its start. */
  public List<Fault> done() {
    synchronized (done) {
      return done.stream().sorted(Comparator.comparingLong(Fault::startNanos)).toList();
    }
  }

  /** What was done, when all is over. */
  public Timeline timeline() {
    return new Timeline(seed, steps);
  }

  /** What the servers did that they should have refused. */
  public List<Anomaly> anomalies() {
    return List.copyOf(anomalies);
  }

  /**
   * Does faults; all are undone when it returns.
   *
   * @param endNanos when to begin no other, {@link System#nanoTime()}
   */
  public void run(long endNanos) throws InterruptedException {
    originNanos = System.nanoTime();
    while (true) {
      pause(random(Duration.ZERO, MOST_PAUSE));
      if (System.nanoTime() - endNanos >= 0) {
        return;
      }
      FaultKind kind = next();
      if (kind.isAlone()) {
        awaitWhole(endNanos);
      }
      one(kind, random.nextInt(100) < SECOND_PERCENT && !kind.isAlone());
      if (random.nextInt(100) < WAITS_PERCENT) {
        awaitWhole(endNanos);
      }
    }
  }

  private void one(FaultKind kind, boolean another) throws InterruptedException {
    Duration hold = random(kind.leastHold(), kind.mostHold());
    Optional<Open> open = begin(kind, random.nextInt(Integer.MAX_VALUE));
    if (open.isEmpty()) {
      return;
    }
    try {
      pause(hold.dividedBy(2));
      if (another && !peek().isAlone()) {
        one(next(), false);
      }
      pause(hold.dividedBy(2));
    } finally {
      end(open.get());
    }
  }

  /**
   * Does the steps in their order, none earlier than it was; what takes longer here puts off all
   * that follows. All faults are undone when it returns.
   */
  public void replay(Timeline timeline) throws InterruptedException {
    originNanos = System.nanoTime();
    Deque<Open> open = new ArrayDeque<>();
    Duration late = Duration.ZERO;
    try {
      for (Timeline.Step step : timeline.steps()) {
        Duration early = step.at().plus(late).minus(now());
        pause(early);
        late = early.isNegative() ? late.minus(early) : late;
        switch (step) {
          case Timeline.Do fault -> {
            if (kinds.contains(fault.kind())) {
              begin(fault.kind(), fault.draw()).ifPresent(open::push);
            }
          }
          case Timeline.Undo undo -> {
            Optional<Open> last =
                open.stream().filter(one -> one.kind() == undo.kind()).findFirst();
            if (last.isPresent()) {
              open.remove(last.get());
              end(last.get());
            }
          }
          case Timeline.Whole _ -> awaitWhole(System.nanoTime() + subject.patience().toNanos());
        }
      }
    } finally {
      while (!open.isEmpty()) {
        end(open.pop());
      }
    }
  }

  /** A try that comes to nothing is a step, too: it may have killed somebody on its way. */
  private Optional<Open> begin(FaultKind kind, int draw) throws InterruptedException {
    Duration at = now();
    long start = System.nanoTime();
    Optional<Injection> injection = inject(kind, draw);
    steps.add(new Timeline.Do(at, kind, draw, injection.map(Injection::target).orElse("not done")));
    if (injection.isEmpty()) {
      steps.add(new Timeline.Undo(now(), kind));
    }
    injection.ifPresent(fault -> progress.accept(kind.word() + " " + fault.target()));
    return injection.map(fault -> new Open(kind, fault, start));
  }

  private Optional<Injection> inject(FaultKind kind, int draw) throws InterruptedException {
    try {
      return subject.inject(kind, new Random(draw));
    } catch (WrongAnswer wrong) {
      anomalies.add(new Anomaly(kind.word(), wrong.getMessage(), List.of()));
    } catch (IOException failed) {
      progress.accept(kind.word() + " failed: " + failed.getMessage());
      repair();
    }
    return Optional.empty();
  }

  private void end(Open open) throws InterruptedException {
    steps.add(new Timeline.Undo(now(), open.kind()));
    try {
      open.injection().undo().run();
    } catch (IOException failed) {
      progress.accept("not undone by itself: " + failed.getMessage());
      repair();
    }
    done.add(
        new Fault(open.kind(), open.injection().target(), open.startNanos(), System.nanoTime()));
  }

  private Duration now() {
    return Duration.ofNanos(System.nanoTime() - originNanos).truncatedTo(ChronoUnit.MILLIS);
  }

  private void repair() throws InterruptedException {
    try {
      subject.repair();
    } catch (IOException failed) {
      progress.accept("not repaired yet: " + failed.getMessage());
    }
  }

  private void awaitWhole(long endNanos) throws InterruptedException {
    steps.add(new Timeline.Whole(now()));
    long deadline = Math.min(endNanos, System.nanoTime() + subject.patience().toNanos());
    for (Optional<String> missing = subject.missing();
        missing.isPresent();
        missing = subject.missing()) {
      if (System.nanoTime() - deadline >= 0) {
        progress.accept("not whole yet: " + missing.get());
        repair();
        return;
      }
      pause(LOOK_AGAIN);
    }
  }

  private FaultKind next() {
    FaultKind kind = peek();
    bag.removeLast();
    return kind;
  }

  private FaultKind peek() {
    if (bag.isEmpty()) {
      bag.addAll(kinds);
      Collections.shuffle(bag, random);
    }
    return bag.getLast();
  }

  private Duration random(Duration least, Duration most) {
    return least.plusMillis(random.nextLong(most.minus(least).toMillis() + 1));
  }

  private static void pause(Duration time) throws InterruptedException {
    Thread.sleep(time);
  }
}
