package dev.zonekeeper.dns;

import java.io.IOException;
import java.util.Arrays;
import java.util.Optional;
import java.util.Set;
import org.xbill.DNS.DClass;
import org.xbill.DNS.Name;
import org.xbill.DNS.Opcode;
import org.xbill.DNS.Type;

/**
 * What an UPDATE asks about and changes, its records written so that they mean the same in any
 * UPDATE whose zone entry is spelt the same.
 *
 * @param zone its name
 * @param zoneEntry the zone section (RFC 2136 section 2.3), which begins where all messages' do
 * @param names the owners of all prerequisites and changes
 * @param form the same for updates whose records have the same classes and types, in that order
 * @param portable whether the records are all here; else some are for named alone to read, or only
 *     in the message that they came in
 */
@SuppressWarnings("ArrayRecordComponent") // never compared
record UpdateContent(
    Name zone,
    byte[] zoneEntry,
    Set<Name> names,
    int form,
    boolean portable,
    Section prerequisites,
    Section changes) {

  /** A request with opcode UPDATE, whatever the other bits are. */
  private static final int KIND_OF_MESSAGE = 0xF800;

  /** Opcode UPDATE and no bit else: what a client asks with others is between it and named. */
  private static final int PLAIN_FLAGS = Opcode.UPDATE << 11;

  private static final int POINTER_TO_ZONE = 0xC000 | Wire.HEADER;

  /** Records one after the other. */
  @SuppressWarnings("ArrayRecordComponent") // never compared
  record Section(int count, byte[] records) {}

  /** Reads it; empty if it is no UPDATE of class IN, or not a whole one. */
  static Optional<UpdateContent> of(byte[] message) {
    if (message.length < Wire.HEADER
        || (Wire.u16(message, 2) & KIND_OF_MESSAGE) != PLAIN_FLAGS
        || Wire.u16(message, Wire.QUESTIONS_AT) != 1) {
      return Optional.empty();
    }
    Name zone = Wire.name(message, Wire.HEADER);
    int typeAt = Wire.skipName(message, Wire.HEADER);
    if (zone == null
        || typeAt + 4 > message.length
        || Wire.u16(message, typeAt) != Type.SOA
        || Wire.u16(message, typeAt + 2) != DClass.IN) {
      return Optional.empty();
    }
    return new Reader(message, zone, Arrays.copyOfRange(message, Wire.HEADER, typeAt + 4)).read();
  }

  /** One walk over the records of a message. */
  private static final class Reader {
    private final byte[] message;
    private final Name zone;
    private final byte[] zoneEntry;
    private final byte[] zoneName;
    private final Set<Name> names = NameMap.newSet();
    private final ByteSink prerequisites = new ByteSink(0);
    private final ByteSink changes = new ByteSink(64);
    private boolean portable;
    private int form = 1;

    Reader(byte[] message, Name zone, byte[] zoneEntry) {
      this.message = message;
      this.portable = Wire.u16(message, 2) == PLAIN_FLAGS;
      this.zone = zone;
      this.zoneEntry = zoneEntry;
      this.zoneName = Arrays.copyOf(zoneEntry, zoneEntry.length - 4);
    }

    Optional<UpdateContent> read() {
      RecordCursor cursor = new RecordCursor(message);
      while (cursor.next()) {
        if (cursor.section() == RecordCursor.ADDITIONAL) {
          portable &= cursor.type() == Type.TSIG && cursor.isLastInMessage();
        } else if (!take(cursor)) {
          return Optional.empty();
        }
      }
      if (cursor.broken() || cursor.end() != message.length) {
        return Optional.empty();
      }
      return Optional.of(
          new UpdateContent(
              zone,
              zoneEntry,
              names,
              form,
              portable,
              new Section(Wire.u16(message, Wire.ANSWERS_AT), prerequisites.toBytes()),
              new Section(Wire.u16(message, Wire.AUTHORITY_AT), changes.toBytes())));
    }

    /** False: it has no owner. */
    private boolean take(RecordCursor cursor) {
      Name owner = cursor.owner();
      if (owner == null) {
        return false;
      }
      names.add(owner);
      form = 31 * (31 * (31 * form + cursor.section()) + cursor.dclass()) + cursor.type();
      boolean asks = cursor.section() == RecordCursor.ANSWER;
      portable = portable && write(cursor, asks ? prerequisites : changes);
      return true;
    }

    private boolean write(RecordCursor cursor, ByteSink sink) {
      if (!UpdateRecords.isPlain(cursor)) {
        return false;
      }
      byte[] data;
      try {
        data = UpdateRecords.data(message, cursor);
      } catch (IOException e) {
        return false; // named has the word for it
      }
      owner(cursor.ownerOctets(), sink);
      sink.u16(cursor.type()).u16(cursor.dclass()).u32(cursor.ttl()).u16(data.length).bytes(data);
      return sink.size() <= JoinedUpdate.LARGEST; // without pointers it may be thirty times as much
    }

    /** Ends in a pointer to the zone's name if it has that in the same case, as MessageWriter. */
    private void owner(byte[] wire, ByteSink sink) {
      int at = 0;
      while (wire.length - at > zoneName.length) {
        at += 1 + Wire.u8(wire, at);
      }
      if (zoneName.length > 1
          && Arrays.equals(wire, at, wire.length, zoneName, 0, zoneName.length)) {
        sink.bytes(wire, 0, at).u16(POINTER_TO_ZONE);
      } else {
        sink.bytes(wire);
      }
    }
  }
}
