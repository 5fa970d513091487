package dev.zonekeeper.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import dev.zonekeeper.lab.ClusterStatus;
import java.io.IOException;
import java.nio.file.Files;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** More zones than are made in one go. */
@Tag("slow")
final class ManyZonesTest {
  private static final int ZONES = 510;

  @RegisterExtension
  static final ClusterExtension EXTENSION =
      ClusterExtension.own(
          Stream.concat(
                  Stream.of(
                      "--primaries=1",
                      "--min-in-sync=1",
                      "--secondaries=0",
                      "--zone=" + LocalCluster.ZONE),
                  IntStream.range(1, ZONES).mapToObj(i -> "--zone=z" + i + ".example"))
              .toArray(String[]::new));

  @Test
  void all_are_made_and_the_first_are_served_before_the_last_are_begun() throws IOException {
    LocalCluster cluster = EXTENSION.cluster();
    ClusterStatus status = cluster.awaitWhole();

    assertThat(status.members())
        .allSatisfy(
            member -> assertThat(member.serials()).containsKey("z" + (ZONES - 1) + ".example"));
    assertThat(Files.readString(cluster.folder(status.leader()).resolve("log/agent.log")))
        .containsSubsequence("the members hold 500 new zone(s)", "making 10 zone(s)");
  }
}
