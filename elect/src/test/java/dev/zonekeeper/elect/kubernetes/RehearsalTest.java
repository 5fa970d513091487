package dev.zonekeeper.elect.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpsServer;
import dev.zonekeeper.elect.Json;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RehearsalTest {
  private static final String LEASES = "/apis/coordination.k8s.io/v1/namespaces/it/leases";

  /** A replica that had lost its term would else wait for ever, and the image's build with it. */
  @Test
  void the_lease_keeps_the_term_that_was_written(@TempDir Path folder) throws Exception {
    Account account = Account.madeIn(folder);
    HttpsServer server = Rehearsal.serve(account.keys(), Account.PASSWORD.toCharArray());
    try (Api api = account.apiOf(server, Duration.ofMinutes(1))) {
      api.patch(LEASES + "/it", Map.of("spec", Map.of("leaseTransitions", 2L)));

      Json listed = api.read(LEASES + "?fieldSelector=it").get("items").items().getFirst();
      assertThat(listed.get("spec").get("leaseTransitions").number()).isEqualTo(2);
      assertThat(api.get(LEASES + "/it")).contains(listed);
    } finally {
      server.stop(0);
    }
  }
}
