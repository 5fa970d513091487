package dev.zonekeeper.campaign.subject;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class PlainNamedTest {
  @Test
  void a_fault_that_is_healed_after_the_end_starts_nothing(@TempDir Path home) throws IOException {
    PlainNamed named = new PlainNamed("plain", home, 1, List.of(), List.of());
    named.killForGood();

    named.start();

    assertThat(home.resolve("plain/named.log")).doesNotExist();
  }
}
