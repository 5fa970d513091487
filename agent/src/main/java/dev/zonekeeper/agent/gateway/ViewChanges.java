package dev.zonekeeper.agent.gateway;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;

/**
 * Lets any number of messages wait for a leader with one thread: the stacks of thousands would slow
 * down the very takeover that they wait for.
 */
final class ViewChanges {
  private final Leadership leadership;
  private final Duration longest;

  /** Those that wait away from each view, in the order they came. */
  private final Map<Leadership.View, List<CompletableFuture<Void>>> waiting = new HashMap<>();

  /**
   * @param longest how long a message waits at most
   */
  ViewChanges(Leadership leadership, Duration longest) {
    this.longest = longest;
    this.leadership = leadership;
  }

  /** Comes when the view differs from that one, or after that time; or earlier. */
  synchronized CompletionStage<?> from(Leadership.View seen, Duration atMost) {
    if (!waiting.containsKey(seen)) {
      waiting.put(seen, new ArrayList<>());
      Thread.startVirtualThread(() -> watch(seen));
    }
    var event = new CompletableFuture<Void>();
    waiting.get(seen).add(event);
    return event.completeOnTimeout(null, atMost.toNanos(), TimeUnit.NANOSECONDS);
  }

  private void watch(Leadership.View seen) {
    try {
      leadership.awaitOther(seen, longest);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    } finally {
      takeAll(seen).forEach(event -> event.complete(null));
    }
  }

  private synchronized List<CompletableFuture<Void>> takeAll(Leadership.View seen) {
    return waiting.remove(seen);
  }
}
