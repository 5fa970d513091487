package dev.zonekeeper.agent;

import dev.zonekeeper.agent.commit.CommitDesk;
import dev.zonekeeper.agent.named.BadConfiguration;
import dev.zonekeeper.agent.named.ZoneRole;
import dev.zonekeeper.agent.named.ZoneWriter;
import dev.zonekeeper.cluster.catalog.Catalog;
import dev.zonekeeper.cluster.catalog.CatalogZone;
import dev.zonekeeper.cluster.catalog.CatalogZone.Stage;
import dev.zonekeeper.cluster.catalog.ZoneSpec;
import dev.zonekeeper.core.MemberId;
import dev.zonekeeper.core.ZoneSerial;
import dev.zonekeeper.core.ZoneSerials;
import dev.zonekeeper.dns.CommitRequest;
import dev.zonekeeper.dns.Copies;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.xbill.DNS.Name;
import org.xbill.DNS.Record;
import org.xbill.DNS.SOARecord;

/**
 * Which zones this member has: those that the catalog tells of, as its named holds it. Who follows
 * and who commits them hears of every change, in an order that leaves no update between.
 */
final class MemberZones {
  /** After that what has failed is tried again. */
  static final Duration TRY_AGAIN = Duration.ofSeconds(10);

  private static final Duration SAVE_LIMIT = Duration.ofSeconds(10);

  private static final Logger LOG = LoggerFactory.getLogger(MemberZones.class);

  private final MemberParts parts;
  private final NamedKeeper named;
  private final Follow follow;
  private final Optional<CommitDesk> desk;
  private final Set<Stage> served;
  private Optional<Catalog> catalog = Optional.empty();

  /** That of the catalog when it was read last; null when it has to be read again. */
  private SOARecord readAt;

  private boolean followsWishes;
  private volatile boolean isBehind;

  /** What was put last. */
  private volatile Catalog shown = Catalog.EMPTY;

  /**
   * A zone that this member leads without.
   *
   * @param id which one of its name
   * @param lastHeldBy the members that may have its last state
   */
  record Lacking(String id, String why, Set<MemberId> lastHeldBy) {
    static Lacking of(CatalogZone zone, String why, Set<MemberId> inSync) {
      return new Lacking(
          zone.spec().id(), why, zone.lost().map(CatalogZone.Lost::lastHeldBy).orElse(inSync));
    }
  }

  private volatile Map<Name, Lacking> lacking = Map.of();

  /**
   * Makes it; nothing is served yet.
   *
   * @param desk that of a member that may lead; who only answers queries has none, and serves only
   *     what clients may see
   */
  MemberZones(MemberParts parts, NamedKeeper named, Follow follow, Optional<CommitDesk> desk) {
    this.parts = parts;
    this.named = named;
    this.follow = follow;
    this.desk = desk;
    this.served = desk.isPresent() ? Set.of(Stage.NEW, Stage.SERVED) : Set.of(Stage.SERVED);
  }

  /**
   * Serves what this member had when it ended.
   *
   * @return whether it knows yet which zones that were
   */
  synchronized boolean begin() throws IOException, BadConfiguration, InterruptedException {
    boolean had = parts.home().hadCatalog();
    if (isThere()) {
      look();
    } else if (!had && wishes().names().stream().anyMatch(z -> parts.files().idOf(z).isPresent())) {
      serveWishes();
    }
    follow.follower().hasBegun(catalog.orElse(Catalog.EMPTY).in(Stage.GONE).ids());
    return !had || catalog.isPresent();
  }

  /** The zones of which there are no files, though clients have seen them. */
  synchronized Set<Name> gone() {
    return present()
        .map(CatalogZone::name)
        .filter(zone -> !parts.files().exist(zone))
        .collect(Collectors.toSet());
  }

  /** The zones whose journal was lost while this member did not run: named has an old state. */
  synchronized Set<Name> withoutJournal() {
    return present()
        .map(CatalogZone::name)
        .filter(zone -> parts.files().hasLostJournal(zone) && named.error(zone).isEmpty())
        .collect(Collectors.toSet());
  }

  /** The zones that leaders do without: nobody counts on the copy here. */
  synchronized Set<Name> doneWithout() {
    return present()
        .filter(zone -> zone.lost().isPresent())
        .map(CatalogZone::name)
        .collect(Collectors.toSet());
  }

  private Stream<CatalogZone> present() {
    return catalog.orElse(Catalog.EMPTY).in(Stage.SERVED).zones().values().stream();
  }

  private boolean isThere() throws IOException, InterruptedException {
    return Files.exists(parts.files().file(ZoneSpec.CATALOG)) // named loads no journal alone
        && !parts.files().hasLostJournal(ZoneSpec.CATALOG)
        && named.awaitZones(Set.of(ZoneSpec.CATALOG)).isEmpty();
  }

  /** Changes which zones this member serves. */
  @FunctionalInterface
  interface Change {
    void run() throws IOException, BadConfiguration, InterruptedException;
  }

  /**
   * Makes a change. One that fails is logged, and what was served is served as before, until {@link
   * #makeUp}.
   */
  void attempt(Change change) {
    try {
      change.run();
    } catch (IOException | BadConfiguration | UncheckedIOException e) {
      isBehind = true;
      LOG.error("this member does not serve what it should: {}", e.getMessage());
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  /** Tries again what has failed, as on a full disk: nobody asks for it a second time. */
  synchronized void makeUp() {
    if (isBehind) {
      isBehind = false;
      attempt(() -> {
        look();
        refresh();
      });
    }
    // A full transfer may have begun just when its zone went.
    attempt(() -> parts.home().markers().keepOnly(named.plan().ids().keySet()));
  }

  /** The same at a leader, which serves what it has committed and not what its named has. */
  synchronized void makeUpLeading() {
    if (isBehind) {
      isBehind = false;
      attempt(this::refresh);
    }
  }

  /** The zones that this member has. */
  Catalog shown() {
    return shown;
  }

  /** Whether there is a zone that clients see. */
  boolean areAnyServed() {
    return !shown.in(Stage.SERVED).zones().isEmpty();
  }

  /** Whether this member has a catalog. */
  synchronized boolean hasCatalog() {
    return catalog.isPresent();
  }

  /** Serves what the catalog says now, if that is another than was read last. */
  synchronized void look() throws IOException, BadConfiguration, InterruptedException {
    Optional<SOARecord> head = parts.local().soa(ZoneSpec.CATALOG);
    if (head.isPresent() && !head.get().equals(readAt)) {
      boolean isServed = false;
      try {
        Catalog next = read();
        parts.home().hasCatalog();
        serve(next);
        parts.home().hasCatalog(); // a new incarnation may have begun meanwhile
        isServed = true;
      } finally {
        readAt = isServed ? readAt : null;
      }
    }
  }

  /** Whether a leader speaks of a zone that this member does not have, or has another of. */
  boolean isNews(CommitRequest request) {
    return request.zone().equals(ZoneSpec.CATALOG)
        || (!request.zoneId().isEmpty()
            && !request.zoneId().equals(named.plan().ids().get(request.zone())));
  }

  /** What was read last may not be there any more. */
  synchronized void forget() {
    readAt = null;
  }

  /** The catalog as named has it now. */
  synchronized Catalog read() throws IOException {
    return Catalog.read(records());
  }

  /** The same as it is in its zone. */
  synchronized List<Record> records() throws IOException {
    List<Record> records = parts.local().records(ZoneSpec.CATALOG);
    readAt = records.getFirst() instanceof SOARecord soa ? soa : null;
    return records;
  }

  /** The SOA record that the catalog had when it was read last. */
  synchronized SOARecord readAt() throws IOException {
    if (readAt == null) {
      throw new IOException("the catalog of zones has to be read again");
    }
    return readAt;
  }

  /** The leader is of a version without a catalog: the cluster file tells which zones there are. */
  synchronized void serveWishes() throws IOException, BadConfiguration, InterruptedException {
    if (catalog.isEmpty()) {
      followsWishes = true;
      put(wishes());
    }
  }

  private Catalog wishes() {
    return Catalog.of(
        ZonePlan.wished(parts.cluster().current()).values().stream()
            .map(spec -> spec.withId(parts.files().idOf(spec.zone()).orElse(ZoneSpec.FIRST)))
            .map(spec -> new CatalogZone(spec, Stage.SERVED))
            .toList());
  }

  /** The cluster file has changed, or a key of clients or members. */
  synchronized void refresh() throws IOException, BadConfiguration, InterruptedException {
    if (catalog.isPresent()) {
      serve(catalog.get());
    } else if (followsWishes) {
      serveWishes();
    } else {
      put(Catalog.EMPTY);
    }
  }

  /**
   * Makes this member's named the primary of all zones that clients may see.
   *
   * @param inSync who may have what was acknowledged until now
   * @param damaged zones of which named has not all that this member has confirmed
   * @return the zones that this member has to lead without
   */
  synchronized Map<Name, Lacking> lead(Set<MemberId> inSync, Set<Name> damaged)
      throws IOException, BadConfiguration, InterruptedException {
    look();
    if (!damaged.containsAll(follow.follower().damaged())) {
      throw new IOException("named has yet to pull the changes of a zone that has just come back");
    }
    if (catalog.isEmpty()) {
      catalog = Optional.of(firstCatalog());
    }
    lacking = Map.of();
    Catalog visible = catalog.get().in(Stage.SERVED);
    put(visible);
    Set<Name> lacks = new HashSet<>(damaged);
    lacks.addAll(saveWhatIsNotInTheFiles());
    saveWhatIsSlowToReplay();
    Set<Name> missing = named.become(ZoneRole.PRIMARY);
    if (missing.contains(ZoneSpec.CATALOG)) {
      throw new IOException("named does not load the catalog of zones");
    }
    Map<Name, Lacking> without = new HashMap<>();
    for (CatalogZone zone : visible.zones().values()) {
      whyNot(zone, missing, lacks)
          .ifPresent(why -> without.put(zone.name(), Lacking.of(zone, why, inSync)));
    }
    lacking = Copies.of(without);
    tellDesk(named.plan().zones(), visible);
    boolean hasAll = visible.specs().stream().allMatch(zone -> !isLacking(zone) || zone.isStatic());
    desk.ifPresent(d -> d.admit(hasAll && !isAnyGoing()));
    return lacking();
  }

  /**
   * With its role named changes to what is in its files. Where somebody has deleted a journal, or
   * put an older copy there, only its memory has all.
   *
   * @return those that it did not write
   */
  private Set<Name> saveWhatIsNotInTheFiles() throws IOException, InterruptedException {
    Set<Name> zones = named.plan().names();
    Map<Name, ZoneSerial> served = parts.server().serials(zones, SAVE_LIMIT);
    Set<Name> notSaved = new HashSet<>(zones);
    notSaved.removeIf(zone -> isInTheFiles(zone, Optional.ofNullable(served.get(zone))));
    long deadline = System.nanoTime() + SAVE_LIMIT.toNanos();
    if (notSaved.contains(ZoneSpec.CATALOG) && !isSaved(ZoneSpec.CATALOG, deadline)) {
      throw new IOException("the files of the catalog of zones are older than what named has");
    }
    notSaved.remove(ZoneSpec.CATALOG);
    for (Name zone : List.copyOf(notSaved)) {
      if (isSaved(zone, deadline)) {
        notSaved.remove(zone);
      }
    }
    return notSaved;
  }

  /** After one that fails it does without: the others would fail, too. */
  private void saveWhatIsSlowToReplay() throws InterruptedException {
    ZoneWriter writer = new ZoneWriter(parts.server(), parts.files());
    try {
      for (Name zone : named.plan().names()) {
        if (parts.files().loadTimes().isSlowToReplay(zone) && named.error(zone).isEmpty()) {
          writer.write(zone, SAVE_LIMIT);
        }
      }
    } catch (IOException e) {
      LOG.warn("named has to replay journals with long records: {}", e.getMessage());
    }
  }

  private boolean isInTheFiles(Name zone, Optional<ZoneSerial> served) {
    try {
      return served.isPresent()
          ? parts.files().haveAll(zone, served.get())
          : !parts.files().hasLostJournal(zone);
    } catch (IOException e) {
      LOG.error("zone {}: its files cannot be read: {}", zone, e.toString());
      return false;
    }
  }

  /** Each may take half of the time that is left, so that there is some for the next. */
  private boolean isSaved(Name zone, long deadline) throws InterruptedException {
    LOG.warn("zone {}: its files are older than what named has, which writes them anew", zone);
    Duration within = Duration.ofNanos((deadline - System.nanoTime()) / 2);
    try {
      new ZoneWriter(parts.server(), parts.files()).write(zone, within);
      return true;
    } catch (IOException e) {
      LOG.error("zone {}: named does not write it: {}", zone, e.getMessage());
      return false;
    }
  }

  private Optional<String> whyNot(CatalogZone zone, Set<Name> missing, Set<Name> damaged)
      throws IOException, InterruptedException {
    if (missing.contains(zone.name())) {
      return Optional.of(named.error(zone.name()).orElse("named does not load it"));
    }
    if (zone.lost().isPresent()) {
      ZoneSerial serial = new ZoneSerial(parts.local().soa(zone.name()).orElseThrow().getSerial());
      if (!zone.isWholeAt(parts.home().id(), serial)) {
        return Optional.of("its copy may lack updates");
      }
    }
    return damaged.contains(zone.name())
        ? Optional.of("named lacks updates that this member has")
        : Optional.empty();
  }

  /**
   * Goes on leading without the zones whose serial named does not raise.
   *
   * @param inSync who has what was acknowledged until now
   */
  synchronized void doWithoutRefused(Supplier<Set<MemberId>> inSync) {
    Map<Name, Lacking> without = new HashMap<>(lacking);
    for (Name name : desk.orElseThrow().giveUpRefused()) {
      CatalogZone zone = shown.zone(name).orElseThrow();
      String why = "named refuses to raise its serial";
      without.put(name, Lacking.of(zone, why, inSync.get()));
      LOG.error("it leads without {}: {}", name, why);
    }
    lacking = Copies.of(without);
  }

  /**
   * Whether its catalog has a zone as gone, which members that do not know that would serve again.
   */
  synchronized boolean isAnyGoing() {
    return !catalog.orElse(Catalog.EMPTY).in(Stage.GONE).zones().isEmpty();
  }

  /** The zones that this member leads without. */
  Map<Name, Lacking> lacking() {
    Map<Name, Lacking> now = new HashMap<>(lacking);
    Map<Name, String> ids = named.plan().ids();
    now.entrySet().removeIf(zone -> !zone.getValue().id().equals(ids.get(zone.getKey())));
    return now;
  }

  private boolean isLacking(ZoneSpec zone) {
    Lacking one = lacking.get(zone.zone());
    return one != null && one.id().equals(zone.id());
  }

  /**
   * The zones that this member leads without, while it is not in the catalog who may have their
   * last state. Each copy of a static one is the last.
   */
  synchronized List<CatalogZone> lost(Catalog now, long epoch) {
    return now.in(Stage.SERVED).zones().values().stream()
        .filter(zone -> isLacking(zone.spec()) && !zone.spec().isStatic())
        .filter(zone -> zone.lost().isEmpty())
        .map(zone -> zone.lost(new CatalogZone.Lost(epoch, lacking.get(zone.name()).lastHeldBy())))
        .toList();
  }

  /** The zones that leaders before had to do without, and this one does not. */
  synchronized List<CatalogZone> found(Catalog now) {
    return now.in(Stage.SERVED).zones().values().stream()
        .filter(zone -> zone.lost().isPresent() && !isLacking(zone.spec()))
        .map(CatalogZone::found)
        .toList();
  }

  /** The zones of which there is data: a cluster of a version without a catalog has some. */
  private Catalog firstCatalog() throws IOException, InterruptedException {
    List<CatalogZone> zones = new ArrayList<>();
    for (CatalogZone zone : wishes().zones().values()) {
      if (parts.files().idOf(zone.name()).isPresent()) {
        zones.add(parts.local().isSigned(zone.name()) ? withItsOwnSerial(zone) : zone);
      }
    }
    Catalog first = Catalog.of(zones);
    Path file = Files.createTempFile(parts.settings().run(), "catalog", ".zone");
    try {
      Files.writeString(file, first.firstFile());
      parts.files().seed(ZoneSpec.CATALOG, file);
      parts.files().force();
    } finally {
      Files.delete(file);
    }
    parts.home().hasCatalog();
    LOG.info("the catalog of zones begins with {}", first.names());
    return first;
  }

  /** Nobody could have changed it since it was signed. */
  private CatalogZone withItsOwnSerial(CatalogZone zone) throws IOException, InterruptedException {
    SOARecord soa = parts.local().soa(zone.name()).orElseThrow();
    ZoneSerials fixed = new ZoneSerials.Fixed(new ZoneSerial(soa.getSerial()));
    return zone.with(zone.spec().withSerials(fixed));
  }

  /**
   * Serves what a catalog says.
   *
   * @return the zones that named, as a primary, cannot load
   */
  synchronized Set<Name> serve(Catalog next)
      throws IOException, BadConfiguration, InterruptedException {
    Catalog before = catalog.orElse(Catalog.EMPTY);
    catalog = Optional.of(next);
    Catalog visible =
        Catalog.of(next.zones().values().stream().filter(z -> served.contains(z.stage())).toList());
    follow.follower().catalogHas(next.ids());
    Set<Name> missing = put(visible);
    Map<Name, String> all = new HashMap<>(next.ids());
    all.put(ZoneSpec.CATALOG, ZoneSpec.FIRST);
    try {
      parts.files().quarantineAllBut(all, next.last().keySet(), unwritten(before, next));
    } catch (IOException e) { // no zone gets their ids again, so they are in nobody's way
      LOG.error("files of zones that are gone stay where they are: {}", e.toString());
    }
    return missing;
  }

  /**
   * The zones to which no client could write: signed elsewhere, or given up before they were
   * served.
   */
  private static Map<Name, String> unwritten(Catalog before, Catalog next) {
    return before.zones().values().stream()
        .filter(zone ->
            zone.spec().isStatic()
                || (zone.stage() == Stage.NEW && !next.last().containsKey(zone.name())))
        .collect(Collectors.toMap(CatalogZone::name, zone -> zone.spec().id()));
  }

  /**
   * The committers know a zone before named has it, and followers forget what another zone of the
   * same name was before.
   */
  private Set<Name> put(Catalog visible)
      throws IOException, BadConfiguration, InterruptedException {
    ZonePlan before = named.plan();
    ZonePlan next = parts.plan(visible, parts.cluster().current());
    tellDesk(next.zones(), visible);
    follow.follower().beingMade(visible.in(Stage.NEW).names());
    if (named.serves(next)) {
      shown = visible;
      return Set.of();
    }
    Set<Name> missing;
    follow.zones(next.idsThatReplaceNoneOf(before));
    Set<Name> unmarked = unmark(before, next);
    try {
      missing = named.serve(next);
    } catch (IOException | BadConfiguration e) {
      for (Name zone : unmarked) {
        parts.home().markers().set(zone);
      }
      follow.zones(before.ids());
      // What goes stays gone, though named has it still: its updates would go with it.
      tellDesk(before.zonesAlsoIn(next), shown);
      throw e;
    }
    shown = visible;
    parts.clientKeys().areFor(visible);
    follow.zones(next.ids());
    named.prepareOtherRole();
    return missing;
  }

  /**
   * Takes the marks of full transfers from zones that go. Before named has the next: one of the
   * same name may get a mark of its own at once.
   */
  private Set<Name> unmark(ZonePlan before, ZonePlan next) throws IOException {
    Set<Name> unmarked = new HashSet<>();
    for (Map.Entry<Name, String> zone : before.ids().entrySet()) {
      boolean goes = !zone.getValue().equals(next.ids().get(zone.getKey()));
      if (goes && parts.home().markers().isSet(zone.getKey())) {
        parts.home().markers().remove(zone.getKey());
        unmarked.add(zone.getKey());
      }
    }
    return unmarked;
  }

  /**
   * Nobody waits for a zone that this member leads without. One that is found again is shown to
   * clients when that is in the catalog: else the next leader would take an older copy for as good.
   */
  private void tellDesk(List<ZoneSpec> zones, Catalog visible) {
    List<ZoneSpec> led = zones.stream().filter(zone -> !isLacking(zone)).toList();
    Set<Name> unseen =
        visible.zones().values().stream()
            .filter(zone -> isLacking(zone.spec()) || zone.lost().isPresent())
            .map(CatalogZone::name)
            .collect(Collectors.toSet());
    desk.ifPresent(d -> d.zones(led, visible.in(Stage.NEW).names(), unseen));
  }
}
