package dev.zonekeeper.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.FileSystemException;
import java.util.Locale;
import org.junit.jupiter.api.Test;

class MainTest {
  @Test
  void a_copy_that_fails_names_the_file_that_was_to_be_written() {
    var full = new FileSystemException("/tmp/a.zone", "/dns/seeds/a.zone", "No space left");

    assertThat(Main.words(full)).isEqualTo("from /tmp/a.zone to /dns/seeds/a.zone: No space left");
  }

  /** ssh takes the locale of one's own machine along. */
  @Test
  void numbers_in_configuration_files_have_the_digits_that_named_reads() {
    Locale before = Locale.getDefault();
    try {
      Locale.setDefault(Locale.forLanguageTag("fa-IR"));
      assertThat("%d".formatted(53)).isNotEqualTo("53");

      Main.main(new String[] {"--version"});

      assertThat("%d".formatted(53)).isEqualTo("53");
    } finally {
      Locale.setDefault(before);
    }
  }
}
