package dev.zonekeeper.cluster.catalog;

import static org.assertj.core.api.Assertions.assertThat;

import dev.zonekeeper.cluster.catalog.CatalogZone.Stage;
import dev.zonekeeper.core.MemberId;
import dev.zonekeeper.core.ZoneSerial;
import dev.zonekeeper.core.ZoneSerials;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.xbill.DNS.Name;
import org.xbill.DNS.Record;

/** What a leader writes is what the next one reads. */
class CatalogTest {
  private static final Name ORG = Name.fromConstantString("example.org.");
  private static final Name NET = Name.fromConstantString("example.net.");
  private static final Name COM = Name.fromConstantString("example.com.");
  private static final long EPOCH = 7;

  private static CatalogZone zone(Name name, int base, Stage stage) {
    return zone(name, new ZoneSerials.Counted(base), stage);
  }

  private static CatalogZone zone(Name name, ZoneSerials serials, Stage stage) {
    Grant grant = new Grant(Name.fromConstantString("key."), "zonesub ANY");
    ZoneSpec spec = new ZoneSpec(name, List.of(grant), List.of()).withId(name.getLabelString(1));
    return new CatalogZone(spec.withSerials(serials), stage);
  }

  private static Catalog written(Catalog... steps) {
    Set<Record> records = new HashSet<>();
    Catalog before = Catalog.EMPTY;
    for (Catalog next : steps) {
      for (Catalog.Change change : before.changesTo(next)) {
        records.removeAll(change.removed());
        records.addAll(change.added());
      }
      before = next;
    }
    return Catalog.read(new ArrayList<>(records));
  }

  @Test
  void aZoneIsReadWithTheSerialsThatItWasMadeWith() {
    ZoneSerials signed = new ZoneSerials.Fixed(new ZoneSerial(4294967290L));
    Catalog catalog =
        Catalog.of(
            List.of(
                zone(ORG, 30916, Stage.SERVED),
                zone(NET, 0, Stage.SERVED),
                zone(COM, signed, Stage.SERVED)));

    assertThat(written(catalog)).isEqualTo(catalog);
  }

  @Test
  void aZoneThatALeaderDoesWithoutIsReadWithThoseWhoMayHaveIt() {
    Catalog served = Catalog.of(List.of(zone(ORG, 0, Stage.SERVED)));
    Set<MemberId> holders = Set.of(new MemberId("a", "1f"), new MemberId("b", "2e"));
    Catalog lost =
        served.with(List.of(served.zones().get(ORG).lost(new CatalogZone.Lost(EPOCH, holders))));

    assertThat(written(served, lost)).isEqualTo(lost);
    assertThat(written(served, lost, served)).isEqualTo(served);
  }

  @Test
  void aZoneThatIsKeptIsReadAsSuchUntilItIsNoMore() {
    Catalog served = Catalog.of(List.of(zone(ORG, 0, Stage.SERVED), zone(NET, 0, Stage.SERVED)));
    Catalog kept = served.keeping(Map.of(ORG, 0, NET, 7));

    assertThat(written(served, kept).kept()).isEqualTo(Map.of(ORG, 0, NET, 7));
    assertThat(written(served, kept, served)).isEqualTo(served);
  }

  /** An earlier version serves the zone, and leaves the record as it is. */
  @Test
  void aCopyThatSomebodyHasLedSinceIsWhole() {
    MemberId holder = new MemberId("a", "1f");
    CatalogZone lost = zone(ORG, 0, Stage.SERVED).lost(new CatalogZone.Lost(EPOCH, Set.of(holder)));
    ZoneSerial before = ZoneSerial.firstOf(EPOCH - 1);
    MemberId other = new MemberId("b", "2e");

    assertThat(lost.isWholeAt(holder, before)).isTrue();
    assertThat(lost.isWholeAt(other, before)).isFalse();
    assertThat(lost.isWholeAt(other, ZoneSerial.firstOf(EPOCH + 1))).isTrue();
    assertThat(lost.found().isWholeAt(other, before)).isTrue();
  }

  /** BIND takes 100 records of one name and type, and refuses a zone with more. */
  @Test
  void aZoneMayHaveRightsForManyKeys() {
    List<Grant> grants =
        IntStream.range(0, 300)
            .mapToObj(i -> new Grant(Name.fromConstantString("host-" + i + "."), "zonesub A"))
            .toList();
    List<Name> transferKeys = grants.stream().map(Grant::key).sorted().toList();
    CatalogZone zone =
        new CatalogZone(new ZoneSpec(ORG, grants, transferKeys).withId("1"), Stage.SERVED);
    Catalog catalog = Catalog.of(List.of(zone));

    assertThat(written(catalog)).isEqualTo(catalog);
    assertThat(
            Catalog.EMPTY.changesTo(catalog).getFirst().added().stream()
                .collect(Collectors.groupingBy(Record::getName, Collectors.counting()))
                .values())
        .allMatch(records -> records <= 100);
  }

  private static CatalogZone withKeys(int from, int to) {
    List<Grant> grants =
        IntStream.range(from, to)
            .boxed()
            .flatMap(i ->
                Stream.of("zonesub TXT", "name h. A")
                    .map(rule -> new Grant(Name.fromConstantString("host-" + i + "."), rule)))
            .toList();
    return new CatalogZone(new ZoneSpec(ORG, grants, List.of()).withId("1"), Stage.SERVED);
  }

  @Test
  void aKeyThatGoesChangesNothingOfTheOthers() {
    Catalog before = Catalog.of(List.of(withKeys(0, 1_000)));
    Catalog after = Catalog.of(List.of(withKeys(1, 1_000)));

    assertThat(before.changesTo(after))
        .singleElement()
        .satisfies(change -> {
          assertThat(change.removed()).hasSize(2);
          assertThat(change.added()).isEmpty();
        });
    assertThat(written(before, after)).isEqualTo(after);
  }

  @Test
  void eachPartOfALargeChangeFitsIntoAMessage() {
    Catalog before = Catalog.of(List.of(withKeys(0, 1_000)));
    Catalog after = Catalog.of(List.of(withKeys(2_000, 3_000)));

    assertThat(before.changesTo(after))
        .hasSizeGreaterThan(1)
        .allSatisfy(change ->
            assertThat(
                    Stream.concat(change.removed().stream(), change.added().stream())
                        .mapToInt(record -> record.toWireCanonical().length)
                        .sum())
                .isLessThan(60_000));
    assertThat(written(before, after)).isEqualTo(after);
    assertThat(written(before, Catalog.EMPTY)).isEqualTo(Catalog.EMPTY);
  }

  /**
   * Rights are numbered; a leader has died when the first of a key was gone, and the second not.
   */
  @Test
  void whatIsLeftOfHalfAChangeCanBeChangedAfterItsRepair() {
    Set<Record> zone = new HashSet<>(CatalogRecords.of(withKeys(0, 1)));
    zone.removeIf(record -> record.getName().getLabelString(0).endsWith("-0001"));
    Catalog read = Catalog.read(List.copyOf(zone));

    List<Catalog.Change> changes = new ArrayList<>(read.repairsOf(List.copyOf(zone)));
    changes.addAll(read.changesTo(Catalog.of(List.of(withKeys(0, 0)))));
    for (Catalog.Change change : changes) {
      zone.removeAll(change.removed());
      zone.addAll(change.added());
    }

    assertThat(zone).isEqualTo(CatalogRecords.of(withKeys(0, 0)));
    assertThat(read.repairsOf(List.copyOf(CatalogRecords.of(read.zones().get(ORG))))).isEmpty();
  }

  /** BIND takes 100 records of one name and type; these names have the same FNV-1a hash. */
  @Test
  void nobodyCanChooseNamesThatShareARecordsName() {
    Name one = Name.fromConstantString("8m5p3o6s49x8aau09p.test.");
    Name other = Name.fromConstantString("8l1j37o1vy5869opbu.test.");
    List<Grant> grants = List.of(new Grant(one, "zonesub A"), new Grant(other, "zonesub TXT"));
    CatalogZone zone =
        new CatalogZone(
            new ZoneSpec(ORG, grants, Stream.of(other, one).sorted().toList()), Stage.SERVED);
    ZoneSerial high = new ZoneSerial(1_000_000_000);
    Catalog catalog = new Catalog(Map.of(ORG, zone), Map.of(one, high, other, high));

    assertThat(Catalog.EMPTY.changesTo(catalog).stream().flatMap(change -> change.added().stream()))
        .extracting(Record::getName)
        .doesNotHaveDuplicates();
    assertThat(written(catalog)).isEqualTo(catalog);
  }

  @Test
  void lastSerialsOfAnEarlierVersionAreMovedAndTheLaterOneHolds() {
    Name formerName = Name.fromConstantString("0123456789abcdef.last.ext." + ZoneSpec.CATALOG);
    Record later = CatalogRecords.ofLast(ORG, new ZoneSerial(2_000));
    Record earlier = CatalogRecords.ofLast(ORG, new ZoneSerial(1_000));
    List<Record> records = List.of(later.withName(formerName), earlier);

    assertThat(Catalog.read(records).repairsOf(records))
        .containsExactly(new Catalog.Change(Set.copyOf(records), Set.of(later)));
  }

  @Test
  void aRightThatGetsAnotherNumberHoldsAfterEachPartOfTheChange() {
    Name key = Name.fromConstantString("key.");
    List<Grant> all =
        IntStream.range(0, 2_000).mapToObj(i -> new Grant(key, "name h" + i + ". A")).toList();
    List<Grant> staying = all.subList(1, all.size());
    CatalogZone before = new CatalogZone(new ZoneSpec(ORG, all, List.of()), Stage.SERVED);
    CatalogZone after = before.with(new ZoneSpec(ORG, staying, List.of()));
    Set<Record> zone = new HashSet<>(CatalogRecords.of(before));

    for (var change : Catalog.of(List.of(before)).changesTo(Catalog.of(List.of(after)))) {
      zone.removeAll(change.removed());
      zone.addAll(change.added());

      assertThat(Catalog.read(List.copyOf(zone)).specs().getFirst().grants()).containsAll(staying);
    }
  }

  @Test
  void ofAZoneThatIsGoneItsLastSerialRemains() {
    Catalog served = Catalog.of(List.of(zone(ORG, 30916, Stage.SERVED)));
    Catalog gone = served.with(Stage.GONE, Set.of(ORG));

    Catalog after = written(served, gone, gone.settled(EPOCH));

    assertThat(after.zones()).isEmpty();
    assertThat(after.last()).containsEntry(ORG, new ZoneSerials.Counted(30916).lastIn(EPOCH));
  }

  @Test
  void aLastSerialIsForgottenWhenEveryNewZoneComesAfterIt() {
    Catalog gone = Catalog.of(List.of(zone(ORG, 2, Stage.GONE))).settled(EPOCH);

    assertThat(gone.settled(EPOCH + 2).last()).containsKey(ORG);
    assertThat(written(gone, gone.settled(EPOCH + 3)).last()).isEmpty();
  }

  @Test
  void notOneThatOnlyTheCircleOfSerialsPutsBehindThePlainOnes() {
    Catalog gone = Catalog.of(List.of(zone(ORG, 45_000, Stage.GONE))).settled(EPOCH);

    assertThat(gone.last()).containsKey(ORG);
  }

  @Test
  void aZoneThatWasNeverServedLeavesNothing() {
    Catalog made = Catalog.of(List.of(zone(ORG, 0, Stage.NEW)));

    assertThat(written(made, made.settled(EPOCH))).isEqualTo(Catalog.EMPTY);
  }
}
