package dev.zonekeeper.agent.batch;

import dev.zonekeeper.agent.gateway.Commits;
import dev.zonekeeper.agent.gateway.NotCommittedException;
import dev.zonekeeper.dns.ClientUpdate;
import dev.zonekeeper.dns.net.NotSentException;
import dev.zonekeeper.dns.net.OutcomeUnknownException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.locks.ReentrantLock;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.xbill.DNS.Name;

/**
 * Decides when the next {@link Batch} of a zone goes: when none is at {@code named}, which works on
 * one at a time, and as many updates wait as are being confirmed. Each batch costs every member the
 * same, whatever is in it; so a busy zone has two under way, of half its clients each, and not many
 * small ones. Who finds nobody there goes at once.
 */
final class ZoneQueue {

  private static final Logger LOG = LoggerFactory.getLogger(ZoneQueue.class);

  private final Name zone;
  private final Commits commits;
  private final Judge judge;
  private final Lines lines;
  private final ReentrantLock lock = new ReentrantLock();
  private boolean isOneAtNamed;

  /** Updates in batches. */
  private int underWay;

  ZoneQueue(Name zone, Commits commits, Judge judge, Refusals refusals) {
    this.zone = zone;
    this.commits = commits;
    this.judge = judge;
    this.lines = new Lines(refusals);
  }

  /** See {@link dev.zonekeeper.agent.gateway.Updates#commit}. */
  byte[] commit(Waiting one)
      throws NotCommittedException,
          NotSentException,
          OutcomeUnknownException,
          InterruptedException {
    List<Waiting> company = nextAfter(() -> lines.add(one));
    if (company.size() == 1 && company.contains(one)) {
      carry(company);
    } else {
      start(company);
    }
    return one.await();
  }

  /** Who goes now that something has changed; mostly nobody. */
  private List<Waiting> nextAfter(Runnable change) {
    lock.lock();
    try {
      change.run();
      if (isOneAtNamed || lines.size() < underWay) {
        return List.of();
      }
      List<Waiting> company = lines.next();
      isOneAtNamed = !company.isEmpty();
      underWay += company.size();
      return company;
    } finally {
      lock.unlock();
    }
  }

  private void start(List<Waiting> company) {
    if (!company.isEmpty()) {
      Thread.ofVirtual().name("batch").start(() -> carry(company));
    }
  }

  private void carry(List<Waiting> company) {
    Turn turn = new Turn(company);
    List<ClientUpdate> updates = company.stream().map(Waiting::update).toList();
    List<Name> names = updates.stream().flatMap(update -> update.names().stream()).toList();
    try (var batch =
        new Batch(commits, zone, names, company.stream().map(Waiting::progress).toList())) {
      Optional<Judge.Verdict> verdict =
          batch.send(() -> judge.of(updates, batch, company.getFirst().timeout()));
      if (verdict.isEmpty()) {
        batch.withdraw();
        turn.comeAgain();
      } else {
        batch.isJudged();
        turn.leaveNamed();
        batch.commit(verdict.get().isApplied());
        company.forEach(one -> one.committed(verdict.get()));
      }
    } catch (NotCommittedException e) {
      company.forEach(one -> one.failed(e));
      start(nextAfter(() -> lines.fail(e))); // or each batch of them would wait as long
    } catch (NotSentException | OutcomeUnknownException e) {
      company.forEach(one -> one.failed(e));
    } catch (InterruptedException | RuntimeException | Error e) {
      LOG.error("zone {}: updates were left on their way", zone, e);
      company.forEach(one -> one.failed(e));
    } finally {
      turn.end();
    }
  }

  /**
   * What one batch holds of the queue: first named's attention, then its share of those under way.
   */
  private final class Turn {

    private final List<Waiting> company;
    private boolean isAtNamed = true;
    private boolean comesAgain;

    Turn(List<Waiting> company) {
      this.company = company;
    }

    void comeAgain() {
      comesAgain = true;
    }

    void leaveNamed() {
      isAtNamed = false;
      start(nextAfter(() -> isOneAtNamed = false));
    }

    void end() {
      start(
          nextAfter(() -> {
            if (comesAgain) {
              lines.again(company);
            }
            isOneAtNamed &= !isAtNamed;
            underWay -= company.size();
          }));
    }
  }
}
