package dev.zonekeeper.agent.batch;

import dev.zonekeeper.agent.gateway.NotCommittedException;
import dev.zonekeeper.agent.gateway.Updates.Progress;
import dev.zonekeeper.dns.ClientUpdate;
import dev.zonekeeper.dns.net.NotSentException;
import dev.zonekeeper.dns.net.OutcomeUnknownException;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;

/**
 * An update that waits for its turn at {@code named}, and then for what comes of it. All but the
 * wait is guarded by the lock of its queue.
 */
final class Waiting {

  private final ClientUpdate update;
  private final Duration timeout;
  private final Progress progress;
  private final long since = System.nanoTime();
  private final CompletableFuture<Judge.Verdict> verdict = new CompletableFuture<>();
  private int mostTogether = Integer.MAX_VALUE;
  private long number;

  /**
   * @param timeout how long it may wait for its turn, and again for named's answer
   */
  Waiting(ClientUpdate update, Duration timeout, Progress progress) {
    this.update = update;
    this.timeout = timeout;
    this.progress = progress;
  }

  ClientUpdate update() {
    return update;
  }

  Duration timeout() {
    return timeout;
  }

  Progress progress() {
    return progress;
  }

  /** Its place in the order in which those of its queue came. */
  long number() {
    return number;
  }

  void arrivesAs(long number) {
    this.number = number;
  }

  /** Whether it has waited for too long to go to named now; its client is told so then. */
  boolean failIfTooLate() {
    if (System.nanoTime() - since > timeout.toNanos()) {
      failed(new NotSentException("its turn at named did not come within " + timeout));
    } else if (progress.isOvertaken()) {
      failed(new NotSentException(Batch.OVERTAKEN));
    }
    return verdict.isDone();
  }

  /** How many may go to named together if this is one of them. */
  int mostTogether() {
    return mostTogether;
  }

  /** Whether it has had a turn, in vain. */
  boolean comesAgain() {
    return mostTogether < Integer.MAX_VALUE;
  }

  /** It was one of so many that were refused: the next time it is one of half as many. */
  void refusedAmong(int together) {
    mostTogether = together / 2;
  }

  void committed(Judge.Verdict named) {
    verdict.complete(named);
  }

  void failed(Throwable why) {
    verdict.completeExceptionally(why);
  }

  /** Blocks until it is known what its client is to be told. */
  byte[] await()
      throws NotCommittedException,
          NotSentException,
          OutcomeUnknownException,
          InterruptedException {
    try {
      return verdict.get().answers().apply(update);
    } catch (ExecutionException e) {
      switch (e.getCause()) {
        case NotCommittedException cause -> throw cause;
        case NotSentException cause -> throw cause;
        case OutcomeUnknownException cause -> throw cause;
        default -> throw new OutcomeUnknownException("the update was left on its way", e);
      }
    }
  }
}
