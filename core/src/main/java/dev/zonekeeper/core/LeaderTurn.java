package dev.zonekeeper.core;

import dev.zonekeeper.core.Standing.Heard;
import dev.zonekeeper.core.Standing.Purpose;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/** What the leader does: keeps the lease, the in-sync set, and hands over. */
final class LeaderTurn {
  private LeaderTurn() {}

  static void tookOver(Turn t, Event.SeenLease written) {
    long epoch = written.lease().epoch();
    t.s.hasLostData = !written.lease().isInSync(t.s.self); // it was found meanwhile
    t.s.inSyncBefore = t.s.inSync();
    t.s.elected = t.s.why;
    t.become(new Role.Following(), t.s.why);
    t.adopt(written);
    t.s.followers = Map.of();
    t.s.lagging = Set.of();
    t.s.joining = Map.of();
    t.s.leaving = Set.of();
    t.s.removedIn = written.lease().edition();
    t.s.waitsFor = Optional.empty();
    t.s.wantedEpoch = epoch < t.s.knownEpoch ? t.s.knownEpoch + 1 : epoch;
    t.s.renewedAt = t.now.elapsed();
    t.become(new Role.Promoting(epoch), t.s.why);
    WaitedFor.tell(t);
    t.act(new Action.Promote(epoch));
  }

  /** The lease was renewed, or the in-sync set or the epoch in it changed. */
  static void kept(Turn t, Event.SeenLease written) {
    Lease before = t.s.lease.map(Standing.View::lease).orElse(written.lease());
    Lease lease = written.lease();
    t.s.renewedAt = t.now.elapsed();
    Optional<Action> inNewEpoch =
        lease.epoch() == before.epoch() ? Optional.empty() : raised(t, lease.epoch());
    if (t.s.lease.isEmpty()) {
      // Put right: somebody else may have been in sync by a change that went unseen.
      WaitedFor.leaseNames(t, others(t), lease);
    }
    t.adopt(written);
    inNewEpoch.ifPresent(t::act);
    if (!lease.inSync().equals(before.inSync())) {
      t.say(
          "in sync: "
              + String.join(", ", lease.inSyncNames())
              + " (before: "
              + String.join(", ", before.inSyncNames())
              + ")");
    }
    if (!lease.primaries().equals(before.primaries())) {
      t.say(
          "primary set: "
              + String.join(", ", new TreeSet<>(lease.primaries()))
              + " (before: "
              + String.join(", ", new TreeSet<>(before.primaries()))
              + ")");
    }
    Map<MemberId, Boolean> joining = new HashMap<>(t.s.joining);
    joining.keySet().removeAll(lease.inSync());
    joining.keySet().removeIf(member -> !Membership.isToBe(t, member.name()));
    Set<MemberId> lagging = new HashSet<>(t.s.lagging);
    lagging.retainAll(lease.inSync());
    if (lease.epoch() != before.epoch() && !lagging.isEmpty()) {
      lagging.clear(); // all are asked anew
      joining.replaceAll((_, _) -> false); // and nobody comes in before they have answered
    }
    t.s.joining = Map.copyOf(joining);
    t.s.lagging = Set.copyOf(lagging);
  }

  /** The term goes on in a higher epoch. */
  private static Optional<Action> raised(Turn t, long epoch) {
    return switch (t.s.role) {
      case Role.Leading l -> {
        t.s.role = new Role.Leading(epoch);
        yield Optional.empty();
      }
      case Role.Draining d -> {
        t.s.role = new Role.Draining(epoch, d.target());
        yield Optional.of(new Action.Drain(epoch));
      }
      case Role.Releasing r -> {
        t.s.role = new Role.Releasing(epoch, r.target());
        yield Optional.empty();
      }
      case Role.Promoting p -> Optional.empty();
      case Role.Following f -> Optional.empty();
      case Role.Contending c -> Optional.empty();
      case Role.Demoting d -> Optional.empty();
      case Role.Stopped s -> Optional.empty();
    };
  }

  static void released(Turn t, Event.SeenLease written) {
    String target = written.lease().handoverTo().orElse("whoever is first");
    t.become(new Role.Following(), t.s.why);
    t.adopt(written);
    t.stepDown("it handed over to " + target);
  }

  static void promoted(Turn t, long epoch) {
    if (t.s.role instanceof Role.Promoting p && p.epoch() == epoch) {
      t.s.failedPromotions = 0;
      t.become(new Role.Leading(epoch), leads(t, epoch));
      t.say(t.s.self.name() + " leads epoch " + epoch);
    }
  }

  private static String leads(Turn t, long epoch) {
    return "it leads epoch " + epoch + ": " + t.s.elected;
  }

  static void promotionFailed(Turn t, Event.PromotionFailed failed) {
    if (t.s.role instanceof Role.Promoting p && p.epoch() == failed.epoch()) {
      t.s.failedPromotions++;
      t.s.restsUntil = t.now.elapsed().plus(rest(t.s));
      String target = bestTarget(t).orElse("");
      drain(t, target, "its named could not become primary: " + failed.why());
    }
  }

  /** Each try takes an epoch, and there may be a reason for which no member can lead. */
  private static Duration rest(Standing s) {
    Duration rest = s.settings.silenceLimit();
    for (int i = 1; i < s.failedPromotions && rest.compareTo(s.settings.leaseDuration()) < 0; i++) {
      rest = rest.multipliedBy(2);
    }
    return rest;
  }

  static void drained(Turn t, long epoch) {
    if (t.s.role instanceof Role.Draining d && d.epoch() == epoch) {
      t.become(new Role.Releasing(epoch, d.target()), t.s.why);
    }
  }

  /** What a leader does now, whatever has just happened. */
  static void act(Turn t) {
    takeWrites(t);
    if (t.s.lease.isEmpty()) {
      if (t.canWrite()) {
        makeAnew(t);
      }
      return;
    }
    switch (t.s.role) {
      case Role.Leading l -> {
        t.s.why = leads(t, l.epoch());
        if (!handsOver(t)) {
          keepLease(t, l.epoch());
        }
      }
      case Role.Promoting p when t.s.hasLostData -> giveBack(t);
      case Role.Promoting p -> keepLease(t, p.epoch());
      case Role.Releasing r -> release(t, r);
      case Role.Draining d -> keepInSyncSet(t);
      case Role.Following f -> {}
      case Role.Contending c -> {}
      case Role.Demoting d -> {}
      case Role.Stopped st -> {}
    }
    if (t.s.ownEpoch().isPresent()) {
      WaitedFor.tell(t);
    }
  }

  /**
   * Not before this member's disk holds the epoch. What a leader commits alone in an epoch that it
   * then forgets could be lost: if the lease is deleted, it is made anew from a copy that does not
   * name this member in sync, and nobody knows of a later epoch.
   */
  private static void takeWrites(Turn t) {
    if (t.s.role instanceof Role.Leading l
        && t.s.takesWritesIn < l.epoch()
        && l.epoch() <= t.s.kept.epoch()) {
      t.s.takesWritesIn = l.epoch();
      t.s.inSyncBefore = Set.of();
      t.act(new Action.TakeWrites(l.epoch()));
    }
  }

  /** There is no lease, or an old one that it goes on with if it may. */
  private static void makeAnew(Turn t) {
    Optional<Lease> own = Recovery.ownState(t.s, others(t), t.now);
    if (own.isPresent()) {
      t.say("it writes its own state of the lease over the older one");
      t.write(Purpose.KEEP, own.get());
    } else if (t.s.shuttingDown && t.s.outdated.isEmpty()) {
      stop(t, "there is no lease, and one that it made would name nobody else in sync");
    } else {
      FollowerTurn.recover(t);
    }
  }

  /** Whom its commits wait for. */
  private static Set<MemberId> others(Turn t) {
    return t.s.waitsFor.map(Action.WaitFor::members).orElse(Set.of());
  }

  private static void giveBack(Turn t) {
    drain(t, bestTarget(t).orElse(""), "its data is older than it was");
  }

  private static boolean handsOver(Turn t) {
    if (t.s.hasLostData) {
      giveBack(t);
      return true;
    }
    if (t.s.storeAway && !t.s.shuttingDown) {
      return false; // nobody could take the lead, and this member could not take it back
    }
    Optional<String> asked =
        t.s.lease.get().lease().handoverTo().filter(to -> !to.equals(t.s.self.name()));
    if (asked.isPresent() && isGoodTarget(t, asked.get())) {
      drain(t, asked.get(), "the operator asked to hand over to " + asked.get());
      return true;
    }
    if (t.s.shuttingDown) {
      Optional<String> target = bestTarget(t);
      if (target.isPresent()) {
        drain(t, target.get(), "it is shutting down");
      } else {
        stop(t, "no other member is in sync and ready");
      }
      return true;
    }
    if (!isWanted(t, t.s.self.name()) && bestTarget(t).filter(to -> isWanted(t, to)).isPresent()) {
      drain(t, bestTarget(t).get(), "the cluster file does not name it any more");
      return true;
    }
    if (!t.s.local.healthy() && bestTarget(t).isPresent()) {
      drain(t, bestTarget(t).get(), "its named does not answer, or its disk is full or hangs");
      return true;
    }
    return false;
  }

  private static void stop(Turn t, String why) {
    t.say("it shuts down as the leader: " + why);
    t.become(new Role.Stopped(), "it is shutting down");
    t.act(new Action.Stop());
  }

  private static void drain(Turn t, String target, String why) {
    long epoch = t.s.ownEpoch().orElseThrow();
    t.say(t.s.self.name() + " hands over" + (target.isEmpty() ? "" : " to " + target) + ": " + why);
    t.become(new Role.Draining(epoch, target), why);
    t.act(new Action.Drain(epoch));
  }

  private static void release(Turn t, Role.Releasing releasing) {
    Lease lease = t.s.lease.get().lease();
    Optional<String> to =
        releasing.target().isEmpty() ? Optional.empty() : Optional.of(releasing.target());
    t.write(
        Purpose.RELEASE,
        lease
            .next(t.now.wallClock())
            .withInSync(InSync.with(lease.inSync(), t.s.inSyncBefore))
            .withHolder(Optional.empty())
            .withHandoverTo(to));
  }

  private static void keepLease(Turn t, long epoch) {
    if (!t.canWrite()) {
      return;
    }
    Lease lease = t.s.lease.get().lease();
    boolean leads = t.s.role instanceof Role.Leading;
    Optional<PrimarySet> next = leads ? Membership.next(t, lease) : Optional.empty();
    if (next.isPresent()) {
      t.write(Purpose.KEEP, Membership.change(t, lease, next.get()).next(t.now.wallClock()));
      return;
    }
    Set<String> primaries = t.s.primarySet().names();
    Set<MemberId> inSync = wantedInSync(t, lease);
    long wanted =
        leads && t.s.wantedEpoch > epoch
            ? t.s.primarySet().nextEpochOf(t.s.self.name(), t.s.wantedEpoch - 1)
            : epoch;
    boolean due = t.now.isAtOrAfter(t.s.renewedAt.plus(t.s.settings.renewEvery()));
    boolean changes =
        !inSync.equals(lease.inSync())
            || wanted != epoch
            || !lease.primaries().equals(primaries)
            || lease.handoverTo().isPresent();
    if (due || changes) {
      if (lease.handoverTo().isPresent()) {
        t.say(
            "it does not hand over to "
                + lease.handoverTo().get()
                + ", which is not another member that is in sync and ready");
      }
      t.write(
          Purpose.KEEP,
          lease
              .next(t.now.wallClock())
              .withInSync(inSync)
              .withEpoch(wanted)
              .withDuration(t.s.settings.leaseDuration())
              .withPrimaries(primaries)
              .withHandoverTo(Optional.empty()));
    }
  }

  /**
   * Or the drain would wait in vain for a member that ends at the same time. But one that the
   * cluster file asks for stays, also then: the others may never come back.
   */
  private static void keepInSyncSet(Turn t) {
    Lease lease = t.s.lease.get().lease();
    Set<MemberId> inSync = wantedInSync(t, lease);
    if (!inSync.equals(lease.inSync()) && (hasWanted(t, inSync) || !hasWanted(t, lease.inSync()))) {
      t.write(Purpose.KEEP, lease.next(t.now.wallClock()).withInSync(inSync));
    }
  }

  private static boolean hasWanted(Turn t, Set<MemberId> members) {
    return members.stream().anyMatch(member -> isWanted(t, member.name()));
  }

  private static Set<MemberId> wantedInSync(Turn t, Lease lease) {
    if (t.s.hasLostData) {
      return lease.inSync(); // which names a former incarnation: this one has nothing to add
    }
    Map<MemberId, Boolean> joining = new HashMap<>(t.s.joining);
    joining.replaceAll((member, covered) -> covered && mayJoin(t, member));
    Set<MemberId> leaving = new HashSet<>(lease.inSync());
    leaving.removeIf(member -> t.s.primarySet().contains(member.name()));
    leaving.addAll(t.s.lagging);
    leaving.addAll(WaitedFor.overdue(t));
    return InSync.wanted(lease.inSync(), leaving, joining, t.s.self, t.s.requiredInSync());
  }

  private static boolean mayJoin(Turn t, MemberId member) {
    return t.s.primarySet().contains(member.name()) && WaitedFor.hasKeptRemovals(t, member);
  }

  /** One that the cluster file asks for, if there is one. */
  private static Optional<String> bestTarget(Turn t) {
    return t.s.followers.keySet().stream()
        .filter(name -> isGoodTarget(t, name))
        .min(Comparator.comparing((String name) -> !isWanted(t, name)).thenComparing(name -> name));
  }

  private static boolean isWanted(Turn t, String name) {
    return t.s.settings.wantedPrimaries().contains(name);
  }

  private static boolean isGoodTarget(Turn t, String name) {
    Heard heard = t.s.followers.get(name);
    return heard != null
        && heard.ready()
        && t.s.inSync().contains(heard.id())
        && Followers.isUp(t, heard.id());
  }
}
