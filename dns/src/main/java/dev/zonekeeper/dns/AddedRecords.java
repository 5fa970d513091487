package dev.zonekeeper.dns;

import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.xbill.DNS.DClass;
import org.xbill.DNS.DNSSEC.Algorithm;
import org.xbill.DNS.Type;

/** The records that an UPDATE adds to its zone (RFC 2136 section 2.5.1). */
public final class AddedRecords {
  private static final int CSYNC = 62;
  private static final int MOST_ASTERISKS = 2;

  /** Octets before a URI's target, and before a key. */
  private static final int FIXED_FIELDS = 4;

  /** An address in ip6.arpa has 34. */
  static final int MOST_LABELS = 39;

  /** In the servers of a HIP record: named goes through them whenever it compares two. */
  private static final int MOST_LABELS_OF_SERVERS = 64;

  /**
   * How many octets of data the types with lists may have: their text is up to 75 times as long.
   */
  private static final Map<Integer, Integer> LONGEST =
      Map.ofEntries(
          Map.entry(Type.APL, 512),
          Map.entry(Type.ATMA, 512),
          Map.entry(CSYNC, 64),
          Map.entry(Type.NSAP, 512),
          Map.entry(Type.NSEC, 512),
          Map.entry(Type.NSEC3, 512),
          Map.entry(Type.NXT, 512),
          Map.entry(Type.WKS, 136),
          Map.entry(Type.HIP, 4096),
          Map.entry(Type.HTTPS, 4096),
          Map.entry(Type.SVCB, 4096));

  /**
   * Of one record, in octets. named takes what just fits into an UPDATE, and then cannot transfer
   * the zone to anybody: owner, question and a signature are in the same message, and may be longer
   * there.
   */
  public static final int MOST_DATA = 63_500;

  private AddedRecords() {}

  /** How many octets of data the largest has, without compression; -1 if there is none. */
  public static int largest(byte[] update) {
    return largestOf(update, AddedRecords::isAdded);
  }

  /** The same of those that come with a new zone, in a message of its transfer. */
  public static int largestInTransfer(byte[] message) {
    return largestOf(message, _ -> true);
  }

  private static int largestOf(byte[] message, Predicate<RecordCursor> which) {
    int largest = -1;
    RecordCursor record = new RecordCursor(message);
    while (record.next()) {
      if (which.test(record)) {
        largest = Math.max(largest, NamesInData.lengthWrittenOut(message, record));
      }
    }
    return largest;
  }

  /**
   * Says which has a list, of types, ports, addresses or digits, that is too long, if one has. BIND
   * 9.18 makes text of all that goes into its journal, or comes out of it, in a time that grows
   * with the square of the length: seconds for one full bitmap, at each member, and again at each
   * takeover.
   */
  public static Optional<String> tooLongAList(byte[] update) {
    return tooLongAList(update, AddedRecords::isAdded);
  }

  static Optional<String> tooLongAList(byte[] message, Predicate<RecordCursor> which) {
    RecordCursor record = new RecordCursor(message);
    while (record.next()) {
      int most = LONGEST.getOrDefault(record.type(), Integer.MAX_VALUE);
      if (which.test(record) && record.dataLength() > most) {
        return Optional.of(
            "it has a %s record of more than %d octets, and others would wait"
                .formatted(Type.string(record.type()), most));
      }
      if (which.test(record)
          && NamesInData.labelsInList(message, record) > MOST_LABELS_OF_SERVERS) {
        return Optional.of(
            "it has a HIP record with more than %d labels in its servers, and others would wait"
                .formatted(MOST_LABELS_OF_SERVERS));
      }
    }
    return Optional.empty();
  }

  /**
   * Says that one has an owner with more than 39 labels, or more than two asterisk labels (RFC 4592
   * section 2.1.3), if so. BIND works on each asterisk whenever it loads the record, and a lookup
   * beside such names takes a time that grows with the square of their labels.
   */
  public static Optional<String> tooManyLabels(byte[] update) {
    return tooManyLabels(update, AddedRecords::isAdded);
  }

  static Optional<String> tooManyLabels(byte[] message, Predicate<RecordCursor> which) {
    RecordCursor record = new RecordCursor(message);
    while (record.next()) {
      byte[] owner = which.test(record) ? record.ownerOctets() : null;
      if (owner != null && Labels.of(owner) > MOST_LABELS) {
        return Optional.of(
            "it has a name with more than %d labels, and others would wait".formatted(MOST_LABELS));
      }
      if (owner != null && Labels.asterisks(owner) > MOST_ASTERISKS) {
        return Optional.of(
            "it has a name with more than %d labels \"*\", and others would wait"
                .formatted(MOST_ASTERISKS));
      }
    }
    return Optional.empty();
  }

  /**
   * Says that one is of the type SIG, if so. It has not been for zones since RFC 3755. BIND keeps
   * an RRset for each type that such records cover, so one name could have millions of them; only
   * its later releases refuse them in updates.
   */
  public static Optional<String> obsolete(byte[] update) {
    return obsolete(update, AddedRecords::isAdded);
  }

  static Optional<String> obsolete(byte[] message, Predicate<RecordCursor> which) {
    RecordCursor record = new RecordCursor(message);
    while (record.next()) {
      if (record.type() == Type.SIG && which.test(record)) {
        return Optional.of("it has a SIG record, which is obsolete (RFC 3755); take it out");
      }
    }
    return Optional.empty();
  }

  /**
   * Says that one is of a kind of which BIND 9.18 takes what 9.20 cannot read, if so: with such a
   * record the whole zone would be gone after an upgrade. They are a URI without a target (RFC 7553
   * section 4.4), and what has a private algorithm (RFC 4034 appendix A.1.1) that 9.18 does not
   * check.
   */
  public static Optional<String> notForEveryBind(byte[] update) {
    return notForEveryBind(update, AddedRecords::isAdded);
  }

  static Optional<String> notForEveryBind(byte[] message, Predicate<RecordCursor> which) {
    RecordCursor record = new RecordCursor(message);
    while (record.next()) {
      Optional<String> odd = which.test(record) ? oddity(message, record) : Optional.empty();
      if (odd.isPresent()) {
        return Optional.of(
            "it has a %s record %s, which not every version of BIND may read"
                .formatted(Type.string(record.type()), odd.get()));
      }
    }
    return Optional.empty();
  }

  private static Optional<String> oddity(byte[] message, RecordCursor record) {
    if (record.dataLength() < FIXED_FIELDS) {
      return Optional.empty();
    }
    int data = record.dataAt();
    return switch (record.type()) {
      case Type.URI ->
          record.dataLength() == FIXED_FIELDS ? Optional.of("without a target") : Optional.empty();
      case Type.KEY, Type.DNSKEY, Type.CDNSKEY, NamesInData.RKEY ->
          algorithmAmong(message[data + 3], Algorithm.PRIVATEOID);
      case Type.RRSIG ->
          algorithmAmong(message[data + 2], Algorithm.PRIVATEDNS, Algorithm.PRIVATEOID);
      default -> Optional.empty();
    };
  }

  private static Optional<String> algorithmAmong(byte algorithm, int... odd) {
    return IntStream.of(odd)
        .filter(one -> one == Byte.toUnsignedInt(algorithm))
        .mapToObj(one -> "of the private algorithm " + one)
        .findAny();
  }

  private static boolean isAdded(RecordCursor record) {
    return record.section() == RecordCursor.AUTHORITY && record.dclass() == DClass.IN;
  }
}
