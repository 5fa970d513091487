package dev.zonekeeper.cli;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.sun.net.httpserver.HttpServer;
import dev.zonekeeper.cluster.config.AgentFile;
import dev.zonekeeper.cluster.config.ClusterFile;
import dev.zonekeeper.cluster.config.ClusterWatch;
import dev.zonekeeper.cluster.lease.FileLeaseStore;
import dev.zonekeeper.cluster.status.ClusterFileStatus;
import dev.zonekeeper.cluster.status.MemberStatus;
import dev.zonekeeper.core.Lease;
import dev.zonekeeper.core.MemberId;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.stream.Collectors;
import org.xbill.DNS.Flags;
import org.xbill.DNS.Message;
import org.xbill.DNS.Name;
import org.xbill.DNS.Rcode;

/**
 * Stands in for an agent process: it has the pid file, the status and the keys of a real one, and
 * gives the lease to whom it is asked to, but there is no name server behind it.
 */
public final class StubAgent {
  private static final ObjectMapper JSON = new ObjectMapper();

  private final AgentFile file;
  private final FileLeaseStore leases;
  private List<ClusterFile.Key> keys;
  private Optional<ClusterFile> last = Optional.empty();

  private StubAgent(AgentFile file) throws IOException {
    this.file = file;
    this.leases = new FileLeaseStore(file.lease());
    this.keys = cluster().keys();
  }

  /** Takes the arguments that a real one gets: {@code agent --config FILE}. */
  public static void main(String[] args) throws Exception {
    StubAgent agent = new StubAgent(AgentFile.load(Path.of(args[2])));
    System.out.println(
        Instant.now() + " INFO stub of " + agent.file.settings().member() + " starts");
    Files.createDirectories(agent.file.settings().data());
    Files.createDirectories(agent.file.settings().run());
    Path pid = agent.file.settings().run().resolve("agent.pid");
    Files.writeString(pid, ProcessHandle.current().pid() + "\n");
    agent.serveStatus();
    Thread.startVirtualThread(agent::serveDns);
    while (true) {
      agent.followLease();
      agent.leases.awaitChange(Duration.ofMillis(50));
    }
  }

  private synchronized ClusterFile cluster() {
    try {
      last = Optional.of(ClusterFile.load(file.cluster()));
    } catch (Exception unreadable) {
      last = last.or(() -> ClusterWatch.lastGood(file.cluster()));
    }
    return last.orElseThrow();
  }

  private void followLease() throws IOException {
    var now = leases.read();
    Set<MemberId> all =
        cluster().primaries().stream()
            .map(member -> new MemberId(member.name(), "life-of-" + member.name()))
            .collect(Collectors.toSet());
    if (now.isEmpty()) {
      if (file.settings().member().equals("primary-0")) {
        leases.compareAndSet(
            Optional.empty(),
            new Lease(
                Optional.of(file.settings().member()),
                1,
                1,
                Instant.now(),
                file.settings().timing().lease(),
                all,
                names(all),
                Optional.empty()));
      }
      return;
    }
    Lease lease = now.get().lease();
    if (lease.isHeldBy(file.settings().member()) && !lease.primaries().equals(names(all))) {
      leases.compareAndSet(
          Optional.of(now.get().version()),
          lease.next(Instant.now()).withInSync(inSync(lease, all)).withPrimaries(names(all)));
      return;
    }
    if (lease.isHeldBy(file.settings().member()) && lease.handoverTo().isPresent()) {
      leases.compareAndSet(
          Optional.of(now.get().version()),
          lease
              .withHolder(lease.handoverTo())
              .withHandoverTo(Optional.empty())
              .withEpoch(lease.epoch() + 1)
              .next(Instant.now()));
    }
  }

  /** Who was there before stays as it was; who comes is in sync at once. */
  private static Set<MemberId> inSync(Lease lease, Set<MemberId> all) {
    Set<String> before = lease.primaries().isEmpty() ? names(all) : lease.primaries();
    return all.stream()
        .filter(member -> lease.isInSync(member) || !before.contains(member.name()))
        .collect(Collectors.toSet());
  }

  private static Set<String> names(Set<MemberId> members) {
    return members.stream().map(MemberId::name).collect(Collectors.toSet());
  }

  private void serveStatus() throws IOException {
    HttpServer http = HttpServer.create(file.settings().http(), 0);
    http.createContext(
        "/status",
        exchange -> {
          byte[] answer = JSON.writeValueAsBytes(status());
          exchange.sendResponseHeaders(200, answer.length);
          exchange.getResponseBody().write(answer);
          exchange.close();
        });
    http.start();
  }

  private MemberStatus status() throws IOException {
    Optional<Lease> lease = leases.read().map(v -> v.lease());
    boolean leads = lease.isPresent() && lease.get().isHeldBy(file.settings().member());
    ClusterFile cluster = cluster();
    ClusterFile.Member self = cluster.member(file.settings().member()).orElseThrow();
    long epoch = lease.map(Lease::epoch).orElse(0L);
    Map<String, Long> serials =
        cluster.zones().stream()
            .collect(Collectors.toMap(zone -> zone.name().toString(true), zone -> epoch << 16));
    return new MemberStatus(
        self,
        leads
            ? MemberStatus.LEADER
            : self.kind() == ClusterFile.Kind.PRIMARY
                ? MemberStatus.STANDBY
                : MemberStatus.SECONDARY,
        true,
        OptionalLong.of(ProcessHandle.current().pid()),
        OptionalLong.empty(),
        leads ? "it holds the lease" : "it follows",
        "life-of-" + self.name(),
        epoch,
        lease.flatMap(Lease::holder).orElse(null),
        List.of(),
        cluster.minInSync(),
        serials,
        Map.of(),
        Map.of(),
        serials,
        leads
            ? new ClusterFileStatus(cluster.digest(), null, null, Map.of(), List.of(), List.of())
            : null,
        List.of(),
        0L);
  }

  /** It does not believe a file that names neither zones nor keys. */
  private boolean knows(Name key) {
    ClusterFile now = cluster();
    if (!now.zones().isEmpty() || !now.keys().isEmpty()) {
      keys = now.keys();
    }
    return keys.stream().anyMatch(one -> one.name().equals(key));
  }

  /** Answers whatever is signed with one of the cluster's keys. */
  private void serveDns() {
    try (ServerSocket server = new ServerSocket()) {
      server.bind(file.settings().dns());
      while (true) {
        try (Socket socket = server.accept()) {
          DataInputStream in = new DataInputStream(socket.getInputStream());
          byte[] bytes = new byte[in.readUnsignedShort()];
          in.readFully(bytes);
          Message query = new Message(bytes);
          boolean known = knows(query.getTSIG().getName());
          Message answer = new Message(query.getHeader().getID());
          answer.getHeader().setFlag(Flags.QR);
          answer.getHeader().setRcode(known ? Rcode.REFUSED : Rcode.NOTAUTH);
          answer.addRecord(query.getQuestion(), 0);
          byte[] wire = answer.toWire();
          DataOutputStream out = new DataOutputStream(socket.getOutputStream());
          out.writeShort(wire.length);
          out.write(wire);
        }
      }
    } catch (IOException ended) {
      throw new IllegalStateException(ended);
    }
  }
}
