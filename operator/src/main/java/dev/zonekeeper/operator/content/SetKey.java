package dev.zonekeeper.operator.content;

import java.util.Comparator;
import java.util.List;
import java.util.stream.Collectors;
import org.xbill.DNS.Name;
import org.xbill.DNS.TextParseException;
import org.xbill.DNS.Type;

/**
 * A record set's name and type.
 *
 * @param name absolute
 */
public record SetKey(Name name, int type) implements Comparable<SetKey> {
  /** So many are named in a message. */
  public static final int SOME = 5;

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

  /** For a message: the first of these, and how many more there are of so many in all. */
  public static String some(List<SetKey> keys, int count) {
    return keys.stream().limit(SOME).map(SetKey::toString).collect(Collectors.joining(", "))
        + (count > SOME ? " and %d more".formatted(count - SOME) : "");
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
