package dev.zonekeeper.dns;

import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
import org.xbill.DNS.Name;
import org.xbill.DNS.Type;

/** What an answer says of other names than the one that was asked for (RFC 1034 section 3.6.2). */
public final class AliasedAnswer {
  private AliasedAnswer() {}

  /**
   * Whether an answer has the serial of a zone, as all negative ones do (RFC 2308 section 3).
   *
   * @param answer a message with a whole header
   */
  public static boolean hasSerial(byte[] answer) {
    RecordCursor cursor = new RecordCursor(answer);
    while (cursor.next() && cursor.section() <= RecordCursor.AUTHORITY) {
      if (cursor.type() == Type.SOA) {
        return true;
      }
    }
    return false;
  }

  /**
   * The delegation and its name servers, if an answer is a referral (RFC 9499 section 4), also
   * after aliases. The NS records of the root count as one: BIND gives them with glue.
   *
   * @param answer a message with a whole header
   */
  public static Set<Name> ofReferral(byte[] answer) {
    Set<Name> names = NameMap.newSet();
    RecordCursor cursor = new RecordCursor(answer);
    while (cursor.next() && cursor.section() <= RecordCursor.AUTHORITY) {
      if (cursor.type() == Type.NS
          && (cursor.section() == RecordCursor.AUTHORITY || Name.root.equals(cursor.owner()))) {
        Stream.of(cursor.owner(), Wire.name(answer, cursor.dataAt()))
            .filter(Objects::nonNull)
            .forEach(names::add);
      }
    }
    return names;
  }

  /**
   * The name servers in an answer: it has their addresses, too, if there are any.
   *
   * @param answer a message with a whole header
   */
  public static Set<Name> servers(byte[] answer) {
    Set<Name> servers = new LinkedHashSet<>();
    RecordCursor cursor = new RecordCursor(answer);
    while (cursor.next() && cursor.section() <= RecordCursor.AUTHORITY) {
      Name server = cursor.type() == Type.NS ? Wire.name(answer, cursor.dataAt()) : null;
      if (server != null) {
        servers.add(server);
      }
    }
    return servers;
  }

  /**
   * The owners of the records in the answer and authority sections, if an alias is among them: the
   * name that was asked for, those it leads to, also where there is nothing, and the zone that says
   * so. Empty if there is no alias, or the message is broken.
   *
   * @param answer a message with a whole header
   */
  public static Set<Name> owners(byte[] answer) {
    Set<Name> owners = new LinkedHashSet<>();
    boolean aliased = false;
    Name target = null;
    RecordCursor cursor = new RecordCursor(answer);
    while (cursor.next() && cursor.section() <= RecordCursor.AUTHORITY) {
      boolean isAlias = cursor.type() == Type.CNAME || cursor.type() == Type.DNAME;
      if (!aliased && !isAlias) {
        return Set.of(); // an alias comes first
      }
      aliased = true;
      if (cursor.type() == Type.CNAME) {
        target = Wire.name(answer, cursor.dataAt());
      }
      if (cursor.section() == RecordCursor.AUTHORITY && target != null) {
        owners.add(target);
      }
      Name owner = cursor.owner();
      if (owner != null) {
        owners.add(owner);
      }
    }
    return Collections.unmodifiableSet(owners);
  }
}
