package dev.zonekeeper.agent.batch;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.zonekeeper.core.ZoneSerial;
import dev.zonekeeper.dns.ClientUpdate;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class ZoneLooksTest {
  private long now;
  private final Soa zone = new Soa();
  private final ZoneLooks looks = new ZoneLooks(zone, () -> ++now);
  private final ClientUpdate ofTwoNames = Updates.read(Updates.deleting("a", "b"));

  @BeforeEach
  void a_look() throws Exception {
    zone.has(
        Stream.concat(
                Updates.ofTypes("a", 65_001, 7).stream(), Updates.ofTypes("b", 65_001, 2).stream())
            .toList());
    lookFor(ofTwoNames, _ -> {});
  }

  private void lookFor(ClientUpdate update, Consumer<byte[]> onMessage) throws Exception {
    looks.lookAtAll(update, looks.questions(update, 0), ++now, onMessage);
  }

  @Test
  void after_a_look_its_key_has_to_rest_and_no_other() throws Exception {
    ClientUpdate slow = Updates.ofAnotherKey();
    lookFor(slow, _ -> now += 1_000);

    lookFor(ofTwoNames, _ -> {});

    assertThatThrownBy(() -> lookFor(slow, _ -> {})).hasMessageContaining("a moment ago");
    now += 3_000;
    lookFor(slow, _ -> {});
    assertThat(zone.transfers()).isEqualTo(4);
  }

  @Test
  void that_rest_ends_with_the_epoch_as_what_it_has_found_does() throws Exception {
    ClientUpdate slow = Updates.ofAnotherKey();
    lookFor(slow, _ -> now += 1_000);
    now++;

    zone.raiseTo(1L << 30);
    lookFor(slow, _ -> {});

    assertThat(zone.transfers()).isEqualTo(3);
  }

  @Test
  void no_name_has_more_than_the_fullest_had_and_all_that_came_since() throws Exception {
    assertThat(looks.mostChangedBy(ofTwoNames)).isEqualTo(2 * 7);

    looks.count(Updates.read(Updates.addingTypes("a", 65_101, 3)));

    assertThat(looks.mostChangedBy(ofTwoNames)).isEqualTo(2 * 10);
  }

  /** Or a key that may change one record would have all others need a look each time. */
  @Test
  void deletions_do_not_count_and_one_type_no_more_than_an_rrset_holds() throws Exception {
    for (int i = 0; i < 1_000; i++) {
      looks.count(Updates.read(Updates.addingTypes("a", 65_101, 1)));
      looks.count(Updates.read(Updates.removing("a")));
    }

    assertThat(looks.mostChangedBy(ofTwoNames)).isEqualTo(2 * 107);
  }

  @Test
  void a_look_says_nothing_of_another_epoch() throws Exception {
    zone.raiseTo(ZoneSerial.firstOf(2).value());

    assertThat(looks.mostChangedBy(ofTwoNames)).isEqualTo(ofTwoNames.mostChanged());
  }
}
