package dev.zonekeeper.campaign.pods;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class ReleaseFaultsTest {
  @Test
  void the_members_key_goes_through_its_three_steps_again_and_again() {
    List<String> names = List.of("theirs");
    List<String> steps = new ArrayList<>();
    for (int revision = 7; revision < 13; revision++) {
      names = ReleaseFaults.after(names, revision);
      steps.add(String.join(" ", names).replaceAll("zonekeeper-campaign-0*", ""));
    }

    assertThat(steps).containsExactly("theirs 7", "7 theirs", "7", "7 10", "10 7", "10");
  }
}
