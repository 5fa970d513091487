package dev.zonekeeper.agent.named;

import dev.zonekeeper.core.ZoneSerial;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.DirectoryIteratorException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.NotDirectoryException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.OptionalLong;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Which zone files need their journals, as empty files in {@code journals/} of the data folder.
 * They are called otherwise than the journals: who deletes those by their names shall not find
 * these. named loads a zone file whose journal is gone, or cut short, without a word: what it has
 * then is older than what this member has confirmed.
 */
final class JournalNotes {
  private static final Logger LOG = LoggerFactory.getLogger(JournalNotes.class);

  /**
   * What the head of a journal says: from which serial to which it leads, and where in the file
   * that starts and ends; 0: nowhere.
   */
  record Span(long from, long start, long to, long end) {
    static final Span NONE = new Span(0, 0, 0, 0);
    private static final int AT = 16;

    /** All are 0 if there is not even a whole head. */
    static Span of(FileChannel journal) throws IOException {
      ByteBuffer head = ByteBuffer.allocate(4 * Integer.BYTES);
      if (journal.read(head, AT) != head.capacity()) {
        return NONE;
      }
      return new Span(
          Integer.toUnsignedLong(head.getInt(0)),
          Integer.toUnsignedLong(head.getInt(4)),
          Integer.toUnsignedLong(head.getInt(8)),
          Integer.toUnsignedLong(head.getInt(12)));
    }
  }

  private static final String SUFFIX = ".needed";

  private final Path folder;

  JournalNotes(Path folder) {
    this.folder = folder;
    renameThoseOfBefore();
  }

  /** They had the names of the journals. */
  private void renameThoseOfBefore() {
    try (DirectoryStream<Path> all = Files.newDirectoryStream(folder, "*.jnl")) {
      for (Path note : all) {
        Files.move(note, of(note), StandardCopyOption.REPLACE_EXISTING);
      }
    } catch (NotDirectoryException | NoSuchFileException e) {
      LOG.trace("there are none", e);
    } catch (IOException | DirectoryIteratorException e) {
      LOG.warn("notes of journals cannot be read: {}", e.toString());
    }
  }

  /**
   * Notes whether there is a journal, while named runs.
   *
   * @param wasSaved whether the zone file has been written anew without one: else a journal that is
   *     not there has been lost
   */
  void note(Path journal, boolean wasSaved) throws IOException {
    Path note = of(journal);
    boolean isNeeded = hasChanges(journal);
    if (isNeeded && !Files.exists(note)) {
      Files.createDirectories(folder);
      Files.createFile(note);
    } else if (!isNeeded && (wasSaved || Files.exists(journal))) {
      Files.deleteIfExists(note);
    }
  }

  private static boolean hasChanges(Path journal) throws IOException {
    return span(journal).end != 0;
  }

  private static Span span(Path journal) throws IOException {
    try (FileChannel file = FileChannel.open(journal, StandardOpenOption.READ)) {
      return Span.of(file);
    } catch (NoSuchFileException e) {
      return Span.NONE;
    }
  }

  /** Up to which serial a journal leads; empty: there are no changes in it, or it is not there. */
  static OptionalLong end(Path journal) throws IOException {
    Span span = span(journal);
    return span.end == 0 ? OptionalLong.empty() : OptionalLong.of(span.to);
  }

  /** Whether it ends before its head says so. The head first: named writes that last. */
  static boolean isCutShort(Path journal) throws IOException {
    try (FileChannel file = FileChannel.open(journal, StandardOpenOption.READ)) {
      return Span.of(file).end > file.size();
    }
  }

  /** Whether there is no such journal, and none is needed. */
  boolean isNone(Path journal) {
    return !Files.exists(journal) && !Files.exists(of(journal));
  }

  /** Whether a journal is whole, and leads to that serial or further. */
  static boolean leadsTo(Path journal, ZoneSerial serial) throws IOException {
    try (FileChannel file = FileChannel.open(journal, StandardOpenOption.READ)) {
      Span span = Span.of(file);
      return span.end != 0 && file.size() >= span.end && !serial.isAfter(new ZoneSerial(span.to));
    } catch (NoSuchFileException e) {
      return false;
    }
  }

  /** From which serial on a journal leads; empty as with its {@link #end}. */
  static OptionalLong beginning(Path journal) throws IOException {
    Span span = span(journal);
    return span.end == 0 ? OptionalLong.empty() : OptionalLong.of(span.from);
  }

  /**
   * named has ended in order. Nobody needs a journal any more that leads to what is in the zone
   * file.
   *
   * @param saved the zone file's serial
   */
  void ended(Path journal, long saved) throws IOException {
    if (Files.exists(of(journal))) {
      try (FileChannel file = FileChannel.open(journal, StandardOpenOption.READ)) {
        if (Span.of(file).to == saved) {
          Files.delete(of(journal));
        }
      }
    }
  }

  /**
   * Whether a zone file lacks the journal that it needs, or a part of it. named moves both out of
   * the way if it cannot load them.
   */
  boolean isLost(Path zoneFile, Path journal) {
    try (FileChannel file = FileChannel.open(journal, StandardOpenOption.READ)) {
      return file.size() < Span.of(file).end;
    } catch (NoSuchFileException e) {
      return Files.exists(of(journal)) && Files.exists(zoneFile) && !Files.exists(aside(journal));
    } catch (IOException e) {
      return true;
    }
  }

  /**
   * named shortens a journal by a new one, has this in the place of the old one, and goes by it.
   */
  static Path aside(Path journal) {
    return journal.resolveSibling(journal.getFileName().toString().replaceAll("jnl$", "jbk"));
  }

  /** The zone is gone. */
  void forget(Path journal) throws IOException {
    Files.deleteIfExists(of(journal));
  }

  private Path of(Path journal) {
    return folder.resolve(journal.getFileName() + SUFFIX);
  }
}
