package dev.zonekeeper.agent.gateway;

import static dev.zonekeeper.agent.gateway.Wire.ZONE;
import static dev.zonekeeper.agent.gateway.Wire.address;
import static org.assertj.core.api.Assertions.assertThat;

import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.time.Duration;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.xbill.DNS.Name;
import org.xbill.DNS.Update;

/** Which transfers go on although memory is tight. */
class OldVersionsTest implements OldVersions.Transfer {
  private long namesEmptied = 70_000;
  private boolean isTight = true;
  private int looks;
  private long now;
  private long stride = OldVersions.LOOK_EVERY.toNanos();
  private final OldVersions versions =
      new OldVersions(
          this::isMemoryTight,
          _ -> namesEmptied,
          new GatewayCounters(new SimpleMeterRegistry()).limits(),
          this::nanoTime);
  private final OldVersions.Held held = versions.hold(ZONE, Optional.empty(), this);
  private Duration waited = Duration.ofSeconds(1);
  private int ended;

  @Test
  void oneOfAZoneThatChangesLittle() {
    versions.changed(Name.root, adding(1_000));
    versions.changed(ZONE, adding(500));
    assertThat(ended).isZero();

    versions.changed(ZONE, adding(1));
    versions.changed(ZONE, adding(1));
    assertThat(ended).isOne();
  }

  @Test
  void updatesThatAreTakenBackLeaveVersionsToo() {
    versions.refused(ZONE, adding(500));
    assertThat(ended).isZero();

    versions.refused(ZONE, adding(1));
    assertThat(ended).isOne();
  }

  @Test
  void oneOfAZoneThatHasLostFewNamesSinceItBeganHoweverFastItIsRead() {
    waited = Duration.ZERO;
    namesEmptied += 10_000;
    versions.changed(ZONE, adding(1));
    assertThat(ended).isZero();

    namesEmptied++;
    versions.changed(ZONE, adding(1));
    assertThat(ended).isOne();
  }

  @Test
  void oneOfAZoneInWhichFewNamesCameAndWentByOneUpdate() {
    Update update = new Update(ZONE);
    update.add(address("fleeting"));
    update.delete(address("fleeting"));
    namesEmptied += 9_999;
    versions.changed(ZONE, update.toWire());
    assertThat(ended).isZero();

    versions.changed(ZONE, update.toWire());
    assertThat(ended).isOne();
  }

  @Test
  void memoryMayGetTightLaterAndThroughAnotherZone() {
    isTight = false;
    versions.changed(ZONE, adding(501));
    assertThat(ended).isZero();

    isTight = true;
    versions.changed(Name.root, adding(1));
    assertThat(ended).isOne();
  }

  @Test
  void notEachUpdateHasItLookedAt() {
    isTight = false;
    stride = 0;
    versions.changed(ZONE, adding(501));
    versions.changed(ZONE, adding(1));
    assertThat(looks).isOne();
  }

  @Test
  void oneWhoseClientKeepsUp() {
    waited = Duration.ofMillis(999);
    versions.changed(ZONE, adding(1_000));
    assertThat(ended).isZero();
  }

  @Test
  void theConnectionOfOneThatIsOver() {
    held.close();
    versions.changed(ZONE, adding(1_000));
    assertThat(ended).isZero();
  }

  private static byte[] adding(int records) {
    Update update = new Update(ZONE);
    IntStream.range(0, records).forEach(i -> update.add(address("host" + i)));
    return update.toWire();
  }

  @Override
  public Duration waited() {
    return waited;
  }

  private boolean isMemoryTight() {
    looks++;
    return isTight;
  }

  private long nanoTime() {
    now += stride;
    return now;
  }

  @Override
  public boolean isOfAnOldCopy() {
    return false;
  }

  @Override
  public void end() {
    ended++;
  }
}
