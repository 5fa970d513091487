package dev.zonekeeper.agent.batch;

import dev.zonekeeper.agent.gateway.Commits;
import dev.zonekeeper.agent.gateway.NotCommittedException;
import dev.zonekeeper.agent.gateway.Updates;
import dev.zonekeeper.agent.named.Standstills;
import dev.zonekeeper.dns.ClientUpdate;
import dev.zonekeeper.dns.DeletedRecords;
import dev.zonekeeper.dns.ExtendedError;
import dev.zonekeeper.dns.JoinedUpdate;
import dev.zonekeeper.dns.Peek;
import dev.zonekeeper.dns.Replies;
import dev.zonekeeper.dns.Request;
import dev.zonekeeper.dns.UpdatedNames;
import dev.zonekeeper.dns.net.Exchanger;
import dev.zonekeeper.dns.net.NotSentException;
import dev.zonekeeper.dns.net.OutcomeUnknownException;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import org.xbill.DNS.Name;

/**
 * The way of updates whose signature, if any, only {@code named} can judge: each goes as it is and
 * at once, and so does {@code named}'s answer to it.
 */
public final class Strangers implements Updates {
  /** Half of what a zone's updates may be at a time: the others are for those with a key. */
  private static final int AT_NAMED = 500;

  /** Beside the zone's queue it could meet a record that came after named had looked. */
  private static final ExtendedError DELETION_NEEDS_A_KEY =
      new ExtendedError(ExtendedError.PROHIBITED, "this deletion needs a key of the cluster");

  /** An update takes a place for so many versions, and one at least. */
  private static final int VERSIONS_OF_A_PLACE = KeptVersions.MOST_WITHOUT_RIGHTS / AT_NAMED;

  /** Those that named keeps of names, though they are past. */
  @FunctionalInterface
  public interface Versions {
    /** How many it may have to pass for an update of that zone. */
    long passedBy(Name zone, byte[] update) throws IOException, InterruptedException;
  }

  private final Exchanger named;
  private final Commits commits;
  private final Standstills standstills;
  private final Versions versions;
  private final Replies replies;
  private final Semaphore places = new Semaphore(AT_NAMED);

  /**
   * @param named a way that others do not need: named may be silent about some of this
   */
  public Strangers(
      Exchanger named,
      Commits commits,
      Standstills standstills,
      Versions versions,
      Replies replies) {
    this.versions = versions;
    this.named = named;
    this.commits = commits;
    this.standstills = standstills;
    this.replies = replies;
  }

  @Override
  public byte[] commit(Request request, Duration timeout, Progress progress)
      throws NotCommittedException,
          NotSentException,
          OutcomeUnknownException,
          InterruptedException {
    byte[] message = ClientUpdate.withoutTail(request.message());
    if (!(Peek.of(message) instanceof Peek.Readable seen) || seen.touchesSoa()) {
      throw new NotSentException("the serial that it sets cannot be made one of the cluster's");
    }
    Optional<byte[]> refusal =
        DeletedRecords.areJudgedByWhatIsThere(message)
            ? replies.toStranger(message, DELETION_NEEDS_A_KEY)
            : Optional.empty();
    if (refusal.isPresent()) {
      return refusal.get();
    }
    try (var batch = new Batch(commits, seen.name(), UpdatedNames.in(message), List.of(progress))) {
      byte[] answer = batch.send(() -> toNamed(batch, message, timeout));
      batch.isJudged();
      batch.commit(JoinedUpdate.isApplied(answer));
      return answer;
    }
  }

  private byte[] toNamed(Batch batch, byte[] message, Duration timeout)
      throws NotSentException, OutcomeUnknownException, InterruptedException {
    try (var _ = turnIn(batch.zone(), timeout)) {
      int its = placesOf(batch.zone(), message);
      batch.failIfOvertaken();
      if (!places.tryAcquire(its)) {
        throw new NotSentException("named has enough to do with what no key of ours has signed");
      }
      try {
        return named.exchange(message, timeout);
      } finally {
        places.release(its);
      }
    }
  }

  /** It waits, for named might refuse it. No writing waits for it: anybody could make that last. */
  private Standstills.Turn turnIn(Name zone, Duration timeout)
      throws NotSentException, InterruptedException {
    try (var _ = standstills.change(zone, timeout)) {
      return standstills.atNamed(zone);
    }
  }

  private int placesOf(Name zone, byte[] message) throws NotSentException, InterruptedException {
    try {
      return Math.clamp(versions.passedBy(zone, message) / VERSIONS_OF_A_PLACE, 1, AT_NAMED + 1);
    } catch (IOException e) {
      throw new NotSentException(e.getMessage(), e);
    }
  }
}
