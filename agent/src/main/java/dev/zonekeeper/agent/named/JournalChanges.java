package dev.zonekeeper.agent.named;

import dev.zonekeeper.core.ZoneSerial;
import java.io.BufferedInputStream;
import java.io.DataInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.Set;
import org.xbill.DNS.DNSInput;
import org.xbill.DNS.Name;
import org.xbill.DNS.Type;

/**
 * Reads the changes in a journal of named. Each is as in an IXFR (RFC 1995 section 4): the SOA
 * record before, what is deleted, the SOA record after, what is added.
 */
final class JournalChanges {
  /** Of a change: its length, its number of records, the serials before and after (BIND 9.18). */
  private static final int HEAD = 4 * Integer.BYTES;

  private final DataInputStream in;

  /** Octets after the change at hand. */
  private long after;

  /** Octets of that one after the record at hand. */
  private long ofChange;

  /** Octets of the record at hand that are not read yet. */
  private int ofRecord;

  private ZoneSerial to = new ZoneSerial(0);

  /** Those between two places in the file. */
  JournalChanges(FileChannel journal, long start, long end) throws IOException {
    in =
        new DataInputStream(
            new BufferedInputStream(Channels.newInputStream(journal.position(start))));
    after = end - start;
  }

  /** Goes to the next change; whether there is one. */
  boolean nextChange() throws IOException {
    if (after <= 0) {
      return false;
    }
    in.skipNBytes(ofRecord + ofChange);
    ofRecord = 0;
    ofChange = Integer.toUnsignedLong(in.readInt());
    in.skipNBytes(2 * Integer.BYTES);
    to = new ZoneSerial(Integer.toUnsignedLong(in.readInt()));
    after -= HEAD + ofChange;
    return true;
  }

  /** The serial to which the change leads. */
  ZoneSerial to() {
    return to;
  }

  /** Goes to the next record of the change; whether there is one. */
  boolean nextRecord() throws IOException {
    if (ofChange <= 0) {
      return false;
    }
    in.skipNBytes(ofRecord);
    ofRecord = in.readInt();
    ofChange -= Integer.BYTES + Integer.toUnsignedLong(ofRecord);
    if (ofRecord < 0 || ofChange < 0) {
      throw new EOFException("a record is longer than its change");
    }
    return true;
  }

  /** Of the record, in octets. */
  int length() {
    return ofRecord;
  }

  private DNSInput record() throws IOException {
    byte[] octets = in.readNBytes(ofRecord);
    ofRecord = 0;
    return new DNSInput(octets);
  }

  /**
   * How many names have lost a record since a serial, and got none after that: those that are left
   * without records are among them. The journal need not be there.
   */
  static int namesDeleted(Path journal, ZoneSerial since) throws IOException {
    Set<Name> deleted = new HashSet<>();
    try (FileChannel file = FileChannel.open(journal)) {
      JournalNotes.Span all = JournalNotes.Span.of(file);
      JournalChanges changes = new JournalChanges(file, all.start(), all.end());
      while (changes.nextChange()) {
        if (changes.to().isAfter(since)) {
          changes.applyTo(deleted);
        }
      }
      return deleted.size();
    } catch (NoSuchFileException e) {
      return 0;
    }
  }

  private void applyTo(Set<Name> deleted) throws IOException {
    boolean deletes = false;
    while (nextRecord()) {
      DNSInput record = record();
      Name owner = new Name(record);
      if (record.readU16() == Type.SOA) {
        deletes = !deletes;
      } else if (deletes) {
        deleted.add(owner);
      } else {
        deleted.remove(owner);
      }
    }
  }
}
