package dev.zonekeeper.e2e;

import static dev.zonekeeper.e2e.LocalCluster.ZONE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.zonekeeper.agent.batch.RandomUpdates;
import dev.zonekeeper.agent.batch.Told;
import dev.zonekeeper.bench.load.ZoneContent;
import dev.zonekeeper.dns.TsigKey;
import dev.zonekeeper.lab.ClusterStatus;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Random;
import java.util.SequencedSet;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.xbill.DNS.Type;

/**
 * Random updates, at once through all gateways of a cluster, and one by one to a {@code named} that
 * knows nothing of us, in the order in which the leader has taken them.
 */
final class ClusterComparedTest {
  private static final Duration FOR = Duration.ofSeconds(Long.getLong("compare.seconds", 20));
  private static final int SETS_OF_A_LEADER = 10;

  @RegisterExtension
  static final ClusterExtension EXTENSION =
      ClusterExtension.patient("--secondaries", "1", "--zone", "other.example");

  private final LocalCluster cluster = EXTENSION.cluster();
  private int sets;
  private int largestBatch;

  @Test
  void the_answers_are_the_same_and_so_is_the_zone_at_every_member(@TempDir Path folder)
      throws IOException {
    long seed = Long.getLong("compare.seed", new Random().nextLong());
    System.out.println("-Dcompare.seed=" + seed);
    Random random = new Random(seed);
    try (BareServer bare =
        new BareServer(folder, "check-integrity no;", RandomUpdates.KEYS, ZONE)) {
      beginWith(folder.resolve(ZONE + ".db"));
      long end = System.nanoTime() + FOR.toNanos();
      do {
        ClusterStatus status = cluster.awaitWhole();
        for (int i = 0; i < SETS_OF_A_LEADER; i++) {
          compareAnswers(RandomUpdates.set(random, sets++), status, bare);
        }
        compareZones(status, bare);
        cluster.zonekeeper("switchover").expect(0);
      } while (System.nanoTime() - end < 0);
    }
    System.out.printf("%d sets compared, up to %d updates as one%n", sets, largestBatch);
    assertThat(largestBatch).isGreaterThan(1);
  }

  /**
   * The zone and the keys that the bare server has; and leaders that say what they take, and stay
   * on a busy machine: the order of a set is read from one log.
   */
  private void beginWith(Path zoneFile) throws IOException {
    cluster.down();
    cluster.editTiming(timing -> timing.put("leaseMillis", 20_000).put("heartbeatsMissed", 40));
    Files.copy(zoneFile, cluster.dir().resolve("compared.zone"));
    for (TsigKey key : RandomUpdates.KEYS.keySet()) {
      key.write(cluster.dir().resolve(key.name() + "key"));
    }
    LocalCluster.edit(
        cluster.dir().resolve("cluster.json"),
        file -> {
          file.withArray("zones").addObject().put("name", ZONE).put("seed", "compared.zone");
          RandomUpdates.KEYS.forEach((key, rule) -> {
            ObjectNode entry = file.withArray("keys").addObject();
            entry.put("name", key.name().toString(true)).put("file", key.name() + "key");
            rule.ifPresent(
                one -> entry.withArray("grants").addObject().put("zone", ZONE).put("rule", one));
          });
        });
    Program.of(Repository.zonekeeper().toString(), "local", "up", "--dir", cluster.dir().toString())
        .with("ZONEKEEPER_JAVA_OPTIONS", "-Dzonekeeper.debug=agent.batch.Judge")
        .within(LocalCluster.START)
        .run()
        .expect(0);
  }

  private void compareAnswers(List<byte[]> updates, ClusterStatus status, BareServer bare)
      throws IOException {
    cluster.logs().mark();
    Map<Integer, byte[]> answers = atOnce(updates, status.primaries());
    try (Wire.Tcp oneByOne = new Wire.Tcp(bare.socket())) {
      for (int id : order(status.leader(), updates.size())) {
        byte[] update = updates.get(id);
        oneByOne.send(update);
        assertThat(Told.to(update, answers.get(id)))
            .as(() -> "set %d, update %d, which %s".formatted(sets, id, Told.of(update)))
            .isEqualTo(Told.to(update, oneByOne.receive(Wire.PATIENCE).orElseThrow()));
      }
    }
  }

  /** The answers, by their IDs. */
  private static Map<Integer, byte[]> atOnce(
      List<byte[]> updates, List<ClusterStatus.Member> members) {
    List<Wire.Tcp> gateways = members.stream().map(one -> new Wire.Tcp(one.dnsAddress())).toList();
    try {
      for (int i = 0; i < updates.size(); i++) {
        gateways.get(i % gateways.size()).send(updates.get(i));
      }
      Map<Integer, byte[]> answers = new HashMap<>();
      for (int i = 0; i < updates.size(); i++) {
        byte[] answer =
            gateways.get(i % gateways.size()).receive(LocalCluster.HEALING).orElseThrow();
        answers.put((int) ByteBuffer.wrap(answer).getShort(), answer);
      }
      return answers;
    } finally {
      gateways.forEach(Wire.Tcp::close);
    }
  }

  /** Last come those that were in no batch, as with a forged signature: they change nothing. */
  private SequencedSet<Integer> order(String leader, int count) {
    SequencedSet<Integer> ids = new LinkedHashSet<>();
    for (String line : cluster.logs().mentions(leader, "named has judged")) {
      String[] batch =
          line.substring(line.lastIndexOf('[') + 1, line.lastIndexOf(']')).split(", ", -1);
      Arrays.stream(batch).map(Integer::valueOf).forEach(ids::add);
      largestBatch = Math.max(largestBatch, batch.length);
    }
    IntStream.range(0, count).forEach(ids::add);
    return ids;
  }

  private void compareZones(ClusterStatus status, BareServer bare) throws IOException {
    Set<String> expected =
        lines(ZoneContent.transfer(bare.socket(), Names.absolute(ZONE), bare.key().tsig()));
    for (ClusterStatus.Member member : status.members()) {
      await()
          .atMost(LocalCluster.HEALING)
          .untilAsserted(() ->
              assertThat(lines(ZoneCopy.of(cluster, member.name(), ZONE).content()))
                  .as("%s after set %d", member.name(), sets)
                  .isEqualTo(expected));
    }
  }

  /** The case of names does not count (RFC 4343). */
  private static Set<String> lines(ZoneContent zone) {
    return zone.records().stream()
        .filter(record -> record.getType() != Type.SOA)
        .map(record -> record.toString().toLowerCase(Locale.ROOT))
        .collect(Collectors.toSet());
  }
}
