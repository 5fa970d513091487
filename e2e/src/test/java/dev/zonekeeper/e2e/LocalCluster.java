package dev.zonekeeper.e2e;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertTimeoutPreemptively;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.zonekeeper.cli.InThisProcess;
import dev.zonekeeper.cluster.config.AgentFile;
import dev.zonekeeper.cluster.config.AtomicFile;
import dev.zonekeeper.cluster.config.ConfigException;
import dev.zonekeeper.cluster.config.MemberSettings;
import dev.zonekeeper.control.ClusterFolder;
import dev.zonekeeper.control.MemberProcess;
import dev.zonekeeper.lab.ClusterStatus;
import dev.zonekeeper.lab.LabCluster;
import dev.zonekeeper.lab.Launcher;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.LongStream;
import org.awaitility.core.ConditionTimeoutException;

/** A cluster on this machine, run by the real command line: five agents, five {@code named}. */
final class LocalCluster implements AutoCloseable {
  /** The zone every cluster has. */
  static final String ZONE = "example.com";

  /** How long a healthy machine may take to bring a hurt cluster back to whole. */
  static final Duration HEALING = Duration.ofSeconds(30);

  /** How long a command may take that starts members. */
  static final Duration START = Duration.ofSeconds(100);

  private static final Duration POLL = Duration.ofMillis(100);
  private static final ObjectMapper JSON = new ObjectMapper();

  /** Which processes of a member. */
  enum What {
    AGENT,
    NAMED,
    BOTH
  }

  /** How they are hurt, or woken. */
  enum Signal {
    KILL,
    STOP,
    CONT,
    TERM
  }

  /** Members live on when tests are interrupted. */
  private static final Set<LocalCluster> OPEN = ConcurrentHashMap.newKeySet();

  static {
    Runtime.getRuntime().addShutdownHook(new Thread(() -> OPEN.forEach(LocalCluster::close)));
  }

  private final Path dir;
  private final MemberLogs logs;

  private LocalCluster(Path dir) {
    this.dir = dir;
    this.logs = new MemberLogs(dir);
    OPEN.add(this);
  }

  /** Starts a cluster in a new folder and waits until it is whole. */
  static LocalCluster up(String... options) {
    return begin(_ -> {}, options);
  }

  /**
   * The same with members that wait long before they tell a client of an error: a planned change is
   * none, however slow the disk is.
   */
  static LocalCluster patient(String... options) {
    return begin(LocalCluster::becomePatient, options);
  }

  private static LocalCluster begin(Consumer<LocalCluster> change, String... options) {
    LocalCluster cluster = new LocalCluster(temporaryFolder());
    try {
      List<String> all = new ArrayList<>(List.of("--base-port", "" + FreePorts.block(80)));
      all.addAll(List.of(options));
      new LabCluster(new Launcher(Repository.zonekeeper()), cluster.dir).up(all);
      change.accept(cluster);
      cluster.awaitWhole();
      return cluster;
    } catch (AssertionError | IOException | InterruptedException | RuntimeException e) {
      String said = cluster.logs.sinceMark(60);
      cluster.close();
      throw new AssertionError("no cluster: " + e.getMessage() + "\n" + said, e);
    }
  }

  private void becomePatient() {
    down();
    editTiming(timing -> timing.put("syncTimeoutMillis", 10_000).put("writeHoldMillis", 20_000));
    upAgain();
  }

  /** Of all members, from their next start. */
  void editTiming(Consumer<ObjectNode> change) {
    for (ClusterStatus.Member member : status().members()) {
      edit(
          folder(member.name()).resolve("agent.json"),
          agent -> change.accept(agent.withObjectProperty("timing")));
    }
  }

  /** Changes what a file of JSON says. Members read theirs when they start. */
  static void edit(Path file, Consumer<ObjectNode> change) {
    try {
      ObjectNode json = (ObjectNode) JSON.readTree(file.toFile());
      change.accept(json);
      JSON.writeValue(file.toFile(), json);
    } catch (IOException e) {
      throw new UncheckedIOException("cannot edit " + file, e);
    }
  }

  Path dir() {
    return dir;
  }

  MemberLogs logs() {
    return logs;
  }

  Path folder(String member) {
    return dir.resolve("members").resolve(member);
  }

  /** How the member is run: its ports, its folders. */
  MemberSettings agent(String member) {
    try {
      return AgentFile.load(folder(member).resolve("agent.json")).settings();
    } catch (IOException | ConfigException e) {
      throw new AssertionError("cannot read how " + member + " is run", e);
    }
  }

  /** Where the cluster's lease lies. */
  Path leaseFile() {
    return dir.resolve("lease").resolve("lease.json");
  }

  /**
   * Runs a command against this cluster.
   *
   * @param command its words, such as {@code local kill}
   */
  Program.Outcome zonekeeper(String command, String... arguments) {
    List<String> words = new ArrayList<>(List.of(command.split(" ")));
    words.addAll(List.of(arguments));
    words.addAll(List.of("--dir", dir.toString()));
    var out = new ByteArrayOutputStream();
    var err = new ByteArrayOutputStream();
    Path build = Repository.build();
    int exit =
        assertTimeoutPreemptively(
            START,
            () ->
                InThisProcess.run(
                    build,
                    words,
                    new PrintStream(out, true, UTF_8),
                    new PrintStream(err, true, UTF_8)),
            () -> words + " has printed: " + out.toString(UTF_8) + err.toString(UTF_8));
    return new Program.Outcome(words, exit, out.toString(UTF_8), err.toString(UTF_8));
  }

  ClusterStatus status() {
    return ClusterStatus.parse(InThisProcess.status(dir));
  }

  String leader() {
    return awaitLeader().leader();
  }

  /** A status that has a leader: one that is slow to answer is in none. */
  ClusterStatus awaitLeader() {
    return awaitStatus("somebody leads", s -> s.leader() != null);
  }

  /** Polls the status until it satisfies the condition, which is put into words for the failure. */
  ClusterStatus awaitStatus(String inWords, Predicate<ClusterStatus> condition) {
    AtomicReference<ClusterStatus> last = new AtomicReference<>();
    try {
      await(inWords)
          .atMost(HEALING)
          .pollDelay(Duration.ZERO)
          .pollInterval(POLL)
          .until(() -> {
            last.set(status());
            return condition.test(last.get());
          });
      return last.get();
    } catch (ConditionTimeoutException e) {
      ClusterStatus status = last.get();
      throw new AssertionError(
          "expected within %s: %s. Instead: %s%nlast status: %s"
              .formatted(HEALING, inWords, status == null ? "" : status.ailments(), status),
          e);
    }
  }

  /** Waits until both answer, with the same serial of the zone. */
  void awaitSameSerial(String zone, String member, String other) {
    awaitStatus(
        "%s has the serial of %s that %s has".formatted(member, zone, other),
        s ->
            serial(s, member, zone).filter(serial(s, other, zone).orElse(-1L)::equals).isPresent());
  }

  private static Optional<Long> serial(ClusterStatus status, String member, String zone) {
    return Optional.ofNullable(status.member(member).serials()).map(all -> all.get(zone));
  }

  /** Waits until the cluster is as good as new. */
  ClusterStatus awaitWhole() {
    return awaitStatus("the cluster is whole", s -> s.ailments().isEmpty());
  }

  /** As {@code local kill} does it, but at this very moment. */
  void kill(String member, What what, Signal signal) {
    MemberProcess process = new MemberProcess(new ClusterFolder(dir).member(member));
    try {
      OptionalLong agent = what == What.NAMED ? OptionalLong.empty() : process.agent();
      OptionalLong named = what == What.AGENT ? OptionalLong.empty() : process.named();
      if (agent.isEmpty() && named.isEmpty()) {
        throw new AssertionError("nothing of " + member + " is running");
      }
      for (long pid : LongStream.concat(agent.stream(), named.stream()).toArray()) {
        AtomicFile.Work<Long, IOException> send =
            () -> {
              dev.zonekeeper.control.Signal.valueOf(signal.name()).send(pid);
              return pid;
            };
        // Stopped with the lock of the lease, it would stop all:
        // docs/operations/hanging-process.md.
        var _ =
            signal == Signal.STOP
                ? AtomicFile.locked(new ClusterFolder(dir).leaseFile(), send)
                : send.run();
      }
    } catch (IOException e) {
      throw new UncheckedIOException("cannot kill " + member, e);
    }
  }

  /** A signal takes a moment to end an agent, and until then it is not started again. */
  void start(String member) {
    MemberProcess process = new MemberProcess(new ClusterFolder(dir).member(member));
    await("the end of " + member)
        .pollDelay(Duration.ZERO)
        .pollInterval(POLL)
        .until(() -> process.agent().isEmpty());
    zonekeeper("local start", member).expect(0);
  }

  void wipe(String member) {
    zonekeeper("local wipe", member).expect(0);
  }

  /** Starts whatever is down. */
  void upAgain() {
    zonekeeper("local up").expect(0);
  }

  /** Stops everything, keeps the data. */
  void down() {
    zonekeeper("local down").expect(0);
  }

  /** Stops everything and removes the folder. */
  @Override
  public void close() {
    zonekeeper("local down", "--purge");
    Folders.delete(dir);
    OPEN.remove(this);
  }

  private static Path temporaryFolder() {
    try {
      return Files.createTempDirectory("zonekeeper-e2e-");
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
