package dev.zonekeeper.operator.bindy;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.zonekeeper.operator.bindy.Translation.Made;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class TranslationTest {
  private final List<Foreign> all = new ArrayList<>();

  /** A resource as people write it. */
  private Foreign add(String kind, String name, String labels, String spec) {
    GenericKubernetesResource resource =
        Serialization.unmarshal(
            """
            apiVersion: bindy.firestoned.io/v1beta1
            kind: %s
            metadata: {name: %s, namespace: dns, uid: %s-%s, labels: {%s}}
            spec: {%s}
            """
                .formatted(kind, name, kind, name, labels, spec),
            GenericKubernetesResource.class);
    Foreign one = new Foreign(resource);
    all.add(one);
    return one;
  }

  private Translation translated(String... providers) {
    return Translation.of("dns", all, Set.of(providers), Map.of());
  }

  private JsonNode spec(String kind, String name) {
    return translated().made().stream()
        .filter(made -> made.kind().equals(kind) && made.name().equals(name))
        .map(Made::manifest)
        .findFirst()
        .orElseThrow(() -> new AssertionError("no " + kind + " " + name + ": " + names()))
        .path("spec");
  }

  private List<String> names() {
    return translated().made().stream().map(made -> made.kind() + " " + made.name()).toList();
  }

  private String size(String cluster) {
    JsonNode spec = spec("Bind9Cluster", cluster);
    return spec.at("/primary/replicas").asInt() + "+" + spec.at("/secondary/replicas").asInt();
  }

  @Test
  void labels_by_which_tools_prune_are_not_copied() {
    add(
        "DNSZone",
        "z",
        "team: a, applyset.kubernetes.io/part-of: set, kapp.k14s.io/app: one",
        "clusterRef: dns");

    assertThat(translated().made().getFirst().manifest().at("/metadata/labels").fieldNames())
        .toIterable()
        .containsExactlyInAnyOrder("team", Translation.FROM);
  }

  @Test
  void an_instance_of_three_is_a_cluster_of_three_primaries() {
    add("Bind9Instance", "dns", "", "replicas: 3");
    assertThat(names()).containsExactly("Bind9Cluster dns");
    assertThat(size("dns")).isEqualTo("3+0");
  }

  @Test
  void a_primary_and_a_secondary_are_one_cluster_and_a_label_says_which_is_which() {
    add("Bind9Instance", "b-secondary", "dns-role: secondary", "replicas: 2");
    add("Bind9Instance", "c-primary", "dns-role: primary", "replicas: 2");
    assertThat(names()).containsExactly("Bind9Cluster c-primary");
    assertThat(size("c-primary")).isEqualTo("2+2");
  }

  @Test
  void each_region_has_a_cluster_of_its_own() {
    add("Bind9Instance", "east-a", "region: east, dns-role: primary", "replicas: 1");
    add("Bind9Instance", "east-b", "region: east, dns-role: secondary", "replicas: 2");
    add("Bind9Instance", "west-a", "region: west, dns-role: primary", "replicas: 1");
    add("Bind9Instance", "west-b", "region: west, dns-role: secondary", "replicas: 2");
    assertThat(size("east-a")).isEqualTo("1+2");
    assertThat(size("west-a")).isEqualTo("1+2");

    add(
        "DNSZone",
        "everywhere",
        "",
        "zoneName: example.com, bind9InstancesFrom: [{selector: {matchExpressions: [{key: region, operator: Exists}]}}]");
    assertThat(spec("DNSZone", "everywhere-east-a").path("clusterRef").asText())
        .isEqualTo("east-a");
    assertThat(spec("DNSZone", "everywhere-west-a").path("clusterRef").asText())
        .isEqualTo("west-a");
  }

  @Test
  void a_cluster_says_its_size_and_zones_find_it_by_name_or_by_the_labels_of_its_instances() {
    add(
        "Bind9Cluster",
        "prod",
        "",
        "version: '9.18', global: {recursion: false}, primary: {replicas: 2, service: {spec: {type: LoadBalancer, loadBalancerIP: 192.0.2.7}}}, secondary: {replicas: 1}");
    add("DNSZone", "by-name", "", "zoneName: a.example., clusterRef: prod");
    add(
        "DNSZone",
        "by-label",
        "",
        "zoneName: b.example, bind9InstancesFrom: [{selector: {matchLabels: {bindy.firestoned.io/cluster: prod, bindy.firestoned.io/role: primary}}}]");
    assertThat(size("prod")).isEqualTo("2+1");
    assertThat(spec("Bind9Cluster", "prod").at("/primary/service").toString())
        .isEqualTo("{\"type\":\"LoadBalancer\",\"loadBalancerIP\":\"192.0.2.7\"}");
    assertThat(spec("DNSZone", "by-name").path("zoneName").asText()).isEqualTo("a.example");
    assertThat(spec("DNSZone", "by-label").path("clusterRef").asText()).isEqualTo("prod");
    assertThat(all.getFirst().ignored()).containsExactly("version");
  }

  @Test
  void a_provider_is_meant_by_whichever_field_names_it() {
    add("DNSZone", "one", "", "zoneName: a.example, clusterProviderRef: shared");
    add("DNSZone", "two", "", "zoneName: b.example, clusterRef: shared");
    assertThat(
            translated("shared").made().stream()
                .map(made -> made.manifest().at("/spec/clusterProviderRef").asText())
                .collect(Collectors.toSet()))
        .containsExactly("shared");
  }

  @Test
  void records_mean_the_same_in_all_the_ways_in_which_they_are_written() {
    add("DNSZone", "example", "", "zoneName: example.com, clusterRef: prod");
    add("ARecord", "old", "", "zone: example.com, name: '', ipv4Address: 192.0.2.1");
    add("ARecord", "new", "zone: x", "name: www, ttl: 60, ipv4Addresses: [192.0.2.1, 192.0.2.2]");
    add("TXTRecord", "text", "", "name: t, text: one");
    add(
        "SRVRecord",
        "srv",
        "",
        "service: ldap, proto: tcp, name: '@', priority: 1, weight: 2, port: 389, target: a.example");
    add("MXRecord", "mx", "", "name: '@', priority: 10, mailServer: m.example.");
    assertThat(spec("ARecord", "old").toString())
        .isEqualTo("{\"name\":\"@\",\"ttl\":300,\"ipv4Addresses\":[\"192.0.2.1\"]}");
    assertThat(spec("ARecord", "new").path("ipv4Addresses")).hasSize(2);
    assertThat(spec("TXTRecord", "text").path("text").toString()).isEqualTo("[\"one\"]");
    assertThat(spec("SRVRecord", "srv").path("name").asText()).isEqualTo("_ldap._tcp");
    assertThat(spec("SRVRecord", "srv").path("target").asText()).isEqualTo("a.example.");
    assertThat(spec("MXRecord", "mx").path("mailServer").asText()).isEqualTo("m.example.");
    assertThat(
            translated().made().stream()
                .filter(made -> made.name().equals("old"))
                .map(made ->
                    made.manifest().at("/metadata/labels/zonekeeper.dev~1of-zone").asText()))
        .containsExactly("example");
  }

  @Test
  void
      a_secondary_without_a_primary_here_gets_the_zones_that_are_for_it_from_its_primary_servers() {
    add("Bind9Instance", "edge", "dns-role: secondary", "replicas: 2, primaryServers: [192.0.2.1]");
    add(
        "DNSZone",
        "b",
        "",
        "zoneName: b.example, zoneType: secondary, instanceSelector: {matchLabels: {dns-role: secondary}}");
    add("DNSZone", "a", "", "zoneName: a.example, instanceRef: edge");

    assertThat(names()).containsExactly("Bind9Instance edge");
    assertThat(translated().cannot()).isEmpty();
    assertThat(spec("Bind9Instance", "edge").toString())
        .isEqualTo(
            "{\"replicas\":2,\"primaryServers\":[\"192.0.2.1\"],\"zones\":[\"a.example\",\"b.example\"]}");
  }

  @Test
  void a_secondary_with_a_primary_here_is_a_member_whichever_servers_it_names() {
    add("Bind9Instance", "main", "", "replicas: 2");
    Foreign secondary = add("Bind9Instance", "secondary", "", "primaryServers: [main.dns.svc]");
    add("DNSZone", "a", "", "zoneName: a.example, instanceRef: secondary");

    assertThat(size("main")).isEqualTo("2+1");
    assertThat(spec("DNSZone", "a").path("clusterRef").asText()).isEqualTo("main");
    assertThat(secondary.ignored()).containsExactly("primaryServers");
  }

  @Test
  void members_are_spread_as_their_role_or_their_instance_says() {
    add(
        "Bind9Cluster",
        "prod",
        "",
        "primary: {replicas: 3, placement: {spread: [{topologyKey: rack, maxSkew: 2, scope: Role}]}}");
    add("Bind9Instance", "more", "", "clusterRef: prod, role: secondary, placement: {spread: []}");

    assertThat(spec("Bind9Cluster", "prod").at("/primary/placement/spread").toString())
        .isEqualTo("[{\"topologyKey\":\"rack\",\"maxSkew\":2}]");
    assertThat(spec("Bind9Cluster", "prod").at("/secondary/placement/spread").toString())
        .isEqualTo("[]");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "['minimal-any yes;', 'max-cache-size 1g']",
        "{minimal-any: 'yes', max-cache-size: 1g}",
        "\"minimal-any yes;\\nmax-cache-size 1g;\\n\""
      })
  void options_that_secondaries_take_are_theirs_and_the_others_are_named(String options) {
    Foreign cluster =
        add(
            "Bind9Cluster",
            "prod",
            "",
            "primary: {replicas: 1}, secondary: {replicas: 1}, global: {allowQuery: [localhost], rateLimit: {responsesPerSecond: 20}, options: %s}"
                .formatted(options));

    assertThat(spec("Bind9Cluster", "prod").at("/secondary/options").toString())
        .isEqualTo("{\"minimal-any\":\"yes\",\"rate-limit\":\"{ responses-per-second 20; }\"}");
    assertThat(cluster.ignored())
        .containsExactly("global.allowQuery", "global.options.max-cache-size");
  }

  @Test
  void records_that_stand_in_their_zone_are_resources_of_their_own() {
    add(
        "DNSZone",
        "z",
        "",
        "zoneName: a.example, clusterRef: prod, records: [{name: '@', type: mx, ttl: 60, values: [10 m]}, {name: _a.b, type: TXT, values: [x]}, {name: a.b, type: TXT, values: [y]}]");

    assertThat(names())
        .containsExactly(
            "DNSRecordSet z-mx-e6e37d2d",
            "DNSRecordSet z-a-b-txt-cde645b3",
            "DNSRecordSet z-a-b-txt-a7b18643",
            "DNSZone z");
    assertThat(spec("DNSRecordSet", "z-mx-e6e37d2d").toString())
        .isEqualTo("{\"name\":\"@\",\"type\":\"MX\",\"ttl\":60,\"values\":[\"10 m\"]}");
  }

  @Test
  void records_of_two_zones_never_share_a_resource_and_its_name_is_never_too_long() {
    String spec = "clusterRef: prod, records: [{name: %s, type: A}, {name: %<s, type: A}]";
    add("DNSZone", "shop", "", spec.formatted("dev-api"));
    add("DNSZone", "shop-dev", "", spec.formatted("api"));
    add("DNSZone", "s".repeat(63), "", spec.formatted("long.".repeat(48) + "name"));

    assertThat(translated().made().stream().map(Made::name))
        .hasSize(9)
        .doesNotHaveDuplicates()
        .allMatch(name -> name.length() <= 253);
  }

  @Test
  void a_record_stays_with_the_oldest_zone_of_the_name_that_it_asks_for() {
    String zone = "zoneName: a.example, clusterRef: prod";
    add("DNSZone", "copy", "", zone)
        .resource()
        .getMetadata()
        .setCreationTimestamp("2026-02-01T00:00:00Z");
    add("DNSZone", "live", "", zone)
        .resource()
        .getMetadata()
        .setCreationTimestamp("2026-01-01T00:00:00Z");
    add("ARecord", "www", "", "zone: a.example, name: www, ipv4Address: 192.0.2.1");

    assertThat(translated().made())
        .filteredOn(made -> made.kind().equals("ARecord"))
        .singleElement()
        .satisfies(
            made -> assertThat(made.manifest().at("/metadata/labels").toString()).contains("live"));
  }

  @Test
  void a_record_leaves_its_zone_for_one_that_is_served_and_for_no_other() {
    add("DNSZone", "old", "", "zoneName: a.example, clusterRef: prod");
    add("ARecord", "www", "", "zone: a.example, name: www, ipv4Address: 192.0.2.1");
    List<GenericKubernetesResource> there = asMade(translated().made());
    all.removeFirst();
    add("DNSZone", "new", "", "zoneName: a.example, clusterRef: prod");
    GenericKubernetesResource zone = asMade(translated().made()).getLast();
    there.add(zone);

    assertThat(fittedTo(there).getFirst().zone()).contains("old");

    zone.setAdditionalProperty("status", Map.of("serial", 1));

    assertThat(fittedTo(there).getFirst().zone()).contains("new");
  }

  @ParameterizedTest
  @CsvSource({"a b, c a b", "a b c, c", "a b, b a", "a b c, c d", "a, b c a"})
  void an_inline_record_keeps_its_resource_wherever_it_is_in_the_list(String before, String after) {
    List<GenericKubernetesResource> there = asMade(inline(before, List.of()));

    List<Made> now = inline(after, there);

    assertThat(now).extracting(Made::name).doesNotHaveDuplicates();
    for (GenericKubernetesResource one : there) {
      assertThat(now)
          .filteredOn(made ->
              made.manifest().at("/spec/values/0").asText().equals(one.get("spec", "values", 0)))
          .allMatch(made -> made.name().equals(one.getMetadata().getName()));
    }
    assertThat(inline(after, asMade(now)))
        .extracting(Made::name)
        .hasSameElementsAs(now.stream().map(Made::name).toList());
  }

  /** What comes of a zone with a record for each of these words, all at one name. */
  private List<Made> inline(String words, List<GenericKubernetesResource> there) {
    all.clear();
    String records = words.replaceAll("(\\w+)", "{name: www, type: TXT, values: [$1]},");
    add("DNSZone", "z", "", "records: [%s]".formatted(records));
    return fittedTo(there);
  }

  private List<Made> fittedTo(List<GenericKubernetesResource> there) {
    return new Present(kind -> there.stream().filter(one -> one.getKind().equals(kind)))
        .fit(translated().made(), new HashSet<>());
  }

  private static List<GenericKubernetesResource> asMade(List<Made> all) {
    List<GenericKubernetesResource> there = new ArrayList<>();
    for (Made made : all) {
      var one =
          Serialization.unmarshal(made.manifest().toString(), GenericKubernetesResource.class);
      one.getMetadata().setAnnotations(Map.of(BindyBridge.OF, BindyBridge.sources(made)));
      one.getMetadata().setCreationTimestamp("2026-01-01T00:00:00Z");
      there.add(one);
    }
    return there;
  }

  @Test
  void what_is_too_deep_to_be_read_is_told_from_what_people_write() {
    GenericKubernetesResource zone = add("DNSZone", "z", "", "records: [{values: [x]}]").resource();
    assertThat(Foreign.isTooDeep(zone)).isFalse();
    Object deep = "end";
    for (int i = 0; i < 4500; i++) {
      deep = Map.of("a", List.of(deep));
    }

    zone.setAdditionalProperty("status", deep);

    assertThat(Foreign.isTooDeep(zone)).isTrue();
  }

  @Test
  void what_cannot_be_is_said() {
    Foreign secondary = add("Bind9Instance", "lonely", "dns-role: secondary", "replicas: 2");
    Foreign slave = add("DNSZone", "slave", "", "zoneName: a.example, zoneType: secondary");
    Foreign nowhere = add("DNSZone", "nowhere", "", "zoneName: b.example");
    assertThat(translated().cannot()).containsOnlyKeys(secondary.uid(), slave.uid(), nowhere.uid());
  }
}
