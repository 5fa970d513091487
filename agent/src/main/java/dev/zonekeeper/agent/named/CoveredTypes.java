package dev.zonekeeper.agent.named;

import java.util.HashSet;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * Counts the types that signatures in a zone file cover, as far as they are not written by name: as
 * a number, or in the data of RFC 3597 section 5. named keeps an RRset for each. It may count some
 * more, such as the TTL after a name server that is called "sig".
 */
final class CoveredTypes {
  private static final Pattern SIGNATURE = Pattern.compile("(?i)(RR)?SIG|TYPE[+]?0*(24|46)");
  private static final Pattern NUMBER = Pattern.compile("[+-]?\\d+");

  /** Of a word no more is kept. */
  private static final int START = 12;

  private static final int DIGITS_OF_A_TYPE = 4;

  private enum Expected {
    NOTHING,
    TYPE,
    LENGTH,
    DIGITS
  }

  private final Set<String> types = new HashSet<>();
  private final StringBuilder word = new StringBuilder();
  private final StringBuilder digits = new StringBuilder();
  private Expected expected = Expected.NOTHING;

  /** Numbers that were not kept in full: each may be another. */
  private int tooLong;

  private boolean isInComment;
  private boolean isInQuotes;
  private boolean isEscaped;

  /** How many different ones so far. */
  int count() {
    return types.size() + tooLong;
  }

  /** The next character of the file (RFC 1035 section 5.1). */
  void take(char next) {
    if (next == '\n') {
      isInComment = false;
      isInQuotes = false;
      isEscaped = false;
      endWord();
    } else if (!isInComment) {
      inLine(next);
    }
  }

  private void inLine(char next) {
    boolean isPlain = isEscaped || (isInQuotes && next != '"');
    boolean isBetweenWords = next <= ' ' || "();\"".indexOf(next) >= 0;
    isEscaped = !isEscaped && next == '\\';
    if (next == '\r' || (isBetweenWords && !isPlain)) {
      endWord();
      isInComment = next == ';';
      isInQuotes ^= next == '"';
    } else if (word.length() < START) {
      word.append(next);
    }
  }

  private void endWord() {
    if (!word.isEmpty()) {
      expected = SIGNATURE.matcher(word).matches() ? Expected.TYPE : afterWord();
      word.setLength(0);
    }
  }

  private Expected afterWord() {
    return switch (expected) {
      case NOTHING -> Expected.NOTHING;
      case TYPE -> afterType();
      case LENGTH -> {
        digits.setLength(0);
        yield Expected.DIGITS;
      }
      case DIGITS -> {
        if (digits.append(word).length() < DIGITS_OF_A_TYPE) {
          yield Expected.DIGITS;
        }
        types.add("#" + digits.substring(0, DIGITS_OF_A_TYPE));
        yield Expected.NOTHING;
      }
    };
  }

  private Expected afterType() {
    if (NUMBER.matcher(word).matches()) {
      tooLong += word.length() == START ? 1 : 0;
      types.add(word.toString());
    }
    return "\\#".contentEquals(word) ? Expected.LENGTH : Expected.NOTHING;
  }
}
