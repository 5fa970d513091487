package dev.zonekeeper.cli;

import dev.zonekeeper.control.ClusterFolder;
import dev.zonekeeper.control.ClusterStatus;
import dev.zonekeeper.control.Folders;
import dev.zonekeeper.control.MemberProcess;
import dev.zonekeeper.control.OperationFailed;
import dev.zonekeeper.control.StatusReader;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code zonekeeper local wipe}: what a dead disk looks like. */
@Command(
    name = "wipe",
    mixinStandardHelpOptions = true,
    description = "Stop a member and throw its disk away.")
final class LocalWipe implements Callable<Integer> {
  private static final Duration TAKEOVER = Duration.ofSeconds(30);

  private final Terminal terminal;
  @Mixin private DirOption dir;

  @Parameters(paramLabel = "MEMBER", description = "Such as primary-0; or: leader.")
  private String member;

  @Option(
      names = "--accept-data-loss",
      description = "Also if no other member that is up has all acknowledged updates.")
  private boolean acceptDataLoss;

  LocalWipe(Terminal terminal) {
    this.terminal = terminal;
  }

  @Override
  public Integer call() throws IOException, OperationFailed {
    ClusterFolder.MemberFolder home = dir.folder().known(member);
    String name = home.member();
    checkOthersHaveAll(name);
    MemberProcess process = new MemberProcess(home);
    process.stop();
    process.checkStopped();
    try {
      checkOthersHaveAll(name); // the last one may have gone meanwhile
    } catch (OperationFailed last) {
      throw OperationFailed.notDone(
          "%s. It is stopped now, and has its data; next: local start %s"
              .formatted(last.getMessage(), name));
    }
    // First, so that a wipe that is cut off leaves no part of a disk that counts as in sync.
    Files.deleteIfExists(home.data().resolve("member.json"));
    Folders.delete(home.data());
    terminal
        .out()
        .printf("%s is stopped and its disk is empty; next: local start %s%n", name, name);
    return 0;
  }

  /** Only a leader says which zones it does without; where one is about to be, it is waited for. */
  private ClusterStatus status(String name) throws IOException, OperationFailed {
    StatusReader reader = new StatusReader(dir.folder());
    ClusterStatus now = reader.read();
    if (acceptDataLoss || now.leader().isPresent() || !isAnotherInSync(now, name)) {
      return now;
    }
    terminal
        .waiting()
        .until(
            () ->
                reader.read().leader().isPresent() ? Optional.empty() : Optional.of("nobody leads"),
            TAKEOVER);
    return reader.read();
  }

  private static boolean isAnotherInSync(ClusterStatus now, String name) {
    return now.members().stream()
        .filter(other -> !other.name().equals(name) && other.healthy())
        .anyMatch(now::isInSync);
  }

  private void checkOthersHaveAll(String name) throws IOException, OperationFailed {
    KeptLease kept = KeptLease.of(dir.folder(), name);
    ClusterStatus now = status(name);
    // One that is not in sync may have a zone that a leader did without.
    boolean mayHaveAll =
        now.member(name).mayLead()
            || now.lease()
                .or(kept.memory()::lease)
                .filter(lease -> lease.inSyncNames().contains(name))
                .isPresent();
    if (mayHaveAll && !isAnotherInSync(now, name) && !acceptDataLoss) {
      throw OperationFailed.refused(
          "%s may have the only copy of acknowledged updates: wait until another member is in sync, or give --accept-data-loss"
              .formatted(name));
    }
    if (!acceptDataLoss) {
      kept.checkNotAheadOf(now.lease(), "give --accept-data-loss");
    }
    Optional<String> zone = now.zoneLastHeldBy(name);
    if (zone.isPresent() && !acceptDataLoss) {
      throw OperationFailed.refused(
          "%s may have the last state of %s, which the leader does without: see local status, or give --accept-data-loss"
              .formatted(name, zone.get()));
    }
  }
}
