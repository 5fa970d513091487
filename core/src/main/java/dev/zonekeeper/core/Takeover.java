package dev.zonekeeper.core;

import java.time.Duration;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;

/**
 * Whether a standby may take the lease now.
 *
 * <p>Who: a member that the lease names as in sync, with this incarnation, and that is ready.
 * Nobody else, ever. When: the lease is its own from a former life, or released; or the leader is
 * silent and either the lease was seen unchanged for its whole duration, or a majority of the
 * lease's primary set agrees. A leader that is heard keeps leading even if it cannot renew the
 * lease: each confirmation it gets says that nobody took over. Safety does not rest on the "when":
 * the old leader cannot commit without the member that took over.
 *
 * <p>But the lease may be an older one that has come back, and whoever was away cannot tell. So a
 * member that has heard neither the leader nor a majority just now asks the others first.
 */
sealed interface Takeover {

  record Yes(String why) implements Takeover {}

  record No(String why) implements Takeover {}

  /** The others must be asked: whether they hear the leader, and which lease they know. */
  record Ask(String why) implements Takeover {}

  /** It would, but for a full transfer from a leader that is gone. */
  record Hindered(String why) implements Takeover {}

  static Takeover judge(Standing s, Standing.View view, Moment now) {
    Lease lease = view.lease();
    PrimarySet primaries = PrimarySet.of(lease, s.settings);
    if (!primaries.contains(s.self.name())) {
      return new No("the lease does not have it in the primary set " + sorted(primaries));
    }
    if (!lease.isInSync(s.self)) {
      return new No(
          "it is not in the in-sync set "
              + lease.inSyncNames()
              + (lease.inSyncNames().contains(s.self.name()) ? " with the data it has now" : "")
              + ", so it may not lead; "
              + leaderOf(s, lease, now));
    }
    if (!s.local.healthy()) {
      return new No(
          "its named does not answer or its disk is full or hangs, so it may not lead; "
              + leaderOf(s, lease, now));
    }
    Takeover whenReady = judgeTime(s, view, primaries, now);
    if (s.local.ready() || whenReady instanceof Ask) {
      return whenReady;
    }
    String why =
        "a full transfer is under way, or its data may be damaged, so it may not lead; "
            + leaderOf(s, lease, now);
    return whenReady instanceof Yes ? new Hindered(why) : new No(why);
  }

  private static Takeover judgeTime(
      Standing s, Standing.View view, PrimarySet primaries, Moment now) {
    Lease lease = view.lease();
    if (!now.isAtOrAfter(s.restsUntil)) {
      return new No("its named could not become primary; it tries again after a while");
    }
    boolean isWanted = s.settings.wantedPrimaries().contains(s.self.name());
    if (!isWanted && !isUnchangedFor(s, view, 2)) {
      return new No(
          "the cluster file does not name it any more, so it leads only if nobody else does; "
              + leaderOf(s, lease, now));
    }
    if (lease.isHeldBy(s.self.name())) {
      return onceInformed(s, primaries, now, "the lease names it from a former life");
    }
    if (lease.holder().isEmpty()) {
      return released(s, view, primaries, now);
    }
    if (!s.suspectsLeader(now)) {
      return new No("in sync; " + leaderOf(s, lease, now));
    }
    if (isUnchangedFor(s, view, 1) && isInformed(s, primaries, now)) {
      return new Yes("the lease of " + lease.holder().get() + " has expired and it is silent");
    }
    int gone = 1 + silentPeers(s, primaries, now);
    if (gone >= primaries.majority()) {
      return new Yes(
          gone
              + " of "
              + primaries.names().size()
              + " members do not hear "
              + lease.holder().get()
              + " any more");
    }
    return new Ask(
        "it does not hear "
            + lease.holder().get()
            + "; "
            + gone
            + " of the "
            + primaries.majority()
            + " members needed agree, else the lease must expire first");
  }

  /** Whether the lease was seen unchanged for so many times its duration. */
  private static boolean isUnchangedFor(Standing s, Standing.View view, int times) {
    Duration end = view.since().plus(view.lease().duration().multipliedBy(times));
    return s.leaseReadAt.compareTo(end) >= 0;
  }

  private static Takeover released(
      Standing s, Standing.View view, PrimarySet primaries, Moment now) {
    Lease lease = view.lease();
    if (lease.handoverTo().isEmpty()) {
      return onceInformed(s, primaries, now, "the lease is free");
    }
    String target = lease.handoverTo().get();
    if (target.equals(s.self.name())) {
      return onceInformed(s, primaries, now, "the last leader handed over to it");
    }
    if (now.isAtOrAfter(view.since().plus(s.settings.silenceLimit()))) {
      return onceInformed(
          s,
          primaries,
          now,
          "the last leader handed over to " + target + ", which does not take it");
    }
    return new Ask("in sync; the last leader handed over to " + target); // in case it does not
  }

  private static Takeover onceInformed(Standing s, PrimarySet primaries, Moment now, String why) {
    return isInformed(s, primaries, now)
        ? new Yes(why)
        : new Ask(why + "; it asks whether the others know of a newer lease");
  }

  /** Whether everybody who is up has had the time to tell it of a newer lease. */
  private static boolean isInformed(Standing s, PrimarySet primaries, Moment now) {
    Predicate<Duration> isRecent = at -> !now.isAtOrAfter(at.plus(s.settings.silenceLimit()));
    // One that has just started has no connections yet, and is slow at making its first.
    boolean hasAskedForLong =
        !isRecent.test(s.asksSince)
            && (!s.ledAt.equals(Standing.NEVER) || now.isAtOrAfter(s.asksSince.plusSeconds(3)));
    return isRecent.test(s.ledAt)
        || (isRecent.test(s.askedAt) && hasAskedForLong)
        || primaries.without(s.self.name()).names().stream()
            .allMatch(other -> isRecent.test(s.answeredAt.getOrDefault(other, Standing.NEVER)));
  }

  private static Set<String> sorted(PrimarySet primaries) {
    return new TreeSet<>(primaries.names());
  }

  private static int silentPeers(Standing s, PrimarySet primaries, Moment now) {
    Duration oldest = now.elapsed().minus(s.settings.silenceLimit());
    return (int)
        s.silentTo.entrySet().stream()
            .filter(e -> primaries.contains(e.getKey()))
            .filter(e -> !e.getKey().equals(s.self.name()))
            .filter(e -> e.getValue().compareTo(oldest) >= 0)
            .count();
  }

  /** A lease names its holder for as long as nobody else may take it, be that one long gone. */
  private static String leaderOf(Standing s, Lease lease, Moment now) {
    if (lease.holder().isEmpty()) {
      return "nobody leads since epoch " + lease.epoch();
    }
    String holder = lease.holder().get();
    if (holder.equals(s.self.name())) {
      return "the lease of epoch " + lease.epoch() + " names it from a former life";
    }
    return s.suspectsLeader(now)
        ? "it does not hear " + holder + ", who has the lease of epoch " + lease.epoch()
        : holder + " leads epoch " + lease.epoch();
  }
}
