package dev.zonekeeper.agent.named;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Clock;
import java.time.Duration;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * What had to go from among a member's zone files: each in a folder of its own, with the reason in
 * {@code reason.txt}. What removed zones have left is deleted in the end, for all members have the
 * same of it, and their disks would be full at the same time. All else stays until a person takes
 * it away.
 */
public final class Quarantine {
  private static final Logger LOG = LoggerFactory.getLogger(Quarantine.class);
  private static final Duration LOOK_EVERY = Duration.ofMinutes(10);
  private static final DateTimeFormatter STAMP =
      DateTimeFormatter.ofPattern("uuuuMMdd'T'HHmmss.SSS'Z'").withZone(ZoneOffset.UTC);

  /** File systems take 255 characters, and it may get a number. */
  private static final int LONGEST_NAME = 240;

  /** What a removed zone has left. */
  enum Left {
    /** What clients may have written, for somebody who did not mean the zone to go. */
    WRITTEN("removed-", Duration.ofDays(14)),
    /** The copy of a file that somebody has, perhaps one of many. */
    COPY("copy-", Duration.ofDays(1));

    private final String prefix;
    private final Duration kept;

    Left(String prefix, Duration kept) {
      this.prefix = prefix;
      this.kept = kept;
    }
  }

  private final Path root;
  private final Clock clock;

  /**
   * Makes nothing yet.
   *
   * @param clock names the folders, and says which are old
   */
  Quarantine(Path root, Clock clock) {
    this.root = root;
    this.clock = clock;
  }

  /**
   * Moves a zone's file and journal into a new folder. The file goes before its journal: a crash
   * between the two leaves a zone that is plainly empty, not an older one.
   *
   * @param zone its name, for people
   * @return the folder
   */
  Path take(Path file, String zone, String reason) throws IOException {
    return take("", file, zone, reason);
  }

  /** The same for what nobody will want back after some time. */
  Path take(Path file, Left left) throws IOException {
    return take(left.prefix, file, file.getFileName().toString(), "the zone was removed");
  }

  private Path take(String prefix, Path file, String zone, String reason) throws IOException {
    String name = prefix + STAMP.format(clock.instant()) + "-" + file.getFileName();
    Path folder = newFolder(name.substring(0, Math.min(name.length(), LONGEST_NAME)));
    Files.writeString(
        folder.resolve("reason.txt"),
        "zone %s%n%s%n%s%n".formatted(zone, clock.instant(), reason),
        StandardCharsets.UTF_8);
    move(file, folder);
    move(ZoneFiles.journal(file), folder);
    return folder;
  }

  private Path newFolder(String name) throws IOException {
    Files.createDirectories(root);
    Path folder = root.resolve(name);
    for (int i = 2; Files.exists(folder); i++) {
      folder = root.resolve(name + "-" + i);
    }
    return Files.createDirectory(folder);
  }

  private static void move(Path file, Path folder) throws IOException {
    if (Files.exists(file)) {
      Files.move(file, folder.resolve(file.getFileName()), StandardCopyOption.ATOMIC_MOVE);
    }
  }

  /** Deletes what is old, again and again, until interrupted. */
  public void run() throws InterruptedException {
    while (!Thread.interrupted()) {
      deleteOld();
      Thread.sleep(LOOK_EVERY);
    }
  }

  /** Deletes what removed zones have left long enough ago. */
  void deleteOld() {
    for (Path folder : list(root)) {
      if (Stream.of(Left.values()).anyMatch(left -> isOld(folder, left))) {
        list(folder).forEach(Quarantine::delete);
        delete(folder);
      }
    }
  }

  private boolean isOld(Path folder, Left left) {
    String name = folder.getFileName().toString();
    String oldest = left.prefix + STAMP.format(clock.instant().minus(left.kept));
    return name.startsWith(left.prefix) && name.compareTo(oldest) < 0;
  }

  private static List<Path> list(Path folder) {
    try (Stream<Path> files = Files.list(folder)) {
      return files.toList();
    } catch (IOException | UncheckedIOException e) {
      return List.of(); // there is none
    }
  }

  private static void delete(Path old) {
    try {
      Files.delete(old);
    } catch (IOException e) {
      LOG.warn("what a removed zone has left is not deleted: {}", e.toString());
    }
  }
}
