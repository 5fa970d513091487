package dev.zonekeeper.control;

import dev.zonekeeper.cluster.config.ClusterFile;
import dev.zonekeeper.cluster.lease.LeaseStore;
import dev.zonekeeper.cluster.status.MemberStatus;
import dev.zonekeeper.core.Lease;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Optional;

/** Lets another member lead, without an error at any client. */
public final class Switchover {
  private static final Duration DONE = Duration.ofSeconds(20);
  private static final Duration USUALLY_DONE = Duration.ofSeconds(2);
  private static final Duration LOOK = Duration.ofMillis(10);
  private static final Duration ASK_EVERY = Duration.ofSeconds(1);
  private static final int TRIES = 20;

  private final Place place;
  private final InstantSource clock;
  private final Waiting waiting;
  private Instant askAgainAt = Instant.MIN;

  /** Tells {@code progress} what it waits for. */
  public Switchover(Place place, Progress progress, InstantSource clock) {
    this.place = place;
    this.clock = clock;
    this.waiting = new Waiting(progress, clock);
  }

  /**
   * Who leads afterwards.
   *
   * @param epoch in which it leads
   */
  public record Result(String leader, long epoch) {}

  /**
   * Hands over and returns when the other member leads.
   *
   * @param to who shall lead; empty for an in-sync member of the cluster's choice
   * @throws OperationFailed refused: that member may not lead now; or not done in time: then the
   *     wish is withdrawn
   */
  public Result to(Optional<String> to) throws IOException, OperationFailed {
    StatusReader reader = new StatusReader(place);
    String target = target(reader.readPatiently(), to);
    try (LeaseStore store = place.openLease()) {
      Lease asked = ask(store, Optional.of(target));
      awaitRole(place.named(target));
      try {
        waiting.until(
            () -> {
              ClusterStatus now = reader.read();
              Optional<String> missing = missing(now, target);
              if (missing.isPresent()) {
                checkOpen(now, asked, target);
                askAgain(store, asked, target);
              }
              return missing;
            },
            DONE);
      } catch (OperationFailed late) {
        withdraw(store, target);
        throw late;
      }
      return new Result(target, reader.read().epoch());
    }
  }

  /**
   * Looks at the target alone for a while before everybody is asked: members that hand over need
   * the machine more than this command does.
   */
  private void awaitRole(ClusterFile.Member target) throws IOException, OperationFailed {
    Instant end = clock.instant().plus(USUALLY_DONE);
    while (clock.instant().isBefore(end) && !place.role(target).equals(MemberStatus.LEADER)) {
      Waiting.pause(LOOK);
    }
  }

  private String target(ClusterStatus status, Optional<String> to)
      throws IOException, OperationFailed {
    if (status.leader().isEmpty()) {
      throw OperationFailed.refused(
          status.whyNoLeader() + ", so nobody can hand over; see: " + place.statusCommand());
    }
    String leader = status.leader().get();
    if (to.isEmpty()) {
      return status.inSyncAndUp().stream()
          .filter(name -> !name.equals(leader))
          .findFirst()
          .orElseThrow(() ->
              OperationFailed.refused(
                  "no other member is in sync and healthy; see: " + place.statusCommand()));
    }
    String wanted = to.get();
    place.named(wanted);
    MemberStatus member = status.member(wanted);
    if (wanted.equals(leader)) {
      throw OperationFailed.refused(wanted + " leads already");
    }
    if (!member.mayLead()) {
      throw OperationFailed.refused(wanted + " is a secondary; only primary members may lead");
    }
    if (!status.stillInSync().contains(wanted)) {
      throw OperationFailed.refused(
          wanted + " is not in sync, so acknowledged updates could be lost: " + member.why());
    }
    if (!member.healthy()) {
      throw OperationFailed.refused(wanted + " is not healthy: " + member.why());
    }
    return wanted;
  }

  private static Optional<String> missing(ClusterStatus status, String target)
      throws OperationFailed {
    if (status.leader().equals(Optional.of(target))) {
      return Optional.empty();
    }
    return Optional.of(
        target
            + " does not lead yet: "
            + status.leader().map(l -> l + " leads").orElse("nobody does")
            + "; "
            + status.stillThere(target).why());
  }

  /** When somebody else has taken the lead since, nobody will hand over to the target any more. */
  private static void checkOpen(ClusterStatus now, Lease asked, String target)
      throws OperationFailed {
    Optional<String> holder =
        now.lease().filter(lease -> lease.epoch() > asked.epoch()).flatMap(Lease::holder);
    if (holder.isPresent() && holder.equals(now.leader())) {
      throw OperationFailed.notDone(
          "%s did not keep the lead, and %s has it now. %s: %s"
              .formatted(target, holder.get(), target, now.member(target).why()));
    }
  }

  /** Writes the wish into the lease; the leader renews it all the time, so this may take turns. */
  private Lease ask(LeaseStore store, Optional<String> target) throws IOException, OperationFailed {
    for (int i = 0; i < TRIES; i++) {
      LeaseStore.Versioned now =
          store
              .read()
              .orElseThrow(() ->
                  OperationFailed.refused("there is no lease; see: " + place.statusCommand()));
      Lease next = now.lease().withHandoverTo(target);
      if (store.compareAndSet(Optional.of(now.version()), next) instanceof LeaseStore.Applied) {
        return next;
      }
    }
    throw OperationFailed.refused(
        "the lease changed " + TRIES + " times while it was being changed");
  }

  /** A leader that has not heard the target for a moment drops the wish. */
  private void askAgain(LeaseStore store, Lease asked, String target)
      throws IOException, OperationFailed {
    boolean isDropped =
        store
            .read()
            .map(LeaseStore.Versioned::lease)
            .filter(
                lease -> lease.holder().equals(asked.holder()) && lease.epoch() == asked.epoch())
            .filter(lease -> lease.handoverTo().isEmpty())
            .isPresent();
    if (isDropped && !clock.instant().isBefore(askAgainAt)) {
      Lease _ = ask(store, Optional.of(target));
      askAgainAt = clock.instant().plus(ASK_EVERY);
    }
  }

  /** A wish that nobody waits for any more must not come true later. */
  private void withdraw(LeaseStore store, String target) throws IOException, OperationFailed {
    Optional<Lease> lease = store.read().map(LeaseStore.Versioned::lease);
    boolean pending =
        lease.isPresent()
            && lease.get().holder().isPresent()
            && lease.get().handoverTo().equals(Optional.of(target));
    if (pending) {
      Lease _ = ask(store, Optional.empty());
    }
  }
}
