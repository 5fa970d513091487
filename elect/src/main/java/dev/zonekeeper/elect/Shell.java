package dev.zonekeeper.elect;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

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

  /** The program's number, which its process group has, too; 0: there is none. */
  private long program;

  /**
   * What was seen to come of the program: a child that has a session of its own and an empty
   * environment is known by its descent alone.
   */
  private final Set<ProcessHandle> descendants = new HashSet<>();

  private Optional<Path> files = Optional.empty();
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
      case "began" -> program = Long.parseLong(report[1]);
      case "running" -> state = new Running();
      case "ended" -> {
        state = new Ended(Integer.parseInt(report[1]), report[2].equals("itself"));
        program = 0;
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
    while (killProgram()) {
      wait(POLL);
    }
    if (term != 0 && !(state instanceof Ended)) {
      files.ifPresent(Shell::sayNothingIn);
    }
    state = new Ended(1, false);
    onReport.run();
  }

  private static void sayNothingIn(Path folder) {
    for (String name : List.of("ready", "role")) {
      boolean _ = folder.resolve(name).toFile().delete();
    }
  }

  /**
   * The program first, or it replaces those that are gone; then all that came of it. Returns
   * whether any of it was there.
   */
  private boolean killProgram() {
    if (program == 0) {
      return false;
    }
    takeNote();
    ProcessHandle.of(program).filter(this::isOfProgram).ifPresent(ProcessHandle::destroyForcibly);
    ProcessHandle.allProcesses()
        .filter(this::isOfProgram)
        .forEach(each -> each.descendants().forEach(descendants::add));
    List<ProcessHandle> remains =
        ProcessHandle.allProcesses()
            .filter(each -> isOfProgram(each) || (descendants.contains(each) && isThere(each)))
            .toList();
    remains.forEach(ProcessHandle::destroyForcibly);
    return !remains.isEmpty();
  }

  private void takeNote() {
    descendants.removeIf(each -> !each.isAlive());
    ProcessHandle.of(program)
        .filter(this::isOfProgram)
        .ifPresent(found -> found.descendants().forEach(descendants::add));
  }

  /** Else only its parent has not asked for its end. */
  private static boolean isThere(ProcessHandle process) {
    try {
      String[] stat = stat(process);
      return !stat[0].equals("Z") || Integer.parseInt(stat[17]) > 1;
    } catch (IOException gone) {
      return false;
    }
  }

  /** From the state on (proc_pid_stat(5)): state, parent, process group, and the rest. */
  private static String[] stat(ProcessHandle process) throws IOException {
    String stat =
        Files.readString(
            Path.of("/proc", Long.toString(process.pid()), "stat"), StandardCharsets.ISO_8859_1);
    return stat.substring(stat.lastIndexOf(')') + 1).strip().split(" ");
  }

  /**
   * It has the program's number as its process group, or the shell's in its environment: who
   * changes one of them mostly keeps the other.
   */
  private boolean isOfProgram(ProcessHandle process) {
    Path environment = Path.of("/proc", Long.toString(process.pid()), "environ");
    try {
      return isThere(process)
          && (stat(process)[2].equals(Long.toString(program))
              || Files.readString(environment, StandardCharsets.ISO_8859_1).contains(mark));
    } catch (IOException goneOrNotOurs) {
      return false;
    }
  }

  @Override
  public synchronized void lead(long newTerm, Duration end, Duration killAt) {
    if (newTerm != term) {
      term = newTerm;
      state = new NotYet();
      descendants.clear();
    } else if (program != 0) {
      takeNote();
    }
    if (!(state instanceof Ended)) {
      kill = killAt;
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
