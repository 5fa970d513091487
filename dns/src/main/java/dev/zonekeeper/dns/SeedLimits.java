package dev.zonekeeper.dns;

import java.util.HashSet;
import java.util.HexFormat;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.xbill.DNS.Name;
import org.xbill.DNS.Type;

/**
 * Finds, in a full transfer from BIND, what no update could have added to an unsigned zone, and
 * what would let later updates or queries hold up other zones.
 */
public final class SeedLimits {
  /** So many records may be left out when an update's extent is counted by questions. */
  static final int MOST_HIDDEN = 1_000;

  /** With more, validators take a zone for unsigned (RFC 9276 appendix A). */
  static final int MOST_ITERATIONS = 150;

  /** NSEC3 records of another chain: for each label of a question BIND may go past them all. */
  static final int MOST_STRAYS = 100;

  /** In an unsigned zone BIND leaves these, and DS, out of an answer for all types of a name. */
  private static final Set<Integer> HIDDEN =
      Set.of(Type.DNSKEY, Type.NSEC, Type.NSEC3, Type.NSEC3PARAM);

  private Optional<String> first = Optional.empty();
  private Optional<String> firstIfSigned = Optional.empty();
  private int iterations;
  private int strays;

  /** Those of the NSEC3PARAM records, which come before any NSEC3 record; two at most. */
  private final Set<String> chains = new HashSet<>();

  private int hidden;
  private Name last = Name.root;
  private int dsOfLast;
  private boolean lastIsDelegation;
  private final Set<Integer> unusualOfLast = new HashSet<>();
  private final Set<Integer> coveredOfLast = new HashSet<>();

  /** Takes in the next message. */
  public void take(byte[] message) {
    first =
        first
            .or(() -> AddedRecords.tooManyLabels(message, _ -> true))
            .or(() -> AddedRecords.tooLongAList(message, _ -> true));
    firstIfSigned = firstIfSigned.or(() -> AddedRecords.obsolete(message, _ -> true));
    RecordCursor record = new RecordCursor(message);
    while (record.next() && record.section() == RecordCursor.ANSWER) {
      Name owner = record.owner();
      if (!Objects.equals(owner, last)) {
        hidden = hiddenUntilNow();
        last = owner;
        dsOfLast = 0;
        lastIsDelegation = false;
        unusualOfLast.clear();
        coveredOfLast.clear();
      }
      if (firstIfSigned.isEmpty() && record.type() == Type.RRSIG && record.dataLength() >= 2) {
        firstIfSigned = objectionToCovering(Wire.u16(message, record.dataAt()));
      }
      if (first.isEmpty() && hasTooManyTypesWith(record.type())) {
        first =
            Optional.of(
                "%s has records of more than %d unusual types".formatted(last, TypesAtNames.MOST));
      }
      if (record.type() == Type.NSEC3PARAM && record.dataLength() >= 4) {
        iterations = Math.max(iterations, Wire.u16(message, record.dataAt() + 2));
      }
      countChains(message, record);
      hidden += HIDDEN.contains(record.type()) ? 1 : 0;
      dsOfLast += record.type() == Type.DS ? 1 : 0;
      lastIsDelegation |= record.type() == Type.NS;
    }
  }

  private void countChains(byte[] message, RecordCursor record) {
    if (record.type() == Type.NSEC3PARAM && chains.size() < 2) {
      chains.add(chain(message, record));
    } else if (record.type() == Type.NSEC3 && !chains.isEmpty()) {
      strays += chains.equals(Set.of(chain(message, record))) ? 0 : 1;
    }
  }

  /**
   * Algorithm, iterations and salt, without the flags between them (RFC 5155 sections 3.2, 4.2).
   */
  private static String chain(byte[] message, RecordCursor record) {
    int at = record.dataAt();
    if (record.dataLength() < 5) {
      return "";
    }
    int length = Math.min(record.dataLength(), 5 + Byte.toUnsignedInt(message[at + 4]));
    return message[at] + " " + HexFormat.of().formatHex(message, at + 2, at + length);
  }

  private boolean hasTooManyTypesWith(int type) {
    return !UpdateRecords.isUsual(type)
        && unusualOfLast.add(type)
        && unusualOfLast.size() > TypesAtNames.MOST;
  }

  /**
   * The signatures of each type are an RRset of their own to BIND. It loads those of a type that no
   * record has (RFC 6895 section 3.1), and takes them in no transfer.
   */
  private Optional<String> objectionToCovering(int type) {
    if (type == 0 || type == Type.OPT || type == Type.RRSIG || (type >= 128 && type <= Type.ANY)) {
      return Optional.of(
          "%s has an RRSIG record for %s, which cannot be signed"
              .formatted(last, Type.string(type)));
    }
    return coveredOfLast.add(type) && coveredOfLast.size() > TypesAtNames.OF_ALL
        ? Optional.of(
            "%s has RRSIG records for more than %d types".formatted(last, TypesAtNames.OF_ALL))
        : Optional.empty();
  }

  /** Those of a delegation are not counted by questions. */
  private int hiddenUntilNow() {
    return hidden + (lastIsDelegation ? 0 : dsOfLast);
  }

  /**
   * Why it cannot be taken even if it is signed: one query or update could take BIND many seconds.
   */
  public Optional<String> objectionIfSigned() {
    if (strays > MOST_STRAYS) {
      return Optional.of("it has NSEC3 records of more than one chain; take a copy that has one");
    }
    return iterations > MOST_ITERATIONS
        ? Optional.of(
            "its NSEC3 has %d iterations, more than %d; sign it with none (RFC 9276)"
                .formatted(iterations, MOST_ITERATIONS))
        : firstIfSigned;
  }

  /** Why an unsigned zone cannot be taken, as far as it is known; empty if it can. */
  public Optional<String> objection() {
    return first.or(() ->
        hiddenUntilNow() > MOST_HIDDEN
            ? Optional.of(
                "it is not signed, and has more than %d records of DNSSEC besides the DS records of its delegations; take them out"
                    .formatted(MOST_HIDDEN))
            : Optional.empty());
  }
}
