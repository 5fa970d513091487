package dev.zonekeeper.e2e;

import static dev.zonekeeper.e2e.OperatorOnApi.SOON;
import static dev.zonekeeper.e2e.OperatorOnApi.manifest;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.zonekeeper.cluster.config.Additions;
import dev.zonekeeper.cluster.config.ClusterFile;
import dev.zonekeeper.dns.TsigKey;
import dev.zonekeeper.e2e.UpdateClient.Step;
import dev.zonekeeper.kubernetes.AddedObjects;
import dev.zonekeeper.kubernetes.Api;
import dev.zonekeeper.kubernetes.ApiServer;
import dev.zonekeeper.kubernetes.WithApiServer;
import dev.zonekeeper.operator.cluster.ClusterWishes;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.xbill.DNS.Name;

/** Keys as resources, at a real member, and in the hands of the programs that they are for. */
@WithApiServer
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class DeclaredKeysTest {
  private static final String ZONE = "example.com";
  private static final String REVERSE = "2.0.192.in-addr.arpa";
  private static final String DONE = "status: NOERROR";
  private static final String REFUSED = "status: REFUSED";

  private final ApiServer api;
  private OperatorOnApi operator;
  private MemberWithoutNode member;

  DeclaredKeysTest(ApiServer api) {
    this.api = api;
  }

  @BeforeAll
  void aClusterWithTwoZones(@TempDir Path folder) throws IOException {
    operator = OperatorOnApi.in(api, "keys");
    member = MemberWithoutNode.ofDemo(operator, folder);
    operator.apply(
        manifest("DNSZone", "example", "zoneName: %s, clusterRef: demo".formatted(ZONE)),
        manifest("DNSZone", "reverse", "zoneName: %s, clusterRef: demo".formatted(REVERSE)));
    operator.awaitReason("DNSZone", "example", "Served");
    operator.awaitReason("DNSZone", "reverse", "Served");
  }

  @AfterAll
  void close() {
    operator.close();
    if (member != null) {
      member.close();
    }
  }

  /** Declares one, and takes it from its Secret. */
  private UpdateKey key(String name, String spec) {
    operator.apply(manifest("UpdateKey", name, spec));
    operator.awaitReason("UpdateKey", name, "Known");
    return inSecret(name);
  }

  private UpdateKey inSecret(String name) {
    return new UpdateKey(TsigKey.parse(operator.secret(name, "update.key")).getFirst());
  }

  /** What nsupdate says to a new record. */
  private String add(UpdateKey key, String zone, String name, String type) {
    return UpdateClient.NSUPDATE_TCP
        .send(
            member.address(),
            zone,
            key,
            List.of(new Step.Add(name + "." + zone, 60, type, "192.0.2.1")))
        .printed();
  }

  private void awaitAdding(UpdateKey key, String name, String words) {
    await().atMost(SOON).untilAsserted(() -> assertThat(add(key, ZONE, name, "A")).contains(words));
  }

  private String transfer(UpdateKey key, String zone) {
    return Program.of(
            "dig", "-y", key.asArgument(), "@" + member.address().getHostString(), zone, "AXFR")
        .run()
        .out();
  }

  @Test
  void a_key_may_have_the_longest_name_that_dns_has_room_for() {
    String name = ("k".repeat(63) + ".").repeat(3) + "k".repeat(56);

    awaitAdding(key(name, "grants: [{zoneRef: example, names: [longest]}]"), "longest", DONE);

    operator.client().secrets().inNamespace("keys").withName(name).delete();
    await("its Secret is back")
        .atMost(SOON)
        .until(() -> operator.client().secrets().inNamespace("keys").withName(name).get() != null);
  }

  @Test
  void a_key_whose_secret_the_api_server_refuses_says_why() {
    String grants = "grants: [{zoneRef: example, names: [fixed]}]";
    var _ = key("fixed", grants);
    var secret = operator.client().secrets().inNamespace("keys").withName("fixed");
    var _ = secret.edit(was -> was.edit().withImmutable(true).build());

    operator.apply(manifest("UpdateKey", "fixed", grants + ", client: certbot"));

    operator.awaitReason("UpdateKey", "fixed", "Refused");
    assertThat(operator.message("UpdateKey", "fixed")).contains("Secret", "immutable");
    secret.delete();
    operator.awaitReason("UpdateKey", "fixed", "Known");
  }

  @Test
  void a_key_whose_name_is_none_in_dns_says_so_and_can_be_deleted() {
    String name = "k".repeat(64);

    operator.apply(manifest("UpdateKey", name, "grants: [{zoneRef: example}]"));

    operator.awaitReason("UpdateKey", name, "Invalid");
    operator.delete("UpdateKey", name);
    operator.awaitGone("UpdateKey", name);
  }

  @Test
  void a_key_changes_what_its_grants_name_and_nothing_else() {
    String grant = "grants: [{zoneRef: example, subdomains: [%s], types: [A]}]";

    UpdateKey key = key("lab", grant.formatted("lab"));

    awaitAdding(key, "one.lab", DONE);
    assertThat(add(key, ZONE, "one.lab", "TXT")).contains(REFUSED);
    assertThat(add(key, ZONE, "office", "A")).contains(REFUSED);
    assertThat(add(key, REVERSE, "one.lab", "A")).contains(REFUSED);
    assertThat(transfer(key, ZONE)).contains("Transfer failed");

    operator.apply(manifest("UpdateKey", "lab", grant.formatted("office")));

    awaitAdding(key, "office", DONE);
    assertThat(add(key, ZONE, "two.lab", "A")).contains(REFUSED);
  }

  @Test
  void a_misspelt_type_is_in_the_condition_and_takes_no_right_away() {
    String grant = "grants: [{zoneRef: example, subdomains: [typo], types: [%s]}]";
    awaitAdding(key("typo", grant.formatted("A")), "one.typo", DONE);

    operator.apply(manifest("UpdateKey", "typo", grant.formatted("A, AAA")));

    operator.awaitReason("UpdateKey", "typo", "Invalid");
    assertThat(operator.getIn("keys", "v1", "ConfigMap", "demo-added").path("data").toString())
        .containsOnlyOnce("subdomain typo.");
  }

  /** named would refuse them as they are, and take no new right in the zone from then on. */
  @Test
  void nor_does_a_zone_of_another_cluster_at_the_top_of_the_grants(@TempDir Path folder)
      throws IOException {
    UpdateKey key = key("two", "grants: [{zoneRef: example}]");
    try (BareServer server = new BareServer(folder, "office.example")) {
      operator.serverElsewhere(server);
      operator.apply(
          manifest("DNSZone", "office", "zoneName: office.example, clusterRef: elsewhere"));
      operator.awaitReason("DNSZone", "office", "Served");

      operator.apply(
          manifest("UpdateKey", "two", "grants: [{zoneRef: office}, {zoneRef: example}]"));

      operator.awaitReason("UpdateKey", "two", "Invalid");
      awaitAdding(key, "two", DONE);
    }
  }

  @Test
  void names_with_a_slash_and_types_by_number_are_rights_like_others() {
    UpdateKey key =
        key("odd", "grants: [{zoneRef: example, subdomains: [0/25], types: [TYPE16, HTTPS]}]");

    await()
        .atMost(SOON)
        .untilAsserted(() -> assertThat(add(key, ZONE, "one.0/25", "TXT")).contains(DONE));
    assertThat(add(key, ZONE, "one.0", "TXT")).contains(REFUSED);
  }

  @Test
  void a_key_that_is_deleted_is_refused_and_what_it_wrote_stays() {
    UpdateKey key = key("gone", "grants: [{zoneRef: example}]");
    awaitAdding(key, "gone", DONE);

    operator.delete("UpdateKey", "gone");

    awaitAdding(key, "gone", "BADKEY");
    member.awaitAnswer("gone." + ZONE, "A", "192.0.2.1");
    operator.awaitEvent("gone", "KeyRevoked", "gone.keys");
  }

  @Test
  void a_key_is_replaced_when_it_is_due_and_both_are_taken_until_the_overlap_ends() {
    UpdateKey first = key("turning", "grants: [{zoneRef: example}], rotateAfter: 30d, overlap: 2h");

    comeCloseTo(Duration.ofDays(30));

    await().atMost(SOON).until(() -> !inSecret("turning").secret().equals(first.secret()));
    UpdateKey second = inSecret("turning");
    awaitAdding(second, "turning", DONE);
    assertThat(add(first, ZONE, "turning", "A")).contains(DONE);
    operator.awaitEvent("turning", "KeyRotated", second.name());

    comeCloseTo(Duration.ofHours(2));

    awaitAdding(first, "turning", "BADKEY");
    assertThat(add(second, ZONE, "turning", "A")).contains(DONE);
    operator.awaitEvent("turning", "KeyRevoked", first.name());
  }

  /**
   * The operator looks at the key a moment before it has this age, and has to come back by itself.
   */
  private void comeCloseTo(Duration age) {
    Instant made =
        Instant.parse(operator.get("UpdateKey", "turning").at("/status/rotatedAt").asText());
    operator.setClock(made.plus(age).minusSeconds(1));
    operator.touch("UpdateKey", "turning");
  }

  @Test
  void a_secret_that_is_spoilt_or_deleted_comes_back_with_the_same_key() {
    key("mended", "grants: [{zoneRef: example}]");
    String statement = operator.secret("mended", "update.key");

    operator.apply(
        """
        apiVersion: v1
        kind: Secret
        metadata: {name: mended}
        stringData: {update.key: spoilt}
        """);
    await().atMost(SOON).until(() -> operator.secret("mended", "update.key").equals(statement));

    operator.deleteIn("keys", "v1", "Secret", "mended");
    await().atMost(SOON).until(() -> operator.secret("mended", "update.key").equals(statement));
  }

  /** The operator makes it anew; only members know all that was in it. */
  @ParameterizedTest
  @CsvSource({"ConfigMap, demo-added", "Secret, demo-added-keys"})
  void what_was_added_is_there_again_after_its_object_was_deleted(String kind, String name) {
    key("staying", "grants: [{zoneRef: example}]");
    JsonNode before = operator.getIn("keys", "v1", kind, name);
    operator.stop();
    operator.deleteIn("keys", "v1", kind, name);

    operator.start();

    await()
        .atMost(SOON)
        .untilAsserted(() -> {
          JsonNode now = operator.getIn("keys", "v1", kind, name);
          assertThat(now.at("/metadata/uid")).isNotEqualTo(before.at("/metadata/uid"));
          assertThat(now.path("data").fieldNames())
              .toIterable()
              .containsExactlyInAnyOrderElementsOf(before.path("data")::fieldNames);
          assertThat(now.path("data").equals(before.path("data"))).isTrue();
        });
  }

  @ParameterizedTest
  @CsvSource({"ConfigMap, demo-added", "Secret, demo-added-keys"})
  @Tag("slow")
  void also_if_no_member_ran_then(String kind, String name) throws IOException {
    awaitAdding(key("sleeping", "grants: [{zoneRef: example}]"), "sleeping", DONE);
    JsonNode before = operator.getIn("keys", "v1", kind, name).path("data");
    member.kill();
    operator.stop();
    operator.deleteIn("keys", "v1", kind, name);
    operator.apply(
        """
        apiVersion: v1
        kind: %s
        metadata: {name: %s, labels: {zonekeeper.dev/cluster: demo}}
        """
            .formatted(kind, name));

    try {
      member.start();

      await()
          .atMost(SOON)
          .until(() -> operator.getIn("keys", "v1", kind, name).path("data").equals(before));
    } finally {
      operator.start();
    }
  }

  @Test
  void a_command_s_key_keeps_a_zone_of_the_values_whose_resource_goes() throws Exception {
    operator.apply(
        "---\n{apiVersion: v1, kind: ConfigMap, metadata: {name: valued-added}}",
        "---\n{apiVersion: v1, kind: Secret, metadata: {name: valued-added-keys}}");
    Name zone = ClusterFile.domain("valued.example");
    String id = "0".repeat(32);
    var right = List.of(new ClusterFile.Grant(zone, "zonesub ANY"));
    try (Api direct = Api.of(operator.client().getConfiguration(), SOON)) {
      var objects = new AddedObjects(direct, "keys", "valued", () -> Additions.NONE);
      var key = new Additions.Key(ClusterFile.domain("by-hand"), Optional.empty(), right, false);
      var added = new ClusterFile.Zone(Optional.of(id), zone, Optional.empty(), List.of());
      objects.edit(_ -> new Additions(List.of(added), List.of(key)));
      var wishes =
          new ClusterWishes(direct, "keys", "valued", () -> List.of(zone), List::of, () -> {});
      wishes.clientKey(TsigKey.generate("declared.keys", new SecureRandom()), right, false);

      wishes.withoutZones(Map.of(zone, id));

      assertThat(wishes.keys()).extracting(Additions.Key::grants).containsExactly(right, List.of());
    }
  }

  @Test
  void members_are_told_whose_a_zone_is() {
    awaitAdding(key("owning", "grants: [{zoneRef: example}]"), "owning", DONE);

    JsonNode list = operator.getIn("keys", "v1", "ConfigMap", "demo-added");

    assertThat(list.at("/data/owners").asText()).startsWith("keys ").contains(" " + ZONE + ".");
  }

  /** As with a snapshot of etcd. It even says that a zone of this name and id was removed. */
  @Test
  @Tag("slow")
  void an_older_list_of_what_was_added_empties_no_zone() {
    String zone =
        manifest("DNSZone", "later", "zoneName: later.example, clusterRef: demo")
            .replace(
                "{name: later}",
                "{name: later, annotations: {zonekeeper.dev/zone-id: '%s'}}"
                    .formatted("a".repeat(32)));
    operator.apply(zone);
    operator.awaitReason("DNSZone", "later", "Served");
    operator.delete("DNSZone", "later");
    operator.awaitGone("DNSZone", "later");
    await().atMost(SOON).until(() -> !Answers.has(member.address(), "later.example"));
    var list = operator.client().configMaps().inNamespace("keys").withName("demo-added");
    Map<String, String> older = list.get().getData();
    operator.apply(zone);
    UpdateKey key = key("later", "grants: [{zoneRef: later}]");
    await().atMost(SOON).until(() -> add(key, "later.example", "kept", "TXT").contains(DONE));
    operator.stop();

    try {
      var _ = list.edit(now -> now.edit().withData(older).build());
      await()
          .atMost(SOON)
          .until(() -> member.toString().matches("(?s).*one by one: .later.example.*"));
    } finally {
      operator.start();
    }

    await()
        .atMost(SOON)
        .until(() -> add(inSecret("later"), "later.example", "next", "TXT").contains(DONE));
    assertThat(Answers.at(member.address(), "kept.later.example", "TXT")).isNotEmpty();
  }

  @Test
  @Tag("slow")
  void a_running_operator_notices_one_also_if_it_names_an_earlier_zone_of_a_name() {
    String zone = manifest("DNSZone", "twice", "zoneName: twice.example, clusterRef: demo");
    operator.apply(zone);
    operator.awaitReason("DNSZone", "twice", "Served");
    var list = operator.client().configMaps().inNamespace("keys").withName("demo-added");
    Map<String, String> older = list.get().getData();
    operator.delete("DNSZone", "twice");
    operator.awaitGone("DNSZone", "twice");
    operator.apply(zone);
    UpdateKey key = key("twice", "grants: [{zoneRef: twice}]");
    await().atMost(SOON).until(() -> add(key, "twice.example", "kept", "TXT").contains(DONE));

    var _ = list.edit(now -> now.edit().withData(older).build());

    await()
        .atMost(Duration.ofMinutes(2))
        .until(() -> list.get().getData().toString().contains("twice.keys"));
    UpdateKey next = key("twice-more", "grants: [{zoneRef: twice}]");
    await().atMost(SOON).until(() -> add(next, "twice.example", "next", "TXT").contains(DONE));
    await().atMost(SOON).until(() -> add(key, "twice.example", "again", "TXT").contains(DONE));
    assertThat(Answers.at(member.address(), "kept.twice.example", "TXT")).isNotEmpty();
  }

  @Test
  void a_tenant_keeps_its_zone_when_the_cluster_gets_one_above_it() throws Exception {
    operator.applyIn(
        null, manifest("ClusterBind9Provider", "open", "namespace: keys, clusterRef: demo"));
    operator.apply(
        manifest("DNSZone", "shop", "zoneName: shop.corp.example, clusterProviderRef: open"));
    operator.awaitReason("DNSZone", "shop", "Served");
    operator.stop(); // else it would know of it half a minute later
    try (Api asCommand = Api.of(operator.client().getConfiguration(), SOON)) {
      new ClusterWishes(asCommand, "keys", "demo", List::of, List::of, () -> {})
          .ownZone(
              new ClusterWishes.Wanted(
                  Name.fromString("corp.example."), "by-hand", "dns", List.of()));
    } finally {
      operator.start();
    }
    await()
        .atMost(SOON)
        .untilAsserted(
            () -> assertThat(Answers.at(member.address(), "corp.example", "SOA")).hasSize(1));

    operator.apply(
        manifest(
            "DNSZone", "shop", "zoneName: shop.corp.example, clusterProviderRef: open, ttl: 77"),
        manifest("DNSZone", "late", "zoneName: late.corp.example, clusterProviderRef: open"));

    operator.awaitReason("DNSZone", "late", "ZoneTaken");
    operator.awaitReason("DNSZone", "shop", "Served");
  }

  /** As after a namespace was deleted with its finalizers taken off. */
  @Test
  void a_key_that_was_left_behind_loses_its_zone_when_another_namespace_goes_on_with_that()
      throws Exception {
    String zone = "handed.example";
    String id = "0123456789abcdef".repeat(2);
    TsigKey left = TsigKey.generate("me.former", new SecureRandom());
    operator.stop();
    try (Api asBefore = Api.of(operator.client().getConfiguration(), SOON)) {
      var wishes = new ClusterWishes(asBefore, "keys", "demo", List::of, List::of, () -> {});
      wishes.zone(new ClusterWishes.Wanted(ClusterFile.domain(zone), id, "dns", List.of()));
      wishes.clientKey(
          left, List.of(new ClusterFile.Grant(ClusterFile.domain(zone), "zonesub ANY")), false);
    } finally {
      operator.start();
    }
    operator.applyIn(
        null,
        manifest(
            "ClusterBind9Provider",
            "of-all",
            "namespace: keys, clusterRef: demo, tenants: [{namespaces: ['*']}]"));
    operator.awaitReasonIn(null, "ClusterBind9Provider", "of-all", "ClusterFound");
    await().atMost(SOON).until(() -> add(new UpdateKey(left), zone, "before", "A").contains(DONE));

    operator.apply(
        manifest("DNSZone", "handed", "zoneName: %s, clusterProviderRef: of-all".formatted(zone))
            .replace(
                "{name: handed}",
                "{name: handed, annotations: {zonekeeper.dev/zone-id: '%s'}}".formatted(id)));

    await()
        .atMost(SOON)
        .until(() -> add(new UpdateKey(left), zone, "after", "A").contains(REFUSED));
    assertThat(Answers.at(member.address(), "before." + zone, "A")).isNotEmpty();
  }

  /** As GitOps does it: the new one is applied, and then the old one is pruned. */
  @Test
  void a_zone_keeps_its_records_and_writers_when_its_resource_gets_another_name() {
    String zone = "renamed.example";
    String spec = "zoneName: %s, clusterRef: demo".formatted(zone);
    operator.apply(manifest("DNSZone", "old-name", spec));
    UpdateKey key = key("renamed", "grants: [{zoneRef: old-name}]");
    await().atMost(SOON).until(() -> add(key, zone, "before", "A").contains(DONE));
    String record = "zoneRef: %s, name: www, ipv4Addresses: [%s]";
    operator.apply(manifest("ARecord", "renamed", record.formatted("old-name", "192.0.2.1")));
    operator.apply(
        manifest("ARecord", "left", "zoneRef: old-name, name: left, ipv4Addresses: [192.0.2.9]"));
    operator.awaitReason("ARecord", "renamed", "Published");
    operator.awaitReason("ARecord", "left", "Published");
    Consumer<String> goesOnUntilAt =
        address ->
            await()
                .atMost(SOON)
                .until(() -> {
                  assertThat(add(key, zone, "meanwhile", "A")).contains(DONE);
                  List<String> now = Answers.at(member.address(), "www." + zone, "A");
                  assertThat(now).isNotEmpty();
                  return now.equals(List.of(address));
                });

    operator.apply(manifest("DNSZone", "new-name", spec));
    operator.awaitReason("DNSZone", "new-name", "DuplicateZone");
    operator.apply(
        manifest("UpdateKey", "renamed", "grants: [{zoneRef: new-name}]"),
        manifest("ARecord", "renamed", record.formatted("new-name", "192.0.2.2")));
    goesOnUntilAt.accept("192.0.2.2");
    CompletableFuture<?> handedOver =
        CompletableFuture.runAsync(
            () -> {
              operator.delete("DNSZone", "old-name");
              operator.awaitReason("DNSZone", "new-name", "Served");
              operator.apply(
                  manifest("ARecord", "renamed", record.formatted("new-name", "192.0.2.3")));
            },
            Thread::startVirtualThread);
    goesOnUntilAt.accept("192.0.2.3");
    handedOver.join();

    operator.awaitReason("UpdateKey", "renamed", "Known");
    assertThat(add(key, zone, "after", "A")).contains(DONE);
    assertThat(Answers.at(member.address(), "before." + zone, "A")).isNotEmpty();

    assertThat(Answers.at(member.address(), "left." + zone, "A"))
        .as("what only the old resource has declared")
        .isEmpty();

    operator.delete("ARecord", "left");
    operator.delete("ARecord", "renamed");
    operator.delete("UpdateKey", "renamed");
    operator.delete("DNSZone", "new-name");
    await().atMost(SOON).until(() -> member.dig(zone, "SOA").isEmpty());
  }

  /** So it is with a resource that comes back from a backup, and whose zone was kept before. */
  @Test
  void a_zone_that_is_there_already_takes_updates_though_nothing_is_imported() throws Exception {
    String zone = "there.example";
    operator.stop(); // else it would know of it half a minute later
    try (Api asCommand = Api.of(operator.client().getConfiguration(), SOON)) {
      new ClusterWishes(asCommand, "keys", "demo", List::of, List::of, () -> {})
          .ownZone(
              new ClusterWishes.Wanted(Name.fromString(zone + "."), "by-hand", "dns", List.of()));
    } finally {
      operator.start();
    }

    operator.apply(
        OperatorOnApi.zoneFile("there", "old 60 A 192.0.2.9\n"),
        manifest(
            "DNSZone",
            "there",
            "zoneName: %s, clusterRef: demo, importFrom: {configMap: {name: there, key: zone}}"
                .formatted(zone)));

    UpdateKey key = key("there", "grants: [{zoneRef: there}]");
    await().atMost(SOON).until(() -> add(key, zone, "new", "A").contains(DONE));
    operator.awaitEvent("there", "NotImported", "the zone was there already");
    assertThat(Answers.at(member.address(), "old." + zone, "A")).isEmpty();
  }

  /** No garbage collector runs here: the Secret is let go as by {@code --cascade=orphan}. */
  @Test
  void a_key_that_is_made_again_takes_the_secret_that_it_has_left() {
    String spec = "grants: [{zoneRef: example}]";
    key("orphan", spec);
    operator.delete("UpdateKey", "orphan");
    operator.awaitGone("UpdateKey", "orphan");
    operator
        .client()
        .secrets()
        .inNamespace(operator.namespace())
        .withName("orphan")
        .patch(
            PatchContext.of(PatchType.JSON_MERGE), "{\"metadata\": {\"ownerReferences\": null}}");

    awaitAdding(key("orphan", spec), "orphan", DONE);
  }

  @Test
  void a_key_under_another_name_takes_the_secret_when_the_one_before_has_gone() {
    String spec = "grants: [{zoneRef: example}], secretName: handed";
    key("handed", spec);
    operator.apply(manifest("UpdateKey", "handed-new", spec));
    operator.awaitReason("UpdateKey", "handed-new", "SecretTaken");

    operator.delete("UpdateKey", "handed");
    operator.awaitGone("UpdateKey", "handed");
    operator.deleteIn(operator.namespace(), "v1", "Secret", "handed"); // as its collector would

    operator.awaitReason("UpdateKey", "handed-new", "Known");
  }

  @Test
  void a_secret_of_somebody_else_stays_as_it_is() {
    operator.apply(
        manifest(
            "UpdateKey", "thief", "grants: [{zoneRef: example}], secretName: demo-cluster-key"));

    operator.awaitEvent("thief", "SecretTaken", "demo-cluster-key");
    assertThat(operator.secret("demo-cluster-key", "update.key")).isEmpty();
  }

  @Test
  void a_secondary_elsewhere_gets_its_zones_and_no_other_and_changes_nothing(@TempDir Path folder)
      throws IOException {
    UpdateKey key = key("abroad", "client: secondary, grants: [{zoneRef: example}]");
    int port = FreePorts.block(1);
    Files.writeString(
        folder.resolve("named.conf"),
        """
        options { pid-file none; session-keyfile none; listen-on port %d { 127.0.0.1; }; listen-on-v6 { none; }; recursion no; };
        controls { };
        %s
        """
            .formatted(port, operator.secret("abroad", "named.conf")));

    try (Daemon named =
        Daemon.start(folder, Map.of(), List.of("named", "-g", "-n", "1", "-c", "named.conf"))) {
      await()
          .atMost(SOON)
          .untilAsserted(() -> assertThat(named.toString()).contains("Transfer status: success"));
    }
    assertThat(transfer(key, REVERSE)).contains("Transfer failed");
    assertThat(add(key, ZONE, "abroad", "TXT")).contains(REFUSED);
  }

  @Test
  void certbot_gets_a_certificate_with_its_file(@TempDir Path folder) throws IOException {
    CertbotTest.assumeInstalled();
    UpdateKey key = key("certbot", "client: certbot, grants: [{zoneRef: example}]");
    await().atMost(SOON).until(() -> add(key, ZONE, "_acme-challenge", "TXT").contains(DONE));
    Path file =
        Files.writeString(folder.resolve("certbot.ini"), operator.secret("certbot", "certbot.ini"));

    try (Pebble pebble = Pebble.asking(member.address())) {
      CertbotTest.configure(pebble, folder);
      Program.of(
              "certbot",
              "certonly",
              "--dns-rfc2136",
              "--dns-rfc2136-credentials=" + file,
              "--dns-rfc2136-propagation-seconds=0",
              "-d",
              ZONE)
          .with("HOME", folder.toString())
          .with("REQUESTS_CA_BUNDLE", pebble.certificate().toString())
          .within(Duration.ofMinutes(2))
          .run()
          .expect(0);
    }

    assertThat(Certificate.read(folder.resolve("live/example.com/cert.pem")).names())
        .containsExactly(ZONE);
    assertThat(add(key, ZONE, "certbot", "TXT")).contains(REFUSED);
  }

  @Test
  void more_keys_than_may_be_worked_on_at_a_time_all_come_and_go() {
    List<String> names = IntStream.range(0, 20).mapToObj(i -> "host-" + i).toList();
    operator.stop();
    names.forEach(
        name -> operator.apply(manifest("UpdateKey", name, "grants: [{zoneRef: example}]")));
    operator.start();

    names.forEach(name -> operator.awaitReason("UpdateKey", name, "Known"));

    names.forEach(name -> operator.delete("UpdateKey", name));
    names.forEach(name -> operator.awaitGone("UpdateKey", name));
  }

  @Test
  void kea_gives_a_lease_its_names_with_its_block(@TempDir Path folder) throws IOException {
    Program.assumeInstalled("kea-dhcp-ddns");
    awaitAdding(
        key("kea", "client: kea, grants: [{zoneRef: example}, {zoneRef: reverse}]"), "kea", DONE);
    int port = FreePorts.block(1);
    ObjectNode block = (ObjectNode) ChartRelease.yaml(operator.secret("kea", "kea-dhcp-ddns.json"));
    Files.writeString(
        folder.resolve("kea.conf"), "{\"DhcpDdns\": %s}".formatted(block.put("port", port)));
    // What a DHCP server tells D2 of a lease, behind its length.
    byte[] lease =
        """
        {"change-type": 0, "forward-change": true, "reverse-change": true, "fqdn": "laptop.example.com.",
         "ip-address": "192.0.2.7", "dhcid": "000101%s", "lease-expires-on": "20990101000000",
         "lease-length": 3600, "use-conflict-resolution": true}
        """
            .formatted("AB".repeat(32))
            .getBytes(UTF_8);

    try (Daemon d2 =
            Daemon.start(
                folder,
                Map.of("KEA_PIDFILE_DIR", ".", "KEA_LOCKFILE_DIR", "."),
                List.of("/usr/sbin/kea-dhcp-ddns", "-c", "kea.conf"));
        Wire.Udp server =
            new Wire.Udp(new InetSocketAddress(InetAddress.getLoopbackAddress(), port))) {
      await()
          .atMost(SOON)
          .untilAsserted(() -> assertThat(d2.toString()).contains("DHCP_DDNS_STARTED"));
      server.send(
          ByteBuffer.allocate(lease.length + 2).putShort((short) lease.length).put(lease).array());

      member.awaitAnswer("laptop." + ZONE, "A", "192.0.2.7");
      member.awaitAnswer("7." + REVERSE, "PTR", "laptop.example.com.");
    }
  }
}
