package dev.zonekeeper.agent.named;

import dev.zonekeeper.core.ZoneSerial;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;

/**
 * The long records of one zone, above all those that its journal adds and deletes. named makes a
 * text of each when it writes it there, and when it replays it, in a time that grows with the
 * square of its length: up to 0.2 s. What was read of the journal is not read again. Thread-safe.
 */
final class LongRecords {
  /** Octets. A longer one weighs as many times its length as that has KiB. */
  private static final int SHORT = 2048;

  /** Octets of text, in a zone's file. */
  private static final int SHORT_LINE = 8192;

  private record Change(ZoneSerial to, long weight) {}

  /**
   * named appends to a file, or puts another in its place, which a client can make just as long. It
   * sets the time of the last change without making one.
   *
   * @param which differs from that of the files before it
   */
  private record Version(List<Object> which, long length) {
    static final Version NONE = new Version(List.of(), 0);

    static Version of(Path file) throws IOException {
      if (!file.toFile().exists()) {
        return NONE; // thousands may be missing, and an exception is dear
      }
      BasicFileAttributes now = Files.readAttributes(file, BasicFileAttributes.class);
      return new Version(List.of(String.valueOf(now.fileKey()), now.creationTime()), now.size());
    }
  }

  private final List<Change> changes = new ArrayList<>();
  private Version ofJournal = Version.NONE;
  private Version ofFile = Version.NONE;
  private boolean areInFile;

  /** What has been read. */
  private JournalNotes.Span read = JournalNotes.Span.NONE;

  /** Reads what is new in the journal, which need not be there; whether it has any. */
  synchronized boolean areIn(Path journal) throws IOException {
    Version now = Version.of(journal);
    if (!now.equals(ofJournal)) {
      try (FileChannel channel = FileChannel.open(journal)) {
        readOn(channel);
        ofJournal = new Version(now.which(), read.end()); // named writes the head last
      } catch (NoSuchFileException | EOFException e) {
        forget();
        ofJournal = now;
      }
    }
    return !changes.isEmpty();
  }

  /**
   * How many octets of ordinary changes are replayed in as much time as those that were read, at
   * worst.
   *
   * @param saved the serial of the zone's file: what has led to it is not replayed. Empty: not
   *     known
   */
  synchronized long weightAfter(OptionalLong saved) {
    saved.ifPresent(at -> changes.removeIf(change -> !change.to().isAfter(new ZoneSerial(at))));
    return changes.stream().mapToLong(Change::weight).sum();
  }

  /** Whether the zone's file, which need not be there, may have any. Each is read once. */
  synchronized boolean areInFile(Path file) throws IOException {
    Version now = Version.of(file);
    if (!now.equals(ofFile)) {
      areInFile = now.length() > SHORT_LINE && hasALongLine(file);
      ofFile = now;
    }
    return areInFile;
  }

  @SuppressWarnings("ThreadPriorityCheck") // virtual threads are not preempted
  private static boolean hasALongLine(Path file) throws IOException {
    byte[] part = new byte[8 * SHORT_LINE];
    int line = 0;
    try (InputStream in = Files.newInputStream(file)) {
      for (int octets = in.read(part); octets >= 0; octets = in.read(part)) {
        for (int i = 0; i < octets; i++) {
          line = part[i] == '\n' ? 0 : line + 1;
          if (line > SHORT_LINE) {
            return true;
          }
        }
        Thread.yield();
      }
    }
    return false;
  }

  private void readOn(FileChannel journal) throws IOException {
    JournalNotes.Span all = JournalNotes.Span.of(journal);
    long at = read.end();
    if (at == 0 || all.from() != read.from() || all.end() < at) {
      forget(); // named has shortened it, or begun another
      at = all.start();
    }
    JournalChanges unread = new JournalChanges(journal, at, all.end());
    while (unread.nextChange()) {
      long weight = 0;
      while (unread.nextRecord()) {
        long record = unread.length();
        weight += record > SHORT ? record * record / 1024 : 0;
      }
      if (weight > 0) {
        changes.add(new Change(unread.to(), weight));
      }
    }
    read = all;
  }

  private void forget() {
    changes.clear();
    read = JournalNotes.Span.NONE;
  }
}
