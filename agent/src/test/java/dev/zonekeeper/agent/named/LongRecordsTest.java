package dev.zonekeeper.agent.named;

import static dev.zonekeeper.agent.named.NamedFixture.LIMIT;
import static dev.zonekeeper.agent.named.NamedFixture.ZONE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.Arrays;
import java.util.Collections;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.xbill.DNS.DClass;
import org.xbill.DNS.Name;
import org.xbill.DNS.TXTRecord;
import org.xbill.DNS.Update;

/** In the journals of a real named. */
class LongRecordsTest {
  @TempDir Path folder;
  private NamedFixture fixture;
  private NameServer server;
  private ZoneFiles files;

  @BeforeEach
  void open() throws Exception {
    fixture = new NamedFixture(folder);
    NamedSettings settings = fixture.settings("primary-0");
    server = fixture.primary(settings);
    files = NamedFixture.files(settings);
  }

  @AfterEach
  void close() {
    fixture.close();
  }

  @Test
  void oneCountsMoreThanManyShortOnesOfTheSameLength() throws Exception {
    for (int i = 0; i < 60; i++) {
      add("short" + i, 1_000);
    }
    assertThat(files.loadTimes().isSlowToReplay(ZONE)).isFalse();
    assertThat(files.loadTimes().of(Set.of(ZONE))).isLessThan(Duration.ofMillis(300));

    add("long", 60_000);

    assertThat(files.loadTimes().isSlowToReplay(ZONE)).isTrue();
    assertThat(files.loadTimes().of(Set.of(ZONE))).isGreaterThan(Duration.ofSeconds(1));
  }

  /** A megabyte of short records with long lists, such as CSYNC, takes more than 2 s. */
  @Test
  void whatMayHaveToBeReplayedGetsMoreTimeThanTheRestOfAJournal() throws Exception {
    Files.write(files.journal(ZONE), new byte[200_000]);
    assertThat(files.loadTimes().of(Set.of(ZONE))).isGreaterThan(Duration.ofMillis(480));

    Files.write(files.journal(ZONE), new byte[20_000_000]);
    assertThat(files.loadTimes().of(Set.of(ZONE))).isLessThan(Duration.ofSeconds(11));
  }

  @Test
  void itIsWrittenToTheFileAtOnceAndCountsAgainWhenItIsDeleted() throws Exception {
    long serial = add("long", 60_000);

    new JournalUpkeep(server, files, () -> Set.of(ZONE), _ -> false).look();

    assertThat(files.durablySaved(ZONE, serial, LIMIT)).isTrue();
    assertThat(files.loadTimes().isSlowToReplay(ZONE)).isFalse();

    Update deletion = new Update(ZONE);
    deletion.delete(Name.fromString("long", ZONE));
    assertThat(NamedFixture.send(server, deletion, fixture.userKey)).isZero();

    assertThat(files.loadTimes().isSlowToReplay(ZONE)).isTrue();
  }

  @Test
  void aZoneHasThemByItsJournalThenByItsFileUntilTheyAreGoneFromBoth() throws Exception {
    ZoneWriter writer = new ZoneWriter(server, files);
    add("short", 1_000);
    assertThat(hasLongRecords()).isFalse();

    add("long", 5_000);
    assertThat(hasLongRecords()).isTrue();
    writer.write(ZONE, LIMIT);
    assertThat(hasLongRecords()).isTrue();

    Update deletion = new Update(ZONE);
    deletion.delete(Name.fromString("long", ZONE));
    assertThat(NamedFixture.send(server, deletion, fixture.userKey)).isZero();
    writer.write(ZONE, LIMIT);
    assertThat(hasLongRecords()).isFalse();
  }

  @Test
  void oneIsSeenInAFileThatIsJustAsLongAsTheOneBefore() throws Exception {
    Files.writeString(files.file(ZONE), "123456789\n".repeat(1_000));
    assertThat(hasLongRecords()).isFalse();

    Path next = Files.writeString(folder.resolve("next"), "1234567890".repeat(1_000));
    Files.move(next, files.file(ZONE), StandardCopyOption.ATOMIC_MOVE);

    assertThat(hasLongRecords()).isTrue();
  }

  @Test
  void oneIsSeenInTheJournalOfAFileThatDoesNotTellItsSerial() throws Exception {
    add("long", 5_000);
    Files.writeString(files.file(ZONE), "; as somebody has written it\n");

    assertThat(hasLongRecords()).isTrue();
  }

  @Test
  void updatesLearnOfOneWithoutTheUpkeep() throws Exception {
    assertThat(files.loadTimes().mayMeetLongRecords(ZONE)).isFalse();

    add("long", 5_000);

    await().atMost(LIMIT).until(() -> files.loadTimes().mayMeetLongRecords(ZONE));
  }

  private boolean hasLongRecords() {
    return files.loadTimes().hasLongRecords(ZONE);
  }

  @Test
  void aLargeZoneIsNotWrittenForOne() throws Exception {
    Files.write(files.file(ZONE), new byte[2 << 20], StandardOpenOption.APPEND);

    add("long", 60_000);

    assertThat(files.loadTimes().isSlowToReplay(ZONE)).isFalse();
  }

  @Test
  void theyAreFoundInAJournalThatHasBegunAnew() throws Exception {
    for (int i = 0; i < 5; i++) {
      add("short" + i, 1_000);
    }
    assertThat(files.loadTimes().isSlowToReplay(ZONE)).isFalse();
    new ZoneWriter(server, files).write(ZONE, LIMIT);
    Files.delete(files.journal(ZONE));

    add("long", 60_000);

    assertThat(files.loadTimes().isSlowToReplay(ZONE)).isTrue();
  }

  @Test
  void aDamagedJournalIsNoError() throws Exception {
    add("long", 3_000);
    add("short", 10);
    byte[] whole = Files.readAllBytes(files.journal(ZONE));
    Random random = new Random(1);
    for (int round = 0; round < 2_000; round++) {
      byte[] damaged = Arrays.copyOf(whole, whole.length - random.nextInt(2) * 100);
      damaged[random.nextInt(700)] = (byte) random.nextInt();
      new LongRecords().areIn(Files.write(folder.resolve("damaged.jnl"), damaged));
    }
  }

  /** A record of so many empty strings; the serial after it. */
  private long add(String label, int octets) throws Exception {
    Update update = new Update(ZONE);
    update.add(
        new TXTRecord(
            Name.fromString(label, ZONE), DClass.IN, 60, Collections.nCopies(octets, "")));
    assertThat(NamedFixture.send(server, update, fixture.userKey)).isZero();
    return NamedFixture.serial(server, ZONE).orElseThrow();
  }
}
