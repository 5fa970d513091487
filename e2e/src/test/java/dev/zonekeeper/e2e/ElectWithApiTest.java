package dev.zonekeeper.e2e;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.zonekeeper.cluster.lease.LeaseStore.Applied;
import dev.zonekeeper.core.Lease;
import dev.zonekeeper.elect.Log;
import dev.zonekeeper.elect.Replica;
import dev.zonekeeper.elect.Timing;
import dev.zonekeeper.elect.kubernetes.Api;
import dev.zonekeeper.elect.kubernetes.ApiLease;
import dev.zonekeeper.kubernetes.ApiServer;
import dev.zonekeeper.kubernetes.WithApiServer;
import io.fabric8.kubernetes.api.model.coordination.v1.LeaseSpec;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Real replicas with a real API server; their pods are there by name only. */
@WithApiServer
class ElectWithApiTest {
  private static final Duration SOON = Duration.ofSeconds(60);

  private final ApiServer server;
  private final List<AutoCloseable> open = new ArrayList<>();
  private final List<Replica> replicas = new ArrayList<>();
  @TempDir private Path folder;
  private NamedPods pods;
  private Optional<Relay> way = Optional.empty();
  private List<String> times =
      List.of("--lease-duration=5", "--renew-deadline=3", "--retry-period=0.5");

  ElectWithApiTest(ApiServer server) {
    this.server = server;
  }

  @BeforeEach
  void twoPods() throws IOException {
    pods = new NamedPods(server, Files.createDirectory(folder.resolve("account")));
    open.add(pods);
    List.of("web-0", "web-1").forEach(pods::create);
  }

  @AfterEach
  void close() throws Exception {
    for (AutoCloseable one : open.reversed()) {
      one.close();
    }
    assertThat(folder.resolve("trouble")).doesNotExist();
  }

  private Replica start(String pod, String... options) throws IOException {
    List<String> arguments = new ArrayList<>();
    arguments.addAll(List.of("--service-account", pods.account().toString()));
    arguments.addAll(times);
    arguments.addAll(List.of(options));
    String program =
        "exec 9>%s/lock; flock -n 9 || echo %s >>%s/trouble; exec sleep 600"
            .formatted(folder, pod, folder);
    arguments.addAll(List.of("--", "bash", "-c", program));
    Map<String, String> environment = new HashMap<>(pods.environment(pod));
    way.ifPresent(relay -> environment.put("KUBERNETES_SERVICE_PORT", "" + relay.port()));
    Replica replica = Replica.start(folder, pod, environment, arguments);
    replicas.add(replica);
    open.add(replica);
    return replica;
  }

  private void awaitRoles(String first, String second) {
    await()
        .atMost(SOON)
        .untilAsserted(() ->
            assertThat(List.of(pods.role("web-0"), pods.role("web-1")))
                .as(() -> replicas.stream().map(Replica::output).toList().toString())
                .containsExactly(first, second));
  }

  @Test
  void the_lease_has_the_fields_that_others_read_and_goes_from_one_to_the_next() throws Exception {
    pods.createLease();
    Replica first = start("web-0");
    awaitRoles("leader", "");
    start("web-1");
    awaitRoles("leader", "standby");
    LeaseSpec spec = pods.lease().getSpec();
    assertThat(spec.getHolderIdentity()).startsWith("web-0_");
    assertThat(spec.getLeaseDurationSeconds()).isEqualTo(5);
    assertThat(spec.getLeaseTransitions()).isEqualTo(2);
    assertThat(spec.getRenewTime()).isAfterOrEqualTo(spec.getAcquireTime());

    Replica.signal(first.shell(), "TERM");
    awaitRoles("standby", "leader");
    assertThat(first.exit(20)).isEqualTo(Optional.of(143));
    assertThat(pods.lease().getSpec().getLeaseTransitions()).isEqualTo(3);
  }

  @Test
  void huge_pods_of_another_program_keep_nobody_from_leading() throws IOException {
    Map<String, String> labels = new HashMap<>(Map.of("role", "standby"));
    for (int i = 0; i < 20_000; i++) {
      labels.put(Integer.toString(i, Character.MAX_RADIX), "x");
    }
    for (int i = 0; i < 16; i++) {
      pods.create("other-" + i, labels);
    }
    pods.createLease();
    times = List.of(); // a request has a third of the deadline

    start("web-0");

    await().atMost(SOON.multipliedBy(3)).until(() -> pods.role("web-0").equals("leader"));
  }

  /** With a token that outlives its pod, on a node whose kubelet does not end it. */
  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void a_leader_whose_pod_was_deleted_leaves_the_lead_to_another(boolean isMadeAgain)
      throws IOException {
    pods.createLease();
    Replica first = start("web-0");
    awaitRoles("leader", "");
    start("web-1");
    awaitRoles("leader", "standby");

    pods.delete("web-0");
    if (isMadeAgain) {
      pods.create("web-0");
    }

    await().atMost(SOON).until(() -> pods.role("web-1").equals("leader"));
    assertThat(first.output()).contains("its pod was deleted");
  }

  @Test
  void a_pod_that_is_taken_out_of_its_service_leaves_the_lead_to_another() throws IOException {
    pods.createLease();
    List.of("web-0", "web-1").forEach(pod -> pods.label(pod, "app", "web"));
    Replica first = start("web-0", "--only-with", "app=web");
    awaitRoles("leader", "");
    start("web-1", "--only-with", "app=web");
    awaitRoles("leader", "standby");

    pods.label("web-0", "app", "debug");

    awaitRoles("standby", "leader");
    assertThat(first.output()).contains("its pod lacks the label app=web");
  }

  @Test
  void a_lease_that_is_deleted_is_put_right_and_the_leader_stays() throws IOException {
    pods.createLease();
    Replica first = start("web-0");
    awaitRoles("leader", "");
    start("web-1");
    awaitRoles("leader", "standby");

    pods.deleteLease();
    await().atMost(SOON).until(() -> first.output().contains("it is put right"));
    awaitRoles("leader", "standby");
    assertThat(pods.lease().getSpec().getHolderIdentity()).startsWith("web-0_");
  }

  /** Who goes first then is in CandidateTest. */
  @Test
  void a_standby_knows_of_an_outage_and_somebody_leads_after_it() throws IOException {
    Relay relay = new Relay(URI.create(server.url()).getPort());
    open.add(relay);
    way = Optional.of(relay);
    pods.createLease();
    start("web-0");
    awaitRoles("leader", "");
    start("web-1");
    awaitRoles("leader", "standby");
    int term = pods.lease().getSpec().getLeaseTransitions();

    List<Integer> said = replicas.stream().map(one -> one.output().length()).toList();

    relay.cut();
    for (Replica one : replicas) {
      int before = said.get(replicas.indexOf(one));
      await()
          .atMost(SOON)
          .untilAsserted(() ->
              assertThat(one.output().substring(before)).contains("the lease cannot be read"));
    }
    relay.mend();

    await()
        .atMost(SOON)
        .untilAsserted(() ->
            assertThat(pods.lease().getSpec().getLeaseTransitions())
                .as(() -> replicas.stream().map(Replica::output).toList().toString())
                .isGreaterThan(term));
  }

  @Test
  void a_lease_that_somebody_has_emptied_is_not_free_at_once() throws IOException {
    pods.createLease();
    Replica first = start("web-0");
    awaitRoles("leader", "");
    start("web-1");
    awaitRoles("leader", "standby");
    await().atMost(SOON).until(pods::leaseWasRenewed);

    Replica.signal(first.java(), "STOP"); // and does not know yet
    pods.editLease(
        spec -> spec.toBuilder().withHolderIdentity("").withLeaseDurationSeconds(1).build());
    awaitRoles("standby", "leader");
  }

  @Test
  void a_vacant_lease_does_not_pass_for_given_back_when_its_duration_is_edited()
      throws IOException {
    Duration second = Duration.ofSeconds(1);
    Timing timing = new Timing(Duration.ofSeconds(15), Duration.ofSeconds(10), second);
    Duration longer = Duration.ofSeconds(60);
    Lease vacant =
        new Lease(Optional.empty(), 5, 1, Instant.EPOCH, longer, Set.of(), Optional.empty());
    Log log = new Log(System.err::println, InstantSource.system());
    try (Api api = pods.api();
        ApiLease store = new ApiLease(api, "default", "web", timing, log)) {
      assertThat(store.compareAndSet(Optional.empty(), vacant)).isInstanceOf(Applied.class);
      awaitDuration(store, longer);

      pods.editLease(spec -> spec.toBuilder().withLeaseDurationSeconds(1).build());
      awaitDuration(store, timing.lease());

      Optional<String> version = Optional.of(pods.lease().getMetadata().getResourceVersion());
      assertThat(store.compareAndSet(version, vacant.withDuration(second)))
          .isInstanceOf(Applied.class);
      awaitDuration(store, second);
    }
  }

  private static void awaitDuration(ApiLease store, Duration expected) {
    await()
        .atMost(SOON)
        .untilAsserted(
            () -> assertThat(store.read().map(now -> now.lease().duration())).contains(expected));
  }

  @Test
  void no_number_of_terms_is_too_high_for_the_next_one() throws Exception {
    pods.createLease();
    Replica first = start("web-0");
    awaitRoles("leader", "");
    start("web-1");
    awaitRoles("leader", "standby");

    first.close();
    pods.editLease(spec -> spec.toBuilder().withLeaseTransitions(Integer.MAX_VALUE).build());
    awaitRoles("standby", "leader");
    assertThat(pods.why("web-1")).isEqualTo("it leads, term 2147483648");
  }

  @Test
  void a_person_says_who_leads() throws IOException {
    pods.createLease();
    start("web-0", "--by-hand", "web");
    start("web-1", "--by-hand", "web");
    awaitRoles("standby", "standby");
    await()
        .atMost(SOON)
        .until(() -> pods.why("web-0").equals("there is no configmap web to say who leads"));

    pods.choose("web-1");
    awaitRoles("standby", "leader");
    pods.choose("web-0");
    awaitRoles("leader", "standby");
    pods.choose("web-7");
    awaitRoles("standby", "standby");
    await()
        .atMost(SOON)
        .until(() -> pods.why("web-0").equals("\"leader\" in configmap web names web-7"));
    pods.choose("");
    await().atMost(SOON).until(() -> pods.why("web-0").endsWith("is empty: nobody leads"));
  }

  @Test
  void only_a_pod_that_is_ready_leads() throws IOException {
    pods.createLease();
    start("web-0", "--unready-for", "1");
    start("web-1", "--unready-for", "600");
    await().atMost(SOON).until(() -> pods.why("web-1").equals("its pod is not ready"));
    pods.ready("web-0", "True");
    awaitRoles("leader", "standby");

    pods.ready("web-1", "True");
    pods.ready("web-0", "False");

    awaitRoles("standby", "leader");
  }

  @Test
  void a_silent_leader_loses_the_label_when_nobody_is_named_and_the_status_says_why()
      throws IOException {
    pods.createLease();
    pods.choose("web-0");
    pods.ready("web-1", "True");
    Replica first = start("web-0", "--by-hand", "web");
    start("web-1", "--by-hand", "web");
    awaitRoles("leader", "standby");

    Replica.signal(first.java(), "STOP");
    pods.choose("web-7");
    pods.deleteLease();

    awaitRoles("standby", "standby");
    await().atMost(SOON).until(() -> pods.conditions("web-0").toString().contains("leads False"));
    assertThat(pods.conditions("web-1"))
        .containsExactlyInAnyOrder(
            "Ready True null",
            "web.zonekeeper.dev/leads False \"leader\" in configmap web names web-7");
  }
}
