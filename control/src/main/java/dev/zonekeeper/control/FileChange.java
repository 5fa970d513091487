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
  private static final Duration LIMIT = Duration.ofSeconds(30);

  private final Waiting waiting;
  private final Place place;
  private final boolean makesZone;

  /** Then a cluster that is down has ended in the middle of the change, and not done it. */
  private boolean hadLeader;

  FileChange(Waiting waiting, Place place) {
    this(waiting, place, false);
  }

  private FileChange(Waiting waiting, Place place, boolean makesZone) {
    this.waiting = waiting;
    this.place = place;
    this.makesZone = makesZone;
  }

  /** One that makes a zone. That is not taken back once clients can use it, whatever is refused. */
  static FileChange makingZone(Waiting waiting, Place place) {
    return new FileChange(waiting, place, true);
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
      make(edit, undo, zones);
    } catch (IOException | OperationFailed failed) {
      if (!(failed instanceof OperationFailed late && late.outcome() == Outcome.NOT_DONE)) {
        place.discard(kept);
      }
      throw failed;
    }
  }

  private void make(ClusterFile.Edit edit, ClusterFile.Edit undo, Collection<String> zones)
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
      if (isServed && makesZone) {
        throw OperationFailed.notDone("zone %s is served, and stays; but %s".formatted(zone, why));
      }
      boolean isOfAnotherKey = isServed && why.equals(before.refused().get(zone));
      if (!isOfAnotherKey) {
        takeBack(undo);
        throw OperationFailed.refused("zone " + zone + ": " + why);
      }
    }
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
          LIMIT);
    } catch (OperationFailed late) {
      throw OperationFailed.notDone(
          late.getMessage() + ". It stays asked for, and is done as soon as that is possible");
    }
    return last.get();
  }
}
