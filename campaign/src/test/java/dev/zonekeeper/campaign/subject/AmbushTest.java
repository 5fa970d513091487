package dev.zonekeeper.campaign.subject;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class AmbushTest {
  @TempDir private Path folder;

  private static void says(Member member, String text) throws IOException {
    Files.createDirectories(member.log().getParent());
    Files.writeString(member.log(), text, StandardOpenOption.CREATE, StandardOpenOption.APPEND);
  }

  @Test
  void it_catches_who_says_the_words_from_now_on_even_in_pieces() throws Exception {
    Member earlier = new Member(folder.resolve("primary-0"), "primary-0");
    Member later = new Member(folder.resolve("primary-1"), "primary-1");
    says(earlier, "standby -> promoting\n");
    Ambush ambush = new Ambush(List.of(earlier, later), "-> promoting");

    says(later, "named answers\nstandby -> prom");
    assertThat(ambush.await(Duration.ZERO)).isEmpty();

    says(later, "oting\n");
    assertThat(ambush.await(Duration.ZERO)).contains(later);
  }
}
