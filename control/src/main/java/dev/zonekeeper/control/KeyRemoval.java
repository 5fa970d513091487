package dev.zonekeeper.control;

import dev.zonekeeper.cluster.config.ClusterFile;
import dev.zonekeeper.dns.TsigKey;
import java.io.IOException;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import org.xbill.DNS.Name;

/** Takes a client's key out of a cluster and deletes its file. */
public final class KeyRemoval {
  private static final Duration FORGOTTEN = Duration.ofSeconds(30);

  private final Place place;
  private final Waiting waiting;

  /** Tells {@code progress} what it waits for. */
  public KeyRemoval(Place place, Progress progress, InstantSource clock) {
    this.place = place;
    this.waiting = new Waiting(progress, clock);
  }

  /**
   * Removes the key and returns when no primary member that is up takes it any more. Where there is
   * no zone it is good for nothing, and nobody is waited for: members keep the last key, since they
   * do not believe a cluster file that names neither zones nor keys.
   *
   * @throws OperationFailed refused: there is no such key; or not done in time, but later
   */
  public void remove(String name) throws IOException, OperationFailed {
    ClusterFile.Key key = Keys.known(place.cluster(), name);
    Optional<TsigKey> content = content(key);
    new FileChange(waiting, place).make(cluster -> without(cluster, key.name()));
    List<ClusterFile.Zone> zones = place.cluster().zones();
    if (content.isPresent() && !zones.isEmpty()) {
      StatusReader reader = new StatusReader(place);
      Name zone = zones.getFirst().name();
      waiting.until(() -> Keys.missing(reader.read(), content.get(), zone, false), FORGOTTEN);
    }
    if (place.cluster().keys().stream().noneMatch(other -> other.file().equals(key.file()))) {
      place.discard(key.file());
    }
  }

  /** Members may know a key yet whose file is gone; without it nobody can try whether they do. */
  private static Optional<TsigKey> content(ClusterFile.Key key) {
    try {
      return TsigKey.read(key.file(), _ -> {}).stream()
          .filter(one -> one.name().equals(key.name()))
          .findFirst();
    } catch (IOException gone) {
      return Optional.empty();
    }
  }

  static ClusterFile without(ClusterFile cluster, Name key) {
    return cluster.withKeys(
        cluster.keys().stream().filter(other -> !other.name().equals(key)).toList());
  }
}
