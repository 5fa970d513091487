package dev.zonekeeper.e2e;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.zonekeeper.control.ClusterFolder;
import dev.zonekeeper.control.Place;
import dev.zonekeeper.control.Progress;
import dev.zonekeeper.control.ZoneRemoval;
import dev.zonekeeper.core.ZoneSerial;
import dev.zonekeeper.e2e.LocalCluster.Signal;
import dev.zonekeeper.e2e.LocalCluster.What;
import dev.zonekeeper.lab.ClusterStatus;
import java.io.IOException;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.xbill.DNS.DClass;
import org.xbill.DNS.Name;
import org.xbill.DNS.Record;
import org.xbill.DNS.Type;
import org.xbill.DNS.Update;

/**
 * Zones and rights that come, go and come again by command while clients write, members are away,
 * and the leader dies.
 */
final class ChangingZonesTest extends WithAZoneOfItsOwn {
  private static final String DS = "1 8 2 " + "ab".repeat(32);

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
  void a_zone_below_another_says_what_it_hides_and_that_is_back_when_it_goes() throws Exception {
    cluster.zonekeeper("zone add", zone).expect(0);
    write("host.lab");

    assertThat(cluster.zonekeeper("zone add", "lab." + zone).expect(0).out())
        .contains("Records that %s has at and below lab.%<s are hidden".formatted(zone));
    assertThat(atTheLeader("host.lab")).isEmpty();

    cluster.zonekeeper("zone remove", "lab." + zone).expect(0);
    assertThat(atTheLeader("host.lab")).containsExactly(ADDRESS);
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

  @Test
  @Tag("slow")
  void a_removal_in_which_all_members_die_is_not_said_to_be_done() throws Exception {
    cluster.zonekeeper("zone add", zone).expect(0);
    List<String> members = cluster.awaitWhole().inSync();
    Place real = new ClusterFolder(cluster.dir());
    InvocationHandler dying =
        (_, method, arguments) -> {
          if (method.getName().equals("edit")) {
            members.forEach(member -> cluster.kill(member, What.BOTH, Signal.KILL));
          }
          return method.invoke(real, arguments);
        };
    Place place =
        (Place)
            Proxy.newProxyInstance(
                Place.class.getClassLoader(), new Class<?>[] {Place.class}, dying);
    Progress silent =
        new Progress() {
          @Override
          public void say(String sentence) {}

          @Override
          public void waitsFor(String missing) {}
        };
    AtomicLong seconds = new AtomicLong();
    InstantSource hasty = () -> Instant.ofEpochSecond(seconds.addAndGet(2));
    ZoneRemoval removal = new ZoneRemoval(place, silent, hasty);

    try {
      assertThatThrownBy(() -> removal.remove(Name.fromString(zone + ".")))
          .hasMessageContaining("no member runs any more");
    } finally {
      cluster.upAgain();
    }

    cluster.awaitWhole();
    cluster.zonekeeper("zone remove", zone).expect(0);
  }

  /** A named that does not have the zone yet answers with the SOA record of the one above. */
  @Test
  @Tag("slow")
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
  void a_cluster_whose_agents_all_stand_still_is_not_taken_for_one_that_is_down() throws Exception {
    String before = Files.readString(cluster.dir().resolve("cluster.json"));
    List<String> all = cluster.awaitWhole().inSync();
    all.forEach(member -> cluster.kill(member, What.AGENT, Signal.STOP));
    try {
      assertThat(cluster.zonekeeper("zone add", zone).expect(2).err()).contains("nobody leads");
      assertThat(cluster.dir().resolve("cluster.json")).hasContent(before);
    } finally {
      all.forEach(member -> cluster.kill(member, What.AGENT, Signal.CONT));
    }
  }

  @Test
  @Tag("slow")
  void a_zone_whose_name_is_no_host_name_needs_no_file() {
    cluster.zonekeeper("zone add", "_acme-challenge." + zone).expect(0);
    cluster.zonekeeper("zone add", "0/25.2.0.192.in-addr.arpa").expect(0);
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

  /** Each new leader's named would delete it when it is due, with a serial of its own choice. */
  @Test
  void so_is_one_with_a_signature_left_over_below_its_apex() throws Exception {
    Path file =
        zoneFile(
            "w IN A 192.0.2.1\nw IN RRSIG A 13 3 300 20370101000000 20200101000000 1 @ AAAA", 1);

    assertThat(cluster.zonekeeper("zone add", zone, "--file", file.toString()).expect(2).err())
        .contains("is not signed, and has RRSIG at w." + zone);
  }

  /** BIND loads it only until an update deletes the name that comes before the server's. */
  @Test
  void and_one_whose_name_server_has_a_ds_record() throws Exception {
    Path file = zoneFile("a A 192.0.2.1\nns NS ns.example.org.\nns DS " + DS, 1);

    assertThat(cluster.zonekeeper("zone add", zone, "--file", file.toString()).expect(2).err())
        .contains("its name server ns." + zone + " has a DS record");
  }

  /** No update could add them, and with them one could hold up other zones. */
  @Test
  void and_those_that_are_past_the_limits_of_updates() throws Exception {
    Path file = zoneFile("$GENERATE 0-1000 n$ DS \"" + DS + "\"", 1);
    assertThat(cluster.zonekeeper("zone add", zone, "--file", file.toString()).expect(2).err())
        .contains("more than 1000 records of DNSSEC");

    zoneFile("$GENERATE 1-16 @ NS ns$\n$GENERATE 1-16 ns$ A 192.0.2.$", 1);
    assertThat(cluster.zonekeeper("zone add", zone, "--file", file.toString()).expect(2).err())
        .contains("more than 16 name servers");
  }

  @Test
  void no_update_gives_it_one_but_other_delegations_get_theirs() throws Exception {
    Path file = zoneFile("child NS ns.example.org.\nns.child A 192.0.2.1", 1);
    cluster.zonekeeper("zone add", zone, "--file", file.toString()).expect(0);

    assertThat(adding("ns NS ns.example.org.", "ns DS " + DS)).isEqualTo("REFUSED");
    assertThat(adding("child DS " + DS, "child A 192.0.2.1")).isEqualTo("NOERROR");
    assertThat(adding("@ NS ns2", "ns2 A 192.0.2.1")).isEqualTo("NOERROR");
    assertThat(adding("@ NS child")).isEqualTo("REFUSED");
    assertThat(adding("@ NS ns.child")).isEqualTo("NOERROR");
  }

  @Test
  @Tag("slow")
  void below_a_wildcard_a_name_server_needs_an_address_of_its_own() throws Exception {
    Path file = zoneFile("* A 192.0.2.1", 1);
    cluster.zonekeeper("zone add", zone, "--file", file.toString()).expect(0);

    assertThat(adding("@ NS ns2")).isEqualTo("REFUSED");
    assertThat(adding("ns2 A 192.0.2.1")).isEqualTo("NOERROR");
    assertThat(adding("@ NS ns2")).isEqualTo("NOERROR");
  }

  /** The answer to one update with these records: owner, type, data. */
  private String adding(String... records) throws IOException {
    Name origin = Names.absolute(zone);
    Update update = new Update(origin);
    for (String record : records) {
      String[] words = record.split(" ", 3);
      update.add(Name.fromString(words[0], origin), Type.value(words[1]), 60, words[2]);
    }
    return Updates.sendOverTcp(leaderAddress(), Updates.signed(update, key));
  }

  /** With longer ones no member's named could ask for the next change. */
  @Test
  @Tag("slow")
  void the_names_of_an_soa_record_may_be_as_long_as_members_can_follow() throws Exception {
    String server = ("a".repeat(63) + ".").repeat(3) + "a".repeat(50) + ".";
    int left = 310 - (zone.length() + 2) - (server.length() + 1) - 2;
    String text = "$TTL 60\n@ SOA " + server + " %s. 1 3600 600 1209600 60\n@ NS ns.example.\n";
    Path file =
        Files.writeString(folder.resolve("long.zone"), text.formatted("b".repeat(left + 1)));
    assertThat(cluster.zonekeeper("zone add", zone, "--file", file.toString()).expect(2).err())
        .contains("take 311 octets");

    Files.writeString(file, text.formatted("b".repeat(left)));
    cluster.zonekeeper("zone add", zone, "--file", file.toString()).expect(0);
    write("first");
    Record longer =
        Record.fromString(
            Name.fromString(zone + "."),
            Type.SOA,
            DClass.IN,
            60,
            server + " b." + server.replace('a', 'b') + " 1 3600 600 1209600 60",
            null);
    assertThat(Updates.sendOverTcp(leaderAddress(), Updates.replace(key, zone, longer)))
        .isEqualTo("REFUSED");
    write("second");
    cluster.kill(cluster.awaitWhole().leader(), What.BOTH, Signal.KILL);

    assertThat(atTheLeader("second")).containsExactly(ADDRESS);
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

  private long serial() {
    ClusterStatus status = cluster.awaitLeader();
    return status.member(status.leader()).serials().get(zone);
  }

  private static String manyAddresses() {
    StringBuilder lines = new StringBuilder();
    for (int i = 1; i <= 150; i++) {
      lines.append("big IN A 10.0.0.").append(i).append('\n');
    }
    return lines.toString();
  }
}
