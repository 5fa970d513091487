package dev.zonekeeper.campaign.subject;

import dev.zonekeeper.campaign.fault.Injection;
import dev.zonekeeper.campaign.load.Server;
import dev.zonekeeper.cluster.config.AgentFile;
import dev.zonekeeper.cluster.config.ClusterFile;
import dev.zonekeeper.cluster.config.MemberSettings;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Members that come and go. Each has a seat: an address with its ports, and a network and a clock
 * where there are such. Clients know the seats, whoever is in them. One is spare.
 *
 * <p>{@code member add} would put a new one at the address of the first, where it could not be cut
 * off from that; so its two files are written here.
 */
final class Membership {
  /** The seat that is empty at first. */
  static final String SPARE = "primary-3";

  private final Cluster cluster;
  private final Map<String, AgentFile> seats = new LinkedHashMap<>();
  private int named;

  Membership(Cluster cluster) throws IOException, InterruptedException {
    this.cluster = cluster;
    for (Member member : cluster.members()) {
      seats.put(member.seat(), member.agent());
    }
    AgentFile last = cluster.members().getLast().agent();
    InetAddress address =
        cluster.network().isPresent()
            ? InetAddress.ofLiteral(cluster.network().get().add(SPARE))
            : last.settings().dns().getAddress();
    seats.put(SPARE, agent(last, member(SPARE, SPARE), address, Cluster.PORTS_OF_A_MEMBER));
  }

  /** Where clients go, whether somebody is there or not. */
  List<Server> servers(boolean primary) {
    return seats.keySet().stream()
        .filter(seat -> member(seat, seat).primary() == primary)
        .map(seat -> Server.at(seat, seats.get(seat).settings().dns()))
        .toList();
  }

  /** One more primary, for a while; or one that could not go yet is to go now. */
  Injection add() throws IOException, InterruptedException {
    Optional<Member> there =
        cluster.members().stream().filter(member -> member.seat().equals(SPARE)).findFirst();
    Member member = there.isPresent() ? there.get() : join(member(newName(SPARE), SPARE));
    return new Injection(member.name(), () -> leave(member));
  }

  /**
   * A member is removed, and a while later an empty one comes to its address.
   *
   * @param renamed whether that has another name
   * @return empty if the cluster cannot do without it now
   */
  Optional<Injection> replace(Member old, boolean renamed) throws InterruptedException {
    Member next = renamed ? member(newName(old.seat()), old.seat()) : old;
    String target = old.shown() + (renamed ? " to " + next.name() : "");
    try {
      leave(old);
    } catch (IOException refused) {
      return Optional.empty();
    }
    return Optional.of(new Injection(target, () -> join(next)));
  }

  private String newName(String seat) {
    return seat + "-" + ++named;
  }

  private Member member(String name, String seat) {
    return new Member(cluster.folder().resolve("members").resolve(name), seat);
  }

  private Member join(Member member) throws IOException, InterruptedException {
    AgentFile seat = seats.get(member.seat());
    AgentFile agent = agent(seat, member, seat.settings().dns().getAddress(), 0);
    Files.createDirectories(member.data());
    agent.write(member.agentFile());
    if (cluster.network().isPresent()) {
      new SmallDisk(member.data()).mount();
    }
    MemberSettings settings = agent.settings();
    ClusterFile.Member entry =
        new ClusterFile.Member(
            member.name(),
            member.primary() ? ClusterFile.Kind.PRIMARY : ClusterFile.Kind.SECONDARY,
            settings.dns(),
            settings.peer(),
            settings.http(),
            settings.alsoAt());
    cluster.edit(
        now -> now.withMembers(Stream.concat(now.members().stream(), Stream.of(entry)).toList()));
    cluster.has(member);
    cluster.start(member);
    return member;
  }

  /** Of what it had only its logs stay. */
  private void leave(Member member) throws IOException, InterruptedException {
    if (!cluster.members().contains(member)) {
      return;
    }
    String said = cluster.run(List.of("member", "remove", member.name())).strip();
    cluster.hasNoMore(member);
    Path data = Path.of(said.substring(said.indexOf(cluster.folder().toString()))).resolve("data");
    new SmallDisk(data).unmountIfMounted();
    SmallDisk.delete(data, true);
  }

  private static AgentFile agent(AgentFile like, Member member, InetAddress address, int higher) {
    MemberSettings its = like.settings();
    return new AgentFile(
        new MemberSettings(
            member.name(),
            its.clusterKey(),
            member.data(),
            member.folder().resolve("run"),
            new InetSocketAddress(address, its.dns().getPort() + higher),
            new InetSocketAddress(address, its.peer().getPort() + higher),
            new InetSocketAddress(address, its.http().getPort() + higher),
            its.alsoAt(),
            its.namedPort() + higher,
            its.upstreamPort() + higher,
            its.notifyPort() + higher,
            its.rndcPort() + higher,
            its.timing()),
        like.cluster(),
        like.lease());
  }
}
