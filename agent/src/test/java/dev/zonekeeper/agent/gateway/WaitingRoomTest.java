package dev.zonekeeper.agent.gateway;

import static org.assertj.core.api.Assertions.assertThat;

import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.net.InetAddress;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.xbill.DNS.Name;

class WaitingRoomTest {
  private final WaitingRoom room =
      new WaitingRoom(new AtLimit(new SimpleMeterRegistry(), () -> 0), Duration.ZERO);
  private final CountDownLatch answered = new CountDownLatch(1);

  @AfterEach
  void all_leave() {
    answered.countDown();
  }

  @Test
  void queries_without_a_key_leave_seats_for_other_addresses_and_for_keys() {
    for (int i = 0; i < 1_756; i++) {
      assertThat(getsSeat(Optional.empty(), "192.0.2.1")).isTrue();
    }

    assertThat(getsSeat(Optional.empty(), "192.0.2.1")).isFalse();
    assertThat(getsSeat(Optional.empty(), "192.0.2.2")).isTrue();
    assertThat(getsSeat(Optional.of(Name.root), "192.0.2.1")).isTrue();
  }

  private boolean getsSeat(Optional<Name> key, String address) {
    var isSeated = new CompletableFuture<Boolean>();
    WaitingRoom.Way stays =
        () -> {
          isSeated.complete(true);
          answered.await();
          return Optional.empty();
        };
    Thread.startVirtualThread(
        new FutureTask<>(() -> {
          room.query(new byte[12], () -> key, InetAddress.ofLiteral(address), stays);
          return isSeated.complete(false);
        }));
    return isSeated.join();
  }
}
