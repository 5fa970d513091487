package dev.zonekeeper.campaign.subject;

import com.fasterxml.jackson.databind.ObjectMapper;
import dev.zonekeeper.cluster.config.AgentFile;
import dev.zonekeeper.cluster.config.ConfigException;
import dev.zonekeeper.cluster.status.MemberStatus;
import dev.zonekeeper.dns.net.Addresses;
import dev.zonekeeper.lab.Program;
import java.io.IOException;
import java.io.InputStream;
import java.net.HttpURLConnection;
import java.net.Proxy;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Stream;

/**
 * One member of a cluster, as it lies in the cluster's folder.
 *
 * @param folder its own folder
 * @param seat where it is, called as the first member there: see {@link Membership}
 */
record Member(Path folder, String seat) {
  private static final ObjectMapper JSON = new ObjectMapper();
  private static final Duration PATIENCE = Duration.ofMillis(700);

  /** Its two processes. */
  enum What {
    AGENT,
    NAMED
  }

  String name() {
    return folder.getFileName().toString();
  }

  /** Who it is, and whether it leads: faults of a leader are others than those of a standby. */
  String shown() {
    return leads() ? name() + " (leader)" : name();
  }

  /** Whether it belongs to the primary set. */
  boolean primary() {
    return seat.startsWith("primary");
  }

  Path log() {
    return folder.resolve("log").resolve("agent.log");
  }

  Path data() {
    return folder.resolve("data");
  }

  /** The files that its zones are in. */
  List<Path> zoneFiles() throws IOException {
    try (Stream<Path> files = Files.list(data().resolve("dyn"))) {
      return files.filter(file -> file.toString().endsWith(".zone")).sorted().toList();
    }
  }

  Path agentFile() {
    return folder.resolve("agent.json");
  }

  AgentFile agent() throws IOException {
    try {
      return AgentFile.load(agentFile());
    } catch (ConfigException e) {
      throw new IOException(e);
    }
  }

  /**
   * The process while it runs. A pid counts only while its command line names this member's folder:
   * pids are used again.
   */
  OptionalLong pid(What what) {
    Path file = folder.resolve("run").resolve(what == What.AGENT ? "agent.pid" : "named.pid");
    try {
      long pid = Long.parseLong(Files.readString(file).strip());
      String line =
          new String(
              Files.readAllBytes(Path.of("/proc/" + pid + "/cmdline")), StandardCharsets.UTF_8);
      return line.contains(folder.toString()) ? OptionalLong.of(pid) : OptionalLong.empty();
    } catch (IOException | NumberFormatException notRunning) {
      return OptionalLong.empty();
    }
  }

  /** The processes of it that run. */
  List<Long> pids() {
    return Stream.of(What.values()).flatMapToLong(what -> pid(what).stream()).boxed().toList();
  }

  /** Sends a signal to what runs of it. */
  void signal(String signal, What... processes) throws IOException, InterruptedException {
    for (What what : processes) {
      OptionalLong pid = pid(what);
      if (pid.isPresent()) {
        Program.signal(signal, pid.getAsLong());
      }
    }
  }

  /** KILL to both, without the time that it takes to start a program. */
  void kill() {
    pids().forEach(pid -> ProcessHandle.of(pid).ifPresent(ProcessHandle::destroyForcibly));
  }

  boolean leads() {
    try {
      return Files.readString(folder.resolve("run").resolve("role")).strip().equals("leader");
    } catch (IOException nothingSaid) {
      return false;
    }
  }

  /** What its disk is called in the lease; empty when there is nothing on it. */
  Optional<String> incarnation() {
    try {
      String text =
          JSON.readTree(data().resolve("member.json").toFile()).path("incarnation").asText();
      return text.isEmpty() ? Optional.empty() : Optional.of(text);
    } catch (IOException empty) {
      return Optional.empty();
    }
  }

  /** What its agent says of itself; empty when it does not answer. */
  Optional<MemberStatus> status() {
    try {
      URI uri = URI.create("http://" + Addresses.format(agent().settings().http()) + "/status");
      HttpURLConnection connection = (HttpURLConnection) uri.toURL().openConnection(Proxy.NO_PROXY);
      connection.setConnectTimeout((int) PATIENCE.toMillis());
      connection.setReadTimeout((int) PATIENCE.toMillis());
      try (InputStream answer = connection.getInputStream()) {
        return Optional.of(JSON.readValue(answer, MemberStatus.class));
      } finally {
        connection.disconnect();
      }
    } catch (IOException silent) {
      return Optional.empty();
    }
  }
}
