package dev.zonekeeper.operator.content;

import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.io.IOException;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.xbill.DNS.DClass;
import org.xbill.DNS.Name;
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
  void few_long_ones_do_not() throws IOException {
    Record record = record("TXT", (" " + "a".repeat(255)).repeat(200));

    assertThatCode(() -> room.take(record)).doesNotThrowAnyException();
  }

  private static Record record(String type, String data) throws IOException {
    return Record.fromString(Name.root, Type.value(type), DClass.IN, 0, data, Name.root);
  }
}
