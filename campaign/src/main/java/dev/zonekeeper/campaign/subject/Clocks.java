package dev.zonekeeper.campaign.subject;

import dev.zonekeeper.campaign.fault.Injection;
import dev.zonekeeper.cluster.config.AtomicFile;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;

/**
 * A time of day of its own for each seat, by libfaketime; the machine's clock is not touched. As on
 * a machine whose clock is set, the monotonic one goes on as it did.
 *
 * @param library libfaketime, in its form for programs with threads
 * @param folder for a file for each seat, which says by how much its clock is wrong
 */
record Clocks(Path library, Path folder) {
  /** Within and beyond what a lease lasts, and the fudge of TSIG (RFC 8945); and far beyond. */
  private static final List<Duration> JUMPS =
      List.of(
          Duration.ofSeconds(2),
          Duration.ofSeconds(20),
          Duration.ofMinutes(4),
          Duration.ofHours(1),
          Duration.ofDays(400));

  /** Empty where the library is not installed. */
  static Optional<Clocks> in(Path folder) throws IOException {
    try (Stream<Path> libraries = Files.list(Path.of("/usr/lib"))) {
      return Stream.concat(Stream.of(Path.of("/usr/lib"), Path.of("/usr/lib64")), libraries)
          .map(place -> place.resolve("faketime").resolve("libfaketimeMT.so.1"))
          .filter(Files::exists)
          .findFirst()
          .map(library -> new Clocks(library, folder));
    }
  }

  /** What the command begins with that starts a member. */
  List<String> of(Member member) throws IOException {
    if (!Files.exists(file(member))) {
      set(member, Duration.ZERO);
    }
    return List.of(
        "env",
        // With the malloc of jemalloc, which BIND has, each would wait for the other to begin.
        "LD_PRELOAD=" + library + ":libc.so.6",
        "FAKETIME_TIMESTAMP_FILE=" + file(member),
        "FAKETIME_CACHE_DURATION=1",
        "FAKETIME_DONT_FAKE_MONOTONIC=1",
        "FAKETIME_FORCE_MONOTONIC_FIX=0",
        "NO_FAKE_STAT=1");
  }

  /** Puts a member's clock forward or back, and right again. */
  Injection jump(Member member, RandomGenerator random) throws IOException {
    Duration by =
        JUMPS.get(random.nextInt(JUMPS.size())).multipliedBy(random.nextBoolean() ? 1 : -1);
    set(member, by);
    return new Injection(
        "%s, by %+d s".formatted(member.shown(), by.toSeconds()), () -> set(member, Duration.ZERO));
  }

  private void set(Member member, Duration wrongBy) throws IOException {
    AtomicFile.write(
        file(member),
        "%+d\n".formatted(wrongBy.toSeconds()).getBytes(StandardCharsets.UTF_8),
        "rw-r--r--");
  }

  private Path file(Member member) {
    return folder.resolve(member.seat() + ".clock");
  }
}
