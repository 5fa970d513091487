package dev.zonekeeper.e2e;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.zonekeeper.elect.Log;
import dev.zonekeeper.elect.Timing;
import dev.zonekeeper.elect.kubernetes.Api;
import dev.zonekeeper.elect.kubernetes.ApiLease;
import dev.zonekeeper.elect.kubernetes.OwnPod;
import dev.zonekeeper.elect.kubernetes.PodRoles;
import dev.zonekeeper.kubernetes.ApiServer;
import dev.zonekeeper.kubernetes.WithApiServer;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** On a real API server. */
@WithApiServer
class PodRolesTest {
  private static final Duration SOON = Duration.ofSeconds(60);
  private static final Timing TIMING =
      new Timing(Duration.ofSeconds(15), Duration.ofSeconds(10), Duration.ofMillis(200));
  private static final OwnPod.Rules ONLY_WITH =
      new OwnPod.Rules(Optional.of("app=web"), Optional.empty(), false);

  private final ApiServer server;
  private final List<AutoCloseable> open = new ArrayList<>();
  private final List<String> said = new CopyOnWriteArrayList<>();
  @TempDir private Path account;
  private NamedPods pods;

  PodRolesTest(ApiServer server) {
    this.server = server;
  }

  @BeforeEach
  void threePods() throws IOException {
    pods = new NamedPods(server, account);
    open.add(pods);
    List.of("a", "b", "c").forEach(pods::create);
  }

  @AfterEach
  void close() throws Exception {
    for (AutoCloseable one : open.reversed()) {
      one.close();
    }
  }

  private PodRoles roles(String self) throws IOException {
    return roles(self, OwnPod.Rules.NONE);
  }

  private PodRoles roles(String self, OwnPod.Rules rules) throws IOException {
    return roles(self, rules, new Web(() -> true));
  }

  private record Web(BooleanSupplier held) implements PodRoles.OwnLease {
    @Override
    public String name() {
      return "web";
    }

    @Override
    public boolean isHeld() {
      return held.getAsBoolean();
    }
  }

  private PodRoles roles(String self, OwnPod.Rules rules, PodRoles.OwnLease lease)
      throws IOException {
    Api api = pods.api();
    open.add(api);
    PodRoles roles =
        new PodRoles(
            api,
            "default",
            self,
            lease,
            "role",
            rules,
            TIMING,
            new Log(
                line -> {
                  System.err.println(line);
                  said.add(line);
                },
                InstantSource.system()));
    open.add(roles);
    return roles;
  }

  @Test
  void a_replica_takes_part_when_it_has_labelled_its_pod() throws IOException {
    PodRoles late = roles("late");
    late.follows("a leads");
    await().until(() -> !said.isEmpty());
    assertThat(late.isSetUp()).isFalse();

    pods.create("late");

    await().until(late::isSetUp);
    assertThat(pods.role("late")).isEqualTo("standby");
  }

  @Test
  void an_old_leader_is_found_among_more_pods_than_are_read_at_once() throws IOException {
    for (int i = 0; i < 50; i++) {
      pods.create("b" + i, Map.of("role", "standby"));
    }
    roles("c").leads(2, () -> true);
    await().until(() -> pods.role("c").equals("leader"));

    roles("a").leads(3, () -> true);
    await().until(() -> pods.role("a").equals("leader"));
    assertThat(pods.role("c")).isEqualTo("standby");
  }

  @Test
  void a_label_that_is_there_for_something_else_is_left_alone() throws IOException {
    pods.create("worker", Map.of("role", "worker"));
    PodRoles worker = roles("worker");
    PodRoles a = roles("a");
    AtomicInteger looks = new AtomicInteger();
    worker.leads(2, () -> looks.incrementAndGet() > 0);
    worker.follows("a leads");
    a.leads(3, () -> true);
    await().until(() -> pods.role("a").equals("leader"));

    await("and it must not lead").until(() -> worker.objection().isPresent());
    worker.close(); // its last word, too
    assertThat(pods.role("worker")).isEqualTo("worker");
    assertThat(looks).hasValue(0);
  }

  @Test
  void a_new_leader_takes_the_label_from_the_old_one_first() throws IOException {
    PodRoles a = roles("a");
    PodRoles b = roles("b");
    b.follows("a leads");
    a.leads(2, () -> true);
    await().until(() -> pods.role("a").equals("leader") && pods.role("b").equals("standby"));
    assertThat(pods.why("b")).isEqualTo("a leads");

    b.leads(
        3,
        () -> {
          assertThat(pods.leaders()).isLessThanOrEqualTo(1);
          return true;
        });
    await().until(() -> pods.role("b").equals("leader"));
    assertThat(pods.role("a")).isEqualTo("standby");
    assertThat(pods.why("a")).isEqualTo("b leads");
  }

  /**
   * It looks at the clock a last time, stands still, and speaks when another one leads. It looks
   * once for each pod of the election, here its own, and once more before it labels that.
   */
  @Test
  void a_word_that_comes_late_is_refused() throws IOException {
    PodRoles a = roles("a");
    PodRoles b = roles("b");
    a.follows("it is the only one so far");
    await().until(() -> pods.role("a").equals("standby"));
    AtomicInteger looks = new AtomicInteger();
    a.leads(
        2,
        () -> {
          if (looks.incrementAndGet() == 2) {
            b.leads(3, () -> true);
            await().until(() -> pods.role("b").equals("leader"));
          }
          return looks.get() <= 2;
        });

    await("it was refused, and looks again").until(() -> looks.get() > 2);
    assertThat(pods.role("b")).isEqualTo("leader");
    assertThat(pods.role("a")).isEqualTo("standby");
  }

  /** Its clocks stood still, too: by them it leads yet. */
  @Test
  void a_leader_whose_machine_was_paused_leaves_the_label_to_its_successor() throws IOException {
    pods.createLease();
    pods.editLease(spec -> spec.toBuilder().withHolderIdentity("b_1").build());
    Log log = new Log(System.err::println, InstantSource.system());
    try (Api api = pods.api();
        ApiLease lease = new ApiLease(api, "default", "web", TIMING, log)) {
      roles("b", OwnPod.Rules.NONE, lease.of("b_1")).leads(3, () -> true);
      await().until(() -> pods.role("b").equals("leader"));

      roles("a", OwnPod.Rules.NONE, lease.of("a_1")).leads(2, () -> true);

      await()
          .until(
              () -> said.toString().contains("does not know") || pods.role("a").equals("leader"));
      assertThat(List.of("a", "b")).map(pods::role).containsExactly("standby", "leader");
    }
  }

  @Test
  void nor_does_it_label_itself_if_it_was_paused_after_it_had_dealt_with_all_others()
      throws IOException {
    PodRoles b = roles("b");
    PodRoles a = roles("a", OwnPod.Rules.NONE, new Web(() -> !pods.role("b").equals("leader")));
    AtomicInteger looks = new AtomicInteger();

    a.leads(
        2,
        () -> {
          if (looks.incrementAndGet() == 1) {
            b.leads(3, () -> true);
            await().until(() -> pods.role("b").equals("leader"));
          }
          return true;
        });

    await().until(() -> said.toString().contains("does not know") || pods.leaders() > 1);
    assertThat(pods.leaders()).isOne();
  }

  /** The next leader looks for pods that are called leader or standby. */
  @Test
  void it_is_refused_too_when_somebody_had_given_the_label_a_third_value() throws IOException {
    PodRoles a = roles("a");
    PodRoles b = roles("b");
    a.follows("it is the only one so far");
    await().until(() -> pods.role("a").equals("standby"));
    pods.label("a", "role", "debug");
    AtomicInteger looks = new AtomicInteger();

    a.leads(
        2,
        () -> {
          if (looks.incrementAndGet() > 1) {
            return false;
          }
          b.leads(3, () -> true);
          await().until(() -> pods.role("b").equals("leader"));
          return true;
        });

    await().until(() -> looks.get() > 1 || pods.leaders() > 1);
    assertThat(pods.leaders()).isOne();
  }

  @Test
  void a_standby_that_changes_all_the_time_keeps_no_leader_from_its_label() throws IOException {
    roles("b").follows("a leads");
    await().until(() -> pods.role("b").equals("standby"));
    AtomicInteger looks = new AtomicInteger();

    roles("a")
        .leads(
            2,
            () -> {
              pods.label("b", "changed", "n" + looks.incrementAndGet());
              return true;
            });

    await().until(() -> pods.role("a").equals("leader"));
  }

  @Test
  void a_leader_whose_annotations_were_taken_off_gives_the_label_up_all_the_same()
      throws IOException {
    PodRoles a = roles("a");
    a.leads(2, () -> true);
    await().until(() -> pods.role("a").equals("leader"));
    pods.removeAnnotations("a");

    a.follows("its time is over");

    await().until(() -> pods.role("a").equals("standby"));
  }

  @Test
  void so_does_one_that_found_its_pod_labelled_when_it_began() throws IOException {
    pods.labelAsLeader("a", 2);
    pods.labelAsLeader("c", 2);
    PodRoles a = roles("a");
    a.leads(2, () -> true);
    await().until(() -> pods.role("c").equals("standby"));

    pods.removeAnnotations("a");
    a.follows("its time is over");

    await().until(() -> pods.role("a").equals("standby"));
  }

  /** Two pods are listed, so each second look comes between the list and the word to c. */
  @Test
  void a_dead_leader_whose_pod_changes_after_each_list_loses_the_label() throws IOException {
    pods.labelAsLeader("c", 2);
    AtomicInteger looks = new AtomicInteger();

    roles("a")
        .leads(
            3,
            () -> {
              if (looks.incrementAndGet() % 2 == 0) {
                pods.label("c", "changed", "n" + looks.get());
              }
              return true;
            });

    await().until(() -> pods.role("a").equals("leader"));
    assertThat(pods.role("c")).isEqualTo("standby");
  }

  /** As after the lease was made anew: a says to b's pod what it has said before. */
  @Test
  void a_word_that_comes_late_is_refused_also_when_a_term_comes_twice() throws IOException {
    PodRoles a = roles("a");
    PodRoles b = roles("b");
    b.follows("a leads");
    await().until(() -> pods.role("b").equals("standby"));
    a.leads(2, () -> true);
    await().until(() -> pods.role("a").equals("leader"));
    AtomicInteger looks = new AtomicInteger();

    b.leads(
        3,
        () -> {
          if (looks.incrementAndGet() == 3) {
            a.leads(2, () -> true);
            await().until(() -> pods.role("a").equals("leader"));
          }
          return looks.get() <= 3;
        });

    await().until(() -> looks.get() > 3 || pods.leaders() > 1);
    assertThat(pods.role("b")).isEqualTo("standby");
  }

  @Test
  void who_could_not_renew_the_lease_keeps_the_label_until_nobody_may_lead() throws IOException {
    PodRoles a = roles("a");
    a.leads(2, () -> true);
    await().until(() -> pods.role("a").equals("leader"));

    a.knowsOfNoLeader();
    a.follows("its time is over");

    await().until(() -> pods.why("a").equals("its time is over"));
    assertThat(pods.role("a")).isEqualTo("leader");

    a.nobodyLeads(2, _ -> true);

    await().until(() -> pods.role("a").equals("standby"));
  }

  @Test
  void a_label_that_somebody_has_changed_is_put_right() throws IOException {
    PodRoles a = roles("a");
    a.leads(2, () -> true);
    await().until(() -> pods.role("a").equals("leader"));

    pods.removeRole("a");
    await().atMost(SOON).until(() -> pods.role("a").equals("leader"));
  }

  /** Pods are listed by name: when c is put right, the others have been looked at. */
  @Test
  void a_second_leader_by_hand_loses_the_label_unless_it_is_of_a_later_term_or_of_no_election()
      throws IOException {
    PodRoles a = roles("a");
    a.leads(2, () -> true);
    await().atMost(SOON).until(() -> pods.role("a").equals("leader"));
    pods.create("alien", Map.of("role", "leader"));
    pods.labelAsLeader("b", 10);

    for (int i = 0; i < 2; i++) {
      pods.labelAsLeader("c", 2);
      a.leads(2, () -> true); // it looks now, not in ten seconds
      await().atMost(SOON).until(() -> pods.role("c").equals("standby"));
    }
    assertThat(List.of("a", "alien", "b")).map(pods::role).containsOnly("leader");
    assertThat(said).filteredOn(line -> line.contains("pod alien has role=leader")).hasSize(1);
  }

  /** kubectl debug copies the labels of a pod, and not its annotations. */
  @Test
  void a_pod_of_no_election_loses_the_label_if_the_service_selects_it() throws IOException {
    pods.create("alien", Map.of("app", "other", "role", "leader"));
    pods.create("before", Map.of("app", "web", "role", "leader"));
    pods.create("own", Map.of("app", "web"));
    PodRoles own = roles("own", ONLY_WITH);

    own.leads(2, () -> true);
    await().atMost(SOON).until(() -> pods.role("own").equals("leader"));
    assertThat(pods.role("before")).isEmpty();

    pods.create("copy", Map.of("app", "web", "role", "leader"));
    own.leads(2, () -> true); // it looks now, not in ten seconds
    await().atMost(SOON).until(() -> pods.role("copy").isEmpty());
    assertThat(pods.role("alien")).isEqualTo("leader");
  }

  /** Its Deployment may select by that label, and would make one pod after the other. */
  @Test
  void not_if_something_else_owns_it() throws IOException {
    pods.create("old", Map.of("app", "web", "role", "leader"));
    pods.patch(
        "old",
        """
        {"ownerReferences": [{"apiVersion": "apps/v1", "kind": "ReplicaSet", "name": "old", "uid": "1"}]}\
        """);
    pods.create("own", Map.of("app", "web"));

    roles("own", ONLY_WITH).leads(2, () -> true);

    await().atMost(SOON).until(() -> said.toString().contains("pod old has role=leader"));
    assertThat(pods.role("old")).isEqualTo("leader");
  }

  /** An election that this pod is in, too, cannot be about the same label; any other can. */
  @Test
  void nor_if_another_election_may_have_given_it() throws IOException {
    for (String name : List.of("copy", "shard")) {
      pods.create(name, Map.of("app", "web", "role", "leader"));
      pods.patch(name, "{\"annotations\": {\"zonekeeper.dev/lease\": \"of-" + name + "\"}}");
    }
    pods.create("own", Map.of("app", "web"));
    pods.patch("own", "{\"annotations\": {\"of-copy.zonekeeper.dev/term\": \"2\"}}");

    roles("own", ONLY_WITH).leads(2, () -> true);

    await().atMost(SOON).until(() -> pods.role("own").equals("leader"));
    assertThat(pods.role("copy")).isEmpty();
    assertThat(pods.role("shard")).isEqualTo("leader");
  }

  /** A renewal is answered after the deadline, and counts all the same. */
  @Test
  void who_was_in_doubt_for_a_moment_leaves_no_pod_out() throws IOException {
    pods.labelAsLeader("a", 2);
    AtomicInteger looks = new AtomicInteger();

    roles("b").leads(3, () -> looks.incrementAndGet() > 1);

    await().atMost(SOON).until(() -> pods.role("b").equals("leader"));
    assertThat(pods.role("a")).isEqualTo("standby");
  }

  @Test
  void who_leads_no_more_takes_the_label_from_nobody() throws IOException {
    PodRoles a = roles("a");
    a.leads(2, () -> !pods.role("a").equals("leader"));
    await().atMost(SOON).until(() -> pods.role("a").equals("leader"));
    pods.labelAsLeader("b", 2);

    AtomicInteger looks = new AtomicInteger();
    a.leads(2, () -> looks.incrementAndGet() < 0);
    await().atMost(SOON).until(() -> looks.get() > 0);
    a.follows("its time is over");
    await().atMost(SOON).until(() -> pods.role("a").equals("standby"));
    assertThat(pods.role("b")).isEqualTo("leader");
  }
}
