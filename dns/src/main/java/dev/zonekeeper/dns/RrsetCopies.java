package dev.zonekeeper.dns;

import static dev.zonekeeper.dns.NamesInData.lengthWrittenOut;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.xbill.DNS.DClass;
import org.xbill.DNS.Name;
import org.xbill.DNS.Type;

/**
 * The memory that an UPDATE takes {@code named} for large RRsets. It copies an RRset for each
 * record that it adds or deletes there, and keeps all copies until the update is done; for one that
 * comes with another TTL, or its owner in other letters, it deletes and adds all others. When it
 * replays the journal it copies once for each run of such records, and keeps all until the
 * journal's end.
 */
public final class RrsetCopies {

  /** An RRset with no more octets of data is not large. 100 addresses of IPv6 have 1,600. */
  public static final int SMALL = 2048;

  /** Of these no RRset is large, or there is none. */
  private static final Set<Integer> SMALL_TYPES =
      Set.of(Type.A, Type.AAAA, Type.CNAME, Type.DNAME, Type.SOA, Type.OPT, 0);

  /** The records of one owner and type (RFC 9499 section 5). */
  public static final class Rrset implements Comparable<Rrset> {
    private final Name owner;
    private final int type;

    /** {@link Name#compareTo} takes as long as the square of the labels, which a client chooses. */
    private final byte[] canonical;

    /** Of that owner, in whatever letters. */
    public Rrset(Name owner, int type) {
      this.owner = owner;
      this.type = type;
      this.canonical = owner.toWireCanonical();
    }

    /** As it was given. */
    public Name owner() {
      return owner;
    }

    /** Its number. */
    public int type() {
      return type;
    }

    @Override
    public int compareTo(Rrset other) {
      return type == other.type
          ? Arrays.compare(canonical, other.canonical)
          : Integer.compare(type, other.type);
    }

    @Override
    public boolean equals(Object any) {
      return any instanceof Rrset other && compareTo(other) == 0;
    }

    @Override
    public int hashCode() {
      return 31 * Arrays.hashCode(canonical) + type;
    }
  }

  /**
   * Octets in copies of large RRsets.
   *
   * @param now while the update is applied
   * @param replayed when it is read from the journal
   */
  public record Octets(long now, long replayed) {}

  private record Change(Rrset rrset, boolean adds, int octets, String form) {}

  /** What an RRset has, and {@linkplain RecordCursor#form in which form}. */
  private record Content(int octets, int records, String form) {
    static final Content NONE = new Content(0, 0, "");
    static final Content LARGEST = new Content(Wire.MAX_MESSAGE, UpdateExtent.MOST_OF_A_TYPE, "");

    Content with(int more, String newForm) {
      return new Content(octets + more, records + 1, newForm);
    }
  }

  private final List<Change> changes = new ArrayList<>();
  private final Map<Rrset, Content> contents = new TreeMap<>();

  /** For updates that are applied as one, to a zone of which nothing is known yet. */
  public RrsetCopies(List<byte[]> updates) {
    for (byte[] update : updates) {
      RecordCursor record = new RecordCursor(update);
      while (record.next()) {
        Name owner = mayCopyMuch(record) ? record.owner() : null;
        if (owner != null) {
          Rrset rrset = new Rrset(owner, record.type());
          boolean adds = record.dclass() == DClass.IN;
          changes.add(new Change(rrset, adds, lengthWrittenOut(update, record), record.form()));
          contents.put(rrset, Content.NONE);
        }
      }
    }
  }

  private static boolean mayCopyMuch(RecordCursor record) {
    boolean isMeta = record.type() >= 128 && record.type() <= 255; // RFC 6895 section 3.1
    return record.section() == RecordCursor.AUTHORITY
        && record.dclass() != DClass.ANY
        && !isMeta
        && !SMALL_TYPES.contains(record.type());
  }

  /** Octets of data in the answer section, with names as named keeps them: not compressed. */
  public static int dataIn(byte[] answer) {
    int octets = 0;
    RecordCursor record = new RecordCursor(answer);
    while (record.next() && record.section() == RecordCursor.ANSWER) {
      octets += lengthWrittenOut(answer, record);
    }
    return octets;
  }

  /** Those whose size matters. */
  public List<Rrset> rrsets() {
    return List.copyOf(contents.keySet());
  }

  /**
   * Takes in the answer to the question for an RRset.
   *
   * @return false: it does not tell, as below a delegation or a DNAME
   */
  public boolean take(Rrset rrset, byte[] answer) {
    if (Wire.isTruncated(answer)) {
      assumeLargest(rrset);
      return true;
    }
    Content content = Content.NONE;
    RecordCursor record = new RecordCursor(answer);
    while (record.next() && record.section() != RecordCursor.ADDITIONAL) {
      if (record.type() == Type.CNAME && rrset.owner.equals(record.owner())) {
        contents.put(rrset, Content.NONE);
        return true; // the rest of the answer is about other names
      }
      if (record.type() == Type.DNAME) {
        return false;
      }
      if (record.type() == rrset.type && rrset.owner.equals(record.owner())) {
        content = content.with(lengthWrittenOut(answer, record), record.form());
      }
    }
    contents.put(rrset, content);
    return content.octets > 0 || Wire.isAuthoritative(answer);
  }

  /** Takes in what a message of the zone's transfer has of RRsets of which no answer tells. */
  public void takeTransferred(Set<Rrset> hidden, byte[] message) {
    RecordCursor record = new RecordCursor(message);
    while (record.next() && record.section() == RecordCursor.ANSWER) {
      Name owner = record.owner();
      Rrset rrset = owner == null ? null : new Rrset(owner, record.type());
      if (rrset != null && hidden.contains(rrset)) {
        contents.put(
            rrset, contents.get(rrset).with(lengthWrittenOut(message, record), record.form()));
      }
    }
  }

  /** Counts an RRset as if it filled a message. */
  public void assumeLargest(Rrset rrset) {
    contents.put(rrset, Content.LARGEST);
  }

  /**
   * In a zone that has what was taken in. No deletion is counted on to make an RRset smaller: it
   * may find nothing, and what is deleted and added again is not in the journal.
   */
  public Octets octets() {
    return octetsAtWorst(Set.of());
  }

  /** The same if each of these filled a message. */
  public Octets octetsAtWorst(Set<Rrset> unknown) {
    Map<Rrset, Content> grown = new TreeMap<>(contents);
    unknown.forEach(rrset -> grown.put(rrset, Content.LARGEST));
    long now = 0;
    long replayed = 0;
    Change last = null;
    for (Change change : changes) {
      Content content = grown.get(change.rrset);
      long size = content.octets;
      if (size > SMALL) {
        boolean goesOn =
            last != null && last.adds == change.adds && last.rrset.equals(change.rrset);
        boolean writesAllAnew = change.adds && !change.form.equals(content.form);
        now += writesAllAnew ? size * (content.records + 1) : size;
        replayed += goesOn ? 0 : size;
      }
      grown.put(change.rrset, change.adds ? content.with(change.octets, change.form) : content);
      last = change;
    }
    return new Octets(now, replayed);
  }
}
