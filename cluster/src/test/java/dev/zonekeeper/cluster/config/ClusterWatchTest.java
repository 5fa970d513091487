package dev.zonekeeper.cluster.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.RandomAccessFile;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.xbill.DNS.Name;

class ClusterWatchTest {
  private static final Duration OFTEN = Duration.ofMillis(1);
  private static final Name ZONE = Name.fromConstantString("a.");

  @TempDir private Path folder;

  private static ClusterFile cluster(String name) {
    return new ClusterFile(
        name,
        1,
        List.of(
            new ClusterFile.Member(
                "primary-0", ClusterFile.Kind.PRIMARY, at(1), at(2), at(3), List.of())),
        List.of(),
        List.of());
  }

  private static InetSocketAddress at(int port) {
    return new InetSocketAddress(InetAddress.getLoopbackAddress(), port);
  }

  @Test
  void whoStartsWhileTheFileHasAMistakeGoesByTheLastGoodOneUntilThereIsABetter() throws Exception {
    Path file = folder.resolve("cluster.json");
    ClusterFile good =
        cluster("one")
            .withKeys(
                List.of(
                    new ClusterFile.Key(
                        Name.fromConstantString("a."), folder.resolve("a.key"), List.of(), true)));
    good.write(file);
    assertThat(new ClusterWatch(file, OFTEN).current()).isEqualTo(good);

    Files.writeString(file, "{");
    ClusterWatch watch = new ClusterWatch(file, OFTEN);

    assertThat(watch.current()).isEqualTo(good);
    assertThat(watch.isStandIn()).isTrue();
    BlockingQueue<ClusterFile> heard = new LinkedBlockingQueue<>();
    Thread follower = Thread.ofVirtual().start(() -> follow(watch, heard));
    cluster("two").write(file);
    assertThat(heard.poll(10, TimeUnit.SECONDS)).isEqualTo(cluster("two"));
    assertThat(watch.isStandIn()).isFalse();
    follower.interrupt();
    follower.join();
  }

  @Test
  void aCommandWritesNothingThatIsTooLargeForAgents() throws Exception {
    Path file = folder.resolve("cluster.json");
    cluster("one").write(file);
    ClusterFile good = new ClusterWatch(file, OFTEN).current();
    List<ClusterFile.Key> keys =
        IntStream.range(0, 7_000)
            .mapToObj(i ->
                new ClusterFile.Key(
                    Name.fromConstantString("k" + i + "."),
                    folder.resolve("d/".repeat(500)),
                    List.of(),
                    true))
            .toList();

    assertThatThrownBy(() -> ClusterWatch.edit(file, it -> it.withKeys(keys)))
        .hasMessageContaining("KiB at most");

    assertThat(ClusterFile.load(file)).isEqualTo(good);
    assertThat(ClusterWatch.lastGood(file)).contains(good);
  }

  @Test
  void aSmallFileCanHaveTooManyPartsForAnAgent() throws Exception {
    Path file =
        Files.writeString(folder.resolve("other.json"), "[" + "{},".repeat(500_000) + "{}]");

    assertThatThrownBy(() -> JsonRoom.ofAgent(1).content(file))
        .hasMessageContaining("brackets at most");
  }

  @Test
  void whatACommandHasWrittenWhileNoAgentRanIsTheLastGoodOne() throws Exception {
    Path file = folder.resolve("cluster.json");
    cluster("one").write(file);
    ClusterWatch.edit(file, _ -> cluster("two"));

    Files.writeString(file, "{");

    assertThat(new ClusterWatch(file, OFTEN).current()).isEqualTo(cluster("two"));
  }

  @Test
  void anAgentThatStoodStillDoesNotBringAnOlderOneBack() throws Exception {
    Path file = folder.resolve("cluster.json");
    cluster("one").write(file);
    try (var late =
        AtomicFile.Replacement.of(
            folder.resolve("cluster.json.last-good"), Files.readAllBytes(file), "rw-r--r--")) {
      ClusterWatch.edit(file, _ -> cluster("two"));

      assertThatThrownBy(late::takePlace).isInstanceOf(NoSuchFileException.class);
    }
    assertThat(ClusterWatch.lastGood(file)).contains(cluster("two"));
  }

  @Test
  void whoHasMissedTheLastGoodOneGoesByItWhenTheFileHasAMistake() throws Exception {
    Path file = folder.resolve("cluster.json");
    cluster("one").write(file);
    ClusterWatch watch = new ClusterWatch(file, OFTEN);
    ClusterWatch.edit(file, _ -> cluster("two"));
    Files.writeString(file, "{");

    BlockingQueue<ClusterFile> heard = new LinkedBlockingQueue<>();
    Thread follower = Thread.ofVirtual().start(() -> follow(watch, heard));

    assertThat(heard.poll(10, TimeUnit.SECONDS)).isEqualTo(cluster("two"));
    assertThat(watch.isStandIn()).isTrue();
    follower.interrupt();
    follower.join();
  }

  @ParameterizedTest
  @CsvSource({"false, false", "false, true", "true, false", "true, true"})
  void aZoneThatLeftTheFileWhileNobodyLookedMayHaveDoneSoByMistake(
      boolean isReplaced, boolean hasTypo) throws Exception {
    Path file = folder.resolve("cluster.json");
    withZone(Optional.of("first")).write(file);
    ClusterWatch watch = new ClusterWatch(file, OFTEN, Duration.ZERO);
    ClusterWatch.edit(file, _ -> isReplaced ? withZone(Optional.of("other")) : cluster("one"));
    if (hasTypo) {
      Files.writeString(file, "{");
    }

    BlockingQueue<ClusterFile> heard = new LinkedBlockingQueue<>();
    Thread follower = Thread.ofVirtual().start(() -> follow(watch, heard));
    assertThat(heard.poll(10, TimeUnit.SECONDS)).isNotNull();
    assertThat(watch.lackedByMistake()).containsExactly(ZONE);

    withZone(Optional.empty()).write(file);
    assertThat(heard.poll(10, TimeUnit.SECONDS)).isNotNull();
    assertThat(watch.lackedByMistake()).isEmpty();
    follower.interrupt();
    follower.join();
  }

  @Test
  void soMayOneThatAFileLacksWhichHadAMistakeAtTheStart() throws Exception {
    Path file = folder.resolve("cluster.json");
    cluster("one").write(file);
    ClusterWatch.edit(file, _ -> withZone(Optional.empty()));
    Files.writeString(file, "{");
    ClusterWatch watch = new ClusterWatch(file, OFTEN, Duration.ofDays(1));
    BlockingQueue<ClusterFile> heard = new LinkedBlockingQueue<>();
    Thread follower = Thread.ofVirtual().start(() -> follow(watch, heard));

    cluster("one").write(file);

    assertThat(heard.poll(10, TimeUnit.SECONDS)).isNotNull();
    assertThat(watch.lackedByMistake()).containsExactly(ZONE);
    follower.interrupt();
    follower.join();
  }

  private static ClusterFile withZone(Optional<String> id) {
    return cluster("one")
        .withZones(List.of(new ClusterFile.Zone(id, ZONE, Optional.empty(), List.of())));
  }

  private static void follow(ClusterWatch watch, BlockingQueue<ClusterFile> heard) {
    try {
      watch.run(heard::add);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  @Test
  void whereThereNeverWasAGoodOneTheMistakeIsTold() throws Exception {
    Path file = Files.writeString(folder.resolve("cluster.json"), "{");

    assertThatThrownBy(() -> new ClusterWatch(file, OFTEN))
        .isInstanceOf(ConfigException.class)
        .hasMessageStartingWith(file + ": line 1: ");
  }

  @Test
  void aHugeFileInItsPlaceIsAMistakeLikeAnother() throws Exception {
    Path file = folder.resolve("cluster.json");
    cluster("one").write(file);
    ClusterWatch.edit(file, _ -> cluster("two"));
    try (var sparse = new RandomAccessFile(file.toFile(), "rw")) {
      sparse.setLength(Runtime.getRuntime().maxMemory());
    }

    assertThat(new ClusterWatch(file, OFTEN).current()).isEqualTo(cluster("two"));
  }
}
