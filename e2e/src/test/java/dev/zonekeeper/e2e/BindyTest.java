package dev.zonekeeper.e2e;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import dev.zonekeeper.kubernetes.ApiServer;
import dev.zonekeeper.kubernetes.WithApiServer;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.client.Watch;
import io.fabric8.kubernetes.client.Watcher;
import io.fabric8.kubernetes.client.WatcherException;
import io.fabric8.kubernetes.client.dsl.Watchable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.NavigableSet;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.function.IntSupplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Resources of Bindy's on a real API server, with the definitions that we give them. */
@WithApiServer
@Order(0) // its operator looks after all namespaces, and what other classes have left there
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class BindyTest {
  private static final String OURS = "zonekeeper.dev/v1alpha1";
  private static final String THEIRS = "bindy.firestoned.io/v1beta1";
  private static final String OF_ZONE = "/metadata/labels/zonekeeper.dev~1of-zone";
  private static final String INLINE = "all-inline-a-071d944d";

  /** Two of what Bindy's own definitions refuse: a zone without an SOA record, a dot too few. */
  private static final String MANIFESTS =
      """
      apiVersion: bindy.firestoned.io/v1beta1
      kind: Bind9Cluster
      metadata: {name: prod, finalizers: [bindy.firestoned.io/bind9cluster-finalizer]}
      spec:
        version: "9.18"
        primary: {replicas: 2}
        secondary: {replicas: 1}
      ---
      apiVersion: bindy.firestoned.io/v1beta1
      kind: DNSZone
      metadata: {name: shop}
      spec:
        zoneName: shop.example
        clusterRef: prod
        recordsFrom: [{selector: {matchLabels: {zone: shop}}}]
      ---
      apiVersion: bindy.firestoned.io/v1beta1
      kind: CNAMERecord
      metadata: {name: www, labels: {zone: shop}}
      spec: {name: www, target: host.shop.example}
      """;

  private final ApiServer api;
  private OperatorOnApi operator;

  BindyTest(ApiServer api) {
    this.api = api;
  }

  @BeforeAll
  void itsDefinitions() throws Exception {
    operator = OperatorOnApi.everywhere(api, "bindy");
    operator.applyIn(
        "default",
        Files.readString(Repository.root().resolve("deploy/operator/bindy/definitions.yaml")));
  }

  @AfterAll
  void close() {
    operator.close();
  }

  private void awaitOurs(String kind, String name, String field, String value) {
    await(kind + " " + name)
        .atMost(OperatorOnApi.SOON)
        .untilAsserted(
            () -> assertThat(operator.get(kind, name).at(field).asText()).isEqualTo(value));
  }

  private void awaitTheirs(String zone, String reason) {
    await(zone + " of Bindy's")
        .atMost(OperatorOnApi.SOON)
        .untilAsserted(() ->
            assertThat(
                    operator
                        .getIn("bindy", THEIRS, "DNSZone", zone)
                        .at("/status/conditions/0/reason")
                        .asText())
                .isEqualTo(reason));
  }

  @Test
  void what_was_written_for_bindy_is_taken_as_it_is() {
    operator.apply(MANIFESTS);
    awaitOurs("Bind9Cluster", "prod", "/spec/primary/replicas", "2");
    awaitOurs("DNSZone", "shop", "/spec/clusterRef", "prod");
    awaitOurs("CNAMERecord", "www", "/spec/target", "host.shop.example.");
    await()
        .atMost(OperatorOnApi.SOON)
        .untilAsserted(() -> {
          JsonNode conditions =
              operator.getIn("bindy", THEIRS, "Bind9Cluster", "prod").at("/status/conditions");
          assertThat(conditions.path(1).path("message").asText()).endsWith(": version");
        });

    operator.apply(MANIFESTS.replace("clusterRef: prod", "clusterRef: null"));
    awaitTheirs("shop", "NotTranslated");
    awaitOurs("DNSZone", "shop", "/spec/clusterRef", "prod");
  }

  private static String manifests(String name) throws IOException {
    return Files.readString(
        Repository.root()
            .resolve("e2e/src/test/resources/dev/zonekeeper/e2e/bindy/" + name + ".yaml"));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          three    | dns          | 3 | 0 | ''
          roles    | dns          | 2 | 2 | ''
          regions  | west-primary | 1 | 2 | both-west-primary
          complete | dns          | 2 | 1 | two
          """)
  void the_usual_sets_of_servers_become_members(
      String set, String cluster, int primaries, int secondaries, String zone) throws IOException {
    String namespace = "bindy-" + set;
    operator.namespace(namespace);

    operator.applyIn(namespace, manifests(set));

    await()
        .atMost(OperatorOnApi.SOON)
        .untilAsserted(() -> {
          assertThat(
                  Stream.of("-primary", "-secondary")
                      .map(kind ->
                          operator
                              .getIn(namespace, "apps/v1", "StatefulSet", cluster + kind)
                              .at("/spec/replicas")
                              .asInt(-1)))
              .containsExactly(primaries, secondaries);
          if (!zone.isEmpty()) {
            assertThat(operator.getIn(namespace, "DNSZone", zone).at("/spec/clusterRef").asText())
                .isEqualTo(cluster);
          }
        });
    operator.removeIn(namespace, manifests(set));
  }

  @Test
  void each_kind_of_record_is_answered_and_all_comes_back_from_a_backup(@TempDir Path folder)
      throws IOException {
    Files.writeString(folder.resolve("all.yaml"), manifests("all-kinds"));
    operator.kubectl(folder, "apply", "-f", "all.yaml");
    try (MemberWithoutNode member = new MemberWithoutNode(operator, "alone", folder)) {
      awaitAllKinds(member);
      awaitOurs("DNSRecordSet", INLINE, "/spec/name", "inline");
      Files.writeString(
          folder.resolve("backup.yaml"),
          operator.kubectl(folder, "get", "-o", "yaml", "-f", "all.yaml"));

      member.kill(); // as its pod would, with its cluster
      operator.kubectl(folder, "delete", "-f", "backup.yaml");
      operator.awaitGone("Bind9Cluster", "alone");
      Stream.of("all", "second", "third").forEach(zone -> operator.awaitGone("DNSZone", zone));
      operator.awaitGone("DNSRecordSet", INLINE);
      operator.kubectl(folder, "apply", "-f", "backup.yaml");
      member.start();

      await()
          .atMost(OperatorOnApi.SOON)
          .untilAsserted(() -> {
            // It waits whether members take the zones away yet.
            operator.pass(Duration.ofMinutes(1));
            assertThat(
                    Stream.of("all", "second", "third")
                        .map(zone -> operator.get("DNSZone", zone).path("status")))
                .as("%s", member)
                .allMatch(status -> status.path("cluster").isTextual());
          });
      awaitAllKinds(member);
      operator.apply(manifests("all-kinds").replace("name: inline", "name: other"));
      member.awaitAnswer("other.all.example", "A", "192.0.2.9");
      member.awaitAnswer("inline.all.example", "A");
    }
  }

  private void awaitAllKinds(MemberWithoutNode member) {
    Stream.of("all", "second", "third").forEach(zone -> awaitTheirs(zone, "ReconcileSucceeded"));
    member.awaitAnswer("www.all.example", "A", "192.0.2.1");
    member.awaitAnswer("www.all.example", "AAAA", "2001:db8:0:0:0:0:0:1");
    member.awaitAnswer("alias.all.example", "CNAME", "www.all.example.");
    member.awaitAnswer("all.example", "MX", "10 mail.example.net.");
    member.awaitAnswer("all.example", "TXT", "hello");
    member.awaitAnswer("all.example", "NS", "ns.example.net.", "ns2.example.net.");
    member.awaitAnswer("_ldap._tcp.all.example", "SRV", "1 2 389 www.all.example.");
    member.awaitAnswer("all.example", "CAA", "0 issue \"ca.example\"");
    member.awaitAnswer("back.all.example", "PTR", "www.all.example.");
    member.awaitAnswer("inline.all.example", "A", "192.0.2.9");
  }

  @Test
  void a_cluster_of_instances_stays_for_as_long_as_a_zone_is_on_it() {
    String instance =
        OperatorOnApi.manifest("Bind9Instance", "ns-a", "replicas: 1").replace(OURS, THEIRS);
    String zone =
        OperatorOnApi.manifest("DNSZone", "staying", "zoneName: staying.example, clusterRef: ns-a")
            .replace(OURS, THEIRS);
    String later =
        OperatorOnApi.manifest("CNAMERecord", "later", "name: later, target: host.example.")
            .replace(OURS, THEIRS);
    operator.apply(instance, zone, later);
    awaitOurs("Bind9Cluster", "ns-a", "/spec/primary/replicas", "1");
    awaitOurs("DNSZone", "staying", "/spec/clusterRef", "ns-a");
    awaitOurs("CNAMERecord", "later", "/spec/name", "later");

    operator.removeIn("bindy", instance);
    operator.removeIn("bindy", later);

    operator.awaitGone("CNAMERecord", "later"); // so the operator has had a look
    assertThat(operator.get("Bind9Cluster", "ns-a").at("/spec/primary/replicas").asInt()).isOne();
    operator.removeIn("bindy", zone);
    operator.awaitGone("Bind9Cluster", "ns-a");
  }

  @ParameterizedTest
  @CsvSource({"client, false", "server, true"})
  void a_zone_that_somebody_has_applied_as_theirs_outlasts_that_of_bindy(
      String name, boolean onServer, @TempDir Path folder) throws IOException {
    String spec = "zoneName: %s.example, clusterRef: later".formatted(name);
    String ours = OperatorOnApi.manifest("DNSZone", name, spec);
    operator.apply(ours.replace(OURS, THEIRS));
    awaitOurs("DNSZone", name, "/spec/clusterRef", "later");
    Files.writeString(folder.resolve("zone.yaml"), ours);

    operator.kubectl(folder, "apply", "--server-side=" + onServer, "--filename=zone.yaml");
    operator.deleteIn("bindy", THEIRS, "DNSZone", name);

    awaitOurs("DNSZone", name, "/metadata/labels/zonekeeper.dev~1from", "bindy-left");
    assertThat(operator.get("DNSZone", name).path("metadata").has("deletionTimestamp")).isFalse();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "DNSZone | under-zone | zoneName: own.example, clusterRef: under-zone",
        "ClusterBind9Provider | under-all | namespace: bindy, clusterRef: under-all, tenants: [{namespaces: [none]}]"
      })
  void so_it_does_for_what_was_not_made_of_bindys(String kind, String name, String spec) {
    String instance = theirs("Bind9Instance", name, "replicas: 1");
    String later = theirs("CNAMERecord", name, "name: later, target: host.example.");
    operator.applyIn(
        kind.equals("DNSZone") ? "bindy" : null, OperatorOnApi.manifest(kind, name, spec));
    operator.apply(instance, later);
    awaitOurs("Bind9Cluster", name, "/spec/primary/replicas", "1");
    awaitOurs("CNAMERecord", name, "/spec/name", "later");

    operator.removeIn("bindy", instance);
    operator.removeIn("bindy", later);

    operator.awaitGone("CNAMERecord", name); // so the operator has had a look
    assertThat(operator.get("Bind9Cluster", name).at("/spec/primary/replicas").asInt()).isOne();
  }

  private static String theirs(String kind, String name, String spec) {
    return OperatorOnApi.manifest(kind, name, spec).replace(OURS, THEIRS);
  }

  @Test
  void a_record_stays_in_a_zone_that_has_outlasted_that_of_bindy(@TempDir Path folder)
      throws IOException {
    String spec = "zone: taken.example, name: stays, target: one.example.";
    operator.apply(
        theirs("DNSZone", "taken", "zoneName: taken.example, clusterRef: later"),
        theirs("CNAMERecord", "stays", spec));
    awaitOurs("CNAMERecord", "stays", OF_ZONE, "taken");
    awaitOurs("DNSZone", "taken", "/spec/clusterRef", "later");

    operator.kubectl(folder, "label", "dnszones.zonekeeper.dev/taken", "zonekeeper.dev/from-");
    operator.deleteIn("bindy", THEIRS, "DNSZone", "taken");
    operator.apply(theirs("CNAMERecord", "stays", spec.replace("one.", "two.")));

    awaitOurs("CNAMERecord", "stays", "/spec/target", "two.example.");
    assertThat(operator.get("CNAMERecord", "stays").at(OF_ZONE).asText()).isEqualTo("taken");

    operator.apply(theirs("CNAMERecord", "stays", spec.replace("taken.example", "null")));

    awaitOurs("CNAMERecord", "stays", OF_ZONE, "");
  }

  /** The resource has the records, and would take them along. */
  @Test
  void the_set_of_an_inline_record_keeps_the_name_that_it_has() throws Exception {
    String spec =
        "zoneName: earlier.example, clusterRef: later, records: [{name: www, type: A, values: [192.0.2.2]}]";
    operator.stop();
    operator.apply(
        """
        apiVersion: zonekeeper.dev/v1alpha1
        kind: DNSRecordSet
        metadata:
          name: earlier-www-a
          labels: {zonekeeper.dev/from: bindy}
          annotations: {zonekeeper.dev/of: DNSZone/earlier}
        spec: {name: www, type: A, values: [192.0.2.1]}
        """,
        theirs("DNSZone", "earlier", spec));

    operator.start();

    awaitOurs("DNSRecordSet", "earlier-www-a", "/spec/values/0", "192.0.2.2");
  }

  @ParameterizedTest
  @CsvSource({"unknown, www, TXTT", "dotted, www, TXT.", "outside, www.b., TXT", "dash, www-, TXT"})
  void a_typo_in_an_inline_record_takes_nothing_away(String zone, String name, String type) {
    String spec =
        "zoneName: %s.example, clusterRef: later, records: [{name: %s, type: %s, values: [one]}, {name: www, type: TXT, values: [two]}]";
    String good = spec.formatted(zone, "www", "TXT");
    operator.apply(theirs("DNSZone", zone, good), theirs("TXTRecord", zone, "name: a, text: [a]"));
    await().atMost(OperatorOnApi.SOON).until(() -> textsAtWww(zone).size() == 2);
    awaitOurs("TXTRecord", zone, "/spec/name", "a");

    operator.apply(theirs("DNSZone", zone, spec.formatted(zone, name, type) + ", ttl: 7"));
    awaitOurs("DNSZone", zone, "/spec/ttl", "7");
    operator.deleteIn("bindy", THEIRS, "TXTRecord", zone); // seen when a round has come to its end
    awaitOurs("TXTRecord", zone, "/spec/name", "");

    assertThat(textsAtWww(zone)).containsExactlyInAnyOrder("one", "two");

    operator.apply(theirs("DNSZone", zone, spec.formatted(zone, "web", "TXT")));

    await()
        .atMost(OperatorOnApi.SOON)
        .untilAsserted(() -> assertThat(textsAtWww(zone)).containsExactly("two"));
  }

  private List<String> textsAtWww(String zone) {
    return operator
        .client()
        .genericKubernetesResources(OURS, "DNSRecordSet")
        .inNamespace("bindy")
        .withLabel("zonekeeper.dev/of-zone", zone)
        .list()
        .getItems()
        .stream()
        .filter(
            set -> "www".equals(set.get("spec", "name")) && "TXT".equals(set.get("spec", "type")))
        .map(set -> set.<String>get("spec", "values", 0))
        .toList();
  }

  @Test
  @Tag("slow")
  void a_deletion_that_is_refused_keeps_no_other_from_being_done() {
    String policy =
        """
        apiVersion: admissionregistration.k8s.io/v1
        kind: ValidatingAdmissionPolicy
        metadata: {name: kept}
        spec:
          matchConstraints:
            resourceRules: [{apiGroups: [zonekeeper.dev], apiVersions: ['*'], operations: [DELETE], resources: [txtrecords]}]
          validations: [{expression: "!oldObject.metadata.name.startsWith('kept')"}]
        ---
        apiVersion: admissionregistration.k8s.io/v1
        kind: ValidatingAdmissionPolicyBinding
        metadata: {name: kept}
        spec: {policyName: kept, validationActions: [Deny]}
        """;
    operator.applyIn(null, policy);
    List<String> names =
        IntStream.range(0, 10).mapToObj(i -> (i % 2 == 0 ? "kept-" : "goes-") + i).toList();
    names.forEach(name -> operator.apply(theirs("TXTRecord", name, "name: a, text: [a]")));
    names.forEach(name -> awaitOurs("TXTRecord", name, "/spec/name", "a"));
    var ours = operator.client().genericKubernetesResources(OURS, "TXTRecord").inNamespace("bindy");
    await()
        .atMost(OperatorOnApi.SOON)
        .untilAsserted(() ->
            assertThatThrownBy(() -> ours.withName("kept-0").dryRun().delete())
                .hasMessageContaining("ValidatingAdmissionPolicy"));

    names.stream()
        .sorted(Comparator.reverseOrder())
        .forEach(name -> operator.deleteIn("bindy", THEIRS, "TXTRecord", name));

    names.stream()
        .filter(name -> name.startsWith("goes"))
        .forEach(name -> awaitOurs("TXTRecord", name, "/spec/name", ""));
    operator.removeIn("bindy", policy);
  }

  @Test
  void a_zone_that_is_refused_the_name_of_another_takes_none_of_its_records() {
    String spec = "zoneName: %s.example, clusterRef: later";
    String record = "zone: live.example, name: a, target: %s.example.";
    operator.apply(
        theirs("DNSZone", "a-trial", spec.formatted("trial")),
        theirs("DNSZone", "live", spec.formatted("live")),
        theirs("CNAMERecord", "live", record.formatted("one")));
    awaitOurs("DNSZone", "a-trial", "/spec/zoneName", "trial.example");
    awaitOurs("CNAMERecord", "live", OF_ZONE, "live");

    operator.apply(theirs("DNSZone", "a-trial", spec.formatted("live")));
    awaitTheirs("a-trial", "NotTranslated");
    operator.apply(theirs("CNAMERecord", "live", record.formatted("two")));

    awaitOurs("CNAMERecord", "live", "/spec/target", "two.example.");
    assertThat(operator.get("CNAMERecord", "live").at(OF_ZONE).asText()).isEqualTo("live");
  }

  /** One on two clusters gets a resource for each, called by both. */
  @ParameterizedTest
  @CsvSource({"p, false", "q, true"})
  void of_two_that_ask_for_one_name_it_stays_with_who_has_it(String name, boolean isSingleFirst) {
    List<String> zones = List.of(name + "-later", name);
    List<String> specs =
        List.of(
            "zoneName: single.%s.example, clusterRef: later".formatted(name),
            "zoneName: both.%s.example, clusterRef: later, clusterProviderRef: x".formatted(name));
    int first = isSingleFirst ? 0 : 1;
    operator.apply(theirs("DNSZone", zones.get(first), specs.get(first)));
    awaitOurs("DNSZone", name + "-later", "/spec/clusterRef", "later");

    operator.apply(theirs("DNSZone", zones.get(1 - first), specs.get(1 - first)));

    await()
        .atMost(OperatorOnApi.SOON)
        .untilAsserted(() ->
            assertThat(operator.getIn("bindy", THEIRS, "DNSZone", zones.get(1 - first)).toString())
                .contains("another resource asks for a DNSZone of this name"));
  }

  /** Namespaces are gone through by their names; this one comes before that of the other tests. */
  @Test
  @Tag("slow")
  void a_namespace_with_much_to_make_does_not_keep_others_waiting() {
    String records =
        IntStream.range(0, 150)
            .mapToObj("{name: r%d, type: A, values: [192.0.2.1]}"::formatted)
            .collect(Collectors.joining(", "));
    String many = theirs("DNSZone", "many", "records: [%s]".formatted(records));
    operator.namespace("a-lot");
    operator.stop();
    operator.applyIn("a-lot", many);
    operator.apply(theirs("CNAMERecord", "few", "name: few, target: one.example."));
    var ours = operator.client().genericKubernetesResources(OURS, "CNAMERecord");
    var sets = operator.client().genericKubernetesResources(OURS, "DNSRecordSet");

    try (var few = new Firsts(ours.inNamespace("bindy").withField("metadata.name", "few"));
        var lot = new Firsts(sets.inNamespace("a-lot"))) {
      operator.start();

      awaitOneByOne(() -> 150 - lot.versions.size());
      await().atMost(OperatorOnApi.SOON).until(() -> few.versions.size() == 1);
      assertThat(few.versions.first()).isLessThan(lot.versions.last());
    }
    operator.removeIn("a-lot", many);
    awaitOneByOne(() -> sets.inNamespace("a-lot").list().getItems().size());
  }

  /** Until none is left. Each step has a deadline: how many go in a second is for benchmarks. */
  private static void awaitOneByOne(IntSupplier left) {
    int now = left.getAsInt();
    while (now > 0) {
      int before = now;
      now = await().atMost(OperatorOnApi.SOON).until(left::getAsInt, count -> count < before);
    }
  }

  /** The versions with which resources are made; they count up through all that etcd keeps. */
  private static final class Firsts implements Watcher<GenericKubernetesResource>, AutoCloseable {
    private final NavigableSet<Long> versions = new ConcurrentSkipListSet<>();
    private final Watch watch;

    Firsts(Watchable<GenericKubernetesResource> those) {
      watch = those.watch(this);
    }

    @Override
    public void eventReceived(Action action, GenericKubernetesResource one) {
      if (action == Action.ADDED) {
        versions.add(Long.valueOf(one.getMetadata().getResourceVersion()));
      }
    }

    @Override
    public void onClose(WatcherException cause) {}

    @Override
    public void close() {
      watch.close();
    }
  }

  @Test
  @Order(Integer.MAX_VALUE)
  @Tag("slow")
  void who_takes_the_definitions_away_keeps_the_records() {
    operator.apply(
        MANIFESTS
            .replace("host.shop", "other.shop")
            .replace("www, labels: {zone: shop}", "www")
            .replace("{name: www, target", "{zone: shop, name: www, target"));
    awaitOurs("CNAMERecord", "www", "/spec/target", "other.shop.example.");
    operator.apply(
        theirs("Bind9Cluster", "made", "primary: {replicas: 1}"),
        theirs("Bind9Instance", "more", "clusterRef: made, role: primary, replicas: 2"));
    awaitOurs("Bind9Cluster", "made", "/spec/primary/replicas", "3");
    for (String one :
        new String[] {"bind9instances", "dnszones", "cnamerecords", "bind9clusters"}) {
      operator.deleteIn(
          "", "apiextensions.k8s.io/v1", "CustomResourceDefinition", one + ".bindy.firestoned.io");
      awaitOurs("Bind9Cluster", "made", "/metadata/labels/zonekeeper.dev~1from", "bindy-left");
    }
    awaitOurs("Bind9Cluster", "made", "/spec/primary/replicas", "3");
    awaitOurs("CNAMERecord", "www", "/metadata/labels/zonekeeper.dev~1from", "bindy-left");
    awaitOurs("DNSZone", "shop", "/metadata/labels/zonekeeper.dev~1from", "bindy-left");
    awaitOurs("Bind9Cluster", "prod", "/metadata/labels/zonekeeper.dev~1from", "bindy-left");
    operator.apply(
        OperatorOnApi.manifest("CNAMERecord", "www", "name: www, target: mine.example."));
    operator.awaitReason("CNAMERecord", "www", "ZoneNotReady"); // and not NotSelected
  }
}
