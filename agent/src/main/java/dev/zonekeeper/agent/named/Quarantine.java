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
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.SequencedMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * What had to go from among a member's zone files: each in a folder of its own, with the reason in
 * {@code reason.txt}. What removed zones have left is deleted in the end, and sooner where room is
 * short, for all members have the same of it, and their disks would be full at the same time. All
 * else stays until a person takes it away.
 */
public final class Quarantine {
  private static final Logger LOG = LoggerFactory.getLogger(Quarantine.class);
  private static final Duration LOOK_EVERY = Duration.ofSeconds(2);

  /** There may be thousands of folders: while there is room they are read every ten minutes. */
  private static final int LOOKS_TO_A_COUNT = 300;

  /** In bytes: ext4 has one inode for so many. */
  private static final long LEAST_OF_A_FILE = 16 << 10;

  /** A folder's name, up to the id of the zone. */
  private static final Pattern OF_A_REMOVED_ZONE =
      Pattern.compile(
          "(?<left>%s|%s)[0-9T.]+Z-(?<zone>[^+]*)"
              .formatted(Left.WRITTEN.prefix, Left.COPY.prefix));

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

  /** The bytes of what removed zones have left, as far as no person has deleted some. */
  private final AtomicLong taken = new AtomicLong();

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
    Path folder = take(left.prefix, file, file.getFileName().toString(), "the zone was removed");
    taken.addAndGet(size(folder));
    return folder;
  }

  private synchronized Path take(String prefix, Path file, String zone, String reason)
      throws IOException {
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

  /**
   * Deletes what is old or in the way, again and again, until interrupted.
   *
   * @param diskLimit bytes that the member must never have, whatever the disk has left
   */
  public void run(long diskLimit) throws InterruptedException {
    for (long look = 0; !Thread.interrupted(); look++) {
      long bytes = taken.get();
      if (look % LOOKS_TO_A_COUNT == 0
          || (bytes > 0 && bytes > room(Growth.left(root), diskLimit))) {
        deleteOld();
        makeRoom(Growth.left(root), diskLimit);
      }
      Thread.sleep(LOOK_EVERY);
    }
  }

  /** Deletes what removed zones have left long enough ago. */
  void deleteOld() {
    for (Path folder : list(root)) {
      if (Stream.of(Left.values()).anyMatch(left -> isOld(folder, left))) {
        deleteWithAll(folder);
      }
    }
  }

  private boolean isOld(Path folder, Left left) {
    String name = folder.getFileName().toString();
    String oldest = left.prefix + STAMP.format(clock.instant().minus(left.kept));
    return name.startsWith(left.prefix) && name.compareTo(oldest) < 0;
  }

  /**
   * Deletes what removed zones have left until it takes no more than is free. Copies go first, then
   * the oldest of the zone that has left most: who makes and removes a zone again and again loses
   * its own data, and not that of others.
   *
   * @param free bytes that the disk has left
   * @param diskLimit bytes that the member must never have
   */
  void makeRoom(long free, long diskLimit) {
    taken.set(0); // what comes meanwhile may count twice, until the next time
    Map<String, Remains> byZone = new HashMap<>();
    for (Path folder : list(root).stream().sorted().toList()) {
      Matcher name = OF_A_REMOVED_ZONE.matcher(folder.getFileName().toString());
      if (name.lookingAt()) {
        boolean areCopies = name.group("left").equals(Left.COPY.prefix);
        byZone
            .computeIfAbsent(name.group("left") + name.group("zone"), _ -> new Remains(areCopies))
            .add(folder, size(folder));
      }
    }
    Queue<Remains> inTurn = new PriorityQueue<>(Remains.FIRST_TO_GO);
    inTurn.addAll(byZone.values());
    long all = inTurn.stream().mapToLong(remains -> remains.bytes).sum();
    long freed = 0;
    while (!inTurn.isEmpty() && all - freed > room(Math.min(free, all) + freed, diskLimit)) {
      Remains remains = inTurn.remove();
      Map.Entry<Path, Long> oldest = remains.takeOldest();
      LOG.warn("{} is deleted before its time: the disk is short of room", oldest.getKey());
      deleteWithAll(oldest.getKey());
      freed += oldest.getValue();
      if (!remains.folders.isEmpty()) {
        inTurn.add(remains);
      }
    }
    taken.addAndGet(all - freed);
  }

  /** As much as {@link Growth} lets one zone have: so one that is removed alone is kept. */
  private static long room(long free, long diskLimit) {
    return Math.min(free, diskLimit / 4);
  }

  /** The folders of one kind of the zones of one name, the oldest first, each with its bytes. */
  private static final class Remains {
    static final Comparator<Remains> FIRST_TO_GO =
        Comparator.<Remains, Boolean>comparing(one -> one.areCopies)
            .thenComparingLong(one -> one.bytes)
            .reversed();

    private final boolean areCopies;
    private final SequencedMap<Path, Long> folders = new LinkedHashMap<>();
    private long bytes;

    Remains(boolean areCopies) {
      this.areCopies = areCopies;
    }

    void add(Path folder, long size) {
      folders.put(folder, size);
      bytes += size;
    }

    Map.Entry<Path, Long> takeOldest() {
      Map.Entry<Path, Long> oldest = folders.pollFirstEntry();
      bytes -= oldest.getValue();
      return oldest;
    }
  }

  /** Not while the folder is being filled. */
  private synchronized long size(Path folder) {
    return LEAST_OF_A_FILE
        + list(folder).stream()
            .mapToLong(file -> Math.max(LEAST_OF_A_FILE, file.toFile().length()))
            .sum();
  }

  private static void deleteWithAll(Path folder) {
    list(folder).forEach(Quarantine::delete);
    delete(folder);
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
