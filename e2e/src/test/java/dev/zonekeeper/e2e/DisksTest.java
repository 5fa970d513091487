package dev.zonekeeper.e2e;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.ObjectMapper;
import dev.zonekeeper.agent.home.Inventory;
import dev.zonekeeper.cluster.lease.LeaseJson;
import dev.zonekeeper.core.Lease;
import dev.zonekeeper.e2e.LocalCluster.Signal;
import dev.zonekeeper.e2e.LocalCluster.What;
import dev.zonekeeper.lab.ClusterStatus;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** Disks that are thrown away, and disks that are full. */
final class DisksTest {
  private static final int SOME = 50;

  @RegisterExtension static final ClusterExtension EXTENSION = ClusterExtension.shared();

  @Test
  void a_standbys_disk_thrown_away() {
    LocalCluster cluster = EXTENSION.cluster();
    thrownAway(cluster, cluster.awaitLeader().standbys().getFirst());
  }

  @Test
  void the_leaders_disk_thrown_away() {
    LocalCluster cluster = EXTENSION.cluster();
    thrownAway(cluster, cluster.leader());
  }

  private static void thrownAway(LocalCluster cluster, String member) {
    try (Writers writers = Writers.at(cluster)) {
      writers.awaitMore(SOME);

      cluster.kill(member, What.BOTH, Signal.KILL);
      cluster.wipe(member);
      writers.awaitMore(SOME);
      assertThat(cluster.leader()).as("leader after %s lost its disk", member).isNotEqualTo(member);

      cluster.start(member);
      cluster.awaitStatus("all are in sync again", s -> s.inSync().size() == 3);
      writers.awaitMore(SOME);
      writers.stopAndCheck(cluster);
    }
  }

  /** named loads what is left, and says nothing. */
  @Test
  void the_last_leaders_journals_lost_while_all_are_down() throws IOException {
    LocalCluster cluster = EXTENSION.cluster();
    String leader = cluster.leader();
    Path data = cluster.dir().resolve("members").resolve(leader).resolve("data");
    try (Writers writers = Writers.at(cluster)) {
      writers.awaitMore(SOME);
      await("it is known that the zone has a journal")
          .until(() -> !found(data.resolve("journals"), "example.com*").isEmpty());
      writers.awaitMore(SOME);
      cluster
          .awaitLeader()
          .standbys()
          .forEach(other -> cluster.kill(other, What.BOTH, Signal.KILL));
      cluster.kill(leader, What.BOTH, Signal.KILL);

      for (String folder : List.of("dyn", "journals")) { // as find -name '*.jnl' -delete does it
        for (Path journal : found(data.resolve(folder), "*.jnl")) {
          Files.delete(journal);
        }
      }
      cluster.upAgain();

      cluster.awaitStatus("all are in sync again", s -> s.inSync().size() == 3);
      writers.awaitMore(SOME);
      writers.stopAndCheck(cluster);
    }
  }

  /** What a standby has confirmed last is nowhere else on its disk. */
  @Test
  @Tag("slow")
  void a_standbys_change_log_lost_while_all_are_down() throws IOException {
    LocalCluster cluster = EXTENSION.cluster();
    String leader = cluster.leader();
    List<String> standbys = cluster.awaitLeader().standbys();
    String damaged = standbys.getFirst();
    try (Writers writers = Writers.at(cluster)) {
      writers.awaitMore(SOME);
      cluster.kill(damaged, What.NAMED, Signal.STOP);
      writers.awaitMore(5);
      standbys.forEach(member -> cluster.kill(member, What.BOTH, Signal.KILL));
      cluster.kill(leader, What.BOTH, Signal.KILL);

      for (Path segment : found(cluster.folder(damaged).resolve("data/changes"), "*")) {
        Files.delete(segment);
      }
      cluster.start(damaged);
      await("it leads, or leaves that to others")
          .until(() ->
              damaged.equals(cluster.status().leader())
                  || !cluster.logs().mentions(damaged, "its change log").isEmpty());
      cluster.upAgain();

      cluster.awaitStatus("all are in sync again", s -> s.inSync().size() == 3);
      writers.awaitMore(SOME);
      writers.stopAndCheck(cluster);
    }
  }

  /** As from a snapshot of its volume: nothing in the folder tells that it is old. */
  @Test
  void an_old_copy_of_the_last_leaders_disk_put_back() throws IOException {
    putBack((copy, data) -> {
      Folders.delete(data);
      Files.move(copy, data);
    });
  }

  @Test
  @Tag("slow")
  void an_old_copy_of_one_zones_files_put_back_at_the_last_leader() throws IOException {
    putBack((copy, data) -> {
      for (Path file : found(copy.resolve("dyn"), "example.com*")) {
        Files.copy(file, data.resolve(copy.relativize(file)), StandardCopyOption.REPLACE_EXISTING);
      }
      Folders.delete(copy);
    });
  }

  /** Its epoch is the higher one, and its zone has the same name. */
  @Test
  @Tag("slow")
  void a_disk_of_an_earlier_cluster_of_the_same_name_stays_out(@TempDir Path folder)
      throws IOException {
    LocalCluster cluster = EXTENSION.cluster();
    String member = cluster.awaitLeader().standbys().getFirst();
    Path left = folder.resolve("left");
    try (LocalCluster earlier = LocalCluster.up("--secondaries", "0")) {
      while (earlier.awaitWhole().epoch() <= cluster.status().epoch()) {
        String to = earlier.awaitLeader().standbys().getFirst();
        earlier.zonekeeper("failover", "--force", "--accept-data-loss", "--to", to).expect(0);
      }
      earlier.down();
      Files.move(earlier.folder(member).resolve("data"), left);
    }
    try (Writers writers = Writers.at(cluster)) {
      writers.awaitMore(SOME);
      cluster.kill(member, What.BOTH, Signal.KILL);
      Path data = cluster.folder(member).resolve("data");
      Folders.delete(data);
      Files.move(left, data);

      cluster.start(member);

      cluster.awaitStatus(
          "it says why it stays out", s -> s.member(member).why().contains("of another cluster"));
      writers.awaitMore(SOME);
      cluster.zonekeeper("switchover").expect(0);
      writers.awaitMore(SOME);
      cluster.kill(member, What.BOTH, Signal.KILL);
      cluster.wipe(member);
      cluster.start(member);
      cluster.awaitStatus("all are in sync again", s -> s.inSync().size() == 3);
      writers.stopAndCheck(cluster);
    }
  }

  private interface Restore {
    void run(Path copy, Path data) throws IOException;
  }

  private static void putBack(Restore restore) throws IOException {
    LocalCluster cluster = EXTENSION.cluster();
    String leader = cluster.leader();
    Path data = cluster.folder(leader).resolve("data");
    Path copy = data.resolveSibling("copy");
    try (Writers writers = Writers.at(cluster)) {
      await("no file has gone while it was copied")
          .until(() -> Program.of("cp", "-aT", data.toString(), copy.toString()).run().exit() == 0);
      writers.awaitMore(SOME);
      long taken = Inventory.read(data.resolve("inventory.json")).number();
      await("the lease knows of an inventory with these updates")
          .atMost(LocalCluster.HEALING)
          .until(() -> witnessed(cluster, leader) > taken + 1);
      cluster.status().primaries().forEach(one -> cluster.kill(one.name(), What.BOTH, Signal.KILL));

      restore.run(copy, data);
      cluster.start(leader);
      cluster.awaitStatus(
          "it leads, or knows that it must not",
          s ->
              leader.equals(s.leader())
                  || s.member(leader).why().contains("not in the in-sync set"));
      cluster.upAgain();

      writers.awaitMore(SOME);
      writers.stopAndCheck(cluster);
    }
  }

  private static long witnessed(LocalCluster cluster, String member) throws IOException {
    Lease lease = LeaseJson.fromJson(new ObjectMapper().readTree(cluster.leaseFile().toFile()));
    return lease.inSync().stream()
        .filter(id -> id.name().equals(member))
        .mapToLong(id -> lease.inventories().getOrDefault(id, 0L))
        .sum();
  }

  private static List<Path> found(Path folder, String pattern) throws IOException {
    List<Path> files = new ArrayList<>();
    if (Files.isDirectory(folder)) {
      try (DirectoryStream<Path> all = Files.newDirectoryStream(folder, pattern)) {
        all.forEach(files::add);
      }
    }
    return files;
  }

  /** Of the two for an update the second: the journal has it then, and named's memory has not. */
  @Test
  void an_fsync_that_fails_at_the_leader(@TempDir Path folder) throws IOException {
    LocalCluster cluster = EXTENSION.cluster();
    ClusterStatus before = cluster.awaitLeader();
    ClusterStatus.Member leader = before.member(before.leader());
    UpdateKey key = UpdateKey.read(Path.of(before.keyFile()));
    AtomicInteger sent = new AtomicInteger();
    Supplier<byte[]> update =
        () -> Updates.add(key, "eio" + sent.incrementAndGet() + ".example.com", "192.0.2.1");

    try (Daemon _ = Daemon.failingSyncs(folder, leader.namedPid())) {
      await("one has failed")
          .atMost(LocalCluster.HEALING)
          .until(() -> {
            Updates.sendOverTcp(leader.dnsAddress(), update.get());
            return !cluster.logs().mentions(leader.name(), ".jnl: fsync: ").isEmpty();
          });
    }

    Updates.sendUntilTaken(leader.dnsAddress(), update);
    cluster.awaitWhole();
    try (Writers writers = Writers.at(cluster)) {
      writers.awaitMore(SOME);
      writers.stopAndCheck(cluster);
    }
  }

  /** Who writes to a pipe that nobody reads waits as for a volume that is away. */
  @Test
  void the_leaders_disk_hangs() throws IOException {
    LocalCluster cluster = EXTENSION.cluster();
    String member = cluster.leader();
    Path looksAt = cluster.folder(member).resolve("data/room");
    try (Writers writers = Writers.at(cluster)) {
      await().until(() -> Program.of("mkfifo", looksAt.toString()).run().exit() == 0);
      try {
        cluster.awaitStatus(
            "another one leads", s -> s.leader() != null && !s.leader().equals(member));
        writers.awaitMore(SOME);
      } finally {
        try (RandomAccessFile _ = new RandomAccessFile(looksAt.toFile(), "rw")) {
          Files.delete(looksAt);
        }
      }

      cluster.awaitStatus("all are in sync again", s -> s.inSync().size() == 3);
      writers.stopAndCheck(cluster);
    }
  }

  @Test
  @Tag("slow")
  void a_standbys_disk_full_and_free_again() {
    LocalCluster cluster = EXTENSION.cluster();
    String member = cluster.awaitLeader().standbys().getLast();
    try (SmallDisk disk = SmallDisk.under(cluster, member)) {
      filled(cluster, member, disk, disk::fill);
    }
  }

  @Test
  void the_leaders_disk_full_and_free_again() {
    LocalCluster cluster = EXTENSION.cluster();
    String member = cluster.awaitLeader().standbys().getFirst();
    try (SmallDisk disk = SmallDisk.under(cluster, member)) {
      for (Runnable fill : List.<Runnable>of(disk::fill, disk::useUpFiles)) {
        cluster.zonekeeper("switchover", "--to", member).expect(0);
        cluster.awaitWhole();
        filled(cluster, member, disk, fill);
      }
    }
  }

  @Test
  @Tag("slow")
  void a_zone_that_is_made_and_removed_again_and_again_fills_no_disk(@TempDir Path folder)
      throws IOException {
    LocalCluster cluster = EXTENSION.cluster();
    String member = cluster.awaitLeader().standbys().getFirst();
    StringBuilder twoMegabytes = new StringBuilder("$TTL 60\n@ SOA ns.other. host 1 1h 1m 1w 60\n");
    twoMegabytes.append("@ NS ns.other.\n");
    for (int i = 0; i < 1_150; i++) {
      twoMegabytes.append("n%d TXT%s\n".formatted(i, (" " + "x".repeat(250)).repeat(7)));
    }
    Path seed = Files.writeString(folder.resolve("filler.zone"), twoMegabytes);
    try (SmallDisk disk = SmallDisk.under(cluster, member)) {
      disk.fillAllBut(12 << 20);
      cluster.zonekeeper("zone add", "mistake.example").expect(0);
      cluster.zonekeeper("zone remove", "mistake.example").expect(0);

      for (int round = 0; round < 7; round++) {
        cluster.zonekeeper("zone add", "filler.example", "--file", seed.toString()).expect(0);
        cluster.awaitWhole();
        cluster.zonekeeper("zone remove", "filler.example").expect(0);
      }

      cluster.awaitWhole();
      assertThat(cluster.agent(member).data().resolve("quarantine").toFile().list())
          .anyMatch(name -> name.contains("mistake.example"))
          .filteredOn(name -> name.contains("filler.example"))
          .hasSizeBetween(1, 5);
      disk.free();
    }
  }

  private static void filled(LocalCluster cluster, String member, SmallDisk disk, Runnable fill) {
    try (Writers writers = Writers.at(cluster)) {
      writers.awaitMore(SOME);

      fill.run();
      cluster.awaitStatus(
          "the member with the full disk neither leads nor is waited for",
          s -> {
            disk.stayFull();
            return s.leader() != null && !s.leader().equals(member) && !s.inSync().contains(member);
          });
      writers.awaitMore(SOME);

      disk.free();
      cluster.awaitStatus("all are in sync again", s -> s.inSync().size() == 3);
      writers.awaitMore(SOME);
      writers.stopAndCheck(cluster);
    }
  }
}
