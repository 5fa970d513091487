package dev.zonekeeper.agent.named;

import java.io.BufferedReader;
import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import org.xbill.DNS.Name;

/** Loads a zone as named would, but by {@code named-checkzone}, which holds up nobody. */
final class CheckZone {
  /** A try that gets less of a processor than one part in so many is given up, too. */
  private static final int LEAST_SHARE = 10;

  private static final Duration LOOK_EVERY = Duration.ofMillis(100);
  private static final String AS_A_PRIMARY = "-kfail";

  /** Warnings, and what is said after any error. */
  private static final Pattern NO_REASON =
      Pattern.compile(
          "ignoring out-of-zone data|TTL set to prior TTL|loading from master file|not loaded due to");

  enum End {
    DONE,
    FAILED,
    GIVEN_UP
  }

  /** How one went, and its processor time, to 0.1 s. */
  record Try(End end, Duration taken) {}

  private final Path program;

  CheckZone(NamedTools tools) {
    this.program = tools.checkzone();
  }

  /**
   * With its journal: the processor time, to 0.1 s. It is given up when that is more than the most.
   */
  Duration timeToLoad(Name zone, Path file, Duration most)
      throws IOException, InterruptedException {
    return run(command(zone, file, "-q", "-j").redirectOutput(Redirect.DISCARD), most).taken();
  }

  /** Loads it as a primary. */
  Try load(Name zone, Path file, Duration most) throws IOException, InterruptedException {
    return run(command(zone, file, AS_A_PRIMARY, "-q").redirectOutput(Redirect.DISCARD), most);
  }

  /** Loads it as a primary, and writes it as named does. */
  Try write(Name zone, Path file, Duration most, Path to) throws IOException, InterruptedException {
    return run(command(zone, file, AS_A_PRIMARY, "-q", "-D").redirectOutput(to.toFile()), most);
  }

  /** Why a primary does not load it; empty if it does. Blocks for as long as that takes. */
  Optional<String> complaint(Name zone, Path file) throws IOException, InterruptedException {
    Process loading = command(zone, file, AS_A_PRIMARY).redirectErrorStream(true).start();
    try (BufferedReader said = loading.inputReader(StandardCharsets.ISO_8859_1)) {
      String last =
          said.lines()
              .filter(line -> !NO_REASON.matcher(line).find())
              .reduce("errors", (_, next) -> next)
              .replaceFirst(".*?" + Pattern.quote(file + ":"), "line ");
      return loading.waitFor() == 0 ? Optional.empty() : Optional.of(last);
    } finally {
      loading.destroyForcibly();
    }
  }

  private static Try run(ProcessBuilder command, Duration most)
      throws IOException, InterruptedException {
    long deadline = System.nanoTime() + most.multipliedBy(LEAST_SHARE).toNanos();
    Process loading = command.start();
    try {
      Duration taken = Duration.ZERO;
      while (!loading.waitFor(LOOK_EVERY)) {
        taken = loading.info().totalCpuDuration().orElse(taken);
        if (taken.compareTo(most) > 0 || System.nanoTime() - deadline > 0) {
          return new Try(End.GIVEN_UP, taken);
        }
      }
      return new Try(loading.exitValue() == 0 ? End.DONE : End.FAILED, taken);
    } finally {
      loading.destroyForcibly();
    }
  }

  private ProcessBuilder command(Name zone, Path file, String... options) {
    List<String> words = new ArrayList<>(List.of(program.toString()));
    words.addAll(List.of("-inone", "-rignore", "-Tignore", "-mignore", "-Wignore")); // as named
    words.addAll(List.of(options));
    words.addAll(List.of("--", zone.toString(), file.toString()));
    return new ProcessBuilder(words).redirectError(Redirect.DISCARD);
  }
}
