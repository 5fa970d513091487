package dev.zonekeeper.operator.content;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import org.xbill.DNS.DClass;
import org.xbill.DNS.Name;
import org.xbill.DNS.NameTooLongException;
import org.xbill.DNS.Record;
import org.xbill.DNS.Section;
import org.xbill.DNS.TextParseException;
import org.xbill.DNS.Type;

/**
 * The records that one resource declares: of one name and type.
 *
 * @param by the resource, in words: {@code ARecord www}
 * @param ttl in seconds
 */
public record Claim(String by, SetKey key, long ttl, List<Record> records) {
  /** What a server makes by itself, and what is no data. */
  private static final Set<Integer> NOT_TO_BE_DECLARED =
      Set.of(
          Type.SOA,
          Type.RRSIG,
          Type.NSEC,
          Type.NSEC3,
          Type.NSEC3PARAM,
          Type.SIG,
          Type.NXT,
          Type.OPT,
          Type.TKEY,
          Type.TSIG);

  /** A message has 65,535 octets, and more in it than one set. */
  private static final int LARGEST_SET = 60_000;

  private static final int FIRST_QUESTION_TYPE = 248;
  private static final int LAST_QUESTION_TYPE = 255;

  public Claim {
    records = List.copyOf(records);
  }

  /**
   * Reads it.
   *
   * @param name the owner as people write it, relative to the zone
   * @param type such as {@code MX}
   * @param data as in a zone file, a record each
   * @throws IllegalArgumentException something is not as it must be; the message says what
   */
  public static Claim of(
      String by, Name zone, String name, String type, long ttl, List<String> data) {
    SetKey key = key(zone, name, type);
    List<Record> records = new ArrayList<>();
    int size = 0;
    for (String text : data) {
      Record record = record(key.name(), key.type(), ttl, text, zone);
      records.add(record);
      size += record.toWire(Section.ANSWER).length;
    }
    if (key.isSingleton() && records.stream().distinct().count() > 1) {
      throw new IllegalArgumentException(
          "expected one record of type %s, found %d"
              .formatted(Type.string(key.type()), records.size()));
    }
    if (size > LARGEST_SET) {
      throw new IllegalArgumentException(
          "expected at most %d octets of records, found %d".formatted(LARGEST_SET, size));
    }
    return new Claim(by, key, ttl, records);
  }

  /**
   * What the records would be about.
   *
   * @throws IllegalArgumentException the name is not in the zone, or there is no such type
   */
  public static SetKey key(Name zone, String name, String type) {
    int number = Type.value(type.toUpperCase(Locale.ROOT), true);
    if (number < 0) {
      throw new IllegalArgumentException(
          "type: %s is unknown; one without a name is written as TYPE65280, its data as \\# LENGTH HEX"
              .formatted(type));
    }
    if (NOT_TO_BE_DECLARED.contains(number)
        || (number >= FIRST_QUESTION_TYPE && number <= LAST_QUESTION_TYPE)) {
      throw new IllegalArgumentException("type: " + type + " is not to be declared");
    }
    return new SetKey(owner(name, zone), number);
  }

  /** The record of an address that leads back to a name. */
  public static Claim reverse(String by, Name address, Name target, long ttl) {
    return new Claim(
        by,
        new SetKey(address, Type.PTR),
        ttl,
        List.of(new org.xbill.DNS.PTRRecord(address, DClass.IN, ttl, target)));
  }

  private static Record record(Name owner, int type, long ttl, String text, Name zone) {
    if (text.chars().anyMatch(Character::isISOControl)) {
      throw new IllegalArgumentException(
          "expected a record's data in one line, found a control character in it");
    }
    try {
      return Record.fromString(owner, type, DClass.IN, ttl, text, zone);
    } catch (java.io.IOException | RuntimeException wrong) {
      throw new IllegalArgumentException(
          "\"%s\" is not the data of a record of type %s: %s"
              .formatted(text, Type.string(type), words(wrong)),
          wrong);
    }
  }

  /** Without the file and the line that dnsjava puts before it. */
  private static String words(Exception wrong) {
    return String.valueOf(wrong.getMessage()).replaceFirst("^\\S*:\\d+: ", "");
  }

  /**
   * A name of the zone. One that ends with the zone's own is meant to be that, with or without a
   * dot.
   *
   * @throws IllegalArgumentException it is no name, or not in the zone
   */
  public static Name owner(String text, Name zone) {
    try {
      String lower = text.toLowerCase(Locale.ROOT);
      String inZone = zone.toString(true).toLowerCase(Locale.ROOT);
      boolean isWhole = lower.equals(inZone) || lower.endsWith("." + inZone);
      Name name =
          lower.isEmpty() || lower.equals("@")
              ? zone
              : Name.fromString(lower, isWhole ? Name.root : zone);
      if (!name.subdomain(zone)) {
        throw new IllegalArgumentException(
            "name: %s is not in zone %s".formatted(text, zone.toString(true)));
      }
      return name;
    } catch (TextParseException wrong) {
      String why =
          wrong.getCause() instanceof NameTooLongException ? "it is too long" : words(wrong);
      throw new IllegalArgumentException(
          "name: \"%s\" is no domain name: %s".formatted(text, why), wrong);
    }
  }
}
