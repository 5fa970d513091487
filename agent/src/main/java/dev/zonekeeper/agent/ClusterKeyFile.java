package dev.zonekeeper.agent;

import dev.zonekeeper.cluster.config.ConfigWatch;
import dev.zonekeeper.dns.ClusterKeys;
import dev.zonekeeper.dns.KeyRing;
import dev.zonekeeper.dns.TsigKey;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reads the keys that members sign with. A member that runs takes a file only if all of it is good:
 * it has keys that work. One that starts has none, and takes those that are good, so that a mistake
 * in a second key does not end each member at its next start.
 */
final class ClusterKeyFile implements ConfigWatch.Loader<ClusterKeys> {
  private static final Logger LOG = LoggerFactory.getLogger(ClusterKeyFile.class);

  private final Predicate<String> algorithms;
  private final Consumer<String> onMistake;
  private List<TsigKey> had = List.of();

  /**
   * @param algorithms whether BIND has the one of that name
   * @param onMistake told the first of a file
   */
  ClusterKeyFile(Predicate<String> algorithms, Consumer<String> onMistake) {
    this.onMistake = onMistake;
    this.algorithms = algorithms;
  }

  @Override
  public synchronized ClusterKeys load(Path file) throws IOException {
    List<String> mistakes = new ArrayList<>();
    List<TsigKey> good = new ArrayList<>();
    for (TsigKey key : TsigKey.read(file, mistakes::add).stream().distinct().toList()) {
      try {
        check(key, good);
        good.add(key);
      } catch (IOException | IllegalArgumentException e) {
        mistakes.add(e.getMessage());
      }
    }
    if (good.isEmpty()) {
      mistakes.add("expected a key, found none");
    }
    if (!mistakes.isEmpty()) {
      onMistake.accept(mistakes.getFirst());
      if (!had.isEmpty() || good.isEmpty()) {
        throw new IOException(file + ": " + mistakes.getFirst());
      }
    }
    mistakes.forEach(why -> LOG.warn("{}: a key is left out: {}", file, why));
    // Members that run have refused one that is too long: nobody begins to sign with it.
    if (had.isEmpty() || !had.getFirst().equals(good.getFirst())) {
      good.sort(Comparator.comparing(key -> ClusterKeys.excess(key) > 0));
    }
    had = good;
    return new ClusterKeys(good);
  }

  private void check(TsigKey key, List<TsigKey> before) throws IOException {
    ClientKeys.requireKnown(key.algorithm(), algorithms);
    KeyRing.of(Stream.concat(before.stream(), Stream.of(key)).toList()); // refuses two of one name
    if (key.name().equals(ClientKeys.OF_THE_AGENT)) {
      throw new IOException(key.name() + " is the name of another key");
    }
    if (ClusterKeys.excess(key) > 0 && !had.contains(key)) {
      String why =
          "the name %s is %d character(s) too long for %s: members could not follow a zone with long names in its SOA record"
              .formatted(key.name(), ClusterKeys.excess(key), key.algorithm());
      if (!had.isEmpty()) {
        throw new IOException(why);
      }
      // The others may sign with it.
      LOG.error("{}; change the cluster's key", why);
      onMistake.accept(why);
    }
  }
}
