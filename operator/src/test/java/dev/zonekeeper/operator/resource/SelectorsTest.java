package dev.zonekeeper.operator.resource;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.fabric8.kubernetes.api.model.LabelSelector;
import io.fabric8.kubernetes.api.model.LabelSelectorRequirement;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SelectorsTest {
  /** The API server refuses these, too, unless its definitions are older than the operator. */
  @ParameterizedTest
  @CsvSource({"zone, in", "zone,", ", Exists"})
  void one_with_a_typo_is_not_taken_for_one_that_selects_nothing(String key, String operator) {
    var selector =
        new LabelSelector(List.of(new LabelSelectorRequirement(key, operator, null)), Map.of());

    assertThatThrownBy(() -> Selectors.check("recordsFrom", selector))
        .hasMessageStartingWith("recordsFrom: each of matchExpressions needs a key");
  }

  @Test
  void nor_is_one_that_lacks_its_values() {
    var selector =
        new LabelSelector(List.of(new LabelSelectorRequirement("zone", "In", null)), Map.of());

    assertThatThrownBy(() -> Selectors.check("recordsFrom", selector))
        .hasMessage("recordsFrom: the operator In needs values");
  }
}
