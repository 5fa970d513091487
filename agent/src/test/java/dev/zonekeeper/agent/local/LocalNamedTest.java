package dev.zonekeeper.agent.local;

import static dev.zonekeeper.agent.named.NamedFixture.LIMIT;
import static dev.zonekeeper.agent.named.NamedFixture.ZONE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import dev.zonekeeper.agent.commit.SerialRefusedException;
import dev.zonekeeper.agent.named.NameServer;
import dev.zonekeeper.agent.named.NamedFixture;
import dev.zonekeeper.agent.named.NamedSettings;
import dev.zonekeeper.agent.named.ZoneFiles;
import dev.zonekeeper.agent.named.ZoneRole;
import dev.zonekeeper.agent.named.ZoneWriter;
import dev.zonekeeper.core.ZoneSerial;
import dev.zonekeeper.dns.UpdateExtent;
import dev.zonekeeper.dns.net.DnsPool;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.xbill.DNS.DClass;
import org.xbill.DNS.Message;
import org.xbill.DNS.NSRecord;
import org.xbill.DNS.Name;
import org.xbill.DNS.PTRRecord;
import org.xbill.DNS.Record;
import org.xbill.DNS.SOARecord;
import org.xbill.DNS.Section;
import org.xbill.DNS.TXTRecord;
import org.xbill.DNS.Type;

class LocalNamedTest {
  @TempDir Path folder;
  private NamedFixture fixture;
  private NamedSettings settings;
  private NameServer server;
  private ZoneFiles files;
  private LocalNamed local;

  @BeforeEach
  void aPrimary() throws Exception {
    fixture = new NamedFixture(folder);
    settings = fixture.settings("primary-0");
    server = fixture.primary(settings);
    files = NamedFixture.files(settings);
    local =
        new LocalNamed(
            server, files, new DnsPool(server.address(), DnsPool.Limits.NAMED, Optional.empty()));
  }

  @AfterEach
  void close() {
    local.close();
    fixture.close();
  }

  @Test
  void aZoneThatIsFrozenWhileItIsLoadedAnewDoesNotCountAsOneThatRefusesItsSerial()
      throws Exception {
    var soa = local.soa(ZONE).orElseThrow();
    server.rndc().run("freeze " + ZONE);

    try (var _ = server.standstills().writing(ZONE)) {
      assertThatIOException()
          .isThrownBy(() -> local.raise(ZONE, soa, 2))
          .isNotInstanceOf(SerialRefusedException.class);
    }
    assertThatIOException()
        .isThrownBy(() -> local.raise(ZONE, soa, 2))
        .isInstanceOf(SerialRefusedException.class);
  }

  @Test
  void transfersAreToldThatTheirZoneIsLoadedAnew() throws Exception {
    var isLoaded = local.references().isLoadedAnewFromNowOn(ZONE);
    var isAnother = local.references().isLoadedAnewFromNowOn(Name.root);

    local.loadAnew(ZONE, () -> {});

    assertThat(isLoaded.getAsBoolean()).isTrue();
    assertThat(isAnother.getAsBoolean()).isFalse();
  }

  @Test
  void itsOwnLookBelowADelegationMayHaveNamedKeepVersions() throws Exception {
    Name cut = Name.fromString("cut", ZONE);
    Record server = new NSRecord(cut, DClass.IN, 60, Name.root);
    local.change(local.soa(ZONE).orElseThrow(), List.of(), List.of(server));
    local.at(ZONE, ZONE, Type.NS);
    assertThat(local.withVersions(ZONE)).isEmpty();

    local.at(ZONE, cut, Type.ANY);

    assertThat(local.withVersions(ZONE).orElseThrow()).accepts(cut);
  }

  @Test
  void soMayALookThatGetsNoAnswer() throws Exception {
    server.stop(LIMIT);
    assertThatIOException().isThrownBy(() -> local.at(ZONE, ZONE, Type.A));

    assertThat(local.references().names(ZONE, Optional::empty)).isPresent();
  }

  /** Its referral would leave glue that nobody knows of. */
  @Test
  void noOtherZoneIsAskedAboutTheNamesOfAnUpdate() throws Exception {
    server.stop(LIMIT); // so that a question would fail

    assertThat(new Message(local.at(ZONE, Name.root, Type.ANY).orElseThrow()).getRcode()).isZero();
    assertThat(new Message(local.at(ZONE, ZONE, Type.DS).orElseThrow()).getRcode()).isZero();
  }

  @Test
  void namedIsNotAskedAboutAZoneThatItHasNot() throws Exception {
    Name below = Name.fromString("below", ZONE);
    server.stop(LIMIT); // so that a question would fail

    assertThat(local.soa(below)).isEmpty();
    assertThatIOException().isThrownBy(() -> local.soa(ZONE));
  }

  /** The zone begins with serial 1. */
  @ParameterizedTest
  @ValueSource(longs = {2, 1L << 31, (1L << 31) + 1, (1L << 31) + 2, 0xFFFF_FFFFL, 0})
  void aSerialIsRaisedToAnyOtherAndANamedThatDiedLoadsTheZone(long serial) throws Exception {
    local.raise(ZONE, local.soa(ZONE).orElseThrow(), serial);
    startAgain();
    assertThat(NamedFixture.serial(server, ZONE)).as("after a crash").hasValue(serial);

    raiseByOne();
    new ZoneWriter(server, files).write(ZONE, LIMIT);
    assertThat(files.hasLostJournal(ZONE)).isFalse();
    long last = raiseByOne();
    startAgain();
    assertThat(NamedFixture.serial(server, ZONE)).as("after it was written").hasValue(last);
  }

  @ParameterizedTest
  @ValueSource(longs = {(1L << 31) - 2, 0xFFFF_FFFDL})
  void changesAfterARaiseByNearlyHalfACircleOutlastACrash(long serial) throws Exception {
    local.raise(ZONE, local.soa(ZONE).orElseThrow(), serial);
    long last = serial;
    for (int i = 0; i < 6; i++) {
      last = raiseByOne();
    }

    startAgain();

    assertThat(NamedFixture.serial(server, ZONE)).hasValue(last);
  }

  /** One answer fits into a datagram, the other does not. */
  @ParameterizedTest
  @ValueSource(ints = {4, 100})
  void aNameHasNotWhatAWildcardAnswersForIt(int count) throws Exception {
    List<Record> records = new ArrayList<>();
    for (String owner : List.of("*", "there")) {
      for (int i = 0; i < count; i++) {
        records.add(
            new TXTRecord(Name.fromString(owner, ZONE), DClass.IN, 60, i + "x".repeat(200)));
      }
    }
    SOARecord before = local.change(local.soa(ZONE).orElseThrow(), List.of(), records);

    assertThat(textsAt("new")).isZero();
    assertThat(textsAt("there")).isEqualTo(count);
    assertThat(textsAt("*")).isEqualTo(count);
    assertThat(local.soa(ZONE)).contains(before);
  }

  @Test
  void norIfThatIsShortOnlyByCompression() throws Exception {
    Name any = Name.fromString("*", ZONE);
    String tail = ("." + "x".repeat(61)).repeat(4) + ".";
    List<Record> records = new ArrayList<>();
    for (int i = 0; i < 10; i++) {
      records.add(new PTRRecord(any, DClass.IN, 60, Name.fromString(i + tail)));
    }
    local.change(local.soa(ZONE).orElseThrow(), List.of(), records);

    byte[] answer = local.at(ZONE, Name.fromString("new", ZONE), Type.PTR).orElseThrow();

    assertThat(new Message(answer).getSection(Section.ANSWER)).isEmpty();
  }

  /** In one message, in several, and in more than are read on a connection that is kept. */
  @ParameterizedTest
  @ValueSource(ints = {5, 100, 450})
  void changesAreReadWholeAndAZoneComesInShortMessages(int count) throws Exception {
    List<Record> records = new ArrayList<>();
    for (int i = 0; i < count; i++) {
      records.add(new TXTRecord(Name.fromString("n" + i, ZONE), DClass.IN, 60, "x".repeat(200)));
    }
    SOARecord before = local.soa(ZONE).orElseThrow();
    SOARecord between = local.change(before, List.of(), records.subList(0, count / 2));
    SOARecord after = local.change(between, List.of(), records.subList(count / 2, count));

    var changes =
        local.between(ZONE, new ZoneSerial(before.getSerial()), new ZoneSerial(after.getSerial()));

    assertThat(changes.stream().flatMap(change -> change.added().stream()))
        .containsExactlyInAnyOrderElementsOf(records);
    local.transfer(ZONE, message -> assertThat(message).hasSizeLessThan(5_000));
  }

  private int textsAt(String label) throws Exception {
    Name owner = Name.fromString(label, ZONE);
    return UpdateExtent.recordsAt(owner, local.at(ZONE, owner, Type.TXT).orElseThrow())
        .orElseThrow();
  }

  private long raiseByOne() throws Exception {
    SOARecord now = local.soa(ZONE).orElseThrow();
    long next = (now.getSerial() + 1) & 0xFFFF_FFFFL;
    local.raise(ZONE, now, next);
    return next;
  }

  private void startAgain() throws Exception {
    server.kill();
    server.start();
    assertThat(server.zonesReady(ZoneRole.PRIMARY, List.of(ZONE), LIMIT)).isEmpty();
  }
}
