package dev.zonekeeper.cli;

import dev.zonekeeper.control.ClusterFolder;
import dev.zonekeeper.control.MemberRemoval;
import dev.zonekeeper.control.OperationFailed;
import dev.zonekeeper.control.Place;
import dev.zonekeeper.control.Scaling;
import java.io.IOException;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** {@code zonekeeper member remove}: nobody counts on a member any more. */
@Command(
    name = "remove",
    mixinStandardHelpOptions = true,
    description = "Take a member out, be it up or down; if it leads it hands over first.")
final class MemberRemove implements Callable<Integer> {
  private final Terminal terminal;
  @Mixin private PlaceOption where;

  @Parameters(paramLabel = "NAME", description = "Such as primary-0.")
  private String name;

  MemberRemove(Terminal terminal) {
    this.terminal = terminal;
  }

  @Override
  public Integer call() throws IOException, OperationFailed {
    Place place = where.place();
    if (!(place instanceof ClusterFolder folder)) {
      throw OperationFailed.refused(Scaling.toRemove(place.cluster(), place.named(name)));
    }
    if (folder.cluster().member(name).isPresent()) {
      KeptLease.of(folder, name)
          .checkNotAheadOf(
              folder.lease(), "first: local wipe %s --accept-data-loss".formatted(name));
    }
    String rest =
        new MemberRemoval(folder, terminal, terminal.clock())
            .remove(name)
            .map(aside -> "what it had is in " + aside)
            .orElse("it had no folder");
    terminal.out().printf("%s is no member any more; %s%n", name, rest);
    return 0;
  }
}
