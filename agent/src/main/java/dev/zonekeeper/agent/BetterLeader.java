package dev.zonekeeper.agent;

import dev.zonekeeper.agent.elect.SharedAccess;
import dev.zonekeeper.core.MemberId;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.xbill.DNS.Name;

/**
 * A leader that has no file of a zone hands the lead to a member that has its last state: that one
 * may have been away for a moment when this one's turn came. To each once for each zone, so that
 * the lead does not go round among members that all lack something; again only if that one has
 * begun anew, for it may have died when it was to take over.
 *
 * <p>One that {@linkplain MemberParts#lacksKeys lacks keys} hands the lead to a member that has
 * more of them.
 */
final class BetterLeader {
  private static final Logger LOG = LoggerFactory.getLogger(BetterLeader.class);
  private static final Duration LOOK_EVERY = Duration.ofSeconds(1);

  /** In a question the name of a zone; in the answer the id of that which named serves. */
  private static final String SERVES = "serves";

  /** In the answer: another whenever the agent or its named has been started again. */
  private static final String LIFE = "life";

  private record Try(MemberId member, Name zone, String id) {}

  private final MemberParts parts;
  private final PrimaryMember member;
  private final NamedKeeper named;
  private final SharedAccess store;
  private final long bornAt = System.currentTimeMillis();
  private final Map<Try, Handovers> tried = new HashMap<>();

  BetterLeader(MemberParts parts, PrimaryMember member, NamedKeeper named, SharedAccess store) {
    this.parts = parts;
    this.member = member;
    this.named = named;
    this.store = store;
  }

  /** Looks for one until interrupted. */
  void run() throws InterruptedException {
    while (!Thread.interrupted()) {
      Thread.sleep(LOOK_EVERY);
      Optional<Long> epoch = member.ownEpoch();
      for (MemberId other : epoch.isPresent() ? member.inSync() : Set.<MemberId>of()) {
        try {
          handOverForKeys(other);
          handOverForZones(other, epoch.get());
        } catch (IOException e) {
          LOG.debug("{} does not get the lead now", other, e);
        }
      }
    }
  }

  private void handOverForKeys(MemberId other) throws IOException, InterruptedException {
    if (!parts.lacksKeys()) {
      return;
    }
    boolean isBetter =
        member.others().answers(Set.of(other.name())).orElse(List.of()).stream()
            .anyMatch(facts -> facts.is("ready") && parts.lacksKeysOf(facts));
    if (isBetter && store.handOver(parts.name(), other)) {
      LOG.warn("{} is to lead: it has keys of clients that this member lacks", other);
    }
  }

  private void handOverForZones(MemberId other, long epoch)
      throws IOException, InterruptedException {
    List<Try> open = openWith(other, epoch);
    for (Try one : open) {
      Map<String, String> said = ask(one);
      String life = said.getOrDefault(LIFE, "");
      if (tried(one).had(life, epoch)) {
        return;
      }
      if (one.id.equals(said.get(SERVES))) {
        if (store.handOver(parts.name(), other)) {
          LOG.warn("{} is to lead: it has zone {}, and this member has not", other, one.zone);
          open.forEach(each -> tried(each).asked(life, epoch));
        }
        return;
      }
    }
  }

  private List<Try> openWith(MemberId other, long epoch) {
    return member.lacking().entrySet().stream()
        .filter(zone -> !other.name().equals(parts.name()))
        .filter(zone -> zone.getValue().lastHeldBy().contains(other))
        .filter(zone -> !Files.exists(parts.files().file(zone.getKey())))
        .map(zone -> new Try(other, zone.getKey(), zone.getValue().id()))
        .filter(one -> !tried(one).areUsedUp(epoch))
        .sorted(Comparator.comparing(one -> tried(one).hadAny(epoch)))
        .toList();
  }

  private Handovers tried(Try one) {
    return tried.computeIfAbsent(one, _ -> new Handovers());
  }

  private Map<String, String> ask(Try one) throws IOException, InterruptedException {
    return member.others().send(one.member.name(), Map.of(SERVES, one.zone.toString()));
  }

  /** What this member says if a leader asks it so; nothing if it does not have the zone. */
  Map<String, String> answer(Map<String, String> question) {
    try {
      if (question.containsKey(SERVES) && member.facts().is("ready")) {
        Name zone = Name.fromString(question.get(SERVES));
        String id = named.plan().ids().get(zone);
        if (id != null && parts.local().soa(zone).isPresent()) {
          return Map.of(SERVES, id, LIFE, bornAt + "/" + parts.server().pid().orElse(0));
        }
      }
    } catch (IOException e) {
      LOG.debug("named does not tell", e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
    return Map.of();
  }
}
