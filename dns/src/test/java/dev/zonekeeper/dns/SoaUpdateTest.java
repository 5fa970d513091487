package dev.zonekeeper.dns;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import org.junit.jupiter.api.Test;
import org.xbill.DNS.DClass;
import org.xbill.DNS.Message;
import org.xbill.DNS.Name;
import org.xbill.DNS.SOARecord;
import org.xbill.DNS.Section;
import org.xbill.DNS.Type;
import org.xbill.DNS.Update;

class SoaUpdateTest {
  /** Two names that point to the zone's, and five numbers. */
  private static final int DATA = 24;

  private final byte[] update = settingSoa();

  private static byte[] settingSoa() {
    Update update = new Update(Samples.ZONE);
    update.add(
        new SOARecord(Samples.ZONE, DClass.IN, 60, Samples.ZONE, Samples.ZONE, 7, 60, 60, 600, 60));
    return update.toWire();
  }

  @Test
  void a_whole_record_can_get_another_serial_whatever_flags_the_message_has() {
    assertThat(SoaUpdate.isPossible(update)).isTrue();
    update[2] |= 1; // RD
    assertThat(SoaUpdate.isPossible(update)).isTrue();
  }

  /** named might read it, and then it would have the client's serial. */
  @Test
  void one_whose_names_we_cannot_read_cannot() {
    update[update.length - DATA] = (byte) 0xFF;
    assertThat(Peek.of(update)).isInstanceOf(Peek.Malformed.class);
    assertThat(SoaUpdate.isPossible(update)).isFalse();
  }

  @Test
  void nor_can_one_in_a_message_that_goes_on_behind_its_end() {
    byte[] longer = Arrays.copyOf(update, update.length + 1);
    assertThat(SoaUpdate.isPossible(longer)).isFalse();
  }

  /** Its owner could point into the serial of the first, and be the zone's only with ours. */
  @Test
  void nor_can_a_second() throws IOException {
    Message two = new Message(update);
    Name other = Name.fromConstantString("other.");
    two.addRecord(new SOARecord(other, DClass.IN, 60, other, other, 7, 1, 1, 1, 1), Section.UPDATE);

    assertThat(SoaUpdate.isPossible(two.toWire())).isFalse();
  }

  /** What was looked at would not be what named gets. */
  @Test
  void nor_one_whose_serial_is_a_part_of_another_owner() {
    int serial = update.length - 20; // its first octet is 0: the root
    ByteBuffer more = ByteBuffer.allocate(update.length + 12).put(update);
    more.putShort((short) (0xC000 | serial))
        .putShort((short) Type.ANY)
        .putShort((short) DClass.ANY);
    Wire.putU16(more.array(), Wire.AUTHORITY_AT, 2);

    assertThat(Peek.of(more.array())).isInstanceOf(Peek.Readable.class);
    assertThat(SoaUpdate.isPossible(more.array())).isFalse();
  }

  @Test
  void or_of_a_name_server() {
    int serial = update.length - 20;
    ByteSink sink = new ByteSink(update.length + 14).bytes(update);
    sink.u16(0xC000 | 12).u16(Type.NS).u16(DClass.IN).u32(60).u16(2).u16(0xC000 | serial);
    byte[] more = sink.toBytes();
    Wire.putU16(more, Wire.AUTHORITY_AT, 2);

    assertThat(Peek.of(more)).isInstanceOf(Peek.Readable.class);
    assertThat(SoaUpdate.isPossible(more)).isFalse();
  }

  @Test
  void an_expire_of_less_than_a_day_is_too_soon() {
    int expire = update.length - 8;
    Wire.putU32(update, expire, 86_400);
    assertThat(SoaUpdate.objection(update, Samples.ZONE)).isEmpty();
    Wire.putU32(update, expire, 86_399);
    assertThat(SoaUpdate.objection(update, Samples.ZONE)).isPresent();
  }

  @Test
  void one_that_might_not_fit_when_it_is_signed_anew_is_too_long() {
    Wire.putU32(update, update.length - 8, 86_400);

    assertThat(SoaUpdate.objection(Arrays.copyOf(update, 65_200), Samples.ZONE)).isEmpty();
    assertThat(SoaUpdate.objection(Arrays.copyOf(update, 65_201), Samples.ZONE)).isPresent();
  }
}
