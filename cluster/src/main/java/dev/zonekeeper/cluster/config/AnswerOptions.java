package dev.zonekeeper.cluster.config;

import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;

/**
 * What BIND's {@code options} statement says of answers to clients, for the members that answer
 * queries. Only options by which nothing else changes: what is transferred from where, by which
 * keys, and where files are, is the agents' business.
 *
 * @param values in BIND's syntax, by the option's name: {@code "{ responses-per-second 15; }"} for
 *     {@code rate-limit}
 */
public record AnswerOptions(Map<String, String> values) {
  /** No option: what the agents have themselves. */
  public static final AnswerOptions NONE = new AnswerOptions(Map.of());

  private static final String TRANSFERS = "allow-transfer";
  private static final Pattern ANY_OR_NONE = Pattern.compile(" *\\{ *(any|none) *; *} *");

  private static final Set<String> KNOWN =
      Set.of(
          TRANSFERS,
          "answer-cookie",
          "edns-udp-size",
          "hostname",
          "max-udp-size",
          "minimal-any",
          "minimal-responses",
          "nocookie-udp-size",
          "rate-limit",
          "rrset-order",
          "sortlist",
          "tcp-idle-timeout",
          "tcp-initial-timeout",
          "version");

  private static final Pattern STRING = Pattern.compile("\"[^\"\\\\\\p{Cntrl}]*\"");
  private static final Pattern COMMENT = Pattern.compile("[/*]{2}");
  private static final Pattern PLAIN = Pattern.compile("[A-Za-z0-9 ./:_*!;{}-]*");

  /** Takes a copy. */
  public AnswerOptions {
    values = Map.copyOf(values);
  }

  /**
   * What {@code allow-transfer} says: whether keys of clients that may transfer a zone may do so at
   * secondaries, too. Empty if it says nothing.
   */
  public Optional<Boolean> allowTransfers() {
    return Optional.ofNullable(usable().get(TRANSFERS)).map(value -> value.contains("any"));
  }

  /** Those that go into {@code named.conf} as they are, in the order of their names. */
  public Map<String, String> verbatim() {
    Map<String, String> verbatim = usable();
    verbatim.remove(TRANSFERS);
    return verbatim;
  }

  /** All that are not {@link #refused}, in the order of their names. */
  public Map<String, String> usable() {
    Map<String, String> usable = new TreeMap<>(values);
    usable.keySet().removeAll(refused().keySet());
    return usable;
  }

  /**
   * The others, with what is wrong with each: it is called otherwise, or its value would say more
   * than an option's. Whether a value is right only named knows.
   */
  public Map<String, String> refused() {
    Map<String, String> refused = new TreeMap<>();
    values.forEach((name, value) -> {
      if (!KNOWN.contains(name)) {
        refused.put(
            name, "no such option here; there are " + String.join(", ", new TreeSet<>(KNOWN)));
      } else if (name.equals(TRANSFERS) && !ANY_OR_NONE.matcher(value).matches()) {
        refused.put(name, "expected { any; } or { none; }, found \"%s\"".formatted(value));
      } else if (!isOne(value)) {
        refused.put(
            name,
            "expected one value of named.conf in one line, without an include and the semicolon at its end, found \"%s\""
                .formatted(value));
      }
    });
    return refused;
  }

  private static boolean isOne(String value) {
    String plain = STRING.matcher(value).replaceAll("x");
    if (plain.contains("-table-size")) {
      return false; // named takes the memory for it at once
    }
    if (plain.toLowerCase(Locale.ROOT).contains("include")) {
      return false; // named reads any file, and quotes it in its complaint
    }
    if (plain.isBlank() || !PLAIN.matcher(plain).matches() || COMMENT.matcher(plain).find()) {
      return false;
    }
    int depth = 0;
    for (int at = 0; at < plain.length(); at++) {
      char next = plain.charAt(at);
      depth += next == '{' ? 1 : next == '}' ? -1 : 0;
      if (depth < 0 || (depth == 0 && next == ';')) {
        return false;
      }
    }
    return depth == 0;
  }
}
