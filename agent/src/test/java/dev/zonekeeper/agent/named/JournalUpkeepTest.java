package dev.zonekeeper.agent.named;

import static dev.zonekeeper.agent.named.NamedFixture.LIMIT;
import static dev.zonekeeper.agent.named.NamedFixture.ZONE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatException;
import static org.awaitility.Awaitility.await;

import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.xbill.DNS.DClass;
import org.xbill.DNS.Name;
import org.xbill.DNS.TXTRecord;
import org.xbill.DNS.Update;
import org.xbill.DNS.ZoneTransferIn;

class JournalUpkeepTest {
  /** named writes a zone some time after it was told to. */
  private static final Duration AS_LONG_AS_IT_TAKES = Duration.ofSeconds(2);

  private static final String LONG_TEXT = "x".repeat(250);

  @TempDir Path folder;
  private NamedFixture fixture;

  @BeforeEach
  void open() {
    fixture = new NamedFixture(folder);
  }

  @AfterEach
  void close() {
    fixture.close();
  }

  @ParameterizedTest(name = "{0}")
  @ValueSource(strings = {"emptied", "cut", "written over"})
  void aJournalThatNamedCannotUseGivesWayToAnotherAndNothingIsLost(String how) throws Exception {
    NamedSettings settings = fixture.settings("primary-0");
    NameServer server = fixture.primary(settings);
    ZoneFiles files = NamedFixture.files(settings);
    JournalUpkeep upkeep = new JournalUpkeep(server, files, () -> Set.of(ZONE), _ -> false);
    NamedFixture.addHost(server, "before", fixture.userKey);
    upkeep.look();
    Path journal = files.journal(ZONE);
    try (FileChannel file = FileChannel.open(journal, StandardOpenOption.WRITE)) {
      switch (how) {
        case "emptied" -> file.truncate(0);
        case "cut" -> file.truncate(512);
        default -> file.write(ByteBuffer.allocate(8), 528); // the length of its first record
      }
    }
    if (how.equals("written over")) { // named notices when it reads that, and answers nothing
      var changes =
          ZoneTransferIn.newIXFR(ZONE, 1, false, server.address(), fixture.userKey.tsig());
      changes.setTimeout(Duration.ofSeconds(2));
      assertThatException().isThrownBy(changes::run);
    }

    await()
        .atMost(LIMIT)
        .until(() -> {
          upkeep.look();
          return !Files.exists(journal);
        });

    assertThat(NamedFixture.addHost(server, "after", fixture.userKey)).isZero();
    server.kill();
    server.start();
    assertThat(server.zonesReady(ZoneRole.PRIMARY, List.of(ZONE), LIMIT)).isEmpty();
    assertThat(NamedFixture.serial(server, ZONE)).hasValue(3);
  }

  @Test
  void itStaysWhileNamedMayStillPutAChangeIntoIt() throws Exception {
    NamedSettings settings = fixture.settings("primary-0");
    NameServer server = fixture.primary(settings);
    ZoneFiles files = NamedFixture.files(settings);
    JournalUpkeep upkeep = new JournalUpkeep(server, files, () -> Set.of(ZONE), _ -> false);
    NamedFixture.addHost(server, "before", fixture.userKey);
    upkeep.look();
    Path journal = files.journal(ZONE);
    try (FileChannel file = FileChannel.open(journal, StandardOpenOption.WRITE)) {
      file.truncate(512);
    }
    Callable<Boolean> isThereAfterALook =
        () -> {
          upkeep.look();
          return Files.exists(journal);
        };

    try (var _ = server.standstills().atNamed(ZONE)) {
      await()
          .atMost(LIMIT)
          .until(() -> isThereAfterALook.call() && files.savedSerial(ZONE).orElse(0) == 2);
      await().atMost(LIMIT).during(AS_LONG_AS_IT_TAKES).until(isThereAfterALook);
    }

    await().atMost(LIMIT).until(() -> !isThereAfterALook.call());
    await("the file needs none").atMost(LIMIT).until(() -> !files.hasLostJournal(ZONE));
  }

  @Test
  void aZoneIsWrittenToItsFileWhenItsJournalHasGrownByAsMuchAsTheFile() throws Exception {
    NamedSettings settings = fixture.settings("primary-0");
    NameServer server = fixture.primary(settings);
    ZoneFiles files = NamedFixture.files(settings);
    JournalUpkeep upkeep = new JournalUpkeep(server, files, () -> Set.of(ZONE), _ -> false);
    addTexts(server, 'a', 10);

    upkeep.look();

    assertThat(files.savedSerial(ZONE)).as("after few changes").hasValue(1);

    addTexts(server, 'b', 1200);
    long serial = NamedFixture.serial(server, ZONE).orElseThrow();
    upkeep.look();

    assertThat(files.durablySaved(ZONE, serial, LIMIT)).as("after many changes").isTrue();

    addTexts(server, 'c', 10);
    upkeep.look();

    assertThat(files.savedSerial(ZONE)).as("after few more").hasValue(serial);
  }

  @Test
  void howeverLargeItsFileIsAZoneIsWrittenAfterFourMebibytesOfChanges() throws Exception {
    NamedSettings settings = fixture.settings("primary-0");
    NameServer server = fixture.primary(settings);
    ZoneFiles files = NamedFixture.files(settings);
    JournalUpkeep upkeep = new JournalUpkeep(server, files, () -> Set.of(ZONE), _ -> false);
    Files.write(files.file(ZONE), new byte[16 << 20], StandardOpenOption.APPEND);
    addTexts(server, 'a', (4 << 20) / LONG_TEXT.length());
    long serial = NamedFixture.serial(server, ZONE).orElseThrow();

    upkeep.look();

    assertThat(files.durablySaved(ZONE, serial, LIMIT)).isTrue();
  }

  @Test
  void aZoneWhoseJournalSomebodyHasDeletedIsWrittenBeforeNamedHasToLoadIt() throws Exception {
    NamedSettings settings = fixture.settings("primary-0");
    NameServer server = fixture.primary(settings);
    ZoneFiles files = NamedFixture.files(settings);
    JournalUpkeep upkeep = new JournalUpkeep(server, files, () -> Set.of(ZONE), _ -> false);
    addTexts(server, 'a', 1);
    Files.delete(files.journal(ZONE));
    addTexts(server, 'b', 1);
    long serial = NamedFixture.serial(server, ZONE).orElseThrow();

    upkeep.look();

    assertThat(files.durablySaved(ZONE, serial, LIMIT)).isTrue();
    server.kill();
    server.start();
    assertThat(server.zonesReady(ZoneRole.PRIMARY, List.of(ZONE), LIMIT)).isEmpty();
    assertThat(NamedFixture.serial(server, ZONE)).hasValue(serial);
  }

  @Test
  void nothingIsWrittenWhileNamedAppliesALongTransfer() throws Exception {
    NamedSettings settings = fixture.settings("primary-0");
    NameServer server = fixture.primary(settings);
    ZoneFiles files = NamedFixture.files(settings);
    AtomicBoolean busy = new AtomicBoolean(true);
    JournalUpkeep upkeep = new JournalUpkeep(server, files, () -> Set.of(ZONE), _ -> busy.get());
    addTexts(server, 'a', 1200);
    long serial = NamedFixture.serial(server, ZONE).orElseThrow();

    upkeep.look();

    await("nothing is written while it is busy")
        .during(AS_LONG_AS_IT_TAKES)
        .until(() -> files.savedSerial(ZONE).orElseThrow() == 1);

    busy.set(false);
    upkeep.look();

    assertThat(files.durablySaved(ZONE, serial, LIMIT)).as("afterwards").isTrue();
  }

  @Test
  void aZoneThatIsDueIsWrittenAfterALongTransferThatHasComeBetween() throws Exception {
    NamedSettings settings = fixture.settings("primary-0");
    NameServer server = fixture.primary(settings);
    ZoneFiles files = NamedFixture.files(settings);
    AtomicInteger asked = new AtomicInteger();
    JournalUpkeep.LongTransfers busy = _ -> asked.incrementAndGet() <= 3;
    addTexts(server, 'a', 1200);
    long serial = NamedFixture.serial(server, ZONE).orElseThrow();

    new JournalUpkeep(server, files, () -> Set.of(ZONE), busy).look();

    assertThat(files.durablySaved(ZONE, serial, LIMIT)).isTrue();
  }

  @Test
  void longTransfersWithoutEndAreToldForHowLongAZoneHasBeenDue() throws Exception {
    NamedSettings settings = fixture.settings("primary-0");
    NameServer server = fixture.primary(settings);
    ZoneFiles files = NamedFixture.files(settings);
    addTexts(server, 'a', 1200);
    long serial = NamedFixture.serial(server, ZONE).orElseThrow();

    new JournalUpkeep(server, files, () -> Set.of(ZONE), due -> due.toMillis() < 100).look();

    assertThat(files.durablySaved(ZONE, serial, LIMIT)).isTrue();
  }

  @Test
  void noZoneStandsStillForTheWritingOfAnother() throws Exception {
    NamedSettings settings = fixture.settings("primary-0");
    NameServer server = fixture.primary(settings);
    ZoneFiles files = NamedFixture.files(settings);
    JournalUpkeep upkeep = new JournalUpkeep(server, files, () -> Set.of(ZONE), _ -> false);
    addTexts(server, 'a', 1200);
    long serial = NamedFixture.serial(server, ZONE).orElseThrow();
    Path another = Files.createFile(files.file(ZONE).resolveSibling("tmp-0123456789"));

    upkeep.look();

    await("it is not asked for meanwhile")
        .during(AS_LONG_AS_IT_TAKES)
        .until(() -> files.savedSerial(ZONE).orElseThrow() == 1);
    server.standstills().change(ZONE, Duration.ZERO).close();

    Files.delete(another);

    assertThat(files.durablySaved(ZONE, serial, LIMIT)).as("afterwards").isTrue();
  }

  @Test
  void aFileInTheStyleThatMayHaveAHoleIsWrittenAnewAfterTheNextChange() throws Exception {
    NamedSettings settings = fixture.settings("primary-0");
    NameServer server = fixture.primary(settings);
    ZoneFiles files = NamedFixture.files(settings);
    JournalUpkeep upkeep = new JournalUpkeep(server, files, () -> Set.of(ZONE), _ -> false);
    addTexts(server, 'a', 1200);
    upkeep.look();
    long serial = NamedFixture.serial(server, ZONE).orElseThrow();
    assertThat(files.durablySaved(ZONE, serial, LIMIT)).isTrue();
    server.standstills().change(ZONE, LIMIT).close();
    Files.writeString(files.file(ZONE), "$ORIGIN .\n" + Files.readString(files.file(ZONE)));
    addTexts(server, 'b', 1);

    await()
        .until(() -> {
          upkeep.look();
          return !files.mayHaveAHole(ZONE);
        });
  }

  /** In messages of many records; each is one serial and one change in the journal. */
  private void addTexts(NameServer server, char first, int count) throws Exception {
    for (int done = 0; done < count; done += 100) {
      Update update = new Update(ZONE);
      for (int i = done; i < Math.min(count, done + 100); i++) {
        Name name = Name.fromString(first + "" + i, ZONE);
        update.add(new TXTRecord(name, DClass.IN, 60, LONG_TEXT));
      }
      assertThat(NamedFixture.send(server, update, fixture.userKey)).isZero();
    }
  }
}
