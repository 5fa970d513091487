package dev.zonekeeper.core;

import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * The one record that says who leads. It is changed by compare-and-swap only.
 *
 * @param holder the leader's name; empty when the last leader has released the lease
 * @param epoch goes up by at least one with every new term of a leader
 * @param revision goes up by one with every change that a member makes; orders the copies that they
 *     keep. Who asks for a handover does not count: an old lease must not look like a newer one
 * @param renewedAt when the holder wrote it last, by the holder's clock. For people; no decision
 *     rests on it
 * @param duration how long a lease that does not change is respected
 * @param inSync the members that hold every acknowledged update; only they may take over
 * @param primaries the names of the primary set, whatever the members' cluster files say. It is the
 *     same for a whole epoch. Empty in a lease of an earlier version, or after a forced failover
 * @param handoverTo with a holder: the operator asks that member to hand over to this one.
 *     Released: the member that the last leader chose
 * @param inventories the number of the last inventory that each member is known to have had on its
 *     disk. Who finds a lower one there runs on an old copy
 * @param founders which cluster it is of
 * @param lineage which leases it comes from. One that ends in another epoch is taken as unknown:
 *     somebody who does not keep it has changed the epoch
 */
public record Lease(
    Optional<String> holder,
    long epoch,
    long revision,
    Instant renewedAt,
    Duration duration,
    Set<MemberId> inSync,
    Set<String> primaries,
    Optional<String> handoverTo,
    Map<MemberId, Long> inventories,
    Founders founders,
    Lineage lineage) {

  public Lease {
    lineage = lineage.leadsTo(epoch) ? lineage : Lineage.UNKNOWN;
    inventories = Map.copyOf(inventories);
    inSync = Set.copyOf(inSync);
    primaries = Set.copyOf(primaries);
    if (epoch < 1) {
      throw new IllegalArgumentException("epoch " + epoch + ": expected 1 or more");
    }
  }

  /** Without a word of inventories, founders and lineage. */
  public Lease(
      Optional<String> holder,
      long epoch,
      long revision,
      Instant renewedAt,
      Duration duration,
      Set<MemberId> inSync,
      Set<String> primaries,
      Optional<String> handoverTo) {
    this(
        holder,
        epoch,
        revision,
        renewedAt,
        duration,
        inSync,
        primaries,
        handoverTo,
        Map.of(),
        Founders.UNKNOWN,
        Lineage.UNKNOWN);
  }

  /** Nor of the primary set. */
  public Lease(
      Optional<String> holder,
      long epoch,
      long revision,
      Instant renewedAt,
      Duration duration,
      Set<MemberId> inSync,
      Optional<String> handoverTo) {
    this(holder, epoch, revision, renewedAt, duration, inSync, Set.of(), handoverTo);
  }

  public boolean isHeldBy(String member) {
    return holder.isPresent() && holder.get().equals(member);
  }

  public boolean isInSync(MemberId member) {
    return inSync.contains(member);
  }

  /**
   * Which state of the lease this is. A lease that was deleted and made anew has a higher epoch,
   * but its revision may be lower than the last one of the deleted lease.
   */
  public record Edition(long epoch, long revision) {
    /** Before the first. */
    public static final Edition NONE = new Edition(0, 0);

    /** Whether this is an earlier state than the other. */
    boolean isOlderThan(Edition other) {
      return epoch != other.epoch ? epoch < other.epoch : revision < other.revision;
    }
  }

  /** All of a state but the time and what is asked of the holder. */
  record Essence(
      Edition edition,
      Optional<String> holder,
      Set<MemberId> inSync,
      Set<String> primaries,
      Founders founders) {}

  Essence essence() {
    return new Essence(edition(), holder, inSync, primaries, founders);
  }

  /** Whether this is the very next state after the other, and a mere renewal. */
  boolean renews(Lease other) {
    return essence().equals(other.next(renewedAt).essence());
  }

  public Edition edition() {
    return new Edition(epoch, revision);
  }

  /** Whether this is an earlier state than the other, by epoch and then by revision. */
  public boolean isOlderThan(Lease other) {
    return edition().isOlderThan(other.edition());
  }

  /**
   * Whether this lease does not come from the other, which is of no later epoch, and may lack
   * updates that were acknowledged under it.
   */
  boolean bypasses(Lease other) {
    return bypassing(other).isPresent();
  }

  /** The term since which that is so. */
  Optional<Lineage.Term> bypassing(Lease other) {
    return epoch < other.epoch ? Optional.empty() : lineage.bypassing(other);
  }

  /**
   * Whether an epoch may have had another leader on the way to the other lease, which is of no
   * later one. The same serial may then be that of different zones.
   */
  boolean sharesEpochsWith(Lease other) {
    return epoch >= other.epoch && lineage.sharesEpochsWith(other.lineage);
  }

  /** Whether this epoch is known to be that of another member. */
  boolean isOfAnotherThan(String member) {
    return holder
        .or(() -> lineage.last().map(term -> term.leader().name()))
        .filter(leader -> !leader.equals(member))
        .isPresent();
  }

  /** The names of the in-sync set, sorted. */
  public Collection<String> inSyncNames() {
    return inSync.stream().map(MemberId::name).collect(Collectors.toCollection(TreeSet::new));
  }

  /** The same lease one revision on, written at that time. */
  public Lease next(Instant at) {
    return new Lease(
        holder,
        epoch,
        revision + 1,
        at,
        duration,
        inSync,
        primaries,
        handoverTo,
        inventories,
        founders,
        lineage);
  }

  public Lease withHolder(Optional<String> newHolder) {
    return new Lease(
        newHolder,
        epoch,
        revision,
        renewedAt,
        duration,
        inSync,
        primaries,
        handoverTo,
        inventories,
        founders,
        lineage);
  }

  public Lease withEpoch(long newEpoch) {
    return new Lease(
        holder,
        newEpoch,
        revision,
        renewedAt,
        duration,
        inSync,
        primaries,
        handoverTo,
        inventories,
        founders,
        lineage);
  }

  public Lease withInSync(Set<MemberId> members) {
    return new Lease(
        holder,
        epoch,
        revision,
        renewedAt,
        duration,
        members,
        primaries,
        handoverTo,
        inventories,
        founders,
        lineage);
  }

  /** The same lease with that primary set. */
  public Lease withPrimaries(Set<String> names) {
    return new Lease(
        holder,
        epoch,
        revision,
        renewedAt,
        duration,
        inSync,
        names,
        handoverTo,
        inventories,
        founders,
        lineage);
  }

  public Lease withHandoverTo(Optional<String> target) {
    return new Lease(
        holder,
        epoch,
        revision,
        renewedAt,
        duration,
        inSync,
        primaries,
        target,
        inventories,
        founders,
        lineage);
  }

  public Lease withDuration(Duration newDuration) {
    return new Lease(
        holder,
        epoch,
        revision,
        renewedAt,
        newDuration,
        inSync,
        primaries,
        handoverTo,
        inventories,
        founders,
        lineage);
  }

  public Lease withInventories(Map<MemberId, Long> numbers) {
    return new Lease(
        holder,
        epoch,
        revision,
        renewedAt,
        duration,
        inSync,
        primaries,
        handoverTo,
        numbers,
        founders,
        lineage);
  }

  public Lease withFounders(Founders those) {
    return new Lease(
        holder,
        epoch,
        revision,
        renewedAt,
        duration,
        inSync,
        primaries,
        handoverTo,
        inventories,
        those,
        lineage);
  }

  /** The same lease as that which its holder writes next after the other. */
  Lease after(Lease other) {
    if (epoch == other.epoch) {
      return withLineage(other.lineage);
    }
    MemberId leader =
        inSync.stream()
            .filter(member -> isHeldBy(member.name()))
            .findAny()
            .orElseGet(() -> new MemberId(holder.orElseThrow(), ""));
    return withLineage(other.lineage.then(other.edition(), leader, epoch));
  }

  public Lease withLineage(Lineage all) {
    return new Lease(
        holder,
        epoch,
        revision,
        renewedAt,
        duration,
        inSync,
        primaries,
        handoverTo,
        inventories,
        founders,
        all);
  }
}
