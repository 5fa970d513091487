package dev.zonekeeper.agent.gateway;

import static org.assertj.core.api.Assertions.assertThat;

import dev.zonekeeper.cluster.status.HeldBack;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

/** Who is held back is named, for a while, and there is no end to the names that clients choose. */
class AtLimitTest {
  private final SimpleMeterRegistry meters = new SimpleMeterRegistry();
  private final AtomicLong now = new AtomicLong();
  private final AtLimit limits = new AtLimit(meters, now::get);

  private void holdsBack(String who) {
    limits.reached(AtLimit.Limit.UPDATES, () -> who);
    now.addAndGet(Duration.ofSeconds(1).toNanos());
  }

  @Test
  void whoWasHeldBackIsNamedForAMinute() {
    holdsBack("zone a.");
    Gauge gauge =
        meters.get("zonekeeper_held_back").tags("limit", "updates", "who", "zone a.").gauge();
    assertThat(gauge.value()).isOne();
    assertThat(limits.heldBack()).extracting(HeldBack::who).containsExactly("zone a.");

    now.addAndGet(Duration.ofMinutes(1).toNanos());

    assertThat(gauge.value()).isZero();
    assertThat(limits.heldBack()).isEmpty();
  }

  @Test
  void ofManyOnlyTheLastAreNamedAndWhoGoesOnIsAmongThem() {
    for (int i = 0; i < 20; i++) {
      holdsBack("zone greedy.");
      holdsBack("zone " + i + ".");
    }

    assertThat(limits.heldBack())
        .extracting(HeldBack::who)
        .containsExactly("zone 16.", "zone 17.", "zone 18.", "zone greedy.", "zone 19.");
    assertThat(meters.get("zonekeeper_held_back").gauges()).hasSize(AtLimit.MOST_NAMED);
  }
}
