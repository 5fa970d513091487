package dev.zonekeeper.operator.bindy;

import dev.zonekeeper.operator.bindy.Translation.Made;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/**
 * What came of the last attempt to make each of our resources, and so which are to be tried in a
 * round. All namespaces wait for the end of a round, so each has a share of it.
 */
final class Attempts {
  /** Resources of a namespace that are made in a round; as many are told, and removed. */
  static final int SHARE = 100;

  /** Those that have failed as they are, and are tried again in a round. */
  static final int AGAIN = 10;

  private record Attempt(String state, Optional<String> failure, long number) {}

  private final Map<String, Attempt> last = new HashMap<>();
  private long number;

  /**
   * Those that have not been tried as they are.
   *
   * @param state another one when something else is wanted, or somebody has changed what is there
   */
  List<Made> untried(List<Made> all, Function<Made, String> state) {
    return all.stream().filter(made -> !wasTried(made, state.apply(made))).toList();
  }

  /** Whether the last attempt has left it in that state. */
  boolean wasTried(Made made, String state) {
    Attempt attempt = last.get(made.key());
    return attempt != null && attempt.state.equals(state);
  }

  /** Of those that have failed, the ones whose turn it is. */
  List<Made> toTryAgain(List<Made> all) {
    return all.stream()
        .filter(made -> failure(made).isPresent())
        .sorted(Comparator.comparingLong(made -> last.get(made.key()).number))
        .limit(AGAIN)
        .toList();
  }

  void note(Made made, String state, Optional<String> failure) {
    last.put(made.key(), new Attempt(state, failure, number++));
  }

  Optional<String> failure(Made made) {
    return Optional.ofNullable(last.get(made.key())).flatMap(Attempt::failure);
  }

  /** Forgets those with other keys. */
  void retain(Set<String> keys) {
    last.keySet().retainAll(keys);
  }
}
