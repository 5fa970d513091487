package dev.zonekeeper.operator;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.zonekeeper.operator.resource.DnsZone;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import org.junit.jupiter.api.Test;

class SharesTest {
  private static HasMetadata zone(String namespace, int number) {
    DnsZone zone = new DnsZone();
    zone.setMetadata(
        new ObjectMetaBuilder().withNamespace(namespace).withUid(namespace + number).build());
    return zone;
  }

  private static void waits(Shares shares, HasMetadata zone) {
    assertThatThrownBy(() -> shares.enter(zone)).hasMessage("others have their turn");
  }

  @Test
  void a_namespace_that_has_its_share_leaves_places_for_others() throws NotReady {
    Shares shares = new Shares(null, 4, 2);
    shares.enter(zone("busy", 1));
    shares.enter(zone("busy", 2));

    waits(shares, zone("busy", 3));
    shares.enter(zone("quiet", 1));

    assertThat(shares.leave(zone("quiet", 1))).isEmpty();
    assertThat(shares.leave(zone("busy", 1))).contains(zone("busy", 3));
  }

  @Test
  void namespaces_take_turns() throws NotReady {
    Shares shares = new Shares(null, 1);
    shares.enter(zone("busy", 1));
    waits(shares, zone("busy", 2));
    waits(shares, zone("quiet", 1));

    assertThat(shares.leave(zone("busy", 1))).contains(zone("quiet", 1));
  }
}
