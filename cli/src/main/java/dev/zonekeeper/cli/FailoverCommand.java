package dev.zonekeeper.cli;

import dev.zonekeeper.control.ForcedFailover;
import dev.zonekeeper.control.Loss;
import dev.zonekeeper.control.OperationFailed;
import dev.zonekeeper.control.Place;
import dev.zonekeeper.control.StatusReader;
import java.io.IOException;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code zonekeeper failover}: the last resort, when no member that may take over is left. */
@Command(
    name = "failover",
    mixinStandardHelpOptions = true,
    description = {
      "Make a member the leader although it may lack acknowledged updates.",
      "Only for when no in-sync member can come back: otherwise start that one instead."
    })
final class FailoverCommand implements Callable<Integer> {
  private final Terminal terminal;
  @Mixin private PlaceOption where;

  @Option(names = "--force", description = "Needed: without it the cluster decides by itself.")
  private boolean force;

  @Option(
      names = "--accept-data-loss",
      description = "Needed: updates that were acknowledged may be gone after this.")
  private boolean acceptDataLoss;

  @Option(names = "--to", required = true, paramLabel = "MEMBER", description = "Who shall lead.")
  private String to;

  FailoverCommand(Terminal terminal) {
    this.terminal = terminal;
  }

  @Override
  public Integer call() throws IOException, OperationFailed {
    Place place = where.place();
    place.named(to);
    if (!force || !acceptDataLoss) {
      throw OperationFailed.refused(
          "a forced failover may lose acknowledged updates: %s. If you mean it, give both --force and --accept-data-loss"
              .formatted(Loss.inWords(new StatusReader(place).read(), to)));
    }
    long epoch = new ForcedFailover(place, terminal, terminal.clock()).to(to);
    terminal.out().printf("%s leads, epoch %d%n", to, epoch);
    return 0;
  }
}
