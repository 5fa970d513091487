package dev.zonekeeper.agent.batch;

import dev.zonekeeper.agent.gateway.Commits;
import dev.zonekeeper.agent.gateway.NotCommittedException;
import dev.zonekeeper.agent.gateway.Updates;
import dev.zonekeeper.agent.log.LogLimit;
import dev.zonekeeper.agent.named.RunningTime;
import dev.zonekeeper.agent.named.Standstills;
import dev.zonekeeper.dns.ClientUpdate;
import dev.zonekeeper.dns.KeyRing;
import dev.zonekeeper.dns.Replies;
import dev.zonekeeper.dns.Request;
import dev.zonekeeper.dns.net.Exchanger;
import dev.zonekeeper.dns.net.NotSentException;
import dev.zonekeeper.dns.net.OutcomeUnknownException;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.xbill.DNS.Name;

/**
 * The way of updates to {@code named}, on which those that wait for the same zone, signed with the
 * same key, become one, and are committed as one: {@code named} waits for the disk twice per
 * UPDATE, whatever is in it. Each client gets the answer that it would have got alone.
 *
 * <p>We verify the signatures ourselves for that, and refuse a wrong HMAC. What has none, or a part
 * of one, goes the way of {@link Strangers}.
 */
public final class Batches implements Updates {
  private static final Logger LOG = LoggerFactory.getLogger(Batches.class);

  /** named drops updates past its quota, and what does not fit into its socket's buffer. */
  private static final int AT_NAMED = 64;

  private static final int QUESTIONS = 12;

  /** In a line of their own: an update that is looked at stands in the other hundreds of times. */
  private static final int QUESTIONS_FOR_SOA = 8;

  /** Each made-up zone has a queue of its own, so nothing else keeps these few. */
  static final int WITHOUT_RIGHTS = 8;

  private final Doubts named;
  private final Strangers strangers;
  private final Commits commits;
  private final Safeguards safeguards;
  private final Rewrites rewrites;
  private final Standstills standstills;
  private final Judge judge;
  private final Replies replies;
  private final Supplier<KeyRing> keys;
  private final Clock clock;
  private final Rights rights;
  private final PlacesOfKeys withoutRights =
      new PlacesOfKeys(WITHOUT_RIGHTS, "updates of zones in which it has no rights");
  private final Semaphore places = new Semaphore(AT_NAMED, true);
  private final Refusals refusals = new Refusals();
  private final LogLimit wrongSignatures =
      new LogLimit(System::nanoTime, more -> LOG.info("{} more updates got NOTAUTH", more));

  /** Those with clients in them. */
  private final Map<Name, Queue> queues = new ConcurrentHashMap<>();

  private record Queue(ZoneQueue updates, int clients) {}

  /**
   * @param named the way to named
   * @param strangers another, for what nobody has signed with one of the keys
   * @param zones as that named has them
   * @param keys those of the clients, as they are when it is asked
   * @param clock to judge and make signatures by
   * @param onJudged told of what named has taken, or refused, as one, for each zone in the order in
   *     which it did; must not block
   * @param onRefused told of the zone when an update is refused that a bare named would take
   */
  public Batches(
      Exchanger named,
      Exchanger strangers,
      NamedZones zones,
      Commits commits,
      Rewrites rewrites,
      Standstills standstills,
      Rights rights,
      Supplier<KeyRing> keys,
      Clock clock,
      Consumer<List<ClientUpdate>> onJudged,
      Consumer<Name> onRefused) {
    this.named = new Doubts(named);
    this.commits = commits;
    this.rewrites = rewrites;
    this.standstills = standstills;
    this.replies = new Replies(keys, clock);
    this.rights = rights;
    this.safeguards =
        new Safeguards(
            new FewQuestions(zones, QUESTIONS, RunningTime::now),
            this.named,
            rights,
            replies,
            onRefused,
            RunningTime::now);
    this.strangers =
        new Strangers(strangers, commits, standstills, safeguards::versionsPassedBy, replies);
    this.judge =
        new Judge(
            this::toNamed,
            new FewQuestions(zones, QUESTIONS_FOR_SOA, RunningTime::now),
            safeguards,
            refusals,
            rewrites,
            clock,
            onJudged);
    this.keys = keys;
    this.clock = clock;
  }

  @Override
  public byte[] commit(Request request, Duration timeout, Progress progress)
      throws NotCommittedException,
          NotSentException,
          OutcomeUnknownException,
          InterruptedException {

    Optional<ClientUpdate> update = ClientUpdate.of(request, keys.get(), clock);
    if (update.isEmpty()) {
      return ofStranger(request, timeout, progress);
    }
    Duration pause = rewrites.pauseBefore(update.get());
    if (pause.isPositive()) {
      Thread.sleep(pause);
    }
    Name zone = update.get().zone();
    Waiting waiting = new Waiting(update.get(), timeout, progress);
    try (var _ = placeFor(update.get())) {
      ZoneQueue queue = enter(zone);
      try {
        return queue.commit(waiting);
      } finally {
        leave(zone);
      }
    }
  }

  private PlacesOfKeys.Place placeFor(ClientUpdate update)
      throws NotSentException, InterruptedException {
    return rights.has(update.key().name(), update.zone())
        ? PlacesOfKeys.Place.NONE
        : withoutRights.take(update);
  }

  private byte[] ofStranger(Request request, Duration timeout, Progress progress)
      throws NotCommittedException,
          NotSentException,
          OutcomeUnknownException,
          InterruptedException {
    byte[] message = ClientUpdate.withoutTail(request.message());
    // named might take it, past all safeguards: it has yet to forget the key, or the time comes.
    Optional<String> wrong = replies.wrongForUs(message);
    if (wrong.isPresent()) {
      if (wrongSignatures.admits()) {
        LOG.info("an update gets NOTAUTH, {}", wrong.get());
      }
      return replies.notAuth(message);
    }
    if (ClientUpdate.of(request, keys.get(), clock).isPresent()) {
      throw new NotSentException("its signature has become good just now");
    }
    return strangers.commit(request, timeout, progress);
  }

  private ZoneQueue enter(Name zone) {
    return queues.compute(
            zone,
            (name, queue) ->
                queue == null
                    ? new Queue(new ZoneQueue(name, commits, judge, refusals), 1)
                    : new Queue(queue.updates, queue.clients + 1))
        .updates;
  }

  private void leave(Name zone) {
    queues.computeIfPresent(
        zone,
        (name, queue) -> queue.clients == 1 ? null : new Queue(queue.updates, queue.clients - 1));
  }

  private byte[] toNamed(Batch batch, byte[] message, Duration timeout)
      throws NotSentException, OutcomeUnknownException, InterruptedException {
    try (var _ = standstills.change(batch.zone(), timeout)) {
      if (!places.tryAcquire(timeout.toNanos(), TimeUnit.NANOSECONDS)) {
        throw new NotSentException("named took no more updates for " + timeout);
      }
      Standstills.Turn atNamed = standstills.atNamed(batch.zone());
      try {
        batch.failIfOvertaken();
        return named.exchange(message, timeout);
      } finally {
        places.release();
        named.whenOver(message, atNamed::close);
      }
    }
  }
}
