package dev.zonekeeper.cli;

import dev.zonekeeper.control.OperationFailed;
import dev.zonekeeper.control.StatusReader;
import java.io.IOException;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** {@code zonekeeper zone list}: one name per line. */
@Command(
    name = "list",
    mixinStandardHelpOptions = true,
    description = "List the cluster's zones, one per line.")
final class ZoneList implements Callable<Integer> {
  private final Terminal terminal;
  @Mixin private PlaceOption where;

  ZoneList(Terminal terminal) {
    this.terminal = terminal;
  }

  @Override
  public Integer call() throws IOException, OperationFailed {
    new StatusReader(where.place()).read().zoneNames().forEach(terminal.out()::println);
    return 0;
  }
}
