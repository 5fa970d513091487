package dev.zonekeeper.cli;

import dev.zonekeeper.control.OperationFailed;
import java.io.IOException;
import java.io.PrintStream;
import java.lang.reflect.Constructor;
import java.nio.charset.StandardCharsets;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileSystemException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;

/** The one executable: {@code zonekeeper}. */
@Command(
    name = "zonekeeper",
    mixinStandardHelpOptions = true,
    version = "zonekeeper " + Main.VERSION,
    description = "BIND 9, highly available for writes: no acknowledged update is lost.",
    synopsisSubcommandLabel = "COMMAND")
public final class Main {
  /** The version of this program. */
  static final String VERSION = "0.1.0-SNAPSHOT";

  /** Exit code when nothing was changed: wrong input, or the cluster is not in a state to do it. */
  private static final int REFUSED = 2;

  /** Exit code for what was begun and is not done in time; it may still come to pass. */
  private static final int NOT_DONE = 1;

  /** Exit code for a defect of this program. */
  private static final int DEFECT = 70;

  /** How many platform threads carry virtual ones: one for each processor, unless it is set. */
  private static final String CARRIERS = "jdk.virtualThreadScheduler.parallelism";

  /**
   * A virtual thread that waits for a class which another one initializes keeps its carrier. With
   * two processors two such threads may have them all, and none is left for what they wait for: the
   * program hangs for good. It was seen at the start of an agent on a busy node.
   */
  private static final int LEAST_CARRIERS = 8;

  private Main() {}

  /** Runs one command and ends the process with its exit code: 0 done, 2 refused, 1 not done. */
  public static void main(String[] args) {
    Locale.setDefault(Locale.ROOT); // named reads no numbers in the digits of some languages
    if (System.getProperty(CARRIERS) == null
        && Runtime.getRuntime().availableProcessors() < LEAST_CARRIERS) {
      System.setProperty(CARRIERS, Integer.toString(LEAST_CARRIERS));
    }
    int exitCode = run(terminal(), args);
    if (exitCode != 0) {
      System.exit(exitCode);
    }
  }

  static int run(Terminal terminal, String... args) {
    Optional<AgentCommand> agent = AgentCommand.asUsual(args);
    if (agent.isEmpty()) {
      return commandLine(terminal, args).execute(args);
    }
    try {
      return agent.get().call();
    } catch (Exception failure) {
      return fail(terminal, failure);
    }
  }

  /** What parses these arguments; without any, it knows all commands. */
  static CommandLine commandLine(Terminal terminal, String... args) {
    Commands commands = new Commands(terminal);
    CommandSpec spec = CommandSpec.forAnnotatedObject(new Main(), commands);
    for (Class<?> command : needed(args)) {
      CommandSpec one = CommandSpec.forAnnotatedObject(command, commands);
      spec.addSubcommand(one.name(), one);
    }
    CommandLine line = new CommandLine(spec, commands);
    line.setOut(new java.io.PrintWriter(terminal.out(), true, StandardCharsets.UTF_8));
    line.setErr(new java.io.PrintWriter(terminal.err(), true, StandardCharsets.UTF_8));
    line.setCaseInsensitiveEnumValuesAllowed(true);
    line.setParameterExceptionHandler((wrong, given) -> refuse(terminal, wrong));
    line.setExecutionExceptionHandler((failure, command, parsed) -> fail(terminal, failure));
    return line;
  }

  /** Who names a command needs none of the others, and all of them double the time of a start. */
  private static List<Class<?>> needed(String... args) {
    List<Class<?>> all =
        List.of(
            LocalCommand.class,
            ZoneCommand.class,
            KeyCommand.class,
            MemberCommand.class,
            StatusCommand.class,
            SwitchoverCommand.class,
            FailoverCommand.class,
            AgentCommand.class,
            ElectCommand.class,
            OperatorCommand.class,
            BenchCommand.class,
            CampaignCommand.class);
    return all.stream()
        .filter(command ->
            args.length > 0 && command.getAnnotation(Command.class).name().equals(args[0]))
        .filter(Main::isHere)
        .findFirst()
        .<List<Class<?>>>map(List::of)
        .orElseGet(() -> all.stream().filter(Main::isHere).toList());
  }

  /** The container image goes without what tries clusters out. */
  private static boolean isHere(Class<?> command) {
    return !Set.of(BenchCommand.class, CampaignCommand.class).contains(command)
        || Main.class.getResource("/dev/zonekeeper/lab/Launcher.class") != null;
  }

  private static Terminal terminal() {
    return new Terminal(
        new PrintStream(System.out, true, StandardCharsets.UTF_8),
        new PrintStream(System.err, true, StandardCharsets.UTF_8),
        stateFolder(System.getenv()),
        AgentLaunch.command(System.getenv()),
        InstantSource.system());
  }

  /** By the XDG base directory specification. */
  static Path stateFolder(Map<String, String> environment) {
    String state = environment.getOrDefault("XDG_STATE_HOME", "");
    String home = environment.getOrDefault("HOME", System.getProperty("user.home"));
    Path base = state.isBlank() ? Path.of(home, ".local", "state") : Path.of(state);
    return base.resolve("zonekeeper").resolve("local");
  }

  private static int refuse(Terminal terminal, ParameterException wrong) {
    String command = wrong.getCommandLine().getCommandSpec().qualifiedName();
    String message = wrong.getMessage().lines().findFirst().orElse("wrong arguments");
    terminal.say("zonekeeper: " + message + "; see: " + command + " --help");
    return REFUSED;
  }

  private static int fail(Terminal terminal, Exception failure) {
    return switch (failure) {
      case OperationFailed failed -> {
        terminal.say("zonekeeper: " + failed.getMessage());
        yield switch (failed.outcome()) {
          case REFUSED -> REFUSED;
          case NOT_DONE -> NOT_DONE;
        };
      }
      case IOException io -> {
        terminal.say("zonekeeper: " + words(io));
        yield REFUSED;
      }
      default -> {
        terminal.say("zonekeeper: this is a defect of the program, please report it:");
        failure.printStackTrace(terminal.err());
        yield DEFECT;
      }
    };
  }

  static String words(IOException failure) {
    return switch (failure) {
      case AccessDeniedException denied -> files(denied) + ": permission denied";
      case NoSuchFileException none -> files(none) + ": no such file";
      case FileSystemException other ->
          files(other) + ": " + (other.getReason() == null ? "failed" : other.getReason());
      default -> failure.getMessage() == null ? failure.toString() : failure.getMessage();
    };
  }

  /** Of a copy or a move both: the disk that is full is the second one's. */
  private static String files(FileSystemException failure) {
    return failure.getOtherFile() == null
        ? failure.getFile()
        : "from %s to %s".formatted(failure.getFile(), failure.getOtherFile());
  }

  /** Commands take the terminal in their constructor. */
  private record Commands(Terminal terminal) implements CommandLine.IFactory {
    @Override
    public <K> K create(Class<K> type) throws Exception {
      for (Constructor<?> constructor : type.getDeclaredConstructors()) {
        if (List.of(constructor.getParameterTypes()).equals(List.of(Terminal.class))) {
          return type.cast(constructor.newInstance(terminal));
        }
      }
      return CommandLine.defaultFactory().create(type);
    }
  }
}
