package dev.zonekeeper.agent.named;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * What a seed must not have, as far as its text tells: not even {@code named-checkzone} gets it
 * then. Of each line and word the start alone is kept: a file that is none of a zone may be one
 * word.
 */
final class SeedText {
  /**
   * Another file could be any of the leader's, and a short line could generate records without end.
   */
  private static final Pattern NOT_IN_FULL = Pattern.compile("(?i)[$](INCLUDE|GENERATE)");

  /** RFC 3597 section 5. */
  private static final Pattern NUMBERED_TYPE = Pattern.compile("(?i)TYPE[+]?\\d+");

  /** The time in which named loads a name grows with the square of its types. */
  static final int MOST_NUMBERED_TYPES = 500;

  private static final int START = "TYPE+65535".length();
  private static final int PART = 8192;

  private final Path file;
  private final StringBuilder line = new StringBuilder();
  private final StringBuilder word = new StringBuilder();
  private final Set<String> types = new HashSet<>();
  private boolean lineHasQuotes;
  private char last;

  private SeedText(Path file) {
    this.file = file;
  }

  /**
   * Reads all of it.
   *
   * @throws IOException it has such a thing, or cannot be read
   */
  static void check(Path seed) throws IOException {
    if (!Files.isRegularFile(seed)) {
      throw new IOException(seed + " is not there, or is no file");
    }
    SeedText text = new SeedText(seed);
    try (InputStream in = Files.newInputStream(seed)) {
      for (byte[] part = in.readNBytes(PART); part.length > 0; part = in.readNBytes(PART)) {
        for (byte octet : part) {
          text.inLine((char) octet);
          text.inWord((char) octet);
          text.inQuotes((char) octet);
        }
      }
    }
  }

  /** To named a directive may stand in quotes, and after parentheses and the blanks behind them. */
  private void inLine(char next) throws IOException {
    if (next == '\n' || next == '\r' || (line.isEmpty() && endsAWord(next) && next != ';')) {
      line.setLength(0);
    } else if (line.length() < START
        && line.append(next).charAt(0) == '$'
        && NOT_IN_FULL.matcher(line).matches()) {
      throw new IOException(
          "%s has %s; write it in full, with named-checkzone -D".formatted(file, line));
    }
  }

  /** named may log such a string as it is, and its second line would pass for one of named's. */
  private void inQuotes(char next) throws IOException {
    if (next == '\n' && last == '\\' && lineHasQuotes) {
      throw new IOException(
          file + " has a line with quotes that ends in a backslash; write a line feed as \\010");
    }
    lineHasQuotes = next == '"' || (lineHasQuotes && next != '\n');
    last = next;
  }

  private void inWord(char next) throws IOException {
    if (!endsAWord(next)) {
      if (word.length() <= START) {
        word.append(next);
      }
      return;
    }
    if (isNumberedType() && types.add(word.toString()) && types.size() > MOST_NUMBERED_TYPES) {
      throw new IOException(
          "%s has more than %d different types such as %s, and others would wait"
              .formatted(file, MOST_NUMBERED_TYPES, word));
    }
    word.setLength(0);
  }

  private static boolean endsAWord(char next) {
    return next <= ' ' || "();\"".indexOf(next) >= 0;
  }

  private boolean isNumberedType() {
    return !word.isEmpty()
        && Character.toUpperCase(word.charAt(0)) == 'T'
        && NUMBERED_TYPE.matcher(word).matches();
  }
}
