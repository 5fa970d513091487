package dev.zonekeeper.agent.gateway;

import static dev.zonekeeper.agent.gateway.Wire.ZONE;
import static org.assertj.core.api.Assertions.assertThat;

import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.xbill.DNS.Name;

/** Which transfers go on although memory is tight. */
class OldVersionsTest implements OldVersions.Transfer {
  private long namesCleared = 70_000;
  private final OldVersions versions =
      new OldVersions(
          () -> true, _ -> namesCleared, new GatewayCounters(new SimpleMeterRegistry()).limits());
  private final OldVersions.Held held = versions.hold(ZONE, Optional.empty(), this);
  private Duration waited = Duration.ofSeconds(1);
  private int ended;

  @Test
  void oneOfAZoneThatChangesLittle() {
    versions.changed(Name.root, 10_000);
    versions.changed(ZONE, 500);
    assertThat(ended).isZero();

    versions.changed(ZONE, 1);
    versions.changed(ZONE, 1);
    assertThat(ended).isOne();
  }

  @Test
  void oneOfAZoneThatHasLostFewNamesSinceItBegan() {
    namesCleared += 5_000;
    versions.changed(ZONE, 1);
    assertThat(ended).isZero();

    namesCleared++;
    versions.changed(ZONE, 1);
    assertThat(ended).isOne();
  }

  @Test
  void oneWhoseClientKeepsUp() {
    namesCleared += 10_000;
    waited = Duration.ofMillis(999);
    versions.changed(ZONE, 10_000);
    assertThat(ended).isZero();
  }

  @Test
  void theConnectionOfOneThatIsOver() {
    held.close();
    versions.changed(ZONE, 10_000);
    assertThat(ended).isZero();
  }

  @Override
  public Duration waited() {
    return waited;
  }

  @Override
  public void end() {
    ended++;
  }
}
