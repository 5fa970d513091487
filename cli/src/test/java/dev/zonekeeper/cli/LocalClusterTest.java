package dev.zonekeeper.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.zonekeeper.cluster.config.ZoneMemory;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.xbill.DNS.Master;
import org.xbill.DNS.Name;
import org.xbill.DNS.SOARecord;

/** The commands on a running cluster of stub agents: processes, files and waiting are real. */
class LocalClusterTest {
  private static final ObjectMapper JSON = new ObjectMapper();

  @TempDir static Path temp;
  private static Path dir;
  private static CliHarness cli;

  @BeforeAll
  static void aRunningCluster() {
    dir = temp.resolve("a cluster");
    cli = new CliHarness(dir);
    int base = FreePorts.base(30);
    var up =
        cli.run("local", "up", "--primaries", "2", "--secondaries", "1", "--base-port", "" + base);
    assertThat(up.err()).contains("Made a cluster in " + dir);
    assertThat(up.exitCode()).as(up.err()).isZero();
    assertThat(up.out())
        .contains("primary-0 leads", "secondary-0", "nsupdate -k " + dir, "dig +short @127.0.0.1");
  }

  /** Each test finds all members up and primary-0 leading. */
  @BeforeEach
  void whole() throws Exception {
    assertThat(cli.run("local", "up").exitCode()).isZero();
    String leader =
        await()
            .atMost(Duration.ofSeconds(30))
            .pollDelay(Duration.ZERO)
            .until(() -> status().at("/leader"), JsonNode::isTextual)
            .asText();
    if (!leader.equals("primary-0")) {
      assertThat(cli.run("switchover", "--to", "primary-0").exitCode()).isZero();
    }
  }

  @AfterAll
  static void down() {
    assertThat(cli.run("local", "down", "--purge").exitCode()).isZero();
    assertThat(dir).doesNotExist();
  }

  private static JsonNode status() throws Exception {
    return JSON.readTree(cli.run("local", "status", "--json").out());
  }

  private static void done(CliHarness.Result result, String out) {
    assertThat(result.err().lines().filter(line -> !line.startsWith("  waiting: ")))
        .as(result.out())
        .isEmpty();
    assertThat(result.out()).contains(out);
    assertThat(result.exitCode()).isZero();
  }

  @Test
  void aMemberGetsMemoryAlsoForZonesThatTheFileHasLost() throws Exception {
    Path zones = Files.createDirectories(dir.resolve("members/primary-1/data/dyn"));
    for (int i = 0; i < 640; i++) {
      Files.createFile(zones.resolve("z" + i + ".db"));
      Files.createFile(zones.resolve("z" + i + ".db.jnl"));
    }

    assertThat(cli.run("local", "kill", "secondary-0").exitCode()).isZero();
    assertThat(cli.run("local", "start", "secondary-0").exitCode()).isZero();

    String pid = Files.readString(dir.resolve("members/secondary-0/run/agent.pid")).strip();
    assertThat(
            ProcessHandle.of(Long.parseLong(pid)).orElseThrow().info().commandLine().orElseThrow())
        .contains("-Xmx" + (ZoneMemory.heapMib(640) + ZoneMemory.RESERVE_MIB) + "m");
  }

  @Test
  void statusHasTheFieldsThatScriptsDependOn() throws Exception {
    JsonNode status = status();

    assertThat(status.fieldNames())
        .toIterable()
        .containsExactly(
            "cluster", "epoch", "leader", "inSync", "minInSync", "keyFile", "zones", "members");
    assertThat(status.at("/members/0").fieldNames())
        .toIterable()
        .contains(
            "name",
            "kind",
            "role",
            "healthy",
            "agentPid",
            "namedPid",
            "why",
            "dns",
            "peer",
            "http",
            "alsoAt",
            "serials",
            "lagMillis");
    assertThat(status.at("/zones/0").toString())
        .isEqualTo(
            "{\"name\":\"example.com\",\"serial\":%1$d,\"committed\":%1$d}"
                .formatted(status.at("/epoch").asLong() << 16));
    assertThat(status.at("/inSync").toString()).isEqualTo("[\"primary-0\",\"primary-1\"]");
    assertThat(Path.of(status.at("/keyFile").asText())).isRegularFile();
  }

  @Test
  void aKilledMemberIsListedAndUpStartsItAgain() throws Exception {
    long pid = status().at("/members/1/agentPid").asLong();

    done(cli.run("local", "kill", "primary-1"), "Sent KILL to the agent of primary-1 (pid " + pid);

    assertThat(status().at("/members/1/why").asText()).isEqualTo("its agent is not running");
    assertThat(status().at("/members/1/healthy").asBoolean()).isFalse();
    assertThat(status().at("/members/1/role").asText()).isEqualTo("standby");
    var up = cli.run("local", "up");
    assertThat(up.err()).contains("Started primary-1");
    assertThat(up.exitCode()).isZero();
    assertThat(status().at("/members/1/healthy").asBoolean()).isTrue();
    assertThat(status().at("/members/1/agentPid").asLong()).isNotEqualTo(pid);
  }

  /** Whoever wrote the file may be away when the machine has started anew. */
  @Test
  void whileTheClusterFileHasAMistakeMembersStartByTheLastGoodOneAndNothingIsChanged()
      throws Exception {
    Path file = dir.resolve("cluster.json");
    Path lastGood =
        Files.copy(
            file, dir.resolve("cluster.json.last-good"), StandardCopyOption.REPLACE_EXISTING);
    Files.writeString(file, "{");
    try {
      assertThat(cli.run("local", "kill", "primary-1").exitCode()).isZero();

      var up = cli.run("local", "up");

      assertThat(up.err()).contains("Started primary-1");
      assertThat(up.out()).contains("not yet what the cluster file asks for: " + file + ": line 1");
      assertThat(cli.run("zone", "add", "example.net").err()).contains(file + ": line 1");
      assertThat(file).hasContent("{");
    } finally {
      Files.move(lastGood, file, StandardCopyOption.REPLACE_EXISTING);
    }
  }

  @Test
  void aStoppedAgentIsSaidToHangAndGoesOn() throws Exception {
    done(cli.run("local", "kill", "primary-1", "--signal", "STOP"), "Sent STOP");
    assertThat(status().at("/members/1/why").asText()).contains("does not answer within 1 s");
    done(cli.run("local", "kill", "primary-1", "--signal", "cont"), "Sent CONT");
    assertThat(status().at("/members/1/healthy").asBoolean()).isTrue();
  }

  @Test
  void aWipedMemberIsStoppedAndComesBackWithAnEmptyDisk() throws Exception {
    Path data = dir.resolve("members/primary-1/data");
    Files.writeString(data.resolve("something"), "");

    done(cli.run("local", "wipe", "primary-1"), "primary-1 is stopped and its disk is empty");
    assertThat(data).doesNotExist();
    done(cli.run("local", "start", "primary-1"), "primary-1 is up");
    assertThat(data).isEmptyDirectory();
    assertThat(cli.run("local", "start", "primary-1").err()).contains("primary-1 is running");
  }

  @Test
  void theSameFolderByAnotherPathIsTheSameCluster() throws Exception {
    Path link = Files.createSymbolicLink(temp.resolve("link"), temp);
    var up = new CliHarness(link.resolve("a cluster")).run("local", "up");
    assertThat(up.exitCode()).isZero();
    assertThat(up.err()).isEmpty();
  }

  @Test
  void switchoverGivesTheLeadToAnotherInSyncMember() throws Exception {
    long epoch = status().at("/epoch").asLong();

    done(cli.run("switchover"), "primary-1 leads, epoch " + (epoch + 1));
    assertThat(cli.run("switchover", "--to", "primary-1").err()).contains("leads already");
    assertThat(cli.run("switchover", "--to", "secondary-0").err()).contains("is a secondary");
    done(cli.run("switchover", "--to", "primary-0"), "primary-0 leads, epoch " + (epoch + 2));
  }

  @Test
  void switchoverToAMemberThatIsDownIsRefused() throws Exception {
    cli.run("local", "kill", "primary-1");
    var result = cli.run("switchover", "--to", "primary-1");
    assertThat(result.err()).contains("primary-1 is not healthy: ").hasLineCount(1);
    assertThat(result.exitCode()).isEqualTo(2);
    assertThat(Files.readString(dir.resolve("lease/lease.json"))).contains("\"handoverTo\" : null");
  }

  @Test
  void aZoneIsAddedFromAFileThatMayIncludeOthersAndRemoved() throws Exception {
    Path zone = temp.resolve("example.org.zone");
    Files.writeString(temp.resolve("more"), "www 60 IN A 192.0.2.1\n");
    Files.writeString(
        zone,
        "$TTL 60\n@ SOA ns hostmaster 7 1 1 86400 1\n@ NS ns\nns A 192.0.2.2\n$INCLUDE more\n");

    done(
        cli.run("zone", "add", "Example.org", "--file", zone.toString()),
        "All members that are up serve example.org");

    assertThat(cli.run("zone", "list").out()).isEqualTo("example.com\nexample.org\n");
    assertThat(seedsOf("example.org")).singleElement().asString().contains("www.example.org.");
    assertThat(cli.run("key", "list").out()).contains("example.org: zonesub ANY");
    done(cli.run("zone", "remove", "example.org"), "No member that is up serves example.org");
    assertThat(cli.run("zone", "list").out()).isEqualTo("example.com\n");
    assertThat(cli.run("key", "list").out()).doesNotContain("example.org");
    assertThat(seedsOf("example.org")).isEmpty();
  }

  @Test
  void theLeadersMemberIsTakenOutAndOneOfTheSameNameAdded() throws Exception {
    String port = status().at("/members/0/dns").asText().replaceFirst(".*:", "");
    assertThat(cli.run("member", "add").out()).contains("primary-2 is in sync, at 127.0.0.1:");

    var removed = cli.run("member", "remove", "primary-0");

    assertThat(removed.err()).contains("leads now");
    assertThat(removed.out())
        .contains("primary-0 is no member any more", dir.resolve("removed/primary-0-").toString());
    assertThat(dir.resolve("members/primary-0")).doesNotExist();
    assertThat(cli.run("member", "list").out()).doesNotContain("primary-0");

    String base = Integer.toString(Integer.parseInt(port) - 1);
    var again = cli.run("member", "add", "primary-0", "--base-port", base);
    assertThat(again.exitCode()).as(again.err()).isZero();
    assertThat(cli.run("member", "list").out()).contains("primary-0  primary  127.0.0.1:" + port);
    assertThat(cli.run("member", "remove", "primary-2").exitCode()).isZero();
  }

  @Test
  void aSecondaryThatIsDownIsTakenOut() {
    assertThat(cli.run("member", "add", "--secondary").out())
        .contains("secondary-1 serves all zones, at 127.0.0.1:");
    assertThat(cli.run("local", "kill", "secondary-1").exitCode()).isZero();

    assertThat(cli.run("member", "remove", "secondary-1").exitCode()).isZero();

    assertThat(cli.run("member", "list").out()).doesNotContain("secondary-1");
  }

  @Test
  void ofAMemberThatDoesNotStartNothingIsLeft() throws Exception {
    String before = Files.readString(dir.resolve("cluster.json"));
    String java = Path.of(System.getProperty("java.home"), "bin", "java").toString();

    var refused = new CliHarness(dir, List.of(java, "-version")).run("member", "add");

    assertThat(refused.err()).contains("the agent of primary-2 ended");
    assertThat(refused.exitCode()).isEqualTo(2);
    assertThat(dir.resolve("cluster.json")).hasContent(before);
    assertThat(dir.resolve("members/primary-2")).doesNotExist();
  }

  /** It may have led, and have the only copy of an update. */
  @Test
  void oneThatEndsWhenTheLeaseNamesItKeepsItsData() throws IOException {
    Path agent =
        Files.writeString(
            dir.resolveSibling("agent"),
            """
            #!/bin/sh
            cd '%s' && mkdir -p members/primary-2/data
            until grep -q primary-2 lease/lease.json; do sleep 0.1; done
            """
                .formatted(dir));
    assertThat(agent.toFile().setExecutable(true)).isTrue();

    var ended = new CliHarness(dir, List.of(agent.toString())).run("member", "add");

    try {
      assertThat(ended.err()).contains("It is a member, and may hold updates");
      assertThat(ended.exitCode()).isEqualTo(1);
      assertThat(dir.resolve("members/primary-2/data")).exists();
    } finally {
      cli.run("member", "remove", "primary-2");
    }
  }

  private List<String> seedsOf(String zone) throws IOException {
    List<String> content = new ArrayList<>();
    try (var files = Files.newDirectoryStream(dir.resolve("seeds"), zone + "*")) {
      for (Path file : files) {
        content.add(Files.readString(file));
      }
    }
    return content;
  }

  @Test
  void aKeyIsMadeAndItsPathPrintedAndRemoved() throws Exception {
    var added =
        cli.run(
            "key",
            "add",
            "certbot",
            "--zone",
            "example.com",
            "--rule",
            "name _acme-challenge.example.com. TXT");
    done(added, dir.resolve("keys/certbot.key") + "\n");
    assertThat(Path.of(added.out().strip())).content().contains("key \"certbot\"");
    assertThat(cli.run("key", "list").out())
        .contains("example.com: name _acme-challenge.example.com. TXT");
    done(cli.run("key", "remove", "certbot"), "takes the key certbot any more");
    assertThat(Path.of(added.out().strip())).doesNotExist();
  }

  @Test
  void theLastKeyCanBeRemovedWhenThereIsNoZoneAnyMore() throws Exception {
    assertThat(cli.run("zone", "remove", "example.com").exitCode()).isZero();

    done(cli.run("key", "remove", "demo-update"), "takes the key demo-update any more");

    assertThat(dir.resolve("keys/demo-update.key")).doesNotExist();
    assertThat(cli.run("zone", "add", "example.com").exitCode()).isZero();
    assertThat(cli.run("key", "add", "demo-update", "--zone", "example.com").exitCode()).isZero();
  }

  @Test
  void aZoneAndAKeyMayHaveTheLongestName() throws Exception {
    String name = ("x".repeat(63) + ".").repeat(3) + "x".repeat(61);

    assertThat(cli.run("zone", "add", name).exitCode()).isZero();
    assertThat(cli.run("key", "add", name, "--zone", name).exitCode()).isZero();
    try (var seeds = Files.newDirectoryStream(dir.resolve("seeds"), "xxx*");
        var seed = new Master(seeds.iterator().next().toString(), Name.fromString(name + "."))) {
      assertThat(seed.nextRecord()).isInstanceOf(SOARecord.class);
    }

    assertThat(cli.run("key", "remove", name).exitCode()).isZero();
    assertThat(cli.run("zone", "remove", name).exitCode()).isZero();
  }

  @Test
  void logsOfAllMembersComeInOrderOfTimeWithTheirNames() {
    var all = cli.run("local", "logs");
    assertThat(all.out().lines().map(line -> line.replaceFirst("^\\S+ \\| ", "")).toList())
        .isSorted();
    assertThat(all.out()).contains("secondary-0 | ", "stub of primary-1 starts");
    assertThat(cli.run("local", "logs", "primary-1").out()).doesNotContain("|");
  }

  @Test
  void aSecondClusterLivesBesideAndDownKeepsItsDataAndAForcedFailoverTakesItsLease()
      throws Exception {
    CliHarness other = new CliHarness(temp.resolve("other"));
    int base = FreePorts.base(20);
    assertThat(
            other
                .run(
                    "local",
                    "up",
                    "--primaries",
                    "2",
                    "--secondaries",
                    "0",
                    "--base-port",
                    "" + base)
                .exitCode())
        .isZero();

    assertThat(other.run("local", "down").out()).contains("The cluster is down; its data is in");
    assertThat(status().at("/leader").asText()).isEqualTo("primary-0");
    assertThat(temp.resolve("other/members/primary-0/data")).isDirectory();

    done(other.run("local", "start", "primary-1"), "primary-1 is up");
    var failover = other.run("failover", "--force", "--accept-data-loss", "--to", "primary-1");
    assertThat(failover.out()).isEqualTo("primary-1 leads, epoch 101\n");
    assertThat(JSON.readTree(other.run("local", "status", "--json").out()).at("/inSync").toString())
        .isEqualTo("[\"primary-1\"]");
    assertThat(other.run("local", "down", "--purge").exitCode()).isZero();
  }
}
