package dev.zonekeeper.e2e;

import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;

/** For how long a leader's word holds that a zone cannot be made. */
final class RefusalsTest {
  private static final String SEED = "$TTL 60\n@ SOA a. b. 1 3600 600 604800 60\n@ NS a.\n";

  @Test
  void a_record_that_a_longer_signature_would_not_fit_beside_is_refused_for_one_term()
      throws IOException {
    try (LocalCluster cluster = LocalCluster.up("--primaries", "2", "--secondaries", "0")) {
      String leader = cluster.awaitStatus("one leads", s -> s.leader() != null).leader();
      Path seed = cluster.dir().resolve("large.zone");
      Files.writeString(seed, SEED + "a TYPE999 \\# 65000 " + "00".repeat(65_000) + "\n");
      LocalCluster.edit(
          cluster.dir().resolve("cluster.json"),
          json ->
              json.withArrayProperty("zones")
                  .addObject()
                  .put("name", "large.example")
                  .put("seed", seed.toString()));
      awaitRefusals(cluster, leader, 1);

      cluster.zonekeeper("switchover").expect(0);
      cluster.zonekeeper("switchover").expect(0);

      awaitRefusals(cluster, leader, 2);
    }
  }

  private static void awaitRefusals(LocalCluster cluster, String member, int count) {
    await()
        .atMost(LocalCluster.START)
        .until(() -> cluster.logs().mentions(member, "more than 63500 octets").size() >= count);
  }
}
