package dev.zonekeeper.agent.batch;

import static org.assertj.core.api.Assertions.assertThat;

import dev.zonekeeper.core.ZoneSerial;
import dev.zonekeeper.dns.ClientUpdate;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class ZoneLooksTest {
  private final Soa zone = new Soa();
  private final ZoneLooks looks = new ZoneLooks(zone);
  private final ClientUpdate ofTwoNames = Updates.read(Updates.deleting("a", "b"));

  @BeforeEach
  void a_look() throws Exception {
    zone.has(
        Stream.concat(
                Updates.ofTypes("a", 65_001, 7).stream(), Updates.ofTypes("b", 65_001, 2).stream())
            .toList());
    looks.lookAtAll(looks.questions(ofTwoNames.zone(), 0), System.nanoTime(), _ -> {});
  }

  @Test
  void no_name_has_more_than_the_fullest_had_and_all_that_came_since() throws Exception {
    assertThat(looks.mostChangedBy(ofTwoNames)).isEqualTo(2 * 7);

    looks.count(Updates.read(Updates.addingTypes("a", 65_101, 3)));

    assertThat(looks.mostChangedBy(ofTwoNames)).isEqualTo(2 * 10);
  }

  @Test
  void a_look_says_nothing_of_another_epoch() throws Exception {
    zone.raiseTo(ZoneSerial.firstOf(2).value());

    assertThat(looks.mostChangedBy(ofTwoNames)).isEqualTo(ofTwoNames.mostChanged());
  }
}
