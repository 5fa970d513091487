package dev.zonekeeper.dns;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.HexFormat;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.xbill.DNS.DClass;
import org.xbill.DNS.Name;
import org.xbill.DNS.Opcode;
import org.xbill.DNS.Type;

class NamesInDataTest {
  private static final byte[] ZONE =
      Name.fromConstantString(("x".repeat(60) + ".").repeat(4)).toWire();

  private static final String POINTER = "c00c";

  /** In the data, N stands for the name of the zone. */
  @ParameterizedTest
  @CsvSource({
    "12, N",
    "17, NN",
    "58, 0161N0162N",
    "18, 0001N",
    "26, 0001NN",
    "33, 000100020003N",
    "35, 00010002 0155 00 02c00c N",
    "24, 0001 08 02 00000001 00000002 00000003 0004 N c00c",
    "38, 78 01 N",
    "45, 0a0302 N c00c",
    "45, 0a0102 c00cc00c",
    "65, 0001 N 000300020035",
    "66, 003b010035 N",
    "260, 0a83 N",
    "16, 02c00c"
  })
  void a_record_is_as_long_as_without_pointers(int type, String data) {
    String whole = data.replace(" ", "").replace("N", HexFormat.of().formatHex(ZONE));
    byte[] compressed = adding(type, data.replace(" ", "").replace("N", POINTER), 1);

    assertThat(AddedRecords.largest(compressed)).isEqualTo(whole.length() / 2);
    assertThat(Peek.of(compressed)).isInstanceOf(Peek.Readable.class);
  }

  /** BIND follows a pointer into the header. */
  @Test
  void a_name_that_cannot_be_read_counts_as_the_longest() {
    assertThat(AddedRecords.largest(adding(Type.RP, "c004" + POINTER, 1))).isGreaterThan(510);
  }

  /** It would be another name under another ID. */
  @ParameterizedTest
  @CsvSource({"5, 0177c000", "15, 0001c001", "17, c00cc000", "33, 000100020003c000"})
  void an_update_with_a_name_that_leads_into_the_header_is_malformed(int type, String data) {
    assertThat(Peek.of(adding(type, data, 1))).isInstanceOf(Peek.Malformed.class);
  }

  @Test
  void pointers_do_not_hide_that_an_rrset_is_large() {
    RrsetCopies copies = new RrsetCopies(List.of(adding(Type.RP, POINTER + POINTER, 100)));

    assertThat(copies.octets().now()).isGreaterThan(2_000_000);
  }

  @Test
  void a_request_with_a_pointer_among_the_servers_of_a_hip_record_is_malformed() {
    String keys = "02020002" + POINTER + POINTER;

    assertThat(Peek.of(adding(Type.HIP, keys + "02c00c00", 1))).isInstanceOf(Peek.Readable.class);
    assertThat(Peek.of(adding(Type.HIP, keys + "016100" + POINTER, 1)))
        .isInstanceOf(Peek.Malformed.class);
  }

  @ParameterizedTest
  @ValueSource(ints = {25, 48, 57, 60})
  void so_is_one_with_a_pointer_in_the_name_of_a_private_algorithm(int type) {
    assertThat(Peek.of(adding(type, "010003fd016100c00c", 1))).isInstanceOf(Peek.Readable.class);
    assertThat(Peek.of(adding(type, "0100030dc00c", 1))).isInstanceOf(Peek.Readable.class);
    assertThat(Peek.of(adding(type, "010003fd0161c00c", 1))).isInstanceOf(Peek.Malformed.class);
  }

  @Test
  void each_label_and_pointer_of_a_name_is_a_step_to_read() {
    byte[] flat = adding(Type.PTR, POINTER, 4_000);
    byte[] loops = adding(Type.PTR, "c111", 4_000);

    assertThat(ReadingEffort.of(flat, Integer.MAX_VALUE))
        .isEqualTo(flat.length / 4 + 4 * 4 / 8 + 4_000 * (10 + 5 + 5));
    assertThat(ReadingEffort.of(loops, Integer.MAX_VALUE)).isGreaterThan(1_000_000);
  }

  @Test
  void steps_are_not_counted_far_beyond_those_of_interest() {
    assertThat(ReadingEffort.of(adding(Type.PTR, "c111", 100), 1_000)).isBetween(1_001, 1_600);
  }

  /** Anybody can send a gateway hundreds at once, and only requests are counted. */
  @Test
  void pointers_in_a_response_are_not_followed() {
    byte[] message = adding(Type.PTR, "c111", 4_000);
    assertThat(Peek.of(message)).isInstanceOf(Peek.Malformed.class);

    message[2] |= (byte) 0x80;
    assertThat(Peek.of(message)).isInstanceOf(Peek.Readable.class);
    assertThat(ReadingEffort.of(message, 1)).isZero();
  }

  @Test
  void the_servers_of_a_hip_record_have_few_labels() {
    String servers = "010200010101" + "016100".repeat(32);

    assertThat(AddedRecords.tooLongAList(adding(Type.HIP, servers, 1))).isEmpty();
    assertThat(AddedRecords.tooLongAList(adding(Type.HIP, servers + "00", 1))).isPresent();
  }

  private static byte[] adding(int type, String hex, int times) {
    byte[] data = HexFormat.of().parseHex(hex);
    ByteSink update = new ByteSink(512).u16(1).u16(Opcode.UPDATE << 11);
    update.u16(1).u16(0).u16(times).u16(0).bytes(ZONE).u16(Type.SOA).u16(DClass.IN);
    for (int i = 0; i < times; i++) {
      update.u16(0xC000 | Wire.HEADER).u16(type).u16(DClass.IN).u32(60);
      update.u16(data.length).bytes(data);
    }
    return update.toBytes();
  }
}
