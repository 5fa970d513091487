package dev.zonekeeper.agent.gateway;

import dev.zonekeeper.dns.Request;
import dev.zonekeeper.dns.net.NotSentException;
import dev.zonekeeper.dns.net.OutcomeUnknownException;
import java.time.Duration;

/** The way of clients' updates at the leader: through named, and on until they are committed. */
@FunctionalInterface
public interface Updates {

  /** What an update waits for, one after the other. */
  enum Station {
    /** Its turn at named, and, with the first update of an epoch, the raised serial. */
    QUEUE,
    /**
     * named's answer: the update is in the leader's journal. Signed updates of a zone pass this in
     * the order of that.
     */
    NAMED,
    /** The leader reads from named what has changed. */
    READ,
    /** Every in-sync member has confirmed. */
    CONFIRM
  }

  /** Told how far an update has come, by whichever thread sees to it. Must not block. */
  @FunctionalInterface
  interface Progress {

    /**
     * It is through.
     *
     * @param nanoTime since when, by {@link System#nanoTime}
     */
    void passed(Station station, long nanoTime);

    /**
     * Whether another member may have led since it came. Its client may have been told SERVFAIL
     * then, and have written there: this one would undo that, and must not go to named.
     */
    default boolean isOvertaken() {
      return false;
    }
  }

  /**
   * Blocks until named has judged an update and no failover can take that back. Refusals wait as
   * well: they tell of the zone's content.
   *
   * @param request an UPDATE that {@link dev.zonekeeper.dns.Peek} finds readable
   * @param timeout for its turn at named, and again for named's answer
   * @return what its client is to be told
   * @throws NotCommittedException nothing has happened: this member may take no update of the zone
   * @throws NotSentException nothing has happened: it did not get to named
   * @throws OutcomeUnknownException it may have been applied; the text is for its client
   */
  byte[] commit(Request request, Duration timeout, Progress progress)
      throws NotCommittedException, NotSentException, OutcomeUnknownException, InterruptedException;
}
