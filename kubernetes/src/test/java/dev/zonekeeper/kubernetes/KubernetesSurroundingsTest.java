package dev.zonekeeper.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.zonekeeper.agent.Surroundings.Showing;
import dev.zonekeeper.cluster.config.ClusterFile;
import dev.zonekeeper.cluster.config.ConfigException;
import dev.zonekeeper.cluster.lease.LeaseStore;
import dev.zonekeeper.core.Lease;
import dev.zonekeeper.core.MemberId;
import dev.zonekeeper.dns.TsigKey;
import io.fabric8.kubernetes.api.model.ConfigMapBuilder;
import io.fabric8.kubernetes.api.model.Event;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodBuilder;
import io.fabric8.kubernetes.api.model.PodIP;
import io.fabric8.kubernetes.api.model.SecretBuilder;
import io.fabric8.kubernetes.client.dsl.NonDeletingOperation;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** On a real API server, as a service account with the rights of the chart's Role. */
@WithApiServer
class KubernetesSurroundingsTest {
  private static final String NS = ControlPlane.NAMESPACE;
  private static final String CLUSTER = "demo";
  private static final String SELF = "demo-primary-0";
  private static final String OTHER = "demo-primary-1";
  private static final Duration SOON = Duration.ofSeconds(20);

  @TempDir Path root;
  private final ControlPlane plane;
  private final List<AutoCloseable> open = new ArrayList<>();
  private final List<ClusterFile> handedOver = new CopyOnWriteArrayList<>();
  private Api admin;

  KubernetesSurroundingsTest(ControlPlane plane) {
    this.plane = plane;
  }

  @BeforeEach
  void aNamespaceWithTheRoleAndAVolumeWithTheClusterFile() throws Exception {
    admin = plane.admin();
    open.add(admin);
    admin.client().pods().inNamespace(NS).withGracePeriod(0).delete();
    admin.client().leases().inNamespace(NS).withName(CLUSTER).delete();
    admin.client().configMaps().inNamespace(NS).withName(CLUSTER).delete();
    admin.client().secrets().inNamespace(NS).withName(CLUSTER + "-keys").delete();
    admin.client().v1().events().inNamespace(NS).delete();
    plane.grantTheChartsRole(admin);
    writeVolumes("one", cluster(2, ""));
  }

  @AfterEach
  void closeAll() throws Exception {
    for (AutoCloseable one : open.reversed()) {
      one.close();
    }
  }

  // The folders of a container, with volumes as the kubelet makes them.

  private static String cluster(int primaries, String more) {
    return """
    {"version": 1, "name": "demo", "minInSync": 1, "primaries": %d, "secondaries": 1,
     "zones": [{"name": "example.com", "seed": "example.com.zone", "notify": []}],
     "keys": [{"name": "demo-update", "file": "../keys/demo-update.key", "transfer": true,
               "grants": [{"zone": "example.com", "rule": "zonesub ANY"}]}]%s}
    """
        .formatted(primaries, more);
  }

  private Path keys() {
    return root.resolve("etc/zonekeeper/keys");
  }

  private void writeVolumes(String generation, String cluster) throws IOException {
    volume(root.resolve("etc/zonekeeper/cluster"), generation, Map.of("cluster.json", cluster));
    writeKey(generation);
  }

  private void writeKey(String generation) throws IOException {
    volume(
        keys(),
        generation,
        Map.of("demo-update.key", TsigKey.generate("demo-update", new SecureRandom()).statement()));
  }

  /** Files are links to {@code ..data/NAME}, and {@code ..data} is a link that is swapped. */
  private static void volume(Path at, String generation, Map<String, String> files)
      throws IOException {
    Path data = Files.createDirectories(at.resolve("..generation-" + generation));
    for (var file : files.entrySet()) {
      Files.writeString(data.resolve(file.getKey()), file.getValue());
      if (!Files.isSymbolicLink(at.resolve(file.getKey()))) {
        Files.createSymbolicLink(at.resolve(file.getKey()), Path.of("..data", file.getKey()));
      }
    }
    Path next = Files.createSymbolicLink(at.resolve("..data_tmp"), data.getFileName());
    Files.move(next, at.resolve("..data"), StandardCopyOption.ATOMIC_MOVE);
  }

  private Map<String, String> environment() {
    return new HashMap<>(Map.of("POD_NAME", SELF, "POD_NAMESPACE", NS, "POD_IP", "10.0.0.10"));
  }

  private KubernetesSurroundings surroundings() throws Exception {
    KubernetesSurroundings made =
        new KubernetesSurroundings(
            PodEnvironment.of(environment()),
            PodEnvironment.Layout.under(root),
            limit -> Api.of(plane.as(ControlPlane.AGENT, plane.port()), limit));
    open.add(made);
    return made;
  }

  private void follow(KubernetesSurroundings surroundings) {
    Thread follower =
        Thread.ofVirtual()
            .start(() -> {
              try {
                surroundings.cluster().run(handedOver::add);
              } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
              }
            });
    open.add(follower::interrupt);
  }

  // The objects that the volumes are made of; no kubelet is here that would bring a change.

  private void configMap(String cluster, Map<String, String> seeds) {
    Map<String, String> data = new HashMap<>(seeds);
    data.put("cluster.json", cluster);
    admin
        .client()
        .configMaps()
        .inNamespace(NS)
        .resource(
            new ConfigMapBuilder()
                .withNewMetadata()
                .withName(CLUSTER)
                .endMetadata()
                .withData(data)
                .build())
        .createOr(NonDeletingOperation::update);
  }

  private void secret(TsigKey... keys) {
    Map<String, String> data = new HashMap<>();
    for (TsigKey key : keys) {
      data.put(key.name().toString(true) + ".key", key.statement());
    }
    admin
        .client()
        .secrets()
        .inNamespace(NS)
        .resource(
            new SecretBuilder()
                .withNewMetadata()
                .withName(CLUSTER + "-keys")
                .endMetadata()
                .withStringData(data)
                .build())
        .createOr(NonDeletingOperation::update);
  }

  private static TsigKey key(String name) {
    return TsigKey.generate(name, new SecureRandom());
  }

  // Pods, as kubelets would keep them.

  private void pod(String name, String role) {
    Map<String, String> labels = new HashMap<>(Names.labels(CLUSTER));
    if (!role.isEmpty()) {
      labels.put(Names.ROLE, role);
    }
    admin
        .client()
        .pods()
        .inNamespace(NS)
        .resource(
            new PodBuilder()
                .withNewMetadata()
                .withName(name)
                .withLabels(labels)
                .endMetadata()
                .withNewSpec()
                .addNewContainer()
                .withName("named")
                .withImage("zonekeeper:test")
                .endContainer()
                .endSpec()
                .build())
        .create();
  }

  private void status(String name, String phase, String... ips) {
    admin
        .client()
        .pods()
        .inNamespace(NS)
        .withName(name)
        .editStatus(pod ->
            new PodBuilder(pod)
                .withNewStatus()
                .withPhase(phase)
                .withPodIP(ips[0])
                .withPodIPs(Stream.of(ips).map(PodIP::new).toList())
                .endStatus()
                .build());
  }

  private void remove(String name) {
    admin.client().pods().inNamespace(NS).withName(name).withGracePeriod(0).delete();
  }

  private Pod object(String name) {
    return admin.client().pods().inNamespace(NS).withName(name).get();
  }

  private Optional<String> role(String name) {
    return Optional.ofNullable(object(name).getMetadata().getLabels().get(Names.ROLE));
  }

  private List<Event> events(String kind, String reason) {
    return admin.client().v1().events().inNamespace(NS).list().getItems().stream()
        .filter(e -> e.getInvolvedObject().getKind().equals(kind))
        .filter(e -> e.getReason().equals(reason))
        .toList();
  }

  private static InetSocketAddress at(String ip, int port) throws IOException {
    return new InetSocketAddress(InetAddress.getByName(ip), port);
  }

  private static InetSocketAddress peer(ClusterFile cluster, String name) {
    return cluster.member(name).orElseThrow().peer();
  }

  @Test
  void membersAreCountedAndTheirPodsTellWhereTheyAre() throws Exception {
    pod(SELF, "");
    KubernetesSurroundings surroundings = surroundings();
    follow(surroundings);

    ClusterFile first = surroundings.cluster().current();
    assertThat(first.members())
        .extracting(ClusterFile.Member::name)
        .containsExactly(SELF, OTHER, "demo-secondary-0");
    assertThat(first.member(SELF).orElseThrow().dns()).isEqualTo(at("10.0.0.10", 10053));
    assertThat(peer(first, OTHER).isUnresolved()).isTrue();
    assertThat(surroundings.settings().dns()).isEqualTo(at("10.0.0.10", 10053));

    pod(OTHER, "");
    status(OTHER, "Running", "10.0.0.11");
    await().atMost(SOON).until(() -> !handedOver.isEmpty());
    assertThat(peer(handedOver.getLast(), OTHER)).isEqualTo(at("10.0.0.11", 1053));
    assertThat(surroundings.cluster().current()).isEqualTo(handedOver.getLast());
  }

  @Test
  void aPodThatComesBackElsewhereIsSeenAtOnce() throws Exception {
    pod(SELF, "");
    pod(OTHER, "");
    status(OTHER, "Running", "10.0.0.11");
    KubernetesSurroundings surroundings = surroundings();
    follow(surroundings);
    await().atMost(SOON).until(() -> !peer(surroundings.cluster().current(), OTHER).isUnresolved());

    remove(OTHER);
    await()
        .atMost(Duration.ofSeconds(2))
        .until(() -> peer(surroundings.cluster().current(), OTHER).isUnresolved());
    pod(OTHER, "");
    status(OTHER, "Running", "10.0.0.12");
    await()
        .atMost(Duration.ofSeconds(2))
        .until(() -> peer(surroundings.cluster().current(), OTHER).equals(at("10.0.0.12", 1053)));
    await()
        .atMost(Duration.ofSeconds(2))
        .until(() -> peer(handedOver.getLast(), OTHER).equals(at("10.0.0.12", 1053)));
  }

  @Test
  void anAddressOfAPodThatHasEndedIsNobodysOrTheNextOnes() throws Exception {
    pod(OTHER, "");
    status(OTHER, "Failed", "10.0.0.11");
    pod("demo-secondary-0", "");
    status("demo-secondary-0", "Running", "10.0.0.11");
    KubernetesSurroundings surroundings = surroundings();

    await()
        .atMost(SOON)
        .until(() ->
            peer(surroundings.cluster().current(), "demo-secondary-0")
                .equals(at("10.0.0.11", 1053)));
    assertThat(peer(surroundings.cluster().current(), OTHER).isUnresolved()).isTrue();
  }

  @Test
  void aPodIsAtEachOfItsAddressesThatNoNewerPodHas() throws Exception {
    pod(OTHER, "");
    status(OTHER, "Running", "fd00::11", "10.0.0.11");
    pod("demo-secondary-0", "");
    status("demo-secondary-0", "Running", "10.0.0.12", "fd00::12");
    KubernetesSurroundings surroundings = surroundings();

    await().atMost(SOON).until(() -> everywhere(surroundings, "demo-secondary-0").size() == 2);
    assertThat(everywhere(surroundings, OTHER))
        .containsExactly(at("fd00::11", 1053), at("10.0.0.11", 1053));

    status("demo-secondary-0", "Running", "10.0.0.11", "fd00::12");
    await().atMost(SOON).until(() -> everywhere(surroundings, OTHER).size() == 1);
    assertThat(everywhere(surroundings, OTHER)).containsExactly(at("fd00::11", 1053));
  }

  private static List<InetSocketAddress> everywhere(
      KubernetesSurroundings surroundings, String name) {
    return surroundings
        .cluster()
        .current()
        .member(name)
        .orElseThrow()
        .everywhere(ClusterFile.Member::peer);
  }

  @Test
  void theClusterFileIsFollowedThroughTheSwapOfItsVolume() throws Exception {
    pod(SELF, "");
    KubernetesSurroundings surroundings = surroundings();
    follow(surroundings);

    writeVolumes("two", cluster(3, ""));

    await().atMost(SOON).until(() -> !handedOver.isEmpty());
    await().atMost(SOON).until(() -> handedOver.getLast().primaries().size() == 3);
  }

  @Test
  void aKeyThatWasReplacedIsHandedOverThoughTheClusterFileIsTheSame() throws Exception {
    pod(SELF, "");
    KubernetesSurroundings surroundings = surroundings();
    ClusterFile before = surroundings.cluster().current();
    follow(surroundings);

    writeKey("two");

    await().atMost(SOON).until(() -> !handedOver.isEmpty());
    assertThat(handedOver.getLast()).isEqualTo(before).isNotSameAs(before);
  }

  @Test
  void aZoneAndItsKeyHoldAsSoonAsTheApiServerHasThemWhateverIsMounted() throws Exception {
    pod(SELF, "");
    TsigKey old = key("demo-update");
    secret(old);
    configMap(cluster(2, ""), Map.of());
    KubernetesSurroundings surroundings = surroundings();
    follow(surroundings);

    TsigKey next = key("next");
    secret(next);
    configMap(
        cluster(2, "").replace("demo-update", "next").replace("example.com", "example.org"),
        Map.of("example.org.zone", "the seed"));

    await()
        .atMost(SOON)
        .until(() ->
            surroundings.cluster().current().zone(ClusterFile.domain("example.org")).isPresent());
    ClusterFile now = surroundings.cluster().current();
    assertThat(now.zones()).hasSize(1);
    assertThat(now.zones().getFirst().seed().orElseThrow()).hasContent("the seed");
    assertThat(TsigKey.read(now.keys().getFirst().file())).containsExactly(next);
    await().atMost(SOON).until(() -> handedOver.contains(now));
  }

  @Test
  void whatTheApiServerSaidLastHoldsWhileItIsAway() throws Exception {
    pod(SELF, "");
    secret(key("demo-update"));
    configMap(cluster(3, ""), Map.of());
    KubernetesSurroundings surroundings = surroundings();
    follow(surroundings);
    await().atMost(SOON).until(() -> surroundings.cluster().current().primaries().size() == 3);

    plane.killServer();
    try {
      writeVolumes("two", cluster(4, "")); // by a kubelet that is late, for all that anybody knows
      await().atMost(SOON).until(() -> !isAnswered(surroundings));
      assertThat(surroundings.cluster().current().primaries()).hasSize(3);
    } finally {
      plane.start();
    }
    configMap(cluster(5, ""), Map.of());
    await().atMost(SOON).until(() -> surroundings.cluster().current().primaries().size() == 5);
  }

  private static boolean isAnswered(KubernetesSurroundings surroundings) {
    try {
      surroundings.lease().read();
      return true;
    } catch (IOException away) {
      return false;
    }
  }

  @Test
  void aZoneThatTheLeaderRefusesIsAnEventOfTheConfigMapOnce() throws Exception {
    pod(SELF, "");
    secret(key("demo-update"));
    configMap(cluster(2, ""), Map.of());
    KubernetesSurroundings surroundings = surroundings();

    Map<String, String> refused = Map.of("example.org", "it has no seed to begin from");
    for (int i = 0; i < 3; i++) {
      surroundings.show(new Showing("leader", true, 1, "the lease is free", refused));
    }
    Map<String, String> both = Map.of("example.org", "it is signed", "example.net", "no reason");
    surroundings.show(new Showing("leader", true, 1, "the lease is free", both));

    await().atMost(SOON).until(() -> events("ConfigMap", "ZoneRefused").size() == 3);
    String uid =
        admin.client().configMaps().inNamespace(NS).withName(CLUSTER).get().getMetadata().getUid();
    assertThat(events("ConfigMap", "ZoneRefused"))
        .allMatch(event -> event.getInvolvedObject().getUid().equals(uid))
        .extracting(Event::getMessage)
        .containsExactlyInAnyOrder(
            "zone example.org is not what the cluster file asks for: it has no seed to begin from",
            "zone example.org is not what the cluster file asks for: it is signed",
            "zone example.net is not what the cluster file asks for: no reason");
  }

  @Test
  void aBadClusterFileIsReportedOnceAndTheLastGoodOneStays() throws Exception {
    pod(SELF, "");
    KubernetesSurroundings surroundings = surroundings();
    follow(surroundings);
    ClusterFile before = surroundings.cluster().current();

    writeVolumes("two", cluster(2, ", \"nonsense\": 1"));

    await().atMost(SOON).until(() -> !events("Pod", "BadClusterFile").isEmpty());
    assertThat(events("Pod", "BadClusterFile"))
        .singleElement()
        .satisfies(event -> {
          assertThat(event.getType()).isEqualTo("Warning");
          assertThat(event.getMessage()).contains("nonsense: no such field");
          assertThat(event.getInvolvedObject().getUid())
              .isEqualTo(object(SELF).getMetadata().getUid());
        });
    assertThat(surroundings.cluster().current()).isEqualTo(before);

    writeVolumes("three", cluster(3, ""));
    await().atMost(SOON).until(() -> surroundings.cluster().current().primaries().size() == 3);
    assertThat(events("Pod", "BadClusterFile")).hasSize(1);
  }

  /** The kubelet brings the two volumes at different times, and one key is one client's matter. */
  @Test
  void aKeyThatIsMissingInTheVolumesKeepsNothingElseFromHolding() throws Exception {
    pod(SELF, "");
    KubernetesSurroundings surroundings = surroundings();
    follow(surroundings);

    volume(
        root.resolve("etc/zonekeeper/cluster"),
        "two",
        Map.of("cluster.json", cluster(3, "").replace("demo-update.key", "next.key")));
    await().atMost(SOON).until(() -> surroundings.cluster().current().primaries().size() == 3);

    ClusterFile before = surroundings.cluster().current();
    volume(
        keys(),
        "two",
        Map.of("next.key", TsigKey.generate("demo-update", new SecureRandom()).statement()));
    await()
        .atMost(SOON)
        .untilAsserted(() -> assertThat(surroundings.cluster().current()).isNotSameAs(before));
  }

  @Test
  void roleAndInSyncAreOnThePodAndTheirChangesAreEvents() throws Exception {
    pod(SELF, "leader"); // of a life that ended with a crash
    KubernetesSurroundings surroundings = surroundings();
    await().atMost(SOON).until(() -> role(SELF).equals(Optional.of("standby")));
    lease(surroundings.lease());

    surroundings.show(showing("standby", false, 1, "it has just started"));
    surroundings.show(showing("standby", true, 1, "in sync"));
    long began = System.nanoTime();
    surroundings.show(showing("leader", true, 2, "the lease is free"));
    await()
        .pollInterval(Duration.ofMillis(5))
        .atMost(SOON)
        .until(() -> role(SELF).equals(Optional.of("leader")));
    assertThat(Duration.ofNanos(System.nanoTime() - began)).isLessThan(Duration.ofSeconds(1));
    assertThat(object(SELF).getMetadata().getAnnotations()).containsEntry(Names.IN_SYNC, "true");
    surroundings.show(showing("standby", true, 3, "it handed over"));

    await().atMost(SOON).until(() -> role(SELF).equals(Optional.of("standby")));
    await().atMost(SOON).until(() -> !events("Lease", "BecameStandby").isEmpty());
    assertThat(events("Lease", "LeaderElected"))
        .singleElement()
        .satisfies(event -> {
          assertThat(event.getMessage())
              .isEqualTo("demo-primary-0 is the leader now: the lease is free");
          assertThat(event.getInvolvedObject().getUid())
              .isEqualTo(
                  admin
                      .client()
                      .leases()
                      .inNamespace(NS)
                      .withName(CLUSTER)
                      .get()
                      .getMetadata()
                      .getUid());
        });
    assertThat(events("Pod", "JoinedInSync")).hasSize(1);
    assertThat(events("Pod", "LeaderElected")).hasSize(1);
    assertThat(events("Pod", "BecameStandby")).hasSize(1);
  }

  private static Showing showing(String role, boolean inSync, long epoch, String why) {
    return new Showing(role, inSync, epoch, why, Map.of());
  }

  private static LeaseStore.CasResult lease(LeaseStore store) throws IOException {
    return store.compareAndSet(
        Optional.empty(),
        new Lease(
            Optional.of(SELF),
            1,
            1,
            Instant.now().truncatedTo(ChronoUnit.MICROS),
            Duration.ofSeconds(5),
            Set.of(new MemberId(SELF, "a1")),
            Optional.empty()));
  }

  @Test
  void aNewLeaderTakesTheLabelOffTheOneThatCrashed() throws Exception {
    pod(SELF, "");
    pod(OTHER, "leader");
    KubernetesSurroundings surroundings = surroundings();

    surroundings.show(showing("leader", true, 2, "demo-primary-1 is silent"));

    await().atMost(SOON).until(() -> role(SELF).equals(Optional.of("leader")));
    await().atMost(SOON).until(() -> role(OTHER).isEmpty());
  }

  @Test
  void aLabelThatSomebodyElseTookAwayComesBack() throws Exception {
    pod(SELF, "");
    KubernetesSurroundings surroundings = surroundings();
    surroundings.show(showing("leader", true, 2, "the lease is free"));
    await().atMost(SOON).until(() -> role(SELF).equals(Optional.of("leader")));

    admin
        .client()
        .pods()
        .inNamespace(NS)
        .withName(SELF)
        .edit(pod ->
            new PodBuilder(pod).editMetadata().removeFromLabels(Names.ROLE).endMetadata().build());

    await().atMost(SOON).until(() -> role(SELF).equals(Optional.of("leader")));
  }

  @Test
  void withNoApiServerAMemberStartsAgainAllTheSameAndShowsItsRoleLater() throws Exception {
    pod(SELF, "");
    pod(OTHER, "");
    status(OTHER, "Running", "10.0.0.11");
    try (KubernetesSurroundings before = surroundings()) {
      await().atMost(SOON).until(() -> !peer(before.cluster().current(), OTHER).isUnresolved());
    }
    plane.killServer();
    KubernetesSurroundings surroundings;
    try {
      long began = System.nanoTime();
      surroundings = surroundings();
      surroundings.show(showing("standby", false, 0, "it has just started"));
      surroundings.show(showing("leader", true, 1, "the lease is free"));
      assertThat(Duration.ofNanos(System.nanoTime() - began)).isLessThan(Duration.ofSeconds(2));
      assertThatThrownBy(() -> surroundings.lease().read()).isInstanceOf(IOException.class);
      assertThat(peer(surroundings.cluster().current(), OTHER)).isEqualTo(at("10.0.0.11", 1053));
    } finally {
      plane.start();
    }
    status(OTHER, "Running", "10.0.0.12");
    await()
        .atMost(SOON)
        .until(() -> peer(surroundings.cluster().current(), OTHER).equals(at("10.0.0.12", 1053)));
    await().atMost(SOON).until(() -> role(SELF).equals(Optional.of("leader")));
  }

  @ParameterizedTest
  @CsvSource({
    "/rules/1/verbs/0, get leases/demo",
    "/rules/1/verbs/2, update leases/demo",
    "/rules/6/verbs/2, patch pods/demo-primary-0"
  })
  void aNewPodSaysWhichRightOfALeaderItLacksUntilItHasIt(String verb, String right)
      throws Exception {
    String[] words = right.split("[ /]", -1);
    plane.changeTheChartsRole(admin, verb, "none");
    open.add(() -> plane.changeTheChartsRole(admin, verb, words[0]));
    await().atMost(SOON).until(() -> !plane.allows(words[0], words[1], words[2]));
    KubernetesSurroundings surroundings = surroundings();
    Optional<String> said = Optional.of("its service account may not " + right);
    await().atMost(SOON).until(surroundings::keepsFromLeading, said::equals);

    plane.changeTheChartsRole(admin, verb, words[0]);

    await().atMost(SOON).until(() -> surroundings.keepsFromLeading().isEmpty());
  }

  @Test
  void aLeaseThatItMayNotWriteAndABadClusterKeyAreEventsOfThePodOnce() throws Exception {
    pod(SELF, "");
    KubernetesSurroundings surroundings = surroundings();
    LeaseStore store = surroundings.lease();
    lease(store);
    LeaseStore.Versioned now = store.read().orElseThrow();
    plane.changeTheChartsRole(admin, "/rules/1/verbs/2", "none");
    open.add(() -> plane.changeTheChartsRole(admin, "/rules/1/verbs/2", "update"));
    await().atMost(SOON).until(() -> !plane.allows("update", "leases", CLUSTER));

    for (int i = 0; i < 3; i++) {
      assertThatThrownBy(() -> store.compareAndSet(Optional.of(now.version()), now.lease()))
          .hasMessageContaining("403");
    }
    surroundings.badClusterKey("two..dots is no name");

    await().atMost(SOON).until(() -> !events("Pod", "BadClusterKey").isEmpty());
    assertThat(events("Pod", "LeaseForbidden"))
        .singleElement()
        .satisfies(event -> assertThat(event.getMessage()).contains("403", "leases"));
  }

  @Test
  void aLabelThatItMayNotWriteIsAnEventOfThePod() throws Exception {
    pod(SELF, "");
    plane.changeTheChartsRole(admin, "/rules/6/verbs/2", "none");
    open.add(() -> plane.changeTheChartsRole(admin, "/rules/6/verbs/2", "patch"));
    await().atMost(SOON).until(() -> !plane.allows("patch", "pods", SELF));

    KubernetesSurroundings _ = surroundings();

    await().atMost(SOON).until(() -> !events("Pod", "LabelForbidden").isEmpty());
    assertThat(events("Pod", "LabelForbidden").getFirst().getMessage()).contains("403", SELF);
  }

  @Test
  void theRoleGivesNothingElse() throws Exception {
    try (Api api = Api.of(plane.as(ControlPlane.AGENT, plane.port()), Duration.ofSeconds(2))) {
      for (String path :
          List.of(
              "/api/v1/namespaces/default/secrets",
              "/api/v1/namespaces/default/secrets?fieldSelector=metadata.name%3Dother",
              "/api/v1/namespaces/default/configmaps",
              "/api/v1/namespaces/default/configmaps?fieldSelector=metadata.name%3Dother",
              "/apis/coordination.k8s.io/v1/namespaces/default/leases",
              "/apis/coordination.k8s.io/v1/namespaces/default/leases/other",
              "/api/v1/nodes")) {
        assertThatThrownBy(() -> api.call("get " + path, () -> api.client().raw(path, "GET", null)))
            .isInstanceOf(ApiFailure.class)
            .hasMessageContaining("403");
      }
    }
  }

  @Test
  void aPodThatIsNoMemberIsRefused() {
    assertThatThrownBy(() ->
            new KubernetesSurroundings(
                PodEnvironment.of(with("POD_NAME", "demo-primary-7")),
                PodEnvironment.Layout.under(root),
                limit -> Api.of(plane.as(ControlPlane.AGENT, plane.port()), limit)))
        .isInstanceOf(ConfigException.class)
        .hasMessageContaining("demo-primary-7 is not among the members of demo");
  }

  private Map<String, String> with(String name, String value) {
    Map<String, String> environment = environment();
    environment.put(name, value);
    return environment;
  }

  @Test
  void aMemberWhosePodWasDeletedWhileItStartedKnowsThatItIsToEnd() throws Exception {
    pod(SELF, "");
    var own = admin.client().pods().inNamespace(NS).withName(SELF);
    PatchContext merge = PatchContext.of(PatchType.JSON_MERGE);
    own.subresource("status").patch(merge, "{\"status\": {\"podIP\": \"10.0.0.10\"}}");
    own.patch(merge, "{\"metadata\": {\"finalizers\": [\"example.com/grace\"]}}");
    try {
      own.delete();
      await().atMost(SOON).until(surroundings()::isToEnd);
    } finally {
      own.patch(merge, "{\"metadata\": {\"finalizers\": null}}");
    }
  }
}
