package dev.zonekeeper.e2e;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.zonekeeper.core.ZoneSerial;
import dev.zonekeeper.e2e.LocalCluster.Signal;
import dev.zonekeeper.e2e.LocalCluster.What;
import dev.zonekeeper.lab.ClusterStatus;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.Arrays;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.xbill.DNS.Message;
import org.xbill.DNS.Section;

/**
 * Zones and rights that come, go and come again while clients write, members are away, and the
 * leader dies.
 */
final class ChangingZonesTest {
  private static final AtomicInteger ZONES = new AtomicInteger();
  private static final String ADDRESS = "192.0.2.1";

  /** named loads it, and no message has room for it. */
  private static final String TOO_LARGE =
      "big TXT " + ("x".repeat(255) + " ").repeat(255) + "x".repeat(200);

  /** named gives up the right of root to write all the same. */
  private static final Set<PosixFilePermission> READ_ONLY =
      PosixFilePermissions.fromString("r--r-----");

  @RegisterExtension
  static final ClusterExtension EXTENSION = ClusterExtension.own("--secondaries", "0");

  @TempDir private Path folder;

  private LocalCluster cluster;
  private UpdateKey key;
  private String zone;

  @BeforeEach
  void aCluster() {
    cluster = EXTENSION.cluster();
    zone = "changing-" + ZONES.incrementAndGet() + ".example";
    key = UpdateKey.read(Path.of(cluster.status().keyFile()));
  }

  /** The first client is there before the zone is. */
  @RepeatedTest(2)
  void what_a_zone_acknowledges_while_it_is_made_is_there_after_the_leader_has_died()
      throws Exception {
    String leader = cluster.leader();
    InetSocketAddress address = cluster.status().member(leader).dnsAddress();
    Thread adding = Thread.ofVirtual().start(() -> cluster.zonekeeper("zone add", zone));

    await()
        .atMost(LocalCluster.HEALING)
        .pollInterval(Duration.ofMillis(2))
        .until(() -> write(address, "first").equals("NOERROR"));
    cluster.kill(leader, What.BOTH, Signal.KILL);

    assertThat(atTheLeader("first")).containsExactly(ADDRESS);
    adding.join();
  }

  @Test
  void a_zone_made_again_has_nothing_of_the_first_though_a_member_was_away() throws Exception {
    cluster.zonekeeper("zone add", zone).expect(0);
    write("old");
    String away = cluster.awaitWhole().standbys().getFirst();
    cluster.kill(away, What.BOTH, Signal.KILL);

    Path file = zoneFile("new IN A " + ADDRESS, serial());
    cluster.zonekeeper("zone remove", zone).expect(0);
    cluster.zonekeeper("zone add", zone, "--file", file.toString()).expect(0);
    cluster.start(away);
    cluster.awaitWhole();
    cluster.zonekeeper("switchover", "--to", away).expect(0);

    assertThat(atTheLeader("old")).isEmpty();
    assertThat(atTheLeader("new")).containsExactly(ADDRESS);
  }

  /** A named that does not have the zone yet answers with the SOA record of the one above. */
  @Test
  void what_a_zone_below_an_alias_acknowledges_is_there_after_a_takeover() throws Exception {
    Path file = zoneFile("* IN CNAME @", 1);
    cluster.zonekeeper("zone add", zone, "--file", file.toString()).expect(0);
    for (int i = 0; i < 100; i++) {
      write("ahead-" + i);
    }
    zone = "shop." + zone;
    cluster.zonekeeper("zone add", zone).expect(0);
    for (int i = 0; i < 10; i++) {
      write("kept-" + i);
    }

    String leader = cluster.leader();
    cluster.kill(leader, What.BOTH, Signal.KILL);
    cluster.awaitStatus("another leads", s -> s.leader() != null && !s.leader().equals(leader));

    for (int i = 0; i < 10; i++) {
      assertThat(atTheLeader("kept-" + i)).containsExactly(ADDRESS);
    }
    cluster.start(leader);
  }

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

  /** The file was saved when there was an earlier zone of that name. */
  @Test
  void an_older_cluster_file_takes_no_zone_away_that_it_names_and_could_not_begin()
      throws Exception {
    cluster.zonekeeper("zone add", zone).expect(0);
    Path file = cluster.dir().resolve("cluster.json");
    byte[] older = Files.readAllBytes(file);
    cluster.zonekeeper("zone remove", zone).expect(0);
    cluster.zonekeeper("zone add", zone).expect(0);
    write("kept");
    byte[] present = Files.readAllBytes(file);

    cluster.logs().mark();
    Files.write(file, older);
    await("the leader has seen it")
        .until(() ->
            cluster
                .logs()
                .sinceMark(1000)
                .contains("zone " + zone + ". is not what the cluster file asks for"));

    assertThat(atTheLeader("kept")).containsExactly(ADDRESS);
    Files.write(file, present);
    cluster.awaitWhole();
    assertThat(atTheLeader("kept")).containsExactly(ADDRESS);
  }

  /** named-checkzone takes both. */
  @Test
  void a_zone_that_named_does_not_load_is_refused_and_hinders_nobody() throws Exception {
    String before = Files.readString(cluster.dir().resolve("cluster.json"));
    for (String lines : List.of("my_host IN A " + ADDRESS, manyAddresses())) {
      Program.Outcome refused =
          cluster.zonekeeper("zone add", zone, "--file", zoneFile(lines, 1).toString()).expect(2);

      assertThat(refused.err()).contains("named does not load it").contains(zone);
      assertThat(cluster.dir().resolve("cluster.json")).hasContent(before);
    }
    assertAnotherCanLead();
  }

  @Test
  void a_rule_that_named_does_not_know_is_refused_and_hinders_nobody() throws Exception {
    cluster.zonekeeper("zone add", zone).expect(0);
    String before = Files.readString(cluster.dir().resolve("cluster.json"));

    Program.Outcome refused =
        cluster
            .zonekeeper("key add", "typo", "--zone", zone, "--rule", "zonesub NOSUCHTYPE")
            .expect(2);

    assertThat(refused.err()).contains("NOSUCHTYPE");
    assertThat(cluster.dir().resolve("cluster.json")).hasContent(before);
    assertThat(cluster.dir().resolve("keys/typo.key")).doesNotExist();
    assertAnotherCanLead();
  }

  @Test
  void whatever_rule_named_takes_is_taken() throws Exception {
    cluster.zonekeeper("zone add", zone).expect(0);
    List<String> rules =
        List.of("name a\\.b." + zone + ". TXT", "self . A AAAA", "zonesub PTR(1) ANY(2) A");
    for (String rule : rules) {
      String name = "odd-" + rules.indexOf(rule);
      cluster.zonekeeper("key add", name, "--zone", zone, "--rule", rule).expect(0);
    }

    assertAnotherCanLead();

    for (int i = 0; i < rules.size(); i++) {
      cluster.zonekeeper("key remove", "odd-" + i).expect(0);
    }
  }

  /** Nobody checks what people write into the file. */
  @Test
  void what_cannot_be_in_an_edited_file_is_shown_and_hinders_nobody() throws Exception {
    Path file = cluster.dir().resolve("cluster.json");
    String before = Files.readString(file);
    Path seed = zoneFile("my_host IN A " + ADDRESS, 1);
    String zones = "\"zones\" : [ {\"name\": \"%s\", \"seed\": \"%s\"},".formatted(zone, seed);
    Files.writeString(file, before.replaceFirst("\"zones\" : \\[", zones));
    try {
      await()
          .atMost(LocalCluster.HEALING)
          .until(() -> cluster.zonekeeper("local status").out().contains("named does not load it"));
      assertAnotherCanLead();
    } finally {
      Files.writeString(file, before);
    }
  }

  /** A program has written it that knows nothing of zones, or a person in a hurry. */
  @Test
  void a_file_without_its_lists_takes_no_zone_away() throws Exception {
    cluster.zonekeeper("zone add", zone).expect(0);
    write("kept");
    Path file = cluster.dir().resolve("cluster.json");
    String before = Files.readString(file);
    LocalCluster.edit(file, whole -> whole.remove(List.of("zones", "keys")));
    try {
      await()
          .atMost(LocalCluster.HEALING)
          .until(() ->
              cluster.zonekeeper("local status").out().contains("names neither zones nor keys"));
      String emptied = Files.readString(file);
      cluster.zonekeeper("zone remove", zone).expect(2);
      assertThat(file).hasContent(emptied);
      write("goes-on");
      cluster.zonekeeper("zone add", "after." + zone).expect(0);
      assertThat(atTheLeader("kept")).as("nobody asked for it to go").containsExactly(ADDRESS);
    } finally {
      Files.writeString(file, before);
    }
    cluster.awaitWhole();
    assertThat(atTheLeader("goes-on")).containsExactly(ADDRESS);
    await()
        .atMost(LocalCluster.HEALING)
        .until(() -> write(leaderAddress(), "again").equals("NOERROR"));
  }

  /** As an older copy of the file would, or one list in the place of another. */
  @Test
  void a_file_that_takes_most_zones_away_at_once_takes_none() throws Exception {
    Path file = cluster.dir().resolve("cluster.json");
    cluster.zonekeeper("zone add", zone).expect(0);
    cluster.zonekeeper("zone add", "second." + zone).expect(0);
    write("kept");
    String before = Files.readString(file);
    LocalCluster.edit(
        file,
        whole -> {
          whole.putArray("zones").addObject().put("name", "third." + zone);
          whole.putArray("keys");
        });
    try {
      awaitWords("zones away at once");

      assertThat(cluster.zonekeeper("zone add", zone).expect(2).err()).contains("is still served");
      cluster.zonekeeper("zone remove", "second." + zone).expect(0);
    } finally {
      Files.writeString(file, before);
    }
    assertThat(atTheLeader("kept")).containsExactly(ADDRESS);
  }

  /** Those that it adds make up for those that it takes away, by the time that another leads. */
  @Test
  void nor_are_they_taken_away_by_the_next_leader() throws Exception {
    Path file = cluster.dir().resolve("cluster.json");
    cluster.zonekeeper("zone add", zone).expect(0);
    cluster.zonekeeper("zone add", "second." + zone).expect(0);
    cluster.zonekeeper("zone add", "third." + zone).expect(0);
    write("kept");
    String before = Files.readString(file);
    String added = "added." + zone;
    String seed = zoneFile("www IN A " + ADDRESS, 1).toString();
    LocalCluster.edit(
        file,
        whole -> {
          ArrayNode zones = whole.withArray("zones");
          for (int left = zones.size() / 2 + 1; left > 0; left--) {
            zones.remove(zones.size() - 1);
          }
          zones.addObject().put("name", "more." + zone).put("seed", seed);
          zones.addObject().put("name", added).put("seed", seed);
          whole.putArray("keys"); // they have rights in what goes
        });
    try {
      ClusterStatus status =
          cluster.awaitStatus(
              added + " is there",
              s -> s.leader() != null && s.member(s.leader()).serials().containsKey(added));
      String leader = status.leader();
      cluster.kill(leader, What.BOTH, Signal.KILL);
      cluster.awaitStatus("another leads", s -> s.leader() != null && !s.leader().equals(leader));
      awaitWords("zones away at once");
      assertThat(atTheLeader("kept")).containsExactly(ADDRESS);
      cluster.start(leader);
    } finally {
      Files.writeString(file, before);
    }
  }

  /** named would build its chain of NSEC3, and then refuse all updates and keep all members out. */
  @ParameterizedTest
  @ValueSource(
      strings = {
        "TYPE65534 \\# 5 0D12340001",
        "NSEC3PARAM 1 0 0 -",
        "RRSIG SOA 13 2 300 20370101000000 20200101000000 1 @ AAAA"
      })
  void a_zone_that_is_half_signed_is_refused(String record) throws Exception {
    Path file = zoneFile("@ IN " + record, 1);

    assertThat(cluster.zonekeeper("zone add", zone, "--file", file.toString()).expect(2).err())
        .contains("is not signed, and has " + record.split(" ", 2)[0]);
  }

  /** All that it sees is a file that lacks one zone. */
  @Test
  void nor_by_one_that_has_missed_that_file() throws Exception {
    Path file = cluster.dir().resolve("cluster.json");
    cluster.zonekeeper("zone add", zone).expect(0);
    cluster.zonekeeper("zone add", "second." + zone).expect(0);
    cluster.zonekeeper("zone add", "third." + zone).expect(0);
    write("kept");
    String away = cluster.awaitWhole().standbys().getFirst();
    String before = Files.readString(file);
    JsonNode all = new ObjectMapper().readTree(before).get("zones");
    cluster.kill(away, What.AGENT, Signal.STOP);
    try {
      LocalCluster.edit(
          file,
          whole -> {
            whole.putArray("zones").add(all.get(0));
            whole.putArray("keys");
          });
      awaitWords("zones away at once");
      LocalCluster.edit(
          file,
          whole ->
              whole
                  .putArray("zones")
                  .addAll(
                      all.valueStream()
                          .filter(one -> !one.get("name").asText().matches(zone + "[.]?"))
                          .toList()));
      awaitWords("the cluster keeps 1.");
      cluster.kill(away, What.AGENT, Signal.CONT);
      cluster.awaitWhole();
      lead(away);

      awaitWords("the cluster keeps 1.");
      assertThat(atTheLeader("kept")).containsExactly(ADDRESS);
    } finally {
      cluster.kill(away, What.AGENT, Signal.CONT);
      Files.writeString(file, before);
    }
  }

  private void awaitWords(String words) {
    await()
        .atMost(LocalCluster.HEALING)
        .untilAsserted(() -> assertThat(cluster.zonekeeper("local status").out()).contains(words));
  }

  /** All members died before one of them had seen the wish; no leader after them had the other. */
  @Test
  void a_zone_that_the_file_lost_while_nobody_ran_can_be_removed() throws Exception {
    Path file = cluster.dir().resolve("cluster.json");
    String before = Files.readString(file);
    cluster.zonekeeper("zone add", zone).expect(0);
    write("kept");
    cluster.down();
    Files.writeString(file, before);
    cluster.upAgain();
    assertThat(atTheLeader("kept")).containsExactly(ADDRESS);

    cluster.zonekeeper("zone remove", zone).expect(0);

    assertThat(write(leaderAddress(), "again")).isEqualTo("NOTAUTH");
  }

  /** The good one has no copies at its first update but those that it waits for. */
  @Test
  void a_zone_in_an_edited_file_beside_one_that_named_does_not_load_is_as_safe_as_any()
      throws Exception {
    Path file = cluster.dir().resolve("cluster.json");
    String before = Files.readString(file);
    Path bad = Files.copy(zoneFile("my_host IN A " + ADDRESS, 1), folder.resolve("bad.zone"));
    Path good = zoneFile("", 1);
    LocalCluster.edit(
        file,
        cluster -> {
          ArrayNode zones = cluster.withArrayProperty("zones");
          zones.addObject().put("name", "bad." + zone).put("seed", bad.toString());
          zones.addObject().put("name", zone).put("seed", good.toString());
          ObjectNode key = (ObjectNode) cluster.withArrayProperty("keys").get(0);
          key.withArrayProperty("grants").addObject().put("zone", zone).put("rule", "zonesub ANY");
        });
    InetSocketAddress leader = leaderAddress();
    await().atMost(LocalCluster.HEALING).until(() -> !write(leader, "probe").equals("NOTAUTH"));
    List<String> standbys = cluster.status().standbys();
    try {
      standbys.forEach(member -> cluster.kill(member, What.BOTH, Signal.KILL));

      assertThat(write(leader, "alone")).isEqualTo("SERVFAIL");
    } finally {
      standbys.forEach(cluster::start);
      Files.writeString(file, before);
    }
  }

  @Test
  void a_member_that_was_away_while_a_zone_was_removed_does_not_bring_it_back() throws Exception {
    cluster.zonekeeper("zone add", zone).expect(0);
    write("old");
    String away = cluster.awaitWhole().standbys().getFirst();
    cluster.kill(away, What.BOTH, Signal.KILL);
    cluster.zonekeeper("zone remove", zone).expect(0);
    cluster.start(away);
    cluster.awaitWhole();
    cluster.zonekeeper("switchover", "--to", away).expect(0);

    Path file = zoneFile("new IN A " + ADDRESS, 1);
    cluster.zonekeeper("zone add", zone, "--file", file.toString()).expect(0);

    assertThat(atTheLeader("old")).isEmpty();
    assertThat(atTheLeader("new")).containsExactly(ADDRESS);
  }

  /** The one that comes drops the zone at once, and the leader cannot commit that without it. */
  @Test
  void a_member_comes_in_while_the_removal_of_a_zone_waits_for_it() throws Exception {
    Path file = cluster.dir().resolve("cluster.json");
    String before = Files.readString(file);
    cluster.zonekeeper("zone add", zone).expect(0);
    List<String> standbys = cluster.awaitWhole().standbys();
    String leader = cluster.leader();
    cluster.kill(standbys.getFirst(), What.BOTH, Signal.KILL);
    await().atMost(LocalCluster.HEALING).until(() -> write(leaderAddress(), "a").equals("NOERROR"));
    cluster.kill(standbys.getLast(), What.BOTH, Signal.KILL);
    Files.writeString(file, before);
    await()
        .atMost(LocalCluster.HEALING)
        .until(() -> !cluster.logs().mentions(leader, "removing [" + zone).isEmpty());

    cluster.start(standbys.getFirst());

    await().atMost(LocalCluster.START).until(() -> write(leaderAddress(), "b").equals("NOTAUTH"));
    cluster.start(standbys.getLast());
  }

  /**
   * Its one record is too large for a transfer, so it is taken back, which needs a second member.
   */
  @Test
  void and_while_a_zone_is_made_that_it_cannot_get() throws Exception {
    Path file = cluster.dir().resolve("cluster.json");
    String before = Files.readString(file);
    Path seed = zoneFile(TOO_LARGE, 1);
    List<String> standbys = cluster.awaitWhole().standbys();
    String big = zone;
    zone = LocalCluster.ZONE;
    cluster.kill(standbys.getFirst(), What.BOTH, Signal.KILL);
    await().atMost(LocalCluster.HEALING).until(() -> write(leaderAddress(), "a").equals("NOERROR"));
    LocalCluster.edit(
        file,
        whole ->
            whole
                .withArrayProperty("zones")
                .addObject()
                .put("name", big)
                .put("seed", seed.toString()));
    await()
        .atMost(LocalCluster.HEALING)
        .until(() ->
            Files.readString(cluster.folder(standbys.getLast()).resolve("data/named.conf"))
                .contains(big));
    cluster.kill(standbys.getLast(), What.BOTH, Signal.KILL);

    cluster.start(standbys.getFirst());
    Files.writeString(file, before);

    await().atMost(LocalCluster.START).until(() -> write(leaderAddress(), "b").equals("NOERROR"));
    cluster.start(standbys.getLast());
  }

  @Test
  void a_leader_that_is_alone_refuses_such_a_zone() throws Exception {
    try (LocalCluster alone =
        LocalCluster.up("--primaries", "1", "--secondaries", "0", "--min-in-sync", "1")) {
      String seed = zoneFile(TOO_LARGE, 1).toString();
      LocalCluster.edit(
          alone.dir().resolve("cluster.json"),
          whole ->
              whole.withArrayProperty("zones").addObject().put("name", zone).put("seed", seed));

      await()
          .atMost(LocalCluster.START)
          .until(() -> !alone.logs().mentions("primary-0", "named does not transfer it").isEmpty());
    }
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
    assertThat(cluster.zonekeeper("local status").out())
        .contains("cannot serve " + zone + ": ")
        .contains("take the zone out, and add it from a good copy");
    cluster.zonekeeper("zone remove", zone).expect(0);
    cluster.zonekeeper("zone add", zone).expect(0);
    write("anew");
    assertThat(atTheLeader("anew")).containsExactly(ADDRESS);
  }

  /** Without a serial of the epoch nobody can confirm it, and who comes has to confirm all. */
  @Test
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

  private Path journalOnceWhole(String member, String leader) throws IOException {
    cluster.awaitStatus(
        "named has all",
        s -> s.member(member).serials().get(zone).equals(s.member(leader).serials().get(zone)));
    return filesOf(member).stream()
        .filter(f -> f.toString().endsWith(".jnl"))
        .findFirst()
        .orElseThrow();
  }

  /** The copy of a member that was away lacks what was acknowledged meanwhile. */
  @Test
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
    assertThat(cluster.zonekeeper("local status").out())
        .contains(mended + " can: give it the lead");
    lead(mended);
    await()
        .atMost(LocalCluster.HEALING)
        .untilAsserted(() -> assertThat(atTheLeader("new")).containsExactly(ADDRESS));
  }

  /** A member leaves the lead to others once if it cannot serve a zone. */
  private void lead(String member) {
    await()
        .atMost(LocalCluster.HEALING)
        .until(() -> cluster.zonekeeper("switchover", "--to", member).exit() == 0);
  }

  private void assertNotServed(String label) {
    Message answer = Answers.ask(leaderAddress(), label + "." + zone, "A");
    assertThat(answer.getSection(Section.ANSWER)).isEmpty();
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

  /** Before there was a catalog, files were named after the zone alone. */
  @Test
  void a_cluster_of_the_version_before_goes_on_with_all_its_data() throws Exception {
    cluster.zonekeeper("zone add", zone).expect(0);
    write("kept");
    cluster.awaitWhole();
    cluster.down();
    VersionBefore.make(cluster);

    cluster.upAgain();

    assertThat(atTheLeader("kept")).containsExactly(ADDRESS);
    assertAnotherCanLead();
    assertThat(atTheLeader("kept")).containsExactly(ADDRESS);
  }

  /** RFC 1982 gives some of these no order among each other. */
  @Test
  void zones_with_serials_all_around_the_circle_live_in_one_cluster_and_only_go_up()
      throws Exception {
    Map<String, ZoneSerial> shown = new LinkedHashMap<>();
    for (long serial : List.of(1L, 2026121701L, 2147549184L, 4294967290L)) {
      String name = "from-" + serial + ".example";
      cluster.zonekeeper("zone add", name, "--file", zoneFile("", serial).toString()).expect(0);
      shown.put(name, new ZoneSerial(serial));
    }
    writeToAll(shown, "first");
    String standby = cluster.awaitWhole().standbys().getFirst();
    cluster.zonekeeper("switchover", "--to", standby).expect(0);
    writeToAll(shown, "second");
    cluster.kill(standby, What.BOTH, Signal.KILL);
    cluster.awaitStatus("another leads", s -> s.leader() != null && !s.leader().equals(standby));
    writeToAll(shown, "third");

    assertThat(cluster.status().epoch()).as("nobody's serial has lifted it").isLessThan(1000);
    for (String name : List.copyOf(shown.keySet())) {
      for (String label : List.of("first", "second", "third")) {
        assertThat(Answers.at(leaderAddress(), label + "." + name, "A")).containsExactly(ADDRESS);
      }
      cluster.zonekeeper("zone remove", name).expect(0);
      cluster.zonekeeper("zone add", name, "--file", zoneFile("", 1).toString()).expect(0);
    }
    writeToAll(shown, "anew");
  }

  /** A foreign secondary follows only to a serial that is newer than its own. */
  private void writeToAll(Map<String, ZoneSerial> shown, String label) {
    shown.replaceAll((name, before) -> {
      Updates.sendUntilTaken(
          leaderAddress(), () -> Updates.add(key, name, label + "." + name, ADDRESS));
      String soa = Answers.at(leaderAddress(), name, "SOA").getFirst();
      ZoneSerial now = new ZoneSerial(Long.parseLong(soa.split(" ", -1)[2]));
      assertThat(now.isAfter(before)).as("%s comes after %s", now, before).isTrue();
      return now;
    });
  }

  private void assertAnotherCanLead() {
    String leader = cluster.awaitStatus("all are in sync", s -> s.inSync().size() == 3).leader();
    cluster.kill(leader, What.BOTH, Signal.KILL);
    ClusterStatus now =
        cluster.awaitStatus("another leads", s -> s.leader() != null && !s.leader().equals(leader));
    Updates.sendUntilTaken(
        now.member(now.leader()).dnsAddress(),
        () -> Updates.add(key, "goes-on." + LocalCluster.ZONE, ADDRESS));
    cluster.start(leader);
  }

  private List<Path> filesOf(String member) throws IOException {
    return filesOf(member, "data/dyn");
  }

  private List<Path> filesOf(String member, String where) throws IOException {
    try (Stream<Path> files = Files.list(cluster.folder(member).resolve(where))) {
      return files.filter(f -> f.getFileName().toString().startsWith(zone)).toList();
    }
  }

  private void write(String label) {
    assertThat(write(leaderAddress(), label)).isEqualTo("NOERROR");
  }

  private String write(InetSocketAddress server, String label) {
    return Updates.sendOverTcp(server, Updates.add(key, zone, label + "." + zone, ADDRESS));
  }

  private InetSocketAddress leaderAddress() {
    return cluster.status().member(cluster.leader()).dnsAddress();
  }

  private List<String> atTheLeader(String label) {
    ClusterStatus status = cluster.awaitStatus("somebody leads", s -> s.leader() != null);
    return Answers.at(status.member(status.leader()).dnsAddress(), label + "." + zone, "A");
  }

  private long serial() {
    Map<String, Long> serials = cluster.status().member(cluster.leader()).serials();
    return serials.get(zone);
  }

  private Path zoneFile(String lines, long serial) throws IOException {
    String text =
        """
        $TTL 300
        @ IN SOA ns hostmaster %d 3600 600 1209600 300
        @ IN NS ns
        ns IN A 127.0.0.1
        %s
        """
            .formatted(serial, lines);
    return Files.writeString(folder.resolve("new.zone"), text);
  }

  private static String manyAddresses() {
    StringBuilder lines = new StringBuilder();
    for (int i = 1; i <= 150; i++) {
      lines.append("big IN A 10.0.0.").append(i).append('\n');
    }
    return lines.toString();
  }
}
