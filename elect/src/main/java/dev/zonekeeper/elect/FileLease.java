package dev.zonekeeper.elect;

import dev.zonekeeper.cluster.lease.LeaseStore;
import dev.zonekeeper.core.Lease;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.AccessDeniedException;
import java.nio.file.DirectoryIteratorException;
import java.nio.file.DirectoryStream;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.BasicFileAttributes;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;

/**
 * A lease for processes on one machine, or on machines with a disk in common. Each state of it is a
 * file of its own, {@code FILE.1}, {@code FILE.2} and so on, and the highest number counts. Who
 * changes it makes the next one, which only one can do: a link to a file that is written already.
 * No lock is held, so nobody who stands still keeps others waiting.
 */
final class FileLease implements LeaseStore {
  private static final Duration LOOK_AGAIN = Duration.ofMillis(100);

  /** Of the file of a state, in bytes. */
  private static final int LARGEST = 4096;

  private static final long LONGEST_MILLIS = Duration.ofDays(10_000).toMillis();

  private final Path file;

  /** What this one writes, before it counts: one name, so that what goes on failing reads alike. */
  private final Path written;

  /** The newest state that was seen; the folder may be full of other files. */
  private volatile long latest;

  /**
   * The lease of that name.
   *
   * @param file is made, too, and says what is beside it. Where it is missing there was never a
   *     lease, and nobody has to be waited for
   * @throws IOException there is no such folder, or it cannot be written to
   */
  FileLease(Path file, Instant now) throws IOException {
    Path folder = file.toAbsolutePath().getParent().toRealPath();
    if (Files.notExists(file)) {
      // The lease before the file: who finds that alone takes the lease for a deleted one.
      FileLease first = new FileLease(folder.resolve(file.getFileName()));
      CasResult _ = first.compareAndSet(Optional.empty(), Candidate.free(now));
      create(file);
    }
    // Others may come to it by another name.
    this(file.toRealPath());
  }

  private FileLease(Path file) {
    this.file = file;
    this.written = file.resolveSibling("." + file.getFileName() + "." + UUID.randomUUID());
  }

  private static void create(Path file) throws IOException {
    try {
      Files.writeString(
          Files.createFile(file),
          "Who leads is in the file beside this one that has the highest number.\n");
    } catch (FileAlreadyExistsException faster) {
      // It says the same.
    }
  }

  private Path state(long number) {
    return file.resolveSibling(file.getFileName() + "." + number);
  }

  /** The states that are there. */
  private NavigableMap<Long, Path> states() throws IOException {
    TreeMap<Long, Path> states = new TreeMap<>();
    String prefix = file.getFileName() + ".";
    try (DirectoryStream<Path> all = Files.newDirectoryStream(file.getParent())) {
      for (Path each : all) {
        String name = each.getFileName().toString();
        if (name.startsWith(prefix)
            && name.substring(prefix.length()).matches("[1-9][0-9]{0,14}")) {
          states.put(Long.valueOf(name.substring(prefix.length())), each);
        }
      }
    } catch (DirectoryIteratorException e) {
      throw e.getCause();
    }
    return states;
  }

  private static long newest(NavigableMap<Long, Path> states) {
    return states.isEmpty() ? 0 : states.lastKey();
  }

  @Override
  public Optional<Versioned> read() throws IOException {
    while (true) {
      if (latest == 0 || Files.notExists(state(latest)) || Files.exists(state(latest + 1))) {
        latest = newest(states());
      }
      if (latest == 0) {
        return Optional.empty();
      }
      try {
        long number = latest;
        Lease lease = parse(text(state(number)), number);
        return Optional.of(new Versioned(lease, Long.toString(number)));
      } catch (NoSuchFileException overtaken) {
        // There is a newer one.
      }
    }
  }

  @Override
  public CasResult compareAndSet(Optional<String> expectedVersion, Lease next) throws IOException {
    long expected = expectedVersion.map(Long::parseLong).orElse(0L);
    try {
      // Or a crash leaves a lease without a word in it, and terms begin anew.
      Files.write(written, format(next), StandardOpenOption.CREATE_NEW, StandardOpenOption.SYNC);
      boolean _ = written.toFile().setReadable(true, false); // others may be other users
      latest = newest(states());
      if (latest != expected) {
        return new Conflict(read());
      }
      Path mine = state(expected + 1);
      Files.createLink(mine, written);
      NavigableMap<Long, Path> after = states();
      if (newest(after) != expected + 1
          || (expected > 0
              && Files.notExists(
                  state(expected), LinkOption.NOFOLLOW_LINKS))) { // whoever is newer deletes it
        // This process stood still after its look, and was overtaken. If it is by one state, that
        // has this one before it, and who made it deletes it.
        if (newest(after) != expected + 2) {
          Files.deleteIfExists(mine);
        }
        return new Conflict(read());
      }
      forceFolder();
      after.headMap(expected + 1).values().forEach(FileLease::forget);
      latest = expected + 1;
      return new Applied(new Versioned(next, Long.toString(expected + 1)));
    } catch (FileAlreadyExistsException faster) {
      return new Conflict(read());
    } finally {
      Files.deleteIfExists(written);
    }
  }

  /** Or after a power cut the last term would be given out again. */
  private void forceFolder() {
    try (FileChannel folder = FileChannel.open(file.getParent())) {
      folder.force(true);
    } catch (IOException notThere) {
      // Some shared disks do not know of it; their servers write a link before they answer.
    }
  }

  /** What is no state of a lease is somebody else's file, whose name fits by chance. */
  private static void forget(Path old) {
    try {
      if (Json.of(text(old)).has("term")) {
        Files.deleteIfExists(old);
      }
    } catch (IOException notOurs) {
      // It stays.
    }
  }

  /** Empty where it is a folder, say, or too large: somebody else's, whose name fits by chance. */
  private static byte[] text(Path state) throws IOException {
    BasicFileAttributes is =
        Files.readAttributes(state, BasicFileAttributes.class, LinkOption.NOFOLLOW_LINKS);
    try {
      return is.isRegularFile() && is.size() <= LARGEST ? Files.readAllBytes(state) : new byte[0];
    } catch (AccessDeniedException somebodyElses) { // no other error: the term would begin anew
      return new byte[0];
    }
  }

  private static byte[] format(Lease lease) throws IOException {
    return Json.write(
        Map.of(
            "holder",
            lease.holder().orElse(""),
            "term",
            lease.epoch(),
            "renewed",
            lease.renewedAt(),
            "milliseconds",
            lease.duration().toMillis()));
  }

  /** What somebody has made of it counts as a lease that nobody has given back. */
  private static Lease parse(byte[] text, long number) {
    Json json;
    try {
      json = Json.of(text);
    } catch (IOException damaged) {
      json = new Json("");
    }
    return new Lease(
        Optional.of(json.get("holder").text()).filter(holder -> !holder.isEmpty()),
        Math.max(1, Candidate.term(json.get("term").number())),
        number,
        time(json.get("renewed").text()),
        Duration.ofMillis(
            json.has("milliseconds")
                ? Math.clamp(json.get("milliseconds").number(), 0, LONGEST_MILLIS)
                : 10_000),
        Set.of(),
        Optional.empty());
  }

  private static Instant time(String text) {
    try {
      return Instant.parse(text);
    } catch (DateTimeException wrong) {
      return Instant.EPOCH;
    }
  }

  /** A shared disk tells nobody of changes that come from elsewhere. */
  @Override
  public void awaitChange(Duration atMost) throws InterruptedException {
    Thread.sleep(atMost.compareTo(LOOK_AGAIN) < 0 ? atMost : LOOK_AGAIN);
  }
}
