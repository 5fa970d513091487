package dev.zonekeeper.campaign.subject;

import dev.zonekeeper.campaign.check.Anomaly;
import dev.zonekeeper.campaign.fault.FaultKind;
import dev.zonekeeper.campaign.fault.Injection;
import dev.zonekeeper.lab.Launcher;
import dev.zonekeeper.lab.Program;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.random.RandomGenerator;

/**
 * Three replicas of {@code zonekeeper elect} around a program that tells when it is not alone. They
 * are started for the first fault that is about them.
 */
final class ElectedProgram {
  private static final List<String> REPLICAS = List.of("elect-0", "elect-1", "elect-2");
  private static final List<String> TIMES =
      List.of("--lease-duration", "7", "--renew-deadline", "3", "--retry-period", "1");
  private static final Duration SOMEBODY_LEADS = Duration.ofSeconds(60);
  private static final Duration ENDS = Duration.ofSeconds(30);
  private static final Duration LOOK_AGAIN = Duration.ofMillis(200);
  private static final int LEADER_PERCENT = 75;
  private static final int LAST_LINES = 5;

  /** The kernel keeps the lock for as long as the program is there, or its child. */
  private static final String PROGRAM =
      """
      exec 9>lock
      flock -n 9 && how=alone || how=second
      echo "$(date -u +%FT%T.%3NZ) $how $0 $$" >>programs.log
      sleep infinity & wait
      """;

  private final Launcher launcher;
  private final Path folder;
  private final Map<String, Process> replicas = new ConcurrentHashMap<>();
  private boolean isHurt;

  /** A line that a program has written at its start. */
  private record Start(String line, boolean wasAlone, String replica, long pid) {
    static Start of(String line) {
      String[] words = line.split(" ", -1);
      return new Start(line, words[1].equals("alone"), words[2], Long.parseLong(words[3]));
    }
  }

  ElectedProgram(Launcher launcher, Path folder) {
    this.launcher = launcher;
    this.folder = folder;
  }

  /** To the shell or to Java, never to both: for that docs/elect-limits.md promises less. */
  Optional<Injection> inject(FaultKind kind, RandomGenerator random)
      throws IOException, InterruptedException {
    if (replicas.isEmpty()) {
      startAll();
      var _ = awaitLeader();
    }
    Optional<String> leader = leader();
    String drawn = REPLICAS.get(random.nextInt(REPLICAS.size()));
    String name = random.nextInt(100) < LEADER_PERCENT ? leader.orElse(drawn) : drawn;
    boolean isJava = kind != FaultKind.ELECT_TERMINATE && random.nextBoolean();
    Process shell = replicas.get(name);
    Optional<ProcessHandle> victim = isJava ? java(shell) : Optional.of(shell.toHandle());
    if (isHurt || victim.filter(ProcessHandle::isAlive).isEmpty()) {
      return Optional.empty();
    }
    long pid = victim.get().pid();
    Program.signal(signal(kind), pid);
    isHurt = true;
    return Optional.of(
        new Injection(
            "%s of %s%s"
                .formatted(
                    isJava ? "Java" : "the shell",
                    name,
                    leader.equals(Optional.of(name)) ? " (leader)" : ""),
            () -> {
              isHurt = false;
              if (kind == FaultKind.ELECT_STOP) {
                Program.signal("CONT", pid);
              } else {
                var _ = shell.waitFor(ENDS.toMillis(), TimeUnit.MILLISECONDS);
              }
              startAll();
            }));
  }

  private static String signal(FaultKind kind) {
    return switch (kind) {
      case ELECT_KILL -> "KILL";
      case ELECT_STOP -> "STOP";
      default -> "TERM";
    };
  }

  private static Optional<ProcessHandle> java(Process shell) {
    return shell
        .children()
        .filter(child -> child.info().command().orElse("").endsWith("/java"))
        .findFirst();
  }

  /** Those that do not run. */
  private void startAll() throws IOException {
    Files.createDirectories(folder);
    for (String name : REPLICAS) {
      if (!replicas.containsKey(name) || !replicas.get(name).isAlive()) {
        List<String> arguments =
            new ArrayList<>(
                List.of(
                    "elect", "--name", name, "--lease-file", folder.resolve("lease").toString()));
        arguments.addAll(TIMES);
        arguments.addAll(List.of("--", "bash", "-c", PROGRAM, name));
        replicas.put(
            name,
            new ProcessBuilder(launcher.command(arguments))
                .directory(folder.toFile())
                .redirectErrorStream(true)
                .redirectOutput(
                    ProcessBuilder.Redirect.appendTo(folder.resolve(name + ".log").toFile()))
                .start());
      }
    }
  }

  private List<Start> starts() throws IOException {
    Path log = folder.resolve("programs.log");
    return Files.exists(log) ? Files.readAllLines(log).stream().map(Start::of).toList() : List.of();
  }

  /** The replica whose program runs. */
  private Optional<String> leader() throws IOException {
    return starts().reversed().stream()
        .findFirst()
        .filter(last -> ProcessHandle.of(last.pid).isPresent())
        .map(Start::replica);
  }

  private boolean awaitLeader() throws IOException, InterruptedException {
    long deadline = System.nanoTime() + SOMEBODY_LEADS.toNanos();
    while (leader().isEmpty()) {
      if (System.nanoTime() - deadline > 0) {
        return false;
      }
      startAll();
      Thread.sleep(LOOK_AGAIN);
    }
    return true;
  }

  /** When all faults are undone: programs that began beside another one, or none that runs. */
  List<Anomaly> judge() throws IOException, InterruptedException {
    List<Anomaly> anomalies = new ArrayList<>();
    if (!replicas.isEmpty() && !awaitLeader()) {
      anomalies.add(
          new Anomaly(
              "elect",
              "no program runs %d s after the last fault".formatted(SOMEBODY_LEADS.toSeconds()),
              List.of()));
    }
    List<Start> all = starts();
    for (int i = 0; i < all.size(); i++) {
      if (!all.get(i).wasAlone) {
        anomalies.add(
            new Anomaly(
                all.get(i).replica,
                "its program began while another one was there",
                all.subList(Math.max(0, i - LAST_LINES), i + 1).stream()
                    .map(Start::line)
                    .toList()));
      }
    }
    return anomalies;
  }

  /** Ends them, and their programs. */
  void down() {
    for (Process shell : replicas.values()) {
      List<ProcessHandle> children = shell.descendants().toList();
      shell.destroyForcibly();
      children.forEach(ProcessHandle::destroyForcibly);
    }
  }
}
