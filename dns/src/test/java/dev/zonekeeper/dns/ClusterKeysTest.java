package dev.zonekeeper.dns;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import org.junit.jupiter.api.Test;

class ClusterKeysTest {
  private static final String OLD =
      """
      key "cluster" {
      	algorithm hmac-sha256;
      	secret "c2VjcmV0";
      };
      """;
  private static final String NEXT = OLD.replace("cluster", "next");

  private static ClusterKeys of(String file) {
    return new ClusterKeys(TsigKey.parse(file));
  }

  @Test
  void a_member_signs_with_the_first_key_of_the_file_and_takes_all() {
    ClusterKeys keys = of(NEXT + OLD);

    assertThat(keys.first().name()).hasToString("next.");
    assertThat(keys.find(Samples.name("Cluster."))).contains(keys.all().getLast());
    assertThat(keys.find(Samples.name("other."))).isEmpty();
  }

  @Test
  void a_key_that_is_there_twice_is_one_key() {
    assertThat(of(OLD + NEXT + OLD).all()).hasSize(2);
  }

  @Test
  void a_file_without_a_key_or_with_two_of_one_name_is_refused() {
    assertThatIllegalArgumentException()
        .isThrownBy(() -> of("# nothing yet"))
        .withMessage("expected a key, found none");
    assertThatIllegalArgumentException()
        .isThrownBy(() -> of(OLD + OLD.replace("c2VjcmV0", "b3RoZXI=")))
        .withMessage("cluster. is the name of two different keys; give the new one another");
  }
}
