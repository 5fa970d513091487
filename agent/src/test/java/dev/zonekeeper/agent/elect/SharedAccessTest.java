package dev.zonekeeper.agent.elect;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.zonekeeper.cluster.lease.FileLeaseStore;
import dev.zonekeeper.cluster.lease.LeaseStore;
import dev.zonekeeper.core.Lease;
import dev.zonekeeper.core.MemberId;
import dev.zonekeeper.dns.net.NotSentException;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The store knows "new", and neither the leader nor "old". */
class SharedAccessTest {
  @TempDir private Path folder;

  private LeaseStore store;
  private IOException failure = new LeaseStore.UnknownCaller(new IOException("401"));
  private List<String> helpers = List.of("down", "old", "new");
  private boolean losesAnswersToWrites;
  private final List<String> asked = new ArrayList<>();
  private final LeaseStore leader = new SharedAccess(new Refusing(), () -> helpers, this::send);

  @BeforeEach
  void open() throws IOException {
    store = new FileLeaseStore(folder.resolve("lease.json"));
  }

  @AfterEach
  void close() throws IOException {
    store.close();
  }

  @Test
  void a_leader_makes_reads_and_changes_the_lease_by_the_member_that_can() throws IOException {
    assertThat(leader.read()).isEmpty();
    LeaseStore.Versioned first = applied(Optional.empty(), lease("leader", 1));
    LeaseStore.Versioned second = applied(Optional.of(first.version()), lease("leader", 2));

    assertThat(store.read()).contains(second).isEqualTo(leader.read());
    assertThat(second.lease()).isEqualTo(lease("leader", 2));
    assertThat(asked).containsOnlyOnce("old");
  }

  @Test
  void it_is_a_compare_and_swap_all_the_same() throws IOException {
    LeaseStore.Versioned first = applied(Optional.empty(), lease("leader", 1));
    store.compareAndSet(Optional.of(first.version()), lease("new", 2));

    assertThat(leader.compareAndSet(Optional.of(first.version()), lease("leader", 2)))
        .isEqualTo(new LeaseStore.Conflict(store.read()));
    assertThat(leader.compareAndSet(Optional.empty(), lease("leader", 2)))
        .isEqualTo(new LeaseStore.Conflict(store.read()));
    assertThat(store.read().orElseThrow().lease().holder()).contains("new");
  }

  @Test
  void a_write_without_an_answer_has_an_unknown_outcome() {
    helpers = List.of("new", "old");
    losesAnswersToWrites = true;

    assertThatThrownBy(() -> leader.compareAndSet(Optional.empty(), lease("leader", 1)))
        .isInstanceOf(IOException.class)
        .isNotInstanceOf(LeaseStore.UnknownCaller.class);
    assertThat(asked).containsExactly("new");
  }

  @Test
  void who_does_not_answer_is_asked_last_the_next_time() {
    helpers = List.of("silent", "new");

    assertThatThrownBy(leader::read).hasMessage("no answer");
    assertThatCode(leader::read).doesNotThrowAnyException();
  }

  @Test
  void who_writes_for_the_leader_asks_for_the_lead_when_it_is_in_sync() throws IOException {
    MemberId self = new MemberId("new", "1");
    SharedAccess helper = new SharedAccess(store, List::of, this::send);

    helper.askForTheLead(self, helper.run(Errands.write(Optional.empty(), lease("leader", 1))));
    LeaseStore.Versioned first = store.read().orElseThrow();
    assertThat(first.lease().handoverTo()).isEmpty();

    Lease with = lease("leader", 2).withInSync(Set.of(new MemberId("leader", "1"), self));
    helper.askForTheLead(self, helper.run(Errands.write(Optional.of(first.version()), with)));
    assertThat(store.read().orElseThrow().lease())
        .isEqualTo(with.withHandoverTo(Optional.of("new")));
  }

  @Test
  void nobody_is_asked_when_the_store_is_only_away() {
    failure = new IOException("no answer");

    assertThatThrownBy(leader::read).isSameAs(failure);
    assertThatThrownBy(() -> leader.compareAndSet(Optional.empty(), lease("leader", 1)))
        .isSameAs(failure);
    assertThat(asked).isEmpty();
  }

  @Test
  void where_nobody_has_rights_the_refusal_stands() {
    helpers = List.of("down", "old");

    assertThatThrownBy(() -> leader.compareAndSet(Optional.empty(), lease("leader", 1)))
        .isSameAs(failure);
  }

  private LeaseStore.Versioned applied(Optional<String> version, Lease next) throws IOException {
    return ((LeaseStore.Applied) leader.compareAndSet(version, next)).now();
  }

  private Map<String, String> send(String member, Map<String, String> errand) throws IOException {
    asked.add(member);
    LeaseStore its =
        switch (member) {
          case "down" -> throw new NotSentException("no connection");
          case "silent" -> throw new IOException("no answer");
          case "old" -> new Refusing();
          default -> store;
        };
    Map<String, String> answer = new SharedAccess(its, List::of, this::send).run(errand);
    return losesAnswersToWrites ? Map.of() : answer;
  }

  private static Lease lease(String holder, long revision) {
    return new Lease(
        Optional.of(holder),
        1,
        revision,
        Instant.EPOCH,
        Duration.ofSeconds(5),
        Set.of(new MemberId(holder, "1")),
        Optional.empty());
  }

  private final class Refusing implements LeaseStore {
    @Override
    public Optional<Versioned> read() throws IOException {
      throw failure;
    }

    @Override
    public CasResult compareAndSet(Optional<String> expectedVersion, Lease next)
        throws IOException {
      throw failure;
    }

    @Override
    public void awaitChange(Duration atMost) {}
  }
}
