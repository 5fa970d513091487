package dev.zonekeeper.e2e;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.zonekeeper.e2e.LocalCluster.Signal;
import dev.zonekeeper.e2e.LocalCluster.What;
import dev.zonekeeper.lab.ClusterStatus;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.xbill.DNS.Message;
import org.xbill.DNS.Section;

/** Zones whose files some members, or all, cannot read or write. */
final class DamagedZonesTest extends WithAZoneOfItsOwn {
  /** named gives up the right of root to write all the same. */
  private static final Set<PosixFilePermission> READ_ONLY =
      PosixFilePermissions.fromString("r--r-----");

  /** named reads its files again when its role changes. */
  @ParameterizedTest(name = "older ones in their place: {0}")
  @ValueSource(booleans = {false, true})
  void a_member_whose_journals_were_lost_leads_with_all_that_it_had(boolean areOlderThere)
      throws Exception {
    cluster.zonekeeper("zone add", zone).expect(0);
    write("first");
    String member = cluster.awaitWhole().standbys().getFirst();
    await("it knows that there is a journal")
        .until(() -> !filesOf(member, "data/journals").isEmpty());
    Map<Path, byte[]> older = new HashMap<>();
    for (Path journal : journalsOf(member)) {
      older.put(journal, Files.readAllBytes(journal));
    }
    write("kept");
    cluster.awaitWhole();
    await("named has it").until(() -> haveChanged(older));
    for (Path journal : journalsOf(member)) {
      Files.delete(journal);
      if (areOlderThere && older.containsKey(journal)) {
        Files.write(journal, older.get(journal));
      }
    }

    cluster.zonekeeper("switchover", "--to", member).expect(0);

    assertThat(atTheLeader("kept")).containsExactly(ADDRESS);
  }

  @Test
  void a_leader_whose_journal_is_written_over_leaves_the_zone_to_another() throws Exception {
    cluster.zonekeeper("zone add", zone).expect(0);
    write("before");
    String first = cluster.awaitWhole().leader();
    InetSocketAddress at = leaderAddress();
    for (Path journal : journalsOf(first)) {
      Files.write(journal, new byte[512], StandardOpenOption.WRITE);
    }

    await().atMost(LocalCluster.HEALING).until(() -> write(at, "after").equals("NOERROR"));

    assertThat(atTheLeader("before")).containsExactly(ADDRESS);
    cluster.kill(first, What.BOTH, Signal.KILL); // else it would not lead for a minute
    cluster.start(first);
    cluster.awaitWhole();
  }

  /** One zone must not stop the others, and people must learn of it. */
  @Test
  void a_zone_that_no_member_can_load_is_named_by_the_status_and_can_be_made_again()
      throws Exception {
    cluster.zonekeeper("zone add", zone).expect(0);
    for (int i = 0; i < 2; i++) { // so that each has been a standby, with changes in its log
      write("before-" + i);
      cluster.awaitWhole();
      cluster.zonekeeper("switchover").expect(0);
      write("after-" + i);
    }
    ClusterStatus whole = cluster.awaitWhole();
    cluster.down();
    for (ClusterStatus.Member member : whole.primaries()) {
      for (Path file : filesOf(member.name())) {
        Files.writeString(file, "damaged");
      }
    }

    cluster.upAgain();

    Updates.sendUntilTaken(
        leaderAddress(), () -> Updates.add(key, "goes-on." + LocalCluster.ZONE, ADDRESS));
    awaitWords("cannot serve " + zone + ": ");
    awaitWords("take the zone out, and add it from a good copy");
    cluster.zonekeeper("zone remove", zone).expect(0);
    cluster.zonekeeper("zone add", zone).expect(0);
    write("anew");
    assertThat(atTheLeader("anew")).containsExactly(ADDRESS);
  }

  /** Without a serial of the epoch nobody can confirm it, and who comes has to confirm all. */
  @Test
  @Tag("slow")
  void a_zone_whose_serial_named_does_not_raise_keeps_no_member_out() throws Exception {
    cluster.zonekeeper("zone add", zone).expect(0);
    write("old");
    List<String> standbys = cluster.awaitWhole().standbys();
    String away = standbys.getFirst();
    String next = standbys.getLast();
    String first = cluster.leader();
    cluster.kill(away, What.BOTH, Signal.KILL);
    write("new");
    Path journal = journalOnceWhole(next, first);
    Set<PosixFilePermission> before = Files.getPosixFilePermissions(journal);
    Files.setPosixFilePermissions(journal, READ_ONLY);
    try {
      lead(next);
      cluster.start(away);

      cluster.awaitStatus("all are in sync", s -> s.inSync().size() == 3);
      awaitWords("cannot serve " + zone + ": ");
      awaitWords(first + " can: give it the lead");
      assertThat(cluster.zonekeeper("local wipe", first).expect(2).err()).contains(zone);
    } finally {
      Files.setPosixFilePermissions(journal, before);
    }
    lead(away); // its copy is an old one
    lead(first);
    await()
        .atMost(LocalCluster.HEALING)
        .untilAsserted(() -> assertThat(atTheLeader("new")).containsExactly(ADDRESS));
  }

  /** It has confirmed the update from its change log. */
  @Test
  @Tag("slow")
  void a_zone_that_the_last_standby_cannot_write_keeps_it_not_from_leading() throws Exception {
    cluster.zonekeeper("zone add", zone).expect(0);
    write("old");
    List<String> standbys = cluster.awaitWhole().standbys();
    String first = cluster.leader();
    String next = standbys.getLast();
    cluster.kill(standbys.getFirst(), What.BOTH, Signal.KILL);
    write("alone");
    Path journal = journalOnceWhole(next, first);
    Set<PosixFilePermission> before = Files.getPosixFilePermissions(journal);
    Files.setPosixFilePermissions(journal, READ_ONLY);
    try {
      write("new");
      cluster.kill(first, What.BOTH, Signal.KILL);
      cluster.start(standbys.getFirst());

      InetSocketAddress at = cluster.status().member(next).dnsAddress();
      await()
          .atMost(Duration.ofMinutes(2))
          .until(() ->
              Updates.sendOverTcp(at, Updates.add(key, "goes-on." + LocalCluster.ZONE, ADDRESS))
                  .equals("NOERROR"));
    } finally {
      Files.setPosixFilePermissions(journal, before);
    }
    lead(standbys.getFirst());
    lead(next);
    await()
        .atMost(LocalCluster.HEALING)
        .untilAsserted(() -> assertThat(atTheLeader("new")).containsExactly(ADDRESS));
  }

  /** The copy of a member that was away lacks what was acknowledged meanwhile. */
  @Test
  @Tag("slow")
  void a_zone_that_no_member_in_sync_can_load_comes_back_in_its_last_state_or_not_at_all()
      throws Exception {
    cluster.zonekeeper("zone add", zone).expect(0);
    write("old");
    ClusterStatus before = cluster.awaitWhole();
    String away = before.standbys().getFirst();
    cluster.kill(away, What.BOTH, Signal.KILL);
    write("new");
    List<String> inSync =
        before.primaries().stream()
            .map(ClusterStatus.Member::name)
            .filter(m -> !m.equals(away))
            .toList();
    cluster.down();
    Map<Path, byte[]> good = new HashMap<>();
    for (String member : inSync) {
      for (Path file : filesOf(member)) {
        good.put(file, Files.readAllBytes(file));
        Files.writeString(file, "damaged");
      }
    }
    inSync.forEach(cluster::start);
    cluster.start(away);
    cluster.awaitStatus("all are in sync", s -> s.inSync().size() == 3);

    inSync.forEach(member -> cluster.kill(member, What.BOTH, Signal.KILL));
    cluster.awaitStatus("who was away leads", s -> away.equals(s.leader()));
    assertNotServed("old");

    inSync.forEach(cluster::start);
    cluster.awaitStatus("all are in sync", s -> s.inSync().size() == 3);
    lead(inSync.getLast());
    assertNotServed("old");

    String mended = inSync.getFirst();
    cluster.kill(mended, What.BOTH, Signal.KILL);
    for (Map.Entry<Path, byte[]> file : good.entrySet()) {
      if (file.getKey().startsWith(cluster.folder(mended))) {
        Files.write(file.getKey(), file.getValue());
      }
    }
    cluster.start(mended);
    cluster.awaitStatus("all are in sync", s -> s.inSync().size() == 3);
    cluster.awaitStatus("it is given the lead", s -> mended.equals(s.leader()));
    await()
        .atMost(LocalCluster.HEALING)
        .untilAsserted(() -> assertThat(atTheLeader("new")).containsExactly(ADDRESS));
  }

  @ParameterizedTest(name = "gone: {0}")
  @ValueSource(booleans = {false, true})
  void a_member_whose_zone_file_is_damaged_while_all_are_down_does_not_lead_with_an_empty_zone(
      boolean isGone) throws Exception {
    cluster.zonekeeper("zone add", zone).expect(0);
    write("kept");
    String damaged = cluster.awaitWhole().standbys().getFirst();
    cluster.down();
    for (Path file : filesOf(damaged)) {
      if (isGone) {
        Files.delete(file);
      } else {
        Files.writeString(file, "damaged");
      }
    }

    cluster.start(damaged);
    cluster.upAgain();

    assertThat(atTheLeader("kept")).containsExactly(ADDRESS);
  }

  /** named loads such a file without a word, and has another zone at the same serial. */
  @ParameterizedTest(name = "found at a start: {0}")
  @ValueSource(booleans = {false, true})
  @Tag("slow")
  void a_member_does_not_lead_with_a_zone_file_that_has_a_wrong_digit(boolean startsAgain)
      throws Exception {
    cluster.zonekeeper("zone add", zone).expect(0);
    write("kept");
    String damaged = cluster.awaitWhole().standbys().getFirst();
    cluster.down(); // named writes the zone
    cluster.upAgain();
    if (cluster.awaitWhole().leader().equals(damaged)) {
      cluster.zonekeeper("switchover").expect(0);
      cluster.awaitWhole();
    }
    Path file = fileOf(damaged);
    assertThat(file).content().contains(ADDRESS);
    Files.writeString(file, Files.readString(file).replace(ADDRESS, "192.0.2.3"));
    if (startsAgain) {
      cluster.kill(damaged, What.BOTH, Signal.KILL);
      cluster.start(damaged);
    }

    lead(damaged);

    await()
        .atMost(LocalCluster.HEALING)
        .untilAsserted(() -> assertThat(atTheLeader("kept")).containsExactly(ADDRESS));
  }

  private static boolean haveChanged(Map<Path, byte[]> files) throws IOException {
    boolean changed = false;
    for (Map.Entry<Path, byte[]> file : files.entrySet()) {
      changed |= !Arrays.equals(Files.readAllBytes(file.getKey()), file.getValue());
    }
    return changed;
  }

  private List<Path> journalsOf(String member) throws IOException {
    try (Stream<Path> all = Files.list(cluster.folder(member).resolve("data/dyn"))) {
      return all.filter(file -> file.toString().endsWith(".jnl")).toList();
    }
  }

  private Path journalOnceWhole(String member, String leader) throws IOException {
    cluster.awaitSameSerial(zone, member, leader);
    return filesOf(member).stream()
        .filter(f -> f.toString().endsWith(".jnl"))
        .findFirst()
        .orElseThrow();
  }

  private void assertNotServed(String label) {
    Message answer = Answers.ask(leaderAddress(), label + "." + zone, "A");
    assertThat(answer.getSection(Section.ANSWER)).isEmpty();
  }

  private List<Path> filesOf(String member) throws IOException {
    return filesOf(member, "data/dyn");
  }

  private List<Path> filesOf(String member, String where) throws IOException {
    try (Stream<Path> files = Files.list(cluster.folder(member).resolve(where))) {
      return files.filter(f -> f.getFileName().toString().startsWith(zone)).toList();
    }
  }
}
