package dev.zonekeeper.e2e;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.zonekeeper.control.ClusterFolder;
import dev.zonekeeper.control.Place;
import dev.zonekeeper.control.Progress;
import dev.zonekeeper.control.ZoneAddition;
import dev.zonekeeper.dns.TsigKey;
import dev.zonekeeper.e2e.LocalCluster.Signal;
import dev.zonekeeper.e2e.LocalCluster.What;
import dev.zonekeeper.lab.ClusterStatus;
import java.io.IOException;
import java.lang.reflect.Proxy;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.xbill.DNS.Name;

/** Changes that cannot be made, while the lead moves or named hangs. */
@Tag("slow")
final class RefusalsTest {
  private static final String SEED = "$TTL 60\n@ SOA a. b. 1 3600 600 604800 60\n@ NS a.\n";

  @Test
  void a_record_that_a_longer_signature_would_not_fit_beside_is_refused_for_one_term()
      throws IOException {
    try (LocalCluster cluster = LocalCluster.up("--primaries", "2", "--secondaries", "0")) {
      String leader = cluster.awaitStatus("one leads", s -> s.leader() != null).leader();
      Path seed = cluster.dir().resolve("large.zone");
      Files.writeString(seed, SEED + "a TYPE999 \\# 65000 " + "00".repeat(65_000) + "\n");
      askFor(cluster, "large.example", seed);
      awaitRefusals(cluster, leader, 1);

      cluster.zonekeeper("switchover").expect(0);
      cluster.zonekeeper("switchover").expect(0);

      awaitRefusals(cluster, leader, 2);
    }
  }

  @Test
  void one_that_is_taken_back_while_named_hangs_is_not_what_the_next_named_begins_with()
      throws IOException {
    try (LocalCluster cluster =
        LocalCluster.up("--primaries", "1", "--secondaries", "0", "--min-in-sync", "1")) {
      ClusterStatus status = cluster.status();
      UpdateKey key = UpdateKey.read(Path.of(status.keyFile()));
      Path file = cluster.dir().resolve("cluster.json");
      Path conf = cluster.agent("primary-0").data().resolve("named.conf");
      String withKey = Files.readString(file);
      String before = Files.readString(conf);
      cluster.kill("primary-0", What.NAMED, Signal.STOP);
      LocalCluster.edit(file, whole -> whole.putArray("keys"));
      await()
          .atMost(LocalCluster.HEALING)
          .pollInterval(Duration.ofMillis(10))
          .until(() -> !Files.readString(conf).equals(before));

      Files.writeString(file, withKey);

      Updates.sendUntilTaken(
          status.member("primary-0").dnsAddress(),
          () -> Updates.add(key, "back." + LocalCluster.ZONE, "192.0.2.1"));
    }
  }

  @Test
  void a_leader_that_could_not_give_named_a_new_cluster_key_tries_again() throws IOException {
    try (LocalCluster cluster =
        LocalCluster.up("--primaries", "1", "--secondaries", "0", "--min-in-sync", "1")) {
      Path conf = cluster.agent("primary-0").data().resolve("named.conf");
      Path inTheWay = conf.resolveSibling("named.conf.new");
      Files.createDirectories(inTheWay.resolve("full"));
      Files.writeString(
          new ClusterFolder(cluster.dir()).clusterKey(),
          TsigKey.generate("next", new SecureRandom()).statement(),
          StandardOpenOption.APPEND);
      await()
          .atMost(LocalCluster.HEALING)
          .until(() -> !cluster.logs().mentions("primary-0", "not serve what it should").isEmpty());

      Folders.delete(inTheWay);

      await().atMost(LocalCluster.HEALING).until(() -> Files.readString(conf).contains("\"next"));
    }
  }

  /** They would be lost: asked for again, it begins anew from its seed. */
  @Test
  void a_zone_that_is_removed_takes_no_updates_though_named_cannot_be_relieved_of_it()
      throws IOException {
    try (LocalCluster cluster =
        LocalCluster.up("--primaries", "1", "--secondaries", "0", "--min-in-sync", "1")) {
      Path file = cluster.dir().resolve("cluster.json");
      String without = Files.readString(file);
      cluster.zonekeeper("zone add", "gone.example").expect(0);
      String with = Files.readString(file);
      ClusterStatus status = cluster.status();
      InetSocketAddress server = status.member("primary-0").dnsAddress();
      UpdateKey key = UpdateKey.read(Path.of(status.keyFile()));
      Supplier<byte[]> update =
          () -> Updates.add(key, "gone.example", "a.gone.example", "192.0.2.1");
      Path inTheWay = cluster.agent("primary-0").data().resolve("named.conf.new");
      Files.createDirectories(inTheWay.resolve("full"));
      Files.writeString(file, without);
      await()
          .atMost(LocalCluster.HEALING)
          .until(() -> !cluster.logs().mentions("primary-0", "zones are not yet what").isEmpty());
      Files.writeString(file, with);

      assertThat(Updates.sendOverTcp(server, update.get())).isNotEqualTo("NOERROR");

      Updates.sendUntilTaken(server, () -> Updates.add(key, "a." + LocalCluster.ZONE, "192.0.2.1"));
      Folders.delete(inTheWay);
      Updates.sendUntilTaken(server, update);
    }
  }

  @Test
  void a_seed_that_is_slow_to_load_is_refused_by_the_next_leader_if_one_dies_while_it_tries_it()
      throws IOException {
    try (LocalCluster cluster = LocalCluster.up("--secondaries", "0")) {
      String first = cluster.awaitWhole().leader();
      Path seed = cluster.dir().resolve("slow.zone");
      Files.writeString(
          seed,
          IntStream.range(0, 16_000)
              .mapToObj(i -> "*.".repeat(115) + "n" + i + " TXT a\n")
              .collect(Collectors.joining("", SEED, "")));
      askFor(cluster, "slow.example", seed);
      ProcessHandle trying =
          await().atMost(LocalCluster.START).until(() -> whoReads(seed), Optional::isPresent).get();

      cluster.kill(first, What.BOTH, Signal.KILL);
      trying.destroyForcibly();

      String next =
          cluster
              .awaitStatus("another leads", s -> s.leader() != null && !s.leader().equals(first))
              .leader();
      await()
          .atMost(LocalCluster.START)
          .until(() -> !cluster.logs().mentions(next, "and others would wait").isEmpty());
    }
  }

  @Test
  void a_command_does_not_take_back_what_the_next_leader_has_made_meanwhile() throws IOException {
    try (LocalCluster cluster = LocalCluster.up("--primaries", "2", "--secondaries", "0")) {
      ClusterFolder folder = new ClusterFolder(cluster.dir());
      Name zone = Names.absolute("late.example");
      Path bad = Files.writeString(cluster.dir().resolve("bad.zone"), SEED + "a_b A 192.0.2.1\n");
      UpdateKey key = UpdateKey.read(Path.of(cluster.status().keyFile()));
      InetSocketAddress at = cluster.status().member("primary-0").dnsAddress();
      Place slow =
          beforeSecondEdit(
              folder,
              () -> {
                Files.writeString(
                    folder.cluster().zone(zone).orElseThrow().seed().orElseThrow(), SEED);
                cluster.zonekeeper("switchover").expect(0);
                await()
                    .atMost(LocalCluster.HEALING)
                    .until(() ->
                        Updates.sendOverTcp(
                                at,
                                Updates.add(key, "late.example", "kept.late.example", "192.0.2.1"))
                            .equals("NOERROR"));
              });
      var addition = new ZoneAddition(slow, new Silent(), InstantSource.system());

      assertThatThrownBy(() -> addition.add(zone, Optional.of(bad), List.of(), Optional.empty()))
          .hasMessageContaining("is served, and stays");

      assertThat(Answers.at(at, "kept.late.example", "A")).containsExactly("192.0.2.1");
    }
  }

  private record Silent() implements Progress {
    @Override
    public void say(String sentence) {}

    @Override
    public void waitsFor(String missing) {}
  }

  private static Place beforeSecondEdit(Place place, Executable meanwhile) {
    AtomicInteger edits = new AtomicInteger();
    return (Place)
        Proxy.newProxyInstance(
            Place.class.getClassLoader(),
            new Class<?>[] {Place.class},
            (_, method, arguments) -> {
              if (method.getName().equals("edit") && edits.incrementAndGet() == 2) {
                meanwhile.execute();
              }
              return method.invoke(place, arguments);
            });
  }

  @Test
  void a_seed_that_only_the_first_leader_would_load_is_refused() throws IOException {
    try (LocalCluster cluster = LocalCluster.up("--primaries", "2", "--secondaries", "0")) {
      Path glue = cluster.dir().resolve("glue.zone");
      Files.writeString(glue, SEED + "sub NS @\n@ DS 1 13 2 " + "ab".repeat(32) + "\n");
      Path generic = cluster.dir().resolve("generic.zone");
      Files.writeString(generic, SEED + "m MX \\# 5 000a015f00\n");

      askFor(cluster, "glue.example", glue);
      askFor(cluster, "generic.example", generic);

      await()
          .atMost(LocalCluster.START)
          .untilAsserted(() ->
              assertThat(cluster.zonekeeper("local status").out())
                  .containsPattern("glue.example .*named would not load it again")
                  .containsPattern("generic.example .*named would not load it again"));
    }
  }

  private static Optional<ProcessHandle> whoReads(Path file) {
    return ProcessHandle.allProcesses()
        .filter(one -> one.info().commandLine().orElse("").endsWith(file.toString()))
        .findAny();
  }

  private static void askFor(LocalCluster cluster, String zone, Path seed) {
    LocalCluster.edit(
        cluster.dir().resolve("cluster.json"),
        json ->
            json.withArrayProperty("zones")
                .addObject()
                .put("name", zone)
                .put("seed", seed.toString()));
  }

  private static void awaitRefusals(LocalCluster cluster, String member, int count) {
    await()
        .atMost(LocalCluster.START)
        .until(() -> cluster.logs().mentions(member, "more than 63500 octets").size() >= count);
  }
}
