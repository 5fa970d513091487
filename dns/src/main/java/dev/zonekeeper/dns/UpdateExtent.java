package dev.zonekeeper.dns;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.Set;
import java.util.function.IntConsumer;
import java.util.function.ObjIntConsumer;
import org.xbill.DNS.DClass;
import org.xbill.DNS.Name;
import org.xbill.DNS.Type;

/**
 * How many records {@code named} takes out of a zone and puts into it for an UPDATE (RFC 2136
 * section 3.4.2). That may be many more than the message has: one of its records deletes an RRset,
 * or all of a name; and one that comes with another TTL, or with its owner in other letters, has
 * all of its RRset written anew; and at the end the DS records of a name go, if it has no NS record
 * left.
 *
 * <p>To delete PTR or SRV records, or all of a name, {@code named} asks the policy about each
 * record that was there before the update, however often that is said: so those count each time. So
 * does any deletion at the apex, where {@code named} passes over some (section 3.4.2.3).
 *
 * <p>A name that may be left without records counts as {@link EmptiedNames} has it, and a long
 * record that was taken in as {@link #moreFor} has it.
 */
public final class UpdateExtent {
  /** {@code max-records-per-type} of BIND, since 9.18.28. */
  public static final int MOST_OF_A_TYPE = 100;

  public static final int MOST_OF_A_NAME = TypesAtNames.OF_ALL * MOST_OF_A_TYPE;

  private final byte[] update;
  private final Map<Name, Node> nodes = new NameMap<>();

  /** Whether long records and emptied names count as more. */
  private boolean weighs = true;

  /**
   * @param ofType how many records each RRset has that the update names
   * @param others how many others each name has
   */
  private UpdateExtent(byte[] update, int ofType, int others) {
    this.update = update;
    Name apex = Wire.name(update, Wire.HEADER);
    RecordCursor change = new RecordCursor(update);
    while (change.next()) {
      Name owner = change.section() == RecordCursor.AUTHORITY ? change.owner() : null;
      if (owner != null) {
        Node node = nodes.computeIfAbsent(owner, name -> new Node(others, name.equals(apex)));
        if (change.type() != Type.ANY) {
          node.names(change.type(), ofType);
        }
        node.mayBeEmptied |= change.dclass() != DClass.IN || change.type() == Type.DS;
        if (change.type() == Type.NS && change.dclass() != DClass.IN) {
          node.mayEndDelegation = true;
          node.names(Type.DS, ofType);
        }
      }
    }
  }

  /** How many records an update changes at most, whatever the zone has. */
  public static int most(byte[] update) {
    return most(update, MOST_OF_A_NAME);
  }

  /** The same in a zone of which no name has more than so many records. */
  public static int most(byte[] update, int ofAName) {
    return new UpdateExtent(update, Math.min(ofAName, MOST_OF_A_TYPE), ofAName).records();
  }

  /** The same of each name that it changes. */
  public static Map<Name, Integer> mostOfEach(byte[] update) {
    return mostOfEach(update, MOST_OF_A_NAME);
  }

  /** The same in a zone of which no name has more than so many records. */
  public static Map<Name, Integer> mostOfEach(byte[] update, int ofAName) {
    return new UpdateExtent(update, Math.min(ofAName, MOST_OF_A_TYPE), ofAName).ofEach();
  }

  /**
   * As how many more a record of so many octets counts: the square of its KiB. {@code named} makes
   * a text of each record that it writes to a journal, which takes up to 0.2 s.
   */
  public static int moreFor(int octets) {
    return (int) ((long) octets * octets / (1024 * 1024));
  }

  /**
   * How often {@code named} asks the policy at most: for each change, for each type of a name that
   * is deleted, and for each PTR and SRV record that a deletion may meet.
   */
  static int policyChecks(byte[] update) {
    int checks = 0;
    RecordCursor change = new RecordCursor(update);
    while (change.next()) {
      if (change.section() == RecordCursor.AUTHORITY) {
        checks += change.dclass() == DClass.ANY ? checksToDelete(change.type()) : 1;
      }
    }
    return checks;
  }

  private static int checksToDelete(int type) {
    return switch (type) {
      case Type.ANY -> TypesAtNames.OF_ALL + 2 * MOST_OF_A_TYPE;
      case Type.PTR, Type.SRV -> MOST_OF_A_TYPE;
      default -> 1;
    };
  }

  /** Tells the type of each record that an update adds. */
  public static void typesAdded(byte[] update, IntConsumer onType) {
    RecordCursor change = new RecordCursor(update);
    while (change.next()) {
      if (change.section() == RecordCursor.AUTHORITY && change.dclass() == DClass.IN) {
        onType.accept(change.type());
      }
    }
  }

  /** For an update of a zone of which nothing is known yet: see {@link #take}. */
  public static UpdateExtent of(byte[] update) {
    return new UpdateExtent(update, 0, 0);
  }

  /** The same, but each record counts as one however long it is, and an emptied name as none. */
  public static UpdateExtent unweighted(byte[] update) {
    UpdateExtent extent = of(update);
    extent.weighs = false;
    return extent;
  }

  /**
   * How many records a name has, by the answer to the question for all of them (type ANY). Empty if
   * that does not tell: they are too many for it, or the name is below a delegation or a DNAME.
   */
  public static OptionalInt recordsAt(Name owner, byte[] answer) {
    RecordCursor record = new RecordCursor(answer);
    int records = 0;
    while (record.next() && record.section() == RecordCursor.ANSWER) {
      if (!owner.equals(record.owner())) {
        return OptionalInt.empty();
      }
      records++;
    }
    boolean isAll = Wire.isAuthoritative(answer) && !Wire.isTruncated(answer);
    return isAll ? OptionalInt.of(records) : OptionalInt.empty();
  }

  /** The names of which the update changes something. */
  public Set<Name> names() {
    return Collections.unmodifiableSet(nodes.keySet());
  }

  /** Takes in what is in the answer section: of a name, or of a transfer of the whole zone. */
  public void take(byte[] transferred) {
    RecordCursor record = new RecordCursor(transferred);
    while (record.next() && record.section() == RecordCursor.ANSWER) {
      Name owner = record.owner();
      Node node = owner == null ? null : nodes.get(owner);
      if (node != null) {
        node.has(record.type(), record.form(), weighs ? moreFor(record.dataLength()) : 0);
      }
    }
  }

  /** How many records the update changes in a zone that has what was taken in. Asked once. */
  public int records() {
    long[] all = new long[1];
    count((name, records) -> all[0] += records);
    return Math.clamp(all[0], 0, Integer.MAX_VALUE);
  }

  /** In the place of {@link #records}: the same of each name that it changes. */
  public Map<Name, Integer> ofEach() {
    Map<Name, Integer> each = new NameMap<>();
    count((name, records) -> each.merge(name, records, Integer::sum));
    return each;
  }

  private void count(ObjIntConsumer<Name> changed) {
    RecordCursor change = new RecordCursor(update);
    while (change.next()) {
      Name owner = change.section() == RecordCursor.AUTHORITY ? change.owner() : null;
      if (owner != null) {
        Node node = nodes.get(owner);
        changed.accept(
            owner,
            switch (change.dclass()) {
              case DClass.ANY -> node.delete(change.type());
              case DClass.NONE -> 1;
              default -> node.add(change.type(), change.form());
            });
      }
    }
    nodes.forEach((owner, node) -> {
      if (node.mayEndDelegation) {
        Rrset ds = node.rrsets.get(Type.DS);
        changed.accept(owner, ds.records + ds.more);
      }
      if (weighs && node.mayBeEmptied) {
        changed.accept(owner, EmptiedNames.weight(owner) - 1);
      }
    });
  }

  /** What a name has. */
  private static final class Node {
    /** Of the types that the update names. */
    private final Map<Integer, Rrset> rrsets = new HashMap<>();

    /**
     * Those that may have got something since all of the name was last deleted. An update may name
     * thousands of types, and delete all as often.
     */
    private final List<Rrset> filled = new ArrayList<>();

    private final boolean isApex;
    private boolean mayEndDelegation;
    private boolean mayBeEmptied;
    private int inRrsets;
    private int others;

    /** For the long ones among those. */
    private int more;

    /** Of all types, before the update. */
    private int before;

    Node(int others, boolean isApex) {
      this.isApex = isApex;
      this.others = others;
      this.before = others;
    }

    void names(int type, int records) {
      if (!rrsets.containsKey(type)) {
        Rrset rrset = new Rrset(records);
        rrsets.put(type, rrset);
        filled.add(rrset);
        inRrsets += records;
      }
    }

    void has(int type, String form, int forItsLength) {
      Rrset rrset = rrsets.get(type);
      before++;
      if (rrset == null) {
        others++;
        more += forItsLength;
      } else {
        rrset.more += forItsLength;
        inRrsets++;
        rrset.records++;
        rrset.before++;
        rrset.form = form;
      }
    }

    int delete(int type) {
      if (type == Type.ANY) {
        return deleteAll();
      }
      Rrset rrset = rrsets.get(type);
      return rrset.takeMore()
          + Math.max(clear(rrset), type == Type.PTR || type == Type.SRV ? rrset.before : 0);
    }

    private int deleteAll() {
      int changed = more + Math.min(Math.max(others + inRrsets, before), MOST_OF_A_NAME);
      for (Rrset rrset : filled) {
        changed += rrset.takeMore();
        clear(rrset);
      }
      filled.clear();
      others = 0;
      more = 0;
      return changed;
    }

    private int clear(Rrset rrset) {
      int gone = rrset.records;
      if (!isApex) {
        rrset.records = 0;
        inRrsets -= gone;
      }
      return gone;
    }

    int add(int type, String form) {
      if (type == Type.ANY) {
        return 0;
      }
      Rrset rrset = rrsets.get(type);
      int had = rrset.records;
      int changed = rrset.add(form);
      inRrsets += rrset.records - had;
      filled.add(rrset);
      return changed;
    }
  }

  private static final class Rrset {
    private int records;
    private int before;
    private String form = "";

    /** For the long ones among them. */
    private int more;

    Rrset(int records) {
      this.records = records;
      this.before = records;
    }

    int takeMore() {
      int taken = more;
      more = 0;
      return taken;
    }

    int add(String newForm) {
      int anew = form.equals(newForm) ? 0 : 2 * (records + more);
      form = newForm;
      records = Math.min(records + 1, MOST_OF_A_TYPE);
      return 1 + anew;
    }
  }
}
