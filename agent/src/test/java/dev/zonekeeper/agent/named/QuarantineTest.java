package dev.zonekeeper.agent.named;

import static org.assertj.core.api.Assertions.assertThat;

import dev.zonekeeper.agent.named.Quarantine.Left;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class QuarantineTest {
  private static final long MIB = 1 << 20;
  private static final long NO_LIMIT = Long.MAX_VALUE;

  @TempDir Path folder;
  private Instant now = Instant.parse("2027-01-01T00:00:00Z");

  @Test
  void nothingGoesEarlyWhileAsMuchIsFree() throws IOException {
    later().take(file("a+1.zone", 10 * MIB), Left.WRITTEN);
    later().take(file("b+2.zone", 10 * MIB), Left.COPY);

    later().makeRoom(21 * MIB, NO_LIMIT);
    later().makeRoom(Long.MAX_VALUE, NO_LIMIT);

    assertThat(kept()).containsExactly("a+1.zone", "b+2.zone");
  }

  @Test
  void whoRemovesAZoneAgainAndAgainLosesItsOldestAndNotWhatOthersHaveLeft() throws IOException {
    later().take(file("other+1.zone", 5 * MIB), Left.WRITTEN);
    for (int id = 2; id <= 9; id++) {
      later().take(file("filler+" + id + ".zone", 2 * MIB), Left.WRITTEN);
    }

    later().makeRoom(2 * MIB, NO_LIMIT);

    assertThat(kept())
        .containsExactly("filler+7.zone", "filler+8.zone", "filler+9.zone", "other+1.zone");
  }

  @Test
  void aCopyGoesBeforeWhatClientsHaveWritten() throws IOException {
    later().take(file("written+1.zone", 10 * MIB), Left.WRITTEN);
    later().take(file("signed+2.zone", 2 * MIB), Left.COPY);

    later().makeRoom(9 * MIB, NO_LIMIT);

    assertThat(kept()).containsExactly("written+1.zone");
  }

  @Test
  void whatNobodyHasRemovedStaysAlsoOnAFullDisk() throws IOException {
    later().take(file("removed-1+1.zone", 10 * MIB), "removed-1", "it is damaged");
    later().take(file("a+2.zone", MIB), Left.WRITTEN);

    later().makeRoom(0, NO_LIMIT);

    assertThat(kept()).containsExactly("removed-1+1.zone");
  }

  @Test
  void aQuarterOfWhatAPodMayHaveIsAllThatItTakes() throws IOException {
    for (int id = 1; id <= 3; id++) {
      later().take(file("a+" + id + ".zone", 10 * MIB), Left.WRITTEN);
    }

    later().makeRoom(Long.MAX_VALUE, 100 * MIB);

    assertThat(kept()).containsExactly("a+2.zone", "a+3.zone");
  }

  @Test
  void emptyZonesCountWithTheirInodes() throws IOException {
    for (int id = 1; id <= 100; id++) {
      later().take(file("a+" + id + ".zone", 0), Left.WRITTEN);
    }

    later().makeRoom(MIB, NO_LIMIT);

    assertThat(kept()).hasSize(60);
  }

  private Quarantine later() {
    now = now.plusSeconds(1);
    return new Quarantine(folder.resolve("quarantine"), Clock.fixed(now, ZoneOffset.UTC));
  }

  private Path file(String name, long bytes) throws IOException {
    try (RandomAccessFile file = new RandomAccessFile(folder.resolve(name).toFile(), "rw")) {
      file.setLength(bytes);
    }
    return folder.resolve(name);
  }

  private List<String> kept() throws IOException {
    try (Stream<Path> all = Files.walk(folder.resolve("quarantine"))) {
      return all.filter(Files::isRegularFile)
          .map(file -> file.getFileName().toString())
          .filter(name -> name.endsWith(".zone"))
          .sorted()
          .toList();
    }
  }
}
