package dev.zonekeeper.elect.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class TokenTest {
  @TempDir private Path account;

  private static String with(String claims) {
    byte[] octets = claims.getBytes(StandardCharsets.UTF_8);
    return "e30." + Base64.getUrlEncoder().withoutPadding().encodeToString(octets) + ".c2ln\n";
  }

  @Test
  void it_names_the_pod_that_it_is_bound_to() throws IOException {
    Files.writeString(
        account.resolve("token"), with("{\"kubernetes.io\": {\"pod\": {\"name\": \"copy\"}}}"));

    assertThat(Token.pod(account)).contains("copy");
  }

  @Test
  void other_tokens_name_none() throws IOException {
    assertThat(Token.pod(account)).isEmpty();
    for (String token : List.of("", "static", "a.!.b", with("{}"), with("{\"open\": ["))) {
      Files.writeString(account.resolve("token"), token);
      assertThat(Token.pod(account)).as(token).isEmpty();
    }
  }
}
