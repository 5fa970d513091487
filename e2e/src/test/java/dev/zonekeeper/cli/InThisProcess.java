package dev.zonekeeper.cli;

import dev.zonekeeper.control.ClusterFolder;
import dev.zonekeeper.control.OperationFailed;
import dev.zonekeeper.control.StatusReader;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.List;

/**
 * The command line without a JVM of its own. Tests give it hundreds of commands, and each start
 * would take a second of a processor from the cluster that is tested. Members are processes as
 * always.
 */
public final class InThisProcess {
  private InThisProcess() {}

  /**
   * Runs a command.
   *
   * @param build the folder that {@code zonekeeper --dist} names: agents are started from it
   * @return the exit code
   */
  public static int run(Path build, List<String> arguments, PrintStream out, PrintStream err) {
    System.setProperty(AgentLaunch.ARGUMENTS_PROPERTY, build.resolve("agent.args").toString());
    Terminal terminal =
        new Terminal(
            out,
            err,
            Main.stateFolder(System.getenv()),
            AgentLaunch.command(System.getenv()),
            InstantSource.system());
    return Main.run(terminal, arguments.toArray(String[]::new));
  }

  /** What {@code local status --json} prints of the cluster in a folder. */
  public static String status(Path dir) {
    try {
      return new StatusReader(new ClusterFolder(dir)).read().json().toString();
    } catch (IOException | OperationFailed e) {
      throw new AssertionError("no status of the cluster in " + dir + ": " + e.getMessage(), e);
    }
  }
}
