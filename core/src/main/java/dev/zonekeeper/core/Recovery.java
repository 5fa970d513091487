package dev.zonekeeper.core;

import java.time.Duration;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What to do when there is no lease.
 *
 * <p>Members that have data do not start afresh, and a member that has none does not lead those
 * that have some. So everybody waits until all of the primary set has said what it is. That is the
 * set of the newest copy of the lease that one of them kept, and whoever is named by the cluster
 * file of a member without a copy: it may have known of a newer one, and have lost its disk. Then
 * either all are fresh and creating the lease is the election, or the lease is made anew from the
 * newest copy that a member kept: only a member that this copy names as in sync may make it. Each
 * of those holds every acknowledged update, for a leader lets nobody go before those that stay have
 * kept that. If somebody has heard of an epoch later than the newest copy, the in-sync set of that
 * one is not known, and a person has to decide.
 *
 * <p>One that still leads makes it itself: it may be shown the old lease once more, and would go
 * on. Else it is the one with the highest serials, which spares full transfers.
 *
 * <p>Two members may come to different results, because what they heard of each other is of
 * different moments, and a store that has no lease takes a proposal of either, however late: after
 * the lease of one was deleted, even that of the other. So nobody makes a lease while another
 * member says that it is at it, and each member has epochs of its own ({@link
 * PrimarySet#nextEpochOf}). That is so on the first start, too: readiness can change between two
 * members' looks at it. What a member said is used for a short time only: it may have led since,
 * with a lease that was deleted in turn.
 */
sealed interface Recovery {

  /** This member makes the lease. */
  record Make(Lease lease, String why) implements Recovery {}

  record Wait(String why) implements Recovery {}

  static Recovery judge(Standing s, Moment now) {
    Map<String, Claim> claims = claims(s, now);
    claims.put(s.self.name(), s.claim());
    Optional<Lease> newest = newest(claims.values());
    Set<String> toBeHeard = toBeHeard(s.self, newest, claims.values());
    Set<String> missing = new TreeSet<>(toBeHeard);
    // The store's may be no older state of that one, but the lease of a cluster that runs.
    s.outdated
        .map(Event.SeenLease::lease)
        .filter(there -> newest.filter(kept -> areApart(kept, there)).isPresent())
        .ifPresent(there ->
            there.inSyncNames().stream()
                .filter(s.settings.wantedPrimaries()::contains)
                .forEach(missing::add));
    missing.removeAll(claims.keySet());
    if (!missing.isEmpty()) {
      boolean areKnown = s.settings.wantedPrimaries().containsAll(missing);
      return new Wait(
          "there is no lease; it waits for an answer of "
              + String.join(", ", missing)
              + (areKnown
                  ? ""
                  : ", which is in the primary set and not in this member's cluster file; to do"
                      + " without, choose the member whose data counts with: zonekeeper failover --force"
                      + " --accept-data-loss --to MEMBER"));
    }
    List<String> contending =
        claims.values().stream().filter(Claim::contending).map(c -> c.id().name()).toList();
    if (!contending.isEmpty()) {
      return new Wait(
          "there is no lease; it waits for the outcome of a proposal of "
              + String.join(", ", contending));
    }
    long heardOf = claims.values().stream().mapToLong(Claim::knownEpoch).max().orElse(0);
    if (heardOf == 0 && claims.values().stream().allMatch(Claim::fresh)) {
      return firstStart(s, new PrimarySet(toBeHeard), claims, now);
    }
    if (newest.isEmpty()) {
      return new Wait(
          "there is no lease and no member knows who was in sync; choose the member whose data"
              + " counts with: zonekeeper failover --force --accept-data-loss --to MEMBER");
    }
    if (heardOf > newest.get().epoch()) {
      return new Wait(
          "there is no lease, and no member has kept that of epoch "
              + heardOf
              + ", so nobody knows who was in sync in it; choose the member whose data counts with:"
              + " zonekeeper failover --force --accept-data-loss --to MEMBER");
    }
    Set<String> primaries = newest.get().primaries();
    return again(
        s, new PrimarySet(primaries.isEmpty() ? toBeHeard : primaries), claims, newest.get(), now);
  }

  /**
   * What a leader writes over an older state of the lease, which somebody has put back: its own
   * state, in its own epoch. It may when everybody that its commits wait for has said that it knows
   * of no later one: nobody else can have taken over before the old state came back, and who takes
   * over since changes the version of that.
   *
   * @param others whom the leader's commits wait for
   */
  static Optional<Lease> ownState(Standing s, Set<MemberId> others, Moment now) {
    Optional<Lease> own =
        s.remembered
            .filter(lease -> lease.isHeldBy(s.self.name()))
            .filter(lease -> s.ownEpoch().equals(Optional.of(lease.epoch())));
    if (s.outdated.isEmpty() || own.isEmpty() || s.knownEpoch > own.get().epoch()) {
      return Optional.empty();
    }
    Map<String, Claim> claims = claims(s, now);
    boolean stillLeads =
        others.stream()
            .allMatch(member -> {
              Claim claim = claims.get(member.name());
              return claim != null
                  && claim.id().equals(member)
                  && claim.knownEpoch() <= own.get().epoch()
                  && !claim.contending();
            });
    // Two on: a change of unknown outcome may have been made, and have gone again.
    return own.filter(lease -> stillLeads)
        .map(lease -> lease.next(now.wallClock()).next(now.wallClock()));
  }

  /** What the others have said of themselves lately, by name. */
  private static Map<String, Claim> claims(Standing s, Moment now) {
    Map<String, Claim> claims = new TreeMap<>();
    s.claims.forEach((name, said) -> {
      if (!now.isAtOrAfter(said.at().plus(s.settings.silenceLimit()))) {
        claims.put(name, said.claim());
      }
    });
    return claims;
  }

  private static Set<String> toBeHeard(
      MemberId self, Optional<Lease> newest, Collection<Claim> claims) {
    Set<String> names = new TreeSet<>(newest.map(Lease::primaries).orElse(Set.of()));
    boolean areKnown = !names.isEmpty();
    claims.stream()
        .filter(claim -> !areKnown || hasFileThatCounts(claim, self))
        .forEach(claim -> names.addAll(claim.wantedPrimaries()));
    return names;
  }

  /** Its own counts unless it leads: the lead may have been forced on one that no copy names. */
  private static boolean hasFileThatCounts(Claim claim, MemberId self) {
    return claim.lastLease().isEmpty() || (claim.id().equals(self) && !claim.leading());
  }

  private static Optional<Lease> newest(Collection<Claim> claims) {
    return claims.stream()
        .flatMap(c -> c.lastLease().stream())
        .max(Comparator.comparingLong(Lease::epoch).thenComparingLong(Lease::revision));
  }

  private static Recovery firstStart(
      Standing s, PrimarySet primaries, Map<String, Claim> claims, Moment now) {
    Optional<String> first =
        claims.values().stream().filter(Claim::ready).map(c -> c.id().name()).sorted().findFirst();
    if (first.isEmpty() || !first.get().equals(s.self.name())) {
      return new Wait(
          "there is no lease and no data anywhere; " + first.orElse("nobody yet") + " makes it");
    }
    return new Make(
        lease(s, primaries, 0, 1, now),
        "there was never a lease and no member of the primary set has data");
  }

  private static Recovery again(
      Standing s, PrimarySet primaries, Map<String, Claim> claims, Lease newest, Moment now) {
    List<Claim> candidates =
        claims.values().stream().filter(c -> newest.isInSync(c.id())).collect(Collectors.toList());
    if (candidates.isEmpty()) {
      return new Wait(
          "there is no lease and every member that was in sync, "
              + newest.inSyncNames()
              + ", has lost its data; choose the member whose data counts with: zonekeeper failover"
              + " --force --accept-data-loss --to MEMBER");
    }
    Optional<Claim> leader = candidates.stream().filter(Claim::leading).findFirst();
    if (leader.isPresent() && !leader.get().id().equals(s.self)) {
      return new Wait(
          "there is no lease; " + leader.get().id().name() + ", which leads, makes it anew");
    }
    Optional<Claim> stranger =
        claims.values().stream().filter(c -> isOfAnotherCluster(c, newest)).findFirst();
    if (leader.isEmpty() && stranger.isPresent()) {
      return new Wait(
          "the disks of %s and of %s may be of two clusters of one name, whose epochs say nothing about each other; choose a member of the one that counts with: zonekeeper failover --force --accept-data-loss --to MEMBER"
              .formatted(candidates.getFirst().id().name(), stranger.get().id().name()));
    }
    Optional<Lease> rival = rivalOf(newest, s, claims);
    if (leader.isEmpty() && rival.isPresent()) {
      return new Wait(
          "%s went on to epoch %d, and %s to epoch %d, without knowing of each other; both may have acknowledged updates. Choose a member of those whose data counts with: zonekeeper failover --force --accept-data-loss --to MEMBER"
              .formatted(
                  newest.inSyncNames(),
                  newest.epoch(),
                  rival.get().inSyncNames(),
                  rival.get().epoch()));
    }
    List<String> silent =
        candidates.stream()
            .filter(c -> !c.healthy() || c.progress().isEmpty())
            .map(c -> c.id().name())
            .toList();
    if (leader.isEmpty() && !silent.isEmpty()) {
      return new Wait(
          "there is no lease; it waits for the serials of "
              + String.join(", ", silent)
              + ", which was in sync");
    }
    Optional<Claim> best =
        leader
            .or(() ->
                candidates.stream()
                    .filter(Claim::ready)
                    .max(
                        Comparator.comparing((Claim c) -> c.progress().orElseThrow())
                            .thenComparing(c -> c.id().name(), Comparator.reverseOrder())))
            .filter(Claim::ready);
    if (best.isEmpty() || !best.get().id().equals(s.self)) {
      return new Wait(
          "there is no lease; "
              + best.map(c -> c.id().name() + " holds the highest serials and makes it anew")
                  .orElse("no member that was in sync is ready yet"));
    }
    return new Make(
        lease(s, primaries, newest.epoch(), newest.revision() + 1, now).after(newest),
        leader.isPresent()
            ? "the lease was gone, and it leads"
            : "the lease was gone; of the members in sync it holds the highest serials");
  }

  /** The end of another way that the cluster has gone, be it in the store or at a member. */
  private static Optional<Lease> rivalOf(Lease newest, Standing s, Map<String, Claim> claims) {
    return Stream.concat(
            s.outdated.stream().map(Event.SeenLease::lease),
            claims.values().stream().flatMap(claim -> claim.lastLease().stream()))
        .filter(other ->
            newest.bypasses(other) || (areApart(newest, other) && hasNoSuccessor(other, claims)))
        .findFirst();
  }

  /** Whether nobody is in sync by both. A damaged one names nobody, and says nothing. */
  private static boolean areApart(Lease newest, Lease other) {
    return !other.inSync().isEmpty() && Collections.disjoint(other.inSync(), newest.inSync());
  }

  /**
   * Only who is in sync takes over. If none of them knows of a later lease, a later one that there
   * is does not come from this: the cluster has gone two ways, and epochs do not say which counts.
   * This is for a later one whose {@link Lineage} does not tell.
   */
  private static boolean hasNoSuccessor(Lease lease, Map<String, Claim> claims) {
    return lease.inSync().stream()
        .allMatch(member ->
            Optional.ofNullable(claims.get(member.name()))
                .filter(claim -> claim.id().equals(member))
                .flatMap(Claim::lastLease)
                .filter(last -> !lease.isOlderThan(last))
                .isPresent());
  }

  /**
   * A cluster that is begun anew counts its epochs from 1, so a volume that is left from the one
   * before would pass for the newest. This is for one that has kept no {@link Founders}.
   */
  private static boolean isOfAnotherCluster(Claim claim, Lease newest) {
    return claim
        .lastLease()
        .filter(own -> !own.founders().overlap(newest.founders()))
        .filter(own -> own.isInSync(claim.id()) && knowsNoDiskOf(newest, own))
        .isPresent();
  }

  /** A lease knows the disks of its primary set, also of members that have left the in-sync set. */
  private static boolean knowsNoDiskOf(Lease newest, Lease other) {
    return other.inSync().stream()
        .noneMatch(disk -> newest.isInSync(disk) || newest.inventories().containsKey(disk));
  }

  private static Lease lease(
      Standing s, PrimarySet primaries, long lastEpoch, long revision, Moment now) {
    long epoch = primaries.nextEpochOf(s.self.name(), Math.max(lastEpoch, s.knownEpoch));
    Duration duration = s.settings.leaseDuration();
    return new Lease(
        Optional.of(s.self.name()),
        epoch,
        revision,
        now.wallClock(),
        duration,
        Set.of(s.self),
        primaries.names(),
        Optional.empty());
  }
}
