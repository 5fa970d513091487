package dev.zonekeeper.agent.batch;

import dev.zonekeeper.agent.gateway.Commits;
import dev.zonekeeper.agent.gateway.NotCommittedException;
import dev.zonekeeper.agent.gateway.Updates.Progress;
import dev.zonekeeper.agent.gateway.Updates.Station;
import dev.zonekeeper.dns.net.NotSentException;
import dev.zonekeeper.dns.net.OutcomeUnknownException;
import java.util.Collection;
import java.util.List;
import org.xbill.DNS.Name;

/**
 * One UPDATE to {@code named}, of one client or of several, from the moment it may go there until
 * what came of it is committed. For one thread.
 */
final class Batch implements AutoCloseable {

  static final String OVERTAKEN = "the leader changed while the update waited";

  /** Takes it to named. */
  @FunctionalInterface
  interface Sending<T> {
    T send() throws NotSentException, OutcomeUnknownException, InterruptedException;
  }

  private final Name zone;
  private final Commits.Applying change;
  private final List<Progress> clients;
  private long sentAt;

  /**
   * Blocks until it may go.
   *
   * @param names those that it asks about or changes
   * @throws NotCommittedException it may not
   */
  Batch(Commits commits, Name zone, Collection<Name> names, List<Progress> clients)
      throws NotCommittedException, InterruptedException {
    this.zone = zone;
    this.change = commits.applying(zone, names);
    this.clients = clients;
  }

  Name zone() {
    return zone;
  }

  /** Returns what named has said, which nobody may hear before {@link #commit}. */
  <T> T send(Sending<T> sending)
      throws NotSentException, OutcomeUnknownException, InterruptedException {
    sentAt = System.nanoTime();
    try {
      failIfOvertaken();
      return sending.send();
    } catch (NotSentException e) {
      withdraw();
      throw e;
    } catch (OutcomeUnknownException e) {
      throw new OutcomeUnknownException(
          "named did not answer; the update may have been applied", e);
    }
  }

  /** To be asked again after whatever it waits for on its way to named. */
  void failIfOvertaken() throws NotSentException {
    for (Progress client : clients) {
      if (client.isOvertaken()) {
        throw new NotSentException(OVERTAKEN);
      }
    }
  }

  /** It has changed nothing, and nobody is told of it. */
  void withdraw() {
    change.withdraw();
  }

  /**
   * What named has said of it counts. Before the zone's next one goes: clients learn their order.
   */
  void isJudged() {
    passed(Station.QUEUE, sentAt);
    passed(Station.NAMED, System.nanoTime());
  }

  /**
   * Blocks until no failover can take back what named has said.
   *
   * @param isApplied whether that is NOERROR
   * @throws OutcomeUnknownException it did not come to that
   */
  void commit(boolean isApplied) throws OutcomeUnknownException, InterruptedException {
    try {
      passed(Station.READ, change.settle());
    } catch (NotCommittedException e) {
      throw new OutcomeUnknownException(e.getMessage(), e);
    }
    passed(Station.CONFIRM, System.nanoTime());
    if (isApplied && !change.isOurs()) {
      throw new OutcomeUnknownException("the cluster does not serve this zone now");
    }
  }

  private void passed(Station station, long nanoTime) {
    for (Progress client : clients) {
      client.passed(station, nanoTime);
    }
  }

  @Override
  public void close() {
    change.close();
  }
}
