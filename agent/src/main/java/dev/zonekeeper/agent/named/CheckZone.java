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
import org.xbill.DNS.Name;

/** Loads a zone as named would, but by {@code named-checkzone}, which holds up nobody. */
final class CheckZone {
  /** A try that gets less of a processor than one part in so many is ended, and tells nothing. */
  private static final int LEAST_SHARE = 10;

  private static final Duration LOOK_EVERY = Duration.ofMillis(100);

  /** A record's type, and its data as in a zone file. */
  record Data(String type, String text) {}

  private final Path program;

  CheckZone(NamedTools tools) {
    this.program = tools.checkzone();
  }

  /** The processor time, to 0.1 s. It is given up when that is more than the most. */
  Duration timeToLoad(Name zone, Path file, Duration most)
      throws IOException, InterruptedException {
    long deadline = System.nanoTime() + most.multipliedBy(LEAST_SHARE).toNanos();
    Process loading = command(zone, file, "-q").redirectOutput(Redirect.DISCARD).start();
    try {
      Duration taken = Duration.ZERO;
      while (taken.compareTo(most) <= 0
          && !loading.waitFor(LOOK_EVERY)
          && System.nanoTime() - deadline < 0) {
        taken = loading.info().totalCpuDuration().orElse(taken);
      }
      return taken;
    } finally {
      loading.destroyForcibly();
    }
  }

  /** The records at the apex; none if the zone does not load. Blocks until it is loaded. */
  List<Data> apex(Name zone, Path file) throws IOException {
    Process writing = command(zone, file, "-q", "-D").start();
    try (BufferedReader lines = writing.inputReader(StandardCharsets.ISO_8859_1)) {
      List<Data> records = new ArrayList<>();
      for (String line = lines.readLine(); line != null; line = lines.readLine()) {
        String[] fields = line.split("\\s+", 5); // owner, TTL, class, type, data
        if (fields.length == 5 && !line.startsWith(";")) {
          if (!Name.fromString(fields[0]).equals(zone)) {
            break;
          }
          records.add(new Data(fields[3], fields[4]));
        }
      }
      return records;
    } finally {
      writing.destroyForcibly();
    }
  }

  /** What named would say of the first bad name, if it had written the zone and loaded it again. */
  Optional<String> badNameWhenWritten(Name zone, Path file) throws IOException {
    List<Process> both =
        ProcessBuilder.startPipeline(
            List.of(
                command(zone, file, "-q", "-D"),
                command(zone, Path.of("/dev/stdin"), "-kfail").redirectErrorStream(true)));
    try (BufferedReader said = both.getLast().inputReader(StandardCharsets.ISO_8859_1)) {
      return said.lines()
          .filter(line -> line.endsWith("(check-names)"))
          .findFirst()
          .map(line -> line.replaceFirst(".*/dev/stdin:\\d+: ", ""));
    } finally {
      both.forEach(Process::destroyForcibly);
    }
  }

  private ProcessBuilder command(Name zone, Path file, String... options) {
    List<String> words = new ArrayList<>(List.of(program.toString(), "-j"));
    words.addAll(List.of("-inone", "-rignore", "-Tignore")); // as named is told
    words.addAll(List.of(options));
    words.addAll(List.of("--", zone.toString(), file.toString()));
    return new ProcessBuilder(words).redirectError(Redirect.DISCARD);
  }
}
