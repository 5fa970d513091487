package dev.zonekeeper.elect;

import java.time.Duration;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The command line. It is read by hand: the library that reads those of the other commands would
 * take a tenth of the memory that this process may have, long after it has done its work.
 *
 * @param options as they were given
 * @param environment where they are missing
 * @param command the program and its arguments; empty if there is none
 */
record Arguments(
    Map<Option, String> options, Map<String, String> environment, List<String> command) {
  private static final String BEFORE_COMMAND = "--";
  private static final double MOST_SECONDS = 1_000_000;

  /** Somebody has called this program in a way that it does not know. */
  static final class Wrong extends RuntimeException {
    private static final long serialVersionUID = 1L;

    Wrong(String message) {
      super(message);
    }
  }

  static Arguments parse(List<String> words, Map<String, String> environment) {
    Map<Option, String> options = new EnumMap<>(Option.class);
    int at = 0;
    while (at < words.size() && !words.get(at).equals(BEFORE_COMMAND)) {
      String[] word = words.get(at++).split("=", 2);
      if (!word[0].startsWith("-")) {
        throw new Wrong(
            "write -- before the program: -- "
                + String.join(" ", words.subList(at - 1, words.size())));
      }
      Option option =
          Option.of(word[0]).orElseThrow(() -> new Wrong("there is no option " + word[0]));
      boolean isThere = word.length == 2 || (at < words.size() && !words.get(at).startsWith("--"));
      String value = !isThere ? "" : word.length == 2 ? word[1] : words.get(at++);
      if (value.isEmpty()) {
        throw new Wrong(option.word + ": its value is missing: " + option.value);
      }
      if (options.put(option, value) != null) {
        throw new Wrong(option.word + " is there twice");
      }
    }
    if (at == words.size() - 1) { // as of a variable that is empty: it would lead, and run nothing
      throw new Wrong("the program is missing after --; for one that runs anyway, leave -- out");
    }
    return new Arguments(
        options, environment, words.subList(Math.min(at + 1, words.size()), words.size()));
  }

  /** What was said, be it by a variable or by saying nothing. */
  Optional<String> get(Option option) {
    return Optional.ofNullable(options.get(option))
        .or(() -> Optional.ofNullable(environment.get(option.variable)).filter(v -> !v.isEmpty()))
        .or(() -> Optional.of(option.otherwise).filter(value -> !value.isEmpty()));
  }

  /** What the value of an option comes from, for who has to change it. */
  String saidBy(Option option) {
    return has(option) ? option.word : option.variable;
  }

  boolean has(Option option) {
    return options.containsKey(option);
  }

  Duration seconds(Option option) {
    String text = get(option).orElseThrow();
    if (text.matches("[0-9]*[.]?[0-9]+")) { // Java's own idea of a number takes 15d for 15
      double number = Double.parseDouble(text);
      if (number <= MOST_SECONDS) {
        return Duration.ofMillis(Math.round(number * 1000));
      }
    }
    throw new Wrong(saidBy(option) + ": not a number of seconds: " + text);
  }
}
