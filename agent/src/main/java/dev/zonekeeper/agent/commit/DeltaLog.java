package dev.zonekeeper.agent.commit;

import dev.zonekeeper.dns.Delta;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The last changes of a zone, in whatever order they came, so that members that are a little behind
 * can be sent what they lack. Of two that begin at the same serial the later one counts. Bounded by
 * what is in it, and by the room that all zones have together: what is forgotten is read from
 * {@code named} again.
 */
public final class DeltaLog {
  private static final long MAX_OCTETS = 2 << 20;

  /** What a record takes in memory beside its octets, roughly. */
  private static final int PER_RECORD = 100;

  private static final int MAX_DELTAS = 64;

  private final Room room;

  /** By the serial they begin at, the oldest first. */
  private final Map<Long, Delta> deltas = new LinkedHashMap<>();

  private Optional<Delta> last = Optional.empty();
  private long octets;

  /** Makes it, with nothing in it. */
  public DeltaLog(Room room) {
    this.room = room;
  }

  /** Adds a change, and forgets the oldest ones when there are too many. */
  public void add(Delta delta) {
    forget(delta.from().getSerial());
    long more = size(delta);
    while (!deltas.isEmpty() && (deltas.size() >= MAX_DELTAS || octets + more > MAX_OCTETS)) {
      forget(deltas.keySet().iterator().next());
    }
    boolean hasRoom = room.take(more);
    if (!hasRoom) {
      clear();
      hasRoom = room.take(more);
    }
    if (hasRoom) {
      octets += more;
      deltas.put(delta.from().getSerial(), delta);
      last = Optional.of(delta);
    }
  }

  private void forget(long from) {
    Delta forgotten = deltas.remove(from);
    if (forgotten != null) {
      octets -= size(forgotten);
      room.give(size(forgotten));
    }
  }

  /** Forgets all. */
  public void clear() {
    deltas.clear();
    last = Optional.empty();
    room.give(octets);
    octets = 0;
  }

  /** What it takes in memory, in octets, roughly. */
  static long size(Delta delta) {
    return delta.octets() + (long) PER_RECORD * (delta.removed().size() + delta.added().size() + 2);
  }

  /** What leads from one serial to the other, step by step; empty if it is not all here. */
  public List<Delta> between(long from, long to) {
    List<Delta> chain = new ArrayList<>();
    Delta next = deltas.get(from);
    while (next != null && chain.size() < deltas.size()) {
      chain.add(next);
      if (next.to().getSerial() == to) {
        return List.copyOf(chain);
      }
      next = deltas.get(next.to().getSerial());
    }
    return List.of();
  }

  /** The last change, for a member of which nothing is known; empty if it ends elsewhere. */
  public List<Delta> endingAt(long to) {
    return last.filter(delta -> delta.to().getSerial() == to).stream().toList();
  }
}
