package dev.zonekeeper.e2e;

import static dev.zonekeeper.e2e.OperatorOnApi.SOON;
import static dev.zonekeeper.e2e.OperatorOnApi.manifest;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.marcnuri.helm.Helm;
import dev.zonekeeper.dns.TsigKey;
import dev.zonekeeper.e2e.UpdateClient.Step;
import dev.zonekeeper.kubernetes.ApiServer;
import dev.zonekeeper.kubernetes.WithApiServer;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import java.io.IOException;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.xbill.DNS.Record;
import org.xbill.DNS.Section;

/** The life of a cluster of the operator's own, and of zones on it, at a real member. */
@WithApiServer
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class DeclaredClustersTest {
  private static final String NAMESPACE = "clusters";

  private final ApiServer api;
  private OperatorOnApi operator;
  private MemberWithoutNode member;

  DeclaredClustersTest(ApiServer api) {
    this.api = api;
  }

  @BeforeAll
  void aCluster(@TempDir Path folder) throws IOException {
    operator = OperatorOnApi.in(api, NAMESPACE);
    member = MemberWithoutNode.ofDemo(operator, folder);
  }

  @AfterAll
  void close() {
    operator.close();
    if (member != null) {
      member.close();
    }
  }

  private static String zone(String name, String more) {
    return manifest(
        "DNSZone", name, "zoneName: %s.example, clusterRef: demo, %s".formatted(name, more));
  }

  private static String address(String zone) {
    return manifest(
        "ARecord", zone, "zoneRef: %s, name: www, ipv4Addresses: [192.0.2.1]".formatted(zone));
  }

  private Record first(String name, String type) {
    return Answers.ask(member.address(), name, type).getSection(Section.ANSWER).getFirst();
  }

  @Test
  void a_zone_has_the_head_the_name_servers_and_the_ttl_that_it_says_and_follows_them() {
    operator.apply(
        zone(
            "head",
            """
            ttl: 77, soaRecord: {adminEmail: dns.team@example.net, refresh: 1000, negativeTtl: 5},
              nameServers: [{hostname: ns1.head.example., ipv4Address: 192.0.2.53, ipv6Address: '2001:db8::53'}]
            """
                .strip()),
        address("head"));

    operator.awaitReason("ARecord", "head", "Published");
    assertThat(first("head.example", "SOA").rdataToString())
        .matches("ns1.head.example. dns\\\\.team.example.net. \\d+ 1000 600 1209600 5");
    member.awaitAnswer("head.example", "NS", "ns1.head.example.");
    member.awaitAnswer("ns1.head.example", "A", "192.0.2.53");
    member.awaitAnswer("ns1.head.example", "AAAA", "2001:db8:0:0:0:0:0:53");
    assertThat(first("www.head.example", "A").getTTL()).isEqualTo(77);

    operator.apply(zone("head", "ttl: 88, nameServers: [{hostname: ns.example.net.}]"));

    member.awaitAnswer("head.example", "NS", "ns.example.net.");
    member.awaitAnswer("ns1.head.example", "A");
    assertThat(first("www.head.example", "A").getTTL()).isEqualTo(88);
  }

  @Test
  void a_zone_that_is_deleted_is_put_aside_and_the_next_of_its_name_begins_empty() {
    operator.apply(zone("short", ""), address("short"));
    operator.awaitReason("ARecord", "short", "Published");

    operator.delete("DNSZone", "short");

    operator.awaitGone("DNSZone", "short");
    await().atMost(SOON).until(() -> !Answers.has(member.address(), "short.example"));
    await()
        .atMost(SOON)
        .ignoreExceptions()
        .untilAsserted(() ->
            assertThat(member.data().resolve("quarantine"))
                .isDirectoryContaining("glob:**/removed-*short.example*"));

    operator.delete("ARecord", "short");
    operator.apply(zone("short", ""));
    operator.awaitReason("DNSZone", "short", "Served");
    member.awaitAnswer("www.short.example", "A");
  }

  @Test
  void a_zone_whose_name_is_no_host_name_is_served() {
    operator.apply(
        manifest("DNSZone", "odd", "zoneName: _acme-challenge.odd.example, clusterRef: demo"));

    operator.awaitReason("DNSZone", "odd", "Served");
  }

  @Test
  void an_address_that_only_some_machines_can_read_does_not_get_into_the_list_of_all_zones() {
    operator.apply(zone("scoped", "alsoNotify: ['[fe80::1%1]:53']"));

    operator.awaitReason("DNSZone", "scoped", "Invalid");
    assertThat(operator.message("DNSZone", "scoped"))
        .contains("alsoNotify", "without an interface");
  }

  /** As a prune does it: each by a request of its own, and each is looked at by itself. */
  @Test
  @Tag("slow")
  void most_zones_that_are_deleted_one_right_after_the_other_keep_their_records_and_names() {
    List<String> names = IntStream.range(0, 15).mapToObj(i -> "pruned" + i).toList();
    names.forEach(name -> operator.apply(zone(name, ""), address(name)));
    names.forEach(name -> operator.awaitReason("ARecord", name, "Published"));

    names.forEach(name -> operator.delete("DNSZone", name));

    names.forEach(name -> operator.awaitGone("DNSZone", name));
    operator.apply(zone("unpruned", ""));
    operator.awaitReason("DNSZone", "unpruned", "Served");
    for (String name : names) {
      member.awaitAnswer("www." + name + ".example", "A", "192.0.2.1");
    }

    operator.applyIn(
        null, manifest("ClusterBind9Provider", "pruned", "namespace: clusters, clusterRef: demo"));
    operator.apply(
        manifest("DNSZone", "within", "zoneName: www.pruned0.example, clusterProviderRef: pruned"));
    operator.awaitReason("DNSZone", "within", "ZoneTaken");
  }

  @Test
  @Tag("slow")
  void a_zone_that_is_left_behind_does_not_go_with_another_while_its_resource_lingers() {
    operator.apply(zone("left", ""), address("left"), zone("passing", ""));
    operator.awaitReason("ARecord", "left", "Published");
    operator.awaitReason("DNSZone", "passing", "Served");
    operator.stop();
    setFinalizers("left", "[\"example.com/backup\"]");
    operator.delete("DNSZone", "left");
    operator.start();

    operator.delete("DNSZone", "passing");

    await().atMost(SOON).until(() -> !Answers.has(member.address(), "passing.example"));
    member.awaitAnswer("www.left.example", "A", "192.0.2.1");
    setFinalizers("left", "null");
  }

  /** So is one of a namespace that this operator does not look after. */
  @Test
  void no_tenant_gets_a_zone_within_one_whose_resource_is_not_to_be_seen() {
    operator.apply(zone("unseen", ""));
    operator.awaitReason("DNSZone", "unseen", "Served");
    operator.stop();
    setFinalizers("unseen", "null");
    operator.delete("DNSZone", "unseen");
    operator.start();

    operator.applyIn(
        null, manifest("ClusterBind9Provider", "unseen", "namespace: clusters, clusterRef: demo"));
    operator.apply(
        manifest("DNSZone", "mail", "zoneName: mail.unseen.example, clusterProviderRef: unseen"));

    operator.awaitReason("DNSZone", "mail", "ZoneTaken");
  }

  private void setFinalizers(String zone, String json) {
    var _ =
        operator
            .client()
            .genericKubernetesResources("zonekeeper.dev/v1alpha1", "DNSZone")
            .inNamespace(NAMESPACE)
            .withName(zone)
            .patch(
                PatchContext.of(PatchType.JSON_MERGE),
                "{\"metadata\": {\"finalizers\": %s}}".formatted(json));
  }

  /** As after a restore from a backup; the manifest in Git has no such annotation. */
  @Test
  void a_zone_goes_on_with_one_that_was_left_behind_also_when_its_annotation_is_gone() {
    operator.apply(zone("heir", ""));
    operator.awaitReason("DNSZone", "heir", "Served");
    String id = operator.get("DNSZone", "heir").at("/metadata/uid").asText().replace("-", "");
    operator.stop();
    setFinalizers("heir", "null");
    operator.delete("DNSZone", "heir");
    operator.start();
    operator.apply(
        zone("heir", "")
            .replace(
                "{name: heir}",
                "{name: heir, annotations: {zonekeeper.dev/zone-id: '%s'}}".formatted(id)));
    operator.awaitReason("DNSZone", "heir", "Served");

    operator.apply(zone("heir", ""), address("heir"));

    operator.awaitReason("ARecord", "heir", "Published");
  }

  @Test
  void a_zone_begins_with_its_file_which_is_read_once() {
    String file =
        """
        apiVersion: v1
        kind: ConfigMap
        metadata: {name: old}
        data:
          zone: |
            $TTL 300
            @ IN SOA ns1 hostmaster 7 1234 600 1209600 300
            @ IN NS ns1
            @ IN MX 10 mail
            ns1 IN A 192.0.2.53
            mail IN A 192.0.2.25
        """;
    String from = "importFrom: {configMap: {name: old, key: zone}}";
    operator.apply(file.replace("$TTL 300", "$INCLUDE /etc/passwd"), zone("filed", from));
    operator.awaitReason("DNSZone", "filed", "ImportFailed");

    operator.apply(file);
    operator.touch("DNSZone", "filed");

    operator.awaitReason("DNSZone", "filed", "Served");
    member.awaitAnswer("filed.example", "MX", "10 mail.filed.example.");
    member.awaitAnswer("filed.example", "NS", "ns1.filed.example.");
    assertThat(first("filed.example", "SOA").rdataToString()).contains(" 1234 ");

    operator.apply(file.replace("192.0.2.25", "192.0.2.26"), zone("filed", from + ", ttl: 60"));
    operator.awaitReason("DNSZone", "filed", "Served");
    member.awaitAnswer("mail.filed.example", "A", "192.0.2.25");
  }

  @Test
  void sets_of_a_file_that_cannot_be_are_told_and_keep_no_other_out() {
    String zone = "crowded";
    String file =
        IntStream.range(0, 45_000)
            .mapToObj(i -> "pool A 10.0.%d.%d\n".formatted(i / 256, i % 256))
            .collect(Collectors.joining("", "$TTL 60\nwww A 192.0.2.1\nwww CNAME pool\n", ""));
    importFile(zone, file);

    operator.awaitEvent(zone, "NotAllImported", "pool.crowded.example. A");
    operator.awaitEvent(zone, "NotAllImported", "www.crowded.example. CNAME");
    member.awaitAnswer("www.crowded.example", "A", "192.0.2.1");
  }

  @Test
  void aliases_that_go_round_in_the_zone_above_keep_no_zone_from_being_made() {
    operator.apply(
        zone("round", ""),
        manifest("CNAMERecord", "round", "zoneRef: round, name: '*', target: www.round.example."));
    operator.awaitReason("CNAMERecord", "round", "Published");

    operator.apply(zone("below.round", ""));

    operator.awaitReason("DNSZone", "below.round", "Served");
  }

  private void importFile(String zone, String file) {
    operator.apply(
        OperatorOnApi.zoneFile(zone, file),
        zone(zone, "importFrom: {configMap: {name: %s, key: zone}}".formatted(zone)));
  }

  @Test
  @Tag("slow")
  void a_large_file_comes_in_whole_also_what_needs_a_record_of_its_end() {
    importFile(
        "large",
        IntStream.range(0, 3_400)
            .mapToObj("n%05d TXT one\nn%<05d TXT two\nn%<05d TXT three\n"::formatted)
            .collect(Collectors.joining("", "$TTL 60\n@ NS z\n", "z A 192.0.2.53\n")));

    operator.awaitReason("DNSZone", "large", "Served"); // says why, if it is not
    operator.awaitEvent("large", "Imported", "");
    member.awaitAnswer("large.example", "NS", "z.large.example.");
    for (String name : List.of("n00000", "n03332", "n03333", "n03399")) {
      member.awaitAnswer(name + ".large.example", "TXT", "one", "three", "two");
    }
  }

  @Test
  @Tag("slow")
  void an_import_of_which_too_much_is_refused_ends_and_says_so() {
    importFile(
        "refused",
        IntStream.range(0, 40_000)
            .mapToObj("a_%05d A 192.0.2.1\n"::formatted)
            .collect(Collectors.joining("", "$TTL 60\n", "")));

    try {
      operator.awaitReason("DNSZone", "refused", "Importing");
      assertThat(operator.message("DNSZone", "refused")).isEqualTo("40000 records were read");
      await()
          .atMost(Duration.ofMinutes(2))
          .untilAsserted(() ->
              assertThat(operator.message("DNSZone", "refused"))
                  .contains("more than 1000 record sets", "a_00000.refused.example. A", "REFUSED"));
      operator.awaitReason("DNSZone", "refused", "ImportFailed");
    } finally {
      operator.delete("DNSZone", "refused"); // else the imports of other tests would wait for it
    }
    operator.awaitGone("DNSZone", "refused");
  }

  @Test
  void an_import_that_comes_late_leaves_what_clients_have_written() {
    operator.apply(
        zone("late", "soaRecord: {adminEmail: %s@example.net}".formatted("a".repeat(64))));
    operator.awaitReason("DNSZone", "late", "Invalid");
    operator.apply(manifest("UpdateKey", "late", "grants: [{zoneRef: late}]"));
    operator.awaitReason("UpdateKey", "late", "Known");
    var key = new UpdateKey(TsigKey.parse(operator.secret("late", "update.key")).getFirst());
    List<Step> add = List.of(new Step.Add("www.late.example", 60, "A", "192.0.2.7"));
    await()
        .atMost(SOON)
        .until(
            () ->
                UpdateClient.NSUPDATE_TCP
                    .send(member.address(), "late.example", key, add)
                    .printed(),
            printed -> printed.contains("status: NOERROR"));

    importFile("late", "$TTL 60\nwww A 192.0.2.1\nmail A 192.0.2.25\n");

    operator.awaitReason("DNSZone", "late", "Served");
    member.awaitAnswer("www.late.example", "A", "192.0.2.7");
    member.awaitAnswer("mail.late.example", "A", "192.0.2.25");
    operator.awaitEvent("late", "NotAllImported", "www.late.example. A");
  }

  @Test
  void a_zone_begins_with_what_the_server_has_that_had_it(@TempDir Path folder) throws IOException {
    try (BareServer before = new BareServer(folder, "moved.example")) {
      before.update(
          "moved.example",
          "add laptop.moved.example 60 A 192.0.2.7",
          "add laptop.moved.example 60 APL 2:::ffff:0:0/96");
      operator.serverElsewhere(before);

      operator.apply(
          zone(
              "moved",
              "importFrom: {server: {address: '%s', keySecret: {name: elsewhere-key, key: key}}}"
                  .formatted(before.address())));

      operator.awaitEvent("moved", "Imported", "");
    }
    member.awaitAnswer("laptop.moved.example", "A", "192.0.2.7");
    assertThat(member.dig("laptop.moved.example", "APL")).isEqualTo("2:::ffff:0.0.0.0/96");
    member.awaitAnswer("moved.example", "NS", "ns.moved.example.");
  }

  @Test
  void a_zone_that_waits_for_the_import_of_another_says_so() throws IOException {
    List<String> zones = IntStream.range(0, 6).mapToObj(i -> "queued-" + i).toList();
    try (var silent = new DatagramSocket(0, InetAddress.getLoopbackAddress())) {
      String from =
          "importFrom: {server: {address: '127.0.0.1:%d'}}".formatted(silent.getLocalPort());

      zones.forEach(name -> operator.apply(zone(name, from)));

      await()
          .atMost(SOON)
          .untilAsserted(() ->
              assertThat(zones)
                  .extracting(name ->
                      operator.get("DNSZone", name).at("/status/conditions/0/reason").asText())
                  .contains("Waiting"));
    } finally {
      zones.forEach(name -> operator.delete("DNSZone", name));
    }
    zones.forEach(name -> operator.awaitGone("DNSZone", name));
  }

  @Test
  void an_option_that_named_refuses_is_in_the_condition_in_its_words_and_reaches_no_member() {
    String cluster =
        "primary: {replicas: 1}, secondary: {replicas: 0, options: {max-udp-size: %s}}";

    operator.apply(manifest("Bind9Cluster", "demo", cluster.formatted("large")));

    operator.awaitReason("Bind9Cluster", "demo", "Refused");
    assertThat(operator.message("Bind9Cluster", "demo"))
        .contains("secondary.options.max-udp-size", "expected number near 'large'");
    operator.awaitEvent("demo", "Refused", "max-udp-size");
    assertThat(clusterFile()).doesNotContain("max-udp-size");
    assertThat(operator.get("Bind9Cluster", "demo").at("/status/leader").asText())
        .isEqualTo("demo-primary-0");

    operator.apply(manifest("Bind9Cluster", "demo", cluster.formatted("'1400'")));

    operator.awaitReason("Bind9Cluster", "demo", "Progressing");
    assertThat(clusterFile()).contains("max-udp-size");
  }

  private String clusterFile() {
    return data("demo").path("cluster.json").asText();
  }

  private JsonNode data(String configMap) {
    return operator.getIn(NAMESPACE, "v1", "ConfigMap", configMap).path("data");
  }

  /** As by a {@code helm uninstall} afterwards. Members would take the zone away. */
  @Test
  @Tag("slow")
  void the_zones_and_keys_of_a_release_are_there_again_after_its_file_was_deleted() {
    operator.apply(
        """
        apiVersion: v1
        kind: ConfigMap
        metadata: {name: release, labels: {zonekeeper.dev/cluster: release}}
        data:
          cluster.json: '{"zones": [{"name": "values.example"}], "keys": [{"name": "of-values"}]}'
          values.example.zone: its seed
        """,
        manifest("Bind9Cluster", "release", ""));
    await().atMost(SOON).until(() -> data("release").has("empty-zone"));
    JsonNode before = data("release");
    operator.stop();
    operator.deleteIn(NAMESPACE, "v1", "ConfigMap", "release");

    operator.start();

    await().atMost(SOON).until(() -> data("release").has("cluster.json"));
    assertThat(data("release").toString())
        .isEqualTo(before.toString())
        .contains("values.example", "of-values", "its seed");
    operator.delete("Bind9Cluster", "release");
  }

  @Test
  void a_release_is_not_taken_over_by_a_resource_that_would_close_its_node_port() {
    operator.apply(
        """
        apiVersion: v1
        kind: Service
        metadata: {name: open-rw, labels: {zonekeeper.dev/cluster: open}}
        spec: {type: NodePort, ports: [{name: dns-tcp, port: 53}]}
        """,
        manifest("Bind9Cluster", "open", ""));

    operator.awaitReason("Bind9Cluster", "open", "Refused");
    assertThat(operator.message("Bind9Cluster", "open")).contains("open-rw is a NodePort");

    operator.apply(manifest("Bind9Cluster", "open", "primary: {service: {type: NodePort}}"));
    await().atMost(SOON).until(() -> data("open").has("cluster.json"));
    operator.delete("Bind9Cluster", "open");
  }

  @Test
  void a_cluster_with_the_name_of_somebody_elses_lease_says_so_and_makes_nothing() {
    operator.apply(
        """
        apiVersion: coordination.k8s.io/v1
        kind: Lease
        metadata: {name: taken}
        spec: {holderIdentity: a-controller}
        """,
        manifest("Bind9Cluster", "taken", ""));

    operator.awaitReason("Bind9Cluster", "taken", "Refused");
    assertThat(operator.message("Bind9Cluster", "taken")).contains("lease", "is not readable");
    assertThat(data("taken").isMissingNode()).isTrue();
    operator.delete("Bind9Cluster", "taken");
  }

  @Test
  void a_release_that_begins_anew_gets_nothing_of_the_one_of_its_name_before() {
    assertThat(listOfAReleaseWith("before")).contains("before.example");

    assertThat(listOfAReleaseWith("after")).doesNotContain("before.example");
  }

  /** Makes a release and a resource for the zone of its values, and takes all of it away again. */
  private String listOfAReleaseWith(String zone) {
    String release =
        """
        ---
        {apiVersion: v1, kind: Service, metadata: {name: again-rw}, spec: {ports: [{port: 53}]}}
        ---
        {apiVersion: v1, kind: ConfigMap, metadata: {name: again-added}}
        ---
        {apiVersion: v1, kind: Secret, metadata: {name: again-added-keys}}
        ---
        apiVersion: v1
        kind: ConfigMap
        metadata: {name: again}
        data: {cluster.json: '{"zones": [{"name": "%s.example"}]}'}
        """
            .formatted(zone);
    operator.apply(
        release,
        manifest("DNSZone", zone, "zoneName: %s.example, clusterRef: again".formatted(zone)));
    String list =
        await()
            .atMost(SOON)
            .until(() -> data("again-added").toString(), now -> now.contains(zone + ".example"));
    operator.removeIn(NAMESPACE, release);
    operator.delete("DNSZone", zone);
    operator.awaitGone("DNSZone", zone);
    return list;
  }

  @Test
  void the_operators_chart_makes_a_first_cluster_if_it_is_asked_to() throws IOException {
    assertThat(operator.chart("{}")).doesNotContain("kind: Bind9Cluster");

    operator.applyIn(
        null, operator.chart("cluster: {name: first, spec: {primary: {replicas: 5}}}"));

    await()
        .atMost(SOON)
        .until(() ->
            operator
                    .getIn(NAMESPACE, "apps/v1", "StatefulSet", "first-primary")
                    .at("/spec/replicas")
                    .asInt()
                == 5);
    operator.delete("Bind9Cluster", "first");
  }

  /** A rollback to a revision without it would delete it, and the chart has no say in that. */
  @Test
  void that_one_alone_gets_back_the_annotation_that_keeps_it_from_helm() throws IOException {
    assertThat(operator.chart("cluster: {name: charted}"))
        .containsPattern("name: FIRST_CLUSTER\\s+value: \"" + NAMESPACE + "/charted\"");

    operator.apply(manifest("Bind9Cluster", "charted", ""));

    String policy = "/metadata/annotations/helm.sh~1resource-policy";
    await()
        .atMost(SOON)
        .until(() -> operator.get("Bind9Cluster", "charted").at(policy).asText(), "keep"::equals);
    assertThat(operator.get("Bind9Cluster", "demo").at(policy).asText()).isEmpty();
    operator.delete("Bind9Cluster", "charted");
  }

  @Test
  void it_does_not_delete_that_one_though_somebody_has_made_it_anew(@TempDir Path folder)
      throws IOException {
    Path config = Files.writeString(folder.resolve("kubeconfig"), api.kubeconfig(api.token()));
    String release = "upgraded";
    operator.namespace(release);
    Consumer<String> upgrade =
        cluster ->
            new Helm(Repository.root().resolve("deploy/operator"))
                .upgrade()
                .install()
                .skipCrds()
                .withName(release)
                .withNamespace(release)
                .withKubeConfig(config)
                .set("image.repository", "zonekeeper")
                .set("watchNamespaces[0]", release)
                .set("cluster.name", cluster)
                .call();
    upgrade.accept("first");
    operator.deleteIn(release, "Bind9Cluster", "first");
    operator.applyIn(release, manifest("Bind9Cluster", "first", ""));

    assertThatThrownBy(() -> upgrade.accept("")).hasMessageContaining("Helm would delete");

    operator.applyIn(
        release,
        manifest("Bind9Cluster", "first", "")
            .replace(
                "{name: first}", "{name: first, annotations: {helm.sh/resource-policy: keep}}"));
    upgrade.accept("");
    assertThat(operator.getIn(release, "Bind9Cluster", "first").has("metadata")).isTrue();
    operator.deleteIn(release, "Bind9Cluster", "first");
  }

  @Test
  void a_zone_whose_server_is_gone_does_not_wait_for_it_for_ever(@TempDir Path folder)
      throws IOException {
    try (BareServer server = new BareServer(folder, "left.example")) {
      operator.serverElsewhere("going", server);
      operator.apply(
          manifest("DNSZone", "left", "zoneName: left.example, clusterRef: going"),
          address("left"));
      operator.awaitReason("ARecord", "left", "Published");
    }
    operator.delete("Bind9Cluster", "going");

    operator.delete("DNSZone", "left");

    await()
        .atMost(SOON)
        .until(() -> {
          operator.pass(Duration.ofMinutes(1));
          operator.touch("DNSZone", "left");
          return !operator.get("DNSZone", "left").has("metadata");
        });
    operator.awaitEvent("left", "RecordsLeft", "going");
  }
}
