package dev.zonekeeper.campaign.check;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class StallsTest {
  private static final long SECOND = 1_000_000_000L;

  private static List<String> stalls(long end, long... acknowledged) {
    return Stalls.of(LongStream.of(acknowledged).map(at -> at * SECOND).toArray(), 0, end * SECOND)
        .stream()
        .map(stall -> stall.where() + ": " + stall.what())
        .toList();
  }

  @Test
  void two_minutes_without_an_acknowledgement_are_none() {
    assertThat(stalls(360, 120, 240)).isEmpty();
  }

  @Test
  void more_is_one_at_the_beginning_in_the_middle_and_at_the_end() {
    assertThat(stalls(900, 121, 130, 370, 400))
        .containsExactly(
            "second 0: nothing was acknowledged for 121 s from then on",
            "second 130: nothing was acknowledged for 240 s from then on",
            "second 400: nothing was acknowledged for 500 s from then on");
  }
}
