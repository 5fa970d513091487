package dev.zonekeeper.control;

import dev.zonekeeper.cluster.config.ClusterFile;
import dev.zonekeeper.control.OperationFailed.Outcome;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collection;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;

/** Changes the cluster file, and waits until the leader has done what it asks for now. */
final class FileChange {
  private static final Duration TAKES_CHANGES = Duration.ofSeconds(5);

  /** For each step of the leader: a large zone takes it minutes in all. */
  private static final Duration LIMIT = Duration.ofSeconds(30);

  private enum Kind {
    ADDS_ZONE,
    REPLACES_ZONE,
    OTHER
  }

  private final Waiting waiting;
  private final Place place;
  private final Kind kind;

  /** Then a cluster that is down has ended in the middle of the change, and not done it. */
  private boolean hadLeader;

  FileChange(Waiting waiting, Place place) {
    this(waiting, place, Kind.OTHER);
  }

  private FileChange(Waiting waiting, Place place, Kind kind) {
    this.waiting = waiting;
    this.place = place;
    this.kind = kind;
  }

  /** One that makes a zone. That is not taken back once clients can use it, whatever is refused. */
  static FileChange addingZone(Waiting waiting, Place place) {
    return new FileChange(waiting, place, Kind.ADDS_ZONE);
  }

  /** The same in the place of another, where neither takes updates. */
  static FileChange replacingZone(Waiting waiting, Place place) {
    return new FileChange(waiting, place, Kind.REPLACES_ZONE);
  }

  /**
   * Returns when somebody leads and can make changes. What is to be taken out only a leader can do
   * that saw it before: who begins later does not know whether its file is newer than the zone.
   *
   * @throws OperationFailed refused: nobody can
   */
  void awaitLeader() throws OperationFailed {
    StatusReader reader = new StatusReader(place);
    try {
      waiting.until(
          () -> reader.read().takesNoChanges().map(why -> why + "; see: " + place.statusCommand()),
          TAKES_CHANGES);
      hadLeader = true;
    } catch (OperationFailed nobody) {
      throw OperationFailed.refused(nobody.getMessage(), nobody);
    }
  }

  /** Makes a change that cannot be refused. If it is not done in time it will be later. */
  void make(ClusterFile.Edit edit) throws IOException, OperationFailed {
    place.edit(edit);
    awaitDone();
  }

  /**
   * Makes a change that the leader may refuse: that is taken out of the file again, and then
   * nothing has changed. One that is not done in time stays in the file, since clients may use it
   * at any moment. Of a cluster that is down only the file is changed.
   *
   * @param undo takes it back
   * @param zones those that it is about
   * @param kept a file that it speaks of; discarded if nothing comes of it
   */
  void make(ClusterFile.Edit edit, ClusterFile.Edit undo, Collection<String> zones, Path kept)
      throws IOException, OperationFailed {
    try {
      makeOrTakeBack(edit, undo, zones, kept);
    } catch (IOException | OperationFailed failed) {
      if (!(failed instanceof OperationFailed late && late.outcome() == Outcome.NOT_DONE)) {
        place.discard(kept);
      }
      throw failed;
    }
  }

  private void makeOrTakeBack(
      ClusterFile.Edit edit, ClusterFile.Edit undo, Collection<String> zones, Path kept)
      throws IOException, OperationFailed {
    ClusterStatus before = new StatusReader(place).read();
    if (!before.isDown()) {
      awaitLeader();
    }
    place.edit(edit);
    ClusterStatus done = awaitDone();
    for (String zone : zones) {
      String why = done.refused().get(zone);
      if (why == null) {
        continue;
      }
      boolean isServed = done.servedAllTheSame().contains(zone);
      if (isServed && kind != Kind.OTHER) {
        throw OperationFailed.notDone("zone %s is served, and stays; but %s".formatted(zone, why));
      }
      boolean isOfAnotherKey = isServed && why.equals(before.refused().get(zone));
      if (!isOfAnotherKey) {
        if (kind == Kind.ADDS_ZONE) {
          ensureNeverMade(zone, kept, why);
        }
        takeBack(undo);
        throw OperationFailed.refused("zone " + zone + ": " + why);
      }
    }
  }

  /**
   * A refusal is one leader's. The next may have made the zone since, and to take it out of the
   * file would remove it, with its updates. So its seed goes first: without one nobody makes it.
   */
  private void ensureNeverMade(String zone, Path seed, String why) throws OperationFailed {
    ClusterStatus done;
    try {
      takeBack(cluster ->
          cluster.withZones(cluster.zones().stream().map(one -> without(seed, one)).toList()));
      done = awaitDone();
    } catch (OperationFailed _) {
      throw OperationFailed.notDone(
          "zone %s: %s. The cluster file still names it; see: %s"
              .formatted(zone, why, place.statusCommand()));
    }
    boolean isAskedFor =
        done.file().zones().stream().anyMatch(one -> one.name().toString(true).equals(zone));
    if (isAskedFor
        && (!done.refused().containsKey(zone) || done.servedAllTheSame().contains(zone))) {
      throw OperationFailed.notDone(
          "zone %s is served, and stays; but a leader before had refused it: %s"
              .formatted(zone, why));
    }
  }

  private static ClusterFile.Zone without(Path seed, ClusterFile.Zone zone) {
    return zone.seed().equals(Optional.of(seed))
        ? new ClusterFile.Zone(
            zone.id(), zone.name(), Optional.empty(), zone.notifyTargets(), zone.owner())
        : zone;
  }

  private void takeBack(ClusterFile.Edit undo) throws OperationFailed {
    try {
      place.edit(undo);
    } catch (IOException away) {
      throw OperationFailed.notDone(
          "it was refused, and stays in the file that asks for it: " + away.getMessage());
    }
  }

  private ClusterStatus awaitDone() throws OperationFailed {
    StatusReader reader = new StatusReader(place);
    AtomicReference<ClusterStatus> last = new AtomicReference<>();
    try {
      waiting.until(
          () -> {
            last.set(reader.read());
            return hadLeader && last.get().isDown()
                ? Optional.of("no member runs any more")
                : last.get().notCarriedOut(place.cluster());
          },
          () -> Optional.ofNullable(last.get()).flatMap(ClusterStatus::step),
          LIMIT);
    } catch (OperationFailed late) {
      throw OperationFailed.notDone(
          late.getMessage() + ". It stays asked for, and is done as soon as that is possible");
    }
    return last.get();
  }
}
