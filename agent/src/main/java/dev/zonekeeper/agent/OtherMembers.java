package dev.zonekeeper.agent;

import dev.zonekeeper.agent.elect.ElectionLoop;
import dev.zonekeeper.agent.peer.Facts;
import dev.zonekeeper.cluster.config.ClusterFile;
import dev.zonekeeper.core.Event;
import dev.zonekeeper.core.MemberId;
import dev.zonekeeper.core.Standing;
import dev.zonekeeper.dns.Sender;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * What a member of the primary set hears of the others, and what it asks and tells them outside of
 * its heartbeats.
 */
final class OtherMembers {
  private static final Logger LOG = LoggerFactory.getLogger(OtherMembers.class);
  private static final Duration QUESTION_LIMIT = Duration.ofMillis(500);
  private static final Duration ERRAND_LIMIT = Duration.ofSeconds(2);

  private record Heard(MemberId id, long at) {}

  private final MemberParts parts;
  private final ElectionLoop election;
  private final Supplier<Facts> own;
  private final Consumer<MemberId> onReturn;
  private final Map<String, Heard> primaries = new ConcurrentHashMap<>();
  private final Map<String, Heard> secondaries = new ConcurrentHashMap<>();

  private final Reach reach = new Reach(this::suspects, one -> answers(Set.of(one)).isPresent());

  /** Those that have said that they end. */
  private final Set<String> leaving = ConcurrentHashMap.newKeySet();

  /**
   * Makes it.
   *
   * @param own what this member says of itself
   * @param onReturn told of one that is heard again after it has said that it ends
   */
  OtherMembers(
      MemberParts parts, ElectionLoop election, Supplier<Facts> own, Consumer<MemberId> onReturn) {
    this.parts = parts;
    this.election = election;
    this.own = own;
    this.onReturn = onReturn;
  }

  /** A heartbeat of another member came in. */
  void heard(Sender from, Facts facts) {
    if (!parts.peers().isOfThisCluster(facts)) {
      return;
    }
    boolean isOfPrimarySet = isOfPrimarySet(from.member());
    if (!isOfPrimarySet && parts.cluster().current().member(from.member()).isEmpty()) {
      opinion(from, facts); // which does not count, but it may know of a later epoch
      return;
    }
    MemberId id = new MemberId(from.member(), from.incarnation());
    if (!isOfPrimarySet || facts.isOfSecondary()) {
      primaries.remove(from.member());
      secondaries.put(from.member(), new Heard(id, System.nanoTime()));
      return;
    }
    secondaries.remove(from.member());
    election.post(new Event.InventoryTaken(id, facts.number(Stocktaking.INVENTORY)));
    if (facts.is("leaving")) {
      primaries.remove(from.member());
      leaving.add(from.member());
      election.post(new Event.Lagging(id));
      return;
    }
    if (leaving.remove(from.member())) {
      onReturn.accept(id); // else it would have to lag first
    }
    opinion(from, facts);
    primaries.put(from.member(), new Heard(id, System.nanoTime()));
    if (election.standing().ownEpoch().isPresent()) {
      election.post(new Event.FollowerHeard(id, facts.is("ready"), facts.kept()));
    }
  }

  /**
   * Whether the lease has that member in the primary set, or the cluster file would have it there.
   * Commits may need one that the file names no more.
   */
  private boolean isOfPrimarySet(String member) {
    return election.standing().primaries().contains(member)
        || parts
            .cluster()
            .current()
            .member(member)
            .filter(m -> m.kind() == ClusterFile.Kind.PRIMARY)
            .isPresent();
  }

  /** Whether that member takes part in commits, and not only in what is committed. */
  boolean isPrimary(String member) {
    return isOfPrimarySet(member) && !secondaries.containsKey(member);
  }

  /** The members of the primary set that were heard lately. */
  Set<MemberId> primaries() {
    return heardLately(primaries);
  }

  Reach reach() {
    return reach;
  }

  private Set<String> suspects() {
    return election.standing().waitsInVain()
        ? primaries().stream().map(MemberId::name).collect(Collectors.toSet())
        : Set.of();
  }

  /** The secondaries that were heard lately. */
  Set<MemberId> secondaries() {
    return heardLately(secondaries);
  }

  private Set<MemberId> heardLately(Map<String, Heard> members) {
    long oldest = System.nanoTime() - parts.silenceLimit().toNanos();
    return members.values().stream()
        .filter(heard -> heard.at - oldest > 0)
        .map(Heard::id)
        .collect(Collectors.toSet());
  }

  /** Asks all whether they hear the leader. Who leads says what its lease is, too. */
  void askOpinions() {
    askAll(facts -> {
      opinion(facts.sender(), facts);
      facts.ownLease().ifPresent(lease -> election.post(new Event.LeaseHeard(lease)));
    });
  }

  /**
   * Asks all what they are, while there is no lease. One that runs as a secondary keeps no copy of
   * it: its answer would pass for the word that there was no newer one.
   */
  void askClaims() {
    askAll(facts -> {
      if (!facts.isOfSecondary()) {
        election.post(new Event.Claimed(facts.claim()));
      }
    });
  }

  /** Whoever asks says whether it hears the leader itself: that is an answer, too. */
  private void opinion(Sender from, Facts facts) {
    election.post(
        new Event.Opinion(
            from.member(),
            facts.number("epoch"),
            facts.newest(),
            facts.is("leading") || facts.is("hears")));
  }

  /**
   * What each of these members says, but for this one. Asks one after the other; empty when one
   * does not answer.
   */
  Optional<List<Facts>> answers(Collection<String> members) throws InterruptedException {
    List<Facts> answers = new ArrayList<>();
    for (String member : members) {
      try {
        if (!member.equals(parts.name())) {
          answers.add(parts.peers().ask(member, own.get().values(), QUESTION_LIMIT));
        }
      } catch (IOException e) {
        LOG.debug("{} does not answer", member, e);
        return Optional.empty();
      }
    }
    return Optional.of(answers);
  }

  /** Has that member do something at the lease store, and returns its answer. */
  Map<String, String> send(String member, Map<String, String> errand)
      throws IOException, InterruptedException {
    return parts.peers().ask(member, own.get().with(errand).values(), ERRAND_LIMIT).values();
  }

  /** Tells the leader what this member is. Blocks until it has answered, or does not. */
  void tellLeader() {
    Optional<String> leader = election.standing().leaderName();
    if (leader.isEmpty() || leader.get().equals(parts.name())) {
      return;
    }
    try {
      parts.peers().ask(leader.get(), own.get().values(), QUESTION_LIMIT);
    } catch (IOException e) {
      LOG.debug("{} is not told", leader.get(), e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  private void askAll(Consumer<Facts> answered) {
    parts.peers().askAll(all(), own.get().values(), QUESTION_LIMIT, answered);
  }

  /** Whom the lease has in the primary set, and whom the cluster file would have there. */
  Set<String> all() {
    Standing standing = election.standing();
    Set<String> names = new HashSet<>(standing.primaries());
    names.addAll(standing.settings().wantedPrimaries());
    names.remove(parts.name());
    return names;
  }
}
