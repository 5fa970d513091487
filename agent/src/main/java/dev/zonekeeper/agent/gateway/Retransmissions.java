package dev.zonekeeper.agent.gateway;

import dev.zonekeeper.cluster.config.Sha256;
import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.function.LongSupplier;
import org.xbill.DNS.Name;

/**
 * The signed updates that are in flight and those answered lately, so that a client that sends the
 * same bytes again gets the one answer again and not a second update. An update with prerequisites
 * (RFC 2136 section 2.4) would fail the second time only because its first answer was lost.
 *
 * <p>An answer holds until another update has changed one of its names: then it might be false. Nor
 * is the update applied once more: these bytes may be a copy that was late, and undo what has come
 * since. Only the leader sees all updates, so it is asked again. When another one leads than gave
 * the answer, nobody knows whether it still holds; nor does it in a zone that was made again.
 */
final class Retransmissions {

  /** What a name takes, roughly: its digest, and its entry in a map. */
  private static final int PER_NAME = 100;

  private static final long[] NONE = {};

  /**
   * Of an answer that is kept: a few large updates must not make all others forgotten. With more
   * than that an answer holds until any other update has changed something.
   */
  private static final int MOST_NAMES = 1_000;

  /**
   * When half of the room is taken, the part of it that the names of one key's updates may have.
   * More of its answers hold as those of large updates do: it must not make those of the others
   * forgotten.
   */
  private static final int SHARE = 16;

  /** So many copies wait for the answer to their first, and of one update; more get none. */
  private static final int MOST_COPIES = 2_000;

  private static final int MOST_COPIES_OF_ONE = 16;

  /**
   * No member waits for a copy that is passed on: that may be waiting at this very member, for its
   * own.
   */
  private static final Optional<Answer> PASSED_ON =
      Optional.of(Answer.notLeader("a copy of it is on its way to another member"));

  /** The bytes of a signed message, as a digest. */
  record Key(long high, long low) {
    private static final MessageDigest SHA_256 = Sha256.begin();

    /**
     * For a message with a TSIG, which has the client's ID and the time: these bytes, whichever
     * member they come through. Proxies on the way give messages other IDs.
     */
    static Key of(byte[] message) {
      try {
        // A copy costs less than a search among the security providers.
        MessageDigest sha = (MessageDigest) SHA_256.clone();
        sha.update(message, 2, message.length - 2);
        ByteBuffer digest = ByteBuffer.wrap(sha.digest());
        return new Key(digest.getLong(), digest.getLong());
      } catch (CloneNotSupportedException e) {
        throw new IllegalStateException("the JDK's SHA-256 can be cloned", e);
      }
    }
  }

  /** What is known of a message that came in. */
  sealed interface Arrival {}

  /**
   * It is the first: whoever gets this answers it, exactly once. Tens of thousands are kept, and
   * Java's collector walks all that each has.
   */
  final class First implements Arrival {

    private final Key key;

    /** The id of its zone when a leader was asked last. */
    private String zone;

    /** The key that it says it is signed with. */
    private Name signer;

    private boolean isLarge;

    /** Those of a large one are too many to be kept. */
    private long[] names;

    /** Who was asked last, and has given the answer if there is one. */
    private Leadership.View leader;

    /** For those that have come again while it is in flight; null for none. */
    private CompletableFuture<Optional<Answer>> joined;

    /** The same for those from other members, until it is passed on. */
    private CompletableFuture<Optional<Answer>> joinedByPeers;

    private int copies;
    private boolean isDone;
    private Answer answer;

    /** Its place in the order of updates; 0 before it has one. */
    private long number;

    private long keptUntil;

    /** What was known of the same message; that holds again if nothing comes of this one. */
    private First before;

    private boolean isForgotten;

    private First(Key key, String zone, Name signer, long[] names, Leadership.View leader) {
      this.key = key;
      this.zone = zone;
      this.signer = signer;
      this.names = names;
      this.leader = leader;
      if (names.length > MOST_NAMES) {
        becomeLarge();
      }
    }

    private void becomeLarge() {
      isLarge = true;
      names = NONE;
    }

    /**
     * That leader gets it now, for the zone with that id.
     *
     * @return false if it must not: another has answered it before, and only that one knows of it
     */
    boolean asks(Leadership.View next, String zoneNow) {
      synchronized (Retransmissions.this) {
        if (before != null && !before.leader.equals(next)) {
          return false;
        }
        leader = next;
        zone = zoneNow;
        if (joinedByPeers != null && next instanceof Leadership.There) {
          joinedByPeers.complete(PASSED_ON);
          joinedByPeers = null;
        }
        return true;
      }
    }

    /**
     * named has judged it, before any that is not told so yet. Those that one confirmation commits
     * are answered in any order.
     */
    void judged() {
      synchronized (Retransmissions.this) {
        number = ++lastNumber;
      }
    }

    /** What its names take. */
    private int octets() {
      return PER_NAME * names.length;
    }

    /** The same with its answer. */
    private int bytes() {
      return octets() + (answer instanceof Answer.Relayed relayed ? relayed.bytes().length : 0);
    }

    /**
     * Gives the answer to those that have joined, and keeps it if something has happened: an answer
     * because of which nothing happened must not stand in the way of the next attempt.
     *
     * @param changed those of its names that it has changed, or may have
     */
    void answered(Answer made, long[] changed) {
      boolean isKept =
          !(made instanceof Answer.Failed failed) || failed.effect() == Answer.Effect.UNKNOWN;
      end(this, Optional.of(made), isKept ? Optional.of(changed) : Optional.empty());
    }

    /**
     * Gives the answer to those that have joined, and does not keep it: who has none of the keys
     * must not make the answers of the others forgotten.
     */
    void told(Answer made) {
      end(this, Optional.of(made), Optional.empty());
    }

    /** There will be no answer; does nothing once there is one. */
    void abandon() {
      if (!isDone) {
        end(this, Optional.empty(), Optional.empty());
      }
    }

    private Again again(boolean isFromPeer) {
      if (isDone) {
        return new Again(CompletableFuture.completedFuture(Optional.of(answer)), true);
      }
      if (isFromPeer && leader instanceof Leadership.There) {
        return new Again(CompletableFuture.completedFuture(PASSED_ON));
      }
      if (copies >= MOST_COPIES_OF_ONE || allCopies >= MOST_COPIES) {
        return new Again(CompletableFuture.completedFuture(Optional.empty()));
      }
      copies++;
      allCopies++;
      if (joined == null) {
        joined = new CompletableFuture<>();
      }
      if (isFromPeer && joinedByPeers == null) {
        joinedByPeers = joined.copy();
      }
      return new Again(isFromPeer ? joinedByPeers : joined);
    }
  }

  /** It was seen before. */
  static final class Again implements Arrival {
    private final CompletableFuture<Optional<Answer>> answer;
    private final boolean isKept;

    private Again(CompletableFuture<Optional<Answer>> answer) {
      this(answer, false);
    }

    private Again(CompletableFuture<Optional<Answer>> answer, boolean isKept) {
      this.answer = answer;
      this.isKept = isKept;
    }

    /** Whether the first was answered before this came. That holds if nobody else has led since. */
    boolean isKept() {
      return isKept;
    }

    /** Waits for the answer to the first; empty: there is none. */
    Optional<Answer> answer() throws InterruptedException {
      try {
        return answer.get();
      } catch (ExecutionException e) {
        throw new IllegalStateException("an answer is never completed with an exception", e);
      }
    }
  }

  /** It was answered before, and that does not hold any more, or may not. */
  record Outdated() implements Arrival {}

  /** A name that updates were about. */
  private static final class Mention {
    private int answers;

    /** The last update that changed it, by its number. */
    private long changedBy;
  }

  /** What the names of one signer's answers take. */
  private static final class Share {
    private final Name signer;
    private int answers;
    private long octets;

    Share(Name signer) {
      this.signer = signer;
    }
  }

  private final long keepNanos;
  private final int maxEntries;
  private final long maxBytes;
  private final LongSupplier nanoTime;

  private final Map<Key, First> byKey = new HashMap<>();

  /** Those of the answers that are kept; without large ones. */
  private final Map<Long, Mention> mentions = new HashMap<>();

  private int allCopies;
  private long lastNumber;
  private long lastChange;

  /** The last change of which the names are not kept. */
  private long lastLargeChange;

  private final ArrayDeque<First> kept = new ArrayDeque<>();
  private long keptBytes;

  private final Map<Name, Share> shares = new HashMap<>();

  /**
   * @param keep how long an answer is kept
   * @param maxEntries how many answers are kept; the oldest go first
   * @param maxBytes how many bytes those may have, with the names of their updates
   * @param nanoTime a clock that never goes back, in nanoseconds, like {@link System#nanoTime}
   */
  Retransmissions(Duration keep, int maxEntries, long maxBytes, LongSupplier nanoTime) {
    this.keepNanos = keep.toNanos();
    this.maxEntries = maxEntries;
    this.maxBytes = maxBytes;
    this.nanoTime = nanoTime;
  }

  /**
   * A message came in.
   *
   * @param zone which zone of its name there is now, by {@link Commits#idOf}
   * @param signer the key that it says it is signed with
   * @param names the digests of those that it asks about or changes
   * @param leader who leads now; another member that does remembers the answers
   * @param isFromPeer whether another member has passed it on
   */
  synchronized Arrival arrived(
      Key key, String zone, Name signer, long[] names, Leadership.View leader, boolean isFromPeer) {
    dropOld();
    First known = byKey.get(key);
    if (known != null && known.isDone) {
      if (!known.leader.equals(leader) || !known.zone.equals(zone) || isOutdated(known)) {
        return new Outdated();
      }
    }
    boolean knowsBetter = leader instanceof Leadership.There;
    if (known != null && !(knowsBetter && known.isDone)) {
      return known.again(isFromPeer);
    }
    First first = new First(key, zone, signer, names, leader);
    if (known != null) {
      first.before = known;
      known.before = null;
    }
    byKey.put(key, first);
    return first;
  }

  private boolean isOutdated(First known) {
    return known.isLarge
        ? lastChange > known.number
        : Arrays.stream(known.names)
            .mapToObj(mentions::get)
            .anyMatch(mention -> mention != null && mention.changedBy > known.number);
  }

  synchronized int size() {
    return byKey.size();
  }

  /**
   * It is in flight no more.
   *
   * @param changed empty if the answer is not to be kept
   */
  private synchronized void end(First first, Optional<Answer> made, Optional<long[]> changed) {
    first.isDone = true;
    if (changed.isPresent()) {
      first.answer = made.orElseThrow();
      keep(first, changed.get());
    } else {
      forget(first);
    }
    if (first.joined != null) {
      first.joined.complete(made);
      first.joined = null;
      first.joinedByPeers = null;
      allCopies -= first.copies;
    }
  }

  private void keep(First first, long[] changed) {
    Share share = shares.computeIfAbsent(first.signer, Share::new);
    first.signer = share.signer; // one for all
    if (keptBytes > maxBytes / 2
        && shares.size() > 1
        && share.octets + first.octets() > maxBytes / SHARE) {
      first.becomeLarge();
    }
    if (first.number == 0) {
      first.judged(); // at another member, or nobody knows when
    }
    if (lastLargeChange > first.number) {
      first.becomeLarge();
    }
    for (long name : first.names) {
      mentions.computeIfAbsent(name, n -> new Mention()).answers++;
    }
    for (long name : changed) {
      lastChange = Math.max(lastChange, first.number);
      lastLargeChange = Math.max(lastLargeChange, first.isLarge ? first.number : 0);
      Mention mention = mentions.get(name);
      if (mention != null) {
        mention.changedBy = Math.max(mention.changedBy, first.number);
      }
    }
    first.keptUntil = nanoTime.getAsLong() + keepNanos;
    kept.add(first);
    keptBytes += first.bytes();
    share.answers++;
    share.octets += first.octets();
    dropOld();
  }

  private void forget(First first) {
    first.isForgotten = true;
    boolean wasLast = byKey.remove(first.key, first);
    if (wasLast && first.before != null && !first.before.isForgotten) {
      byKey.put(first.key, first.before);
    }
  }

  private void dropOld() {
    long now = nanoTime.getAsLong();
    while (!kept.isEmpty()
        && (kept.size() > maxEntries || keptBytes > maxBytes || kept.peek().keptUntil - now <= 0)) {
      First oldest = kept.poll();
      keptBytes -= oldest.bytes();
      Share share = shares.get(oldest.signer);
      share.octets -= oldest.octets();
      if (--share.answers == 0) {
        shares.remove(oldest.signer);
      }
      forget(oldest);
      for (long name : oldest.names) {
        mentions.computeIfPresent(name, (n, mention) -> --mention.answers == 0 ? null : mention);
      }
    }
  }
}
