package dev.zonekeeper.operator.content;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.xbill.DNS.DClass;
import org.xbill.DNS.GenericEDNSOption;
import org.xbill.DNS.Name;
import org.xbill.DNS.OPTRecord;
import org.xbill.DNS.Record;
import org.xbill.DNS.Section;
import org.xbill.DNS.Type;

/** What a server sends takes the memory that is counted for it, whatever its type. */
class RoomTest {
  private final Room room = new Room(200_000);

  @ParameterizedTest(name = "{0}")
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          TXT   | a B c
          NSEC  | Next. A TYPE300
          APL   | 1:0.0.0.0/0 1:192.0.2.0/24
          HIP   | 2 00 AA== One. Two.
          WKS   | 192.0.2.1 6 25 53
          HTTPS | 1 Target. alpn=a,b
          SRV   | 0 0 53 Target.
          """)
  void a_record_is_held_as_octets_and_stays_the_same(String type, String data) throws IOException {
    Record record = record(type, data);

    Record held = room.take(record);

    assertThat(held).isInstanceOf(PackedRecord.class).isEqualTo(record).hasSameHashCodeAs(record);
    assertThat(held.compareTo(record)).isZero();
    assertThat(held.toWire(Section.ANSWER)).isEqualTo(record.toWire(Section.ANSWER));
  }

  @Test
  void so_is_one_that_no_zone_may_have() {
    Record options = new OPTRecord(1, 0, 0, 0, List.of(new GenericEDNSOption(65_001, new byte[0])));

    assertThat(room.take(options)).isInstanceOf(PackedRecord.class);
  }

  @Test
  void there_is_an_end_to_it() throws IOException {
    Record record = record("TXT", " \"\"".repeat(60_000));

    List.of(record, record, record).forEach(room::take);

    assertThatIllegalArgumentException().isThrownBy(() -> room.take(record));
  }

  private static Record record(String type, String data) throws IOException {
    return Record.fromString(Name.root, Type.value(type), DClass.IN, 0, data, Name.root);
  }
}
