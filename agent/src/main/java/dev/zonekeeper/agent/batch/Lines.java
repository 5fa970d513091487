package dev.zonekeeper.agent.batch;

import dev.zonekeeper.dns.TsigKey;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.SequencedMap;
import java.util.SequencedSet;
import java.util.TreeSet;

/**
 * The updates of a zone that wait: under each key in a line of its own, and the lines take turns.
 * Guarded by the lock of their queue.
 */
final class Lines {

  private static final class Line {
    /** The oldest first, and that goes in this turn of the line or the next: nobody starves. */
    private final SequencedSet<Waiting> waiting =
        new TreeSet<>(Comparator.comparingLong(Waiting::number));

    private boolean oneWentAlone;
  }

  private final Refusals refusals;

  /** The next turn is that of the first. */
  private final SequencedMap<TsigKey, Line> lines = new LinkedHashMap<>();

  private int size;
  private long arrivals;

  Lines(Refusals refusals) {
    this.refusals = refusals;
  }

  int size() {
    return size;
  }

  void add(Waiting one) {
    one.arrivesAs(arrivals++);
    lineOf(one).waiting.add(one);
    size++;
  }

  /** Nothing has happened: they come again, at their old place, in smaller company. */
  void again(List<Waiting> company) {
    for (Waiting one : company) {
      one.refusedAmong(company.size());
      lineOf(one).waiting.add(one);
      size++;
    }
  }

  private Line lineOf(Waiting one) {
    return lines.computeIfAbsent(one.update().key(), key -> new Line());
  }

  /** Nobody waits any more: all are told this. */
  void fail(Exception why) {
    lines.values().forEach(line -> line.waiting.forEach(one -> one.failed(why)));
    lines.clear();
    size = 0;
  }

  /**
   * Takes those out whose turn it is; none if nobody waits. Who is late is told so. If that is one
   * that came again the next goes alone: batch after batch could be late before it is small enough.
   */
  List<Waiting> next() {
    while (!lines.isEmpty()) {
      var turn = lines.pollFirstEntry();
      Line line = turn.getValue();
      boolean wasInVain = false;
      while (!line.waiting.isEmpty() && line.waiting.getFirst().failIfTooLate()) {
        wasInVain |= line.waiting.removeFirst().comesAgain();
        size--;
      }
      if (!line.waiting.isEmpty()) {
        List<Waiting> company =
            wasInVain
                ? List.of(line.waiting.getFirst())
                : Company.of(line.waiting, line.oneWentAlone, refusals);
        company.forEach(line.waiting::remove);
        size -= company.size();
        line.oneWentAlone = company.size() == 1 && Company.goesAlone(company.getFirst(), refusals);
        lines.put(turn.getKey(), line);
        return company;
      }
    }
    return List.of();
  }
}
