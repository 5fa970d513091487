package dev.zonekeeper.dns;

import java.io.IOException;
import java.time.Clock;
import java.util.Arrays;
import java.util.Optional;
import org.xbill.DNS.DClass;
import org.xbill.DNS.Name;
import org.xbill.DNS.SOARecord;
import org.xbill.DNS.Type;
import org.xbill.DNS.Update;

/**
 * A client's update that gives the zone another SOA record, with a serial that is ours and not the
 * client's. All else is as the client wrote it; it is signed anew, with the client's key, so that
 * {@code named} judges by the same policy.
 */
public final class SoaUpdate {
  /** Five numbers are at the end of the data, the serial first (RFC 1035 section 3.3.13). */
  private static final int NUMBERS = 20;

  /**
   * A day, in seconds: the least expire that a zone may have. Members follow their leader as
   * secondaries do, and drop a zone when they have not reached it for so long.
   */
  private static final long LEAST_EXPIRE = 86_400;

  /**
   * Octets for the zone's name and the two in its SOA record. BIND asks for changes (RFC 1995
   * section 3) in 512 octets or not at all; the rest is for numbers, EDNS, and the TSIG of a key
   * whose name and MAC have 96 together.
   */
  private static final int ROOM_FOR_NAMES = 310;

  /** Signed anew it may be longer: the key's names are written out, and the MAC is whole. */
  private static final int LONGEST = 65_200;

  private static final int POINTER = 2;

  private final ClientUpdate update;
  private final SOARecord record;
  private final byte[] message;
  private final TsigChain answers;

  private SoaUpdate(ClientUpdate update, SOARecord record, byte[] message, TsigChain answers) {
    this.update = update;
    this.record = record;
    this.message = message;
    this.answers = answers;
  }

  /**
   * Makes it.
   *
   * @param update one that {@linkplain ClientUpdate#setsSoa sets it}
   * @param serial the new one, an unsigned 32-bit number
   */
  public static SoaUpdate of(ClientUpdate update, long serial, Clock clock) {
    byte[] bare = update.unsigned();
    Wire.putU16(bare, 0, Wire.id(update.message())); // a proxy on the way may have changed it
    SOARecord last = null;
    RecordCursor cursor = new RecordCursor(bare);
    while (cursor.next()) {
      if (setsSoa(cursor, bare, update.zone())) {
        Wire.putU32(bare, cursor.end() - NUMBERS, serial);
        last = read(cursor, bare);
      }
    }
    TsigChain request = TsigChain.ofRequest(update.key(), clock);
    byte[] signed = request.sign(bare);
    return new SoaUpdate(
        update, last, signed, TsigChain.ofAnswers(update.key(), clock, request.mac()));
  }

  /**
   * Whether an UPDATE can be read so far that its SOA record can get a serial of ours, and nothing
   * else changes by that. Not if it adds a second, or has a name that points into the serial.
   *
   * @param message that {@link Peek} found readable
   */
  public static boolean isPossible(byte[] message) {
    Optional<UpdateContent> content = UpdateContent.of(message);
    if (content.isEmpty()) {
      return false;
    }
    int added = 0;
    RecordCursor cursor = new RecordCursor(message);
    while (cursor.next()) {
      if (isOf(cursor, content.get().zone())
          && (!hasWholeData(cursor, message) || isSerialInAName(cursor, message))) {
        return false;
      }
      if (isAdded(cursor) && ++added > 1) {
        return false;
      }
    }
    return true;
  }

  /** Neither of these octets is the length of a label, and a label cannot be both. */
  private static boolean isSerialInAName(RecordCursor soa, byte[] message) {
    byte[] other = message.clone();
    for (long serial : new long[] {0x4040_4040L, 0x8080_8080L}) {
      Wire.putU32(other, soa.end() - NUMBERS, serial);
      RecordCursor before = new RecordCursor(message);
      RecordCursor after = new RecordCursor(other);
      while (before.next() && after.next()) {
        if (before.start() > soa.start()
            && !(Arrays.equals(before.ownerOctets(), after.ownerOctets())
                && Arrays.equals(data(message, before), data(other, after)))) {
          return true;
        }
      }
    }
    return false;
  }

  /** With its names written out; no octets if they cannot be read. */
  private static byte[] data(byte[] message, RecordCursor record) {
    try {
      return ZoneRecords.data(message, record);
    } catch (IOException e) {
      return new byte[0];
    }
  }

  /**
   * What is {@linkplain #objection(SOARecord) against} the SOA record that an UPDATE sets, if it
   * sets one.
   *
   * @param message of which all {@linkplain #isPossible can be read}
   */
  public static Optional<String> objection(byte[] message, Name zone) {
    RecordCursor cursor = new RecordCursor(message);
    while (cursor.next()) {
      if (setsSoa(cursor, message, zone)) {
        return message.length > LONGEST
            ? Optional.of("an update with an SOA record may have %d octets".formatted(LONGEST))
            : objection(read(cursor, message));
      }
    }
    return Optional.empty();
  }

  /** Why members could not follow a zone with that record, as a sentence about it. */
  public static Optional<String> objection(SOARecord soa) {
    if (soa.getExpire() < LEAST_EXPIRE) {
      return Optional.of(
          "its SOA record has an expire of less than a day (86400): members would drop the zone");
    }
    Name zone = soa.getName();
    int octets = zone.length() + octets(soa.getHost(), zone) + octets(soa.getAdmin(), zone);
    return octets <= ROOM_FOR_NAMES
        ? Optional.empty()
        : Optional.of(
            "its name and the two in its SOA record take %d octets, and with more than %d BIND cannot ask for changes"
                .formatted(octets, ROOM_FOR_NAMES));
  }

  /** BIND 9.18 shortens a name only if no more than its first label is new. */
  private static int octets(Name name, Name zone) {
    return name.subdomain(zone) && name.labels() <= zone.labels() + 1
        ? name.length() - zone.length() + POINTER
        : name.length();
  }

  /** Whether it is a record that {@code named} would put in place of the zone's SOA record. */
  static boolean setsSoa(RecordCursor record, byte[] message, Name zone) {
    return isOf(record, zone) && hasWholeData(record, message);
  }

  private static boolean isOf(RecordCursor record, Name zone) {
    return isAdded(record) && zone.equals(record.owner());
  }

  private static boolean isAdded(RecordCursor record) {
    return record.section() == RecordCursor.AUTHORITY
        && record.type() == Type.SOA
        && record.dclass() == DClass.IN;
  }

  private static boolean hasWholeData(RecordCursor record, byte[] message) {
    int admin = Wire.skipName(message, record.dataAt());
    return Wire.name(message, record.dataAt()) != null
        && Wire.name(message, admin) != null
        && Wire.skipName(message, admin) + NUMBERS == record.end();
  }

  private static SOARecord read(RecordCursor record, byte[] message) {
    int numbers = record.end() - NUMBERS;
    return new SOARecord(
        record.owner(),
        DClass.IN,
        record.ttl(),
        Wire.name(message, record.dataAt()),
        Wire.name(message, Wire.skipName(message, record.dataAt())),
        Wire.u32(message, numbers),
        Wire.u32(message, numbers + 4),
        Wire.u32(message, numbers + 8),
        Wire.u32(message, numbers + 12),
        Wire.u32(message, numbers + 16));
  }

  /** Whether both are the same but for their serials. */
  public static boolean sayTheSame(SOARecord one, SOARecord other) {
    return one.getTTL() == other.getTTL()
        && one.getHost().equals(other.getHost())
        && one.getAdmin().equals(other.getAdmin())
        && one.getRefresh() == other.getRefresh()
        && one.getRetry() == other.getRetry()
        && one.getExpire() == other.getExpire()
        && one.getMinimum() == other.getMinimum();
  }

  /** The zone's SOA record after it. */
  public SOARecord record() {
    return record;
  }

  /**
   * A message of the client's key that sets the record and nothing else, if the zone still has the
   * present one (RFC 2136 section 2.4.2).
   *
   * @param serial the new one, an unsigned 32-bit number
   */
  public byte[] inPlaceOf(SOARecord present, long serial, Clock clock) {
    Update again = new Update(update.zone());
    again.present(with(present, 0, present.getSerial()));
    again.add(with(record, record.getTTL(), serial));
    return TsigChain.ofRequest(update.key(), clock).sign(again.toWire());
  }

  /**
   * The same record with these.
   *
   * @param ttl in seconds
   * @param serial an unsigned 32-bit number
   */
  public static SOARecord with(SOARecord soa, long ttl, long serial) {
    return new SOARecord(
        soa.getName(),
        DClass.IN,
        ttl,
        soa.getHost(),
        soa.getAdmin(),
        serial,
        soa.getRefresh(),
        soa.getRetry(),
        soa.getExpire(),
        soa.getMinimum());
  }

  /** The message for named. */
  public byte[] message() {
    return message;
  }

  /**
   * What the client is to be told.
   *
   * @param answer to {@link #message}
   * @throws BadPeerMessage it is not from who has the key
   */
  public byte[] answer(byte[] answer) throws BadPeerMessage {
    TsigRr tsig = TsigRr.of(answer).orElse(null);
    if (tsig == null && !JoinedUpdate.isApplied(answer)) {
      return answer; // named does not sign what it says before it has read to the signature
    }
    if (tsig == null || answers.verify(answer, tsig) != TsigError.NONE) {
      throw new BadPeerMessage("an answer to an update of the SOA record is not named's");
    }
    return update.signed(tsig.without(answer));
  }
}
