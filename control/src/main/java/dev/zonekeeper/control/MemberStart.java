package dev.zonekeeper.control;

import dev.zonekeeper.cluster.config.AtomicFile;
import dev.zonekeeper.cluster.config.ZoneMemory;
import dev.zonekeeper.cluster.status.MemberStatus;
import dev.zonekeeper.dns.net.Heap;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Starts members on this machine, and knows of those that it has started whether they still run.
 */
public final class MemberStart {
  private static final Duration ANSWERS = Duration.ofSeconds(30);

  private final ClusterFolder folder;
  private final List<String> agentCommand;
  private final Map<String, Process> started = new LinkedHashMap<>();

  /**
   * Starts nothing yet.
   *
   * @param agentCommand {@code java} and its arguments, to which {@code agent --config FILE} is
   *     added
   */
  public MemberStart(ClusterFolder folder, List<String> agentCommand) {
    this.folder = folder;
    this.agentCommand = List.copyOf(agentCommand);
  }

  /**
   * Starts the agents of those whose agent does not run.
   *
   * @throws OperationFailed refused: a port is taken, or the cluster is another user's. None was
   *     started. Also if a member's own file cannot be used; the others are started then
   */
  public void start(List<ClusterFolder.MemberFolder> members) throws IOException, OperationFailed {
    checkUser();
    // Two who start the same members would kill what the other one has started.
    AtomicFile.locked(
        folder.root().resolve("start"),
        () -> {
          startDown(members);
          return null;
        });
  }

  /**
   * Nobody but root gets that far as another user. What the members write then is root's, and as
   * their own user they could not start any more.
   */
  private void checkUser() throws IOException, OperationFailed {
    String owner = Files.getOwner(folder.keys()).getName();
    Optional<String> user = ProcessHandle.current().info().user();
    if (user.filter(name -> !name.equals(owner)).isPresent()) {
      throw OperationFailed.refused(
          "the cluster in %s is that of %s; start its members as that user"
              .formatted(folder.root(), owner));
    }
  }

  private void startDown(List<ClusterFolder.MemberFolder> members)
      throws IOException, OperationFailed {
    List<ClusterFolder.MemberFolder> down = new ArrayList<>();
    for (ClusterFolder.MemberFolder member : members) {
      if (new MemberProcess(member).agent().isEmpty()) {
        down.add(member);
      }
    }
    List<String> wrong = new ArrayList<>();
    for (ClusterFolder.MemberFolder member : List.copyOf(down)) {
      Optional<String> mistake = mistakeIn(member);
      if (mistake.isPresent()) {
        wrong.add(member.member() + " is not started: " + mistake.get());
        down.remove(member);
      } else {
        new MemberProcess(member).killBoth();
        Ports.awaitFree(member.settings());
      }
    }
    List<String> command = new ArrayList<>(agentCommand);
    int heap = ZoneMemory.heapMib(zones());
    command.add(1, "-Xmx" + (heap + ZoneMemory.RESERVE_MIB) + "m");
    command.add(1, "-D" + Heap.RESERVE + "=" + ZoneMemory.RESERVE_MIB);
    for (ClusterFolder.MemberFolder member : down) {
      started.put(member.member(), new MemberProcess(member).start(command));
    }
    if (!wrong.isEmpty()) {
      String why = String.join("; ", wrong);
      throw down.isEmpty()
          ? OperationFailed.refused(why)
          : OperationFailed.notDone(why + "; the others are started");
    }
  }

  /** The cluster may keep zones that its file has lost. */
  private int zones() throws IOException, OperationFailed {
    return folder.allMembers().stream()
        .mapToInt(ClusterFolder.MemberFolder::zones)
        .reduce(folder.inForce().zones().size(), Math::max);
  }

  private static Optional<String> mistakeIn(ClusterFolder.MemberFolder member) throws IOException {
    try {
      var _ = member.settings();
      return Optional.empty();
    } catch (NoSuchFileException missing) {
      return Optional.of(missing.getFile() + ": no such file");
    } catch (OperationFailed wrong) {
      return Optional.of(wrong.getMessage());
    }
  }

  /** The names of those that it has started, with their agents' pids. */
  public Map<String, Long> started() {
    Map<String, Long> pids = new LinkedHashMap<>();
    started.forEach((member, agent) -> pids.put(member, agent.pid()));
    return pids;
  }

  /** Returns when the agents of all that it has started answer. */
  public void awaitAnswers(Waiting waiting) throws OperationFailed {
    StatusReader reader = new StatusReader(folder);
    waiting.until(
        () -> {
          checkRunning();
          ClusterStatus status = reader.read();
          for (String name : started.keySet()) {
            MemberStatus member = status.stillThere(name);
            if (!member.answers()) {
              return Optional.of(name + ": " + member.why());
            }
          }
          return Optional.empty();
        },
        ANSWERS);
  }

  /** Starts those, too, that were still ending when it looked before. */
  public void startEnded(List<ClusterFolder.MemberFolder> members)
      throws IOException, OperationFailed {
    List<ClusterFolder.MemberFolder> ended = new ArrayList<>();
    for (ClusterFolder.MemberFolder member : members) {
      if (!started.containsKey(member.member()) && new MemberProcess(member).agent().isEmpty()) {
        ended.add(member);
      }
    }
    if (!ended.isEmpty()) {
      start(ended);
    }
  }

  /**
   * Looks whether all that it has started still run.
   *
   * @throws OperationFailed one does not; the message has the last that it said
   */
  public void checkRunning() throws IOException, OperationFailed {
    for (Map.Entry<String, Process> member : started.entrySet()) {
      if (!member.getValue().isAlive()) {
        ClusterFolder.MemberFolder home = folder.member(member.getKey());
        throw OperationFailed.notDone(
            "the agent of %s ended; %s (%s)"
                .formatted(member.getKey(), new MemberProcess(home).lastWords(), home.log()));
      }
    }
  }
}
