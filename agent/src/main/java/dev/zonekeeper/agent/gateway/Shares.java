package dev.zonekeeper.agent.gateway;

import dev.zonekeeper.agent.gateway.Admission.QueueFullException;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Lets a bounded number of messages through at a time, three quarters of them of one zone, or one
 * key, at most: those of one that is slow wait among themselves, and the others find places.
 *
 * @param <K> whose a message is
 */
final class Shares<K> implements Crowd {
  private static final int FOR_ALL = 4;
  private static final int FOR_ONE = 3;

  /** What one may have waiting of the octets that all may have. */
  private static final int BYTES_PART = 16;

  private final int ofOne;
  private final int ofAll;
  private final int waitingOfOne;
  private final long bytesOfOne;
  private final Admission all;

  /** How many may have no place yet: those that wait, and as many as come at the same moment. */
  private final int mostArriving;

  private final AtomicInteger arriving = new AtomicInteger();

  /** Of those that have messages. */
  private final Map<K, Share> shares = new HashMap<>();

  private final class Share {
    private final K of;
    private final Admission admission = new Admission(ofOne, waitingOfOne, bytesOfOne);
    private int messages;

    Share(K of) {
      this.of = of;
    }

    int size() {
      return admission.inFlight() + admission.waiting();
    }
  }

  /** The right to be at work; closed when the work is done. */
  final class Place implements AutoCloseable {
    private final Share share;
    private final Admission.Slot ofShare;
    private final Admission.Slot ofAll;

    private Place(Share share, Admission.Slot ofShare, Admission.Slot ofAll) {
      this.share = share;
      this.ofShare = ofShare;
      this.ofAll = ofAll;
    }

    /** Whether others wait for a place, and whose this is has more than its part of them. */
    boolean isInTheWay() {
      synchronized (Shares.this) {
        return all.waiting() > 0 && share.admission.inFlight() * shares.size() > Shares.this.ofAll;
      }
    }

    /** Makes room for the next, before this is closed. */
    void leave() {
      ofAll.leave();
      ofShare.leave();
    }

    @Override
    public void close() {
      leave();
      go(share);
    }
  }

  /**
   * @param ofOne how many of one are let through at a time; a third more of all
   * @param waitingOfOne how many of one may wait
   * @param waiting how many of all may wait
   * @param waitingBytes how many bytes these may have
   */
  Shares(int ofOne, int waitingOfOne, int waiting, long waitingBytes) {
    this(ofOne, ofOne * FOR_ALL / FOR_ONE, waitingOfOne, waiting, waitingBytes);
  }

  /** The same with another number of all that are let through at a time. */
  Shares(int ofOne, int ofAll, int waitingOfOne, int waiting, long waitingBytes) {
    this.ofOne = ofOne;
    this.ofAll = ofAll;
    this.waitingOfOne = Math.min(waiting, waitingOfOne);
    this.bytesOfOne = waitingBytes / BYTES_PART;
    this.all = new Admission(ofAll, waiting, waitingBytes);
    this.mostArriving = ofOne + waiting;
  }

  /** Waits for a place. */
  Place enter(K whose, int bytes) throws QueueFullException, InterruptedException {
    return enter(whose, 1, bytes, Admission.AS_LONG_AS_IT_TAKES);
  }

  /**
   * Waits for as many places as a message takes.
   *
   * @param atMost how long to wait for those of its own, and again for those of all
   */
  Place enter(K whose, int places, int bytes, Duration atMost)
      throws QueueFullException, InterruptedException {
    Share share = come(whose);
    Admission.Slot ofShare = null;
    Place place = null;
    try {
      ofShare = share.admission.enter(places, bytes, atMost);
      place = new Place(share, ofShare, all.enter(places, bytes, atMost));
      return place;
    } finally {
      if (place == null) {
        if (ofShare != null) {
          ofShare.leave();
        }
        go(share);
      }
      arriving.decrementAndGet();
    }
  }

  private synchronized Share come(K whose) throws QueueFullException {
    if (arriving.get() >= mostArriving) {
      throw new QueueFullException();
    }
    arriving.incrementAndGet();
    Share share = shares.computeIfAbsent(whose, Share::new);
    share.messages++;
    return share;
  }

  private synchronized void go(Share share) {
    share.messages--;
    if (share.messages == 0) {
      shares.remove(share.of);
    }
  }

  /** Who has the most, at work and waiting; somebody given if nobody has any. */
  synchronized K greediest(K otherwise) {
    return shares.values().stream()
        .max(Comparator.comparingInt(Share::size))
        .map(share -> share.of)
        .orElse(otherwise);
  }

  @Override
  public int inFlight() {
    return all.inFlight();
  }

  @Override
  public synchronized int waiting() {
    return all.waiting() + shares.values().stream().mapToInt(s -> s.admission.waiting()).sum();
  }
}
