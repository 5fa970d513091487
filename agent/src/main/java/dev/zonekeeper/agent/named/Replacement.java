package dev.zonekeeper.agent.named;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;

/**
 * named puts a new zone file in place, and looks only then whether the zone has changed meanwhile.
 * Nothing tells when it has; so that moment is kept short, and waited out. To be opened before the
 * zone's {@link Standstills standstill}, and closed after it.
 */
final class Replacement implements AutoCloseable {
  private static final Duration LEAST_PAUSE = Duration.ofMillis(5);
  private static final Duration LONGEST_PAUSE = Duration.ofMillis(500);

  /** Of the time that the writing took: that tells how busy the machine is, too. */
  private static final int PART = 5;

  /** Else named would free its blocks within that moment: 80 ms for a file of 20 MB. */
  private final Optional<FileChannel> old;

  private final long begun = System.nanoTime();

  /** Of that file, which need not be there. */
  Replacement(Path file) throws IOException {
    this.old = open(file);
  }

  private static Optional<FileChannel> open(Path file) throws IOException {
    try {
      return Optional.of(FileChannel.open(file));
    } catch (NoSuchFileException e) {
      return Optional.empty();
    }
  }

  /** The new file is there: gives named time for the rest. */
  void pause() throws InterruptedException {
    long part = (System.nanoTime() - begun) / PART;
    Thread.sleep(
        Duration.ofNanos(Math.clamp(part, LEAST_PAUSE.toNanos(), LONGEST_PAUSE.toNanos())));
  }

  @Override
  public void close() throws IOException {
    if (old.isPresent()) {
      old.get().close();
    }
  }
}
