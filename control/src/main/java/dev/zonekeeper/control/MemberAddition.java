package dev.zonekeeper.control;

import dev.zonekeeper.cluster.config.ClusterFile;
import java.io.IOException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;

/**
 * Adds a member to a cluster on this machine. Commits wait for a new primary member only once it
 * has all data.
 */
public final class MemberAddition {
  private static final Duration HAS_DATA = Duration.ofMinutes(10);

  private final ClusterFolder folder;
  private final MemberStart start;
  private final Waiting waiting;

  /**
   * Tells {@code progress} what it waits for.
   *
   * @param start for the new member alone
   */
  public MemberAddition(
      ClusterFolder folder, MemberStart start, Progress progress, InstantSource clock) {
    this.folder = folder;
    this.start = start;
    this.waiting = new Waiting(progress, clock);
  }

  /**
   * Makes the member, starts it, and returns when it is in sync; a secondary: when it serves all
   * zones.
   *
   * @param name empty for the next one, such as {@code primary-3}
   * @param basePort it has the ports from {@code basePort + 1} to {@code + 7}; empty for the next
   *     ones that are free
   * @return what the others know of it
   * @throws OperationFailed refused: there is no such member then; or it has not all data in time,
   *     but later
   */
  public ClusterFile.Member add(ClusterFile.Kind kind, Optional<String> name, OptionalInt basePort)
      throws IOException, OperationFailed {
    NewMember member = NewMember.of(folder, kind, name, basePort);
    StatusReader reader = new StatusReader(folder);
    ClusterStatus status = reader.readPatiently();
    if (status.leader().isEmpty()) {
      throw OperationFailed.refused(
          status.whyNoLeader()
              + ", so nobody can take a member in; see: "
              + folder.statusCommand());
    }
    begin(member);
    waiting.until(
        () -> {
          start.checkRunning();
          return reader.read().missingAt(member.name());
        },
        HAS_DATA);
    return member.entry();
  }

  /** If the member does not come up it is gone again, unless the lease names it by then. */
  private void begin(NewMember member) throws IOException, OperationFailed {
    ClusterFolder.MemberFolder home = folder.member(member.name());
    makeFolder(home);
    try {
      member.create(folder);
      folder.edit(cluster -> with(cluster, member.entry()));
      start.start(List.of(home));
      start.awaitAnswers(waiting);
    } catch (OperationFailed failed) {
      throw isUndone(member.name())
          ? OperationFailed.refused(failed.getMessage(), failed)
          : OperationFailed.notDone(
              "%s. It is a member, and may hold updates: local start %s"
                  .formatted(failed.getMessage(), member.name()));
    } catch (IOException | RuntimeException failed) {
      boolean _ = isUndone(member.name());
      throw failed;
    }
  }

  /** It may have come into the in-sync set, and even have led, between two looks at it. */
  private boolean isUndone(String name) throws IOException, OperationFailed {
    ClusterFolder.MemberFolder home = folder.member(name);
    new MemberProcess(home).killBoth();
    if (Files.exists(home.data()) && MemberRemoval.stillCounts(folder.lease(), name).isPresent()) {
      return false;
    }
    folder.edit(cluster -> MemberRemoval.without(cluster, name));
    Folders.delete(home.root());
    return true;
  }

  /** Whoever makes the folder makes the member. */
  private static void makeFolder(ClusterFolder.MemberFolder home)
      throws IOException, OperationFailed {
    try {
      Files.createDirectory(home.root());
    } catch (FileAlreadyExistsException taken) {
      throw OperationFailed.refused(
          home.root() + " is there already, and the cluster file names no such member", taken);
    }
  }

  /** The cluster with the member, in the order that people look for it. */
  static ClusterFile with(ClusterFile cluster, ClusterFile.Member member) {
    List<ClusterFile.Member> members = new ArrayList<>(cluster.members());
    members.add(member);
    members.sort(
        Comparator.comparing(ClusterFile.Member::kind)
            .thenComparingInt(other -> other.name().length())
            .thenComparing(ClusterFile.Member::name));
    return cluster.withMembers(members);
  }
}
