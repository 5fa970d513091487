package dev.zonekeeper.agent.named;

import static java.nio.file.StandardOpenOption.APPEND;
import static java.nio.file.StandardOpenOption.CREATE;
import static org.assertj.core.api.Assertions.assertThat;

import dev.zonekeeper.cluster.config.ClusterFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.xbill.DNS.Name;

class GrowthTest {
  private static final Name LARGE = Name.fromConstantString("large.example.");
  private static final Name SMALL = Name.fromConstantString("small.example.");

  private static final int MIB = 1 << 20;

  /** Bytes of memory or disk. */
  private static final long ROOM = 100_000;

  /** Its part of the memory. */
  private static final double AGENT = 1 / 4.0;

  @TempDir Path folder;
  private final Set<Name> zones = new HashSet<>(Set.of(SMALL));
  private final List<ClusterFile.Zone> wished = new ArrayList<>();
  private double memoryTaken;
  private long diskLeft = 1_000_000;
  private ZoneFiles files;
  private Growth growth;

  @BeforeEach
  void twoZones() throws IOException {
    files = new ZoneFiles(folder, Clock.systemUTC());
    Files.createDirectories(files.file(LARGE).getParent());
    Files.write(files.file(LARGE), new byte[600]);
    Files.write(files.journal(LARGE), new byte[400]);
    Files.write(files.file(SMALL), new byte[100]);
    limitIs(Long.MAX_VALUE);
  }

  private void limitIs(long bytes) {
    growth =
        new Growth(
            files,
            () -> Set.of(LARGE, SMALL),
            () -> wished,
            () -> memoryTaken,
            () -> AGENT,
            () -> diskLeft,
            bytes);
  }

  @Test
  void allZonesMayGrowWhileThereIsRoom() {
    assertThat(mayGrow()).containsExactlyInAnyOrder(LARGE, SMALL);
  }

  @Test
  void theLargestMayNotWhenNamedHasTakenMuchOfTheMemory() {
    memoryTaken = 0.44;
    assertThat(mayGrow()).containsExactly(SMALL);
    memoryTaken = 0.42;
    assertThat(mayGrow()).contains(LARGE);
  }

  @Test
  void memoryIsTightWellBeforeThat() {
    growth.look();
    memoryTaken = 0.32;
    assertThat(growth.isMemoryTight()).isFalse();
    memoryTaken = 0.33;
    assertThat(growth.isMemoryTight()).isTrue();
  }

  @Test
  void theLargestMayNotWhenTheDiskHasLessLeftThanItHasTaken() {
    diskLeft = 999;
    assertThat(mayGrow()).containsExactly(SMALL);
  }

  @Test
  void halfOfTheLimitOfAPodCountsAsItsDisk() {
    limitIs(2 * (1_100 + 1_000));
    assertThat(mayGrow()).contains(LARGE);
    limitIs(2 * (1_100 + 999));
    assertThat(mayGrow()).containsExactly(SMALL);
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void twentyZonesThatEachTakeWhatTheyMayLeaveRoomForASmallOne(boolean isMemory)
      throws IOException {
    roomIsShort(isMemory);

    fill(20, Optional.empty());

    assertThat(taken()).isLessThan(isMemory ? ROOM * 3 / 5 : ROOM * 9 / 10);
    assertThat(growth.isFull(SMALL)).isFalse();
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void anyNumberOfZonesOfOneOwnerLeaveRoomForOthersAndForNamedToStart(boolean isMemory)
      throws IOException {
    roomIsShort(isMemory);
    wish("small.example.", Optional.of("shop"));

    fill(200, Optional.of("greedy"));

    assertThat(taken())
        .isLessThan(isMemory ? (long) (ROOM * (1 - AGENT) * 2 / 3) : ROOM * 94 / 100);
    assertThat(growth.isFull(wish("new.shop.", Optional.of("shop")))).isFalse();
    assertThat(growth.isFull(wish("new.greedy.", Optional.of("greedy")))).isTrue();
  }

  @Test
  void zonesThatAreKeptThoughNobodyWishesThemStillCountForTheirOwner() throws IOException {
    roomIsShort(true);
    wish("small.example.", Optional.of("shop"));
    fill(200, Optional.of("greedy"));

    wished.removeIf(zone -> !zone.name().equals(SMALL));
    Name next = wish("next.", Optional.of("greedy"));
    growth.look();

    assertThat(growth.isFull(next)).isTrue();
  }

  @Test
  void theLargestZoneGoesOnIfItIsLittleBesideWhatAnotherOwnerHas() throws IOException {
    for (int i = 0; i < 200; i++) {
      Files.write(files.file(wish("zone-" + i + ".", Optional.of("greedy"))), new byte[600]);
    }
    wish("large.example.", Optional.of("shop"));
    growth = new Growth(files, () -> zones, () -> wished, () -> 0.5, () -> AGENT, () -> MIB, MIB);

    growth.look();

    assertThat(zones).filteredOn(zone -> !growth.isFull(zone)).containsOnly(LARGE, SMALL);
  }

  @Test
  void whereAllZonesHaveOneOwnerTheSmallOnesGoOn() {
    wish("large.example.", Optional.of("dns"));
    wish("small.example.", Optional.of("dns"));
    memoryTaken = 0.474;

    assertThat(mayGrow()).containsExactly(SMALL);
  }

  private void roomIsShort(boolean isMemory) {
    growth =
        new Growth(
            files,
            () -> zones,
            () -> wished,
            () -> isMemory ? (double) taken() / ROOM : 0,
            () -> AGENT,
            () -> isMemory ? Long.MAX_VALUE : ROOM - taken(),
            Long.MAX_VALUE);
  }

  private long taken() {
    return zones.stream().mapToLong(files::size).sum();
  }

  private Name wish(String name, Optional<String> owner) {
    Name zone = Name.fromConstantString(name);
    zones.add(zone);
    wished.add(new ClusterFile.Zone(zone, Optional.empty(), List.of()).ownedBy(owner));
    return zone;
  }

  /** One after the other takes what it may. */
  private void fill(int howMany, Optional<String> owner) throws IOException {
    for (int i = 0; i < howMany; i++) {
      Name zone = wish("zone-" + i + ".", owner);
      for (growth.look(); !growth.isFull(zone); growth.look()) {
        Files.write(files.file(zone), new byte[250], CREATE, APPEND);
      }
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void inTheEndNoZoneGrowsNotEvenANewOneUntilSomethingIsDeleted(boolean isMemory)
      throws IOException {
    Name unseen = Name.fromString("new.example.");
    Files.write(files.file(LARGE), new byte[2 * MIB]);
    memoryTaken = isMemory ? 0.52 : 0;
    diskLeft = isMemory ? Long.MAX_VALUE : MIB / 4;
    assertThat(mayGrow()).as("it may be for a moment").containsExactly(SMALL);

    Files.write(files.file(LARGE), new byte[4 * MIB]);

    assertThat(mayGrow()).isEmpty();
    assertThat(growth.isFull(unseen)).isTrue();

    Files.write(files.file(LARGE), new byte[2 * MIB]);

    assertThat(mayGrow()).containsExactly(SMALL);
    assertThat(growth.isFull(unseen)).isFalse();
  }

  @Test
  void aDiskIsShortBeforeItIsFullAlsoIfAllZonesAreSmall() throws IOException {
    zones.clear();
    for (int i = 0; i < 100; i++) {
      zones.add(Name.fromString("zone-" + i + "."));
    }
    for (Name zone : zones) {
      Files.write(files.file(zone), new byte[100]);
    }
    growth =
        new Growth(
            files, () -> zones, () -> wished, () -> 0, () -> AGENT, () -> 1_000, Long.MAX_VALUE);

    growth.look();

    assertThat(zones).allMatch(growth::isFull);
  }

  private Set<Name> mayGrow() {
    growth.look();
    return Set.of(LARGE, SMALL).stream()
        .filter(zone -> !growth.isFull(zone))
        .collect(Collectors.toSet());
  }
}
