package dev.zonekeeper.dns;

import java.util.HashSet;
import java.util.HexFormat;
import java.util.Optional;
import java.util.Set;
import org.xbill.DNS.Name;
import org.xbill.DNS.Type;

/**
 * Finds, in a full transfer from BIND, names, signatures and chains of NSEC3 for which one query or
 * update could take BIND many seconds, and records that another version could not read. No zone may
 * have those, signed or not.
 */
public final class SignatureLimits {
  /** With more, validators take a zone for unsigned (RFC 9276 appendix A). */
  static final int MOST_ITERATIONS = 150;

  /**
   * NSEC3 records of another chain, or signatures of such that are not there: for each label of a
   * question BIND may go past them all.
   */
  static final int MOST_STRAYS = 100;

  private Optional<String> first = Optional.empty();
  private int iterations;
  private int strays;

  /** Names with a signature for NSEC3 and no such record; either may come first. */
  private int orphans;

  private Optional<Name> lastHashed = Optional.empty();
  private Optional<Name> lastSigned = Optional.empty();

  /** Those of the NSEC3PARAM records, which come before any NSEC3 record; two at most. */
  private final Set<String> chains = new HashSet<>();

  private Name last = Name.root;
  private final Set<Integer> coveredOfLast = new HashSet<>();

  /** Takes in the next message. */
  public void take(byte[] message) {
    first =
        first
            .or(() -> AddedRecords.tooManyLabels(message, _ -> true))
            .or(() -> AddedRecords.obsolete(message, _ -> true))
            .or(() -> AddedRecords.notForEveryBind(message, _ -> true));
    RecordCursor record = new RecordCursor(message);
    while (record.next() && record.section() == RecordCursor.ANSWER) {
      if (first.isEmpty() && record.type() == Type.RRSIG && record.dataLength() >= 2) {
        first = objectionToCovering(record.owner(), Wire.u16(message, record.dataAt()));
      }
      if (record.type() == Type.NSEC3PARAM && record.dataLength() >= 4) {
        iterations = Math.max(iterations, Wire.u16(message, record.dataAt() + 2));
      }
      countChains(message, record);
      countOrphans(message, record);
    }
  }

  private void countOrphans(byte[] message, RecordCursor record) {
    if (record.type() == Type.NSEC3) {
      Optional<Name> owner = Optional.of(record.owner());
      orphans -= owner.equals(lastSigned) && !owner.equals(lastHashed) ? 1 : 0;
      lastHashed = owner;
    } else if (record.type() == Type.RRSIG
        && record.dataLength() >= 2
        && Wire.u16(message, record.dataAt()) == Type.NSEC3) {
      Optional<Name> owner = Optional.of(record.owner());
      orphans += owner.equals(lastSigned) || owner.equals(lastHashed) ? 0 : 1;
      lastSigned = owner;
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

  /**
   * The signatures of each type are an RRset of their own to BIND. It loads those of a type that no
   * record has (RFC 6895 section 3.1), and takes them in no transfer.
   */
  private Optional<String> objectionToCovering(Name owner, int type) {
    if (!owner.equals(last)) {
      last = owner;
      coveredOfLast.clear();
    }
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

  /** Why the zone cannot be taken, as far as it is known; empty if it can. */
  public Optional<String> objection() {
    if (strays > MOST_STRAYS) {
      return Optional.of("it has NSEC3 records of more than one chain; take a copy that has one");
    }
    if (orphans > MOST_STRAYS) {
      return Optional.of(
          "more than %d of its names have an RRSIG record for NSEC3, and no NSEC3 record"
              .formatted(MOST_STRAYS));
    }
    return iterations > MOST_ITERATIONS
        ? Optional.of(
            "its NSEC3 has %d iterations, more than %d; sign it with none (RFC 9276)"
                .formatted(iterations, MOST_ITERATIONS))
        : first;
  }
}
