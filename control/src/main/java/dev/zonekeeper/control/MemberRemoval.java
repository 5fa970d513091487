package dev.zonekeeper.control;

import dev.zonekeeper.cluster.config.ClusterFile;
import dev.zonekeeper.core.Lease;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/** Takes a member out of a cluster on this machine; its data is kept aside. */
public final class MemberRemoval {
  private static final Duration LEFT = Duration.ofSeconds(20);
  private static final DateTimeFormatter STAMP =
      DateTimeFormatter.ofPattern("uuuuMMdd'T'HHmmss.SSS'Z'").withZone(ZoneOffset.UTC);

  /** Of folders that may be a member's. */
  private static final Pattern NAME = Pattern.compile("[a-z0-9-]+");

  private final ClusterFolder folder;
  private final Progress progress;
  private final InstantSource clock;

  /** Tells {@code progress} what it does and what it waits for. */
  public MemberRemoval(ClusterFolder folder, Progress progress, InstantSource clock) {
    this.folder = folder;
    this.progress = progress;
    this.clock = clock;
  }

  /**
   * Removes the member, be it up or down. If it leads it hands over first. Returns when nobody
   * counts on it any more and it is stopped.
   *
   * @return where its folder is now; empty if it had none
   * @throws OperationFailed refused: there is no such member, or too few would be left
   */
  public Optional<Path> remove(String name) throws IOException, OperationFailed {
    if (isHalfRemoved(name)) {
      new Waiting(progress, clock).until(() -> stillCounts(folder.lease(), name), LEFT);
    } else {
      takeOut(folder.named(name));
    }
    MemberProcess process = new MemberProcess(folder.member(name));
    process.stop();
    process.checkStopped();
    return Files.exists(folder.member(name).root())
        ? Optional.of(putAside(name))
        : Optional.empty();
  }

  /** Whether a command like this one was interrupted. */
  private boolean isHalfRemoved(String name) throws IOException, OperationFailed {
    return folder.cluster().member(name).isEmpty()
        && NAME.matcher(name).matches()
        && Files.exists(folder.member(name).root());
  }

  private void takeOut(ClusterFile.Member member) throws IOException, OperationFailed {
    String name = member.name();
    // One that the file has made a secondary stays a primary for as long as it is needed.
    boolean isPrimary =
        member.kind() == ClusterFile.Kind.PRIMARY || stillCounts(folder.lease(), name).isPresent();
    if (isPrimary) {
      ClusterStatus status = new StatusReader(folder).readPatiently();
      checkCanLeave(folder.cluster(), status, name);
      if (status.leader().equals(Optional.of(name))) {
        String next = new Switchover(folder, progress, clock).to(Optional.empty()).leader();
        progress.say(next + " leads now");
      }
      leave(member);
    } else {
      folder.edit(cluster -> without(cluster, name));
    }
  }

  /** Too few to hold an update would stop all writes. */
  private void checkCanLeave(ClusterFile cluster, ClusterStatus status, String name)
      throws OperationFailed {
    long left = cluster.primaries().stream().filter(other -> !other.name().equals(name)).count();
    if (left == 0) {
      throw OperationFailed.refused(name + " is the last primary member; add another one first");
    }
    if (left < cluster.minInSync()) {
      throw OperationFailed.refused(
          "updates need %d primary members (minInSync), and without %s there would be %d; add one first"
              .formatted(cluster.minInSync(), name, left));
    }
    if (status.leader().isEmpty()) {
      throw OperationFailed.refused(
          status.whyNoLeader()
              + ", so nobody can take a member out; see: "
              + folder.statusCommand());
    }
    Optional<String> zone = status.zoneLastHeldBy(name);
    if (zone.isPresent()) {
      throw OperationFailed.refused(
          "%s may have the last state of %s, which the leader does without; see: %s"
              .formatted(name, zone.get(), folder.statusCommand()));
    }
    List<String> staying =
        status.inSyncAndUp().stream().filter(other -> !other.equals(name)).toList();
    if (status.inSync().contains(name) && staying.size() < cluster.minInSync()) {
      throw OperationFailed.refused(
          "updates need %d members in sync, and without %s there would be %s; see: %s"
              .formatted(
                  cluster.minInSync(),
                  name,
                  staying.isEmpty() ? "none" : "only " + String.join(", ", staying),
                  folder.statusCommand()));
    }
  }

  /** Returns when nobody counts on it any more; if that takes too long it stays. */
  private void leave(ClusterFile.Member member) throws IOException, OperationFailed {
    folder.edit(cluster -> without(cluster, member.name()));
    boolean hasLeft = false;
    try {
      new Waiting(progress, clock).until(() -> stillCounts(folder.lease(), member.name()), LEFT);
      hasLeft = true;
    } catch (OperationFailed late) {
      throw OperationFailed.refused(late.getMessage() + "; it stays", late);
    } finally {
      if (!hasLeft) {
        folder.edit(cluster -> MemberAddition.with(cluster, member));
      }
    }
  }

  /** Why the member may be needed, in a sentence; empty if the lease does not name it. */
  static Optional<String> stillCounts(Optional<Lease> lease, String name) {
    if (lease.isEmpty()) {
      return Optional.of("there is no lease now");
    }
    if (lease.get().inSyncNames().contains(name)) {
      return Optional.of(name + " is in the in-sync set still");
    }
    return lease.get().primaries().contains(name)
        ? Optional.of(name + " is in the primary set still")
        : Optional.empty();
  }

  /** For a member of the same name that comes later it would be somebody else's data. */
  private Path putAside(String name) throws IOException {
    Path removed = folder.removed();
    Files.createDirectories(removed);
    return Files.move(
        folder.member(name).root(), removed.resolve(name + "-" + STAMP.format(clock.instant())));
  }

  /** The cluster without the member. */
  static ClusterFile without(ClusterFile cluster, String member) {
    return cluster.withMembers(
        cluster.members().stream().filter(other -> !other.name().equals(member)).toList());
  }
}
