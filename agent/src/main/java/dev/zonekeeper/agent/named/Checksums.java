package dev.zonekeeper.agent.named;

import dev.zonekeeper.cluster.config.AtomicFile;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.zip.CRC32C;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * What named has written to zone files and journals. Neither has a checksum of its own: named loads
 * a file that is cut at the end of a line, or has a wrong digit, and has another zone at the same
 * serial then. Thread-safe.
 *
 * <p>named gives a zone file other content only with another serial, or by a full transfer. To a
 * journal it appends, or makes a new one that begins at another serial. So a checksum holds for as
 * long as its file's head says the same.
 */
final class Checksums {
  private static final Logger LOG = LoggerFactory.getLogger(Checksums.class);
  private static final Pattern LINE =
      Pattern.compile("([^/\\s]+) (\\S+) (\\d{1,18}) (\\p{XDigit}{1,8})");
  private static final int BUFFER = 64 * 1024;

  /**
   * The part of a file that named changes no more.
   *
   * @param edition one word, which is another when named has begun the file anew
   */
  private record Part(String edition, long start, long end) {}

  /** The CRC-32C of a {@link Part} up to that end. */
  private record Sum(String edition, long end, long value) {}

  /** A file as it was at the last look, and the sum to go on with if it is a journal. */
  private record Seen(long length, long changed, Optional<CRC32C> running) {}

  private final Path folder;
  private final Path store;
  private final Map<String, Sum> sums = new ConcurrentHashMap<>();
  private final Map<String, Seen> seen = new ConcurrentHashMap<>();
  private final AtomicBoolean isUnsaved = new AtomicBoolean();

  /**
   * @param folder where the zone files are
   * @param store where the sums are kept; what cannot be read of it vouches for nothing
   */
  Checksums(Path folder, Path store) {
    this.folder = folder;
    this.store = store;
    try {
      Files.readAllLines(store, StandardCharsets.ISO_8859_1).stream()
          .map(LINE::matcher)
          .filter(Matcher::matches)
          .forEach(line -> sums.put(line.group(1), sum(line)));
    } catch (IOException e) {
      LOG.debug("no checksums", e);
    }
  }

  private static Sum sum(Matcher line) {
    return new Sum(line.group(2), Long.parseLong(line.group(3)), Long.parseLong(line.group(4), 16));
  }

  /** Takes in what named has written of a zone since the last look. */
  synchronized void note(Path zoneFile) throws IOException {
    for (Path file : List.of(zoneFile, ZoneFiles.journal(zoneFile))) {
      try {
        noteOne(file);
      } catch (NoSuchFileException e) {
        forgetOne(file);
      }
    }
  }

  private void noteOne(Path file) throws IOException {
    String name = file.getFileName().toString();
    BasicFileAttributes now = Files.readAttributes(file, BasicFileAttributes.class);
    long changed = now.lastModifiedTime().toMillis();
    Seen last = seen.remove(name);
    if (last != null && last.length == now.size() && last.changed == changed) {
      seen.put(name, last);
      return;
    }
    try (FileChannel in = FileChannel.open(file)) {
      Optional<Part> part = part(file, in);
      Optional<CRC32C> running =
          part.isEmpty()
              ? Optional.empty()
              : sumUp(file, in, part.get(), last == null ? Optional.empty() : last.running);
      seen.put(name, new Seen(now.size(), changed, running));
    }
  }

  /**
   * A sum that does not fit stays: it is the evidence.
   *
   * @param running what has led to the file's last sum
   * @return the same of the new one
   */
  private Optional<CRC32C> sumUp(Path file, FileChannel in, Part part, Optional<CRC32C> running)
      throws IOException {
    Optional<Sum> before = sumOf(file, part);
    if (before.isPresent() && !isJournal(file)) {
      return Optional.empty();
    }
    long done = before.map(Sum::end).orElse(part.start);
    CRC32C crc =
        before.isPresent() && running.isPresent()
            ? running.get()
            : read(new CRC32C(), in, part.start, done);
    if (before.isPresent() && crc.getValue() != before.get().value) {
      return Optional.empty();
    }
    Sum sum = new Sum(part.edition, part.end, read(crc, in, done, part.end).getValue());
    if (!sum.equals(sums.put(file.getFileName().toString(), sum))) {
      isUnsaved.set(true);
    }
    return Optional.of(crc).filter(_ -> isJournal(file));
  }

  /** That a journal has become shorter is noticed otherwise; named goes on from its end. */
  private Optional<Sum> sumOf(Path file, Part part) {
    return Optional.ofNullable(sums.get(file.getFileName().toString()))
        .filter(sum -> sum.edition.equals(part.edition))
        .filter(sum -> !isJournal(file) || part.end >= sum.end);
  }

  /** The zone files that are not what named has written, or whose journals are not. Reads all. */
  List<Path> damaged() {
    return List.copyOf(sums.keySet()).parallelStream()
        .filter(name -> isDamaged(folder.resolve(name)))
        .map(name -> folder.resolve(name.replaceFirst("\\.jnl$", "")))
        .distinct()
        .toList();
  }

  /** What is gone, or cannot be read, is noticed otherwise. */
  private boolean isDamaged(Path file) {
    try (FileChannel in = FileChannel.open(file)) {
      Optional<Part> part = part(file, in);
      Optional<Sum> sum = part.flatMap(one -> sumOf(file, one));
      if (sum.isEmpty()) {
        return false;
      }
      return (!isJournal(file) && part.get().end != sum.get().end)
          || read(new CRC32C(), in, part.get().start, sum.get().end).getValue() != sum.get().value;
    } catch (IOException e) {
      return false;
    }
  }

  /** The zone's files are gone, or others may have the same serial now. */
  synchronized void forget(Path zoneFile) {
    forgetOne(zoneFile);
    forgetOne(ZoneFiles.journal(zoneFile));
  }

  private void forgetOne(Path file) {
    seen.remove(file.getFileName().toString());
    if (sums.remove(file.getFileName().toString()) != null) {
      isUnsaved.set(true);
    }
  }

  /** Writes the sums down, if they have changed. */
  void save() throws IOException {
    if (isUnsaved.getAndSet(false)) {
      StringBuilder text = new StringBuilder();
      sums.forEach((name, sum) ->
          text.append(name + " " + sum.edition + " " + sum.end + " ")
              .append(Long.toHexString(sum.value))
              .append('\n'));
      try {
        AtomicFile.write(store, text.toString().getBytes(StandardCharsets.US_ASCII), "rw-r--r--");
      } catch (IOException e) {
        isUnsaved.set(true);
        throw e;
      }
    }
  }

  private static boolean isJournal(Path file) {
    return file.getFileName().toString().endsWith(".jnl");
  }

  /** Empty if its head does not tell. */
  private static Optional<Part> part(Path file, FileChannel in) throws IOException {
    if (isJournal(file)) {
      JournalNotes.Span span = JournalNotes.Span.of(in);
      return span.end() == 0 || in.size() < span.end()
          ? Optional.empty()
          : Optional.of(new Part(span.from() + "@" + span.start(), span.start(), span.end()));
    }
    OptionalLong serial = SoaHead.serial(Channels.newInputStream(in));
    // named may write the same serial in both of its styles.
    String style = ZoneFiles.mayHaveAHole(Channels.newInputStream(in.position(0))) ? "r" : "";
    return serial.isEmpty()
        ? Optional.empty()
        : Optional.of(new Part(serial.getAsLong() + style, 0, in.size()));
  }

  private static CRC32C read(CRC32C crc, FileChannel in, long start, long end) throws IOException {
    ByteBuffer buffer = ByteBuffer.allocate(Math.clamp(end - start, 0, BUFFER));
    for (long at = start; at < end; at += buffer.limit()) {
      if (in.read(buffer.clear().limit((int) Math.min(end - at, BUFFER)), at) < 0) {
        throw new IOException("a file ends while it is read");
      }
      crc.update(buffer.flip());
    }
    return crc;
  }
}
