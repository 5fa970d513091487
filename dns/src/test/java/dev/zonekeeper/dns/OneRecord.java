package dev.zonekeeper.dns;

import java.io.IOException;
import org.xbill.DNS.DClass;
import org.xbill.DNS.Message;
import org.xbill.DNS.Name;
import org.xbill.DNS.Record;
import org.xbill.DNS.Section;
import org.xbill.DNS.Type;

/** Messages of a transfer of example.com. */
final class OneRecord {
  private static final Name ZONE = Name.fromConstantString("example.com.");

  private OneRecord() {}

  /** With that record alone: its type and data, as in a zone file. */
  static byte[] message(String owner, String record) throws IOException {
    String[] words = record.split(" ", 2);
    Message message = new Message();
    message.addRecord(
        Record.fromString(
            Name.fromString(owner, ZONE), Type.value(words[0]), DClass.IN, 60, words[1], ZONE),
        Section.ANSWER);
    return message.toWire();
  }
}
