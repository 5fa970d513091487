package dev.zonekeeper.agent.commit;

import dev.zonekeeper.agent.gateway.Commits;
import dev.zonekeeper.agent.gateway.NotCommittedException;
import dev.zonekeeper.cluster.catalog.ZoneSpec;
import dev.zonekeeper.core.MemberId;
import dev.zonekeeper.core.ZoneSerial;
import dev.zonekeeper.dns.Copies;
import dev.zonekeeper.dns.Sender;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BiConsumer;
import java.util.function.Supplier;
import org.xbill.DNS.Name;

/**
 * All committers of the zones that this member leads: opened and closed with its terms, told by the
 * election whom commits wait for, and telling it who lags, who has caught up and who is covered.
 */
public final class CommitDesk implements Commits {
  /** After so many in one epoch named will not raise the catalog later, either. */
  private static final int REFUSALS = 5;

  /** The same for another zone, which does not come back by itself once it is given up. */
  private static final int REFUSALS_OF_A_ZONE = 20;

  /** Each is a datagram, and named drops what its socket has no room for, clients' updates too. */
  static final int RAISES_AT_ONCE = 32;

  /** So many zones a member is told of at a time when a term begins. */
  private static final int FIRST_NEWS = 32;

  /**
   * An update for a zone that is not one of ours: named refuses it, unless the zone is made
   * meanwhile. Another leader may have made it, so the members confirm the catalog again.
   */
  private final class NotOurs implements Applying {
    private final int begunBefore = begun.get();

    @Override
    public boolean isOurs() {
      return false;
    }

    @Override
    public void close() {}

    @Override
    public void withdraw() {}

    @Override
    public long settle() throws NotCommittedException, InterruptedException {
      if (begun.get() != begunBefore) {
        throw new NotCommittedException("a zone was made meanwhile");
      }
      ZoneCommitter catalog = zones.get(ZoneSpec.CATALOG);
      return catalog == null ? System.nanoTime() : catalog.intake().confirmTerm();
    }
  }

  private final CommitSettings settings;
  private final ZoneSource source;
  private final MemberLink link;
  private final Supplier<Sender> self;
  private final TermEvents events;
  private final BiConsumer<Name, ZoneSerial> onCommitted;
  private final Map<Name, ZoneCommitter> zones = new ConcurrentHashMap<>();
  private final Map<String, Places> places = new ConcurrentHashMap<>();
  private final Map<String, Rests> rests = new ConcurrentHashMap<>();
  private final Admissions admissions;
  private final Raiser raiser;
  private final Semaphore raises = new Semaphore(RAISES_AT_ONCE, true);
  private final Room room = Room.ofHeap();
  private final Room roomForMissed = Room.ofHeap();

  private Optional<Long> epoch = Optional.empty();
  private Set<MemberId> waitsFor = Set.of();
  private int required;
  private Set<MemberFeed.Target> targets = Set.of();
  private final Set<MemberFeed.Target> alive = new HashSet<>();
  private volatile Set<Name> expected = Set.of();
  private volatile Set<Name> hidden = Set.of();
  private boolean admits = true;

  /** That of the catalog which says who has the zones that this leader does without. */
  private Optional<ZoneSerial> whoHolds = Optional.empty();

  /** They confirm again, and count as lagging until they have that catalog. */
  private final Set<MemberId> respond = new HashSet<>();

  /** How many zones have been made until now. */
  private final AtomicInteger begun = new AtomicInteger();

  /**
   * Makes the desk.
   *
   * @param self who this member is
   * @param onCommitted told of each new commit line, with a zone's lock held: must not block
   */
  public CommitDesk(
      CommitSettings settings,
      ZoneSource source,
      MemberLink link,
      Supplier<Sender> self,
      TermEvents events,
      BiConsumer<Name, ZoneSerial> onCommitted) {
    this.settings = settings;
    this.source = source;
    this.link = link;
    this.self = self;
    this.events = events;
    this.onCommitted = onCommitted;
    this.admissions = new Admissions(zones, events);
    this.raiser = new Raiser(settings.waitLimit(), this::isPresent, this::refused);
  }

  /**
   * A term begins, or goes on in a higher epoch: zones are raised, in the background and on need.
   */
  public synchronized void open(long newEpoch) {
    epoch = Optional.of(newEpoch);
    raiser.forgetRefusals();
    admits &= whoHolds.isEmpty(); // who lags is found out anew
    // The catalog first: updates of all others wait for it.
    List<ZoneCommitter> all = new ArrayList<>(zones.values());
    all.sort(Comparator.comparing(z -> !z.zone().equals(ZoneSpec.CATALOG)));
    all.forEach(z -> z.open(newEpoch, waitsFor, required));
    zones.values().forEach(z -> z.feed(targets));
    // How the serials of one that is being made are made may not be decided yet.
    raiseInBackground(all.stream().filter(z -> !z.isNothingYet()).toList());
  }

  /** The term is over. */
  public synchronized void close(String why) {
    epoch = Optional.empty();
    waitsFor = Set.of();
    targets = Set.of();
    alive.clear();
    whoHolds = Optional.empty();
    respond.clear();
    zones.values().forEach(z -> z.close(why));
    admissions.reset();
  }

  /** The members whose confirmation each commit needs from now on. */
  public synchronized void waitFor(Set<MemberId> members, int requiredInAll) {
    waitsFor = members;
    required = requiredInAll;
    zones.values().forEach(z -> z.waitFor(members, requiredInAll));
    feedTargets();
    admissions.waitedFor(members);
  }

  /**
   * The members to keep up to date: primaries get all, secondaries what is committed.
   *
   * @param primaries members of the primary set that are alive, as they call themselves
   * @param inSync whom the lease names in sync. Commits may wait for others, too: for one that was
   *     taken out, until all have kept that. It may come back before
   */
  public synchronized void feed(
      Set<MemberId> primaries, Set<MemberId> secondaries, Set<MemberId> inSync) {
    if (epoch.isEmpty()) {
      return;
    }
    alive.clear();
    primaries.forEach(m -> alive.add(new MemberFeed.Target(m, false)));
    secondaries.forEach(m -> alive.add(new MemberFeed.Target(m, true)));
    feedTargets();
    Set<MemberId> outside = new HashSet<>(primaries);
    outside.removeAll(inSync);
    admissions.candidates(outside);
    tellWhoResponds();
    if (admits) {
      admissions.look();
    }
  }

  /** A member that lagged confirms again, or one that had left is back. */
  public synchronized void responding(MemberId member) {
    respond.add(member);
    tellWhoResponds();
  }

  /** Who stays in sync without that catalog could lead, and take it back from one that has come. */
  private void tellWhoResponds() {
    for (MemberId member : List.copyOf(respond)) {
      if (whoHolds.isEmpty() || zones.get(ZoneSpec.CATALOG).hasConfirmed(member, whoHolds.get())) {
        respond.remove(member);
        events.responding(member);
      }
    }
  }

  private void feedTargets() {
    Set<MemberFeed.Target> next = new HashSet<>(alive);
    waitsFor.forEach(m -> next.add(new MemberFeed.Target(m, false)));
    if (!next.equals(targets)) {
      targets = next;
      zones.values().forEach(z -> z.feed(next));
    }
  }

  /**
   * The zones there are now. To be told before named has them: an update for a zone that is not
   * known here would be committed by nobody.
   *
   * @param making those that are being made: clients do not see them, and no member has to leave
   *     the in-sync set because of them
   * @param lacking others that clients do not see, be they present or not: this leader does without
   *     them, or has yet to bring them back
   */
  public synchronized void zones(
      Collection<ZoneSpec> present, Set<Name> making, Set<Name> lacking) {
    Set<Name> unseen = new HashSet<>(union(making, lacking));
    hidden = union(hidden, unseen);
    Set<Name> gone = new HashSet<>(zones.keySet());
    for (ZoneSpec zone : present) {
      gone.remove(zone.zone());
      ZoneCommitter committer = zones.get(zone.zone());
      if (committer == null || !committer.isOf(zone)) {
        begin(zone, making.contains(zone.zone()));
      } else {
        committer.making(making.contains(zone.zone()));
        committer.goesBy().ifPresent(_ -> unseen.add(zone.zone()));
      }
    }
    gone.forEach(zone -> end(zones.remove(zone), "was removed"));
    hidden = Copies.of(unseen);
  }

  /** Nobody lags for a zone that is no more; who does for another is told of again. */
  private void end(ZoneCommitter zone, String why) {
    zone.close("zone " + zone.zone() + " " + why);
    if (epoch.isPresent()) {
      respond.addAll(zone.saidToLag());
    }
  }

  private static Set<Name> union(Set<Name> some, Set<Name> others) {
    Set<Name> all = new HashSet<>(some);
    all.addAll(others);
    return Copies.of(all);
  }

  /**
   * Whether members may come into the in-sync set when a term begins: not before all know who has
   * the last state of the zones that this leader does without. Who comes may have an old one.
   */
  public synchronized void admit(boolean anybody) {
    admits = anybody;
  }

  /** Members may come into the in-sync set, if it is still that epoch. */
  public synchronized void admitIn(long thatEpoch) {
    if (!admits && isOpen(thatEpoch)) {
      admissions.askForAllOfNow();
      admits = true;
    }
  }

  /**
   * Ends the zones that keep a member out because named does not raise them; no update of this
   * epoch is in one. Nobody comes in before {@link #admitIn}, for he may have an old copy.
   *
   * @return their names
   */
  public synchronized Set<Name> giveUpRefused() {
    Set<Name> given = new HashSet<>();
    for (ZoneCommitter zone : raiser.refused()) {
      if (isInTheWay(zone) && zone.closeIfNotRaised()) {
        given.add(zone.zone());
        hidden = union(hidden, given);
        zones.remove(zone.zone());
        admits = false;
      }
    }
    return given;
  }

  /** The zones of clients that it commits, without those. */
  public Set<Name> zonesBut(Set<Name> those) {
    Set<Name> others = new HashSet<>(zones.keySet());
    others.removeAll(those);
    others.remove(ZoneSpec.CATALOG);
    return others;
  }

  /**
   * The catalog with that serial, committed or not, lacks these zones. Clients see them no more,
   * and who has confirmed it need not hold them; until the epoch's end. One that is made again is
   * another.
   */
  public synchronized void goBy(ZoneSerial catalog, Set<Name> going, long thatEpoch) {
    if (isOpen(thatEpoch)) {
      hidden = union(hidden, going);
      zones.values().stream()
          .filter(zone -> going.contains(zone.zone()))
          .forEach(zone -> zone.goesBy(catalog));
    }
  }

  /** What named has refused until now says nothing of the zones: the disk is full. */
  public synchronized void forgetRefusals() {
    raiser.forgetRefusals();
  }

  private synchronized boolean isInTheWay(ZoneCommitter zone) {
    return raiser.refusalsOf(zone) >= REFUSALS_OF_A_ZONE
        && isPresent(zone)
        && !zone.zone().equals(ZoneSpec.CATALOG)
        && !zone.isBeingMade()
        && admissions.isAnybodyOutside();
  }

  /**
   * Blocks until this member's named has the catalog in this epoch, whether or not others hold it.
   *
   * @throws NotCommittedException it had it not in time, or this member does not lead
   */
  public void raiseCatalog(Duration atMost) throws NotCommittedException, InterruptedException {
    zones.get(ZoneSpec.CATALOG).raise(System.nanoTime() + atMost.toNanos());
  }

  /**
   * Blocks until all that are in sync and answer have the catalog with that serial, or a later one.
   * Who comes into the in-sync set from then on has to confirm it, too.
   */
  public void awaitCatalogHeld(ZoneSerial serial, Duration atMost)
      throws NotCommittedException, InterruptedException {
    synchronized (this) {
      whoHolds = epoch.map(_ -> serial);
    }
    zones.get(ZoneSpec.CATALOG).awaitHeldByWhoAnswers(serial, System.nanoTime() + atMost.toNanos());
  }

  /**
   * Zones that are asked for. Until they are there, their clients are told to try again, and not
   * that the cluster has no such zone.
   */
  public void expect(Set<Name> asked) {
    expected = asked;
  }

  /** At no moment is there none: what it would have to commit would pass for foreign. */
  private void begin(ZoneSpec zone, boolean isBeingMade) {
    begun.incrementAndGet();
    ZoneCommitter committer = new ZoneCommitter(zone, this);
    committer.making(isBeingMade);
    ZoneCommitter before = zones.put(zone.zone(), committer);
    if (before != null) {
      end(before, "is another one now");
    }
    if (epoch.isPresent()) {
      committer.open(epoch.get(), waitsFor, required);
      committer.feed(targets);
    }
  }

  /** named has all zones: those that are new are raised into the epoch. */
  public synchronized void raiseNew() {
    if (epoch.isPresent()) {
      raiseInBackground(zones.values().stream().filter(zone -> zone.head().isEmpty()).toList());
    }
  }

  /**
   * Blocks until all in-sync members hold what named has of the zone, whether or not clients see
   * it.
   *
   * @throws NotCommittedException they did not within the time, or that epoch is over
   */
  public void awaitHeld(Name zone, long thatEpoch, Duration atMost)
      throws NotCommittedException, InterruptedException {
    ZoneCommitter committer = zones.get(zone);
    if (committer == null) {
      throw new NotCommittedException("zone " + zone + " was removed");
    }
    committer.awaitHeld(thatEpoch, System.nanoTime() + atMost.toNanos());
  }

  /**
   * Takes no more updates, and blocks until none is under way any more, or the time is over.
   *
   * @return whether all is committed
   */
  public boolean drain(Duration atMost) throws InterruptedException {
    zones.values().forEach(zone -> zone.intake().takeNoMore());
    long deadline = System.nanoTime() + atMost.toNanos();
    boolean all = true;
    for (ZoneCommitter zone : zones.values()) {
      all &= zone.drained(deadline);
    }
    return all;
  }

  /**
   * As {@link #applying}, for the zone that clients may not change.
   *
   * @throws NotCommittedException this member does not lead
   */
  public Applying applyingToCatalog() throws NotCommittedException, InterruptedException {
    return zones.get(ZoneSpec.CATALOG).intake().applying(Set.of());
  }

  /** Whether a joining member has confirmed all that the zones held when commits began to wait. */
  public boolean isCovered(MemberId member) {
    return admissions.isCovered(member);
  }

  /** named says that a zone has changed without an update of a client. */
  public void changedByItself(Name zone) {
    ZoneCommitter committer = zones.get(zone);
    if (committer != null) {
      committer.changedByItself();
    }
  }

  /** The epoch of this member's term; empty while it does not lead. */
  public synchronized Optional<Long> epoch() {
    return epoch;
  }

  /** The commit line of each zone; without those of which nothing is committed yet. */
  public Map<Name, ZoneSerial> committed() {
    Map<Name, ZoneSerial> lines = new HashMap<>();
    zones.forEach((zone, committer) -> committer.committed().ifPresent(s -> lines.put(zone, s)));
    return lines;
  }

  @Override
  public boolean isStatic(Name zone) {
    ZoneCommitter committer = zones.get(zone);
    return committer != null && committer.isStatic();
  }

  @Override
  public long namesEmptied(Name zone) {
    ZoneCommitter committer = zones.get(zone);
    return committer == null ? 0 : committer.namesEmptied();
  }

  @Override
  public String idOf(Name zone) {
    ZoneCommitter committer = zones.get(zone);
    return committer == null ? "" : committer.id();
  }

  @Override
  public void awaitMembers(Name zone) throws NotCommittedException, InterruptedException {
    ZoneCommitter committer = zones.get(zone);
    if (committer != null) {
      committer.intake().awaitMembers();
    }
  }

  @Override
  public Applying applying(Name zone, Collection<Name> names)
      throws NotCommittedException, InterruptedException {
    failIfHidden(zone);
    ZoneCommitter committer = zones.get(zone);
    if (committer != null) {
      return afterTheCatalog(committer.intake().applying(names));
    }
    if (expected.contains(zone)) {
      throw new NotCommittedException("zone " + zone + " is being made, or cannot be loaded");
    }
    return new NotOurs();
  }

  /**
   * A term may begin with a catalog that was never committed. To another member a zone that it
   * serves is still being made then: that one confirms its updates, and takes it back when it
   * leads.
   */
  private Applying afterTheCatalog(Applying update)
      throws NotCommittedException, InterruptedException {
    try {
      ZoneCommitter catalog = zones.get(ZoneSpec.CATALOG);
      if (catalog != null) {
        catalog.awaitFirstCommit();
      }
      return update;
    } catch (NotCommittedException | InterruptedException notTaken) {
      update.withdraw();
      update.close();
      throw notTaken;
    }
  }

  @Override
  public void settleForRead(Name zone, Set<Name> asked)
      throws NotCommittedException, InterruptedException {
    failIfHidden(zone);
    ZoneCommitter committer = zones.get(zone);
    if (committer != null) {
      committer.settleForRead(asked);
    }
  }

  @Override
  public void awaitCommitted(Name zone, long serial)
      throws NotCommittedException, InterruptedException {
    failIfHidden(zone);
    ZoneCommitter committer = zones.get(zone);
    if (committer != null) {
      committer.awaitCommitted(serial);
    }
  }

  @Override
  public void failUnlessServed(Name zone) throws NotCommittedException {
    failIfHidden(zone); // first: one that goes is hidden until it is unknown
    if (!zones.containsKey(zone)) {
      throw notServed(zone);
    }
  }

  private void failIfHidden(Name zone) throws NotCommittedException {
    if (hidden.contains(zone)) {
      throw notServed(zone);
    }
  }

  private static NotCommittedException notServed(Name zone) {
    return new NotCommittedException("zone " + zone + " is not served now");
  }

  CommitSettings settings() {
    return settings;
  }

  ZoneSource source() {
    return source;
  }

  Semaphore raises() {
    return raises;
  }

  Room room() {
    return room;
  }

  /** For what is on its way to members that come back. */
  Room roomForMissed() {
    return roomForMissed;
  }

  MemberLink link() {
    return link;
  }

  TermEvents events() {
    return events;
  }

  Sender sender() {
    return self.get();
  }

  Places placesAt(String member) {
    return places.computeIfAbsent(member, m -> new Places(FIRST_NEWS));
  }

  /** Those of a secondary: its named has some hundred pulls a second for all zones together. */
  Rests restsAt(String member) {
    return rests.computeIfAbsent(
        member,
        m -> new Rests(Duration.ofMillis(10), Duration.ofMillis(25), Duration.ofMillis(400)));
  }

  Duration requestTimeout() {
    return settings.syncTimeout().dividedBy(2);
  }

  void committed(Name zone, ZoneSerial line) {
    onCommitted.accept(zone, line);
  }

  private void raiseInBackground(Collection<ZoneCommitter> which) {
    long forEpoch = epoch.orElseThrow();
    raiser.raise(which, () -> isOpen(forEpoch));
  }

  private synchronized boolean isOpen(long forEpoch) {
    return epoch.equals(Optional.of(forEpoch));
  }

  private boolean isPresent(ZoneCommitter zone) {
    return zone.equals(zones.get(zone.zone()));
  }

  private void refused(ZoneCommitter zone) {
    if (isInTheWay(zone)) {
      events.zoneIsRefused();
    } else if (zone.zone().equals(ZoneSpec.CATALOG) && raiser.refusalsOf(zone) >= REFUSALS) {
      events.catalogIsRefused();
    }
  }
}
