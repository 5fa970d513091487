package dev.zonekeeper.agent.batch;

import dev.zonekeeper.dns.ClientUpdate;
import dev.zonekeeper.dns.RrsetCopies;
import dev.zonekeeper.dns.RrsetCopies.Rrset;
import dev.zonekeeper.dns.UpdatedNames;
import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;
import org.xbill.DNS.Name;

/**
 * Bounds the memory that {@code named} needs for {@linkplain RrsetCopies copies of large RRsets}: a
 * journal that takes more than a member has keeps that member from leading any zone.
 *
 * <p>To ask for each RRset would take longer than the updates do. So lots are drawn until one is
 * found to be large; from then on all that this key does in this zone is counted. Thread-safe.
 */
final class LargeRrsets {

  /** named writes a zone to its file so long after a change, at the latest. */
  static final Duration PERIOD = Duration.ofMinutes(15);

  /** Octets of all in a period. Each may have as many as he leaves free. */
  private static final long ALL = 128 << 20;

  /** Whatever the others have taken. */
  private static final long OF_EACH = 1 << 20;

  /** One record in so many is drawn: 8 MiB go unnoticed, 128 MiB once in ten million times. */
  private static final int ONE_IN = 128;

  /** Octets of a zone that is transferred for each lot that falls on a hidden RRset. */
  private static final int SMALL_ZONE = 1 << 20;

  /** RRsets of a drawn update that are not worth a slow transfer: another try may not be drawn. */
  private static final int FEW = 16;

  /**
   * RRsets of which named has not told.
   *
   * @param hidden no answer shows them
   * @param unasked questions were too dear
   * @param isTransferSlow a named that is slow for questions is so for each message of a transfer
   */
  private record Untold(Set<Rrset> hidden, Set<Rrset> unasked, boolean isTransferSlow) {}

  private final NamedZones zones;
  private final KeptVersions versions;
  private final Rights rights;
  private final LongSupplier nanoTime;
  private final Map<Writer, Long> taken = new HashMap<>();

  /** What each has taken when it was admitted last. */
  private final Map<Writer, Long> last = new HashMap<>();

  private long free;
  private long since;

  LargeRrsets(NamedZones zones, KeptVersions versions, Rights rights, LongSupplier nanoTime) {
    this.versions = versions;
    this.nanoTime = nanoTime;
    this.rights = rights;
    this.zones = zones;
    begin(nanoTime.getAsLong());
  }

  /**
   * Whether updates may go to named as one. If so they are counted.
   *
   * @param updates of one key and one zone, of which no other is at named
   * @param nanos now, by the clock
   * @throws IOException also if named is too slow to tell about the few, or the batch, that are
   *     drawn
   */
  boolean admit(List<ClientUpdate> updates, long nanos) throws IOException, InterruptedException {
    Writer writer = Writer.of(updates.getFirst());
    if (!rights.has(writer.key(), writer.zone())) {
      return true;
    }
    if (!isCounted(writer, nanos) && !drawsLarge(updates)) {
      return true;
    }
    RrsetCopies copies = new RrsetCopies(updates.stream().map(ClientUpdate::message).toList());
    Untold untold = ask(updates.getFirst(), copies);
    untold.hidden.forEach(copies::assumeLargest);
    if (untold.isTransferSlow) {
      boolean fitsAnyway = count(writer, copies, copies.octetsAtWorst(untold.unasked));
      if (fitsAnyway || updates.size() > 1) {
        return fitsAnyway;
      }
    }
    transfer(writer.zone(), untold.unasked, copies);
    return count(writer, copies, copies.octets());
  }

  private boolean count(Writer writer, RrsetCopies copies, RrsetCopies.Octets octets)
      throws IOException, InterruptedException {
    boolean fits = take(writer, octets);
    if (fits) {
      versions.addCopies(writer, copies.rrsets().stream().map(Rrset::owner).toList(), octets.now());
    }
    return fits;
  }

  /** Those that were admitted last have changed nothing, and will come again. */
  synchronized void takeBack(List<ClientUpdate> updates) {
    Writer writer = Writer.of(updates.getFirst());
    Long octets = last.remove(writer);
    if (octets != null) {
      taken.merge(writer, -octets, Long::sum);
      free += octets;
    }
  }

  private boolean drawsLarge(List<ClientUpdate> updates) throws IOException, InterruptedException {
    List<byte[]> drawn =
        updates.stream().map(ClientUpdate::message).filter(LargeRrsets::isDrawn).toList();
    Name zone = updates.getFirst().zone();
    if (drawn.isEmpty()) {
      return false;
    }
    RrsetCopies copies = new RrsetCopies(drawn);
    Untold untold = ask(updates.getFirst(), copies);
    if (untold.isTransferSlow && (updates.size() > 1 || untold.unasked.size() <= FEW)) {
      throw new IOException("named is too busy to tell how large its RRsets are");
    }
    transfer(zone, untold.unasked, copies);
    long transferred = transfer(zone, untold.hidden, copies);
    return copies.octets().now() > 0 || transferred > SMALL_ZONE;
  }

  private static boolean isDrawn(byte[] update) {
    return ThreadLocalRandom.current().nextInt(ONE_IN) < UpdatedNames.atMost(update);
  }

  private Untold ask(ClientUpdate first, RrsetCopies copies)
      throws IOException, InterruptedException {
    Set<Rrset> hidden = new TreeSet<>();
    Set<Rrset> unasked = new TreeSet<>();
    Questions questions = new Questions(zones, first, copies.rrsets().size(), nanoTime);
    for (Rrset rrset : copies.rrsets()) {
      if (!rrset.owner().subdomain(first.zone())) {
        continue; // NOTZONE, before anything is changed (RFC 2136 section 3.4.1.3)
      }
      Optional<byte[]> answer = questions.at(rrset.owner(), rrset.type());
      if (answer.isEmpty() && questions.areTooDear()) {
        unasked.add(rrset);
      } else if (answer.isEmpty() || !copies.take(rrset, answer.get())) {
        hidden.add(rrset);
      }
    }
    return new Untold(
        hidden,
        unasked,
        !unasked.isEmpty() && questions.wereTooSlow() && zones.octets(first.zone()) > SMALL_ZONE);
  }

  /** Looks these up in all of the zone, and returns how many octets that took. */
  private long transfer(Name zone, Set<Rrset> rrsets, RrsetCopies copies)
      throws IOException, InterruptedException {
    AtomicLong transferred = new AtomicLong();
    if (!rrsets.isEmpty() && zones.soa(zone).isPresent()) {
      zones.transfer(
          zone,
          message -> {
            copies.takeTransferred(rrsets, message);
            transferred.addAndGet(message.length);
          });
    }
    return transferred.get();
  }

  private synchronized boolean isCounted(Writer writer, long nanos) {
    if (nanos - since > PERIOD.toNanos()) {
      begin(nanos);
    }
    return taken.containsKey(writer);
  }

  private void begin(long nanos) {
    taken.clear();
    last.clear();
    free = ALL;
    since = nanos;
  }

  private synchronized boolean take(Writer writer, RrsetCopies.Octets octets) {
    long more = octets.replayed();
    long his = taken.computeIfAbsent(writer, _ -> 0L) + more;
    if (octets.now() > ALL / 2 || (more > 0 && his > Math.max(OF_EACH, free - more))) {
      return false;
    }
    taken.put(writer, his);
    last.put(writer, more);
    free -= more;
    return true;
  }
}
