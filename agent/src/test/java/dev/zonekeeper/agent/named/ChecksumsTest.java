package dev.zonekeeper.agent.named;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ChecksumsTest {
  private static final String RECORDS = "a A 192.0.2.1\nb A 192.0.2.2\n";
  private static final int JOURNAL_HEAD = 64;

  @TempDir Path folder;
  private Path file;
  private Checksums checksums;

  @BeforeEach
  void aZoneIsNoted() throws IOException {
    file = folder.resolve("example.com.zone");
    checksums = new Checksums(folder, folder.resolve("checksums"));
    writeZone(1, RECORDS);
    writeJournal(1, "first");
    checksums.note(file);
  }

  @ParameterizedTest
  @ValueSource(strings = {"a A 192.0.2.1\n", "a A 192.0.2.1\nb A 192.0.2.3\n", RECORDS + "c TXT x"})
  void other_records_at_the_same_serial_are_damage_also_after_a_look_and_a_restart(String records)
      throws IOException {
    writeZone(1, records);
    checksums.note(file);

    assertThat(checksums.damaged()).containsExactly(file);
    restart();
    assertThat(checksums.damaged()).containsExactly(file);
  }

  @Test
  void what_named_writes_is_not() throws IOException {
    writeJournal(1, "first second");
    assertThat(checksums.damaged()).isEmpty();
    checksums.note(file);
    assertThat(checksums.damaged()).isEmpty();

    writeZone(3, "c TXT x\n");
    writeJournal(2, "second");
    assertThat(checksums.damaged()).isEmpty();
    checksums.note(file);
    assertThat(checksums.damaged()).isEmpty();

    Files.writeString(file, "$ORIGIN .\n" + Files.readString(file));
    assertThat(checksums.damaged()).isEmpty();
  }

  @Test
  void nor_what_a_full_transfer_brings() throws IOException {
    writeZone(1, "c TXT x\n");

    checksums.forget(file);

    assertThat(checksums.damaged()).isEmpty();
  }

  @ParameterizedTest(name = "after a restart: {0}")
  @ValueSource(booleans = {false, true})
  void a_journal_is_vouched_for_as_it_grows(boolean restarts) throws IOException {
    if (restarts) {
      restart();
    }
    writeJournal(1, "first second");
    checksums.note(file);
    assertThat(checksums.damaged()).isEmpty();

    writeJournal(1, "first sekond");

    assertThat(checksums.damaged()).containsExactly(file);
  }

  @ParameterizedTest(name = "after a restart: {0}")
  @ValueSource(booleans = {false, true})
  void more_changes_do_not_make_good_a_damaged_one(boolean restarts) throws IOException {
    if (restarts) {
      restart();
    }
    writeJournal(1, "fjrst second");

    checksums.note(file);

    assertThat(checksums.damaged()).containsExactly(file);
  }

  @Test
  void sums_that_cannot_be_read_vouch_for_nothing() throws IOException {
    Files.write(folder.resolve("checksums"), new byte[] {-1, ' ', 0, '\n', 'a', ' ', 'b'});
    writeZone(1, "");

    assertThat(new Checksums(folder, folder.resolve("checksums")).damaged()).isEmpty();
  }

  private void restart() throws IOException {
    checksums.save();
    checksums = new Checksums(folder, folder.resolve("checksums"));
  }

  private void writeZone(int serial, String records) throws IOException {
    Files.writeString(file, "@ SOA ns hostmaster %d 1 1 1 1\n%s".formatted(serial, records));
  }

  private void writeJournal(int from, String changes) throws IOException {
    int end = JOURNAL_HEAD + changes.length();
    ByteBuffer journal = ByteBuffer.allocate(end).position(16);
    journal.putInt(from).putInt(JOURNAL_HEAD).putInt(from + changes.split(" ", -1).length);
    journal.putInt(end).put(JOURNAL_HEAD, changes.getBytes(StandardCharsets.US_ASCII));
    Files.write(ZoneFiles.journal(file), journal.array());
  }
}
