package dev.zonekeeper.cli;

import dev.zonekeeper.control.OperationFailed;
import dev.zonekeeper.control.ZoneAddition;
import dev.zonekeeper.control.Zones;
import dev.zonekeeper.dns.net.Addresses;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import org.xbill.DNS.Name;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code zonekeeper zone add}: a new zone, empty or from a zone file. */
@Command(
    name = "add",
    mixinStandardHelpOptions = true,
    description = "Add a zone, empty or from a zone file, and wait until all members serve it.")
final class ZoneAdd implements Callable<Integer> {
  private final Terminal terminal;
  @Mixin private PlaceOption where;

  @Parameters(paramLabel = "NAME", description = "Such as example.org.")
  private String name;

  @Option(names = "--file", paramLabel = "ZONEFILE", description = "A zone file to adopt.")
  private Path file;

  @Option(
      names = "--notify",
      paramLabel = "ADDR:PORT",
      description = "A foreign secondary to notify of every change.")
  private List<String> notify = List.of();

  @Option(
      names = "--key",
      paramLabel = "KEY",
      description =
          "A key that may change all of the zone (default: the first that may change all of another; more with: key"
              + " add).")
  private String key;

  ZoneAdd(Terminal terminal) {
    this.terminal = terminal;
  }

  @Override
  public Integer call() throws IOException, OperationFailed {
    Name zone = Zones.name(name);
    ZoneAddition.Added added =
        new ZoneAddition(where.place(), terminal, terminal.clock())
            .add(zone, Optional.ofNullable(file), targets(), Optional.ofNullable(key));
    terminal.out().println("All members that are up serve " + zone.toString(true));
    if (added.isSignedElsewhere()) {
      terminal
          .out()
          .println(
              "It is signed elsewhere, so it is served as it is and takes no updates. Its next version: zonekeeper zone replace %s --file ZONEFILE"
                  .formatted(zone.toString(true)));
    } else {
      added
          .writer()
          .ifPresent(k -> terminal.out().println("It is changed with the key in " + k.file()));
    }
    added.above().ifPresent(above -> tellOfZoneAbove(zone, above));
    return 0;
  }

  private void tellOfZoneAbove(Name zone, Name above) {
    terminal
        .out()
        .println(
            "Records that %s has at and below %s are hidden by it, and are not moved; they are back after: zonekeeper zone remove %2$s"
                .formatted(above.toString(true), zone.toString(true)));
  }

  private List<InetSocketAddress> targets() throws OperationFailed {
    List<InetSocketAddress> targets = new ArrayList<>();
    for (String target : notify) {
      try {
        targets.add(Addresses.parse(target));
      } catch (IllegalArgumentException wrong) {
        throw OperationFailed.refused("--notify: " + wrong.getMessage(), wrong);
      }
    }
    return targets;
  }
}
