package dev.zonekeeper.agent.batch;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.zonekeeper.core.ZoneSerial;
import dev.zonekeeper.dns.ClientUpdate;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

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

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void after_slow_questions_batches_of_that_key_do_without_for_a_while(boolean hasLongRecords)
      throws Exception {
    if (hasLongRecords) {
      zone.hasLongRecords();
    }
    zone.hasOctets(100 << 20);
    LargeChanges changes = new LargeChanges(looks);
    List<ClientUpdate> batch =
        Stream.of("c", "d", "e", "f").map(name -> Updates.read(Updates.deleting(name))).toList();
    zone.onQuestion(() -> now += Questions.PATIENCE.toNanos());
    assertThat(changes.changeFewTogether(batch)).isFalse();
    zone.onQuestion(() -> {});

    assertThat(changes.changeFewTogether(batch.subList(0, 2))).isFalse();

    assertThat(zone.questions()).isOne();
    assertThat(looks.questionsOfBatch(Updates.ofAnotherKey(), 1).areTooDear()).isFalse();
    now += ZoneLooks.BATCHES_REST.toNanos();
    assertThat(changes.changeFewTogether(batch)).isTrue();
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
