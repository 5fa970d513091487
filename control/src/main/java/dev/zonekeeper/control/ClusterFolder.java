package dev.zonekeeper.control;

import dev.zonekeeper.cluster.config.AgentFile;
import dev.zonekeeper.cluster.config.ClusterFile;
import dev.zonekeeper.cluster.config.ClusterWatch;
import dev.zonekeeper.cluster.config.ConfigException;
import dev.zonekeeper.cluster.config.MemberSettings;
import dev.zonekeeper.cluster.lease.FileLeaseStore;
import dev.zonekeeper.cluster.lease.LeaseStore;
import dev.zonekeeper.cluster.status.MemberStatus;
import dev.zonekeeper.core.Lease;
import dev.zonekeeper.dns.TsigKey;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Stream;
import org.xbill.DNS.Name;

/**
 * Where the parts of a cluster on this machine are.
 *
 * @param root absolute, without symbolic links
 */
public record ClusterFolder(Path root) implements Place {
  public ClusterFolder {
    root = real(root.toAbsolutePath().normalize());
  }

  /** Processes are recognised by their folder's path, so there must be one spelling of it. */
  private static Path real(Path path) {
    try {
      return path.toRealPath();
    } catch (IOException notThere) {
      Path parent = path.getParent();
      return parent == null ? path : real(parent).resolve(path.getFileName());
    }
  }

  /** The folder of one member. */
  public record MemberFolder(Path root) {
    public String member() {
      return root.getFileName().toString();
    }

    public Path agentFile() {
      return root.resolve("agent.json");
    }

    /** How the member is run. */
    MemberSettings settings() throws IOException, OperationFailed {
      try {
        return AgentFile.load(agentFile()).settings();
      } catch (ConfigException wrong) {
        throw OperationFailed.refused(wrong.getMessage(), wrong);
      }
    }

    public Path data() {
      return root.resolve("data");
    }

    /** About how many zones it has on its disk; 0 if that cannot be read. */
    int zones() {
      String[] files = data().resolve("dyn").toFile().list((_, name) -> !name.endsWith(".jnl"));
      return files == null ? 0 : files.length;
    }

    public Path run() {
      return root.resolve("run");
    }

    public Path log() {
      return root.resolve("log").resolve("agent.log");
    }

    /** What the agent says it is, such as {@code leader}; empty while it has said nothing. */
    public String role() throws IOException {
      Path file = run().resolve("role");
      return Files.exists(file) ? Files.readString(file).strip() : "";
    }

    public Path agentPid() {
      return run().resolve("agent.pid");
    }

    public Path namedPid() {
      return run().resolve("named.pid");
    }
  }

  public Path clusterFile() {
    return root.resolve("cluster.json");
  }

  public Path leaseFile() {
    return root.resolve("lease").resolve("lease.json");
  }

  public Path keys() {
    return root.resolve("keys");
  }

  public Path clusterKey() {
    return keys().resolve("cluster.key");
  }

  public Path seeds() {
    return root.resolve("seeds");
  }

  /** What members left behind that were taken out. */
  public Path removed() {
    return root.resolve("removed");
  }

  public MemberFolder member(String name) {
    return new MemberFolder(root.resolve("members").resolve(name));
  }

  public List<MemberFolder> members(ClusterFile cluster) {
    return cluster.members().stream().map(member -> member(member.name())).toList();
  }

  /** All members whose folder is there, also those that the cluster file does not name. */
  public List<MemberFolder> allMembers() throws IOException {
    Path members = root.resolve("members");
    if (!Files.isDirectory(members)) {
      return List.of();
    }
    try (Stream<Path> folders = Files.list(members)) {
      return folders.filter(Files::isDirectory).sorted().map(MemberFolder::new).toList();
    }
  }

  /** Deletes all; the cluster file last, so that one who is interrupted can begin again. */
  public void delete() throws IOException {
    try (Stream<Path> parts = Files.list(root)) {
      for (Path part : parts.filter(part -> !part.equals(clusterFile())).toList()) {
        Folders.delete(part);
      }
    }
    Folders.delete(root);
  }

  /** Whether there is a cluster, though its file may be gone. */
  public boolean exists() {
    return Files.exists(clusterFile()) || lastGood().isPresent();
  }

  @Override
  public Optional<ClusterFile> lastGood() {
    return ClusterWatch.lastGood(clusterFile());
  }

  /** The cluster that this folder holds. */
  @Override
  public ClusterFile cluster() throws IOException, OperationFailed {
    if (!exists()) {
      throw OperationFailed.refused(
          "no cluster in " + root + "; make one with: zonekeeper local up --dir " + root);
    }
    try {
      return ClusterFile.load(clusterFile());
    } catch (ConfigException wrong) {
      throw OperationFailed.refused(wrong.getMessage(), wrong);
    } catch (AccessDeniedException denied) {
      throw OperationFailed.refused(clusterFile() + ": permission denied", denied);
    }
  }

  @Override
  public ClusterFile edit(ClusterFile.Edit edit) throws IOException, OperationFailed {
    cluster();
    try {
      return ClusterWatch.edit(clusterFile(), edit);
    } catch (ConfigException wrong) {
      throw OperationFailed.refused(wrong.getMessage(), wrong);
    } catch (IllegalArgumentException wrong) {
      throw OperationFailed.refused(wrong.getMessage(), wrong);
    }
  }

  @Override
  public Optional<Path> emptyZone() {
    return Optional.empty();
  }

  @Override
  public Path keepSeed(Name zone, String id, Path zoneFile) throws IOException {
    Path seed = seeds().resolve(Zones.fileName(zone, "+" + id + ".zone"));
    return Files.copy(zoneFile, seed);
  }

  @Override
  public Path keepKey(TsigKey key) throws IOException, OperationFailed {
    Path file = keys().resolve(Zones.fileName(key.name(), ".key"));
    if (file.equals(clusterKey())) {
      throw OperationFailed.refused(file + " holds the members' own key; choose another name");
    }
    try {
      Files.createFile(file);
    } catch (FileAlreadyExistsException taken) {
      throw OperationFailed.refused(
          file
              + " is there already, of a command that adds this key now or was interrupted; if it was, delete the file",
          taken);
    }
    try {
      key.write(file); // in the place of the empty one
    } catch (IOException full) {
      Files.deleteIfExists(file);
      throw full;
    }
    return file;
  }

  @Override
  public void discard(Path kept) throws IOException {
    if (kept.startsWith(seeds()) || (kept.startsWith(keys()) && !kept.equals(clusterKey()))) {
      Files.deleteIfExists(kept);
    }
  }

  /**
   * The folder of the member that somebody named; {@code leader} is whoever leads now. An unknown
   * name is refused with the names there are.
   */
  public MemberFolder known(String name) throws IOException, OperationFailed {
    ClusterFile cluster = inForce();
    if (cluster.member(name).isPresent()) {
      return member(name);
    }
    if (name.equals(MemberStatus.LEADER)) {
      return new StatusReader(this)
          .read()
          .leader()
          .map(this::member)
          .orElseThrow(() -> OperationFailed.refused("nobody leads now"));
    }
    throw unknownMember(name, cluster);
  }

  public static OperationFailed unknownMember(String name, ClusterFile cluster) {
    return OperationFailed.refused(
        "no member "
            + name
            + "; there are "
            + String.join(", ", cluster.members().stream().map(ClusterFile.Member::name).toList()));
  }

  @Override
  public Optional<Lease> lease() throws IOException {
    return FileLeaseStore.read(leaseFile()).map(LeaseStore.Versioned::lease);
  }

  @Override
  public LeaseStore openLease() throws IOException {
    return new FileLeaseStore(leaseFile());
  }

  @Override
  public Duration leaseDuration(String member) throws IOException, OperationFailed {
    return member(member).settings().timing().lease();
  }

  /** From its file: members that hand over need the machine more than a command does. */
  @Override
  public String role(ClusterFile.Member member) throws IOException {
    return member(member.name()).role();
  }

  @Override
  public Processes processes(ClusterFile.Member member) throws IOException {
    MemberFolder folder = member(member.name());
    MemberProcess process = new MemberProcess(folder);
    OptionalLong agent = process.agent();
    Optional<String> silence = Optional.empty();
    if (agent.isEmpty()) {
      boolean ran = Files.exists(folder.log());
      silence = Optional.of(ran ? "its agent is not running" : "it was never started");
    }
    return new Processes(agent, process.named(), silence);
  }

  @Override
  public String statusCommand() {
    return "local status";
  }
}
