package dev.zonekeeper.e2e;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.zonekeeper.lab.ClusterStatus;
import java.io.BufferedReader;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.xbill.DNS.DClass;
import org.xbill.DNS.TXTRecord;
import org.xbill.DNS.Update;

/** How members write a zone to its file while it changes. */
final class ZoneWritingTest extends WithAZoneOfItsOwn {
  private static final int WRITINGS = 3;

  /** In the style that begins with $ORIGIN, BIND 9.18 overlooks a write that fails. */
  @Test
  void a_zone_under_load_is_written_in_the_style_that_named_leaves_no_hole_in() throws Exception {
    Path seed = zoneFile("$GENERATE 1-15000 h$ A " + ADDRESS, 1);
    cluster.zonekeeper("zone add", zone, "--file", seed.toString()).expect(0);
    ClusterStatus whole = cluster.awaitWhole();
    InetSocketAddress leader = leaderAddress();
    Map<Path, Set<String>> heads = new HashMap<>();
    for (ClusterStatus.Member member : whole.primaries()) {
      heads.put(fileOf(member.name()), new HashSet<>());
    }

    await()
        .atMost(Duration.ofMinutes(3))
        .pollDelay(Duration.ZERO)
        .pollInterval(Duration.ofMillis(1))
        .until(() -> {
          change(leader);
          for (var file : heads.entrySet()) {
            file.getValue().add(firstLine(file.getKey()));
          }
          return heads.values().stream()
              .allMatch(seen -> seen.size() > WRITINGS || seen.contains("$ORIGIN ."));
        });

    heads.forEach((file, seen) -> assertThat(seen).as("%s", file).doesNotContain("$ORIGIN ."));
  }

  private void change(InetSocketAddress leader) {
    Update update = new Update(Names.absolute(zone));
    String text = System.nanoTime() + "x".repeat(200);
    for (int i = 0; i < 20; i++) {
      update.replace(new TXTRecord(Names.absolute("t" + i + "." + zone), DClass.IN, 60, text));
    }
    assertThat(Updates.sendOverTcp(leader, Updates.signed(update, key))).isEqualTo("NOERROR");
  }

  private static String firstLine(Path file) throws IOException {
    try (BufferedReader lines = Files.newBufferedReader(file)) {
      return lines.readLine();
    }
  }
}
