package dev.zonekeeper.elect;

import java.time.Duration;

/**
 * The three times of an election, with the meaning and the defaults that client-go gave them.
 *
 * @param lease for so long after its last renewal nobody else takes the lease
 * @param renewDeadline the leader gives up when it could not renew the lease for so long: its
 *     program is told to end, and has the rest of the lease for it
 * @param retry how often the leader renews the lease, and others look at it
 */
public record Timing(Duration lease, Duration renewDeadline, Duration retry) {
  /** What a program has to end in, at least. */
  private static final Duration TO_END = Duration.ofSeconds(1);

  /** Clocks of two machines differ in speed, and to kill a program takes a moment. */
  private static final int RESERVE = 4;

  private static final Duration LEAST_RESERVE = Duration.ofMillis(500);

  public Timing {
    if (lease.compareTo(Candidate.GIVEN_BACK) <= 0) {
      throw new IllegalArgumentException("the lease must last longer than a second");
    }
    if (retry.toMillis() < 1) {
      throw new IllegalArgumentException("the retry period must be longer than 0 s");
    }
    if (renewDeadline.compareTo(retry) <= 0) {
      throw new IllegalArgumentException(
          "the renew deadline (%s) must be longer than the retry period (%s)"
              .formatted(seconds(renewDeadline), seconds(retry)));
    }
    if (lease.minus(renewDeadline).compareTo(TO_END) < 0) {
      throw new IllegalArgumentException(
          "the lease (%s) must last at least a second longer than the renew deadline (%s)"
              .formatted(seconds(lease), seconds(renewDeadline)));
    }
  }

  /** How long after a renewal was sent the program is told to end, if no other succeeds. */
  Duration end() {
    return renewDeadline;
  }

  /** How long after a renewal was sent the program is killed, if no other succeeds. */
  Duration kill() {
    Duration reserve = lease.minus(renewDeadline).dividedBy(RESERVE);
    return lease.minus(reserve.compareTo(LEAST_RESERVE) < 0 ? LEAST_RESERVE : reserve);
  }

  /** The time in which each replica that reaches the lease has looked at it, and acted. */
  public Duration headStart() {
    return retry.multipliedBy(2);
  }

  static String seconds(Duration time) {
    long tenths = (time.toMillis() + 50) / 100;
    return tenths % 10 == 0 ? tenths / 10 + " s" : tenths / 10 + "." + tenths % 10 + " s";
  }
}
