package dev.zonekeeper.agent;

import java.time.Duration;
import java.util.Set;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Finds out that this leader reaches no standby, though they reach it, as behind a firewall for
 * what goes out. It could commit nothing, and they would take it for healthy. Standbys with slow
 * disks confirm nothing either, but they answer.
 */
final class Reach {
  private static final Logger LOG = LoggerFactory.getLogger(Reach.class);
  private static final Duration EVERY = Duration.ofMillis(500);

  /** So many looks in a row: a machine that is busy for a moment shall not change the lead. */
  static final int LOOKS = 3;

  /** Asks another member what it is. */
  @FunctionalInterface
  interface Question {
    boolean isAnsweredBy(String member) throws InterruptedException;
  }

  private final Supplier<Set<String>> suspects;
  private final Question question;
  private int inVain;
  private volatile boolean reachesNobody;

  /**
   * Makes it.
   *
   * @param suspects the standbys that are heard, while this member leads and one does not confirm
   */
  Reach(Supplier<Set<String>> suspects, Question question) {
    this.suspects = suspects;
    this.question = question;
  }

  boolean reachesNobody() {
    return reachesNobody;
  }

  /** Goes on until interrupted. */
  void watch() throws InterruptedException {
    while (!Thread.interrupted()) {
      Thread.sleep(EVERY);
      look();
    }
  }

  void look() throws InterruptedException {
    Set<String> heard = suspects.get();
    inVain = heard.isEmpty() || anyAnswers(heard) ? 0 : inVain + 1;
    reachesNobody = inVain >= LOOKS;
    if (inVain == LOOKS) {
      LOG.error("it hears {}, and reaches none of them: another member may take over", heard);
    }
  }

  private boolean anyAnswers(Set<String> members) throws InterruptedException {
    for (String member : members) {
      if (question.isAnsweredBy(member)) {
        return true;
      }
    }
    return false;
  }
}
