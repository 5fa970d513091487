package dev.zonekeeper.e2e;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.zonekeeper.e2e.LocalCluster.Signal;
import dev.zonekeeper.e2e.LocalCluster.What;
import dev.zonekeeper.lab.ClusterStatus;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A zone that named never gets loaded. Each member tries for half a minute. */
@Tag("deep")
final class SlowZoneTest extends WithAZoneOfItsOwn {
  private static final Duration ALL_HAVE_TRIED = Duration.ofMinutes(10);

  @Test
  void one_leads_without_it_and_it_comes_back_with_a_member_that_can_load_it() throws Exception {
    cluster.zonekeeper("zone add", zone).expect(0);
    write("kept");
    ClusterStatus whole = cluster.awaitWhole();
    List<String> standbys = whole.standbys();
    String good = Files.readString(fileOf(standbys.getFirst()));
    for (String member : standbys) {
      replaceFile(member, good + "$GENERATE 1-2000000000 x A 192.0.2.1\n");
    }

    cluster.kill(whole.leader(), What.BOTH, Signal.KILL);

    InetSocketAddress at = whole.member(standbys.getFirst()).dnsAddress();
    await()
        .atMost(ALL_HAVE_TRIED)
        .ignoreExceptions()
        .until(() ->
            Updates.sendOverTcp(at, Updates.add(key, "goes-on." + LocalCluster.ZONE, ADDRESS))
                .equals("NOERROR"));
    awaitWords("cannot serve " + zone + ": named needs too long to load it");

    for (String member : standbys) {
      replaceFile(member, good);
    }
    cluster.start(whole.leader());
    cluster.awaitStatus("all are in sync", s -> s.inSync().size() == 3);
    lead(whole.leader());
    await().atMost(LocalCluster.HEALING).until(() -> write(at, "new").equals("NOERROR"));
    lead(standbys.getFirst());
    assertThat(atTheLeader("kept")).containsExactly(ADDRESS);
    assertThat(atTheLeader("new")).containsExactly(ADDRESS);
  }

  /** As if named had written it: one that is changed in its place would fail its checksum. */
  private void replaceFile(String member, String text) throws IOException {
    Path file = fileOf(member);
    Path checksums = cluster.folder(member).resolve("data/checksums");
    String line = file.getFileName() + " ";
    await().until(() -> Files.readString(checksums).contains(line));
    Files.delete(file);
    await().until(() -> !Files.readString(checksums).contains(line));
    Files.writeString(file, text);
  }
}
