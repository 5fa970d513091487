package dev.zonekeeper.cluster.catalog;

import dev.zonekeeper.cluster.catalog.CatalogZone.Stage;
import dev.zonekeeper.core.ZoneSerial;
import dev.zonekeeper.core.ZoneSerials;
import dev.zonekeeper.dns.Copies;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.xbill.DNS.Name;
import org.xbill.DNS.Record;

/**
 * The zones of the cluster at one moment.
 *
 * @param zones by name
 * @param last a serial that no serial of a removed zone came after, while a new zone of that name
 *     could fall behind it
 */
public record Catalog(Map<Name, CatalogZone> zones, Map<Name, ZoneSerial> last) {
  /** Without any zone. */
  public static final Catalog EMPTY = new Catalog(Map.of(), Map.of());

  /** Takes copies. */
  public Catalog {
    zones = Copies.of(zones);
    last = Copies.of(last);
  }

  /** Of these zones. */
  public static Catalog of(Collection<CatalogZone> zones) {
    return EMPTY.with(zones);
  }

  /** Reads the records of the catalog's zone. What it does not know it leaves out. */
  public static Catalog read(List<Record> records) {
    return new Catalog(Map.of(), CatalogRecords.readLast(records))
        .with(CatalogRecords.read(records));
  }

  /** What the catalog's zone begins as, in master file form. */
  public String firstFile() {
    return CatalogRecords.file(zones.values());
  }

  /** This with these in the place of those of the same name. */
  public Catalog with(Collection<CatalogZone> others) {
    Map<Name, CatalogZone> next = new HashMap<>(zones);
    others.forEach(zone -> next.put(zone.name(), zone));
    return new Catalog(next, last);
  }

  /** This with those of these names in another stage. */
  public Catalog with(Stage stage, Set<Name> names) {
    return with(names.stream().map(name -> zones.get(name).in(stage)).toList());
  }

  /** This with those zones kept, and no others: see {@link CatalogZone#keptAt}. */
  public Catalog keeping(Map<Name, Integer> revisions) {
    List<CatalogZone> next = new ArrayList<>();
    zones.forEach((name, zone) -> {
      Integer revision = revisions.get(name);
      next.add(zone.kept(revision == null ? OptionalInt.empty() : OptionalInt.of(revision)));
    });
    return with(next);
  }

  /** The zones that stay though the cluster file lacks them: see {@link CatalogZone#keptAt}. */
  public Map<Name, Integer> kept() {
    Map<Name, Integer> revisions = new HashMap<>();
    zones.forEach((name, zone) -> zone.keptAt().ifPresent(at -> revisions.put(name, at)));
    return revisions;
  }

  /** This without those of these names. */
  public Catalog without(Set<Name> names) {
    return where(zone -> !names.contains(zone.name()));
  }

  /**
   * Only what is served. Of zones that are gone, their last serials remain: foreign secondaries may
   * have them yet.
   *
   * @param epoch that the cluster is in
   */
  public Catalog settled(long epoch) {
    Map<Name, ZoneSerial> next = new HashMap<>(last);
    in(Stage.GONE).specs().forEach(zone -> next.put(zone.zone(), zone.serials().lastIn(epoch)));
    // A serial in the upper half is behind the plain ones, but not behind what a seed may bring.
    long first = ZoneSerial.firstOf(epoch).value();
    next.values()
        .removeIf(
            serial -> serial.value() < first && ZoneSerials.Counted.PLAIN.comeAfter(serial, epoch));
    return new Catalog(in(Stage.SERVED).zones, next);
  }

  /** Only those in that stage. */
  public Catalog in(Stage stage) {
    return where(zone -> zone.stage() == stage);
  }

  private Catalog where(Predicate<CatalogZone> condition) {
    return new Catalog(Map.of(), last).with(zones.values().stream().filter(condition).toList());
  }

  /** The names of the zones. */
  public Set<Name> names() {
    return zones.keySet();
  }

  /** The zones as named is to have them. */
  public List<ZoneSpec> specs() {
    return zones.values().stream().map(CatalogZone::spec).toList();
  }

  /** The id of each zone. */
  public Map<Name, String> ids() {
    return specs().stream().collect(Collectors.toMap(ZoneSpec::zone, ZoneSpec::id));
  }

  /** The zone of that name. */
  public Optional<CatalogZone> zone(Name name) {
    return Optional.ofNullable(zones.get(name));
  }

  /** Records to take out of the catalog's zone, and to add. */
  public record Change(Set<Record> removed, Set<Record> added) {}

  /** Changes that each fit into a message. */
  private static final class Parts {
    /** Of octets; a message has 65,535. */
    private static final int FULL = 50_000;

    private final List<Change> changes = new ArrayList<>();
    private int size = FULL;

    void add(Stream<Record> removed, Stream<Record> added) {
      if (size >= FULL) {
        changes.add(new Change(new HashSet<>(), new HashSet<>()));
        size = 0;
      }
      removed.peek(this::count).forEach(changes.getLast().removed::add);
      added.peek(this::count).forEach(changes.getLast().added::add);
    }

    private void count(Record record) {
      size += record.toWireCanonical().length;
    }
  }

  /**
   * What leads from this one to the next, in parts that each fit into a message. What a zone is
   * changes at once; its rights may change one after the other, the new ones before the old ones.
   */
  public List<Change> changesTo(Catalog next) {
    Set<Name> names = new HashSet<>();
    for (Catalog each : List.of(this, next)) {
      names.addAll(each.zones.keySet());
      names.addAll(each.last.keySet());
    }
    names.removeIf(name ->
        zone(name).equals(next.zone(name)) && Objects.equals(last.get(name), next.last.get(name)));
    Parts parts = new Parts();
    for (Name name : names) {
      Set<Record> added = next.records(name);
      Set<Record> removed = records(name);
      Set<Record> kept = new HashSet<>(added);
      kept.retainAll(removed);
      added.removeAll(kept);
      removed.removeAll(kept);
      Predicate<Record> isRight = CatalogRecords::isRight;
      if (next.zone(name).isEmpty()) {
        removed.stream().filter(isRight).forEach(r -> parts.add(Stream.of(r), Stream.empty()));
        removed.removeIf(isRight); // without its zone nobody would find it
      }
      if (!removed.stream().allMatch(isRight) || !added.stream().allMatch(isRight)) {
        parts.add(
            removed.stream().filter(isRight.negate()), added.stream().filter(isRight.negate()));
      }
      added.stream().filter(isRight).forEach(r -> parts.add(Stream.empty(), Stream.of(r)));
      removed.stream().filter(isRight).forEach(r -> parts.add(Stream.of(r), Stream.empty()));
    }
    return parts.changes;
  }

  /**
   * What makes the records that this was read from those that {@link #changesTo} counts on. Rights
   * are numbered, and a leader that died between two parts of a change has left gaps; last serials
   * had other names in earlier versions.
   */
  public List<Change> repairsOf(List<Record> read) {
    Set<Record> missing = new HashSet<>();
    zones.values().forEach(zone -> missing.addAll(CatalogRecords.of(zone)));
    missing.removeIf(record -> !CatalogRecords.isRight(record));
    last.forEach((zone, serial) -> missing.add(CatalogRecords.ofLast(zone, serial)));
    List<Record> stray = new ArrayList<>();
    for (Record record : read) {
      if ((CatalogRecords.isRight(record) || CatalogRecords.isLast(record))
          && !missing.remove(record)) {
        stray.add(record);
      }
    }
    Parts parts = new Parts();
    missing.forEach(r -> parts.add(Stream.empty(), Stream.of(r)));
    stray.forEach(r -> parts.add(Stream.of(r), Stream.empty()));
    return parts.changes;
  }

  private Set<Record> records(Name name) {
    Set<Record> records = new HashSet<>(zone(name).map(CatalogRecords::of).orElse(Set.of()));
    if (last.containsKey(name)) {
      records.add(CatalogRecords.ofLast(name, last.get(name)));
    }
    return records;
  }
}
