package dev.zonekeeper.operator.cluster;

import dev.zonekeeper.cluster.config.Additions;
import dev.zonekeeper.cluster.config.ClusterFile;
import dev.zonekeeper.cluster.config.ConfigException;
import dev.zonekeeper.dns.TsigKey;
import dev.zonekeeper.kubernetes.AddedObjects;
import dev.zonekeeper.kubernetes.Api;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.BiPredicate;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.xbill.DNS.Name;

/**
 * What a cluster is asked for by resources: zones, and keys with their rights. It goes where
 * commands write what they add, so it holds beside the chart's values, and members follow it while
 * they run. Changes that come together are one request.
 */
public final class ClusterWishes {
  /** The key with which the operator changes zones. */
  private static final Name OPERATOR = Name.fromConstantString("zonekeeper-operator.");

  private static final String ALL = "zonesub ANY";

  /** So long nobody is asked whether somebody else has changed it. */
  private static final Duration FRESH = Duration.ofSeconds(30);

  /** That of a zone that a resource has asked for; commands make shorter ones. */
  private static final Pattern RESOURCE = Pattern.compile("[0-9a-f]{32}");

  /** The same for the file of a key. */
  private static final Pattern KEY_FILE = Pattern.compile(".*[.][0-9a-f]{16}[.]key");

  private final AddedObjects objects;
  private final Supplier<List<Name>> zonesOfFile;
  private final Supplier<List<Wanted>> declared;
  private final Runnable changedByOthers;
  private final SecureRandom random = new SecureRandom();
  private final Deque<Request> waiting = new ConcurrentLinkedDeque<>();
  private final ReentrantLock turn = new ReentrantLock();
  private volatile Additions known;
  private volatile long readAt;
  private volatile Optional<TsigKey> key = Optional.empty();

  private static final class Request {
    private final UnaryOperator<Additions> edit;
    private boolean isDone;

    Request(UnaryOperator<Additions> edit) {
      this.edit = edit;
    }
  }

  /**
   * A zone that a resource asks for.
   *
   * @param id the resource's, 32 hexadecimal digits
   * @param namespace the resource's
   * @param told foreign secondaries that hear of each change
   */
  public record Wanted(Name zone, String id, String namespace, List<InetSocketAddress> told) {}

  /** Whose a zone is. */
  public enum Owner {
    /** It is not there. */
    NOBODY,
    /** The resource that asks has made it. */
    THIS,
    /** Another resource has made it. */
    ANOTHER,
    /** The cluster's own values or a command. */
    CLUSTER
  }

  /**
   * Asks nothing yet.
   *
   * @param zonesOfFile the zones that the cluster file has by itself
   * @param declared all zones of the cluster that resources ask for: those that are to be there
   *     again if the list was deleted
   * @param changedByOthers is told when the list is found to be another than it was left, as after
   *     a command or from a backup; must not block
   */
  public ClusterWishes(
      Api api,
      String namespace,
      String cluster,
      Supplier<List<Name>> zonesOfFile,
      Supplier<List<Wanted>> declared,
      Runnable changedByOthers) {
    this.changedByOthers = changedByOthers;
    this.objects = new AddedObjects(api, namespace, cluster, this::remembered);
    this.zonesOfFile = zonesOfFile;
    this.declared = declared;
  }

  private Additions remembered() {
    Additions last = known;
    if (last != null) {
      return last;
    }
    List<Name> ofFile = zonesOfFile.get();
    return new Additions(
        declared.get().stream()
            .map(one -> ofFile.contains(one.zone) ? whichever(one) : made(one))
            .toList(),
        List.of());
  }

  /** Of one that the values have no id is said: it goes on when they have it no more. */
  private ClusterFile.Zone whichever(Wanted wanted) {
    return new ClusterFile.Zone(wanted.zone, Optional.of(objects.emptyZone()), wanted.told);
  }

  private ClusterFile.Zone made(Wanted wanted) {
    return new ClusterFile.Zone(
        Optional.of(wanted.id),
        wanted.zone,
        Optional.of(objects.emptyZone()),
        wanted.told,
        Optional.of(wanted.namespace));
  }

  /** Whose the zone is, for a resource with this id. */
  public Owner owner(Name zone, String id) throws IOException, ConfigException {
    Optional<ClusterFile.Zone> there = added(zone);
    if (there.isEmpty()) {
      return zonesOfFile.get().contains(zone) ? Owner.CLUSTER : Owner.NOBODY;
    }
    String has = there.get().id().orElse("");
    return has.equals(id) ? Owner.THIS : isOfResource(has) ? Owner.ANOTHER : Owner.CLUSTER;
  }

  private Optional<ClusterFile.Zone> added(Name zone) throws IOException, ConfigException {
    return now().zones().stream().filter(named(zone)).findFirst();
  }

  /** Whether an id is one that zones have which were made for resources. */
  public static boolean isOfResource(String id) {
    return RESOURCE.matcher(id).matches();
  }

  /** The id of the resource that a zone was made for; empty: of none. */
  public Optional<String> idOf(Name zone) throws IOException, ConfigException {
    return added(zone).flatMap(ClusterFile.Zone::id).filter(ClusterWishes::isOfResource);
  }

  /** The namespace for which a zone is there; empty: that is not said. */
  public Optional<String> namespaceOf(Name zone) throws IOException, ConfigException {
    return added(zone).flatMap(ClusterFile.Zone::owner);
  }

  /** Those of all zones that are asked for here. */
  public Map<Name, String> ids() throws IOException, ConfigException {
    Map<Name, String> ids = new HashMap<>();
    now().zones().forEach(zone -> zone.id().ifPresent(id -> ids.put(zone.name(), id)));
    return ids;
  }

  /** The ids of the resources that zones above this name were made for. */
  public List<String> idsAbove(Name zone) throws IOException, ConfigException {
    return now().zones().stream()
        .filter(other -> zone.subdomain(other.name()))
        .flatMap(other -> other.id().stream())
        .filter(ClusterWishes::isOfResource)
        .toList();
  }

  /** All that are asked for, by anybody. */
  public Set<Name> zones() throws IOException, ConfigException {
    return Stream.concat(
            zonesOfFile.get().stream(), now().zones().stream().map(ClusterFile.Zone::name))
        .collect(Collectors.toSet());
  }

  /** The zones that are the cluster's own: of its values, or added by command. */
  public List<Name> ownZones() throws IOException, ConfigException {
    return Stream.concat(
            zonesOfFile.get().stream(),
            now().zones().stream()
                .filter(zone -> !isOfResource(zone.id().orElse("")))
                .map(ClusterFile.Zone::name))
        .distinct()
        .toList();
  }

  /** What was asked for, by anybody, a moment ago. */
  private Additions now() throws IOException, ConfigException {
    if (isStale()) {
      turn.lock(); // else a change that is made meanwhile would be forgotten
      try {
        if (isStale()) {
          Additions _ = found(objects.read());
        }
      } finally {
        turn.unlock();
      }
    }
    return known;
  }

  private boolean isStale() {
    return known == null || System.nanoTime() - readAt > FRESH.toNanos();
  }

  /** Finds out whether somebody else has changed the list, unless that is known of a moment ago. */
  public void look() throws IOException, ConfigException {
    Additions _ = now();
  }

  /** Who is told finds what was read: it is known before. */
  private Additions found(Additions now) {
    Additions before = known;
    keep(now);
    if (before != null && !before.equals(now)) {
      changedByOthers.run();
    }
    return now;
  }

  private void keep(Additions now) {
    known = now;
    readAt = System.nanoTime();
  }

  private void change(UnaryOperator<Additions> edit) throws IOException, ConfigException {
    Additions now = now();
    if (!edit.apply(now).equals(now)) {
      request(edit);
    }
  }

  /** Also if it seems to be so: what is to be gone must not be left by a glance at what was. */
  private void request(UnaryOperator<Additions> edit) throws IOException, ConfigException {
    Request mine = new Request(edit);
    waiting.add(mine);
    try {
      turn.lockInterruptibly();
    } catch (InterruptedException stopped) {
      Thread.currentThread().interrupt();
      throw new InterruptedIOException("interrupted");
    }
    try {
      if (!mine.isDone) {
        carryOut(mine);
      }
    } finally {
      turn.unlock();
    }
  }

  private void carryOut(Request mine) throws IOException, ConfigException {
    List<Request> all = new ArrayList<>();
    for (Request one = waiting.poll(); one != null; one = waiting.poll()) {
      all.add(one);
    }
    boolean isDone = false;
    try {
      keep(
          objects.edit(now -> {
            Additions next = found(now);
            for (Request one : all) {
              next = one.edit.apply(next);
            }
            return next;
          }));
      isDone = true;
    } finally {
      if (isDone) {
        all.forEach(one -> one.isDone = true);
      } else {
        all.remove(mine);
        waiting.addAll(all); // each tries by itself, and hears for itself why not
      }
    }
  }

  /** The key that may change and transfer the zones that were asked for here. */
  public TsigKey key() throws IOException, ConfigException {
    Optional<TsigKey> there = key;
    if (there.isEmpty()) {
      turn.lock();
      try {
        there = readKey();
        if (there.isEmpty()) {
          there = Optional.of(TsigKey.generate(OPERATOR.toString(), random));
          ownKey(objects.keepKey(there.get(), newId()));
        }
        key = there;
      } finally {
        turn.unlock();
      }
    }
    return there.get();
  }

  private Optional<TsigKey> readKey() throws IOException, ConfigException {
    Additions _ = found(objects.read());
    Optional<Path> file = named(known, OPERATOR).flatMap(Additions.Key::file);
    Optional<TsigKey> there = file.isPresent() ? objects.key(file.get()) : Optional.empty();
    if (there.isEmpty() && objects.fileOf(OPERATOR).isPresent()) {
      file = objects.fileOf(OPERATOR);
      there = objects.key(file.orElseThrow());
      ownKey(file.orElseThrow());
    }
    return there;
  }

  private void ownKey(Path file) throws IOException, ConfigException {
    keep(
        objects.edit(now -> {
          Additions next =
              withKey(found(now), new Additions.Key(OPERATOR, Optional.of(file), List.of(), false));
          for (Wanted zone : declared.get()) {
            next =
                next.zones().stream().anyMatch(named(zone.zone))
                    ? withOwnRight(next, zone.zone)
                    : next;
          }
          return next;
        }));
  }

  /** The key may have been taken away, or another one be in its place. */
  public void forgetKey() {
    key = Optional.empty();
    readAt = System.nanoTime() - FRESH.toNanos() - 1;
  }

  private String newId() {
    return HexFormat.of().toHexDigits(random.nextLong());
  }

  /**
   * Asks for a zone, and for the operator's right to change it. One that is the cluster's own stays
   * what it is.
   */
  public void zone(Wanted wanted) throws IOException, ConfigException {
    zone(wanted, added(wanted.zone).isEmpty() && zonesOfFile.get().contains(wanted.zone));
  }

  private void zone(Wanted wanted, boolean isOwn) throws IOException, ConfigException {
    TsigKey _ = key();
    Name zone = wanted.zone;
    change(now -> {
      List<ClusterFile.Zone> zones = new ArrayList<>(now.zones());
      Optional<ClusterFile.Zone> there = zones.stream().filter(named(zone)).findFirst();
      if (there.isEmpty()) {
        zones.add(isOwn ? whichever(wanted) : made(wanted));
      } else if (there.get().id().equals(Optional.of(wanted.id))) {
        zones.set(zones.indexOf(there.get()), made(wanted));
      }
      return withOwnRight(new Additions(zones, now.keys()), zone);
    });
  }

  /** Asks for whichever zone of that name the cluster has: it is its own from then on. */
  public void ownZone(Wanted wanted) throws IOException, ConfigException {
    zone(wanted, true);
  }

  /** The same in the place of one with that id: it is not known which of the two is served. */
  public void ownZoneInstead(Wanted wanted) throws IOException, ConfigException {
    Name zone = wanted.zone;
    request(now ->
        new Additions(
            now.zones().stream()
                .map(one ->
                    one.name().equals(zone) && one.id().equals(Optional.of(wanted.id))
                        ? whichever(wanted)
                        : one)
                .toList(),
            now.keys()));
  }

  /**
   * Takes the wishes for zones back, and all rights to them: the next who has a zone of such a name
   * is somebody else. One that the values have stays, and so do rights that no resource has given.
   *
   * @param ids of the resources that have made them; a zone with another one stays
   */
  public void withoutZones(Map<Name, String> ids) throws IOException, ConfigException {
    List<Name> ofFile = zonesOfFile.get();
    request(now -> {
      Set<Name> gone =
          now.zones().stream()
              .filter(one -> one.id().filter(id -> id.equals(ids.get(one.name()))).isPresent())
              .map(ClusterFile.Zone::name)
              .collect(Collectors.toSet());
      Set<Name> goneForAll = new HashSet<>(gone);
      ofFile.forEach(goneForAll::remove);
      return new Additions(
          now.zones().stream().filter(one -> !gone.contains(one.name())).toList(),
          now.keys().stream()
              .map(key -> without(key, isMadeHere(key) ? gone : goneForAll))
              .toList());
    });
  }

  /** Who may transfer and has no zone may transfer all: that must not come of it. */
  private static Additions.Key without(Additions.Key key, Set<Name> zones) {
    List<ClusterFile.Grant> left =
        key.grants().stream().filter(grant -> !zones.contains(grant.zone())).toList();
    boolean isLost = left.isEmpty() && !key.grants().isEmpty();
    return new Additions.Key(key.name(), key.file(), left, key.transfer() && !isLost);
  }

  private static Predicate<ClusterFile.Zone> named(Name zone) {
    return one -> one.name().equals(zone);
  }

  private static Additions withOwnRight(Additions now, Name zone) {
    Optional<Additions.Key> own = named(now, OPERATOR);
    ClusterFile.Grant all = new ClusterFile.Grant(zone, ALL);
    if (own.isEmpty() || own.get().grants().contains(all)) {
      return now;
    }
    List<ClusterFile.Grant> grants = new ArrayList<>(own.get().grants());
    grants.add(all);
    return withKey(now, new Additions.Key(OPERATOR, own.get().file(), grants, true));
  }

  /**
   * Asks for a key of clients.
   *
   * @throws ConfigException the cluster cannot keep it
   */
  public void clientKey(TsigKey secret, List<ClusterFile.Grant> grants, boolean transfer)
      throws IOException, ConfigException {
    Path file = kept(secret);
    change(now -> {
      // A zone may have gone since somebody looked, and the next of its name is another's.
      List<ClusterFile.Grant> left =
          grants.stream()
              .filter(grant -> now.zones().stream().anyMatch(named(grant.zone())))
              .toList();
      if (named(now, secret.name()).filter(other -> !isMadeHere(other)).isPresent()) {
        return now; // a command has added it just now
      }
      return withKey(
          now,
          new Additions.Key(secret.name(), Optional.of(file), left, transfer && !left.isEmpty()));
    });
  }

  private Path kept(TsigKey secret) throws IOException, ConfigException {
    Optional<Path> there = named(now(), secret.name()).flatMap(Additions.Key::file);
    if (there.isEmpty()) {
      there = objects.fileOf(secret.name());
    }
    boolean isSame = there.isPresent() && objects.key(there.get()).equals(Optional.of(secret));
    return isSame ? there.get() : objects.keepKey(secret, newId());
  }

  /** Asks for a key that may transfer every zone of the cluster, and change none. */
  public void secondaryKey(TsigKey secret) throws IOException, ConfigException {
    Additions.Key key =
        new Additions.Key(secret.name(), Optional.of(kept(secret)), List.of(), true);
    change(now -> withKey(now, key));
  }

  /** A key of clients that was made, whether it is asked for now or not. */
  public Optional<TsigKey> clientKey(Name name) throws IOException, ConfigException {
    Optional<Path> file = named(now(), name).flatMap(Additions.Key::file);
    if (file.isEmpty()) {
      file = objects.fileOf(name);
    }
    return file.filter(ClusterWishes::isMadeHere).isPresent()
        ? objects.key(file.get())
        : Optional.empty();
  }

  /**
   * Takes rights from the keys of resources, also of those that went without a word.
   *
   * @param may whether a namespace may change a zone
   */
  public void onlyRightsThat(BiPredicate<String, Name> may) throws IOException, ConfigException {
    change(now ->
        new Additions(now.zones(), now.keys().stream().map(key -> within(key, may)).toList()));
  }

  private static Additions.Key within(Additions.Key key, BiPredicate<String, Name> may) {
    if (!isMadeHere(key) || key.name().equals(OPERATOR)) {
      return key;
    }
    String namespace = key.name().getLabelString(key.name().labels() - 2);
    Additions.Key left = key;
    for (ClusterFile.Grant grant : key.grants()) {
      left = may.test(namespace, grant.zone()) ? left : without(left, Set.of(grant.zone()));
    }
    return left;
  }

  /** The keys that are asked for, by anybody. */
  public List<Additions.Key> keys() throws IOException, ConfigException {
    return now().keys();
  }

  /** Whether it was made here, and not by a command or by the chart. */
  public static boolean isMadeHere(Additions.Key key) {
    return key.file().filter(ClusterWishes::isMadeHere).isPresent();
  }

  private static boolean isMadeHere(Path file) {
    return KEY_FILE.matcher(file.toString()).matches();
  }

  /** Has a key of clients refused from now on. */
  public void withoutClientKey(Name name) throws IOException, ConfigException {
    request(now ->
        new Additions(
            now.zones(), now.keys().stream().filter(key -> !key.name().equals(name)).toList()));
    Optional<Path> left = objects.fileOf(name);
    if (left.isPresent()) {
      objects.discardKey(left.get());
    }
  }

  private static Optional<Additions.Key> named(Additions now, Name name) {
    return now.keys().stream().filter(key -> key.name().equals(name)).findFirst();
  }

  private static Additions withKey(Additions now, Additions.Key key) {
    List<Additions.Key> keys = new ArrayList<>(now.keys());
    Optional<Additions.Key> there = named(now, key.name());
    if (there.isPresent()) {
      keys.set(keys.indexOf(there.get()), key);
    } else {
      keys.add(key);
    }
    return new Additions(now.zones(), keys);
  }
}
