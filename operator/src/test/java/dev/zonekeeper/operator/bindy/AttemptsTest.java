package dev.zonekeeper.operator.bindy;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.zonekeeper.operator.bindy.Translation.Made;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class AttemptsTest {
  private static final Optional<String> REFUSED = Optional.of("refused");

  private final Attempts attempts = new Attempts();
  private final List<Made> all = IntStream.range(0, 30).mapToObj(AttemptsTest::made).toList();

  private static Made made(int number) {
    ObjectNode manifest = JsonNodeFactory.instance.objectNode().put("kind", "ARecord");
    manifest.putObject("metadata").put("name", "r" + number);
    return new Made(manifest, List.of());
  }

  @Test
  void what_was_refused_is_new_only_when_it_has_changed() {
    all.forEach(made -> attempts.note(made, "as it was", REFUSED));

    assertThat(attempts.untried(all, _ -> "as it was")).isEmpty();
    assertThat(attempts.untried(all, _ -> "mended")).isEqualTo(all);
  }

  @Test
  void those_that_were_refused_are_tried_again_in_turn_and_few_at_a_time() {
    all.forEach(made -> attempts.note(made, "", REFUSED));
    attempts.note(all.get(10), "", Optional.empty());

    List<Made> first = attempts.toTryAgain(all);
    first.forEach(made -> attempts.note(made, "", REFUSED));

    assertThat(first).isEqualTo(all.subList(0, 10));
    assertThat(attempts.toTryAgain(all)).isEqualTo(all.subList(11, 21));
  }
}
