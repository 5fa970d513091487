package dev.zonekeeper.agent.named;

import static java.nio.file.StandardOpenOption.APPEND;
import static java.nio.file.StandardOpenOption.CREATE;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.util.HashSet;
import java.util.Set;
import java.util.function.LongSupplier;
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

  /** Its part of the memory. */
  private static final double AGENT = 1 / 4.0;

  @TempDir Path folder;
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
    memoryTaken = 0.51;
    assertThat(mayGrow()).containsExactly(SMALL);
    memoryTaken = 0.49;
    assertThat(mayGrow()).contains(LARGE);
  }

  @Test
  void memoryIsTightWellBeforeThat() {
    memoryTaken = 0.37;
    assertThat(growth.isMemoryTight()).isFalse();
    memoryTaken = 0.38;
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
    int all = 100_000;
    Set<Name> zones = new HashSet<>(Set.of(SMALL));
    LongSupplier taken = () -> zones.stream().mapToLong(files::size).sum();
    growth =
        new Growth(
            files,
            () -> zones,
            () -> isMemory ? (double) taken.getAsLong() / all : 0,
            () -> AGENT,
            () -> isMemory ? Long.MAX_VALUE : all - taken.getAsLong(),
            Long.MAX_VALUE);

    for (int i = 0; i < 20; i++) {
      Name zone = Name.fromString("zone-" + i + ".");
      zones.add(zone);
      for (growth.look(); !growth.isFull(zone); growth.look()) {
        Files.write(files.file(zone), new byte[250], CREATE, APPEND);
      }
    }

    assertThat(taken.getAsLong()).isLessThan(isMemory ? all * 3 / 4 : all * 9 / 10);
    assertThat(growth.isFull(SMALL)).isFalse();
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void inTheEndNoZoneGrowsNotEvenANewOneUntilSomethingIsDeleted(boolean isMemory)
      throws IOException {
    Name unseen = Name.fromString("new.example.");
    Files.write(files.file(LARGE), new byte[2 * MIB]);
    memoryTaken = isMemory ? 0.63 : 0;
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
    Set<Name> zones = new HashSet<>();
    for (int i = 0; i < 100; i++) {
      zones.add(Name.fromString("zone-" + i + "."));
    }
    for (Name zone : zones) {
      Files.write(files.file(zone), new byte[100]);
    }
    growth = new Growth(files, () -> zones, () -> 0, () -> AGENT, () -> 1_000, Long.MAX_VALUE);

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
