package dev.zonekeeper.agent;

import dev.zonekeeper.agent.named.BadConfiguration;
import dev.zonekeeper.agent.named.NamedFailure;
import dev.zonekeeper.cluster.config.AtomicFile;
import dev.zonekeeper.cluster.config.ClusterFile;
import dev.zonekeeper.cluster.config.ConfigException;
import dev.zonekeeper.cluster.config.MemberSettings;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Clock;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** One member at work: the process beside named. */
public final class Agent {
  private static final Logger LOG = LoggerFactory.getLogger(Agent.class);

  private Agent() {}

  /**
   * Runs the member until the process is told to end (SIGTERM), and ends it in order then.
   *
   * @param surroundings closed at the end
   * @throws ConfigException the cluster does not know this member
   * @throws BadConfiguration named refuses its configuration
   * @throws NamedFailure named is not installed or does not start
   * @throws IOException a folder cannot be used or a port is taken
   */
  public static void run(MemberSettings settings, Surroundings surroundings)
      throws IOException, ConfigException, BadConfiguration, NamedFailure, InterruptedException {
    CountDownLatch ended = new CountDownLatch(1);
    try (MemberParts parts =
        new MemberParts(settings, surroundings, Clock.systemUTC(), new SecureRandom())) {
      writePid(settings.run()); // now that no other agent has the data folder
      MemberProcess process =
          parts.member().kind() == ClusterFile.Kind.PRIMARY
              ? new PrimaryProcess(parts)
              : new SecondaryProcess(parts);
      LOG.info("{} runs as {}", parts.name(), parts.home().id());
      Thread stopper = Thread.ofPlatform().name("stop").unstarted(() -> stop(process, ended));
      Runtime.getRuntime().addShutdownHook(stopper);
      while (!ended.await(1, TimeUnit.SECONDS)) {
        if (surroundings.isToEnd()) {
          // Not in this thread, which closes the parts when the member has stopped.
          Thread.ofPlatform().name("exit").start(() -> Runtime.getRuntime().exit(0));
          ended.await();
        }
      }
    }
  }

  private static void writePid(Path run) throws IOException {
    AtomicFile.write(
        run.resolve("agent.pid"),
        (ProcessHandle.current().pid() + "\n").getBytes(StandardCharsets.US_ASCII),
        "rw-r--r--");
  }

  private static void stop(MemberProcess process, CountDownLatch ended) {
    try {
      process.stop();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    } finally {
      ended.countDown();
    }
  }
}
