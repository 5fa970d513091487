package dev.zonekeeper.agent.batch;

import dev.zonekeeper.agent.gateway.Commits;
import dev.zonekeeper.dns.ClientUpdate;
import dev.zonekeeper.dns.DsAtNameServer;
import dev.zonekeeper.dns.Peek;
import dev.zonekeeper.dns.UpdatedNames;
import dev.zonekeeper.dns.net.Exchanger;
import dev.zonekeeper.dns.net.NotSentException;
import dev.zonekeeper.dns.net.OutcomeUnknownException;
import java.time.Duration;
import java.util.Arrays;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.Stream;
import org.xbill.DNS.Name;

/**
 * The way to {@code named} that goes on listening when an answer is late, for {@link
 * Commits#DOUBT}. Until it comes that update is in doubt: {@code named} may apply it after later
 * ones, and undo them.
 */
final class Doubts implements Exchanger {
  /** Each keeps its message. */
  private static final int MOST = 256;

  private static final class Doubt {
    private final byte[] update;
    private final Future<byte[]> answer;
    private final Name zone;
    private final boolean isOfDsOrNs;

    /** The digests of names, sorted. */
    private final long[] changed;

    Doubt(byte[] update, Future<byte[]> answer) {
      this.update = update;
      this.answer = answer;
      this.zone = ((Peek.Readable) Peek.of(update)).name();
      DsAtNameServer added = new DsAtNameServer(zone);
      added.takeAdded(update);
      this.isOfDsOrNs = added.isConcerned();
      this.changed = Arrays.stream(UpdatedNames.digestsOfChanged(update)).sorted().toArray();
    }

    boolean changesAnyOf(long[] names) {
      return Arrays.stream(names).anyMatch(name -> Arrays.binarySearch(changed, name) >= 0);
    }
  }

  /** An answer is late, and may yet come. */
  static final class Late extends OutcomeUnknownException {
    private final transient Future<byte[]> answer;

    private Late(Duration timeout, Future<byte[]> answer, TimeoutException cause) {
      super("named did not answer within " + timeout, cause);
      this.answer = answer;
    }

    /** Empty until it has come. */
    Optional<byte[]> answer() {
      return answer.state() == Future.State.SUCCESS
          ? Optional.of(answer.resultNow())
          : Optional.empty();
    }
  }

  private final Exchanger named;
  private final Queue<Doubt> doubts = new ConcurrentLinkedQueue<>();

  Doubts(Exchanger named) {
    this.named = named;
  }

  @Override
  public byte[] exchange(byte[] update, Duration timeout)
      throws NotSentException, OutcomeUnknownException, InterruptedException {
    doubts.removeIf(doubt -> doubt.answer.isDone());
    if (doubts.size() >= MOST) {
      throw new NotSentException("named has left too many updates unanswered");
    }
    FutureTask<byte[]> answer =
        new FutureTask<>(() -> named.exchange(update, timeout.plus(Commits.DOUBT)));
    Thread.ofVirtual().name("at-named").start(answer);
    try {
      return answer.get(timeout.toNanos(), TimeUnit.NANOSECONDS);
    } catch (TimeoutException e) {
      throw new Late(timeout, answer, e);
    } catch (ExecutionException e) {
      switch (e.getCause()) {
        case NotSentException cause -> throw cause;
        case OutcomeUnknownException cause -> throw cause;
        default -> throw new IllegalStateException(e.getCause());
      }
    } finally {
      if (!answer.isDone()) {
        doubts.add(new Doubt(update, answer));
      }
    }
  }

  /** Runs that when this very message is not in doubt, or no more. Does not block. */
  @SuppressWarnings("ReferenceEquality") // another client may have sent the same octets
  void whenOver(byte[] update, Runnable then) {
    doubts.stream()
        .filter(doubt -> doubt.update == update)
        .findFirst()
        .ifPresentOrElse(
            doubt -> Thread.ofVirtual().name("in-doubt").start(() -> after(doubt.answer, then)),
            then);
  }

  private static void after(Future<byte[]> answer, Runnable then) {
    try {
      byte[] _ = answer.get();
    } catch (ExecutionException | InterruptedException _) {
      // none will come
    } finally {
      then.run();
    }
  }

  /** Whether the zone may get anything that no query shows yet. */
  boolean areOf(Name zone) {
    return of(zone).findAny().isPresent();
  }

  /** Whether the zone may get DS records, or NS records of its apex, that no query shows yet. */
  boolean areOfDsOrNs(Name zone) {
    return of(zone).anyMatch(doubt -> doubt.isOfDsOrNs);
  }

  /** Whether one of them changes a name that this update changes. */
  boolean mayUndo(ClientUpdate update) {
    return !doubts.isEmpty()
        && of(update.zone())
            .anyMatch(doubt -> doubt.changesAnyOf(UpdatedNames.digestsOfChanged(update.message())));
  }

  private Stream<Doubt> of(Name zone) {
    return doubts.stream().filter(doubt -> doubt.zone.equals(zone) && !doubt.answer.isDone());
  }
}
