package dev.zonekeeper.e2e;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.zonekeeper.lab.ClusterStatus;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.BooleanSupplier;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A page of {@code docs/clients} and a folder in which its blocks of commands run as they stand
 * there, with variables that last from block to block. The page speaks of the cluster that {@code
 * ./zonekeeper local up} makes and lets its client write at port 5311, {@code primary-1}'s; the
 * test's cluster has other ports and another folder, which take their place.
 */
final class ClientPage {
  private static final Duration BLOCK = Duration.ofMinutes(2);
  private static final Duration POLL = Duration.ofMillis(50);
  private static final Pattern PORT = Pattern.compile("\\b53([0-7][0-9])\\b");
  private static final String WRITTEN_TO = "primary-1";
  private static final String OTHER = "primary-0";

  private final List<String> blocks;
  private final LocalCluster cluster;
  private final Path folder;
  private final Map<String, String> environment = new HashMap<>();

  /**
   * Opens it.
   *
   * @param name such as {@code certbot.md}
   * @param folder an empty one. It is the commands' home, and programs in it are found first
   */
  ClientPage(String name, LocalCluster cluster, Path folder) throws IOException {
    this.blocks = PageShell.blocks("docs/clients/" + name);
    this.cluster = cluster;
    this.folder = folder;
    Files.createFile(folder.resolve("variables"));
    program(
        "zonekeeper",
        "exec '%s' \"$@\" --dir '%s'".formatted(Repository.zonekeeper(), cluster.dir()));
  }

  /** Puts a shell script where the page's commands find a program. */
  void program(String name, String script) throws IOException {
    Path program = folder.resolve(name);
    Files.writeString(program, "#!/bin/sh -e\n" + script + "\n");
    Files.setPosixFilePermissions(program, PosixFilePermissions.fromString("rwx------"));
  }

  /** Sets a variable for all commands that are run from now on. */
  void set(String variable, String value) {
    environment.put(variable, value);
  }

  /** Runs the one block that has these words in it, to its end, which must be a good one. */
  Program.Outcome run(String words) {
    String script =
        """
        set -e; cd '%s'; PATH='%s':$PATH; . ./variables
        %s
        declare -p | grep -v '^declare -[a-zA-Z]*r' >variables
        """
            .formatted(folder, folder, block(words));
    Program program = Program.of("bash", "-c", script).with("HOME", folder.toString());
    for (Map.Entry<String, String> variable : environment.entrySet()) {
      program = program.with(variable.getKey(), variable.getValue());
    }
    return program.within(BLOCK).run().expect(0);
  }

  /** The same as often as it takes: after a failover the pages tell people to run it again. */
  void runUntilItSucceeds(String words) {
    await(words).atMost(BLOCK.multipliedBy(3)).untilAsserted(() -> run(words));
  }

  /** Starts the server whose command is the one block that has these words in it. */
  Daemon start(String words) throws IOException {
    String command = "PATH='%s':$PATH:/usr/sbin; exec %s".formatted(folder, block(words));
    return Daemon.start(folder, environment, List.of("bash", "-c", command));
  }

  /**
   * Kills the leader, agent and {@code named}, with -9, and leaves it so. It is never the member
   * that the page's client writes to: most clients know but one address.
   */
  void killLeader() {
    haveAnotherLead();
    killWhoLeads();
  }

  /** Not by the command line, which takes a second: the client would be elsewhere by then. */
  private void killWhoLeads() {
    ClusterStatus status = cluster.awaitLeader();
    ClusterStatus.Member leader = status.member(status.leader());
    Stream.of(leader.agentPid(), leader.namedPid())
        .flatMap(pid -> ProcessHandle.of(pid).stream())
        .forEach(ProcessHandle::destroyForcibly);
  }

  private void haveAnotherLead() {
    if (cluster.leader().equals(WRITTEN_TO)) {
      cluster.zonekeeper("switchover", "--to", OTHER).expect(0);
    }
  }

  /**
   * Runs a block and kills the leader meanwhile, as {@link #killLeader} does.
   *
   * @param moment is true as soon as that shall be done, which must be before the block's end
   */
  Program.Outcome runWhileLeaderDies(String words, BooleanSupplier moment) {
    haveAnotherLead();
    try (ExecutorService executor = Executors.newVirtualThreadPerTaskExecutor()) {
      Future<Program.Outcome> client = executor.submit(() -> run(words));
      await()
          .atMost(BLOCK.multipliedBy(2)) // it ends before
          .pollInterval(POLL)
          .until(() -> client.isDone() || moment.getAsBoolean());
      if (client.isDone()) {
        throw new AssertionError("ended before its moment came:\n" + client.get());
      }
      killWhoLeads();
      return client.get();
    } catch (ExecutionException e) {
      throw new AssertionError(e.getCause().getMessage(), e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException(e);
    }
  }

  /** The one block that has these words in it, with the ports of the test's cluster. */
  private String block(String words) {
    List<String> found = blocks.stream().filter(block -> block.contains(words)).toList();
    assertThat(found).as("blocks with '%s'", words).hasSize(1);
    int base = cluster.status().member(OTHER).dnsAddress().getPort() - 1;
    return PORT.matcher(found.getFirst())
        .replaceAll((MatchResult port) -> "" + (base + Integer.parseInt(port.group(1))));
  }
}
