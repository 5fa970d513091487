package dev.zonekeeper.operator.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.zonekeeper.operator.resource.Bind9ClusterSpec;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ConfigurationTest {
  @Test
  void what_is_no_address_gets_into_no_zone_file_whatever_the_definitions_let_in() {
    assertThatThrownBy(
            () -> file("hostname: ns., ipv6Address: \"::1\\n$INCLUDE /etc/passwd\"", null))
        .hasMessageStartingWith("nameServers: expected an address");
  }

  @ParameterizedTest
  @ValueSource(strings = {"ns_1.example.net.", ".", "ns-.example.net.", "ns..net.", "a/b.net."})
  void a_name_server_with_which_named_loads_no_zone_is_refused(String name) {
    assertThatThrownBy(() -> file("hostname: '%s'".formatted(name), null))
        .hasMessageStartingWith("nameServers: expected a host name");
  }

  @Test
  void other_name_servers_are_another_revision() {
    ConfigMap first = file("hostname: NS-1.example.net.", null);

    assertThat(file("hostname: NS-1.example.net.", first)).isEqualTo(first);
    assertThat(
            file("hostname: NS-1.example.net., ipv4Address: 192.0.2.1", first)
                .getData()
                .get("cluster.json"))
        .contains("\"revision\" : 2");
  }

  @ParameterizedTest
  @ValueSource(strings = {"zonekeeper.dev/role", "app.kubernetes.io/instance"})
  void pods_get_no_label_that_services_go_by(String label) {
    Bind9ClusterSpec spec =
        Serialization.unmarshal(
            "pods: {labels: {%s: leader}}".formatted(label), Bind9ClusterSpec.class);
    ClusterPlan plan = new ClusterPlan("dns", "demo", spec, "image", "home");

    assertThatThrownBy(() -> plan.podLabels(ClusterPlan.Kind.PRIMARY))
        .hasMessage("pods.labels: %s is Zonekeeper's own", label);
  }

  private static ConfigMap file(String nameServer, ConfigMap before) {
    Bind9ClusterSpec spec =
        Serialization.unmarshal(
            "nameServers: [{%s}]".formatted(nameServer), Bind9ClusterSpec.class);
    return Configuration.file(
        new ClusterPlan("dns", "demo", spec, "image", "home"), Optional.ofNullable(before));
  }
}
