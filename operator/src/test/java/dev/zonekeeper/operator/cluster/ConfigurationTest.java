package dev.zonekeeper.operator.cluster;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.zonekeeper.operator.resource.Bind9ClusterSpec;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class ConfigurationTest {
  @Test
  void what_is_no_address_gets_into_no_zone_file_whatever_the_definitions_let_in() {
    Bind9ClusterSpec spec =
        Serialization.unmarshal(
            "nameServers: [{hostname: ns., ipv6Address: \"::1\\n$INCLUDE /etc/passwd\"}]",
            Bind9ClusterSpec.class);

    assertThatThrownBy(() ->
            Configuration.file(
                new ClusterPlan("dns", "demo", spec, "image", "home"), Optional.empty()))
        .hasMessageStartingWith("nameServers: expected an address");
  }
}
