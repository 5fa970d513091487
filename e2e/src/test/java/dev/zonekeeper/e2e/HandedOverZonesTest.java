package dev.zonekeeper.e2e;

import static dev.zonekeeper.e2e.OperatorOnApi.SOON;
import static dev.zonekeeper.e2e.OperatorOnApi.manifest;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import dev.zonekeeper.dns.TsigKey;
import dev.zonekeeper.e2e.UpdateClient.Step;
import dev.zonekeeper.kubernetes.ApiServer;
import dev.zonekeeper.kubernetes.WithApiServer;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.client.dsl.Resource;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/** A tenant's zone goes from one resource to another, with what clients have written. */
@WithApiServer
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class HandedOverZonesTest {
  private static final String PLATFORM = "handing";
  private static final String TENANT = "handing-tenant";
  private static final String OTHER = "handing-other";
  private static final String ALL = "{namespaces: ['*']}";
  private static final String DONE = "status: NOERROR";

  private final ApiServer api;
  private OperatorOnApi operator;
  private MemberWithoutNode member;

  HandedOverZonesTest(ApiServer api) {
    this.api = api;
  }

  @BeforeAll
  void aClusterThatNamespacesShare(@TempDir Path folder) throws IOException {
    operator = OperatorOnApi.in(api, PLATFORM, TENANT, OTHER);
    member = MemberWithoutNode.ofDemo(operator, folder);
    provider("handing", ALL);
  }

  @AfterAll
  void close() {
    operator.close();
    if (member != null) {
      member.close();
    }
  }

  @Test
  void though_another_namespace_has_the_zone_above_by_now() {
    Written zone = new Written("below", "below.above.test", "handing");
    operator.applyIn(OTHER, zone("above", "above.test", "handing"));
    operator.awaitReasonIn(OTHER, "DNSZone", "above", "Served");

    zone.rename("handing");
  }

  @Test
  void though_another_namespace_has_waited_for_longer() {
    Written zone = new Written("wanted", "wanted.test", "handing");
    operator.applyIn(OTHER, zone("wanted", "wanted.test", "handing"));
    operator.awaitReasonIn(OTHER, "DNSZone", "wanted", "DuplicateZone");

    zone.rename("handing");
  }

  @Test
  @Tag("slow")
  void though_the_provider_names_it_for_another_namespace_by_now() {
    provider("reserving", ALL);
    Written zone = new Written("reserved", "reserved.test", "reserving");
    provider("reserving", "{namespaces: [somebody], zones: [test]}, " + ALL);

    zone.rename("reserving");
  }

  @Test
  void through_another_provider_of_the_same_cluster() {
    provider("handing-too", ALL);

    new Written("moved", "moved.test", "handing").rename("handing-too");
  }

  @Test
  void to_one_whose_provider_comes_later() {
    Written zone = new Written("early", "early.test", "handing");

    zone.renameBeforeThereIs("handing-later");
  }

  @Test
  void to_one_whose_provider_misspells_the_cluster_at_first() {
    Written zone = new Written("typo", "typo.test", "handing");
    String wrong = "namespace: %s, clusterRef: dmeo, tenants: [%s]".formatted(PLATFORM, ALL);
    operator.applyIn(null, manifest("ClusterBind9Provider", "handing-typo", wrong));
    operator.awaitReasonIn(null, "ClusterBind9Provider", "handing-typo", "ClusterNotFound");

    zone.renameBeforeThereIs("handing-typo");
  }

  @Test
  void to_one_whose_manifest_still_asks_to_begin_anew_after_an_earlier_zone() {
    Written zone = new Written("anew", "anew.test", "handing");
    String next =
        zone("anew-new", "anew.test", "handing")
            .replace(
                "{name: anew-new}",
                "{name: anew-new, annotations: {zonekeeper.dev/zone-id: new-0123abcd}}");
    operator.applyIn(TENANT, next);
    operator.awaitReasonIn(TENANT, "DNSZone", "anew-new", "DuplicateZone");
    zone.keyFor("anew-new");

    operator.deleteIn(TENANT, "DNSZone", "anew");
    await().atMost(SOON).until(() -> !operator.getIn(TENANT, "DNSZone", "anew").has("metadata"));
    operator.applyIn(TENANT, next); // as GitOps does

    zone.checkIsWhole("anew-new");
  }

  @Test
  void while_the_configmaps_of_the_cluster_are_away() {
    Written zone = new Written("away", "away.test", "handing");
    operator.applyIn(TENANT, zone("away-new", "away.test", "handing"));
    operator.awaitReasonIn(TENANT, "DNSZone", "away-new", "DuplicateZone");
    zone.keyFor("away-new");

    operator.deleteIn(PLATFORM, "v1", "ConfigMap", "demo-added");
    operator.deleteIn(PLATFORM, "v1", "ConfigMap", "demo");
    operator.deleteIn(TENANT, "DNSZone", "away");
    await().atMost(SOON).until(() -> !operator.getIn(TENANT, "DNSZone", "away").has("metadata"));
    operator.stop(); // or it makes them again within a minute
    operator.start();
    await()
        .atMost(SOON)
        .until(() -> operator.getIn(PLATFORM, "v1", "ConfigMap", "demo-added").has("data"));

    zone.checkIsWhole("away-new");
  }

  /** As when a backup is tried in another namespace; after a rename both have the same id. */
  @Test
  void but_copies_of_its_resources_neither_get_it_nor_take_it_or_its_key_away() {
    Written zone = new Written("copied", "copied.test", "handing");
    zone.rename("handing");
    operator.stop();
    var copyOfZone = copy("DNSZone", "copied-new");
    var copyOfKey = copy("UpdateKey", "copied");
    operator.start();

    operator.awaitReasonIn(OTHER, "DNSZone", "copied-new", "DuplicateZone");
    operator.awaitReasonIn(OTHER, "UpdateKey", "copied", "ZoneNotReady");
    zone.checkIsWhole("copied-new");

    copyOfKey.delete();
    copyOfZone.delete();
    await().atMost(SOON).until(() -> copyOfKey.get() == null && copyOfZone.get() == null);
    zone.checkIsWhole("copied-new");
  }

  /** Of the tenant's resource, with its status, in the other namespace. */
  private Resource<GenericKubernetesResource> copy(String kind, String name) {
    JsonNode original = operator.getIn(TENANT, kind, name);
    String spec = original.path("spec").toString();
    operator.applyIn(OTHER, manifest(kind, name, spec.substring(1, spec.length() - 1)));
    var copy =
        operator
            .client()
            .genericKubernetesResources("zonekeeper.dev/v1alpha1", kind)
            .inNamespace(OTHER)
            .withName(name);
    String status = "{\"status\":%s}".formatted(original.path("status"));
    var _ = copy.subresource("status").patch(PatchContext.of(PatchType.JSON_MERGE), status);
    return copy;
  }

  /** A zone of the tenant's, with a key that has written to it. */
  private final class Written {
    private final String name;
    private final String zone;
    private final UpdateKey key;

    Written(String name, String zone, String provider) {
      this.name = name;
      this.zone = zone;
      operator.applyIn(TENANT, zone(name, zone, provider));
      keyFor(name);
      String file = operator.getIn(TENANT, "v1", "Secret", name).at("/data/update.key").asText();
      key =
          new UpdateKey(
              TsigKey.parse(new String(Base64.getDecoder().decode(file), StandardCharsets.UTF_8))
                  .getFirst());
      await().atMost(SOON).until(() -> add("before").contains(DONE));
    }

    /** As docs/operator/zones.md says. */
    void rename(String provider) {
      String next = name + "-new";
      operator.applyIn(TENANT, zone(next, zone, provider));
      operator.awaitReasonIn(TENANT, "DNSZone", next, "DuplicateZone");
      keyFor(next);
      operator.deleteIn(TENANT, "DNSZone", name);
      await()
          .atMost(SOON)
          .until(() -> {
            assertThat(add("meanwhile")).contains(DONE);
            return !operator.getIn(TENANT, "DNSZone", name).has("metadata");
          });
      checkIsWhole(next);
    }

    /** The provider leads to the cluster only when the old resource has gone. */
    void renameBeforeThereIs(String provider) {
      String next = name + "-new";
      operator.applyIn(TENANT, zone(next, zone, provider));
      operator.awaitReasonIn(TENANT, "DNSZone", next, "ClusterNotFound");
      operator.deleteIn(TENANT, "DNSZone", name);
      await().atMost(SOON).until(() -> !operator.getIn(TENANT, "DNSZone", name).has("metadata"));
      provider(provider, ALL);
      keyFor(next);
      checkIsWhole(next);
    }

    /** A record that is declared now is there when members have followed all before it. */
    void checkIsWhole(String resource) {
      String mark = "mark-" + System.nanoTime();
      String spec = "zoneRef: %s, name: %s, ipv4Addresses: [192.0.2.2]".formatted(resource, mark);
      operator.applyIn(TENANT, manifest("ARecord", mark, spec));
      operator.awaitReasonIn(TENANT, "ARecord", mark, "Published");
      operator.awaitReasonIn(TENANT, "DNSZone", resource, "Served");
      assertThat(add("after")).contains(DONE);
      assertThat(Answers.at(member.address(), "before." + zone, "A")).isNotEmpty();
    }

    void keyFor(String resource) {
      operator.applyIn(
          TENANT, manifest("UpdateKey", name, "grants: [{zoneRef: %s}]".formatted(resource)));
      operator.awaitReasonIn(TENANT, "UpdateKey", name, "Known");
    }

    private String add(String label) {
      Step step = new Step.Add(label + "." + zone, 60, "A", "192.0.2.1");
      return UpdateClient.NSUPDATE_TCP.send(member.address(), zone, key, List.of(step)).printed();
    }
  }

  private void provider(String name, String tenants) {
    String spec = "namespace: %s, clusterRef: demo, tenants: [%s]".formatted(PLATFORM, tenants);
    operator.applyIn(null, manifest("ClusterBind9Provider", name, spec));
    operator.awaitReasonIn(null, "ClusterBind9Provider", name, "ClusterFound");
  }

  private static String zone(String name, String zone, String provider) {
    return manifest(
        "DNSZone", name, "zoneName: %s, clusterProviderRef: %s".formatted(zone, provider));
  }
}
