package dev.zonekeeper.cluster.config;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.EnumSet;
import java.util.List;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.ReentrantLock;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A file that is replaced as a whole: a reader sees the old content or the new, also after a crash.
 * Writers take turns through a lock file beside it.
 */
public final class AtomicFile {
  /** File locks are held by the process as a whole, so threads of one process take turns here. */
  private static final ConcurrentHashMap<Path, ReentrantLock> THREADS = new ConcurrentHashMap<>();

  private AtomicFile() {}

  /** What is done while the lock is held. */
  @FunctionalInterface
  public interface Work<T, X extends Exception> {
    /** Runs once. */
    T run() throws IOException, X;
  }

  /**
   * Replaces the file: temporary file, fsync, rename, fsync of the folder.
   *
   * @param permissions such as {@code rw-r--r--}
   */
  public static void write(Path file, byte[] content, String permissions) throws IOException {
    try (Replacement replacement = Replacement.of(file, content, permissions)) {
      replacement.takePlace();
      replacement.makeDurable();
    }
  }

  /** The next content of a file, on the disk already but not yet in the file's place. */
  public static final class Replacement implements AutoCloseable {
    private final Path file;
    private final Path temporary;

    private Replacement(Path file) throws IOException {
      this.file = file.toAbsolutePath();
      this.temporary = Files.createTempFile(this.file.getParent(), prefix(file), ".tmp");
    }

    private static String prefix(Path file) {
      return "." + file.getFileName() + ".";
    }

    /** The files of those that are begun, by whatever process. One whose file is deleted fails. */
    static List<Path> underWay(Path file) throws IOException {
      try (Stream<Path> all = Files.list(file.toAbsolutePath().getParent())) {
        Pattern name = Pattern.compile(Pattern.quote(prefix(file)) + "[0-9]+[.]tmp");
        return all.filter(one -> name.matcher(one.getFileName().toString()).matches()).toList();
      }
    }

    /** Writes it beside the file; see {@link AtomicFile#write}. */
    public static Replacement of(Path file, byte[] content, String permissions) throws IOException {
      Replacement replacement = new Replacement(file);
      try (FileChannel channel =
          FileChannel.open(replacement.temporary, StandardOpenOption.WRITE)) {
        ByteBuffer rest = ByteBuffer.wrap(content);
        while (rest.hasRemaining()) {
          channel.write(rest);
        }
        channel.force(true);
        Files.setPosixFilePermissions(
            replacement.temporary, PosixFilePermissions.fromString(permissions));
      } catch (IOException e) {
        replacement.close();
        throw e;
      }
      return replacement;
    }

    /** The one step that readers see: a rename. */
    public void takePlace() throws IOException {
      Files.move(temporary, file, StandardCopyOption.ATOMIC_MOVE);
    }

    /** Waits until the file would be the new one after a crash, too. */
    public void makeDurable() throws IOException {
      try (FileChannel folder = FileChannel.open(file.getParent(), StandardOpenOption.READ)) {
        folder.force(true);
      }
    }

    /** Removes what has not taken the file's place. */
    @Override
    public void close() throws IOException {
      Files.deleteIfExists(temporary);
    }
  }

  /**
   * Runs the work while no other process and no other thread that comes through here has the lock
   * of this file. The lock is the file {@code NAME.lock} beside it and is freed by the kernel when
   * its holder dies.
   */
  public static <T, X extends Exception> T locked(Path file, Work<T, X> work)
      throws IOException, X {
    Path lockFile = file.toAbsolutePath().normalize().resolveSibling(file.getFileName() + ".lock");
    ReentrantLock turn = THREADS.computeIfAbsent(lockFile, path -> new ReentrantLock());
    turn.lock();
    try (FileChannel channel =
            FileChannel.open(
                lockFile, EnumSet.of(StandardOpenOption.CREATE, StandardOpenOption.WRITE));
        FileLock lock = channel.lock()) {
      assert lock.isValid();
      return work.run();
    } finally {
      turn.unlock();
    }
  }
}
