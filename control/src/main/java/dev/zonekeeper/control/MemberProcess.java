package dev.zonekeeper.control;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.ProcessBuilder.Redirect;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Stream;

/**
 * The two processes of a member, found through their pid files. A pid counts only while its command
 * line names this member's folder, or it has that open: pids are used again.
 */
public final class MemberProcess {
  /** How long a member may take to end in order. */
  public static final Duration GRACE = Duration.ofSeconds(30);

  /** How long a process that was killed may wait for a disk. */
  private static final Duration LAST_WAIT = Duration.ofSeconds(30);

  private static final long LOG_LIMIT_BYTES = 16 << 20;

  private final ClusterFolder.MemberFolder member;

  public MemberProcess(ClusterFolder.MemberFolder member) {
    this.member = member;
  }

  /** The agent's pid while it runs. */
  public OptionalLong agent() throws IOException {
    return running(member.agentPid());
  }

  /** {@code named}'s pid while it runs. */
  public OptionalLong named() throws IOException {
    return running(member.namedPid());
  }

  /** Starts the agent so that it outlives this process and its terminal. */
  public Process start(List<String> agentCommand) throws IOException {
    Files.createDirectories(member.run());
    Files.createDirectories(member.log().getParent());
    if (Files.exists(member.log()) && Files.size(member.log()) > LOG_LIMIT_BYTES) {
      Files.move(
          member.log(),
          member.log().resolveSibling("agent.log.1"),
          StandardCopyOption.REPLACE_EXISTING);
    }
    List<String> command = new ArrayList<>();
    if (Files.isExecutable(Path.of("/usr/bin/setsid"))) {
      command.add("/usr/bin/setsid");
    } else {
      command.addAll(List.of("/bin/sh", "-c", "trap '' HUP INT; exec \"$@\"", "sh"));
    }
    command.addAll(agentCommand);
    command.addAll(List.of("agent", "--config", member.agentFile().toString()));
    Process agent =
        new ProcessBuilder(command)
            .directory(member.root().toFile())
            .redirectInput(Redirect.from(Path.of("/dev/null").toFile()))
            .redirectErrorStream(true)
            .redirectOutput(Redirect.appendTo(member.log().toFile()))
            .start();
    Files.writeString(member.agentPid(), agent.pid() + "\n");
    return agent;
  }

  /**
   * Ends the agent, which ends its {@code named}: TERM, and after {@link #GRACE} KILL for both.
   *
   * @return whether it ended by itself
   */
  public boolean stop() throws IOException, OperationFailed {
    OptionalLong agent = agent();
    if (agent.isPresent()) {
      Signal.TERM.send(agent.getAsLong());
      Signal.CONT.send(agent.getAsLong());
    }
    boolean byItself = awaitEnd(agent, GRACE);
    killBoth();
    return byItself;
  }

  /**
   * Looks whether both have ended.
   *
   * @throws OperationFailed one has not, even after KILL
   */
  public void checkStopped() throws IOException, OperationFailed {
    if (agent().isPresent() || named().isPresent()) {
      throw OperationFailed.notDone(member.member() + " could not be stopped");
    }
  }

  /** Sends KILL to whatever of the two still runs and waits until it is gone. */
  public void killBoth() throws IOException, OperationFailed {
    for (Path pidFile : List.of(member.agentPid(), member.namedPid())) {
      OptionalLong pid = running(pidFile);
      if (pid.isPresent()) {
        Signal.KILL.send(pid.getAsLong());
        awaitKilled(pid);
      } else if (noted(pidFile).stream().anyMatch(MemberProcess::isEnding)) {
        awaitKilled(noted(pidFile));
      }
    }
  }

  /**
   * Waits until a process that was sent KILL is gone, for half a minute at most. On a busy machine
   * it looks alive for a while, and keeps its ports and locks.
   */
  public static void awaitKilled(OptionalLong pid) throws OperationFailed {
    awaitEnd(pid, LAST_WAIT);
  }

  /** The last line of the log, for a member that does not run; stack traces are left out. */
  public String lastWords() throws IOException {
    return LogFile.tail(member.log(), 100).reversed().stream()
        .filter(line -> !line.isBlank() && !Character.isWhitespace(line.charAt(0)))
        .findFirst()
        .map(line -> "the last it said: " + line)
        .orElse("it was never started");
  }

  private static boolean awaitEnd(OptionalLong pid, Duration atMost) throws OperationFailed {
    if (pid.isEmpty()) {
      return true;
    }
    long deadline = System.nanoTime() + atMost.toNanos();
    while (commandLine(pid.getAsLong()).isPresent() || isEnding(pid.getAsLong())) {
      if (System.nanoTime() > deadline) {
        return false;
      }
      Waiting.pause(Duration.ofMillis(50));
    }
    return true;
  }

  private OptionalLong running(Path pidFile) throws IOException {
    String root = member.root().toString();
    return noted(pidFile).stream()
        .filter(
            pid -> commandLine(pid).filter(line -> line.contains(root) || hasData(pid)).isPresent())
        .findAny();
  }

  /** An agent that was started by hand may name its folder in any way; it keeps the lock open. */
  private boolean hasData(long pid) {
    try (Stream<Path> open = Files.list(Path.of("/proc/" + pid + "/fd"))) {
      Path lock = member.data().resolve("lock").toRealPath();
      return open.anyMatch(link -> leadsTo(link, lock));
    } catch (IOException | UncheckedIOException notToBeSeen) {
      return false;
    }
  }

  private static boolean leadsTo(Path link, Path file) {
    try {
      return Files.readSymbolicLink(link).equals(file);
    } catch (IOException closed) {
      return false;
    }
  }

  private static OptionalLong noted(Path pidFile) throws IOException {
    try {
      String text = Files.readString(pidFile).strip();
      return text.matches("[0-9]{1,10}")
          ? OptionalLong.of(Long.parseLong(text))
          : OptionalLong.empty();
    } catch (NoSuchFileException none) {
      return OptionalLong.empty();
    }
  }

  /**
   * Whether its first thread has ended and another has not. One that waits for a disk does so even
   * after KILL, and until then the process has all its ports and locks.
   */
  private static boolean isEnding(long pid) {
    try (Stream<Path> threads = Files.list(Path.of("/proc/" + pid + "/task"))) {
      return commandLine(pid).isEmpty() && threads.count() > 1;
    } catch (IOException | UncheckedIOException gone) {
      return false;
    }
  }

  /** The command line of a process that runs; a zombie has none. */
  private static Optional<String> commandLine(long pid) {
    Path proc = Path.of("/proc/" + pid + "/cmdline");
    if (Files.isDirectory(Path.of("/proc/self"))) {
      try {
        String line = new String(Files.readAllBytes(proc), StandardCharsets.UTF_8);
        return line.isEmpty() ? Optional.empty() : Optional.of(line);
      } catch (IOException gone) {
        return Optional.empty();
      }
    }
    return ProcessHandle.of(pid)
        .filter(ProcessHandle::isAlive)
        .flatMap(process -> process.info().commandLine());
  }
}
