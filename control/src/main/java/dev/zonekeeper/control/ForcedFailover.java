package dev.zonekeeper.control;

import dev.zonekeeper.cluster.lease.LeaseStore;
import dev.zonekeeper.cluster.status.MemberStatus;
import dev.zonekeeper.core.Lease;
import dev.zonekeeper.core.Lineage;
import dev.zonekeeper.core.MemberId;
import java.io.IOException;
import java.time.Duration;
import java.time.InstantSource;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/**
 * Makes a member the leader although it may lack acknowledged updates: the last resort, when no
 * member that may take over is left.
 */
public final class ForcedFailover {
  private static final Duration DONE = Duration.ofSeconds(20);
  private static final int TRIES = 20;

  /**
   * A member that is gone may have led in epochs that no other has heard of. Should it come back
   * with its own copy of the lease, that must not be newer than the choice made here.
   */
  private static final long EPOCHS_AHEAD = 100;

  private final Place place;
  private final Progress progress;
  private final InstantSource clock;

  /** Tells {@code progress} what it does and what it waits for. */
  public ForcedFailover(Place place, Progress progress, InstantSource clock) {
    this.place = place;
    this.progress = progress;
    this.clock = clock;
  }

  /**
   * Gives the lease to the member and returns when it leads. Updates that were acknowledged may be
   * gone after this.
   *
   * @return the epoch in which it leads
   * @throws OperationFailed refused: that member cannot lead; or it does not lead in time
   */
  public long to(String to) throws IOException, OperationFailed {
    place.named(to);
    StatusReader reader = new StatusReader(place);
    ClusterStatus status = reader.read();
    MemberStatus member = status.member(to);
    check(status, member);
    progress.say("What is lost by this: " + Loss.inWords(status, to));
    Duration duration = place.leaseDuration(to);
    try (LeaseStore store = place.openLease()) {
      give(store, lease -> next(lease, status, member, duration));
      progress.say("Gave the lease to " + to + " by force");
      new Waiting(progress, clock)
          .until(
              () -> {
                ClusterStatus later = reader.read();
                return later.leader().equals(Optional.of(to))
                    ? Optional.empty()
                    : Optional.of(to + " does not lead yet: " + later.member(to).why());
              },
              DONE);
      return reader.read().epoch();
    }
  }

  /** A leader that is alive renews its lease all the time, so this may take turns. */
  private void give(LeaseStore store, Function<Optional<Lease>, Lease> next)
      throws IOException, OperationFailed {
    Optional<LeaseStore.Versioned> now = store.read();
    for (int i = 0; i < TRIES; i++) {
      Optional<Lease> lease = now.map(LeaseStore.Versioned::lease);
      if (store.compareAndSet(now.map(LeaseStore.Versioned::version), next.apply(lease))
          instanceof LeaseStore.Conflict faster) {
        now = faster.now();
        if (!now.map(later -> later.lease().epoch()).equals(lease.map(Lease::epoch))) {
          break;
        }
      } else {
        return;
      }
    }
    throw OperationFailed.refused(
        "somebody else changed the lease just now; look at: " + place.statusCommand());
  }

  private static void check(ClusterStatus status, MemberStatus member) throws OperationFailed {
    String to = member.name();
    if (!member.mayLead()) {
      throw OperationFailed.refused(to + " is a secondary; only primary members may lead");
    }
    if (status.leader().equals(Optional.of(to))) {
      throw OperationFailed.refused(to + " leads already");
    }
    if (!member.answers()) {
      throw OperationFailed.refused(to + " cannot lead: " + member.why());
    }
  }

  private Lease next(
      Optional<Lease> now, ClusterStatus status, MemberStatus member, Duration duration) {
    MemberId chosen = new MemberId(member.name(), member.incarnation());
    long known = status.members().stream().mapToLong(MemberStatus::epoch).max().orElse(0);
    long epoch = Math.max(known, now.map(Lease::epoch).orElse(0L)) + EPOCHS_AHEAD;
    long revision = now.map(Lease::revision).orElse(0L) + 1;
    return new Lease(
            Optional.of(member.name()),
            epoch,
            revision,
            clock.instant(),
            now.map(Lease::duration).orElse(duration),
            Set.of(chosen),
            primaries(now.map(Lease::primaries).orElse(Set.of()), member.name()),
            Optional.empty())
        .withLineage(Lineage.forced(chosen, epoch));
  }

  /** With the member that shall lead; while no lease names any, its cluster file will. */
  private static Set<String> primaries(Set<String> before, String leader) {
    Set<String> names = new HashSet<>(before);
    if (!names.isEmpty()) {
      names.add(leader);
    }
    return names;
  }
}
