package dev.zonekeeper.campaign.subject;

import dev.zonekeeper.campaign.fault.Injection;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.random.RandomGenerator;

/** KILL to the member that takes a certain step, as it says that it does. */
final class AimedKills {
  private static final Duration COMES = Duration.ofSeconds(20);

  /** Half of the kills come at once, the others up to so much later: within the step. */
  private static final int LATEST_MILLIS = 60;

  private final Cluster cluster;

  AimedKills(Cluster cluster) {
    this.cluster = cluster;
  }

  /** What brings a step about. */
  @FunctionalInterface
  interface Cause {
    /** Sets it going, without waiting for it; returns what undoes it. */
    Injection.Undo begin() throws IOException, InterruptedException;
  }

  /**
   * Kills at one of the steps.
   *
   * @return empty if nobody took it
   */
  Optional<Injection> at(List<String> steps, Cause cause, RandomGenerator random)
      throws IOException, InterruptedException {
    String step = steps.get(random.nextInt(steps.size()));
    int later = Math.max(0, random.nextInt(-LATEST_MILLIS, LATEST_MILLIS));
    Injection.Undo undo = cause.begin();
    Optional<Member> caught = new Ambush(cluster.primaries(), step).await(COMES);
    if (caught.isEmpty()) {
      undo.run();
      return Optional.empty();
    }
    Member member = caught.get();
    Thread.sleep(later);
    member.kill();
    return Optional.of(
        new Injection(
            "%s, %d ms after \"%s\"".formatted(member.name(), later, step.strip()),
            () -> {
              undo.run();
              cluster.start(member);
            }));
  }
}
