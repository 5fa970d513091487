package dev.zonekeeper.agent.follow;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.zonekeeper.agent.elect.LeaseFollower;
import dev.zonekeeper.agent.home.MemberHome;
import dev.zonekeeper.cluster.catalog.ZoneSpec;
import dev.zonekeeper.core.Lineage;
import dev.zonekeeper.core.MemberId;
import dev.zonekeeper.dns.Confirmation;
import dev.zonekeeper.dns.Sender;
import java.io.IOException;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.xbill.DNS.Name;

/** A secondary whose zones are of another way with the same epochs gets them anew. */
final class ProvenanceTest {
  private static final Name ZONE = ZoneSpec.CATALOG;
  private static final long SERIAL = 100;
  private static final Lineage OURS = Lineage.parse("1.9/a/aa/4");
  private static final Lineage THEIRS = Lineage.parse("1.5/c/cc/3,3.7/a/ab/4");

  @TempDir private Path folder;
  private final FakeZones named = new FakeZones();
  private final AtomicInteger newCatalogs = new AtomicInteger();
  private MemberHome home;
  private Resync resync;
  private Follower follower;
  private Provenance provenance;

  @BeforeEach
  void open() throws Exception {
    named.serial = OptionalLong.of(SERIAL);
    home = MemberHome.open("secondary-0", folder, new SecureRandom());
    start(Lineage.UNKNOWN);
  }

  @AfterEach
  void close() throws IOException {
    home.close();
  }

  private void start(Lineage asPrimary) throws Exception {
    resync = new Resync(home.markers(), named, () -> {}, _ -> {});
    follower =
        new Follower(
            new LeaseFollower(_ -> {}),
            named,
            resync,
            () -> new Sender("secondary-0", "x"),
            Duration.ofSeconds(30),
            Optional.empty(),
            _ -> false);
    follower.zones(Map.of(ZONE, ZoneSpec.FIRST));
    provenance =
        new Provenance(
            folder.resolve("lineage"),
            asPrimary,
            follower,
            resync,
            named,
            newCatalogs::incrementAndGet);
  }

  private void follow(Lineage... lineages) throws Exception {
    for (Lineage lineage : lineages) {
      provenance.follow(lineage);
    }
  }

  private void end(Resync.Transfer transfer, boolean isWhole) throws Exception {
    transfer.passed();
    if (isWhole) {
      transfer.wasWhole();
    }
    transfer.ended();
    await().until(() -> !resync.isUnderWay(ZONE));
    follow(THEIRS);
  }

  private Confirmation confirm(long serial) throws InterruptedException {
    return follower.confirm(new ChangesToHold(ZONE).bare(4, serial));
  }

  @Test
  void nothing_is_transferred_on_one_way_nor_after_a_forced_failover_on_it() throws Exception {
    follow(
        Lineage.UNKNOWN,
        OURS,
        Lineage.parse("1.9/a/aa/4-7+3,7.2/b/bb/8"),
        Lineage.forced(new MemberId("c", "cc"), 108),
        Lineage.parse("1.9/a/aa/4,0.0/c/cc/108,108.1/c/cc/111"));

    assertThat(named.retransfers).hasValue(0);
    assertThat(confirm(SERIAL).verdict()).isEqualTo(Confirmation.Verdict.DURABLE);
  }

  @Test
  void an_older_lease_and_a_restart_between_the_two_ways_hide_nothing() throws Exception {
    follow(OURS, Lineage.UNKNOWN, Lineage.parse("1.5/c/cc/3"));
    start(Lineage.UNKNOWN);

    follow(THEIRS);

    assertThat(named.retransfers).hasValue(1);
    assertThat(confirm(SERIAL).verdict()).isEqualTo(Confirmation.Verdict.NOT_YET);
  }

  @Test
  void a_former_primary_goes_by_the_lease_that_it_has_kept() throws Exception {
    start(OURS);

    follow(THEIRS);

    assertThat(follower.doubted()).containsExactly(ZONE);
  }

  @Test
  void a_transfer_that_began_before_or_broke_off_does_not_count_and_a_restart_goes_on()
      throws Exception {
    follow(OURS);
    Resync.Transfer before = resync.begin(ZONE);
    follow(THEIRS);

    end(before, true);
    end(resync.begin(ZONE), false);
    start(Lineage.UNKNOWN);

    assertThat(follower.doubted()).containsExactly(ZONE);
  }

  @Test
  void a_whole_one_ends_the_doubt_and_the_serial_is_asked_anew() throws Exception {
    follow(OURS);
    confirm(SERIAL);
    follow(THEIRS);
    named.serial = OptionalLong.of(SERIAL - 1);

    end(resync.begin(ZONE), true);

    assertThat(confirm(SERIAL - 1).serial()).isEqualTo(SERIAL - 1);
    assertThat(newCatalogs).hasValue(1);
    follow(THEIRS);
    start(Lineage.UNKNOWN);
    assertThat(follower.doubted()).isEmpty();
  }
}
