package dev.zonekeeper.e2e;

import static dev.zonekeeper.e2e.OperatorOnApi.manifest;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.zonekeeper.kubernetes.ApiServer;
import dev.zonekeeper.kubernetes.WithApiServer;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Who may have which zone, and what the API server refuses before anybody sees it. */
@WithApiServer
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class DeclaredZonesTest {
  private final ApiServer api;
  private OperatorOnApi operator;
  private BareServer server;

  DeclaredZonesTest(ApiServer api) {
    this.api = api;
  }

  @BeforeAll
  void aServerThatNamespacesShare(@TempDir Path folder) throws Exception {
    server =
        new BareServer(
            folder,
            "shop.example",
            "www.shop.example",
            "other.example",
            "third.example",
            "fourth.example",
            "fifth.example",
            "sixth.example",
            "www.sixth.example",
            "seventh.example",
            "eighth.example",
            "ninth.example",
            "tenth.example");
    operator = OperatorOnApi.in(api, "platform", "shop", "guest");
    operator.serverElsewhere(server);
    operator.applyIn(
        null,
        """
        apiVersion: zonekeeper.dev/v1alpha1
        kind: ClusterBind9Provider
        metadata: {name: shared}
        spec:
          namespace: platform
          clusterRef: elsewhere
          tenants:
            - {namespaces: [shop], zones: [shop.example]}
            - {namespaces: [guest], zones: [other.example]}
        """);
  }

  @AfterAll
  void close() {
    operator.close();
    server.close();
  }

  private static String zone(String resource, String name) {
    return manifest(
        "DNSZone", resource, "zoneName: %s, clusterProviderRef: shared".formatted(name));
  }

  @Test
  void a_namespace_has_the_zones_that_it_was_given_and_no_other() {
    operator.applyIn("shop", zone("mine", "shop.example"));
    operator.awaitReasonIn("shop", "DNSZone", "mine", "Served");
    operator.applyIn("guest", zone("theirs", "shop.example"));
    operator.awaitReasonIn("guest", "DNSZone", "theirs", "NotAllowed");
    operator.applyIn("guest", zone("below", "www.shop.example"));
    operator.awaitReasonIn("guest", "DNSZone", "below", "NotAllowed");
    operator.applyIn("guest", zone("own", "other.example"));
    operator.awaitReasonIn("guest", "DNSZone", "own", "Served");
  }

  @Test
  void the_first_who_asks_for_a_zone_has_it_until_it_is_given_up() {
    operator.apply(
        manifest("DNSZone", "first", "zoneName: www.shop.example, clusterRef: elsewhere"));
    operator.awaitReason("DNSZone", "first", "Served");
    operator.apply(
        manifest("DNSZone", "second", "zoneName: WWW.shop.example., clusterRef: elsewhere"));
    operator.awaitReason("DNSZone", "second", "DuplicateZone");
    operator.delete("DNSZone", "first");
    operator.awaitReason("DNSZone", "second", "Served");
  }

  /** The news of the deletion races with the next one's status, and with our last write. */
  @Test
  @Tag("slow")
  void a_zone_that_is_deleted_just_when_the_next_asks_for_its_name_does_not_keep_that_out() {
    String spec = "zoneName: eighth.example, clusterRef: elsewhere";
    for (int i = 0; i < Integer.getInteger("rounds", 50); i++) {
      operator.apply(manifest("DNSZone", "heir-" + i, spec));
      operator.awaitReason("DNSZone", "heir-" + i, "Served");
      operator.delete("DNSZone", "heir-" + i);
    }
  }

  private void provider(String name, String cluster, String... tenants) {
    operator.applyIn(
        null,
        """
        apiVersion: zonekeeper.dev/v1alpha1
        kind: ClusterBind9Provider
        metadata: {name: %s}
        spec: {namespace: platform, clusterRef: %s, tenants: [%s]}
        """
            .formatted(name, cluster, String.join(", ", tenants)));
  }

  @Test
  void who_is_let_in_later_takes_nothing_from_who_has_it() {
    provider("late", "elsewhere", "{namespaces: [shop], zones: [third.example]}");
    String zone = "zoneName: third.example, clusterProviderRef: late";
    operator.applyIn("guest", manifest("DNSZone", "waiting", zone));
    operator.awaitReasonIn("guest", "DNSZone", "waiting", "NotAllowed");
    operator.applyIn("shop", manifest("DNSZone", "served", zone));
    operator.awaitReasonIn("shop", "DNSZone", "served", "Served");
    provider("late", "elsewhere", "{namespaces: [shop, guest], zones: [third.example]}");
    operator.awaitReasonIn("guest", "DNSZone", "waiting", "DuplicateZone");
    provider("late", "elsewhere", "{namespaces: [guest], zones: [third.example]}");
    operator.awaitReasonIn("shop", "DNSZone", "served", "NotAllowed");
    operator.awaitReasonIn("guest", "DNSZone", "waiting", "DuplicateZone");
    provider("late", "elsewhere", "{namespaces: [shop, guest], zones: [third.example]}");
    operator.awaitReasonIn("shop", "DNSZone", "served", "Served");
  }

  @Test
  void who_is_given_what_is_above_anothers_zone_takes_no_names_out_of_it() {
    String below = "{namespaces: [guest], zones: [%s]}";
    provider(
        "wide",
        "elsewhere",
        "{namespaces: [shop], zones: [sixth.example]}",
        below.formatted("example"));
    operator.applyIn(
        "shop", manifest("DNSZone", "sixth", "zoneName: sixth.example, clusterProviderRef: wide"));
    operator.awaitReasonIn("shop", "DNSZone", "sixth", "Served");
    operator.applyIn(
        "guest",
        manifest("DNSZone", "cut", "zoneName: www.sixth.example, clusterProviderRef: wide"));
    operator.awaitReasonIn("guest", "DNSZone", "cut", "ZoneTaken");

    provider(
        "wide",
        "elsewhere",
        "{namespaces: [shop], zones: [sixth.example]}",
        below.formatted("www.sixth.example"));
    operator.awaitReasonIn("guest", "DNSZone", "cut", "Served");
  }

  @Test
  void a_zone_stays_on_its_cluster_when_the_provider_names_another() {
    provider("moving", "elsewhere", "{namespaces: [shop], zones: [fourth.example]}");
    operator.applyIn(
        "shop",
        manifest("DNSZone", "fourth", "zoneName: fourth.example, clusterProviderRef: moving"));
    operator.awaitReasonIn("shop", "DNSZone", "fourth", "Served");
    provider("moving", "another", "{namespaces: [shop], zones: [fourth.example]}");
    operator.awaitReasonIn("shop", "DNSZone", "fourth", "OnAnotherCluster");
    provider("moving", "elsewhere", "{namespaces: [shop], zones: [fourth.example]}");
    operator.awaitReasonIn("shop", "DNSZone", "fourth", "Served");
  }

  @Test
  void a_provider_says_whether_its_cluster_is_there_and_counts_the_zones_that_were_let_in() {
    provider("counting", "coming", "{namespaces: [shop], zones: [seventh.example]}");
    operator.awaitReasonIn(null, "ClusterBind9Provider", "counting", "ClusterNotFound");

    operator.serverElsewhere("coming", server);
    operator.awaitReasonIn(null, "ClusterBind9Provider", "counting", "ClusterFound");
    String zone =
        manifest("DNSZone", "counted", "zoneName: seventh.example, clusterProviderRef: counting");
    operator.applyIn("guest", zone);
    operator.awaitReasonIn("guest", "DNSZone", "counted", "NotAllowed");
    operator.applyIn("shop", zone);

    await()
        .atMost(OperatorOnApi.SOON)
        .until(() ->
            operator
                    .getIn(null, "ClusterBind9Provider", "counting")
                    .at("/status/zonesCount")
                    .asInt()
                == 1);
  }

  @Test
  void a_namespace_that_is_not_watched_is_left_alone_and_cannot_be_read() {
    operator.namespace("apart");
    String record = manifest("ARecord", "seen", "name: a, ipv4Addresses: [192.0.2.1]");

    operator.applyIn("apart", record);
    operator.applyIn("guest", record);

    operator.awaitReasonIn("guest", "ARecord", "seen", "NotSelected");
    assertThat(operator.getIn("apart", "ARecord", "seen").has("status")).isFalse();
    try (KubernetesClient its =
        new KubernetesClientBuilder()
            .withConfig(Config.fromKubeconfig(operator.kubeconfig("platform-operator")))
            .build()) {
      assertThatThrownBy(() -> its.secrets().inNamespace("apart").list())
          .hasMessageContaining("forbidden");
    }
  }

  @Test
  void addresses_of_name_servers_replace_nobody_elses() {
    server.update("fifth.example", "add ns1.fifth.example 60 A 192.0.2.99");
    operator.apply(
        manifest(
            "DNSZone",
            "fifth",
            "zoneName: fifth.example, clusterRef: elsewhere, nameServers: [{hostname: ns1.fifth.example., ipv4Address: 192.0.2.53}]"));
    operator.awaitReason("DNSZone", "fifth", "NameInUse");
    assertThat(server.ask("ns1.fifth.example", "A")).containsExactly("192.0.2.99");
  }

  /** Gives a zone two name servers; returns its fields without them. */
  private String withNameServers(String label) {
    String zone = "zoneName: %s.example, clusterRef: elsewhere".formatted(label);
    String servers =
        """
        , nameServers: [{hostname: a.%1$s.example., ipv4Address: 192.0.2.7, ipv6Address: '2001:db8::7'}, \
        {hostname: b.%1$s.example., ipv4Address: 192.0.2.8}]\
        """
            .formatted(label);
    operator.apply(manifest("DNSZone", label, zone + servers));
    operator.awaitReason("DNSZone", label, "Served");
    return zone;
  }

  private void assertNameServersAreThere(String zone) {
    assertThat(server.ask(zone, "NS"))
        .containsExactlyInAnyOrder("a." + zone + ".", "b." + zone + ".");
    assertThat(server.ask("a." + zone, "A")).containsExactly("192.0.2.7");
    assertThat(server.ask("a." + zone, "AAAA")).hasSize(1);
    assertThat(server.ask("b." + zone, "A")).containsExactly("192.0.2.8");
  }

  @Test
  void name_servers_that_are_not_set_any_more_stay_with_their_addresses() {
    String without = withNameServers("ninth");

    operator.apply(manifest("DNSZone", "ninth", without));

    operator.awaitReason("DNSZone", "ninth", "Served");
    assertNameServersAreThere("ninth.example");
  }

  @Test
  void so_they_do_in_a_zone_that_outlives_its_resource() {
    withNameServers("tenth");

    operator.delete("DNSZone", "tenth");

    operator.awaitGone("DNSZone", "tenth");
    assertNameServersAreThere("tenth.example");
  }

  @ParameterizedTest
  @ValueSource(strings = {"clusters", "instances", "zones", "records", "keys"})
  void each_example_of_the_pages_is_accepted(String page) throws IOException {
    List<String> examples = PageShell.blocks("docs/operator/" + page + ".md", "yaml");
    assertThat(examples).isNotEmpty();
    examples.forEach(operator::rehearse);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          ARecord        | name: 'a b', ipv4Addresses: [192.0.2.1]                  | spec.name
          ARecord        | name: 'a;drop', ipv4Addresses: [192.0.2.1]               | spec.name
          ARecord        | name: a, ipv4Addresses: ['192.0.2.1 ) evil A 192.0.2.2'] | ipv4Addresses
          ARecord        | name: a, ipv4Addresses: [300.1.1.1]                      | expected IPv4 addresses
          ARecord        | name: a, ipv4Addresses: []                               | ipv4Addresses
          ARecord        | name: a, ttl: -1, ipv4Addresses: [192.0.2.1]             | spec.ttl
          ARecord        | name: a, zoneRef: ../../secrets/x, ipv4Addresses: [192.0.2.1] | spec.zoneRef
          AAAARecord     | name: a, ipv6Addresses: [192.0.2.1]                      | expected IPv6 addresses
          CNAMERecord    | name: a, target: www.example.com                         | spec.target
          CNAMERecord    | name: a, target: 'www.example.com. 1 IN A 192.0.2.1'     | spec.target
          MXRecord       | name: a, priority: 70000, mailServer: m.example.         | spec.priority
          SRVRecord      | name: a, priority: 1, weight: 1, port: 1, target: 'a b.' | spec.target
          CAARecord      | name: a, tag: 'issue x', value: a                         | spec.tag
          DNSRecordSet   | name: a, type: 'A 192.0.2.1', values: [x]                | spec.type
          DNSZone        | zoneName: 'a"; };', clusterRef: a                        | spec.zoneName
          DNSZone        | zoneName: example.com                                    | expected either clusterRef
          DNSZone        | zoneName: a.example, clusterRef: 'a/b'                   | spec.clusterRef
          DNSZone        | zoneName: a.example, clusterRef: a, bind9InstancesFrom: [{selector: {matchExpressions: [{operator: Exists}]}}] | .key: Required
          Bind9Instance  | clusterRef: a, zonesFrom: [{selector: {matchExpressions: [{key: a, operator: exists}]}}] | .operator: Unsupported
          UpdateKey      | grants: [{zoneRef: a, types: ['ANY; };']}]               | types
          UpdateKey      | grants: [{zoneRef: a, names: ['x. ANY; grant y']}]       | names
          Bind9Cluster   | timing: {heartbeatMillis: 50}                            | heartbeatMillis
          Bind9Cluster   | primary: {service: {type: NodePort, nodePort: 30053}}, secondary: {service: {type: LoadBalancer, nodePort: 30053}} | nodePort: the Services
          """)
  void an_evil_value_is_refused_with_the_name_of_its_field(String kind, String spec, String words) {
    assertThat(operator.refusal(manifest(kind, "evil", spec))).contains(words);
  }
}
