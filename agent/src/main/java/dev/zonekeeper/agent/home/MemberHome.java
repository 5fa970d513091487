package dev.zonekeeper.agent.home;

import dev.zonekeeper.cluster.config.AtomicFile;
import dev.zonekeeper.core.MemberId;
import dev.zonekeeper.core.Memory;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.security.SecureRandom;
import java.util.HexFormat;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A member's data folder: whose data it is ({@code member.json}: the incarnation, the last lease
 * seen, the highest epoch heard of), the resync markers, and the lock that keeps a second agent
 * out.
 */
public final class MemberHome implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(MemberHome.class);
  private static final String LOCK = "lock";
  private static final String MEMBER_FILE = "member.json";

  private final String member;
  private final Path data;
  private final Path memberFile;
  private final FileChannel lockChannel;
  private final FileLock lock;
  private final ResyncMarkers markers;
  private final SecureRandom random;
  private String incarnation;
  private Memory memory = Memory.NOTHING;
  private boolean hadCatalog;
  private final boolean hadChangeLog;
  private final boolean hadNotes;

  /** Whether the file says what this does. */
  private boolean isSaved = true;

  private MemberHome(
      String member, Path data, FileChannel lockChannel, FileLock lock, SecureRandom random)
      throws IOException {
    this.member = member;
    this.data = data;
    this.memberFile = data.resolve(MEMBER_FILE);
    this.lockChannel = lockChannel;
    this.lock = lock;
    this.random = random;
    this.markers = new ResyncMarkers(data.resolve("resync"));
    this.hadChangeLog = Files.isDirectory(data.resolve("changes"));
    this.hadNotes = Files.isDirectory(data.resolve("journals"));
  }

  /**
   * Opens the folder, and decides whether its data is what this member had before: an empty folder,
   * a resync marker, or zone files that are gone make a new incarnation.
   *
   * @throws IOException another agent uses the folder, or it cannot be read or written
   */
  public static MemberHome open(String member, Path data, SecureRandom random) throws IOException {
    Files.createDirectories(data.resolve("dyn"));
    FileLock lock = lock(data);
    MemberHome home = new MemberHome(member, data, lock.channel(), lock, random);
    try {
      home.load();
    } catch (IOException e) {
      home.close();
      throw e;
    }
    return home;
  }

  /**
   * For who has to change something in the folder before it can be {@linkplain #open opened}.
   *
   * @throws IOException another agent uses it
   */
  public static void checkFree(Path data) throws IOException {
    if (Files.exists(data.resolve(LOCK))) {
      lock(data).channel().close();
    }
  }

  private static FileLock lock(Path data) throws IOException {
    FileChannel channel =
        FileChannel.open(data.resolve(LOCK), StandardOpenOption.CREATE, StandardOpenOption.WRITE);
    FileLock lock = null;
    try {
      lock = channel.tryLock();
    } catch (OverlappingFileLockException e) {
      LOG.debug("locked by this process", e);
    }
    if (lock == null) {
      channel.close();
      throw new IOException("another agent runs on " + data);
    }
    return lock;
  }

  /** Whether another member's data folder has a copy of a lease, or is too damaged to tell. */
  public static boolean mayHaveKeptALease(Path data) {
    Path file = data.resolve(MEMBER_FILE);
    try {
      return MemberFile.of(Files.readAllBytes(file)).memory().lease().isPresent();
    } catch (IOException unreadable) {
      return Files.exists(file);
    }
  }

  /** What another member's data folder has kept; nothing if it cannot be read. */
  public static Memory memoryIn(Path data) {
    try {
      return MemberFile.of(Files.readAllBytes(data.resolve(MEMBER_FILE))).memory();
    } catch (IOException unreadable) {
      return Memory.NOTHING;
    }
  }

  /** Whether there had been a change log, and it was gone when this began. */
  public boolean hasLostChangeLog() {
    return hadNotes && !hadChangeLog;
  }

  /** Who this member is at present. */
  public synchronized MemberId id() {
    return new MemberId(member, incarnation);
  }

  /** What this member has seen of leases and epochs, in whatever life of the process. */
  public synchronized Memory memory() {
    return memory;
  }

  /** The zones whose data is not safe on the disk yet. */
  public ResyncMarkers markers() {
    return markers;
  }

  /** Whether there is no zone data and there never was a lease. */
  public synchronized boolean isFresh() throws IOException {
    return memory.lease().isEmpty() && hasNoZoneFiles();
  }

  /**
   * Keeps this on the disk; durable when it returns.
   *
   * @throws IOException it is not known whether it is on the disk
   */
  public synchronized void remember(Memory wanted) throws IOException {
    if (!wanted.equals(memory) || !isSaved) {
      save(wanted);
      memory = wanted;
    }
  }

  /** Whether this life of the data had a catalog of zones: if that is gone, so is the data. */
  public synchronized boolean hadCatalog() {
    return hadCatalog;
  }

  /** The data has a catalog of zones; durable when this returns. */
  public synchronized void hasCatalog() throws IOException {
    if (!hadCatalog) {
      hadCatalog = true;
      save(memory);
    }
  }

  /** Whether the last lease that was seen names this member in sync. */
  public synchronized boolean wasInSync() {
    return memory.lease().filter(lease -> lease.isInSync(id())).isPresent();
  }

  /**
   * The data is not what it was: whoever counted on it must not any more. Durable when this
   * returns.
   */
  public synchronized MemberId newIncarnation(String reason) throws IOException {
    byte[] bytes = new byte[8];
    random.nextBytes(bytes);
    String before = incarnation;
    hadCatalog = false;
    incarnation = HexFormat.of().formatHex(bytes);
    save(memory);
    LOG.warn(
        "{} is incarnation {} now{}: {}",
        member,
        incarnation,
        before == null ? "" : " (was " + before + ")",
        reason);
    return id();
  }

  /**
   * The same when named does not run: no full transfer is under way any more, and the new
   * incarnation has promised nothing to anybody, so no mark stands.
   */
  public synchronized MemberId newIncarnationWithoutNamed(String reason) throws IOException {
    MemberId now = newIncarnation(reason);
    markers.clear();
    return now;
  }

  @Override
  public void close() throws IOException {
    lock.release();
    lockChannel.close();
  }

  private void load() throws IOException {
    if (!Files.exists(memberFile)) {
      newIncarnationWithoutNamed(
          hasNoZoneFiles() ? "its data folder is new" : "member.json is gone");
      return;
    }
    try {
      MemberFile file = MemberFile.of(Files.readAllBytes(memberFile));
      incarnation = file.incarnation();
      memory = file.memory();
      hadCatalog = file.hadCatalog();
    } catch (IOException e) {
      throw new IOException(
          ("%s cannot be read: %s. If it is damaged, remove it: this member then takes its data for"
                  + " lost, and gets all of it anew")
              .formatted(memberFile, e.getMessage()),
          e);
    }
    if (!markers.isEmpty()) {
      newIncarnationWithoutNamed(
          "a full transfer of "
              + markers.losable()
              + " was under way when it ended, data may be lost");
    } else if (hasNoZoneFiles() && memory.lease().filter(l -> l.isInSync(id())).isPresent()) {
      newIncarnation("its zone files are gone");
    }
  }

  private void save(Memory wanted) throws IOException {
    isSaved = false;
    AtomicFile.write(
        memberFile, new MemberFile(incarnation, wanted, hadCatalog).toBytes(member), "rw-r--r--");
    isSaved = true;
  }

  private boolean hasNoZoneFiles() throws IOException {
    try (DirectoryStream<Path> files = Files.newDirectoryStream(data.resolve("dyn"))) {
      return !files.iterator().hasNext();
    }
  }
}
