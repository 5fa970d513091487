package dev.zonekeeper.agent;

import static org.assertj.core.api.Assertions.assertThat;

import dev.zonekeeper.cluster.config.ClusterFile;
import dev.zonekeeper.dns.net.Addresses;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.xbill.DNS.Name;

class ForeignNotifierTest {
  private static final Name ZONE = Name.fromConstantString("example.com.");

  @Test
  void ofThousandsOfSecondariesTheFirstAreNotified() {
    List<InetSocketAddress> all = IntStream.range(0, 2_000).mapToObj(i -> at(1024 + i)).toList();
    ClusterFile file =
        new ClusterFile(
            "demo",
            1,
            List.of(
                new ClusterFile.Member(
                    "primary-0", ClusterFile.Kind.PRIMARY, at(1), at(2), at(3), List.of())),
            List.of(new ClusterFile.Zone(ZONE, Optional.empty(), all)),
            List.of());

    assertThat(ForeignNotifier.Targets.of(file).byZone().get(ZONE))
        .isEqualTo(all.subList(0, ClusterFile.Zone.MOST_NOTIFIED));
  }

  private static InetSocketAddress at(int port) {
    return new InetSocketAddress(Addresses.LOOPBACK, port);
  }
}
