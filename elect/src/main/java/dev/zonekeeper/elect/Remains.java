package dev.zonekeeper.elect;

import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * A program and all that has come of it, for when the shell does not end them. They are known by
 * their process group, their environment and their descent: who changes one mostly keeps another.
 */
final class Remains {
  private static final long STOP_MILLIS = 200;
  private static final int STOPS = 2;
  private static final boolean HAS_LISTS = Files.exists(Path.of("/proc/thread-self/children"));

  /** The program's number, which its process group has, too. */
  private final long program;

  private final long began;
  private final long shell;
  private final String mark;

  /** A child with a session of its own and an empty environment is known while it has parents. */
  private final Set<ProcessHandle> seen = new HashSet<>();

  private final Set<ProcessHandle> stopped = new HashSet<>();

  /**
   * What proc_pid_stat(5) says of a process.
   *
   * @param since when it was started, in ticks since the machine was
   */
  private record Stat(
      ProcessHandle process, boolean isStopped, long parent, long group, long since) {
    /** Empty: it is gone, or only its parent has not asked for its end. */
    static Optional<Stat> of(ProcessHandle process) {
      String line = read(process, "stat");
      String[] words = line.substring(line.lastIndexOf(')') + 1).strip().split(" ", -1);
      if (words.length < 20 || (words[0].equals("Z") && Integer.parseInt(words[17]) <= 1)) {
        return Optional.empty();
      }
      return Optional.of(
          new Stat(
              process,
              words[0].equalsIgnoreCase("T"),
              Long.parseLong(words[1]),
              Long.parseLong(words[2]),
              Long.parseLong(words[19])));
    }

    static Optional<Stat> of(long pid) {
      return ProcessHandle.of(pid).flatMap(Stat::of);
    }
  }

  /**
   * @param mark what the shell has put into the program's environment
   */
  Remains(long program, long shell, String mark) {
    this.program = program;
    this.began = Stat.of(program).map(Stat::since).orElse(Long.MAX_VALUE);
    this.shell = shell;
    this.mark = mark;
  }

  /** Remembers the program's descendants of now. */
  void takeNote() {
    seen.removeIf(each -> !each.isAlive());
    Stat.of(program)
        .filter(this::isOfProgram)
        .ifPresent(found -> descendants(found.process).forEach(seen::add));
  }

  /**
   * By the kernel's lists of children, where it has them: there may be thousands of other
   * processes.
   */
  private static Stream<ProcessHandle> descendants(ProcessHandle of) {
    if (!HAS_LISTS) {
      return of.descendants();
    }
    List<ProcessHandle> found = new ArrayList<>(children(of));
    for (int next = 0; next < found.size(); next++) { // they may be deeper than the stack is
      found.addAll(children(found.get(next)));
    }
    return found.stream();
  }

  private static List<ProcessHandle> children(ProcessHandle of) {
    return numbersIn("/proc/" + of.pid() + "/task")
        .flatMap(task -> Stream.of(read(of, "task/" + task + "/children").split(" ")))
        .filter(pid -> !pid.isEmpty())
        .flatMap(pid -> ProcessHandle.of(Long.parseLong(pid)).stream())
        .toList();
  }

  /** Java's own list of processes is made again and again for as long as they become more. */
  private static Stream<Long> numbersIn(String folder) {
    return Stream.of(Objects.requireNonNullElse(new File(folder).list(), new String[0]))
        .filter(name -> Character.isDigit(name.charAt(0)))
        .map(Long::valueOf);
  }

  /** Kills all of it, and returns whether any was there. */
  boolean kill() throws InterruptedException {
    if (stopped.isEmpty()) {
      stop(
          Stream.concat(
              Stream.of(-program),
              seen.stream().filter(ProcessHandle::isAlive).map(ProcessHandle::pid)));
    }
    List<ProcessHandle> all = all();
    for (int left = STOPS; left > 0 && stopped.addAll(all); left--) {
      seen.addAll(all);
      stop(all.stream().map(ProcessHandle::pid));
      all = all();
    }
    seen.addAll(all);
    all.forEach(ProcessHandle::destroyForcibly);
    return !all.isEmpty();
  }

  /** Or they start others while they are looked at. Java knows no such signal. */
  private static void stop(Stream<Long> pids) throws InterruptedException {
    List<String> command =
        new ArrayList<>(List.of("bash", "-c", "kill -STOP -- \"$@\" 2>&-", "bash"));
    pids.map(String::valueOf).forEach(command::add);
    try {
      boolean _ = new ProcessBuilder(command).start().waitFor(STOP_MILLIS, TimeUnit.MILLISECONDS);
    } catch (IOException | OutOfMemoryError noMoreProcesses) {
      // Then the program cannot start any, either.
    }
  }

  /** Each process is looked at once: there may be thousands, and there is a second. */
  private List<ProcessHandle> all() {
    Map<Long, List<Stat>> children = new HashMap<>();
    Deque<Stat> next = new ArrayDeque<>();
    // A container's first process is given all orphans. While it runs, some children are its own.
    boolean shellStands = Stat.of(shell).filter(Stat::isStopped).isPresent();
    for (Stat each :
        numbersIn("/proc")
            .map(pid -> Stat.of(pid.longValue()))
            .flatMap(Optional::stream)
            .toList()) {
      if (isOfProgram(each) || (shellStands && each.parent == shell && each.since >= began)) {
        next.add(each);
      } else {
        children.computeIfAbsent(each.parent, _ -> new ArrayList<>()).add(each);
      }
    }
    List<ProcessHandle> all = new ArrayList<>();
    while (!next.isEmpty()) {
      ProcessHandle found = next.remove().process;
      all.add(found);
      next.addAll(Objects.requireNonNullElse(children.remove(found.pid()), List.of()));
    }
    return all;
  }

  private boolean isOfProgram(Stat stat) {
    return stat.group == program
        || seen.contains(stat.process)
        || ("\0" + read(stat.process, "environ")).contains("\0" + mark + "\0");
  }

  private static String read(ProcessHandle process, String file) {
    try {
      return Files.readString(
          Path.of("/proc", Long.toString(process.pid()), file), StandardCharsets.ISO_8859_1);
    } catch (IOException goneOrNotOurs) {
      return "";
    }
  }
}
