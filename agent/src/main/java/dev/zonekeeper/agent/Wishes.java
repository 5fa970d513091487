package dev.zonekeeper.agent;

import dev.zonekeeper.agent.commit.CommitDesk;
import dev.zonekeeper.agent.gateway.NotCommittedException;
import dev.zonekeeper.agent.named.BadConfiguration;
import dev.zonekeeper.cluster.catalog.Catalog;
import dev.zonekeeper.cluster.catalog.CatalogZone;
import dev.zonekeeper.cluster.catalog.CatalogZone.Stage;
import dev.zonekeeper.cluster.catalog.ZoneSpec;
import dev.zonekeeper.cluster.config.ClusterFile;
import dev.zonekeeper.cluster.config.ZoneMemory;
import dev.zonekeeper.cluster.status.ClusterFileStatus;
import dev.zonekeeper.core.MemberId;
import dev.zonekeeper.dns.net.Heap;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.xbill.DNS.Name;

/**
 * What the cluster file asks for is a wish. While this member leads it compares that with the
 * catalog, and does the difference: each step is committed before the next, so that whoever leads
 * next can finish it or take it back. What cannot be is refused, with named's words where it has
 * any, and hinders nothing else.
 */
final class Wishes {
  private static final Logger LOG = LoggerFactory.getLogger(Wishes.class);
  private static final Duration AGAIN = Duration.ofMillis(500);

  /** How long other changes wait for one that comes back; then it is tried again. */
  private static final Duration BACK = Duration.ofSeconds(3);

  /** So many zones a complaint names. */
  private static final int NAMED = 10;

  /** What the leader's member does for this. */
  interface Leader {
    /** Whether it leads and takes writes. */
    boolean leads();

    /** Whom the lease names in sync. */
    Set<MemberId> inSync();

    /**
     * See {@link MemberZones#serve}.
     *
     * @throws NotCommittedException it leads no more
     */
    Set<Name> serve(Catalog next)
        throws NotCommittedException, IOException, BadConfiguration, InterruptedException;
  }

  /** The cluster file asks for what nobody can want. */
  private static final class NotMeant extends Exception {
    private static final long serialVersionUID = 1;

    NotMeant(String message) {
      super(message);
    }
  }

  private final MemberParts parts;
  private final NamedKeeper named;
  private final MemberZones zones;
  private final CommitDesk desk;
  private final Leader leader;
  private final Semaphore news = new Semaphore(0);
  private final AskedZones asked;
  private final RefusedZones refused;

  private boolean areAllBack = true;
  private boolean areMoreToMake;

  private volatile Wish last;

  /** The zones that the file asks for and that were there when it was looked at last. */
  private volatile Set<String> served = Set.of();

  private volatile String carriedOut = "";
  private volatile String waitsFor;
  private volatile String step;

  Wishes(MemberParts parts, NamedKeeper named, MemberZones zones, CommitDesk desk, Leader leader) {
    this.parts = parts;
    this.named = named;
    this.zones = zones;
    this.desk = desk;
    this.leader = leader;
    this.asked = new AskedZones(this::wish, parts.cluster()::lackedByMistake);
    this.refused = new RefusedZones(parts, named);
  }

  /** This member begins to lead, or the cluster file has changed. */
  void haveChanged() {
    refused.keepThoseOf(asked.judge(zones.shown()).wish());
    expect();
    news.release();
  }

  /**
   * Other leaders may have made since what this one had refused, and a command would take it back.
   */
  void forgetLastTerm() {
    carriedOut = "";
    refused.forgetAll();
  }

  /** This member has those zones now. */
  void has(Catalog zones) {
    asked.add(zones.specs());
  }

  @SuppressWarnings("ReferenceEquality") // another object whenever it changes
  private Wish wish() {
    ClusterFile file = parts.cluster().current();
    Wish wish = last;
    if (wish == null || wish.file() != file) {
      wish = Wish.of(file);
      last = wish;
    }
    return wish;
  }

  private void expect() {
    desk.expect(
        wish().zones().keySet().stream()
            .filter(zone -> !refused.contains(zone))
            .collect(Collectors.toSet()));
  }

  /** Whether the cluster is new, and the zones that it shall begin with are not there yet. */
  boolean areFirstZonesToCome() {
    return leader.leads() && carriedOut.isEmpty() && !zones.areAnyServed();
  }

  /** How far it is. */
  ClusterFileStatus status() {
    String done = carriedOut; // first: what was refused by then is known
    Map<String, String> why = refused.reasons();
    return new ClusterFileStatus(
        done,
        waitsFor,
        step,
        why,
        why.keySet().stream().filter(served::contains).toList(),
        staticZones());
  }

  private List<String> staticZones() {
    return zones.shown().zones().values().stream()
        .filter(zone -> zone.stage() == Stage.SERVED && zone.spec().isStatic())
        .filter(zone -> wish().isFor(zone.spec()))
        .map(zone -> zone.name().toString(true))
        .toList();
  }

  /** Goes on until interrupted. */
  void run() throws InterruptedException {
    boolean isDone = true;
    while (!Thread.interrupted()) {
      if (isDone) {
        news.acquire();
      } else {
        boolean _ = news.tryAcquire(AGAIN.toMillis(), TimeUnit.MILLISECONDS);
      }
      news.drainPermits();
      isDone = !leader.leads() || isCarriedOut();
    }
  }

  private boolean isCarriedOut() throws InterruptedException {
    try {
      AskedZones.Verdict done = carryOut();
      expect();
      tellOf(done.kept());
      if (areMoreToMake) {
        news.release();
        return false;
      }
      carriedOut = done.wish().file().digest();
      return areAllBack;
    } catch (NotCommittedException | IOException e) {
      if (isNews(e)) {
        LOG.info("the zones are not yet what the cluster file asks for: {}", e.getMessage());
      }
    } catch (NotMeant e) {
      waitsFor = e.getMessage();
      LOG.error("{}", e.getMessage());
      return areAllBack; // until the file says something else
    } catch (BadConfiguration | RuntimeException e) {
      if (isNews(e)) {
        LOG.error("the zones are not what the cluster file asks for", e);
      }
    }
    return false;
  }

  private void tellOf(Set<Name> held) {
    String before = waitsFor;
    waitsFor =
        held.isEmpty()
            ? null
            : "the cluster file took most zones away at once, or some while no leader saw it, or is an older one; the cluster keeps %d. If that was meant, remove them one by one: %s"
                .formatted(held.size(), some(held));
    if (waitsFor != null && !waitsFor.equals(before)) {
      LOG.error("{}", waitsFor);
    }
  }

  /** It is tried again twice a second, and what lasts would fill the disk with lines of the log. */
  private boolean isNews(Exception why) {
    String before = waitsFor;
    waitsFor = Objects.requireNonNullElse(why.getMessage(), why.toString());
    return !waitsFor.equals(before);
  }

  private AskedZones.Verdict carryOut()
      throws NotMeant, NotCommittedException, IOException, BadConfiguration, InterruptedException {
    var catalog = new CatalogWriter(parts, zones, desk, leader);
    Catalog now = bringBack(catalog, catalog.begin());
    asked.add(now.specs());
    AskedZones.Verdict verdict = asked.judge(now);
    Wish wish = verdict.wish();
    refused.keepThoseOf(wish);
    if (!verdict.marks().equals(now.kept())) {
      now = catalog.become(now, now.keeping(verdict.marks()));
    }
    if (wish.saysNothing() && !now.zones().isEmpty()) {
      throw new NotMeant(
          "the cluster file names neither zones nor keys any more; the cluster keeps both: "
              + some(now.names()));
    }
    now = remove(catalog, now, verdict.gone(), wish);
    served =
        now.specs().stream()
            .filter(wish::isFor)
            .map(zone -> zone.zone().toString(true))
            .collect(Collectors.toSet());
    long most = ZoneMemory.mostRights(Heap.planned());
    if (wish.numberOfRights() > most) {
      catalog.become(now, now.with(someRights(now, wish, _ -> true)));
      throw new NotMeant(
          "the cluster file asks for %d rights of keys in zones, and %s has memory for %d; a key that may transfer counts for each zone, and a right for each 80 characters"
              .formatted(wish.numberOfRights(), parts.name(), most));
    }
    now = catalog.become(now, now.with(otherRights(now, wish)));
    var newZones = new NewZones(parts, named, desk, catalog, asked, refused, next -> step = next);
    try {
      areMoreToMake = newZones.makeSome(now, wish);
    } finally {
      step = null;
    }
    return verdict;
  }

  /** Clients see a zone that leaders had to do without when all that are in sync have it again. */
  private Catalog bringBack(CatalogWriter catalog, Catalog now)
      throws NotCommittedException, IOException, BadConfiguration, InterruptedException {
    List<CatalogZone> back = new ArrayList<>();
    List<CatalogZone> found = zones.found(now);
    for (CatalogZone zone : found) {
      if (catalog.isHeld(zone.name(), System.nanoTime() + BACK.toNanos())) {
        back.add(zone);
      }
    }
    areAllBack = back.size() == found.size();
    return back.isEmpty() ? now : catalog.become(now, now.with(back));
  }

  /** No data goes before all in-sync members know that nobody needs it. */
  private Catalog remove(CatalogWriter catalog, Catalog now, Set<Name> names, Wish wish)
      throws NotCommittedException, IOException, BadConfiguration, InterruptedException {
    if (names.isEmpty()) {
      return now;
    }
    if (parts.cluster().isStandIn()) { // this member may have missed files that named them again
      throw new NotCommittedException("no zone is removed while the cluster file cannot be used");
    }
    // Second: the file may have been mended just now.
    if (!parts.cluster().current().digest().equals(wish.file().digest())) {
      throw new NotCommittedException("the cluster file has changed again");
    }
    LOG.info("removing {}", names);
    Catalog gone = catalog.become(now, now.with(Stage.GONE, names));
    LOG.info("nobody serves them any more; the catalog forgets them");
    return catalog.become(gone, gone.settled(catalog.epoch()));
  }

  /** The zones whose rights change. */
  private List<CatalogZone> otherRights(Catalog now, Wish wish)
      throws IOException, BadConfiguration, InterruptedException {
    List<CatalogZone> wished =
        now.zones().values().stream().filter(zone -> wish.isFor(zone.spec())).toList();
    List<CatalogZone> changed = new ArrayList<>();
    for (CatalogZone zone : wished) {
      ZoneSpec rights = wish.rights().get(zone.name());
      if (!zone.spec().hasRightsOf(rights) && !refused.contains(zone.name())) {
        changed.add(zone.with(zone.spec().withRightsOf(rights)));
      }
    }
    List<CatalogZone> next = new ArrayList<>(refused.takenByNamed(now, changed, wish));
    next.addAll(someRights(now, wish, refused::contains));
    if (!next.isEmpty()) {
      LOG.info("changing the rights in {} zone(s)", next.size());
    }
    return next;
  }

  /**
   * What can be done in zones that do not get all that is wished for: rights end, and one key's
   * mistake is not another's.
   */
  private List<CatalogZone> someRights(Catalog now, Wish wish, Predicate<Name> these) {
    List<CatalogZone> changed = new ArrayList<>();
    for (CatalogZone zone : now.zones().values()) {
      if (wish.isFor(zone.spec()) && these.test(zone.name())) {
        ZoneSpec wished = wish.rights().get(zone.name());
        ZoneSpec next =
            zone.spec()
                .withoutRightsThatEnd(wished)
                .withRightsOf(wished, refused.sparedKeys(zone.name(), wish));
        if (!next.hasRightsOf(zone.spec())) {
          changed.add(zone.with(next));
        }
      }
    }
    return changed;
  }

  private static List<Name> some(Set<Name> zones) {
    return zones.stream().sorted().limit(NAMED).toList();
  }
}
