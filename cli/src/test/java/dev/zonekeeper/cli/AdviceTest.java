package dev.zonekeeper.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.zonekeeper.cluster.config.ClusterFile;
import dev.zonekeeper.cluster.status.MemberStatus;
import dev.zonekeeper.control.ClusterStatus;
import dev.zonekeeper.control.Loss;
import dev.zonekeeper.control.OperationFailed;
import dev.zonekeeper.control.Scaling;
import dev.zonekeeper.core.Lease;
import dev.zonekeeper.core.MemberId;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.IntFunction;
import org.junit.jupiter.api.Test;

/** What a command says in the place of doing it is about the very cluster. */
class AdviceTest {
  private static final ClusterFile.Member FIRST =
      member("demo-primary-0", 1, ClusterFile.Kind.PRIMARY);
  private static final ClusterFile.Member SECOND =
      member("demo-primary-1", 2, ClusterFile.Kind.PRIMARY);
  private static final ClusterFile.Member THIRD =
      member("demo-primary-2", 3, ClusterFile.Kind.PRIMARY);
  private static final ClusterFile.Member SECONDARY =
      member("demo-secondary-0", 4, ClusterFile.Kind.SECONDARY);
  private static final ClusterFile CLUSTER =
      new ClusterFile("demo", 2, List.of(FIRST, SECOND, THIRD, SECONDARY), List.of(), List.of());

  private static ClusterFile.Member member(String name, int host, ClusterFile.Kind kind) {
    IntFunction<InetSocketAddress> at = port -> new InetSocketAddress("192.0.2." + host, port);
    return new ClusterFile.Member(name, kind, at.apply(1), at.apply(2), at.apply(3), List.of());
  }

  private static MemberStatus having(ClusterFile.Member member, Map<String, Long> serials) {
    boolean isPrimary = member.kind() == ClusterFile.Kind.PRIMARY;
    return having(
        member, isPrimary ? MemberStatus.STANDBY : MemberStatus.SECONDARY, serials, Map.of());
  }

  private static MemberStatus having(
      ClusterFile.Member member,
      String role,
      Map<String, Long> serials,
      Map<String, String> notServed) {
    return having(member, role, serials, notServed, Map.of());
  }

  private static MemberStatus having(
      ClusterFile.Member member,
      String role,
      Map<String, Long> serials,
      Map<String, String> notServed,
      Map<String, List<String>> lastHeldBy) {
    return new MemberStatus(
        member,
        role,
        true,
        OptionalLong.empty(),
        OptionalLong.empty(),
        "",
        "this-disk",
        1,
        null,
        List.of(),
        2,
        serials,
        notServed,
        lastHeldBy,
        Map.of(),
        null,
        List.of(),
        0L);
  }

  private static MemberStatus silent(ClusterFile.Member member) {
    return MemberStatus.silent(member, OptionalLong.empty(), OptionalLong.empty(), "");
  }

  private static String lossAtFirst(Set<MemberId> inSync, MemberStatus... members) {
    return Loss.inWords(status(inSync, members), FIRST.name());
  }

  private static ClusterStatus status(Set<MemberId> inSync, MemberStatus... members) {
    return status(Optional.empty(), inSync, members);
  }

  private static ClusterStatus status(
      Optional<String> holder, Set<MemberId> inSync, MemberStatus... members) {
    Lease lease =
        new Lease(
            holder, 1, 1, Instant.EPOCH, Duration.ofSeconds(5), inSync, Set.of(), Optional.empty());
    return new ClusterStatus(CLUSTER, Optional.empty(), Optional.of(lease), List.of(members));
  }

  @Test
  void a_holder_of_the_lease_that_runs_and_is_silent_is_not_said_to_be_gone() {
    Optional<String> holder = Optional.of(FIRST.name());
    Set<MemberId> inSync = Set.of(new MemberId(FIRST.name(), "this-disk"));
    MemberStatus busy =
        MemberStatus.silent(FIRST, OptionalLong.of(7), OptionalLong.of(8), "it does not answer");

    assertThat(status(holder, inSync, busy).whyNoLeader())
        .isEqualTo("demo-primary-0 holds the lease, but it does not answer");
    assertThat(status(holder, inSync, silent(FIRST)).whyNoLeader()).isEqualTo("nobody leads now");
  }

  @Test
  void who_waits_for_a_member_that_is_taken_out_is_told_so() {
    assertThatThrownBy(() -> status(Set.of(), silent(FIRST)).missingAt("demo-primary-3"))
        .isInstanceOf(OperationFailed.class)
        .hasMessage("demo-primary-3 was taken out of the cluster file meanwhile");
  }

  @Test
  void a_standby_that_the_file_has_made_a_secondary_is_to_be_restarted() throws OperationFailed {
    MemberStatus former = having(SECONDARY, MemberStatus.STANDBY, Map.of(), Map.of());

    assertThat(status(Set.of(), former).missingAt(former.name()).orElseThrow())
        .contains("restart it");
  }

  @Test
  void a_cluster_that_grows_is_not_said_to_keep_more_copies_than_it_does() {
    ClusterStatus grown = status(Set.of(), having(FIRST, Map.of()));
    var alone = grown.lease().map(lease -> lease.withPrimaries(Set.of(FIRST.name())));

    assertThat(
            StatusTable.render(
                new ClusterStatus(CLUSTER, Optional.empty(), alone, grown.members())))
        .contains("ONLY 1 needed, not 2");
    assertThat(StatusTable.render(grown)).contains("at least 2 needed");
  }

  @Test
  void who_has_another_disk_than_the_lease_names_is_not_shown_as_in_sync() {
    String table =
        StatusTable.render(
            status(
                Set.of(
                    new MemberId(FIRST.name(), "this-disk"),
                    new MemberId(SECOND.name(), "this-disk"),
                    new MemberId(THIRD.name(), "another")),
                having(FIRST, Map.of()),
                silent(SECOND),
                having(THIRD, Map.of())));

    assertThat(table)
        .contains("in sync: demo-primary-0 demo-primary-1 (at least")
        .containsPattern("demo-primary-1 +standby +NO +yes ")
        .containsPattern("demo-primary-2 +standby +yes +NO ");
  }

  @Test
  void a_standby_that_lacks_a_zone_is_not_said_to_wait_for_a_leader_that_has_it() {
    Optional<String> holder = Optional.of(FIRST.name());
    Set<MemberId> inSync = Set.of(new MemberId(FIRST.name(), "this-disk"));
    MemberStatus lacking = having(SECOND, MemberStatus.STANDBY, Map.of(), Map.of("a.test", "why"));
    MemberStatus with = having(FIRST, MemberStatus.LEADER, Map.of("a.test", 1L), Map.of());
    MemberStatus without = having(FIRST, MemberStatus.LEADER, Map.of(), Map.of());

    assertThat(status(holder, inSync, with, lacking).damaged())
        .singleElement()
        .asString()
        .startsWith("demo-primary-1 cannot serve a.test: why. It keeps asking the leader");
    assertThat(status(holder, inSync, without, lacking).damaged())
        .singleElement()
        .asString()
        .endsWith("once that serves it");
  }

  @Test
  void another_incarnation_of_who_held_a_zone_last_is_not_counted_on() {
    List<String> holders = List.of("demo-primary-1/before", "demo-primary-2/this-disk");
    ClusterStatus status =
        status(
            Optional.of(FIRST.name()),
            Set.of(),
            having(
                FIRST,
                MemberStatus.LEADER,
                Map.of(),
                Map.of("a.test", "why"),
                Map.of("a.test", holders)),
            having(SECOND, Map.of("a.test", 1L)),
            having(THIRD, Map.of()));

    assertThat(status.damaged().getFirst()).contains("demo-primary-1 had its last state");
    assertThat(status.zoneLastHeldBy(THIRD.name())).contains("a.test");
  }

  @Test
  void who_held_a_zone_last_is_named_also_when_the_cluster_file_has_it_no_more() {
    MemberStatus leader =
        having(
            FIRST,
            MemberStatus.LEADER,
            Map.of(),
            Map.of("a.test", "why"),
            Map.of("a.test", List.of("forgotten/a-disk")));

    assertThat(status(Optional.of(FIRST.name()), Set.of(), leader).damaged().getFirst())
        .contains("forgotten may have it");
  }

  @Test
  void a_forced_failover_names_who_has_more_and_who_cannot_tell() {
    String loss =
        lossAtFirst(
            Set.of(new MemberId(SECOND.name(), "this-disk"), new MemberId(THIRD.name(), "another")),
            having(FIRST, Map.of("behind", 4_294_967_295L, "ahead", 9L, "same", 3L)),
            silent(SECOND),
            having(THIRD, Map.of()),
            having(SECONDARY, Map.of("behind", 2L, "ahead", 8L, "same", 3L, "new", 1L)));

    assertThat(loss.split("; "))
        .containsExactly(
            "demo-primary-1 had all that was acknowledged since demo-primary-0 was last in sync, and does not say what that is",
            "demo-primary-2 had all that was acknowledged since demo-primary-0 was last in sync, and has lost its data",
            "demo-secondary-0 has behind up to serial 2 (demo-primary-0 has 4294967295), new up to serial 1 (demo-primary-0 has none)");
  }

  @Test
  void it_does_not_take_a_later_epoch_for_more_where_the_cluster_may_have_gone_two_ways() {
    assertThat(
            lossAtFirst(
                Set.of(new MemberId(SECOND.name(), "this-disk")),
                having(FIRST, Map.of("a.test", 10L << 16)),
                having(SECOND, Map.of("a.test", (6L << 16) + 230))))
        .startsWith("demo-primary-1 may have gone on without knowing of demo-primary-0");
  }

  @Test
  void it_names_one_that_is_in_sync_and_missing_from_the_cluster_file() {
    assertThat(lossAtFirst(Set.of(new MemberId("forgotten", "a-disk")), having(FIRST, Map.of())))
        .startsWith("forgotten had all that was acknowledged");
  }

  @Test
  void who_is_in_sync_itself_loses_nothing_with_one_that_is_down() {
    assertThat(
            lossAtFirst(
                Set.of(
                    new MemberId(FIRST.name(), "this-disk"),
                    new MemberId(SECOND.name(), "this-disk")),
                having(FIRST, Map.of("same", 3L)),
                silent(SECOND)))
        .isEqualTo("no member is known to have more than demo-primary-0");
  }

  @Test
  void on_kubernetes_a_member_comes_and_goes_by_a_number() {
    assertThat(Scaling.toAdd(CLUSTER, ClusterFile.Kind.SECONDARY))
        .contains("set secondaries.replicas to 2", "spec.secondary.replicas of Bind9Cluster demo");
    assertThat(Scaling.toRemove(CLUSTER, THIRD))
        .contains("set primaries.replicas to 2")
        .doesNotContain("delete");
    assertThat(Scaling.toRemove(CLUSTER, FIRST))
        .contains("takes away demo-primary-2", "kubectl delete pvc data-demo-primary-0");
    assertThat(Scaling.toRemove(CLUSTER.withMinInSync(3), THIRD)).contains("updates need 3");
  }
}
