package dev.zonekeeper.elect;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/** A real {@code zonekeeper elect}: the script, Java, and the program that they run. */
public final class Replica implements AutoCloseable {
  private final Process shell;
  private final Path output;

  private Replica(Process shell, Path output) {
    this.shell = shell;
    this.output = output;
  }

  /** The file that tells Java what to run. */
  static Path javaArguments(Path folder) throws IOException {
    Path java = folder.resolve("java.args");
    String classPath =
        System.getProperty("surefire.test.class.path", System.getProperty("java.class.path"));
    Files.writeString(
        java,
        """
        -XX:+UseSerialGC
        -XX:TieredStopAtLevel=1
        -Xshare:auto
        -Xmx32m
        -Dsun.net.httpserver.maxReqTime=5
        -XX:+ExitOnOutOfMemoryError
        -cp
        "%s"
        dev.zonekeeper.elect.Main
        """
            .formatted(classPath));
    return java;
  }

  /**
   * Starts one.
   *
   * @param folder for its output and Java's arguments
   */
  public static Replica start(
      Path folder, String name, Map<String, String> environment, List<String> arguments)
      throws IOException {
    return start(List.of(), folder, name, environment, arguments);
  }

  /** The same, by a command that goes before it. */
  static Replica start(
      List<String> by,
      Path folder,
      String name,
      Map<String, String> environment,
      List<String> arguments)
      throws IOException {
    Path java = javaArguments(folder);
    List<String> command = new ArrayList<>(by);
    // No shell can trap a signal that it was started to ignore, as by nohup.
    command.addAll(List.of("env", "--default-signal=HUP"));
    command.add(Path.of("../scripts/elect").toAbsolutePath().normalize().toString());
    command.add(Path.of(System.getProperty("java.home"), "bin/java").toString());
    command.add(java.toString());
    command.addAll(List.of("--name", name));
    command.addAll(arguments);
    Path output = folder.resolve(name + ".out");
    ProcessBuilder builder =
        new ProcessBuilder(command)
            .redirectErrorStream(true)
            .redirectOutput(ProcessBuilder.Redirect.appendTo(output.toFile()));
    builder.environment().putAll(environment);
    return new Replica(builder.start(), output);
  }

  public String output() {
    try {
      return Files.readString(output, StandardCharsets.UTF_8);
    } catch (IOException e) {
      return "";
    }
  }

  /** The process that decides. */
  public ProcessHandle java() {
    return shell
        .children()
        .filter(child -> child.info().command().orElse("").endsWith("/java"))
        .findFirst()
        .orElseThrow();
  }

  public ProcessHandle shell() {
    return shell.toHandle();
  }

  public static void signal(ProcessHandle process, String signal) throws IOException {
    new ProcessBuilder("kill", "-" + signal, Long.toString(process.pid())).start().onExit().join();
  }

  /** Its exit code, if it ends in that time. */
  public Optional<Integer> exit(long seconds) throws InterruptedException {
    return shell.waitFor(seconds, TimeUnit.SECONDS)
        ? Optional.of(shell.exitValue())
        : Optional.empty();
  }

  @Override
  public void close() {
    if (shell.isAlive()) {
      List<ProcessHandle> all = shell.descendants().toList();
      shell.destroyForcibly().onExit().join();
      all.forEach(ProcessHandle::destroyForcibly);
    }
  }
}
