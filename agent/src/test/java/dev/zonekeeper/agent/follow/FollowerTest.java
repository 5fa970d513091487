package dev.zonekeeper.agent.follow;

import static org.assertj.core.api.Assertions.assertThat;

import dev.zonekeeper.agent.changes.ChangeLog;
import dev.zonekeeper.agent.elect.LeaseFollower;
import dev.zonekeeper.agent.home.MemberHome;
import dev.zonekeeper.dns.Sender;
import java.io.IOException;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.xbill.DNS.Name;

/** A member begins with a change in its log that named lacks, of a zone that it has as gone. */
class FollowerTest {
  private static final Name ZONE = Name.fromConstantString("example.com.");
  private static final long SERIAL = 65_536;

  @TempDir private Path folder;

  private final FakeZones named = new FakeZones();
  private final ChangesToHold changes = new ChangesToHold(ZONE);
  private final List<Name> lost = new ArrayList<>();
  private MemberHome home;
  private ChangeLog log;
  private Follower follower;

  @BeforeEach
  void begin() throws Exception {
    try (ChangeLog before = open()) {
      before.force(before.write(1, changes.step(SERIAL, SERIAL + 1)).orElseThrow());
    }
    named.serial = OptionalLong.of(SERIAL);
    named.hasData = true;
    home = MemberHome.open("primary-0", folder, new SecureRandom());
    log = open();
    follower =
        new Follower(
            new LeaseFollower(_ -> {}),
            named,
            new Resync(home.markers(), named, () -> {}, _ -> {}),
            () -> new Sender("primary-0", "x"),
            Duration.ofSeconds(1),
            Optional.of(log),
            lost::add);
    follower.hasBegun(Map.of(ZONE, "1"));
  }

  private ChangeLog open() throws IOException {
    return ChangeLog.open(folder.resolve("changes"), folder.resolve("journals"));
  }

  @AfterEach
  void close() throws Exception {
    follower.zones(Map.of()); // so that nobody pulls any more
    log.close();
    home.close();
  }

  @Test
  void it_has_the_change_when_the_next_leader_serves_the_zone() throws Exception {
    serve("1");

    assertThat(follower.changesFrom(ZONE, SERIAL)).isEqualTo(changes.steps(SERIAL, SERIAL + 1));
  }

  @Test
  void another_zone_of_that_name_has_nothing_of_it() throws Exception {
    serve("2");

    assertThat(follower.changesFrom(ZONE, SERIAL)).isEmpty();
    try (ChangeLog again = open()) {
      assertThat(again.found()).isEmpty();
    }
  }

  @Test
  void a_zone_that_goes_before_named_has_pulled_it_is_no_loss() throws Exception {
    serve("1");

    follower.zones(Map.of());
    serve("1");

    assertThat(lost).isEmpty();
    assertThat(follower.changesFrom(ZONE, SERIAL)).isEqualTo(changes.steps(SERIAL, SERIAL + 1));
  }

  @Test
  void what_was_kept_of_it_ends_when_it_leaves_the_catalog() throws Exception {
    serve("1");
    follower.zones(Map.of());

    follower.catalogHas(Map.of());

    try (ChangeLog again = open()) {
      assertThat(again.found()).isEmpty();
    }
  }

  @Test
  void who_is_to_lead_does_without_a_zone_that_named_refuses() throws Exception {
    serve("1");
    giveNamedTheChange(10);

    assertThat(follower.lead(Duration.ofSeconds(5), () -> true)).isTrue();

    assertThat(follower.refused()).containsExactly(ZONE);
    assertThat(follower.damaged()).containsExactly(ZONE);
  }

  @Test
  void but_not_if_named_takes_it_by_then() throws Exception {
    serve("1");
    giveNamedTheChange(10);
    BooleanSupplier takesItWhileItIsWaitedFor =
        () -> {
          named.serial = OptionalLong.of(SERIAL + 1);
          return true;
        };

    assertThat(follower.lead(Duration.ofSeconds(5), takesItWhileItIsWaitedFor)).isTrue();

    assertThat(follower.damaged()).isEmpty();
  }

  @Test
  void a_few_transfers_that_fail_are_waited_out() throws Exception {
    serve("1");
    giveNamedTheChange(9);

    assertThat(follower.lead(Duration.ofMillis(100), () -> true)).isFalse();
    assertThat(follower.refused()).isEmpty();
  }

  @Test
  void what_named_refuses_stays_in_the_log_until_it_takes_it() throws Exception {
    serve("1");
    giveNamedTheChange(10);

    assertThat(follower.pulledAll(Duration.ofMillis(100))).isFalse();
    follower.zones(Map.of());
    serve("1");
    giveNamedTheChange(10);
    named.serial = OptionalLong.of(SERIAL + 1);

    assertThat(follower.pulledAll(Duration.ofSeconds(30))).isTrue();
    assertThat(follower.refused()).isEmpty();
  }

  private void giveNamedTheChange(int times) {
    for (int i = 0; i < times; i++) {
      assertThat(follower.changesFrom(ZONE, SERIAL)).isNotEmpty();
    }
  }

  private void serve(String id) throws InterruptedException {
    follower.catalogHas(Map.of(ZONE, id));
    follower.zones(Map.of(ZONE, id));
  }
}
