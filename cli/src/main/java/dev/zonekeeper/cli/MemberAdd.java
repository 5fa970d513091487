package dev.zonekeeper.cli;

import dev.zonekeeper.cluster.config.ClusterFile;
import dev.zonekeeper.control.ClusterFolder;
import dev.zonekeeper.control.MemberAddition;
import dev.zonekeeper.control.MemberStart;
import dev.zonekeeper.control.OperationFailed;
import dev.zonekeeper.control.Place;
import dev.zonekeeper.control.Scaling;
import dev.zonekeeper.dns.net.Addresses;
import java.io.IOException;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code zonekeeper member add}: one more member on this machine. */
@Command(
    name = "add",
    mixinStandardHelpOptions = true,
    description = "Make a member, start it, and wait until it has all data.")
final class MemberAdd implements Callable<Integer> {
  private final Terminal terminal;
  @Mixin private PlaceOption where;

  @Parameters(
      arity = "0..1",
      paramLabel = "NAME",
      description = "Such as primary-3 (default: the next one).")
  private String name;

  @Option(names = "--secondary", description = "One that only answers queries.")
  private boolean secondary;

  @Option(
      names = "--base-port",
      paramLabel = "N",
      description = "It uses the ports from this on (default: the next ones that are free).")
  private Integer basePort;

  MemberAdd(Terminal terminal) {
    this.terminal = terminal;
  }

  @Override
  public Integer call() throws IOException, OperationFailed {
    ClusterFile.Kind kind = secondary ? ClusterFile.Kind.SECONDARY : ClusterFile.Kind.PRIMARY;
    Place place = where.place();
    if (!(place instanceof ClusterFolder folder)) {
      throw OperationFailed.refused(Scaling.toAdd(place.cluster(), kind));
    }
    ClusterFile.Member added =
        new MemberAddition(
                folder,
                new MemberStart(folder, terminal.agentCommand()),
                terminal,
                terminal.clock())
            .add(
                kind,
                Optional.ofNullable(name),
                basePort == null ? OptionalInt.empty() : OptionalInt.of(basePort));
    terminal
        .out()
        .printf(
            "%s %s, at %s%n",
            added.name(),
            secondary ? "serves all zones" : "is in sync",
            Addresses.format(added.dns()));
    return 0;
  }
}
