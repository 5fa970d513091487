package dev.zonekeeper.campaign.subject;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.zonekeeper.cluster.config.ClusterFile;
import dev.zonekeeper.cluster.config.ConfigException;
import dev.zonekeeper.cluster.status.MemberStatus;
import dev.zonekeeper.dns.TsigKey;
import dev.zonekeeper.lab.LabCluster;
import dev.zonekeeper.lab.Launcher;
import dev.zonekeeper.lab.Program;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import org.xbill.DNS.Name;

/** A cluster of {@code zonekeeper local} in a folder, driven through the public commands. */
final class Cluster {
  static final int PRIMARIES = 3;
  static final int SECONDARIES = 2;

  /** How far the ports of one member are from those of the next. */
  static final int PORTS_OF_A_MEMBER = 10;

  private static final ObjectMapper JSON = new ObjectMapper();
  private static final List<String> ADDRESSES = List.of("dns", "peer", "http");

  private final LabCluster local;

  /** The same cluster, for the commands of another version; empty if there is but this one. */
  private final Optional<LabCluster> otherwise;

  private final AtomicInteger starts = new AtomicInteger();
  private final Path folder;
  private final Optional<Network> network;
  private final Optional<Clocks> clocks;
  private final List<Member> members;
  private final List<TsigKey> keys;

  private Cluster(
      LabCluster local,
      Optional<LabCluster> otherwise,
      Path folder,
      Optional<Network> network,
      Optional<Clocks> clocks,
      List<Member> members,
      List<TsigKey> keys) {
    this.local = local;
    this.otherwise = otherwise;
    this.folder = folder;
    this.network = network;
    this.clocks = clocks;
    this.members = new CopyOnWriteArrayList<>(members);
    this.keys = keys;
  }

  /**
   * Makes one and starts it.
   *
   * @param beside that of another version, which starts every other member
   * @param folder must be there
   * @param network where its members are to live, each with a small disk of its own; without it,
   *     all are on loopback
   */
  static Cluster up(
      Launcher launcher,
      Optional<Launcher> beside,
      Path folder,
      int basePort,
      List<Name> zones,
      Optional<Network> network)
      throws IOException, InterruptedException {
    List<Member> members = new ArrayList<>();
    Path home = folder.toRealPath().resolve("cluster");
    Path homes = home.resolve("members");
    for (int i = 0; i < PRIMARIES; i++) {
      members.add(new Member(homes.resolve("primary-" + i), "primary-" + i));
    }
    for (int i = 0; i < SECONDARIES; i++) {
      members.add(new Member(homes.resolve("secondary-" + i), "secondary-" + i));
    }
    List<TsigKey> keys = new ArrayList<>();
    LabCluster local =
        LabCluster.up(
            launcher,
            home,
            basePort,
            PRIMARIES,
            SECONDARIES,
            zones.stream().map(zone -> zone.toString(true)).toList());
    Cluster cluster =
        new Cluster(
            local,
            beside.map(other -> new LabCluster(other, home)),
            home,
            network,
            network.isPresent() ? Clocks.in(folder.toRealPath()) : Optional.empty(),
            members,
            keys);
    try {
      cluster.makeKeys(zones);
      if (network.isPresent()) {
        cluster.move(network.get());
      }
      return cluster;
    } catch (IOException | InterruptedException e) {
      cluster.down();
      throw e;
    }
  }

  private void makeKeys(List<Name> zones) throws IOException, InterruptedException {
    keys.addAll(TsigKey.read(folder.resolve("keys").resolve("demo-update.key")));
    for (String name : List.of("second", "third")) {
      List<String> add = new ArrayList<>(List.of("key", "add", name));
      zones.forEach(zone -> add.addAll(List.of("--zone", zone.toString(true))));
      keys.addAll(TsigKey.read(Path.of(run(add).strip())));
    }
  }

  /** Gives every member a namespace and a disk of its own. */
  private void move(Network where) throws IOException, InterruptedException {
    run(List.of("local", "down"));
    JsonNode cluster = JSON.readTree(folder.resolve("cluster.json").toFile());
    for (Member member : members) {
      String address = where.add(member.name());
      JsonNode agent = JSON.readTree(member.agentFile().toFile());
      move(agent, address);
      JSON.writeValue(member.agentFile().toFile(), agent);
      for (JsonNode entry : cluster.path("members")) {
        if (entry.path("name").asText().equals(member.name())) {
          move(entry, address);
        }
      }
      new SmallDisk(member.data()).mount();
    }
    cluster.withObjectProperty("options").put("allow-transfer", "{ any; }"); // for the last look
    JSON.writeValue(folder.resolve("cluster.json").toFile(), cluster);
    startAll();
  }

  private static void move(JsonNode addresses, String to) {
    ObjectNode fields = (ObjectNode) addresses;
    for (String field : ADDRESSES) {
      String port = fields.path(field).asText().replaceAll(".*:", "");
      fields.put(field, to + ":" + port);
    }
    fields.remove("alsoAt");
  }

  List<Member> members() {
    return List.copyOf(members);
  }

  /** It has come; it takes its seat's place in the order. */
  void has(Member member) {
    members.add(member);
    members.sort(Comparator.comparing(Member::seat));
  }

  void hasNoMore(Member member) {
    members.remove(member);
  }

  Path folder() {
    return folder;
  }

  Optional<Clocks> clocks() {
    return clocks;
  }

  List<Member> primaries() {
    return members.stream().filter(Member::primary).toList();
  }

  List<Member> secondaries() {
    return members.stream().filter(member -> !member.primary()).toList();
  }

  List<TsigKey> keys() {
    return List.copyOf(keys);
  }

  Optional<Network> network() {
    return network;
  }

  LeaseFile lease() {
    return new LeaseFile(folder.resolve("lease").resolve("lease.json"));
  }

  /** Starts a member whose agent is down; returns when it answers. */
  void start(Member member) throws IOException, InterruptedException {
    if (member.pid(Member.What.AGENT).isPresent() || !members.contains(member)) {
      return;
    }
    List<String> command = new ArrayList<>();
    network.ifPresent(net -> command.addAll(net.inside(member.seat())));
    if (clocks.isPresent()) {
      command.addAll(clocks.get().of(member));
    }
    LabCluster version = starts.getAndIncrement() % 2 == 0 ? local : otherwise.orElse(local);
    command.addAll(version.command(List.of("local", "start", member.name())));
    Program.run(command);
  }

  /** Starts all that are down, at the same time. */
  void startAll() throws IOException, InterruptedException {
    Map<Member, IOException> failures = new java.util.concurrent.ConcurrentHashMap<>();
    List<Thread> starts = new ArrayList<>();
    for (Member member : members) {
      starts.add(Thread.ofVirtual().start(() -> tryToStart(member, failures)));
    }
    for (Thread start : starts) {
      start.join();
    }
    for (IOException failure : failures.values()) {
      throw failure;
    }
  }

  private void tryToStart(Member member, Map<Member, IOException> failures) {
    try {
      start(member);
    } catch (IOException failed) {
      failures.put(member, failed);
    } catch (InterruptedException stopped) {
      Thread.currentThread().interrupt();
    }
  }

  /** Lets another member lead; which, is left to the cluster when it is not said. */
  void switchover(Optional<Member> to) throws IOException, InterruptedException {
    List<String> command = new ArrayList<>(List.of("switchover"));
    to.ifPresent(member -> command.addAll(List.of("--to", member.name())));
    run(command);
  }

  /** What is missing until all are healthy, one leads and all primaries are in sync. */
  Optional<String> missing() {
    Map<String, String> inSync = lease().inSync();
    boolean led = false;
    for (Member member : members) {
      Optional<MemberStatus> status = member.status();
      if (status.filter(MemberStatus::healthy).isEmpty()) {
        return Optional.of(member.name() + ": " + status.map(MemberStatus::why).orElse("silent"));
      }
      led |= status.get().leads();
      if (member.primary() && !status.get().incarnation().equals(inSync.get(member.name()))) {
        return Optional.of(member.name() + " is not in sync: " + status.get().why());
      }
    }
    return led ? Optional.empty() : Optional.of("nobody leads");
  }

  /** Stops all that runs. */
  void down() throws IOException {
    try {
      for (Member member : members) {
        member.signal("CONT", Member.What.NAMED);
      }
      if (network.isEmpty()) {
        run(List.of("local", "down"));
      } else {
        for (Member member : members) {
          member.signal("KILL", Member.What.AGENT, Member.What.NAMED);
          new SmallDisk(member.data()).unmountIfMounted();
        }
      }
    } catch (InterruptedException stopped) {
      Thread.currentThread().interrupt();
    }
  }

  /** What it shall be now. */
  ClusterFile file() throws IOException {
    try {
      return ClusterFile.load(folder.resolve("cluster.json"));
    } catch (ConfigException e) {
      throw new IOException(e);
    }
  }

  /** Changes that, as a program must. */
  void edit(ClusterFile.Edit edit) throws IOException {
    try {
      ClusterFile.edit(folder.resolve("cluster.json"), edit);
    } catch (ConfigException e) {
      throw new IOException(e);
    }
  }

  /**
   * Runs a command about it; what it prints.
   *
   * @throws IOException it was not done
   */
  String run(List<String> arguments) throws IOException, InterruptedException {
    return local.run(arguments);
  }
}
