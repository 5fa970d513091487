package dev.zonekeeper.agent.elect;

import dev.zonekeeper.cluster.lease.LeaseStore;
import dev.zonekeeper.core.Lease;
import dev.zonekeeper.core.MemberId;
import dev.zonekeeper.dns.net.NotSentException;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.time.Duration;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The lease store as the primary set has it: for a member that it does not know any more, one that
 * it knows reads and writes. Else members that were started anew, with new rights, would wait in
 * vain for those without. It is the same compare-and-swap at the same store.
 */
public final class SharedAccess implements LeaseStore {
  private static final Logger LOG = LoggerFactory.getLogger(SharedAccess.class);

  /** The way to other members. */
  @FunctionalInterface
  public interface Messenger {
    /**
     * Brings that member one of the {@link Errands}, and returns its answer.
     *
     * @throws NotSentException it has not got it
     */
    Map<String, String> send(String member, Map<String, String> errand)
        throws IOException, InterruptedException;
  }

  @FunctionalInterface
  private interface Access<T> {
    T at(LeaseStore store) throws IOException;
  }

  private final LeaseStore own;
  private final Supplier<Collection<String>> others;
  private final Messenger messenger;

  /** Of the store. Not held while another member is asked: that one may be asking this one. */
  private final ReentrantLock turn = new ReentrantLock();

  /** When each was of no help last, by a count: it is asked after all others. */
  private final Map<String, Long> failedAs = new HashMap<>();

  private long failures;
  private String helper = "";

  /**
   * Makes it. Like the store it is for one thread at a time, but for what it does for others.
   *
   * @param others who may be asked
   */
  public SharedAccess(LeaseStore own, Supplier<Collection<String>> others, Messenger messenger) {
    this.own = own;
    this.others = others;
    this.messenger = messenger;
  }

  @Override
  public Optional<Versioned> read() throws IOException {
    try {
      return inTurn(LeaseStore::read);
    } catch (UnknownCaller refusal) {
      return Errands.found(byAnother(Errands.read(), refusal));
    }
  }

  @Override
  public CasResult compareAndSet(Optional<String> expectedVersion, Lease next) throws IOException {
    try {
      return inTurn(store -> store.compareAndSet(expectedVersion, next));
    } catch (UnknownCaller refusal) {
      return Errands.outcome(byAnother(Errands.write(expectedVersion, next), refusal));
    }
  }

  @Override
  public void awaitChange(Duration atMost) throws InterruptedException {
    own.awaitChange(atMost);
  }

  /**
   * Does one of the {@link Errands} for another member.
   *
   * @return the answer; nothing if it is not known what came of it
   */
  public Map<String, String> run(Map<String, String> errand) {
    try {
      return inTurn(store -> Errands.run(errand, store));
    } catch (IOException e) {
      LOG.debug("an errand has failed", e);
      return Map.of();
    }
  }

  /**
   * Asks for the lead as an operator would, if this answer tells that the leader's lease was
   * written from here, and has this member in sync: who has no rights cannot show that it leads.
   */
  public void askForTheLead(MemberId self, Map<String, String> answer) {
    try {
      if (Errands.outcome(answer) instanceof Applied(Versioned(Lease now, String version))
          && now.holder().isPresent()
          && now.handoverTo().isEmpty()
          && now.isInSync(self)) {
        Lease asked = now.withHandoverTo(Optional.of(self.name()));
        inTurn(store -> store.compareAndSet(Optional.of(version), asked));
      }
    } catch (IOException e) {
      LOG.debug("it does not ask for the lead now", e);
    }
  }

  /**
   * Asks as an operator would that the leader hand over to a member in sync.
   *
   * @return false if that one does not lead, or somebody else was first
   */
  public boolean handOver(String leader, MemberId to) throws IOException {
    Optional<Versioned> now =
        read()
            .filter(it -> it.lease().isHeldBy(leader) && it.lease().isInSync(to))
            .filter(it -> it.lease().handoverTo().isEmpty());
    return now.isPresent()
        && compareAndSet(
                now.map(Versioned::version),
                now.get().lease().withHandoverTo(Optional.of(to.name())))
            instanceof Applied;
  }

  private <T> T inTurn(Access<T> access) throws IOException {
    turn.lock();
    try {
      return access.at(own);
    } finally {
      turn.unlock();
    }
  }

  /** The next one is asked only when it is known that the last has done nothing. */
  private Map<String, String> byAnother(Map<String, String> errand, UnknownCaller refusal)
      throws IOException {
    Comparator<String> order = Comparator.comparing(member -> failedAs.getOrDefault(member, 0L));
    for (String member : others.get().stream().sorted(order).toList()) {
      failedAs.put(member, ++failures);
      Optional<Map<String, String>> answer = send(member, errand);
      if (answer.filter(it -> !Errands.isRefused(it)).isPresent()) {
        if (Errands.isOne(answer.get())) {
          helps(member, refusal);
        }
        return answer.get();
      }
    }
    throw refusal;
  }

  private void helps(String member, UnknownCaller refusal) {
    failedAs.remove(member);
    if (!member.equals(helper)) {
      LOG.warn("{}; {} does it for this member", refusal.getMessage(), member);
      helper = member;
    }
  }

  private Optional<Map<String, String>> send(String member, Map<String, String> errand)
      throws IOException {
    try {
      return Optional.of(messenger.send(member, errand));
    } catch (NotSentException e) {
      return Optional.empty();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new InterruptedIOException("interrupted while " + member + " was asked");
    }
  }
}
