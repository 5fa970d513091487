package dev.zonekeeper.elect;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * The shell that this process was started by ({@code scripts/elect}). It runs the program, and ends
 * it in time when this process stands still or is gone. Orders and reports are lines; that script
 * says which.
 *
 * <p>Should the shell stand still, this process kills the program in time.
 */
final class Shell implements Hands {
  /** So long after the program was killed the shell has said that it is gone. */
  private static final Duration WORD = Duration.ofSeconds(2);

  private static final long POLL = 100;
  private static final Duration NEVER = Duration.ofDays(10_000);

  private final PrintStream orders;
  private final BufferedReader reports;
  private final Uptime uptime;
  private final Runnable onReport;

  /** What the shell has put into the program's environment. */
  private final String mark =
      "ZONEKEEPER_ELECT=" + System.getenv().getOrDefault("ZONEKEEPER_ELECT_MARK", "none");

  private State state = new NotYet();

  private final long pid = ProcessHandle.current().parent().map(ProcessHandle::pid).orElse(0L);

  private Optional<Remains> program = Optional.empty();
  private Optional<Path> files = Optional.empty();
  private Duration readyUntil = Duration.ZERO;
  private long term;
  private Duration kill = NEVER;
  private int unheard;
  private boolean endAsked;

  /**
   * The shell at the other end of two pipes.
   *
   * @param onReport told after each of its lines
   */
  Shell(PrintStream orders, BufferedReader reports, Uptime uptime, Runnable onReport) {
    this.orders = orders;
    this.reports = reports;
    this.uptime = uptime;
    this.onReport = onReport;
  }

  /** Begins to listen, and to look at the time. */
  void start() {
    Thread.ofPlatform().daemon().name("shell").start(this::listen);
    Thread.ofPlatform().daemon().name("deadline").start(this::keepTheTime);
  }

  /**
   * There is no program: files in that folder, and scripts, say who leads.
   *
   * @param deadline for how long after a renewal the files count
   */
  synchronized void beside(
      Optional<Path> folder,
      Duration deadline,
      Optional<String> onLead,
      Optional<String> onFollow) {
    files = folder;
    folder.ifPresent(path -> order("files " + path));
    order("deadline " + deadline.toMillis());
    onLead.ifPresent(script -> order("on-lead " + script));
    onFollow.ifPresent(script -> order("on-follow " + script));
    order("follow");
  }

  private void listen() {
    try {
      for (String line = reports.readLine(); line != null; line = reports.readLine()) {
        take(line.split(" ", -1));
        onReport.run();
      }
    } catch (IOException e) {
      // As at its end.
    }
    try {
      giveUp();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  private synchronized void take(String[] report) {
    switch (report[0]) {
      case "here" -> unheard--;
      case "began" -> program = Optional.of(new Remains(Long.parseLong(report[1]), pid, mark));
      case "running" -> state = new Running();
      case "ended" -> {
        state = new Ended(Integer.parseInt(report[1]), report[2].equals("itself"));
        program = Optional.empty();
        kill = NEVER;
        unheard += report.length > 3 ? 1 : 0;
      }
      case "stop" -> endAsked = true;
      default -> throw new IllegalStateException("no report: " + String.join(" ", report));
    }
    notifyAll();
  }

  private synchronized void keepTheTime() {
    try {
      while (true) {
        Duration left = kill.minus(uptime.now());
        if (left.isPositive()) {
          wait(left.toMillis() + 1);
        } else {
          killProgram();
          awaitWord();
        }
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  /** Both may have stood still, and the shell needs a moment. */
  private void awaitWord() throws InterruptedException {
    Duration until = uptime.now().plus(WORD);
    while (!(state instanceof Ended) && uptime.now().compareTo(until) < 0) {
      wait(POLL);
      if (!(state instanceof Ended)) {
        killProgram(); // a script may have begun its next step while it was killed
      }
    }
    if (!(state instanceof Ended)) {
      giveUp();
    }
  }

  /**
   * Nobody runs the program any more, or it would have said so. Who has much memory or many files
   * needs a while to be gone after it was killed, and nobody else may lead before.
   */
  private synchronized void giveUp() throws InterruptedException {
    kill = NEVER;
    endAsked = true;
    // A daemon that is between two of its lives at one look is there at the next.
    for (int look = 0; look < 2; look++) {
      while (killProgram()) {
        wait(POLL);
      }
    }
    if (term != 0 && !(state instanceof Ended) && files.isPresent()) {
      sayNothingIn(files.get());
    }
    state = new Ended(1, false);
    onReport.run();
  }

  /** A file that cannot be removed has to be old before another one leads. */
  private synchronized void sayNothingIn(Path folder) throws InterruptedException {
    for (String name : List.of("ready", "role")) {
      boolean _ = folder.resolve(name).toFile().delete();
    }
    Duration until = readyUntil;
    while (Files.exists(folder.resolve("ready")) && uptime.now().compareTo(until) < 0) {
      wait(POLL);
    }
  }

  /** Returns whether any of it was there. */
  private boolean killProgram() throws InterruptedException {
    return program.isPresent() && program.get().kill();
  }

  @Override
  public synchronized void lead(long newTerm, Duration end, Duration killAt) {
    if (newTerm != term) {
      term = newTerm;
      state = new NotYet();
    } else {
      program.ifPresent(Remains::takeNote);
    }
    if (!(state instanceof Ended)) {
      kill = killAt;
      readyUntil = end;
      notifyAll();
    }
    String running = state instanceof Running ? " running" : "";
    order("lead %d %d %d%s".formatted(newTerm, end.toMillis(), killAt.toMillis(), running));
  }

  @Override
  public synchronized void end(Duration within) {
    order("end " + within.toMillis());
  }

  /** Each is answered with "here". */
  private void order(String line) {
    unheard++;
    orders.println(line);
  }

  @Override
  public synchronized State state() {
    return state;
  }

  @Override
  public synchronized boolean answer() {
    return unheard <= 0;
  }

  @Override
  public synchronized boolean endAsked() {
    return endAsked;
  }
}
