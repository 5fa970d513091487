package dev.zonekeeper.agent.gateway;

import static org.assertj.core.api.Assertions.assertThat;

import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.net.InetAddress;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.xbill.DNS.Name;

class WaitingRoomTest {
  private final WaitingRoom room = new WaitingRoom(new AtLimit(new SimpleMeterRegistry(), () -> 0));

  @Test
  void queries_without_a_key_leave_seats_for_other_addresses_and_for_keys() {
    for (int i = 0; i < 1_756; i++) {
      assertThat(getsSeat(Optional.empty(), "192.0.2.1")).isTrue();
    }

    assertThat(getsSeat(Optional.empty(), "192.0.2.1")).isFalse();
    assertThat(getsSeat(Optional.empty(), "192.0.2.2")).isTrue();
    assertThat(getsSeat(Optional.of(Name.root), "192.0.2.1")).isTrue();
  }

  @Test
  void a_seat_that_is_closed_is_free_for_the_next() throws WaitingRoom.NoRoomException {
    for (int i = 0; i < 10_000; i++) {
      try (var seat = room.seat(new byte[60_000], Optional::empty)) {
        seat.takeForQuery(InetAddress.ofLiteral("192.0.2.1"));
      }
    }

    assertThat(getsSeat(Optional.empty(), "192.0.2.1")).isTrue();
  }

  private boolean getsSeat(Optional<Name> key, String address) {
    try {
      room.seat(new byte[12], () -> key).takeForQuery(InetAddress.ofLiteral(address));
      return true;
    } catch (WaitingRoom.NoRoomException e) {
      return false;
    }
  }
}
