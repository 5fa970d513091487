package dev.zonekeeper.agent.named;

import static dev.zonekeeper.agent.named.NamedFixture.LIMIT;
import static dev.zonekeeper.agent.named.NamedFixture.ZONE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.zonekeeper.dns.net.NotSentException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.FutureTask;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.xbill.DNS.Name;

class ZoneWriterTest {
  private static final Duration SHORTLY = Duration.ofMillis(300);

  @TempDir Path folder;
  private NamedFixture fixture;
  private NameServer server;
  private ZoneFiles files;
  private ZoneWriter writer;

  /** named has serial 2, and its file 1. */
  @BeforeEach
  void open() throws Exception {
    fixture = new NamedFixture(folder);
    NamedSettings settings = fixture.settings("primary-0");
    server = fixture.primary(settings);
    files = NamedFixture.files(settings);
    writer = new ZoneWriter(server, files);
    NamedFixture.addHost(server, "www", fixture.userKey);
  }

  @AfterEach
  void close() {
    fixture.close();
  }

  @Test
  void aWritingWaitsForAChangeThatIsUnderWayHasItAndLetsNoOtherGo() throws Exception {
    FutureTask<Long> written = new FutureTask<>(() -> writer.write(ZONE, LIMIT));
    try (var _ = server.standstills().change(ZONE, Duration.ZERO)) {
      Thread.ofVirtual().start(written);
      await().until(this::standsStill);
      NamedFixture.addHost(server, "late", fixture.userKey);
    }

    assertThat(written).succeedsWithin(LIMIT).isEqualTo(3L);
    assertThat(files.savedSerial(ZONE)).hasValue(3);
    assertThat(standsStill()).isFalse();
  }

  @Test
  void aZoneThatHasChangedSinceItsTransferWasWrittenIsSafeWithItsJournal() throws Exception {
    assertThat(writer.saveTransferred(ZONE, LIMIT)).isEqualTo(2);

    assertThat(files.savedSerial(ZONE)).hasValue(1);
  }

  @Test
  void aTransferredZoneIsNotAskedForWhileNamedWritesOthers() throws Exception {
    Files.delete(files.journal(ZONE));
    Files.createFile(files.file(ZONE).resolveSibling("tmp-0123456789"));

    assertThatThrownBy(() -> writer.saveTransferred(ZONE, SHORTLY))
        .hasMessageContaining("still writing");

    assertThat(files.savedSerial(ZONE)).hasValue(1);
  }

  @Test
  void aTransferredZoneThatNamedDoesNotWriteByItselfIsAskedFor() throws Exception {
    Files.delete(files.journal(ZONE));

    await().ignoreExceptions().until(() -> writer.saveTransferred(ZONE, SHORTLY) == 2);

    assertThat(files.savedSerial(ZONE)).hasValue(2);
  }

  @Test
  void nobodyWaitsForTheWritingOfANamedThatHasEnded() throws Exception {
    var inVain = new ZoneWriter(server, NamedFixture.files(fixture.settings("elsewhere")));
    FutureTask<Long> written = new FutureTask<>(() -> inVain.write(ZONE, Duration.ofDays(1)));
    Thread writing = Thread.ofPlatform().daemon().start(written);
    await()
        .until(() ->
            Stream.of(writing.getStackTrace()).anyMatch(at -> at.getMethodName().equals("await")));

    server.kill();

    assertThat(written)
        .failsWithin(LIMIT)
        .withThrowableThat()
        .withMessageContaining("has not written");
  }

  @Test
  void aZoneThatNamedDoesNotServeIsNotWritten() {
    assertThatThrownBy(() -> writer.write(Name.fromConstantString("example.org."), LIMIT))
        .hasMessage("named does not serve zone example.org.");
  }

  private boolean standsStill() throws InterruptedException {
    try (var _ = server.standstills().change(ZONE, Duration.ZERO)) {
      return false;
    } catch (NotSentException e) {
      return true;
    }
  }
}
