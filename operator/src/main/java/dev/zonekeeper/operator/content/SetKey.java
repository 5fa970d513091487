package dev.zonekeeper.operator.content;

import java.util.Comparator;
import org.xbill.DNS.Name;
import org.xbill.DNS.TextParseException;
import org.xbill.DNS.Type;

/**
 * A record set's name and type.
 *
 * @param name absolute
 */
public record SetKey(Name name, int type) implements Comparable<SetKey> {
  private static final Comparator<SetKey> ORDER =
      Comparator.comparing(SetKey::name).thenComparingInt(SetKey::type);

  /** Reads what {@link #toString} has written. */
  public static SetKey parse(String text) {
    int space = text.lastIndexOf(' ');
    try {
      return new SetKey(
          Name.fromString(text.substring(0, space)), Type.value(text.substring(space + 1), true));
    } catch (TextParseException | IndexOutOfBoundsException e) {
      throw new IllegalArgumentException(
          "expected a name and a type such as \"www.example.com. A\", found \"" + text + "\"", e);
    }
  }

  /** Whether a second record would take the place of the first (RFC 2181 10.1, RFC 6672 2.4). */
  boolean isSingleton() {
    return type == Type.CNAME || type == Type.DNAME;
  }

  @Override
  public int compareTo(SetKey other) {
    return ORDER.compare(this, other);
  }

  /** As people write it: {@code www.example.com. A}. */
  @Override
  public String toString() {
    return name + " " + Type.string(type);
  }
}
