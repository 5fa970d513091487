package dev.zonekeeper.agent.gateway;

import java.util.Collection;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import org.xbill.DNS.Name;

/** Commits that happen when the test says so; at first they happen at once. */
public final class FakeCommits implements Commits {

  private boolean held;
  private boolean othersPass;
  private Optional<String> failure = Optional.empty();
  private Optional<String> refusal = Optional.empty();
  private Optional<Name> staticZone = Optional.empty();
  private volatile Set<Name> hidden = Set.of();
  private int waiting;
  private int refused;
  private final AtomicInteger atNamed = new AtomicInteger();
  private final Map<Name, Integer> applied = new ConcurrentHashMap<>();
  private final Map<Name, Long> awaited = new ConcurrentHashMap<>();
  private volatile boolean knowsZones = true;

  /** From now on nothing is committed. */
  public synchronized void hold() {
    held = true;
  }

  /** Who waits now hears of his commit after those that come. */
  synchronized void letOthersPass() {
    othersPass = true;
  }

  /** All is committed. */
  public synchronized void release() {
    held = false;
    notifyAll();
  }

  /** What waits, and what comes, will not be committed. */
  public synchronized void fail(String why) {
    failure = Optional.of(why);
    notifyAll();
  }

  /** Updates may not be handed to named. */
  public synchronized void refuse(String why) {
    refusal = Optional.of(why);
  }

  /** There are no zones of the cluster. */
  void knowNoZone() {
    knowsZones = false;
  }

  /** That zone was signed elsewhere. */
  synchronized void isSignedElsewhere(Name zone) {
    staticZone = Optional.of(zone);
  }

  @Override
  public synchronized boolean isStatic(Name zone) {
    return staticZone.filter(zone::equals).isPresent();
  }

  /** Clients see all zones but these. */
  void hide(Name... zones) {
    hidden = Set.of(zones);
  }

  @Override
  public void failUnlessServed(Name zone) throws NotCommittedException {
    if (hidden.contains(zone)) {
      throw new NotCommittedException("zone " + zone + " is not served now");
    }
  }

  @Override
  public long namesEmptied(Name zone) {
    return 0;
  }

  @Override
  public String idOf(Name zone) {
    return "1";
  }

  public synchronized int waiting() {
    return waiting;
  }

  public synchronized int refused() {
    return refused;
  }

  /** Updates that are at named. */
  int atNamed() {
    return atNamed.get();
  }

  public int applied(Name zone) {
    return applied.getOrDefault(zone, 0);
  }

  Optional<Long> awaitedSerial(Name zone) {
    return Optional.ofNullable(awaited.get(zone));
  }

  @Override
  public void awaitMembers(Name zone) {}

  @Override
  public synchronized Applying applying(Name zone, Collection<Name> names)
      throws NotCommittedException {
    if (refusal.isPresent()) {
      refused++;
      throw new NotCommittedException(refusal.get());
    }
    applied.merge(zone, 1, Integer::sum);
    atNamed.incrementAndGet();
    return new Applying() {
      private boolean left;

      @Override
      public boolean isOurs() {
        return knowsZones;
      }

      @Override
      public void close() {
        leaveNamed();
      }

      @Override
      public void withdraw() {}

      private void leaveNamed() {
        if (!left) {
          left = true;
          atNamed.decrementAndGet();
        }
      }

      @Override
      public long settle() throws NotCommittedException, InterruptedException {
        leaveNamed();
        awaitRelease();
        return System.nanoTime();
      }
    };
  }

  @Override
  public synchronized void settleForRead(Name zone, Set<Name> asked)
      throws NotCommittedException, InterruptedException {
    awaitRelease();
  }

  @Override
  public synchronized void awaitCommitted(Name zone, long serial)
      throws NotCommittedException, InterruptedException {
    awaited.put(zone, serial);
    awaitRelease();
  }

  private synchronized void awaitRelease() throws NotCommittedException, InterruptedException {
    boolean passes = othersPass;
    waiting++;
    try {
      while (held && !passes && failure.isEmpty()) {
        wait();
      }
    } finally {
      waiting--;
    }
    if (failure.isPresent()) {
      throw new NotCommittedException(failure.get());
    }
  }
}
