package dev.zonekeeper.agent;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The threads that must run as long as the member does. */
final class Threads {
  private static final Logger LOG = LoggerFactory.getLogger(Threads.class);
  private static final Duration PAUSE = Duration.ofSeconds(1);

  /** What a thread does until it is interrupted. */
  @FunctionalInterface
  interface Work {
    void run() throws InterruptedException;
  }

  private final List<Thread> running = new ArrayList<>();
  private volatile Optional<String> dead = Optional.empty();
  private volatile boolean stopping;

  /**
   * Starts one that looks after something again and again. A defect that ends it counts as {@link
   * #dead}; but where nobody acts on that, the member must not go on without it: it begins anew.
   */
  void start(String name, Work work) {
    startOnce(name, () -> again(name, work));
  }

  /**
   * Starts one, with a thread of the operating system: some may hang there, and what looks at
   * something many times a second costs less than on a virtual one.
   */
  void startOnce(String name, Work work) {
    running.add(Thread.ofPlatform().daemon().name(name).start(() -> run(name, work)));
  }

  private void again(String name, Work work) throws InterruptedException {
    while (!stopping) {
      try {
        work.run();
        return;
      } catch (RuntimeException e) {
        LOG.error("thread {} has failed, and begins anew", name, e);
        dead = Optional.of("thread " + name + " has failed");
        Thread.sleep(PAUSE);
      }
    }
  }

  private void run(String name, Work work) {
    try {
      work.run();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    } catch (Throwable e) { // an Error, too: a class that cannot be loaded, a stack that is full
      LOG.error("thread {} has ended", name, e);
    } finally {
      if (!stopping) {
        dead = Optional.of("thread " + name + " has ended");
      }
    }
  }

  /** Why this process should be ended, if so. */
  Optional<String> dead() {
    return dead;
  }

  void stop() {
    stopping = true;
    running.forEach(Thread::interrupt);
  }
}
