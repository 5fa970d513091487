package dev.zonekeeper.operator;

import dev.zonekeeper.operator.content.Declared;
import dev.zonekeeper.operator.content.Difference;
import dev.zonekeeper.operator.content.Difference.Change;
import dev.zonekeeper.operator.content.Kept;
import dev.zonekeeper.operator.content.Refusal;
import dev.zonekeeper.operator.content.SetKey;
import dev.zonekeeper.operator.content.ZoneCopy;
import dev.zonekeeper.operator.server.NameServer;
import dev.zonekeeper.operator.server.ServerFailure;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.xbill.DNS.Name;
import org.xbill.DNS.SOARecord;
import org.xbill.DNS.Type;

/**
 * Keeps one zone as it is declared: looks, compares, changes, and looks again when the zone has
 * another serial. Used by one thread at a time, but for what {@link SerialWatch} calls.
 */
final class ZoneContent {
  static final Duration TRY_AGAIN = Duration.ofSeconds(30);
  private static final Duration TELL_AGAIN = Duration.ofSeconds(30);
  private static final Duration FIRST_PAUSE = Duration.ofSeconds(1);
  private static final Duration LONGEST_PAUSE = Duration.ofMinutes(1);

  /** No server drops these without a word, but beside an alias, which {@link Difference} knows. */
  private static final Set<Integer> PLAIN =
      Set.of(Type.A, Type.AAAA, Type.CNAME, Type.MX, Type.TXT, Type.SRV, Type.CAA, Type.PTR);

  private static final Refusal DROPPED =
      new Refusal(
          "Refused",
          "the server says NOERROR, and then does not have these records; BIND does so with a DS record that is of no delegation, for instance");

  private final Name zone;
  private Kept kept;
  private Optional<ZoneCopy> copy = Optional.empty();
  private Declared last;
  private List<Change> unsure = List.of();

  /** What the server did not want: it may when another record is there, such as an MX's address. */
  private final Map<SetKey, Refusal> refused = new HashMap<>();

  /** Those of which it has not said that it does not want them. */
  private final Set<SetKey> dropped = new HashSet<>();

  /** What each resource declared when it could be read last. */
  private Map<String, Set<SetKey>> parts = new HashMap<>();

  private long refusedAt;
  private long toldAt;

  /** Grows while somebody else changes back what is declared. */
  private Duration pause = FIRST_PAUSE;

  private volatile boolean isDoubted;
  private volatile long serial = -1;
  private volatile long notBefore = System.nanoTime();
  private volatile NameServer server;

  /**
   * What came of it.
   *
   * @param notThere declared record sets that are not in the zone, and why
   * @param repaired the declared record sets that somebody else had changed
   * @param serial the zone's when it was looked at
   */
  record Outcome(Map<SetKey, Refusal> notThere, List<SetKey> repaired, long serial) {}

  /**
   * What the zone shall be.
   *
   * @param takesOver see {@link Difference}
   * @param head makes the next SOA record out of the one that is there, if there is to be another
   */
  record Goal(
      Declared declared,
      Predicate<SetKey> takesOver,
      Function<SOARecord, Optional<SOARecord>> head) {}

  /**
   * Nothing is known yet.
   *
   * @param kept what was kept as declared before, by this operator or the one before
   */
  ZoneContent(Name zone, Kept kept) {
    this.zone = zone;
    this.kept = kept;
  }

  Name zone() {
    return zone;
  }

  /**
   * What a resource has in the zone that cannot be read now.
   *
   * @param by the resource
   * @param guess what it may have; asked by who has just begun, if the one before has not written
   *     it down
   */
  Set<SetKey> partOf(String by, Supplier<Set<SetKey>> guess) {
    return last == null
        ? parts.computeIfAbsent(by, _ -> kept.of(by).orElseGet(guess))
        : parts.getOrDefault(by, Set.of());
  }

  private Map<String, Set<SetKey>> partsAfter(Declared declared) {
    Map<String, Set<SetKey>> now = new HashMap<>();
    declared
        .by()
        .forEach((key, all) ->
            all.forEach(by -> now.computeIfAbsent(by, _ -> new HashSet<>()).add(key)));
    parts.forEach((by, keys) -> {
      if (declared.inDoubt().containsAll(keys)) {
        now.putIfAbsent(by, keys);
      }
    });
    return now;
  }

  /** The record sets that are kept as they are declared. */
  Kept kept() {
    return kept;
  }

  /**
   * Brings the zone to what is declared.
   *
   * @param note writes down what is going to be kept, before the first of it is in the zone: else
   *     nobody would know whose it is, should this process end now
   * @throws IllegalArgumentException that is too much to be written down; nothing has changed
   */
  Outcome bring(NameServer at, Goal goal, Consumer<Kept> note) throws ServerFailure {
    server = at;
    Declared declared = goal.declared;
    ZoneCopy now = now(goal);
    disown(now);
    leaveNameServers(declared);
    Difference difference = Difference.of(zone, declared, kept, goal.takesOver, now);
    Optional<SOARecord> head = goal.head.apply(now.soa());
    if (!declared.equals(last) || System.nanoTime() - refusedAt > TRY_AGAIN.toNanos()) {
      tryAgain();
    }
    SetKey ofHead = new SetKey(zone, Type.SOA);
    Set<SetKey> differ =
        Stream.concat(
                difference.changes().stream().map(Change::key), head.map(_ -> ofHead).stream())
            .collect(Collectors.toSet());
    refused.keySet().retainAll(differ);
    dropped.retainAll(differ);
    List<Change> changes =
        difference.changes().stream().filter(one -> isWanted(one.key())).toList();
    boolean isHeadDue = head.isPresent() && isWanted(ofHead);
    Set<SetKey> next = new HashSet<>(declared.sets().keySet());
    next.removeAll(difference.inTheWay().keySet());
    Map<String, Set<SetKey>> nextParts = partsAfter(declared);
    Set<SetKey> before = kept.sets();
    declared.inDoubt().stream().filter(before::contains).forEach(next::add);
    List<SetKey> repaired = List.of();
    long serialNow = now.soa().getSerial();
    if (!changes.isEmpty() || isHeadDue) {
      Kept both = kept.and(kept.next(next, declared, nextParts, _ -> false, now));
      if (!both.equals(kept)) {
        both.checkSize();
        note.accept(both);
        kept = both;
      }
      copy = Optional.empty();
      serial = -1;
      refusedAt = refused.isEmpty() && dropped.isEmpty() ? System.nanoTime() : refusedAt;
      if (isHeadDue) {
        refused.putAll(Delivery.sendHead(at, zone, goal.head));
      }
      unsure = changes.stream().filter(one -> !one.isOwn()).toList();
      refused.putAll(Delivery.send(at, zone, changes));
      unsure = List.of();
      serialNow = at.soa(zone).getSerial();
      toldAt = 0;
      dropped.addAll(dropped(changes));
      if (declared.equals(last)) {
        repaired =
            changes.stream()
                .map(Change::key)
                .filter(key -> before.contains(key) && isWanted(key))
                .toList();
      }
    }
    rest(!repaired.isEmpty());
    for (Change one : difference.changes()) {
      if (refused.containsKey(one.key())) {
        if (before.contains(one.key()) && one.from().isPresent()) {
          next.add(one.key()); // as it was before
        } else {
          next.remove(one.key()); // what somebody else may put there is not ours
        }
      }
    }
    Kept after =
        kept.next(
            next,
            declared,
            nextParts,
            key -> refused.containsKey(key) || declared.inDoubt().contains(key),
            now);
    if (!kept.sets().containsAll(after.sets())) {
      after.checkSize(); // what is declared as the zone has it already needs no change
    }
    kept = after;
    last = declared;
    parts = nextParts;
    Map<SetKey, Refusal> notThere = new HashMap<>(refused);
    notThere.putAll(difference.inTheWay());
    dropped.forEach(key -> notThere.put(key, DROPPED));
    return new Outcome(
        notThere, repaired.stream().filter(key -> !notThere.containsKey(key)).toList(), serialNow);
  }

  /** As far as it is known, by the server. */
  private boolean isWanted(SetKey key) {
    return !refused.containsKey(key) && !dropped.contains(key);
  }

  /** Has the next {@link #bring} send what the server did not want. */
  void tryAgain() {
    refused.clear();
    dropped.clear();
  }

  /** Those that the server has not refused, and does not have (RFC 2136 3.4.2.2). */
  private List<SetKey> dropped(List<Change> sent) throws ServerFailure {
    List<Change> unusual =
        sent.stream()
            .filter(one -> one.to().isPresent() && !PLAIN.contains(one.key().type()))
            .filter(one -> !refused.containsKey(one.key()))
            .toList();
    if (unusual.isEmpty()) {
      return List.of();
    }
    ZoneCopy after =
        server.copy(
            zone, unusual.stream().map(one -> one.key().name()).collect(Collectors.toSet()), kept);
    return unusual.stream().filter(one -> !after.has(one)).map(Change::key).toList();
  }

  /** A set that was sent without an answer, and is not there, may be somebody else's by now. */
  private void disown(ZoneCopy now) {
    kept = kept.without(unsure.stream().filter(one -> !now.has(one)).map(Change::key).toList());
    unsure = List.of();
  }

  /** They stay when none are declared any more, and would be of no use without their addresses. */
  private void leaveNameServers(Declared declared) {
    SetKey servers = new SetKey(zone, Type.NS);
    if (kept.sets().contains(servers) && !declared.sets().containsKey(servers)) {
      kept =
          kept.without(
              kept.of(ZoneClaims.OF_ZONE).orElse(Set.of()).stream()
                  .filter(key -> !declared.sets().containsKey(key))
                  .toList());
    }
  }

  /** What the zone has at all names that matter, as it was when its serial was last another one. */
  private ZoneCopy now(Goal goal) throws ServerFailure {
    Set<Name> names = new HashSet<>(goal.declared.names());
    kept.sets().forEach(key -> names.add(key.name()));
    names.add(zone);
    if (isDoubted || copy.isEmpty() || !copy.get().covers(names) || isTooOldFor(goal)) {
      isDoubted = false;
      SOARecord _ = server.soa(zone); // says best whether it has the zone at all
      copy = Optional.of(server.copy(zone, names, kept));
      serial = copy.get().soa().getSerial();
    }
    return copy.get();
  }

  /** What is new must not take the place of an update that has come since the last look. */
  private boolean isTooOldFor(Goal goal) throws ServerFailure {
    SOARecord seen = copy.orElseThrow().soa();
    boolean isNew = !goal.declared.equals(last) || goal.head.apply(seen).isPresent();
    return isNew && server.soa(zone).getSerial() != seen.getSerial();
  }

  /** Two who change a name back all the time do it less and less often. */
  private void rest(boolean wasRepaired) {
    Duration twice = pause.multipliedBy(2);
    pause = !wasRepaired ? FIRST_PAUSE : twice.compareTo(LONGEST_PAUSE) < 0 ? twice : LONGEST_PAUSE;
    notBefore = System.nanoTime() + pause.toNanos();
  }

  /** Whether a new serial is worth a request: a busy zone has one each second. */
  boolean mayTellSerial() {
    long now = System.nanoTime();
    boolean may = toldAt == 0 || now - toldAt > TELL_AGAIN.toNanos();
    toldAt = may ? now : toldAt;
    return may;
  }

  /** Has the next {@link #bring} look at the zone. */
  void doubt() {
    isDoubted = true;
  }

  /** The server to ask whether there is news; empty: not now. */
  Optional<NameServer> toBeAsked() {
    return System.nanoTime() - notBefore < 0 ? Optional.empty() : Optional.ofNullable(server);
  }

  /** Whether the zone is not the one any more that was seen. */
  boolean isNews(long serialNow) {
    return serialNow != serial;
  }
}
