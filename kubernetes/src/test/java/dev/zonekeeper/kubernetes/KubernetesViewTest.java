package dev.zonekeeper.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.zonekeeper.cluster.config.ClusterFile;
import dev.zonekeeper.cluster.config.ConfigException;
import dev.zonekeeper.dns.TsigKey;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.ConfigMapBuilder;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.SecretBuilder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.xbill.DNS.Name;

/**
 * Commands in pods that change what a cluster shall be, on a real API server, with a member's
 * rights.
 */
@WithApiServer
class KubernetesViewTest {
  private static final String NS = ControlPlane.NAMESPACE;
  private static final String ADDED = "demo-added";
  private static final String CLUSTER =
      """
      {"version": 1, "name": "demo", "minInSync": 1, "primaries": 2, "secondaries": 0,
       "zones": [{"name": "example.com"}], "keys": []}
      """;

  @TempDir Path root;
  private final ControlPlane plane;
  private final List<AutoCloseable> open = new ArrayList<>();
  private Api admin;

  KubernetesViewTest(ControlPlane plane) {
    this.plane = plane;
  }

  @BeforeEach
  void aPodAndWhatTheChartMakes() throws Exception {
    admin = plane.admin();
    open.add(admin);
    plane.grantTheChartsRole(admin);
    admin.client().configMaps().inNamespace(NS).withName(ADDED).delete();
    admin.client().secrets().inNamespace(NS).withName(ADDED + "-keys").delete();
    applyAsHelm("1");
    Path file = root.resolve("etc/zonekeeper/cluster/cluster.json");
    Files.createDirectories(file.getParent());
    Files.writeString(file, CLUSTER);
  }

  @AfterEach
  void closeAll() throws Exception {
    for (AutoCloseable one : open.reversed()) {
      one.close();
    }
  }

  /** As Helm 4 does it: server-side, in its own name, and not by force. */
  private void applyAsHelm(String version) {
    Map<String, String> labels = Map.of("helm.sh/chart", version);
    ConfigMap map =
        new ConfigMapBuilder()
            .withNewMetadata()
            .withName(ADDED)
            .withNamespace(NS)
            .withLabels(labels)
            .endMetadata()
            .build();
    Secret secret =
        new SecretBuilder()
            .withNewMetadata()
            .withName(ADDED + "-keys")
            .withNamespace(NS)
            .withLabels(labels)
            .endMetadata()
            .build();
    admin.client().resource(map).fieldManager("helm").serverSideApply();
    admin.client().resource(secret).fieldManager("helm").serverSideApply();
  }

  private KubernetesView view() throws Exception {
    return view(plane.port());
  }

  private KubernetesView view(int port) throws Exception {
    return new KubernetesView(
        PodEnvironment.of(
            Map.of("POD_NAME", "demo-primary-1", "POD_NAMESPACE", NS, "POD_IP", "10.0.0.11")),
        PodEnvironment.Layout.under(root),
        limit -> {
          Api api = Api.of(plane.as(ControlPlane.AGENT, port), limit);
          open.add(api);
          return api;
        });
  }

  private static Name name(String text) {
    return ClusterFile.domain(text);
  }

  private static ClusterFile with(ClusterFile now, String zone, Optional<Path> seed) {
    ClusterFile.Zone added = new ClusterFile.Zone(Optional.of("a1"), name(zone), seed, List.of());
    return now.withZones(Stream.concat(now.zones().stream(), Stream.of(added)).toList());
  }

  private static ClusterFile without(ClusterFile now, String zone) {
    return now.withZones(
        now.zones().stream().filter(one -> !one.name().equals(name(zone))).toList());
  }

  private static List<String> zones(ClusterFile cluster) {
    return cluster.zones().stream().map(zone -> zone.name().toString(true)).toList();
  }

  private Map<String, String> data() {
    return admin.client().configMaps().inNamespace(NS).withName(ADDED).get().getData();
  }

  private Path zoneFile(int bytes) throws IOException {
    return Files.writeString(root.resolve("zone"), ";".repeat(bytes));
  }

  @Test
  void aZoneIsAddedWithItsSeedAndSeenInOtherPodsAndBothGoTogether() throws Exception {
    KubernetesView here = view();
    Path seed = here.keepSeed(name("0/25.example.org"), "a1", zoneFile(10));

    here.edit(now -> with(now, "0/25.example.org", Optional.of(seed)));

    assertThat(zones(view().cluster())).containsExactly("example.com", "0/25.example.org");
    assertThat(data()).containsEntry("0.25.example.org.a1.zone", ";".repeat(10));
    view().edit(now -> without(now, "0/25.example.org"));
    assertThat(data()).containsOnlyKeys("additions.json", Removals.FILE);
    assertThat(zones(here.cluster())).containsExactly("example.com");
  }

  @Test
  void anUpgradeByHelmLeavesWhatWasAdded() throws Exception {
    view().edit(now -> with(now, "example.org", Optional.empty()));

    applyAsHelm("2");

    assertThat(zones(view().cluster())).containsExactly("example.com", "example.org");
    view().edit(now -> with(now, "example.net", Optional.empty()));
    applyAsHelm("3");
    assertThat(zones(view().cluster())).hasSize(3);
  }

  @Test
  void ofCommandsInManyPodsAtOnceNoneIsLost() throws Exception {
    List<Future<ClusterFile>> edits = new ArrayList<>();
    List<String> expected = new ArrayList<>(List.of("example.com"));
    try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
      for (int i = 0; i < 6; i++) {
        String zone = "zone-" + i + ".example";
        KubernetesView pod = view();
        expected.add(zone);
        Callable<ClusterFile> edit = () -> pod.edit(now -> with(now, zone, Optional.empty()));
        edits.add(threads.submit(edit));
      }
    }
    for (Future<ClusterFile> edit : edits) {
      edit.get();
    }
    assertThat(zones(view().cluster())).containsExactlyInAnyOrderElementsOf(expected);
  }

  @Test
  void aChangeWhoseAnswerIsLostIsNotMadeTwice() throws Exception {
    try (BadNetwork network = new BadNetwork(plane.port())) {
      KubernetesView pod = view(network.port());
      List<ClusterFile> asked = new ArrayList<>();

      pod.edit(now -> {
        if (asked.isEmpty()) {
          network.loseNextAnswer();
        }
        asked.add(now);
        return with(now, "example.org", Optional.empty());
      });

      assertThat(asked).hasSize(1);
      assertThat(zones(view().cluster())).containsExactly("example.com", "example.org");
    }
  }

  @Test
  void ofTwoKeysOfOneNameNeitherTakesTheOthersFileAway() throws Exception {
    KubernetesView pod = view();
    TsigKey key = TsigKey.generate("certbot", new SecureRandom());
    Path kept = pod.keepKey(key, "1");
    Path other = pod.keepKey(key, "2");
    pod.edit(
        now -> now.withKeys(List.of(new ClusterFile.Key(name("certbot"), kept, List.of(), true))));

    pod.discardKey(kept); // is in use
    pod.discardKey(other);

    assertThat(admin.client().secrets().inNamespace(NS).withName(ADDED + "-keys").get().getData())
        .containsOnlyKeys("certbot.1.key");
    assertThat(pod.cluster().keys()).extracting(ClusterFile.Key::file).containsExactly(kept);
  }

  @Test
  void whatCannotBeIsRefusedAndNothingIsChanged() throws Exception {
    KubernetesView pod = view();
    Path seed = pod.keepSeed(name("example.org"), "a1", zoneFile(1 << 20));

    assertThatThrownBy(() -> pod.edit(now -> with(now, "example.org", Optional.of(seed))))
        .isInstanceOf(ConfigException.class)
        .hasMessageContaining("ConfigMap demo-added would have 1024 KiB, and Kubernetes allows");
    assertThatThrownBy(() -> pod.edit(now -> without(now, "example.com")))
        .isInstanceOf(ConfigException.class)
        .hasMessageContaining("zone example.com comes from the chart's values");
    assertThat(data()).isNullOrEmpty();
  }

  @Test
  void withAChartOfTheVersionBeforeTheClusterIsSeenAndWhatIsMissingSaid() throws Exception {
    admin.client().configMaps().inNamespace(NS).withName(ADDED).delete();
    KubernetesView pod = view();

    assertThat(zones(pod.cluster())).containsExactly("example.com");
    assertThatThrownBy(() -> pod.edit(now -> with(now, "example.org", Optional.empty())))
        .isInstanceOf(IOException.class)
        .hasMessage(
            "there is no ConfigMap demo-added in namespace default; the operator makes it, or the"
                + " chart of this version: helm upgrade");
  }

  @Test
  void aRightThatIsMissingIsNamed() throws Exception {
    try (Api api =
        Api.of(plane.as(ControlPlane.AGENT, plane.port()), java.time.Duration.ofSeconds(2))) {
      assertThatThrownBy(() -> SharedObject.configMap(api, NS, "other-added").read())
          .hasMessageContaining("cannot get resource \"configmaps\"")
          .hasMessageEndingWith("the chart of this version gives that right: helm upgrade");
    }
  }

  @Test
  void whileTheApiServerIsAwayNothingIsChangedAndThatIsSaid() throws Exception {
    KubernetesView pod = view();
    plane.killServer();
    try {
      assertThatThrownBy(() -> pod.edit(now -> with(now, "example.org", Optional.empty())))
          .isInstanceOf(IOException.class)
          .isNotInstanceOf(OutcomeUnknown.class)
          .hasMessageContaining("refuses connections");
    } finally {
      plane.start();
    }
    assertThat(data()).isNullOrEmpty();
  }
}
