package dev.zonekeeper.agent;

import dev.zonekeeper.agent.commit.CommitDesk;
import dev.zonekeeper.agent.gateway.Commits;
import dev.zonekeeper.agent.gateway.NotCommittedException;
import dev.zonekeeper.agent.named.BadConfiguration;
import dev.zonekeeper.cluster.catalog.Catalog;
import dev.zonekeeper.cluster.catalog.CatalogZone;
import dev.zonekeeper.cluster.catalog.CatalogZone.Stage;
import dev.zonekeeper.cluster.catalog.ZoneSpec;
import dev.zonekeeper.cluster.config.ClusterFile;
import dev.zonekeeper.cluster.config.ZoneMemory;
import dev.zonekeeper.cluster.status.ClusterFileStatus;
import dev.zonekeeper.core.ZoneSerial;
import dev.zonekeeper.core.ZoneSerials;
import dev.zonekeeper.dns.SoaUpdate;
import java.io.IOException;
import java.nio.file.Files;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.xbill.DNS.Name;
import org.xbill.DNS.SOARecord;

/**
 * What the cluster file asks for is a wish. While this member leads it compares that with the
 * catalog, and does the difference: each step is committed before the next, so that whoever leads
 * next can finish it or take it back. What cannot be is refused, with named's words where it has
 * any, and hinders nothing else.
 */
final class Wishes {
  private static final Logger LOG = LoggerFactory.getLogger(Wishes.class);
  private static final Duration AGAIN = Duration.ofMillis(500);

  /** How long members may take to get new zones. */
  private static final Duration HELD = Duration.ofSeconds(20);

  private static final Duration HELD_PER_ZONE = Duration.ofMillis(200);

  /**
   * So many zones are made in one go. At each member their first transfers take turns with those of
   * all other zones, and other wishes wait for them.
   */
  private static final int MADE_AT_A_TIME = 500;

  /** How long other changes wait for one that comes back; then it is tried again. */
  private static final Duration BACK = Duration.ofSeconds(3);

  /** So many zones a complaint names. */
  private static final int NAMED = 10;

  /** What the leader's member does for this. */
  interface Leader {
    /** Whether it leads and takes writes. */
    boolean leads();

    /**
     * See {@link MemberZones#serve}.
     *
     * @throws NotCommittedException it leads no more
     */
    Set<Name> serve(Catalog next)
        throws NotCommittedException, IOException, BadConfiguration, InterruptedException;
  }

  /** A zone as the cluster file asks for it, which was not done, and why. */
  record Refusal(ClusterFile.Zone zone, ZoneSpec rights, String why) {
    /** Whether the file still asks for just that. */
    private boolean isOf(ClusterFile file, Map<Name, ZoneSpec> wished) {
      return file.zone(zone.name()).filter(zone::equals).isPresent()
          && rights.equals(wished.get(zone.name()));
    }
  }

  /** The cluster file asks for what nobody can want. */
  private static final class NotMeant extends Exception {
    private static final long serialVersionUID = 1;

    NotMeant(String message) {
      super(message);
    }
  }

  /** A zone that the cluster file asked for while this member had it. */
  private record Asked(Name zone, String id) {}

  private final MemberParts parts;
  private final NamedKeeper named;
  private final MemberZones zones;
  private final CommitDesk desk;
  private final Leader leader;
  private final SecureRandom random = new SecureRandom();
  private final Semaphore news = new Semaphore(0);
  private final Map<Name, Refusal> refused = new ConcurrentHashMap<>();
  private final Set<Asked> asked = ConcurrentHashMap.newKeySet();
  private final KeptZones kept = new KeptZones();

  private int revision;
  private long term;
  private boolean areAllBack = true;
  private boolean areMoreToMake;

  /** The catalog's SOA record, as it is after all changes of this member. */
  private SOARecord head;

  private volatile String carriedOut = "";
  private volatile String waitsFor;

  Wishes(MemberParts parts, NamedKeeper named, MemberZones zones, CommitDesk desk, Leader leader) {
    this.parts = parts;
    this.named = named;
    this.zones = zones;
    this.desk = desk;
    this.leader = leader;
  }

  /** This member begins to lead, or the cluster file has changed. */
  void haveChanged() {
    ClusterFile file = parts.cluster().current();
    comesAfter(file);
    forgetRefusals(file, ZonePlan.wished(file));
    expect();
    news.release();
  }

  /**
   * A file that says nothing, or one that a rollback has brought back, does not mean to take zones
   * away. Nor do those that follow it, for they may be made from it.
   */
  private synchronized void comesAfter(ClusterFile file) {
    if (saysNothing(file)) {
      asked.clear();
    } else if (file.revision() < revision) {
      asked.removeIf(zone -> file.zone(zone.zone()).isEmpty());
    }
    revision = file.revision();
    keptOf(zones.shown(), file);
  }

  private Set<Name> keptOf(Catalog now, ClusterFile file) {
    return kept.after(
        now.names(),
        byName(file).keySet(),
        asked.stream().map(Asked::zone).collect(Collectors.toSet()));
  }

  /** A program has written it that knows nothing of its lists, or a person in a hurry. */
  private static boolean saysNothing(ClusterFile file) {
    return file.zones().isEmpty() && file.keys().isEmpty();
  }

  /** What is asked for in another way is tried again. */
  private void forgetRefusals(ClusterFile file, Map<Name, ZoneSpec> wished) {
    refused.values().removeIf(r -> !r.isOf(file, wished));
  }

  /** This member has those zones now. */
  void has(Catalog zones) {
    has(zones, parts.cluster().current());
  }

  private void has(Catalog zones, ClusterFile file) {
    Map<Name, ClusterFile.Zone> wishes = byName(file);
    for (ZoneSpec zone : zones.specs()) {
      if (isFor(wishes.get(zone.zone()), zone)) {
        asked.add(new Asked(zone.zone(), zone.id()));
      }
    }
  }

  private void expect() {
    desk.expect(
        parts.cluster().current().zones().stream()
            .map(ClusterFile.Zone::name)
            .filter(zone -> !refused.containsKey(zone))
            .collect(Collectors.toSet()));
  }

  /** Whether the cluster is new, and the zones that it shall begin with are not there yet. */
  boolean areFirstZonesToCome() {
    return leader.leads() && carriedOut.isEmpty() && !zones.areAnyServed();
  }

  /** How far it is. */
  ClusterFileStatus status() {
    String done = carriedOut; // first: what was refused by then is known
    Map<String, String> why = new TreeMap<>();
    named
        .refusedRules()
        .forEach(
            (zone, words) -> why.put(zone.toString(true), "named refuses a rule of it: " + words));
    refused.forEach((zone, refusal) -> why.put(zone.toString(true), refusal.why));
    return new ClusterFileStatus(done, waitsFor, why);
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
      ClusterFile file = parts.cluster().current();
      Set<Name> held = carryOut(file);
      expect();
      tellOf(held);
      if (areMoreToMake) {
        news.release();
        return false;
      }
      carriedOut = file.digest();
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
            : "the cluster file took most zones away at once; the cluster keeps %d. If that was meant, remove them one by one: %s"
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

  /** Returns the zones that stay though the file takes them away. */
  private Set<Name> carryOut(ClusterFile file)
      throws NotMeant, NotCommittedException, IOException, BadConfiguration, InterruptedException {
    comesAfter(file);
    term = epoch();
    sayWhoHolds();
    desk.awaitHeld(ZoneSpec.CATALOG, HELD);
    Map<Name, ZoneSpec> wished = ZonePlan.wished(file);
    forgetRefusals(file, wished);
    Catalog now = zones.read();
    head = zones.readAt();
    now = become(now, now.settled(epoch())); // what the last leader did not finish
    now = bringBack(now);
    if (saysNothing(file) && !now.zones().isEmpty()) {
      throw new NotMeant(
          "the cluster file names neither zones nor keys any more; the cluster keeps both: "
              + some(now.names()));
    }
    has(now, file);
    Set<Name> unwanted = unwanted(now, file);
    Set<Name> held = keptOf(now, file);
    unwanted.removeAll(held);
    now = remove(now, unwanted, file);
    now = changeRights(now, file, wished);
    add(now, file, wished);
    return held;
  }

  /**
   * Who comes into the in-sync set may have an old copy of a zone that this member leads without.
   * So it has to confirm a catalog that says who may have the last one, and all that are in sync
   * now and answer have to know it. It need not be committed: who comes may be the one that is
   * missing for that.
   */
  private void sayWhoHolds() throws NotCommittedException, IOException, InterruptedException {
    if (!zones.lacking().isEmpty()) {
      desk.raiseCatalog(HELD);
      Catalog now = zones.read();
      SOARecord soa = zones.readAt();
      for (Catalog.Change change : now.changesTo(now.with(zones.lost(now, term)))) {
        failIfOver();
        soa = parts.local().change(soa, change.removed(), change.added());
      }
      desk.awaitCatalogHeld(new ZoneSerial(soa.getSerial()), HELD);
    }
    desk.admitIn(term);
  }

  /** Clients see a zone that leaders had to do without when all that are in sync have it again. */
  private Catalog bringBack(Catalog now)
      throws NotCommittedException, IOException, BadConfiguration, InterruptedException {
    List<CatalogZone> back = new ArrayList<>();
    List<CatalogZone> found = zones.found(now);
    for (CatalogZone zone : found) {
      if (isHeld(zone.name(), System.nanoTime() + BACK.toNanos())) {
        back.add(zone);
      }
    }
    areAllBack = back.size() == found.size();
    return back.isEmpty() ? now : become(now, now.with(back));
  }

  private static List<Name> some(Set<Name> zones) {
    return zones.stream().sorted().limit(NAMED).toList();
  }

  /**
   * Zones that the file asked for once, since this member began, and asks for no more. A file that
   * never had a zone may be older than the zone: on Kubernetes each member gets it at another time.
   * Nor is one given up for another of its name that could not begin: its seed may be long gone.
   */
  private Set<Name> unwanted(Catalog now, ClusterFile file) {
    Map<Name, ClusterFile.Zone> wishes = byName(file);
    return now.zones().values().stream()
        .map(CatalogZone::spec)
        .filter(zone -> !isFor(wishes.get(zone.zone()), zone))
        .filter(zone -> canBegin(wishes.get(zone.zone())))
        .filter(zone -> asked.contains(new Asked(zone.zone(), zone.id())))
        .map(ZoneSpec::zone)
        .collect(Collectors.toSet());
  }

  private static Map<Name, ClusterFile.Zone> byName(ClusterFile file) {
    return file.zones().stream().collect(Collectors.toMap(ClusterFile.Zone::name, zone -> zone));
  }

  private static boolean canBegin(ClusterFile.Zone wish) {
    return wish == null || wish.seed().filter(Files::isReadable).isPresent();
  }

  private static boolean isFor(ClusterFile.Zone wish, ZoneSpec zone) {
    return wish != null && wish.id().filter(id -> !isOf(id, zone.id())).isEmpty();
  }

  /** No data goes before all in-sync members know that nobody needs it. */
  private Catalog remove(Catalog now, Set<Name> names, ClusterFile file)
      throws NotCommittedException, IOException, BadConfiguration, InterruptedException {
    if (names.isEmpty()) {
      return now;
    }
    if (!parts.cluster().current().digest().equals(file.digest())) {
      throw new NotCommittedException("the cluster file has changed again");
    }
    LOG.info("removing {}", names);
    Catalog gone = become(now, now.with(Stage.GONE, names));
    LOG.info("nobody serves them any more; the catalog forgets them");
    return become(gone, gone.settled(epoch()));
  }

  private long epoch() throws NotCommittedException {
    return desk.epoch()
        .orElseThrow(() -> new NotCommittedException("this member does not lead any more"));
  }

  private Catalog changeRights(Catalog now, ClusterFile file, Map<Name, ZoneSpec> wished)
      throws NotCommittedException, IOException, BadConfiguration, InterruptedException {
    List<CatalogZone> changed = new ArrayList<>();
    for (CatalogZone zone : now.zones().values()) {
      ZoneSpec wish = isAskedFor(zone, file) ? wished.get(zone.name()) : null;
      if (wish != null && !zone.spec().hasRightsOf(wish) && !refused.containsKey(wish.zone())) {
        changed.add(zone.with(zone.spec().withRightsOf(wish)));
      }
    }
    List<CatalogZone> next = new ArrayList<>(accepted(now, changed, file, wished));
    for (CatalogZone zone : now.zones().values()) {
      ZoneSpec wish = isAskedFor(zone, file) ? wished.get(zone.name()) : null;
      if (wish != null && refused.containsKey(wish.zone())) {
        ZoneSpec less = zone.spec().withoutRightsThatEnd(wish);
        if (!less.hasRightsOf(zone.spec())) {
          next.add(zone.with(less));
        }
      }
    }
    if (!next.isEmpty()) {
      LOG.info("changing the rights in {} zone(s)", next.size());
    }
    return become(now, now.with(next));
  }

  /** This very zone, and not another one of its name. */
  private static boolean isAskedFor(CatalogZone zone, ClusterFile file) {
    return file.zone(zone.name()).filter(wish -> isFor(wish, zone.spec())).isPresent();
  }

  private void add(Catalog now, ClusterFile file, Map<Name, ZoneSpec> wished)
      throws NotCommittedException, IOException, BadConfiguration, InterruptedException {
    int most = ZoneMemory.mostZones(Runtime.getRuntime().maxMemory());
    List<CatalogZone> added = new ArrayList<>();
    for (ClusterFile.Zone zone : file.zones()) {
      ZoneSpec wish = wished.get(zone.name());
      if (zone.name().equals(ZoneSpec.CATALOG)) {
        refuse(zone.name(), "the cluster has a zone of that name for itself", file, wished);
      } else if (now.zone(zone.name()).filter(there -> !isFor(zone, there.spec())).isPresent()) {
        refuse(
            zone.name(),
            "the cluster still has an earlier zone of that name; ask for that one, without an id, and"
                + " then remove it",
            file,
            wished);
      } else if (now.zone(zone.name()).isEmpty() && !refused.containsKey(wish.zone())) {
        if (now.zones().size() + added.size() < most) {
          added.add(new CatalogZone(wish.withId(newId(zone)), Stage.NEW));
        } else {
          refuse(
              zone.name(),
              "%s has memory for %d zones; start the members anew for more (Kubernetes: heapMiB)"
                  .formatted(parts.name(), most),
              file,
              wished);
        }
      }
    }
    areMoreToMake = added.size() > MADE_AT_A_TIME;
    if (added.isEmpty()) {
      return;
    }
    added = added.subList(0, Math.min(added.size(), MADE_AT_A_TIME));
    added = seeded(accepted(now, added, file, wished), file, wished);
    LOG.info("making {} zone(s)", added.size());
    added.forEach(zone -> asked.add(new Asked(zone.name(), zone.spec().id()))); // by now
    Set<Name> names = added.stream().map(z -> z.spec().zone()).collect(Collectors.toSet());
    Set<Name> notLoaded;
    try {
      notLoaded = serve(now.with(added));
    } finally {
      parts.files().beginNoMore();
    }
    for (Name name : notLoaded) {
      String why = named.error(name).orElse("it takes too long");
      refuse(name, "named does not load it: " + why, file, wished);
      names.remove(name);
    }
    Map<Name, ZoneSerials> serials = serials(names, now, file, wished);
    names.retainAll(serials.keySet());
    Catalog made =
        now.with(
            added.stream()
                .map(CatalogZone::spec)
                .filter(zone -> names.contains(zone.zone()))
                .map(zone -> zone.withSerials(serials.get(zone.zone())))
                .map(zone -> new CatalogZone(zone, Stage.NEW))
                .toList());
    LOG.info("named has loaded {} new zone(s); the members get them", names.size());
    commit(now, made);
    serve(made);
    desk.raiseNew();
    Set<Name> notHeld = notHeld(names, file, wished);
    names.removeAll(notHeld);
    LOG.info("the members hold {} new zone(s); clients get them", names.size());
    become(made, made.without(notHeld).with(Stage.SERVED, names));
    desk.raiseNew(); // another epoch may have begun meanwhile
  }

  private List<CatalogZone> seeded(
      List<CatalogZone> added, ClusterFile file, Map<Name, ZoneSpec> wished) throws IOException {
    List<CatalogZone> seeded = new ArrayList<>();
    parts.files().beginNoMore();
    for (CatalogZone zone : added) {
      Name name = zone.spec().zone();
      ClusterFile.Zone wish = file.zone(name).orElseThrow();
      if (wish.seed().isEmpty()) {
        refuse(name, "it has no seed to begin from", file, wished);
        continue;
      }
      try {
        parts.files().begin(name, zone.spec().id(), wish.seed().get());
        seeded.add(zone);
      } catch (IOException e) {
        refuse(name, "its seed cannot be used: " + e, file, wished);
      }
    }
    parts.files().force();
    return seeded;
  }

  /**
   * New zones go on after the serials that they came with. One that was signed elsewhere keeps its
   * own, or is refused if secondaries would take that for an old one.
   */
  private Map<Name, ZoneSerials> serials(
      Set<Name> names, Catalog now, ClusterFile file, Map<Name, ZoneSpec> wished)
      throws NotCommittedException, IOException, InterruptedException {
    long epoch = epoch();
    Map<Name, ZoneSerials> serials = new HashMap<>();
    for (Name name : names) {
      SOARecord soa = parts.local().read(name, Optional.empty()).head();
      if (soa.getExpire() < SoaUpdate.LEAST_EXPIRE) {
        refuse(name, SoaUpdate.EXPIRES_TOO_SOON, file, wished);
        continue;
      }
      ZoneSerial came = new ZoneSerial(soa.getSerial());
      Optional<ZoneSerial> last = Optional.ofNullable(now.last().get(name));
      if (!parts.local().isSigned(name)) {
        List<ZoneSerial> earlier = Stream.concat(last.stream(), Stream.of(came)).toList();
        serials.put(name, ZoneSerials.after(earlier, epoch));
      } else if (last.isEmpty() || came.isAtLeast(last.get())) {
        serials.put(name, new ZoneSerials.Fixed(came));
      } else {
        refuse(
            name,
            "it is signed with serial %s, and secondaries may have %s; sign it with a later one"
                .formatted(came, last.get()),
            file,
            wished);
      }
    }
    return serials;
  }

  /** Waits until all in-sync members hold the zones, and refuses those that they do not take. */
  private Set<Name> notHeld(Set<Name> names, ClusterFile file, Map<Name, ZoneSpec> wished)
      throws NotCommittedException, InterruptedException {
    Set<Name> notHeld = new HashSet<>();
    Duration atMost = HELD.plus(HELD_PER_ZONE.multipliedBy(names.size()));
    long deadline = System.nanoTime() + atMost.toNanos();
    long secondDeadline = deadline + HELD.toNanos();
    for (Name name : names) {
      try {
        desk.awaitHeld(name, Duration.ofNanos(deadline - System.nanoTime()));
      } catch (NotCommittedException e) {
        findOutWhoIsGone();
        if (!isHeld(name, secondDeadline)) {
          refuse(name, "the members do not take it over: " + e.getMessage(), file, wished);
          notHeld.add(name);
        }
      }
    }
    return notHeld;
  }

  /** No member leaves the in-sync set because of a new zone, but it may be dead. */
  private void findOutWhoIsGone() throws NotCommittedException, InterruptedException {
    try (Commits.Applying question = desk.applyingToCatalog()) {
      question.settle();
    }
  }

  private boolean isHeld(Name name, long deadline) throws InterruptedException {
    try {
      desk.awaitHeld(name, Duration.ofNanos(deadline - System.nanoTime()));
      return true;
    } catch (NotCommittedException e) {
      return false;
    }
  }

  /** Those changes that named takes. */
  private List<CatalogZone> accepted(
      Catalog now, List<CatalogZone> changes, ClusterFile file, Map<Name, ZoneSpec> wished)
      throws IOException, BadConfiguration, InterruptedException {
    if (changes.isEmpty()) {
      return changes;
    }
    Map<Name, String> no = named.refused(parts.plan(now.with(changes), file));
    no.entrySet().removeAll(named.refusedRules().entrySet()); // it does without them already
    List<CatalogZone> accepted = new ArrayList<>();
    for (CatalogZone change : changes) {
      if (no.containsKey(change.name())) {
        refuse(change.name(), "named refuses it: " + no.get(change.name()), file, wished);
      } else {
        accepted.add(change);
      }
    }
    return accepted;
  }

  private void refuse(Name name, String why, ClusterFile file, Map<Name, ZoneSpec> wished) {
    LOG.error("zone {} is not what the cluster file asks for: {}", name, why);
    refused.put(name, new Refusal(file.zone(name).orElseThrow(), wished.get(name), why));
  }

  /** What was read in an earlier term may lack what another leader has added since. */
  private void failIfOver() throws NotCommittedException {
    if (epoch() != term) {
      throw new NotCommittedException("another epoch has begun");
    }
  }

  private Set<Name> serve(Catalog next)
      throws NotCommittedException, IOException, BadConfiguration, InterruptedException {
    failIfOver();
    return leader.serve(next);
  }

  /** Commits the next catalog, and then serves it. */
  private Catalog become(Catalog now, Catalog next)
      throws NotCommittedException, IOException, BadConfiguration, InterruptedException {
    commit(now, next);
    serve(next);
    return next;
  }

  private void commit(Catalog now, Catalog next)
      throws NotCommittedException, IOException, InterruptedException {
    List<Catalog.Change> changes = now.changesTo(next);
    for (Catalog.Change change : changes) {
      failIfOver();
      SOARecord before = head;
      try (Commits.Applying update = desk.applyingToCatalog()) {
        head = parts.local().change(head, change.removed(), change.added());
        update.settle();
      } catch (NotCommittedException e) {
        if (changes.size() == 1 || head.equals(before)) {
          throw e;
        }
        // Many zones keep members busy for seconds at a time. If they were taken back for
        // that, and begun again, it would never end.
        desk.awaitHeld(ZoneSpec.CATALOG, HELD);
      }
    }
  }

  /** Never one that was used before, even if the same zone is asked for once more. */
  private String newId(ClusterFile.Zone wish) {
    String own = HexFormat.of().toHexDigits(random.nextLong());
    return wish.id().map(id -> id + "-" + own).orElse(own);
  }

  private static boolean isOf(String wishedId, String id) {
    return id.startsWith(wishedId + "-");
  }
}
