package dev.zonekeeper.e2e;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.zonekeeper.cluster.catalog.ZoneSpec;
import dev.zonekeeper.cluster.lease.FileLeaseStore;
import dev.zonekeeper.dns.TsigKey;
import dev.zonekeeper.e2e.LocalCluster.Signal;
import dev.zonekeeper.e2e.LocalCluster.What;
import dev.zonekeeper.lab.ClusterStatus;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.Collection;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.xbill.DNS.Name;
import org.xbill.DNS.Type;
import org.xbill.DNS.Update;

/** Zones that people write into the cluster file, or take out of it, at the worst moment. */
final class EditedZonesTest extends WithAZoneOfItsOwn {
  /** named loads it, and no message has room for it. */
  private static final String TOO_LARGE =
      "big TXT " + ("x".repeat(255) + " ").repeat(255) + "x".repeat(200);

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

  /**
   * named lets anybody delete what is not there, and deletes what has come since it looked: the
   * entry of a new zone.
   */
  @Test
  void a_key_that_may_read_the_catalog_cannot_delete_in_it_even_what_is_not_there()
      throws Exception {
    cluster.zonekeeper("key add", "catalog-reader", "--transfer").expect(0);
    UpdateKey reader = UpdateKey.read(cluster.dir().resolve("keys/catalog-reader.key"));
    Update deletion = new Update(ZoneSpec.CATALOG);
    deletion.delete(Name.fromString("soon.zones", ZoneSpec.CATALOG), Type.PTR);
    byte[] signed = Updates.signed(deletion, reader);

    assertThat(cluster.awaitWhole().primaries())
        .extracting(member -> Updates.sendOverTcp(member.dnsAddress(), signed))
        .containsOnly("REFUSED");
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

  @Test
  void a_seed_that_was_mended_is_tried_again_with_the_next_change_of_the_file() throws Exception {
    Path file = cluster.dir().resolve("cluster.json");
    Path seed = zoneFile("my_host IN A " + ADDRESS, 1);
    String zones = "\"zones\" : [ {\"name\": \"%s\", \"seed\": \"%s\"},".formatted(zone, seed);
    Files.writeString(file, Files.readString(file).replaceFirst("\"zones\" : \\[", zones));
    try {
      await()
          .atMost(LocalCluster.HEALING)
          .until(() -> cluster.zonekeeper("local status").out().contains("named does not load it"));

      Files.writeString(seed, Files.readString(seed).replace("my_host", "my-host"));
      LocalCluster.edit(file, whole -> whole.putObject("options").put("version", "none"));

      await()
          .atMost(LocalCluster.HEALING)
          .ignoreExceptions()
          .untilAsserted(() -> assertThat(atTheLeader("my-host")).containsExactly(ADDRESS));
    } finally {
      LocalCluster.edit(
          file, whole -> whole.<ObjectNode>without("options").withArray("/zones").remove(0));
    }
  }

  @Test
  void one_keys_misspelt_rule_does_not_keep_another_from_its_rights() throws Exception {
    cluster.zonekeeper("zone add", zone).expect(0);
    Path file = cluster.dir().resolve("cluster.json");
    String before = Files.readString(file);
    TsigKey.generate("careless", new SecureRandom()).write(folder.resolve("careless"));
    try {
      LocalCluster.edit(file, whole -> whole.withArray("/keys/0/grants").removeAll());
      await()
          .atMost(LocalCluster.HEALING)
          .until(() -> write(leaderAddress(), "no").equals("REFUSED"));

      LocalCluster.edit(
          file,
          whole -> {
            whole
                .withArray("/keys/0/grants")
                .addObject()
                .put("zone", zone)
                .put("rule", "zonesub A");
            ObjectNode other = whole.withArray("keys").addObject().put("name", "careless");
            other.put("file", folder.resolve("careless").toString()).put("transfer", false);
            other.withArray("grants").addObject().put("zone", zone).put("rule", "zonesub AAA");
          });

      await()
          .atMost(LocalCluster.HEALING)
          .until(() -> write(leaderAddress(), "yes").equals("NOERROR"));
      awaitWords("'AAA' is not a valid type");
      cluster.zonekeeper("key add", "careful", "--zone", zone).expect(0);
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

  /** Each is a record of the catalog, and agents would run out of memory at the next takeover. */
  @Test
  void more_rights_than_agents_have_memory_for_are_refused() throws Exception {
    Path file = cluster.dir().resolve("cluster.json");
    String before = Files.readString(file);
    for (int i = 0; i < 200; i++) {
      TsigKey.generate("many-" + i, new SecureRandom()).write(folder.resolve("many-" + i));
    }
    LocalCluster.edit(
        file,
        whole -> {
          for (int i = 0; i < 200; i++) {
            ObjectNode one = whole.withArray("keys").addObject().put("name", "many-" + i);
            one.put("file", folder.resolve("many-" + i).toString()).put("transfer", true);
          }
          for (int i = 0; i < 300; i++) {
            whole.withArray("zones").addObject().put("name", i + "." + zone);
          }
        });
    try {
      awaitWords("rights of keys in zones");
    } finally {
      Files.writeString(file, before);
    }
  }

  @Test
  void so_are_fewer_that_are_long() throws Exception {
    Path file = cluster.dir().resolve("cluster.json");
    String before = Files.readString(file);
    String below = ("." + "x".repeat(60)).repeat(3) + "." + LocalCluster.ZONE + ". TXT";
    LocalCluster.edit(
        file,
        whole -> {
          for (int i = 0; i < 17_000; i++) {
            whole
                .withArray("/keys/0/grants")
                .addObject()
                .put("zone", LocalCluster.ZONE)
                .put("rule", "name h" + i + below);
          }
        });
    try {
      awaitWords("rights of keys in zones");
    } finally {
      Files.writeString(file, before);
    }
  }

  @Test
  void one_that_is_kept_since_its_successor_cannot_begin_goes_by_command() throws Exception {
    cluster.zonekeeper("zone add", zone).expect(0);
    LocalCluster.edit(
        cluster.dir().resolve("cluster.json"),
        whole ->
            whole
                .withArray("zones")
                .valueStream()
                .filter(one -> one.path("name").asText().equals(zone))
                .forEach(one -> ((ObjectNode) one).put("id", "next").put("seed", "seeds/none")));
    awaitWords("the cluster keeps");

    cluster.zonekeeper("zone remove", zone).expect(0);

    assertThat(cluster.zonekeeper("zone list").expect(0).out()).doesNotContain(zone);
  }

  @Test
  void a_seed_stays_while_another_zone_has_it() throws Exception {
    Path seed = Files.copy(zoneFile("", 1), cluster.dir().resolve("seeds/shared.zone"));
    LocalCluster.edit(
        cluster.dir().resolve("cluster.json"),
        whole -> {
          for (String name : List.of(zone, "second." + zone)) {
            whole.withArray("zones").addObject().put("name", name).put("seed", "seeds/shared.zone");
          }
        });
    cluster.awaitStatus(
        "both are there",
        s ->
            s.zones().stream().filter(z -> z.name().endsWith(zone) && z.committed() != null).count()
                == 2);

    cluster.zonekeeper("zone remove", zone).expect(0);
    assertThat(seed).exists();
    cluster.zonekeeper("zone remove", "second." + zone).expect(0);
    assertThat(seed).doesNotExist();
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

  /** All that it sees is a file that lacks one zone. */
  @Test
  @Tag("slow")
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
      assertThat(cluster.zonekeeper("zone", "list").expect(0).out().lines())
          .contains(zone)
          .doesNotContain("catalog.zonekeeper");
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

  /** The last file that it could read asked for that; it has missed the one that did not. */
  @Test
  @Tag("slow")
  void nobody_removes_a_zone_while_the_file_is_broken() throws Exception {
    try (LocalCluster own =
        LocalCluster.up("--secondaries", "0", "--zone", LocalCluster.ZONE, "--zone", zone)) {
      cluster = own;
      key = UpdateKey.read(Path.of(cluster.status().keyFile()));
      Path file = cluster.dir().resolve("cluster.json");
      Path lastGood = cluster.dir().resolve("cluster.json.last-good");
      String with = Files.readString(file);
      List<String> standbys = cluster.awaitWhole().standbys();
      String late = standbys.getFirst();
      List<String> others = List.of(standbys.getLast(), cluster.leader());
      others.forEach(member -> cluster.kill(member, What.BOTH, Signal.KILL));
      LocalCluster.edit(
          file,
          whole -> {
            whole.withArray("zones").removeIf(one -> one.toString().contains(zone));
            whole.putArray("keys");
          });
      await("the last one has read it").until(() -> !Files.readString(lastGood).contains(zone));
      // The copy comes first. Stopped right after it, a member would count the zone as gone unseen.
      String without = Files.readString(lastGood) + "\n";
      Files.writeString(file, without);
      await("it is done with it, and reads the next")
          .until(() -> Files.readString(lastGood).equals(without));
      cluster.kill(late, What.AGENT, Signal.STOP);
      Files.writeString(file, with);
      others.forEach(cluster::start);
      ClusterStatus status =
          cluster.awaitStatus("another leads", s -> s.leader() != null && !s.leader().equals(late));
      Updates.sendUntilTaken(
          status.member(status.leader()).dnsAddress(),
          () -> Updates.add(key, zone, "kept." + zone, ADDRESS));
      Files.writeString(file, with + ",");
      Files.writeString(lastGood, without); // as on a full disk; else it catches up by that
      cluster.kill(late, What.AGENT, Signal.CONT);

      lead(late);

      await()
          .atMost(LocalCluster.HEALING)
          .untilAsserted(() ->
              assertThat(cluster.logs().mentions(late, "Wishes"))
                  .anyMatch(line -> line.contains("no zone is removed while")));
      assertThat(atTheLeader("kept")).containsExactly(ADDRESS);
    }
  }

  /** All members died before one of them had seen the wish; no leader after them had the other. */
  @Test
  @Tag("slow")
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
    List<String> standbys = cluster.awaitLeader().standbys();
    try {
      standbys.forEach(member -> cluster.kill(member, What.BOTH, Signal.KILL));

      assertThat(write(leader, "alone")).isEqualTo("SERVFAIL");
    } finally {
      standbys.forEach(cluster::start);
      Files.writeString(file, before);
    }
  }

  /** The one that comes drops the zone at once, and the leader cannot commit that without it. */
  @Test
  @Tag("slow")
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

  /** The only standby dies while it gets the zone, and to take that back needs a second member. */
  @Test
  @Tag("slow")
  void and_while_a_zone_is_made_that_nobody_else_has() throws Exception {
    Path file = cluster.dir().resolve("cluster.json");
    String before = Files.readString(file);
    Path seed =
        zoneFile(
            IntStream.range(0, 100_000)
                .mapToObj(i -> "host-" + i + " A " + ADDRESS)
                .collect(Collectors.joining("\n")),
            1);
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
  @Tag("slow")
  void a_zone_that_no_member_could_get_is_refused_also_by_a_leader_that_is_alone()
      throws Exception {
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

  /**
   * The one that comes has an old copy, and the one that hangs would serve the zone again: the
   * removal was never committed.
   */
  @Test
  @Tag("slow")
  void nobody_comes_in_without_a_zone_beside_one_that_has_not_heard_of_its_removal()
      throws Exception {
    try (LocalCluster slow = LocalCluster.patient("--secondaries", "0")) {
      Path file = slow.dir().resolve("cluster.json");
      String without = Files.readString(file);
      slow.zonekeeper("zone add", zone).expect(0);
      String with = Files.readString(file);
      List<String> standbys = slow.awaitWhole().standbys();
      String leader = slow.leader();
      String away = standbys.getFirst();
      String hanging = standbys.getLast();
      slow.kill(away, What.BOTH, Signal.KILL);
      UpdateKey itsKey = UpdateKey.read(Path.of(slow.status().keyFile()));
      Updates.sendUntilTaken(
          slow.status().member(leader).dnsAddress(),
          () -> Updates.add(itsKey, zone, "new." + zone, ADDRESS));
      slow.kill(hanging, What.BOTH, Signal.STOP);
      try {
        Files.writeString(file, without);
        Path journal = slow.folder(leader).resolve("data/dyn/catalog.zonekeeper.zone.jnl");
        await("the leader's catalog has it as gone")
            .atMost(LocalCluster.HEALING)
            .until(() -> written(journal).contains("gone"));
        slow.kill(leader, What.BOTH, Signal.KILL);
        Files.writeString(file, with);

        slow.start(away);
        slow.start(leader);

        assertThat(
                await().atMost(LocalCluster.START).until(() -> inSync(slow), s -> s.contains(away)))
            .doesNotContain(hanging);
      } finally {
        slow.kill(hanging, What.BOTH, Signal.KILL);
      }
    }
  }

  /** Up to the end that its header names: named moves that when the change is on the disk. */
  private static String written(Path journal) throws IOException {
    byte[] all = Files.readAllBytes(journal);
    int end = Math.min(ByteBuffer.wrap(all).getInt(28), all.length);
    return new String(all, 0, end, StandardCharsets.ISO_8859_1);
  }

  private static Collection<String> inSync(LocalCluster of) throws IOException {
    return FileLeaseStore.read(of.leaseFile()).orElseThrow().lease().inSyncNames();
  }
}
