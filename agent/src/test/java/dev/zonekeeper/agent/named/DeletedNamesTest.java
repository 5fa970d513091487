package dev.zonekeeper.agent.named;

import static dev.zonekeeper.agent.named.NamedFixture.LIMIT;
import static dev.zonekeeper.agent.named.NamedFixture.ZONE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeFalse;

import dev.zonekeeper.core.ZoneSerial;
import dev.zonekeeper.dns.TsigKey;
import dev.zonekeeper.dns.net.Exchanger;
import dev.zonekeeper.dns.net.NotSentException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.xbill.DNS.DClass;
import org.xbill.DNS.Message;
import org.xbill.DNS.Name;
import org.xbill.DNS.Rcode;
import org.xbill.DNS.Record;
import org.xbill.DNS.TXTRecord;
import org.xbill.DNS.Type;
import org.xbill.DNS.Update;
import org.xbill.DNS.ZoneTransferIn;

class DeletedNamesTest {
  private static final int MANY = DeletedNames.MOST * 3 / 2;
  private static final int AT_ONCE = 500;

  @TempDir Path folder;
  private final AtomicLong emptied = new AtomicLong();
  private final AtomicBoolean isNeeded = new AtomicBoolean();
  private NamedFixture fixture;
  private NameServer server;
  private ZoneFiles files;
  private DeletedNames deleted;

  @BeforeEach
  void open() throws Exception {
    fixture = new NamedFixture(folder);
    NamedSettings settings = fixture.settings("primary-0");
    server = fixture.primary(settings);
    files = NamedFixture.files(settings);
    deleted =
        new DeletedNames(
            server,
            files,
            new DeletedNames.Zones() {
              @Override
              public String lifeOf(Name zone) {
                return "one";
              }

              @Override
              public long namesEmptied(Name zone) {
                return emptied.get();
              }

              @Override
              public boolean mayChange(Name key, Name zone) {
                return key.equals(fixture.userKey.name());
              }
            });
  }

  @AfterEach
  void close() {
    fixture.close();
  }

  @Test
  void aZoneThatIsLoadedAnewHasItsRecordsAndItsJournalAndTakesUpdates() throws Exception {
    NamedFixture.addHost(server, "before", fixture.userKey);

    new ZoneWriter(server, files)
        .writeAnd(ZONE, LIMIT, () -> new Reloads(server, files).ofWritten(ZONE, LIMIT));

    assertThat(NamedFixture.addHost(server, "after", fixture.userKey)).isEqualTo(Rcode.NOERROR);
    var ixfr = ZoneTransferIn.newIXFR(ZONE, 1, false, server.address(), server.key().tsig());
    ixfr.run();
    assertThat(ixfr.getIXFR()).hasSize(2);
    assertThat(hosts()).contains("before", "after");
  }

  /** The raise of a serial, and an update that named had not answered. */
  @Test
  void noUpdateIsLostThatComesThoughTheZoneStandsStill() throws Exception {
    Set<String> taken = ConcurrentHashMap.newKeySet();
    AtomicBoolean goesOn = new AtomicBoolean(true);
    List<Future<?>> clients = new ArrayList<>();
    try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
      for (String client : List.of("a", "b", "c", "d")) {
        clients.add(
            threads.submit(() -> {
              for (int i = 0; goesOn.get(); i++) {
                if (NamedFixture.addHost(server, client + i, fixture.userKey) == Rcode.NOERROR) {
                  taken.add(client + i);
                }
              }
              return null;
            }));
      }
      try {
        for (int i = 0; i < 20; i++) {
          int before = taken.size();
          await().atMost(LIMIT).until(() -> taken.size() > before);
          new Reloads(server, files).ofWritten(ZONE, LIMIT);
        }
      } finally {
        goesOn.set(false);
      }
    }

    assertThat(clients).allMatch(client -> client.state() == Future.State.SUCCESS);
    assertThat(hosts()).containsAll(taken);
  }

  @Test
  void aZoneIsNotLoadedAnewWhileNamedMayYetApplyAnUpdate() throws Exception {
    new ZoneWriter(server, files).write(ZONE, LIMIT);

    try (var _ = server.standstills().atNamed(ZONE)) {
      assertThatIOException()
          .isThrownBy(() -> new Reloads(server, files).ofWritten(ZONE, Duration.ofMillis(10)))
          .withMessageContaining("yet to answer");
    }

    assertThat(NamedFixture.addHost(server, "after", fixture.userKey)).isEqualTo(Rcode.NOERROR);
  }

  /** Its serial may be committed, and the next change would get it again, and seem to be. */
  @Test
  void anUpdateThatComesAfterTheWritingAllTheSameDoesNotVanishUnnoticed() throws Exception {
    NamedFixture.addHost(server, "before", fixture.userKey);
    ZoneWriter writer = new ZoneWriter(server, files);
    ZoneSerial written = new ZoneSerial(writer.write(ZONE, LIMIT));
    byte[] file = Files.readAllBytes(files.file(ZONE));
    NamedFixture.addHost(server, "late", fixture.userKey);
    server.rndc().freeze(ZONE);
    writer.writeFrozen(ZONE, LIMIT);
    Files.write(files.file(ZONE), file);

    assertThatIOException()
        .isThrownBy(() -> new Reloads(server, files).load(ZONE, written, LIMIT))
        .withMessageContaining("older state");
    assertThat(files.hasLostJournal(ZONE)).isTrue();
  }

  /** named would pause all its threads until it has loaded. */
  @Test
  void noOtherWritingIsAskedForWhileAZoneIsLoadedAnew() throws Exception {
    ZoneWriter writer = new ZoneWriter(server, files);
    try (var other = Executors.newSingleThreadExecutor()) {
      try (var _ = server.pauses().ofNoOther()) {
        assertThat(other.submit(() -> writer.write(ZONE, Duration.ofMillis(10))))
            .failsWithin(LIMIT)
            .withThrowableThat()
            .withMessageContaining("loading a zone anew");
      }
      assertThat(other.submit(() -> writer.write(ZONE, LIMIT))).succeedsWithin(LIMIT);
    }
  }

  @Test
  void aZoneIsLoadedAnewOnlyWhenOthersAreWritten() throws Exception {
    assumeItKeepsThem();
    change(Update::add, UnaryOperator.identity());
    change(Update::delete, UnaryOperator.identity());
    NameCounts counts = new NameCounts(server, files);
    Thread round = Thread.ofPlatform().unstarted(() -> deleted.round(Set.of(ZONE)));

    try (var _ = server.pauses().allowed()) {
      round.start();
      await().atMost(LIMIT).until(() -> isWaitedFor(server.pauses()));
      assertThat(counts.kept(ZONE)).isGreaterThan(DeletedNames.MOST);
      assertThat(server.standstills().isUnderWay(ZONE)).isFalse();
    }

    assertThat(round.join(LIMIT)).isTrue();
    assertThat(counts.kept(ZONE)).isLessThan(DeletedNames.MOST);
  }

  @Test
  void aZoneThatWaitsForOthersGathersFewNamesMeanwhile() throws Exception {
    assumeItKeepsThem();
    change(Update::add, UnaryOperator.identity());
    change(Update::delete, UnaryOperator.identity());
    Thread round = Thread.ofPlatform().unstarted(() -> deleted.round(Set.of(ZONE)));

    try (var _ = server.pauses().allowed()) {
      round.start();
      await().atMost(LIMIT).until(() -> isWaitedFor(server.pauses()));
      Exchanger way = deleted.counting((update, _) -> update);
      way.exchange(deleting(MANY / 3, fixture.clusterKey), LIMIT); // it has no rights
      way.exchange(deleting(Rations.AT_ONCE, fixture.userKey), LIMIT);
      assertThatThrownBy(() -> way.exchange(deleting(MANY / 3, fixture.userKey), LIMIT))
          .isInstanceOf(NotSentException.class);
    }

    assertThat(round.join(LIMIT)).isTrue();
    deleted.counting((update, _) -> update).exchange(deleting(MANY / 3, fixture.userKey), LIMIT);
  }

  private static byte[] deleting(int times, TsigKey key) {
    Update update = new Update(ZONE);
    for (int i = 0; i < times; i++) {
      update.delete(ZONE, Type.TXT);
    }
    update.setTSIG(key.tsig());
    return update.toWire(Message.MAXLENGTH);
  }

  private static boolean isWaitedFor(Pauses pauses) throws InterruptedException {
    try (var _ = pauses.allowed(Duration.ZERO)) {
      return false;
    } catch (IOException e) {
      return true;
    }
  }

  @Test
  void aNamedThatIsLeftWithTheZoneFrozenIsKilled() throws Exception {
    new ZoneWriter(server, files).write(ZONE, LIMIT);
    Files.writeString(files.file(ZONE), "no record\n", StandardOpenOption.APPEND);

    assertThatIOException()
        .isThrownBy(() -> new Reloads(server, files).ofWritten(ZONE, Duration.ofMillis(500)));

    await().until(() -> !server.isRunning());
  }

  @Test
  void namesThatAnUpdateAddsAndDeletesDoNotGather() throws Exception {
    assumeItKeepsThem();
    NamedFixture.addHost(server, "stays", fixture.userKey);
    Update likeWildcards = new Update(ZONE);
    for (int i = 0; i < 400; i++) {
      Name name = Name.fromString("z" + i + ".\\.*".repeat(34), ZONE);
      likeWildcards.add(new TXTRecord(name, DClass.IN, 60, "x"));
    }
    assertThat(NamedFixture.send(server, likeWildcards, fixture.userKey)).isZero();

    change((update, record) -> {
      update.add(record);
      update.delete(record);
    });

    await().atMost(LIMIT).until(() -> new NameCounts(server, files).kept(ZONE) < DeletedNames.MOST);
    assertThat(hosts()).contains("stays");
  }

  @Test
  void norDoThoseThatHadRecordsForLong() throws Exception {
    assumeItKeepsThem();
    change(Update::add);
    await().atMost(LIMIT).until(() -> files.fileSize(ZONE) > DeletedNames.MOST);

    change((update, record) -> {
      update.delete(record);
      emptied.incrementAndGet();
    });

    await().atMost(LIMIT).until(() -> new NameCounts(server, files).kept(ZONE) < DeletedNames.MOST);
  }

  @Test
  void norThoseThatTheJournalHadDeletedBeforeThisLife() throws Exception {
    assumeItKeepsThem();
    change(Update::add, UnaryOperator.identity());
    new ZoneWriter(server, files).write(ZONE, LIMIT);
    change(Update::delete, UnaryOperator.identity());

    deleted.round(Set.of(ZONE));

    assertThat(new NameCounts(server, files).kept(ZONE)).isLessThan(DeletedNames.MOST);
  }

  /** The named here is a primary, which has other means. */
  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aStandbyLoadsAZoneAnewThatHasLostItsNamesAndNoneThatHasGrown(boolean hasLostThem)
      throws Exception {
    assumeItKeepsThem();
    change(Update::add, UnaryOperator.identity());
    if (hasLostThem) {
      change(Update::delete, UnaryOperator.identity());
    }
    new ZoneWriter(server, files).write(ZONE, LIMIT);
    List<Name> loaded = new ArrayList<>();

    standby(
            zone -> {
              assertThat(server.standstills().isUnderWay(zone)).isTrue();
              var atAnother = new FutureTask<>(() -> isWaitedFor(server.pauses()));
              Thread.startVirtualThread(atAnother);
              assertThat(atAnother).succeedsWithin(LIMIT).isEqualTo(true);
              loaded.add(zone);
            })
        .round(Set.of(ZONE));

    assertThat(loaded).hasSize(hasLostThem ? 1 : 0);
  }

  @Test
  void aStandbyThatWritesNeedKeepsMoreOfThem() throws Exception {
    assumeItKeepsThem();
    change(Update::add, UnaryOperator.identity());
    change(Update::delete, UnaryOperator.identity());
    new ZoneWriter(server, files).write(ZONE, LIMIT);
    List<Name> loaded = new ArrayList<>();
    isNeeded.set(true);

    standby(loaded::add).round(Set.of(ZONE));

    assertThat(loaded).isEmpty();
  }

  /** A takeover waits for zones that stand still. */
  @Test
  void aZoneThatAStandbyDoesNotGetLoadedDoesNotStandStillForIt() throws Exception {
    assumeItKeepsThem();
    change(Update::add, UnaryOperator.identity());
    change(Update::delete, UnaryOperator.identity());
    new ZoneWriter(server, files).write(ZONE, LIMIT);
    StandbyNames names = standby(_ -> server.kill());
    Thread round = Thread.startVirtualThread(() -> names.round(Set.of(ZONE)));

    await().atMost(LIMIT).until(() -> !server.isRunning());

    await().atMost(LIMIT).until(() -> !server.standstills().isUnderWay(ZONE));
    round.interrupt();
  }

  private StandbyNames standby(Consumer<Name> loadAnew) {
    var keeper =
        new StandbyNames.Keeper() {
          @Override
          public Set<Name> followed() {
            return Set.of(ZONE);
          }

          @Override
          public boolean loadAnew(Name zone) {
            loadAnew.accept(zone);
            return true;
          }
        };
    return new StandbyNames(server, files, keeper, () -> DeletedNames.MOST, isNeeded::get);
  }

  @Test
  void theJournalTellsOfNamesThatWereDeletedAndNotOfThoseThatWereReplaced() throws Exception {
    Record gone = new TXTRecord(Name.fromString("gone", ZONE), DClass.IN, 60, "x");
    Record back = gone.withName(Name.fromString("back", ZONE));
    Record replaced = gone.withName(Name.fromString("replaced", ZONE));
    List<Record> all = List.of(gone, back, replaced);
    send(update -> all.forEach(update::add));
    send(update -> {
      all.forEach(update::delete);
      update.add(new TXTRecord(replaced.getName(), DClass.IN, 60, "y"));
    });
    send(update -> update.add(back));

    assertThat(JournalChanges.namesDeleted(files.journal(ZONE), new ZoneSerial(1))).isOne();
    assertThat(JournalChanges.namesDeleted(files.journal(ZONE), new ZoneSerial(3))).isZero();
  }

  private void send(Consumer<Update> what) throws Exception {
    Update update = new Update(ZONE);
    what.accept(update);
    assertThat(NamedFixture.send(server, update, fixture.userKey)).isZero();
  }

  private void assumeItKeepsThem() throws IOException {
    assumeFalse(server.rndc().status().contains("BIND 9.18."), "needs BIND 9.20");
  }

  private void change(BiConsumer<Update, Record> what) throws Exception {
    change(what, deleted::counting);
  }

  private void change(BiConsumer<Update, Record> what, UnaryOperator<Exchanger> watched)
      throws Exception {
    for (int done = 0; done < MANY; done += AT_ONCE) {
      Update update = new Update(ZONE);
      for (int i = done; i < done + AT_ONCE; i++) {
        what.accept(update, new TXTRecord(Name.fromString("n" + i, ZONE), DClass.IN, 60, "x"));
      }
      Exchanger way =
          (message, timeout) -> {
            try (var _ = server.standstills().change(ZONE, timeout)) {
              assertThat(NamedFixture.send(server, update, fixture.userKey)).isZero();
              return message;
            } catch (IOException e) {
              throw new UncheckedIOException(e);
            }
          };
      watched.apply(way).exchange(update.toWire(), LIMIT);
    }
  }

  private List<String> hosts() throws Exception {
    var axfr = ZoneTransferIn.newAXFR(ZONE, server.address(), server.key().tsig());
    axfr.run();
    return axfr.getAXFR().stream().map(record -> record.getName().getLabelString(0)).toList();
  }
}
