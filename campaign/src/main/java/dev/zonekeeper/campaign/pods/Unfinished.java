package dev.zonekeeper.campaign.pods;

import dev.zonekeeper.campaign.fault.Injection;
import java.io.IOException;
import java.util.Deque;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedDeque;

/**
 * What was done to somebody's cluster and does not go away by itself: it is undone also when doing
 * it failed half way, when undoing it failed before, and when the campaign is stopped.
 */
final class Unfinished {
  private final Deque<Injection.Undo> open = new ConcurrentLinkedDeque<>();
  private final Set<Injection.Undo> overdue = ConcurrentHashMap.newKeySet();

  /** Does a fault, or a part of it. */
  @FunctionalInterface
  interface Deed {
    void run() throws IOException, InterruptedException;
  }

  /**
   * Does it.
   *
   * @param undo must do no harm where the deed was not done, and when it is run again
   */
  Optional<Injection> begin(String target, Deed deed, Injection.Undo undo)
      throws IOException, InterruptedException {
    open.push(undo);
    overdue.add(undo);
    deed.run();
    overdue.remove(undo);
    return Optional.of(new Injection(target, () -> finish(undo)));
  }

  private void finish(Injection.Undo undo) throws IOException, InterruptedException {
    if (open.contains(undo)) {
      overdue.add(undo);
      undo.run();
      open.remove(undo);
      overdue.remove(undo);
    }
  }

  /** Whether nothing is done and not undone. */
  boolean isEmpty() {
    return open.isEmpty();
  }

  /** Whether something has failed, so that nobody knows how the cluster is. */
  boolean isOverdue() {
    return !overdue.isEmpty();
  }

  /** Tries again what has failed. */
  void repair() throws IOException, InterruptedException {
    for (Injection.Undo undo : open) {
      if (overdue.contains(undo)) {
        finish(undo);
      }
    }
  }

  /** Undoes all, the last first. */
  void finishAll() throws IOException, InterruptedException {
    overdue.addAll(open);
    repair();
  }
}
