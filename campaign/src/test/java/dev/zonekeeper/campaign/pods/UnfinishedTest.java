package dev.zonekeeper.campaign.pods;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.zonekeeper.campaign.fault.Injection;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** A campaign leaves somebody's cluster as it found it. */
class UnfinishedTest {
  private final Unfinished unfinished = new Unfinished();
  private final List<String> undone = new ArrayList<>();

  @Test
  void what_failed_half_way_is_undone_by_a_repair_and_a_fault_around_it_goes_on() throws Exception {
    unfinished.begin("outer", () -> {}, () -> undone.add("outer"));
    assertThatThrownBy(() ->
            unfinished.begin(
                "inner",
                () -> {
                  throw new IOException("away");
                },
                () -> undone.add("inner")))
        .hasMessage("away");
    assertThat(unfinished.isOverdue()).isTrue();

    unfinished.repair();

    assertThat(undone).containsExactly("inner");
    assertThat(unfinished.isOverdue()).isFalse();
  }

  @Test
  void a_campaign_that_is_stopped_undoes_each_once_and_the_last_first() throws Exception {
    Injection outer = unfinished.begin("outer", () -> {}, () -> undone.add("outer")).orElseThrow();
    unfinished.begin("inner", () -> {}, () -> undone.add("inner"));

    unfinished.finishAll();
    outer.undo().run();

    assertThat(undone).containsExactly("inner", "outer");
  }
}
