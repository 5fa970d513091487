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

/** A zone that named never gets loaded. */
final class SlowZoneTest extends WithAZoneOfItsOwn {
  private static final Duration ALL_HAVE_TRIED = Duration.ofMinutes(10);
  private static final String WITHOUT_END = "$GENERATE 1-2000000000 x A 192.0.2.1\n";

  @Test
  @Tag("slow")
  void who_takes_over_does_not_wait_for_a_named_that_has_ended() throws Exception {
    cluster.zonekeeper("zone add", zone).expect(0);
    write("kept");
    ClusterStatus whole = cluster.awaitWhole();
    ClusterStatus.Member next = whole.member(whole.standbys().getFirst());
    replaceFile(next.name(), Files.readString(fileOf(next.name())) + WITHOUT_END);
    cluster.logs().mark();
    Thread switchover =
        Thread.startVirtualThread(() -> cluster.zonekeeper("switchover", "--to", next.name()));
    await("named loads the zone")
        .atMost(LocalCluster.HEALING)
        .ignoreExceptions()
        .until(() -> hasOpen(next.namedPid(), fileOf(next.name())));

    ProcessHandle agent = ProcessHandle.of(next.agentPid()).orElseThrow();
    await("it hands over, while each of its nameds is killed")
        .atMost(LocalCluster.HEALING)
        .pollInterval(Duration.ofMillis(10))
        .until(() -> {
          agent.children().forEach(ProcessHandle::destroyForcibly);
          return !cluster.logs().mentions(next.name(), "hands over").isEmpty();
        });

    List<String> said = cluster.logs().mentions(next.name(), "hands over");
    cluster.wipe(next.name());
    cluster.start(next.name());
    switchover.join();
    cluster.awaitWhole();
    assertThat(said).as("not for want of time").noneMatch(line -> line.contains(zone));
    assertThat(atTheLeader("kept")).containsExactly(ADDRESS);
  }

  /** Each member tries for half a minute. */
  @Test
  @Tag("deep")
  void one_leads_without_it_and_it_comes_back_with_a_member_that_can_load_it() throws Exception {
    cluster.zonekeeper("zone add", zone).expect(0);
    write("kept");
    ClusterStatus whole = cluster.awaitWhole();
    List<String> standbys = whole.standbys();
    String good = Files.readString(fileOf(standbys.getFirst()));
    for (String member : standbys) {
      replaceFile(member, good + WITHOUT_END);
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

  private static boolean hasOpen(long pid, Path file) throws IOException {
    try (var all = Files.newDirectoryStream(Path.of("/proc/" + pid + "/fd"))) {
      for (Path one : all) {
        if (Files.readSymbolicLink(one).endsWith(file.getFileName())) {
          return true;
        }
      }
      return false;
    }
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
