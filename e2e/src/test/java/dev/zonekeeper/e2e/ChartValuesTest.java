package dev.zonekeeper.e2e;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Values that cannot be meant are refused, and the message names the value. */
final class ChartValuesTest {

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "minInSync: 4                                                     | minInSync: expected 1 to 3, the number of primaries (primaries.replicas), found 4",
        "minInSync: 0                                                     | minInSync",
        "primaries: {replicas: 1}                                         | minInSync: expected 1 to 1, the number of primaries (primaries.replicas), found 2",
        "primaries: {replicas: 0}                                         | replicas",
        "primaries: {replicas: three}                                     | replicas",
        "replicas: 3                                                      | replicas",
        "rw: {typ: NodePort}                                              | typ",
        "rw: {type: nodeport}                                             | type",
        "rw: {nodePort: 30053}                                            | rw.nodePort",
        "rw: {endpoint: all}                                              | endpoint",
        "podLabels: {zonekeeper.dev/role: leader}                         | podLabels: zonekeeper.dev/role is Zonekeeper's own",
        "podLabels: {app.kubernetes.io/instance: other}                   | podLabels: app.kubernetes.io/instance is Zonekeeper's own",
        "ro: {endpoint: leader}                                           | endpoint",
        "rw: {loadBalancerSourceRanges: [anywhere]}                       | loadBalancerSourceRanges",
        "image: {repository: ''}                                          | image.repository",
        "image: {pullPolicy: Sometimes}                                   | pullPolicy",
        "zones: [{name: Example.com}]                                     | zones",
        "zones: [{name: example.com.}]                                    | zones",
        "zones: [{name: example..com}]                                    | zones",
        "zones: [{name: 'exa mple.com'}]                                  | zones",
        "zones: [{name: example.com}, {name: example.com}]                | zones: example.com is there twice",
        "zones: [{name: 0/1.example.com}, {name: 0_1.example.com}]        | zones: 0_1.example.com and another zone",
        "zones: [{name: example.com, notify: [ns.example.com:53]}]        | notify",
        "zones: [{name: example.com, notify: [192.0.2.530:53]}]           | notify of example.com: expected an address",
        "zones: [{name: example.com, notify: [192.0.2.53:65536]}]         | notify of example.com: expected an address",
        "zones: [{name: example.com, notify: ['[2001:db8:53]:53']}]       | notify of example.com: expected an address",
        "zones: [{name: example.com, notify: ['[::ffff:192.0.2.53]:53']}] | notify of example.com: expected an address",
        "keys: {clients: [{name: a..b}]}                                  | keys.clients: expected a domain name",
        "zones: [{name: example.com, master: true}]                       | master",
        "zones: [{name: example.com}]                                     | keys.clients: certbot is granted zone example.org, which is not among the zones",
        "nameServers: [{name: ns.example.com}]                            | nameServers: ns.example.com is in zone example.com and has no addresses",
        "nameServers: [{name: ns.example.com, addresses: [ns]}]           | nameServers",
        "nameServers: [{name: ns.example.com., addresses: [192.0.2.1]}]   | nameServers",
        "ipFamilyPolicy: DualStack                                        | ipFamilyPolicy",
        "ipFamilies: [ipv6]                                               | ipFamilies",
        "keys: {clients: [{name: a}, {name: a}]}                          | keys.clients: a is there twice",
        "keys: {clients: [{name: ../a}]}                                  | clients",
        "keys: {clients: [{name: a, secret: 'not base64'}]}               | secret",
        "keys: {clients: [{name: a, secret: '=='}]}                       | secret",
        "keys: {clients: [{name: a, secret: YWJjZ}]}                      | secret",
        "keys: {clients: [{name: zonekeeper-rndc}]}                       | keys.clients: zonekeeper-rndc is the name",
        "keys: {existingSecret: s, clients: [{name: a, secret: YWJj}]}    | keys.clients: a has a secret here",
        "keys: {clients: [{name: a, grants: [{zone: example.com, rule: 'zonesub ANY; };'}]}]} | rule",
        "keys: {clients: [{name: a, grants: [{zone: example.com, rule: zonesub // ANY}]}]} | rule",
        "clusterKey: {names: [a, a]}                                      | names",
        "clusterKey: {names: [a, b..c]}                                   | clusterKey.names: expected a domain name",
        "clusterKey: {names: [certbot]}                                   | clusterKey.names: certbot is the name of a client's key",
        "timing: {leaseMillis: 1000}                                      | timing.renewMillis: expected less than timing.leaseMillis, which is 1000, found 1000",
        "timing: {heartbeatMillis: 5000}                                  | timing.heartbeatMillis",
        "timing: {syncTimeoutMillis: 2}                                   | syncTimeoutMillis",
        "timing: {heartbeatsMissed: 1}                                    | heartbeatsMissed",
        "timing: {lease: 5}                                               | lease",
        "storage: {type: nfs}                                             | type",
        "storage: {size: big}                                             | size",
        "terminationGracePeriodSeconds: 21                                | terminationGracePeriodSeconds: expected at least 22",
        "heapMiB: 32                                                      | heapMiB",
        "networkPolicy: {rw: [192.0.2.0/24]}                              | rw",
        "rw: {type: LoadBalancer, openstack: {enabled: true, healthMonitor: {timeout: 5}}} | rw.openstack.healthMonitor.timeout",
      })
  void refused(String values, String named) throws IOException {
    assertThat(ChartRelease.refusal(values)).contains(named);
  }

  @Test
  void an_upgrade_that_forgets_all_values_takes_no_zones_away() throws IOException {
    try (ChartRelease release = ChartRelease.with()) {
      assertThatThrownBy(() -> release.install("zones: []", "keys: {clients: []}"))
          .hasMessageContaining("zones: the cluster has 2")
          .hasMessageContaining("--reset-then-reuse-values");
    }
  }

  /** A list in one values file replaces that of another. */
  @Test
  void most_zones_or_keys_go_in_steps_alone() throws IOException {
    String zone = "zones: [{name: example.com}]";
    String key = "keys: {clients: [{name: demo-update}]}";
    try (ChartRelease release = ChartRelease.with()) {
      assertThatThrownBy(() -> release.install("zones: []", key))
          .hasMessageContaining(
              "zones: these values take 2 of 2 away at once: example.com, example.org");
      assertThatThrownBy(() -> release.install(zone, "keys: {clients: [{name: new}]}"))
          .hasMessageContaining("keys: these values take 2 of 2 away at once");

      release.install(zone, key);
      release.install("zones: []", key);
      release.install("zones: []", "keys: {clients: []}");
    }
  }

  /** After a failure Helm reuses the values from before it, which lack what has come since. */
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "zones: [{name: example.com}, {name: example.org}, {name: new.test}] | zones: the cluster has new.test",
        "keys: {clients: [{name: demo-update}, {name: certbot}, {name: new}]} | keys: the cluster has new",
      })
  void nothing_goes_that_an_upgrade_has_brought_which_failed(String more, String refusal)
      throws IOException {
    try (ChartRelease release = ChartRelease.with(more)) {
      release.status("failed");
      assertThatThrownBy(release::install).hasMessageContaining(refusal);
      release.install(more);

      release.status("deployed");
      release.install();
    }
  }

  @Test
  void nor_what_one_has_brought_of_which_helm_has_no_record() throws IOException {
    String file =
        """
        data: {cluster.json: '{"revision": 2, "zones": [{"name": "example.com"}, {"name": "new.test"}]}'}\
        """;
    try (ChartRelease release = ChartRelease.with()) {
      release.put("ConfigMap", "demo", file);

      assertThatThrownBy(release::install).hasMessageContaining("zones: the cluster has new.test");
    }
  }

  /** What the cluster was made with, and what is wanted of it then. */
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "storage: {type: pvc}      | storage: {type: emptyDir}         | storage.type: the cluster has \"pvc\"",
        "storage: {type: emptyDir} | storage: {type: pvc}              | storage.type: the cluster has \"emptyDir\"",
        "storage: {size: 1Gi}      | storage: {size: 2Gi}              | storage.size: the cluster has \"1Gi\"",
        "storage: {size: 1Gi}      | storage: {storageClassName: fast} | storage.storageClassName: the cluster has null",
      })
  void other_storage_is_refused_before_anything_is_changed(
      String before, String wanted, String refusal) throws IOException {
    try (ChartRelease release = ChartRelease.with(before)) {
      assertThatThrownBy(() -> release.install(wanted, "minInSync: 3"))
          .hasMessageContaining(refusal)
          .hasMessageContaining("docs/kubernetes-storage.md");
      assertThat(release.get("ConfigMap", "demo").toString()).contains("\\\"minInSync\\\": 2");

      release.delete("StatefulSet", "demo-primary");
      release.delete("StatefulSet", "demo-secondary");
      release.install(wanted);
    }
  }

  @ParameterizedTest
  @CsvSource({"1Gi, 1024Mi", "1.5Gi, 1536Mi", "1000M, 1G", "0.1Gi, 107374182400m"})
  void the_same_size_in_other_words_is_no_other_size(String wanted, String there)
      throws IOException {
    try (ChartRelease release = ChartRelease.with()) {
      for (String set : List.of("demo-primary", "demo-secondary")) {
        release.put(
            "StatefulSet",
            set,
            "{spec: {volumeClaimTemplates: [{spec: {resources: {requests: {storage: %s}}}}]}}"
                .formatted(there));
      }
      release.install("storage: {size: %s}".formatted(wanted));
    }
  }

  @Test
  void primaries_go_only_when_enough_are_in_sync_without_them() throws IOException {
    try (ChartRelease release = ChartRelease.with("primaries: {replicas: 5}")) {
      release.lease("demo-primary-1=a,demo-primary-3=b,demo-primary-4=c");
      assertThatThrownBy(() -> release.install("primaries: {replicas: 3}"))
          .hasMessageContaining("primaries.replicas: of the 3 that would stay 1 are in sync");

      release.lease("demo-primary-1=a,demo-primary-2=b,demo-primary-4=c");
      release.install("primaries: {replicas: 3}");
    }
  }

  @Test
  void the_last_spare_primary_stays_while_pods_are_replaced() throws IOException {
    String status = "status: {replicas: 3, updatedReplicas: %d}";
    try (ChartRelease release = ChartRelease.with()) {
      release.put("StatefulSet", "demo-primary", status.formatted(1));
      assertThatThrownBy(() -> release.install("primaries: {replicas: 2}"))
          .hasMessageContaining("primaries.replicas: pods are being replaced");

      release.put("StatefulSet", "demo-primary", status.formatted(3));
      release.install("primaries: {replicas: 2}");
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"primaries: {replicas: 2}", "minInSync: 3"})
  void the_last_spare_primary_does_not_go_in_an_upgrade_that_replaces_pods(String noSpare)
      throws IOException {
    try (ChartRelease release = ChartRelease.with()) {
      assertThatThrownBy(() -> release.install(noSpare, "heapMiB: 200"))
          .hasMessageContaining("no primary to spare, and they replace the pods");

      release.install("heapMiB: 200");
      release.install(noSpare, "heapMiB: 200");
    }
  }

  @Test
  void more_copies_are_asked_for_only_when_there_are_so_many() throws IOException {
    String status = "status: {replicas: 3, updatedReplicas: %d}";
    try (ChartRelease release = ChartRelease.with()) {
      release.lease("demo-primary-0=a,demo-primary-2=b");
      assertThatThrownBy(() -> release.install("minInSync: 3"))
          .hasMessageContaining("minInSync: of the 3 that would stay 2 are in sync");

      release.lease("demo-primary-0=a,demo-primary-1=c,demo-primary-2=b");
      release.put("StatefulSet", "demo-primary", status.formatted(1));
      assertThatThrownBy(() -> release.install("minInSync: 3"))
          .hasMessageContaining("minInSync: pods are being replaced");

      release.put("StatefulSet", "demo-primary", status.formatted(3));
      release.install("minInSync: 3");
    }
  }

  @Test
  void the_only_pod_that_has_the_data_is_not_replaced() throws IOException {
    String values = "minInSync: 1\nstorage: {type: emptyDir}\nprimaries: {replicas: %d}";
    try (ChartRelease release = ChartRelease.with(values.formatted(1))) {
      release.install(values.formatted(1), "heapMiB: 100"); // it has never led
      release.lease("demo-primary-0=a");
      release.install(values.formatted(1), "heapMiB: 100", "secondaries: {replicas: 4}");

      assertThatThrownBy(() -> release.install(values.formatted(1), "heapMiB: 200"))
          .hasMessageContaining("all data is in the pod of the only primary");

      release.install(values.formatted(2), "heapMiB: 200");
    }
  }

  @ParameterizedTest
  @CsvSource({
    "3, pvc, 1, demo-primary-1 runs without a StatefulSet",
    "3, pvc, 3, ''",
    "1, pvc, 1, its data would go with its pod",
    "1, pvc, 3, its data would go with its pod",
    "1, emptyDir, 3, ''"
  })
  void a_new_set_takes_no_data_from_pods_that_run_without_one(
      int running, String storage, int replicas, String refusal) throws IOException {
    String values =
        "{minInSync: 1, storage: {type: %s}, primaries: {replicas: %d}}"
            .formatted(storage, replicas);
    try (ChartRelease release = ChartRelease.with("storage: {type: emptyDir}")) {
      release.orphans(running);
      if (refusal.isEmpty()) {
        release.install(values);
      } else {
        assertThatThrownBy(() -> release.install(values)).hasMessageContaining(refusal);
      }
    }
  }

  @Test
  void a_kubernetes_that_is_too_old_is_refused() {
    assertThatThrownBy(() -> ChartRelease.on(30).close()).hasMessageContaining(">=1.31.0");
  }

  @ParameterizedTest
  @CsvSource({
    "64, 96, ''",
    "2048, 127, 'heapMiB: expected at least 128 for 2048 zones, found 127'"
  })
  void the_heap_must_be_large_enough_for_the_zones(int zones, int heap, String refusal)
      throws IOException {
    StringBuilder values = new StringBuilder("keys: {clients: []}\nzones:\n");
    for (int i = 0; i < zones - (refusal.isEmpty() ? 1 : 0); i++) {
      values.append("  - name: z").append(i).append(".example\n");
    }
    values.append("heapMiB: ").append(heap).append('\n');
    if (refusal.isEmpty()) {
      ChartRelease.with(values.toString()).close();
    } else {
      assertThat(ChartRelease.refusal(values.toString())).contains(refusal);
    }
  }
}
