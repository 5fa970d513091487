package dev.zonekeeper.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** How clients reach a cluster that the chart made. */
final class ChartServicesTest {
  private static final String BALANCED = "rw: {type: LoadBalancer, loadBalancerIP: 192.0.2.10}";
  private static final String SPLIT =
      "rw: {type: LoadBalancer, loadBalancerIP: 192.0.2.10, protocols: split}";

  @Test
  void updates_go_to_all_primaries_and_queries_to_all_secondaries() throws IOException {
    try (ChartRelease release = ChartRelease.with()) {
      JsonNode rw = release.get("Service", "demo-rw").path("spec");
      JsonNode ro = release.get("Service", "demo-ro").path("spec");

      assertThat(rw.at("/selector").path("zonekeeper.dev/kind").asText()).isEqualTo("primary");
      assertThat(rw.at("/selector").has("zonekeeper.dev/role")).isFalse();
      assertThat(ro.at("/selector").path("zonekeeper.dev/kind").asText()).isEqualTo("secondary");
      for (JsonNode service : List.of(rw, ro)) {
        assertThat(ports(service)).containsExactly("UDP 53 dns-udp", "TCP 53 dns-tcp");
        assertThat(service.path("publishNotReadyAddresses").asBoolean()).isFalse();
        assertThat(service.path("type").asText()).isEqualTo("ClusterIP");
        assertThat(service.has("externalTrafficPolicy")).isFalse();
      }
    }
  }

  @Test
  void the_ports_of_services_are_the_container_s() throws IOException {
    try (ChartRelease release = ChartRelease.with()) {
      for (String kind : List.of("primary", "secondary")) {
        List<String> names = new ArrayList<>();
        release
            .container("demo-" + kind)
            .path("ports")
            .forEach(port ->
                names.add(
                    port.path("protocol").asText()
                        + " "
                        + port.path("containerPort").asText()
                        + " "
                        + port.path("name").asText()));

        assertThat(names)
            .containsExactly(
                "UDP 10053 dns-udp", "TCP 10053 dns-tcp", "TCP 1053 peer", "TCP 8053 http");
        JsonNode headless = release.get("Service", "demo-" + kind).path("spec");
        assertThat(ports(headless)).isEqualTo(names);
        assertThat(headless.path("clusterIP").asText()).isEqualTo("None");
        assertThat(headless.path("publishNotReadyAddresses").asBoolean()).isTrue();
        assertThat(release.get("StatefulSet", "demo-" + kind).at("/spec/serviceName").asText())
            .isEqualTo("demo-" + kind);
      }
    }
  }

  @Test
  void updates_go_to_the_leader_alone_when_that_is_wanted() throws IOException {
    try (ChartRelease release = ChartRelease.with("rw: {endpoint: leader}")) {
      assertThat(
              release
                  .get("Service", "demo-rw")
                  .at("/spec/selector")
                  .path("zonekeeper.dev/role")
                  .asText())
          .isEqualTo("leader");
      assertThat(release.get("Service", "demo-ro").at("/spec/selector").has("zonekeeper.dev/role"))
          .isFalse();
    }
  }

  /** Kubernetes calls all pods of a node not ready whose kubelet is silent, and they work on. */
  @Test
  void the_leader_alone_gets_updates_also_when_it_passes_for_not_ready() throws IOException {
    try (ChartRelease release = ChartRelease.with("rw: {endpoint: leader}")) {
      String field = "/spec/publishNotReadyAddresses";
      assertThat(release.get("Service", "demo-rw").at(field).asBoolean()).isTrue();
      assertThat(release.get("Service", "demo-ro").at(field).asBoolean()).isFalse();
    }
  }

  @Test
  void a_node_port_is_the_same_for_both_protocols() throws IOException {
    try (ChartRelease release = ChartRelease.with("rw: {type: NodePort, nodePort: 30053}")) {
      JsonNode spec = release.get("Service", "demo-rw").path("spec");

      assertThat(spec.at("/ports/0/nodePort").asInt()).isEqualTo(30053);
      assertThat(spec.at("/ports/1/nodePort").asInt()).isEqualTo(30053);
      assertThat(release.notes()).contains("{.spec.ports[0].nodePort}");
    }
  }

  @Test
  void udp_and_tcp_share_the_service_of_a_load_balancer_unless_two_are_wanted() throws IOException {
    try (ChartRelease release = ChartRelease.with(BALANCED)) {
      JsonNode rw = release.get("Service", "demo-rw").path("spec");
      assertThat(ports(rw)).containsExactly("UDP 53 dns-udp", "TCP 53 dns-tcp");
      assertThat(rw.path("type").asText()).isEqualTo("LoadBalancer");
      assertThat(release.find("Service", "demo-rw-udp")).isEmpty();
    }
    try (ChartRelease release = ChartRelease.with(SPLIT)) {
      JsonNode rw = release.get("Service", "demo-rw").path("spec");
      assertThat(ports(rw)).containsExactly("UDP 53 dns-udp", "TCP 53 dns-tcp");
      assertThat(rw.path("type").asText()).isEqualTo("ClusterIP");
      for (String protocol : List.of("udp", "tcp")) {
        JsonNode one = release.get("Service", "demo-rw-" + protocol).path("spec");
        assertThat(ports(one)).hasSize(1).allMatch(port -> port.endsWith("dns-" + protocol));
        assertThat(one.path("type").asText()).isEqualTo("LoadBalancer");
        assertThat(one.path("loadBalancerIP").asText()).isEqualTo("192.0.2.10");
        assertThat(one.path("selector")).isEqualTo(rw.path("selector"));
      }
    }
  }

  @Test
  void two_services_stay_two_so_that_they_keep_their_address() throws IOException {
    try (ChartRelease release = ChartRelease.with(SPLIT)) {
      release.install(BALANCED);

      assertThat(release.find("Service", "demo-rw-udp")).isPresent();
      assertThat(release.get("Service", "demo-rw").at("/spec/type").asText())
          .isEqualTo("ClusterIP");
    }
  }

  @Test
  void services_have_both_kinds_of_address_where_the_cluster_has_both() throws IOException {
    try (ChartRelease release = ChartRelease.with()) {
      assertThat(release.all("Service"))
          .hasSize(4)
          .allSatisfy(service -> assertThat(families(service)).isEqualTo("PreferDualStack "));
    }
    try (ChartRelease release =
        ChartRelease.with("ipFamilyPolicy: RequireDualStack", "ipFamilies: [IPv6, IPv4]")) {
      assertThat(release.all("Service"))
          .hasSize(4)
          .allSatisfy(service ->
              assertThat(families(service)).isEqualTo("RequireDualStack [\"IPv6\",\"IPv4\"]"));
    }
  }

  /** kube-proxy takes ranges that are all of the other kind for none. */
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "192.0.2.0/24, 198.51.100.0/24 | SingleStack [\"IPv4\"]",
        "'2001:db8::/32'               | SingleStack [\"IPv6\"]",
        "192.0.2.0/24, '2001:db8::/32' | 'PreferDualStack '",
      })
  void nobody_comes_in_by_the_kind_of_address_that_no_range_is_of(String ranges, String families)
      throws IOException {
    try (ChartRelease release =
        ChartRelease.with("rw: {type: LoadBalancer, loadBalancerSourceRanges: [" + ranges + "]}")) {
      assertThat(families(release.get("Service", "demo-rw"))).isEqualTo(families);
      assertThat(families(release.get("Service", "demo-ro"))).isEqualTo("PreferDualStack ");
    }
  }

  private static String families(JsonNode service) {
    JsonNode spec = service.path("spec");
    return spec.path("ipFamilyPolicy").asText() + " " + spec.path("ipFamilies");
  }

  @Test
  void a_load_balancer_of_open_stack_is_told_what_is_wanted() throws IOException {
    try (ChartRelease release =
        ChartRelease.with(
            """
            rw:
              type: LoadBalancer
              externalTrafficPolicy: Local
              loadBalancerSourceRanges: [192.0.2.0/24]
              annotations: {loadbalancer.openstack.org/health-monitor-delay: "7", mine: yes-please}
              openstack: {enabled: true, class: public, subnetId: 5e2a}
            """)) {
      JsonNode service = release.get("Service", "demo-rw");

      assertThat(service.at("/spec/externalTrafficPolicy").asText()).isEqualTo("Local");
      assertThat(service.at("/spec/loadBalancerSourceRanges/0").asText()).isEqualTo("192.0.2.0/24");
      JsonNode annotations = service.at("/metadata/annotations");
      List<String> told = new ArrayList<>();
      annotations
          .properties()
          .forEach(a -> {
            assertThat(a.getValue().isTextual()).as(a.getKey()).isTrue();
            told.add(a.getKey() + ": " + a.getValue().asText());
          });
      assertThat(told)
          .filteredOn(line -> !line.startsWith("meta.helm.sh/"))
          .containsExactlyInAnyOrder(
              "loadbalancer.openstack.org/class: public",
              "loadbalancer.openstack.org/subnet-id: 5e2a",
              "loadbalancer.openstack.org/keep-floatingip: true",
              "service.beta.kubernetes.io/openstack-internal-load-balancer: false",
              "loadbalancer.openstack.org/proxy-protocol: false",
              "loadbalancer.openstack.org/timeout-client-data: 60000",
              "loadbalancer.openstack.org/timeout-member-data: 60000",
              "loadbalancer.openstack.org/enable-health-monitor: true",
              "loadbalancer.openstack.org/health-monitor-delay: 7",
              "loadbalancer.openstack.org/health-monitor-timeout: 3",
              "loadbalancer.openstack.org/health-monitor-max-retries: 2",
              "mine: yes-please");
      assertThat(release.get("Service", "demo-ro").toString()).doesNotContain("openstack");
    }
  }

  @Test
  void an_address_that_two_services_would_not_share_is_refused() throws IOException {
    assertThat(ChartRelease.refusal("rw: {type: LoadBalancer, protocols: split}"))
        .contains("rw.loadBalancerIP");
    assertThat(
            ChartRelease.refusal(
                """
                ro:
                  type: LoadBalancer
                  protocols: split
                  loadBalancerIP: 192.0.2.1
                  openstack: {enabled: true}
                """))
        .contains("ro.openstack.loadBalancerId");
  }

  @ParameterizedTest
  @CsvSource({"3, 2, 1", "3, 3, 0", "1, 1, 0", "5, 3, 1"})
  void no_more_primaries_are_evicted_than_writes_can_do_without(
      int primaries, int minInSync, int maxUnavailable) throws IOException {
    try (ChartRelease release =
        ChartRelease.with("primaries: {replicas: " + primaries + "}", "minInSync: " + minInSync)) {
      assertThat(
              release
                  .get("PodDisruptionBudget", "demo-primary")
                  .at("/spec/maxUnavailable")
                  .asInt(-1))
          .isEqualTo(maxUnavailable);
    }
    try (ChartRelease decided =
        ChartRelease.with("primaries: {replicas: 1, maxUnavailable: 1}", "minInSync: 1")) {
      assertThat(
              decided.get("PodDisruptionBudget", "demo-primary").at("/spec/maxUnavailable").asInt())
          .isEqualTo(1);
    }
  }

  private static List<String> ports(JsonNode spec) {
    List<String> ports = new ArrayList<>();
    spec.path("ports")
        .forEach(port ->
            ports.add(
                port.path("protocol").asText()
                    + " "
                    + port.path("port").asText()
                    + " "
                    + port.path("targetPort").asText()));
    return ports;
  }
}
