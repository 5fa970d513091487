package dev.zonekeeper.operator.content;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.io.IOException;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.net.InetAddress;
import java.security.PublicKey;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.xbill.DNS.DClass;
import org.xbill.DNS.Name;
import org.xbill.DNS.OPTRecord;
import org.xbill.DNS.Record;
import org.xbill.DNS.Type;

/** What counts is the memory that a record takes, not its length on the wire. */
class RoomTest {
  private final Room room = new Room(200_000);

  static Stream<Arguments> lists() {
    return Stream.of(
        Arguments.of("TXT", "", " a"),
        Arguments.of("SPF", "", " a"),
        Arguments.of("NSEC", ".", " TYPE%d"),
        Arguments.of("NSEC3", "1 0 0 - 00000000", " TYPE%d"),
        Arguments.of("APL", "", " 1:0.0.0.0/0"),
        Arguments.of("HIP", "2 00 AA==", " ."),
        Arguments.of("WKS", "192.0.2.1 6", " %d"),
        Arguments.of("HTTPS", "1 . alpn=a", ",a"));
  }

  @ParameterizedTest(name = "{0}")
  @MethodSource("lists")
  void many_short_elements_take_much(String type, String head, String element) throws IOException {
    Record record =
        record(
            type,
            IntStream.range(300, 10_300)
                .mapToObj(element::formatted)
                .collect(Collectors.joining("", head, "")));

    assertThatIllegalArgumentException().isThrownBy(() -> room.take(record));
  }

  @Test
  void the_options_of_a_message_are_no_data() {
    Record options = new OPTRecord(512, 0, 0);

    assertThatIllegalArgumentException().isThrownBy(() -> room.take(options));
  }

  /** Its next version may know more types. */
  @Test
  void no_other_type_is_a_list_for_dnsjava() throws ReflectiveOperationException {
    Method factory = Type.class.getDeclaredMethod("getFactory", int.class);
    factory.setAccessible(true);
    List<String> lists = new ArrayList<>();
    for (int type = 0; type < 1 << 16; type++) {
      if (factory.invoke(null, type) instanceof Supplier<?> known
          && isList(known.get().getClass())) {
        lists.add(Type.string(type));
      }
    }

    assertThat(lists)
        .containsOnly("TXT", "SPF", "NSEC", "NSEC3", "APL", "HIP", "WKS", "SVCB", "HTTPS", "OPT");
  }

  private static boolean isList(Class<?> kind) {
    Set<Class<?>> flat =
        Set.of(
            byte[].class,
            Name.class,
            Instant.class,
            Duration.class,
            InetAddress.class,
            BitSet.class,
            PublicKey.class);
    return Stream.<Class<?>>iterate(kind, one -> one != Record.class, Class::getSuperclass)
        .flatMap(one -> Stream.of(one.getDeclaredFields()))
        .filter(field -> !Modifier.isStatic(field.getModifiers()))
        .map(Field::getType)
        .anyMatch(one -> !one.isPrimitive() && !flat.contains(one));
  }

  @Test
  void few_long_ones_do_not() throws IOException {
    Record record = record("TXT", (" " + "a".repeat(255)).repeat(200));

    assertThatCode(() -> room.take(record)).doesNotThrowAnyException();
  }

  private static Record record(String type, String data) throws IOException {
    return Record.fromString(Name.root, Type.value(type), DClass.IN, 0, data, Name.root);
  }
}
