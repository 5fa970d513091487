package dev.zonekeeper.dns;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.xbill.DNS.Name;
import org.xbill.DNS.Record;
import org.xbill.DNS.SOARecord;

/**
 * A change of a zone from one serial to another: what an IXFR calls a difference sequence (RFC 1995
 * section 4).
 *
 * @param zone the zone
 * @param from its SOA record before
 * @param to its SOA record after
 * @param removed records of the zone before, the SOA record not among them
 * @param added records of the zone after, the SOA record not among them
 */
public record Delta(
    Name zone, SOARecord from, SOARecord to, List<Record> removed, List<Record> added) {

  public Delta {
    removed = List.copyOf(removed);
    added = List.copyOf(added);
  }

  /**
   * One delta with the net effect of several (RFC 1995 section 5): a record that was added and
   * removed again, or the other way round, with the same TTL, is in neither list. A record whose
   * TTL has changed is in both.
   *
   * @param consecutive at least one; each begins with the serial that the one before ends with
   * @throws IllegalArgumentException they are none, or not consecutive
   */
  static Delta condense(List<Delta> consecutive) {
    return sum(consecutive).net;
  }

  /**
   * @param isExact false: a record was added twice in a row, or removed so, and is counted once
   */
  private record Sum(Delta net, boolean isExact) {}

  private static Sum sum(List<Delta> consecutive) {
    if (consecutive.isEmpty()) {
      throw new IllegalArgumentException("no deltas to condense");
    }
    Map<Key, Record> removed = new LinkedHashMap<>();
    Map<Key, Record> added = new LinkedHashMap<>();
    Delta before = null;
    boolean isExact = true;
    for (Delta delta : consecutive) {
      if (before != null && !before.isFollowedBy(delta)) {
        throw new IllegalArgumentException(
            "expected a delta of %s from serial %d, found one of %s from serial %d"
                .formatted(before.zone, before.to.getSerial(), delta.zone, delta.from.getSerial()));
      }
      for (Record record : delta.removed) {
        isExact &= move(record, added, removed);
      }
      for (Record record : delta.added) {
        isExact &= move(record, removed, added);
      }
      before = delta;
    }
    Delta first = consecutive.getFirst();
    return new Sum(
        new Delta(
            first.zone,
            first.from,
            before.to,
            new ArrayList<>(removed.values()),
            new ArrayList<>(added.values())),
        isExact);
  }

  /**
   * The net effect of several in few steps, each of which is small enough for a message of its own.
   * A single delta that is larger stays as it is. So do those of which the net effect would change
   * the case of letters alone, or that add or remove a record twice in a row: to BIND names in data
   * are the same in any case while it changes a zone, so it may have added one form and removed the
   * other.
   *
   * @param consecutive each begins with the serial that the one before ends with
   * @param octets how much the records of a step may take, without name compression
   */
  public static List<Delta> condense(List<Delta> consecutive, int octets) {
    List<Delta> steps = new ArrayList<>();
    List<Delta> step = new ArrayList<>();
    int size = 0;
    for (Delta delta : consecutive) {
      int more = delta.octets();
      if (!step.isEmpty() && size + more > octets) {
        steps.addAll(net(step));
        step.clear();
        size = 0;
      }
      step.add(delta);
      size += more;
    }
    if (!step.isEmpty()) {
      steps.addAll(net(step));
    }
    return steps;
  }

  private static List<Delta> net(List<Delta> consecutive) {
    if (consecutive.size() == 1) {
      return consecutive;
    }
    Sum sum = sum(consecutive);
    if (sum.isExact && !sum.net.changesCaseAlone()) {
      return List.of(sum.net);
    }
    int half = consecutive.size() / 2; // most of them have nothing to do with it
    List<Delta> steps = new ArrayList<>(net(consecutive.subList(0, half)));
    steps.addAll(net(consecutive.subList(half, consecutive.size())));
    return List.copyOf(steps);
  }

  /** Whether it removes a record and adds another that differs in the case of letters alone. */
  private boolean changesCaseAlone() {
    if (removed.isEmpty() || added.isEmpty()) {
      return false;
    }
    Set<Key> gone = removed.stream().map(Key::inLowerCase).collect(Collectors.toSet());
    return added.stream().map(Key::inLowerCase).anyMatch(gone::contains);
  }

  /** How much its records take, the SOA records not among them, without name compression. */
  public int octets() {
    return Stream.concat(removed.stream(), added.stream()).mapToInt(Delta::octets).sum();
  }

  /** How much a record takes in a message, without name compression. */
  static int octets(Record record) {
    return OpaqueRecord.wireOf(record).length;
  }

  private boolean isFollowedBy(Delta next) {
    return next.zone.equals(zone) && next.from.getSerial() == to.getSerial();
  }

  /** False: it is there already. */
  private static boolean move(Record record, Map<Key, Record> from, Map<Key, Record> to) {
    Key key = Key.of(record);
    return from.remove(key) != null || to.put(key, record) == null;
  }

  /**
   * All records in the order of an IXFR answer, from the first SOA record to the last.
   *
   * @param consecutive at least one; each begins with the serial that the one before ends with
   */
  public static List<Record> inTransferOrder(List<Delta> consecutive) {
    SOARecord end = consecutive.getLast().to;
    List<Record> records = new ArrayList<>();
    records.add(end);
    for (Delta delta : consecutive) {
      records.add(delta.from);
      records.addAll(delta.removed);
      records.add(delta.to);
      records.addAll(delta.added);
    }
    records.add(end);
    return records;
  }

  /**
   * A record with its TTL. Owners compare without regard to case; data octet by octet, because a
   * primary removes a record in the very form in which it has it.
   */
  private record Key(ByteBuffer wire) implements Comparable<Key> {
    /** A map needs an order where hash codes are the same, and clients choose names. */
    @Override
    public int compareTo(Key other) {
      return wire.compareTo(other.wire);
    }

    static Key inLowerCase(Record record) {
      return lowered(record, Integer.MAX_VALUE);
    }

    static Key of(Record record) {
      return lowered(record, record.getName().length());
    }

    private static Key lowered(Record record, int octets) {
      byte[] wire = OpaqueRecord.wireOf(record).clone();
      for (int i = 0; i < Math.min(octets, wire.length); i++) {
        wire[i] = wire[i] >= 'A' && wire[i] <= 'Z' ? (byte) (wire[i] + 'a' - 'A') : wire[i];
      }
      return new Key(ByteBuffer.wrap(wire));
    }
  }
}
