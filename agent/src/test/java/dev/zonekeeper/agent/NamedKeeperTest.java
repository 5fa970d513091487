package dev.zonekeeper.agent;

import static dev.zonekeeper.agent.named.NamedFixture.LIMIT;
import static dev.zonekeeper.agent.named.NamedFixture.ZONE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.zonekeeper.agent.home.MemberHome;
import dev.zonekeeper.agent.named.NameServer;
import dev.zonekeeper.agent.named.NamedFixture;
import dev.zonekeeper.agent.named.NamedHealth;
import dev.zonekeeper.agent.named.NamedSettings;
import dev.zonekeeper.agent.named.Serving;
import dev.zonekeeper.agent.named.ZoneRole;
import dev.zonekeeper.cluster.catalog.ZoneSpec;
import dev.zonekeeper.dns.net.Exchanger;
import dev.zonekeeper.dns.net.OutcomeUnknownException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.function.DoubleSupplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.xbill.DNS.Name;

/** With a real named. */
class NamedKeeperTest implements NamedKeeper.Listener {
  private static final Duration MOMENT = Duration.ofMillis(200);

  private final CountDownLatch restarted = new CountDownLatch(1);

  @TempDir Path folder;
  private NamedFixture fixture;
  private NamedSettings settings;
  private NameServer server;
  private MemberHome home;
  private NamedHealth probe;
  private NamedKeeper keeper;
  private DoubleSupplier memoryLeft = () -> 1;

  @BeforeEach
  void open() throws Exception {
    fixture = new NamedFixture(folder);
    settings = fixture.settings("primary-0");
    home = MemberHome.open("primary-0", settings.workDir(), new SecureRandom());
    server = fixture.server(settings);
    probe = new NamedHealth(server.address(), new SecureRandom());
    fixture.seed(settings, ZONE, 1);
    Serving serving =
        new Serving(fixture.members, List.of(new ZoneSpec(ZONE, List.of(), List.of())), List.of());
    ZonePlan plan = new ZonePlan(serving, Map.of(ZONE, ZoneSpec.FIRST), Map.of());
    keeper =
        new NamedKeeper(
            server,
            NamedFixture.files(settings),
            home,
            probe,
            () -> memoryLeft.getAsDouble(),
            plan,
            this);
    keeper.start();
  }

  @AfterEach
  void close() throws Exception {
    fixture.close();
    probe.close();
    home.close();
  }

  @Test
  void aNamedThatOwesAnAnswerIsReplacedByOneThatOwesNone() throws Exception {
    long first = server.pid().orElseThrow();
    Exchanger late =
        (_, _) -> {
          throw new OutcomeUnknownException("no answer in time");
        };
    assertThatThrownBy(() -> server.unanswered().counting(late).exchange(new byte[0], LIMIT))
        .isInstanceOf(OutcomeUnknownException.class);

    keeper.endLateUpdates();

    assertThat(restarted.await(LIMIT.toSeconds(), TimeUnit.SECONDS)).isTrue();
    assertThat(server.pid().orElseThrow()).isNotEqualTo(first);
    assertThat(server.unanswered().any()).isFalse();
  }

  @Test
  void zonesThatDoNotFitTwiceAreDroppedBeforeTheyAreLoadedForAnotherRole() throws Exception {
    List<Boolean> hasZone = new ArrayList<>();
    memoryLeft =
        () -> {
          hasZone.add(server.has(ZONE));
          return hasZone.getLast() ? 0 : 1;
        };

    assertThat(keeper.become(ZoneRole.PRIMARY)).isEmpty();

    assertThat(hasZone).containsExactly(true, false);
    assertThat(server.zonesReady(ZoneRole.PRIMARY, Set.of(ZONE), LIMIT)).isEmpty();
  }

  @Test
  void aZoneThatGoesIsInDoubtUntilNamedHasSaidSo() throws Exception {
    Name next = Name.fromString("next", ZONE);
    Serving serving =
        new Serving(fixture.members, List.of(new ZoneSpec(next, List.of(), List.of())), List.of());
    signal("STOP");
    var change =
        new FutureTask<>(
            () -> keeper.serve(new ZonePlan(serving, Map.of(next, ZoneSpec.FIRST), Map.of())));
    Thread.startVirtualThread(change);

    await().atMost(LIMIT).until(server::isReconfiguring);
    for (Name zone : List.of(ZONE, next)) {
      assertThat(server.has(zone)).isFalse();
      assertThatIOException().isThrownBy(() -> server.has(zone, Duration.ZERO));
    }

    signal("CONT");
    change.get();
    assertThat(server.has(ZONE, Duration.ZERO)).isFalse();
    assertThat(server.has(next, Duration.ZERO)).isTrue();
  }

  @Test
  void aZoneThatHasGoneMeanwhileIsNotWaitedFor() throws Exception {
    Set<Name> before = keeper.zones();
    keeper.serve(
        new ZonePlan(new Serving(fixture.members, List.of(), List.of()), Map.of(), Map.of()));

    assertThat(keeper.awaitZones(before)).isEmpty();
  }

  @Test
  void aSecondaryZoneIsLoadedAnewAsOftenAsItIsAskedForButNoPrimaryOne() throws Exception {
    for (int serial = 2; serial <= 3; serial++) {
      keeper.awaitZones(Set.of(ZONE));
      Path file = NamedFixture.files(settings).file(ZONE);
      Files.writeString(
          file, "$TTL 60\n@ SOA ns host %d 3600 60 604800 60\n@ NS ns.other.\n".formatted(serial));

      assertThat(keeper.loadAnew(ZONE)).isTrue();

      keeper.awaitZones(Set.of(ZONE));
      assertThat(NamedFixture.serial(server, ZONE)).hasValue(serial);
    }
    keeper.become(ZoneRole.PRIMARY);
    assertThat(keeper.loadAnew(ZONE)).isFalse();
  }

  private void signal(String name) throws Exception {
    String command = "kill -%s %d".formatted(name, server.pid().orElseThrow());
    assertThat(new ProcessBuilder("sh", "-c", command).start().waitFor()).isZero();
  }

  @Test
  void oneThatHasAnsweredAllGoesOn() throws Exception {
    long first = server.pid().orElseThrow();
    server.unanswered().counting((update, _) -> update).exchange(new byte[0], LIMIT);

    keeper.endLateUpdates();

    assertThat(probe.probe(ZONE, LIMIT)).isInstanceOf(NamedHealth.Alive.class);
    assertThat(server.pid()).hasValue(first);
  }

  @Test
  void aPrimaryIsReplacedIfItSaysNothingToAnUpdateOfOurOwn() throws Exception {
    keeper.become(ZoneRole.PRIMARY);
    long first = server.pid().orElseThrow();
    keeper.killIfStuck(ZONE, LIMIT);
    keeper.killIfStuck(Name.fromString("not.served."), LIMIT);
    assertThat(probe.probe(ZONE, LIMIT)).isInstanceOf(NamedHealth.Alive.class);
    assertThat(server.pid()).hasValue(first);

    signal("STOP");
    await().atMost(LIMIT).until(() -> server.ignoresUpdates(ZONE, MOMENT));
    keeper.killIfStuck(ZONE, MOMENT);

    assertThat(restarted.await(LIMIT.toSeconds(), TimeUnit.SECONDS)).isTrue();
  }

  @Override
  public void health(boolean healthy) {}

  @Override
  public void restarted() {
    restarted.countDown();
  }

  @Override
  public void dataLost() {}
}
