package dev.zonekeeper.agent;

import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.WRITE;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.ClosedByInterruptException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.OptionalLong;
import java.util.concurrent.atomic.AtomicBoolean;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Writes a small file to the data folder every second. A disk that is full, or became read-only,
 * shows before named runs into it: the member hands over while it still can. One that hangs shows
 * in nothing else, for named goes on answering queries.
 */
final class DiskWatch {
  private static final Logger LOG = LoggerFactory.getLogger(DiskWatch.class);
  private static final Duration LOOK_EVERY = Duration.ofSeconds(1);
  private static final Duration HANGS_AFTER = Duration.ofSeconds(10);
  private static final long LEAST_ROOM = 1 << 20;
  private static final int BLOCK = 4096;

  private final Path data;
  private final AtomicBoolean isKnownToHang = new AtomicBoolean();
  private volatile boolean hasRoom = true;
  private volatile OptionalLong lookBegan = OptionalLong.empty();

  DiskWatch(Path data) {
    this.data = data;
  }

  /** By the last look, and by how long the present one takes. Does not block. */
  boolean takesWrites() {
    long now = System.nanoTime();
    boolean hangs = now - lookBegan.orElse(now) > HANGS_AFTER.toNanos();
    if (!isKnownToHang.getAndSet(hangs) && hangs) {
      LOG.error("{} has not taken a write for {} s", data, HANGS_AFTER.toSeconds());
    }
    return hasRoom && !hangs;
  }

  /** Goes on until interrupted. */
  void run() throws InterruptedException {
    while (!Thread.interrupted()) {
      lookBegan = OptionalLong.of(System.nanoTime());
      boolean now = look();
      if (hasRoom && !now) {
        LOG.error("{} cannot be written, or has less than {} bytes left", data, LEAST_ROOM);
      }
      hasRoom = now;
      lookBegan = OptionalLong.empty();
      Thread.sleep(LOOK_EVERY);
    }
  }

  private boolean look() throws InterruptedException {
    try {
      if (data.toFile().getUsableSpace() < LEAST_ROOM) { // a FileStore would read all mounts
        return false;
      }
      // Quotas, and file systems that have room for no more files, show in nothing else.
      Path file = data.resolve("room");
      try (FileChannel channel = FileChannel.open(file, CREATE, WRITE)) {
        channel.write(ByteBuffer.allocate(BLOCK));
        channel.force(false);
      }
      Files.delete(file);
      return true;
    } catch (ClosedByInterruptException e) {
      throw new InterruptedException();
    } catch (IOException e) {
      LOG.debug("{}", data, e);
      return false;
    }
  }
}
